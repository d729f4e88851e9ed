// The weekly opening hours.
import { useState } from "preact/hooks";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { weekdayName } from "@/lib/weekly";
import { TextField } from "@/ui/fields";
import { weekdays, WeekdaysField, type Weekday } from "../parts/fields";
import { nounOf } from "../parts/nouns";
import { Rows } from "../parts/section";

const DAY_MINUTES = 1440;

/** As time fields hold it. */
export interface Period {
  days?: Weekday[];
  opens: string;
  closes: string;
}

const twoDigits = (number: number) => String(number).padStart(2, "0");
export const clockText = (minute: number) => `${twoDigits(Math.floor(minute / 60) % 24)}:${twoDigits(minute % 60)}`;
const minuteOf = (clock: string) => Number(clock.slice(0, 2)) * 60 + Number(clock.slice(3, 5));

/** A closing time that is not after the opening time is on the next day. */
export function minutesOf({ opens, closes }: Period): Schemas["OpeningPeriod"] {
  const [from_minute, to] = [minuteOf(opens), minuteOf(closes)];
  return { from_minute, to_minute: to > from_minute ? to : to + DAY_MINUTES };
}

const firstWeekday = ({ days = weekdays }: { days?: Weekday[] }) => weekdays.findIndex(day => days.includes(day));

export const periodsOf = (opening: Schemas["Opening"] | undefined): Period[] =>
  (opening?.times ?? [])
    .toSorted((a, b) => firstWeekday(a) - firstWeekday(b) || a.from_minute - b.from_minute)
    .map(time => ({ days: time.days, opens: clockText(time.from_minute), closes: clockText(time.to_minute) }));

export const timesOf = (periods: Period[]) => periods.map(period => ({ days: period.days, ...minutesOf(period) }));

export const PeriodFields = ({ period, change }: { period: Period; change: (changes: Partial<Period>) => void }) => (
  <>
    <TextField label={t("Opens")} type="time" required value={period.opens} onChange={opens => change({ opens })} />
    <TextField label={t("Closes")} type="time" required value={period.closes} onChange={closes => change({ closes })} />
  </>
);

/** A time of day, in minutes since midnight. */
export const ClockField = ({
  value,
  onChange,
  ...rest
}: {
  label: string;
  hint?: string;
  max?: string;
  value: number | undefined;
  onChange: (minute: number | undefined) => void;
}) => (
  <TextField
    {...rest}
    type="time"
    value={value === undefined ? "" : clockText(value)}
    onChange={clock => onChange(clock ? minuteOf(clock) : undefined)}
  />
);

/** A further row has the days of the last, so that it opens no closed day. After lunch it is dinner. */
function nextPeriod(last: Period | undefined): Period {
  if (!last) return { opens: "09:00", closes: "22:00" };
  return minutesOf(last).to_minute < 18 * 60 ? { ...last, opens: "18:00", closes: "22:00" } : last;
}

export const closedWeekdays = (periods: Period[]) =>
  weekdays.filter(day => periods.length > 0 && periods.every(({ days = weekdays }) => !days.includes(day)));

export function WeeklyHours({ value = [], onChange }: { value?: Period[]; onChange: (periods: Period[]) => void }) {
  const closed = closedWeekdays(value);
  return (
    <>
      {value.length === 0 && <p class="notice">{t("No hours are set, so you are always open.")}</p>}
      <Rows<Period>
        noun={nounOf(t("hours|hours"))}
        max={21}
        blank={nextPeriod(value.at(-1))}
        rows={value}
        onChange={onChange}
      >
        {(period, change) => (
          <>
            <WeekdaysField value={period.days} onChange={days => change({ days })} />
            <PeriodFields period={period} change={change} />
          </>
        )}
      </Rows>
      {closed.length > 0 && <p>{t("Closed on: {days}", { days: closed.map(weekdayName).join(", ") })}</p>}
    </>
  );
}

interface RangeProps {
  value: Partial<Schemas["OpeningPeriod"]> | undefined;
  required?: boolean;
  /** Undefined unless both times are given. */
  onChange: (range: Schemas["OpeningPeriod"] | undefined) => void;
}

/** Two times of day, of which either both or none are entered. */
export function ClockRange({ value: { from_minute, to_minute } = {}, required, onChange }: RangeProps) {
  const isSet = (from_minute ?? to_minute) !== undefined;
  const [typed, setTyped] = useState(
    isSet ? { opens: clockText(from_minute ?? 0), closes: clockText(to_minute ?? 0) } : { opens: "", closes: "" },
  );
  const change = (next: Period) => {
    setTyped(next);
    onChange(next.opens && next.closes ? minutesOf(next) : undefined);
  };
  const shared = { type: "time", required: required || Boolean(typed.opens || typed.closes) } as const;
  return (
    <>
      <TextField
        label={t("Start time")}
        {...shared}
        value={typed.opens}
        onChange={opens => change({ ...typed, opens })}
      />
      <TextField
        label={t("End time")}
        {...shared}
        value={typed.closes}
        onChange={closes => change({ ...typed, closes })}
      />
    </>
  );
}
