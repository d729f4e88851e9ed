// Opening hours after midnight belong to the day on which they began, as in the server's lists.
import type { Provider } from "@/api/types";
import { addDays, timeAtMinute } from "@/lib/dates";
import { openingOn } from "@/lib/opening";
import { useToday } from "../shared/days";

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
