import { useProvider } from "@/api/provider";
import { addDays, addMinutes, clockOf, dayOf, daysBetween, isDay, timeAt } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { NumberField } from "@/ui/fields";
import type { Period } from "./bookings";
import { DayField } from "./days";
import { TimeField } from "./time-field";

interface Props {
  period: Period;
  /** The minutes of one hour or slot. */
  step?: number;
  /** A date and a number of days, in place of nights. */
  byDay?: boolean;
  onChange: (period: Period) => void;
}

/** Nights, a time of day, or numbered slots: whichever the period is. A new start keeps the length. */
export function PeriodFields({ period: { from, to }, step = 60, byDay, onChange }: Props) {
  const { zone } = useProvider();
  if (from === undefined || to === undefined) return null;
  if (/^\d+$/.test(from)) {
    const length = Number(to) - Number(from);
    const set = (first = NaN, slots = 0) =>
      first >= 0 && slots > 0 && onChange({ from: String(first), to: String(first + slots) });
    return (
      <>
        <NumberField label={t("First slot")} required value={Number(from)} onChange={first => set(first, length)} />
        <NumberField label={t("Slots")} required min={1} value={length} onChange={slots => set(Number(from), slots)} />
      </>
    );
  }
  if (from.includes("T")) {
    const minutes = (Date.parse(to) - Date.parse(from)) / 60_000;
    const begin = (day: string, clock: string) => {
      const start = timeAt(day, clock, zone);
      onChange({ from: start, to: addMinutes(start, minutes) });
    };
    return (
      <>
        <div class="desk-wide">
          <DayField label={t("Date")} value={dayOf(from, zone)} onChange={day => begin(day, clockOf(from, zone))} />
        </div>
        <TimeField
          label={t("Time")}
          day={dayOf(from, zone)}
          step={step}
          value={clockOf(from, zone)}
          onChange={clock => begin(dayOf(from, zone), clock)}
        />
        <NumberField
          label={t("Minutes")}
          required
          min={step}
          max={366 * step}
          step={step}
          value={minutes}
          onChange={(next = 0) => next > 0 && next <= 366 * step && onChange({ from, to: addMinutes(from, next) })}
        />
      </>
    );
  }
  const nights = isDay(to) ? daysBetween(from, to) : 1;
  return (
    <>
      <div class="desk-wide">
        <DayField
          label={byDay ? t("Date") : t("Arrival")}
          value={from}
          onChange={day => onChange({ from: day, to: addDays(day, nights) })}
        />
      </div>
      <NumberField
        label={byDay ? t("Days") : t("Nights")}
        required
        min={1}
        max={3660}
        value={nights}
        onChange={(next = 0) => next >= 1 && next <= 3660 && onChange({ from, to: addDays(from, next) })}
      />
      {!byDay && (
        <div class="desk-wide">
          <DayField
            label={t("Departure")}
            min={addDays(from, 1)}
            value={to}
            onChange={day => onChange({ from, to: day })}
          />
        </div>
      )}
    </>
  );
}
