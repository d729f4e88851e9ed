// What the desk's day consists of.
import { read } from "@/api/client";
import { addDays, dayOf } from "@/lib/dates";
import { byText, readBookings, toBooking, type Booking } from "../shared/bookings";

export type DayList = "arrivals" | "in_house" | "departures";

const byAge = (a: Booking, b: Booking) => byText(a.created_at, b.created_at);

/** So many rows of one list, and the lengths of all three. The server sorts and counts. */
export async function readDay(provider: string, day: string, list: DayList, offset: number, wanted: number) {
  const rows: Booking[] = [];
  let page_token: string | undefined;
  for (;;) {
    const paging = { offset, page_size: Math.min(Math.max(wanted - rows.length, 1), 1000), page_token };
    const page = await read("/v1/providers/{provider}/day", { provider, day, list, expand: ["offer"], ...paging });
    rows.push(...page.reservations.map(one => toBooking(one, page.expanded?.offers ?? {}, provider)));
    page_token = page.page_token;
    if (!page_token || rows.length >= wanted) return { ...page, rows: rows.slice(0, wanted) };
  }
}

/** What waits for the desk, whatever its date. The oldest come first. */
export async function readOpen(provider: string, today: string) {
  const first_day = addDays(today, -1);
  const [held, waiting] = await Promise.all([
    readBookings(provider, { state: "held", first_day }),
    readBookings(provider, { state: "released", stage: "waiting", first_day }),
  ]);
  return {
    requests: held.filter(({ stage }) => stage === "requested").sort(byAge),
    holds: held.filter(({ stage }) => stage === "held").sort(byAge),
    waiting: waiting.sort(byAge),
  };
}

export const isBefore = (value: string | undefined, day: string, zone?: string) =>
  value !== undefined && /^\d{4}-/.test(value) && dayOf(value, zone) < day;
