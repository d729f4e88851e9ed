// A day's opening hours, and the times that a list offers within them.
import type { Provider } from "@/api/types";
import { addDays, isDay } from "./dates";
import { appliesOn } from "./weekly";

export const WHOLE_DAY = [{ from_minute: 0, to_minute: 1440 }];

const isSmallHours = (time: { from_minute: number; to_minute: number }) =>
  time.from_minute === 0 && time.to_minute <= 720;

/** The opening hours that begin on a day, in minutes since its midnight. */
export function openingOn({ opening: { times = [], exceptions = [] } = {} }: Provider, day: string) {
  const special = exceptions.filter(({ first_day, last_day = first_day }) => first_day <= day && day <= last_day);
  if (special.length > 0) return special.some(({ to_minute }) => to_minute === undefined) ? [] : special;
  if (times.length === 0) return WHOLE_DAY;
  // A night may be entered as two periods that touch at midnight.
  const weekly = (later: number) => times.filter(time => appliesOn(time, addDays(day, later)));
  const isContinued = weekly(-1).some(time => time.to_minute === 1440);
  const rest = Math.max(
    0,
    ...weekly(1)
      .filter(isSmallHours)
      .map(time => time.to_minute),
  );
  return weekly(0)
    .filter(time => !(isContinued && isSmallHours(time)))
    .map(time => (time.to_minute === 1440 ? { ...time, to_minute: 1440 + rest } : time));
}

const clockAt = (minute: number) => new Date(minute * 60_000).toISOString().slice(11, 16);

/** Times such as "19:30" at which a slot of `step` minutes can begin, in order. `chosen` is always among them. */
export function clocksWithin(periods: { from_minute?: number; to_minute?: number }[], step: number, chosen = "") {
  const every = [60, 30, 20, 15, 10].find(minutes => step % minutes === 0) ?? 5;
  const own = chosen ? Number(chosen.slice(0, 2)) * 60 + Number(chosen.slice(3)) : undefined;
  // Hours may begin at half past, as the chosen one does.
  const offset = every > 15 ? (own ?? 0) % every : 0;
  const minutes = Array.from({ length: 2880 / every }, (_, index) => offset + index * every).filter(minute =>
    periods.some(({ from_minute = 0, to_minute = 0 }) => from_minute <= minute && minute < to_minute),
  );
  if (own !== undefined && !minutes.some(minute => minute % 1440 === own)) minutes.push(own);
  return [...new Set(minutes.sort((a, b) => a - b).map(clockAt))];
}

/** The times within a day's opening hours. A closed day lists those of the other days. */
export function clocksOn(provider: Provider, day: string, step: number, chosen?: string) {
  const hours = isDay(day) ? openingOn(provider, day) : [];
  const weekly = provider.opening?.times ?? [];
  return clocksWithin(hours.length > 0 ? hours : weekly.length > 0 ? weekly : WHOLE_DAY, step, chosen);
}
