// Fields whose values the API stores in another form than people think of.
import { useState } from "preact/hooks";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { weekdayName } from "@/lib/weekly";
import { NumberField, SelectField } from "@/ui/fields";
import { nouns } from "./nouns";

interface Props<T> {
  value: T | undefined;
  onChange: (value: T) => void;
}

type ScaledProps = Props<number | undefined> & { label: string; hint?: string; required?: boolean; max?: number };

/** Shows the value divided by `unit`, such as hundredths as percent. */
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

const UNIT_MS = { day: 86_400_000, hour: 3_600_000, minute: 60_000, ms: 1 };
type Unit = "day" | "hour" | "minute";

/** A number with a choice of unit. `value` and `max` are in the `stored` unit; an empty field has the `usual` one. */
export function DurationField({
  stored,
  usual,
  value,
  onChange,
  max,
  ...rest
}: ScaledProps & { stored: keyof typeof UNIT_MS; usual: Unit }) {
  const sizeOf = (unit: Unit) => UNIT_MS[unit] / UNIT_MS[stored];
  const units = (["minute", "hour", "day"] as const).filter(unit => sizeOf(unit) >= 1);
  const [shown, setShown] = useState<{ number?: number; unit: Unit }>(() => {
    const unit = value ? (units.findLast(one => value % sizeOf(one) === 0) ?? "minute") : usual;
    return { number: value && value / sizeOf(unit), unit };
  });
  const change = (number: number | undefined, unit = shown.unit) => {
    setShown({ number, unit });
    onChange(number && Math.round(number * sizeOf(unit)));
  };
  const choice = (
    <select
      aria-label={t("{label}: unit", { label: rest.label })}
      value={shown.unit}
      onChange={event => change(shown.number, units[event.currentTarget.selectedIndex])}
    >
      {units.map(unit => (
        <option key={unit} value={unit}>
          {nouns[unit]().nouns}
        </option>
      ))}
    </select>
  );
  const size = sizeOf(shown.unit);
  return (
    <NumberField
      {...rest}
      step={size === 1 ? 1 : "any"}
      max={max && max / size}
      unit={choice}
      value={shown.number}
      onChange={change}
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
