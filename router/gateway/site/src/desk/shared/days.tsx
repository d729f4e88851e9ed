// Choosing a day.
import { useState } from "preact/hooks";
import { useProvider } from "@/api/provider";
import { useQueryString } from "@/lib/address";
import { addDays, isDay, monthOf, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { useNow } from "@/lib/timers";
import { TextField } from "@/ui/fields";

const FIRST_DAY = "2000-01-01";
const LAST_DAY = "2099-12-31";

export const isUsableDay = (text: string | undefined): text is string =>
  isDay(text) && text >= FIRST_DAY && text <= LAST_DAY;

/** The provider's present day. A page that stays open overnight follows it. */
export function useToday(): string {
  useNow(60_000);
  return today(useProvider().zone);
}

/** The day in the page's address, or else `usual`, or today. */
export function useDay(usual?: string): string {
  const [{ day }] = useQueryString();
  const present = useToday();
  return isUsableDay(day) ? day : (usual ?? present);
}

interface Props {
  label: string;
  hideLabel?: boolean;
  value: string;
  min?: string;
  onChange: (day: string) => void;
}

/** Reports only whole dates: a browser's field passes through the years 2, 20 and 202 while somebody types 2027. */
export function DayField({ value, min = FIRST_DAY, onChange, ...rest }: Props) {
  const [typed, setTyped] = useState({ text: value, over: value });
  const change = (text: string) => {
    const isValid = isUsableDay(text) && text >= min;
    setTyped({ text, over: isValid ? text : value });
    if (isValid) onChange(text);
  };
  const shown = typed.over === value ? typed.text : value;
  return <TextField {...rest} type="date" required min={min} max={LAST_DAY} value={shown} onChange={change} />;
}

/** Moves the day in the page's address by `step` days, or by a month. */
export function DayPicker({ step, usual }: { step: number | "month"; usual?: string }) {
  const [, setQuery] = useQueryString();
  const day = useDay(usual);
  const moved = (sign: number) => (step === "month" ? monthOf(day, sign) : addDays(day, sign * step));
  const go = (next: string | undefined) => setQuery({ day: next, page: undefined });
  return (
    <div class="row">
      <button aria-label={t("Earlier")} onClick={() => go(moved(-1))}>
        ‹
      </button>
      <DayField label={t("Date")} hideLabel value={day} onChange={go} />
      <button aria-label={t("Later")} onClick={() => go(moved(1))}>
        ›
      </button>
      <button onClick={() => go(undefined)}>{t("Today")}</button>
    </div>
  );
}

export const isWeekend = (day: string) => [0, 6].includes(new Date(day).getUTCDay());
