// The fields for dates and for a party.
import { addDays, daysBetween, isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { SelectField, TextField } from "@/ui/fields";
import "./shared.css";
import { CHILDREN_MAX, type Wish } from "./wish";

interface CountProps {
  label: string;
  value: number;
  min?: number;
  max: number;
  onChange: (value: number) => void;
}

/** A list is quicker than a keyboard on a phone, and has no invalid state. */
export function CountField({ min = 1, max, ...field }: CountProps) {
  const counts = Array.from({ length: Math.max(max - min + 1, 0) }, (_, index) => min + index);
  if (!counts.includes(field.value)) counts.push(field.value);
  return <SelectField {...field} options={counts.map(count => [count, String(count)] as const)} />;
}

/** It reports only complete dates. */
export function DayField(props: { label: string; value: string; min?: string; onChange: (day: string) => void }) {
  return <TextField {...props} type="date" required onChange={day => isDay(day) && props.onChange(day)} />;
}

type Dates = Pick<Wish, "from" | "to">;

interface DatesProps {
  value: Dates;
  /** Arrival and departure, instead of a date and a number of days. */
  nights: boolean;
  min?: string;
  onChange: (dates: Dates) => void;
}

/** Another first day keeps the length. */
export function DateFields({ value: { from, to }, nights, min, onChange }: DatesProps) {
  const length = Math.min(Math.max(daysBetween(from, to), 1), 366);
  return (
    <>
      <DayField
        label={nights ? t("Arrival") : t("Date")}
        value={from}
        min={min}
        onChange={day => onChange({ from: day, to: addDays(day, length) })}
      />
      {nights ? (
        <DayField label={t("Departure")} value={to} min={addDays(from, 1)} onChange={to => onChange({ from, to })} />
      ) : (
        <CountField
          label={t("Days")}
          value={length}
          max={14}
          onChange={days => onChange({ from, to: addDays(from, days) })}
        />
      )}
    </>
  );
}

type Party = Pick<Wish, "adults" | "children">;

const FIRST_AGE = 8;

export function PartyFields({
  value: { adults, children },
  onChange,
}: {
  value: Party;
  onChange: (party: Party) => void;
}) {
  const setAges = (ages: number[]) => onChange({ adults, children: ages });
  return (
    <>
      <CountField label={t("Adults")} value={adults} max={30} onChange={adults => onChange({ adults, children })} />
      <CountField
        label={t("Children")}
        value={children.length}
        min={0}
        max={CHILDREN_MAX}
        onChange={length => setAges(Array.from({ length }, (_, index) => children[index] ?? FIRST_AGE))}
      />
      {children.map((age, index) => (
        <CountField
          key={index}
          label={t("Age of child {number}", { number: index + 1 })}
          value={age}
          min={0}
          max={17}
          onChange={next => setAges(children.with(index, next))}
        />
      ))}
    </>
  );
}
