// The times at which a party can have a table, as buttons.
import { read } from "@/api/client";
import type { Provider, Schemas } from "@/api/types";
import { minutesBetween, stepOf } from "@/guest/shared/items";
import { addDays, clockOf, dayOf, formatClock, timeAt } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { explainObstacle } from "@/ui/refusals";
import { readTableTypes } from "../offers";
import "./times.css";

export type TableOption = Schemas["AvailOption"];

export const startOf = (option: TableOption) => Date.parse(option.item.from ?? "");

interface Props {
  options: TableOption[];
  chosen: TableOption | undefined;
  zone: string | undefined;
  onChoose: (from: string) => void;
}

export const TableTimes = ({ options, chosen, zone, onChoose }: Props) => (
  <div class="table-times" role="group" aria-label={t("Free times")}>
    {options.map(({ item: { from = "" } }) => (
      <button key={from} type="button" aria-pressed={from === chosen?.item.from} onClick={() => onChoose(from)}>
        {formatClock(from, zone)}
      </button>
    ))}
  </div>
);

/** The options that begin nearest to a time, in order of time. */
export const nearest = (options: TableOption[], time: string, count: number) =>
  [...options]
    .sort((a, b) => Math.abs(startOf(a) - Date.parse(time)) - Math.abs(startOf(b) - Date.parse(time)))
    .slice(0, count)
    .sort((a, b) => startOf(a) - startOf(b));

export const clockText = (minute: number) =>
  [Math.floor(minute / 60), minute % 60].map(part => String(part).padStart(2, "0")).join(":");

export function noTableText(obstacle: Schemas["AvailObstacle"], time: string): string {
  if (obstacle.reason === "SOLD_OUT") return t("No table is free at {time}.", { time });
  if (obstacle.reason === "TOO_SMALL")
    return t("A party of this size cannot book online. Please contact the restaurant.");
  return explainObstacle(obstacle);
}

/** The time at which the clocks show `clock` on a business day. The server says whether 00:15 is at that day's end. */
export async function readArrival(
  { id, zone }: Pick<Provider, "id" | "zone">,
  day: string,
  clock: string,
): Promise<string> {
  const sameDate = timeAt(day, clock, zone);
  if (clock >= "12:00") return sameDate;
  const type = (await readTableTypes(id)).find(offer => offer.state === "open" && stepOf(offer));
  if (!type) return sameDate;
  const last = (await read("/v1/offers/{id}/grid", { id: type.id, day })).starts.at(-1);
  const nextDate = timeAt(addDays(day, 1), clock, zone);
  return last && minutesBetween(last.starts_at, nextDate) < (stepOf(type) ?? 0) ? nextDate : sameDate;
}

/** Another time on the same business day as `from`: from Friday at 23:00, 00:15 is that night. */
export async function readOtherArrival(provider: Pick<Provider, "id" | "zone">, from: string, clock: string) {
  const [date, present] = [dayOf(from, provider.zone), clockOf(from, provider.zone)];
  if (present < "12:00" === clock < "12:00") return timeAt(date, clock, provider.zone);
  const dayBefore = addDays(date, -1);
  const isAfterMidnight = minutesBetween(await readArrival(provider, dayBefore, present), from) === 0;
  return readArrival(provider, isAfterMidnight ? dayBefore : date, clock);
}
