// Fields whose values the API stores in another form than people think of.
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { weekdayName } from "@/lib/weekly";
import { NumberField, SelectField } from "@/ui/fields";

interface Props<T> {
  value: T | undefined;
  onChange: (value: T) => void;
}

type ScaledProps = Props<number | undefined> & { label: string; hint?: string; required?: boolean; max?: number };

/** Shows the value divided by `unit`, such as milliseconds as minutes. */
export function ScaledField({ unit, value, onChange, ...rest }: ScaledProps & { unit: number }) {
  return (
    <NumberField
      {...rest}
      step={0.01}
      value={value === undefined ? undefined : Math.round((value / unit) * 100) / 100}
      onChange={typed => onChange(typed === undefined ? undefined : Math.round(typed * unit))}
    />
  );
}

export const VatField = (props: Props<number | undefined>) => (
  <ScaledField label={t("VAT (%)")} hint={t("Included in the price.")} unit={100} max={100} {...props} />
);

export type Weekday = NonNullable<Schemas["OpeningTime"]["days"]>[number];
export const weekdays: Weekday[] = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

/** No value means every day. The last day cannot be switched off. */
export function WeekdaysField({ value = weekdays, onChange }: Props<Weekday[]>) {
  const toggle = (toggled: Weekday) => {
    const next = weekdays.filter(day => value.includes(day) !== (day === toggled));
    if (next.length > 0) onChange(next);
  };
  return (
    <div class="owner-weekdays" role="group" aria-label={t("Days of the week")}>
      {weekdays.map(day => (
        <button key={day} type="button" aria-pressed={value.includes(day)} onClick={() => toggle(day)}>
          {weekdayName(day)}
        </button>
      ))}
    </div>
  );
}

export function ZoneField({ value = "UTC", onChange, hint }: Props<string> & { hint?: string }) {
  const zones = [...new Set([value, "UTC", ...Intl.supportedValuesOf("timeZone")])].sort();
  const options = zones.map(zone => [zone, zone.replaceAll("_", " ")] as const);
  return <SelectField label={t("Time zone")} {...{ value, onChange, hint, options }} />;
}
