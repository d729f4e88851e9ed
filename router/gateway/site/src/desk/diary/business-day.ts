// Opening hours after midnight belong to the day on which they began, as in the server's lists.
import type { Provider } from "@/api/types";
import { addDays, timeAtMinute } from "@/lib/dates";
import { appliesOn } from "@/lib/weekly";
import { useToday } from "../shared/days";

const isSmallHours = (time: { from_minute: number; to_minute: number }) =>
  time.from_minute === 0 && time.to_minute <= 720;

/** The opening hours that begin on a day, in minutes since its midnight. */
export function openingOn({ opening: { times = [], exceptions = [] } = {} }: Provider, day: string) {
  const special = exceptions.filter(({ first_day, last_day = first_day }) => first_day <= day && day <= last_day);
  if (special.length > 0) return special.some(({ to_minute }) => to_minute === undefined) ? [] : special;
  if (times.length === 0) return [{ from_minute: 0, to_minute: 1440 }];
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

function startOf(provider: Provider, day: string): string {
  const closings = openingOn(provider, addDays(day, -1)).map(({ to_minute = 0 }) => to_minute - 1440);
  return timeAtMinute(day, Math.max(provider.menu?.day_start_minute ?? 0, ...closings), provider.zone);
}

export const businessDay = (provider: Provider, day: string) => ({
  from: startOf(provider, day),
  to: startOf(provider, addDays(day, 1)),
});

export function useBusinessToday(provider: Provider): string {
  const date = useToday();
  return Date.now() < Date.parse(startOf(provider, date)) ? addDays(date, -1) : date;
}
