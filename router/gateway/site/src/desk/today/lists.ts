// What the desk's day consists of.
import { addDays, dayOf } from "@/lib/dates";
import { byText, readBookings, unitsText, type Booking } from "../shared/bookings";

const OVERDUE_DAYS = 14;

const byName = (a: Booking, b: Booking) => byText(a.name, b.name);
const byStart = (a: Booking, b: Booking) => byText(a.from ?? "", b.from ?? "") || byName(a, b);
const byUnit = (a: Booking, b: Booking) => byText(unitsText(a), unitsText(b)) || byName(a, b);
const byAge = (a: Booking, b: Booking) => byText(a.created_at, b.created_at);
const once = (bookings: Booking[]) => [...new Map(bookings.map(booking => [booking.id, booking])).values()];

/** The order does not depend on the stage, so that a check-in moves no other row under the pointer. */
export async function readDay(provider: string, day: string, today: string) {
  const earlier = { first_day: addDays(day, -OVERDUE_DAYS), last_day: addDays(day, -1) };
  const [arriving, staying, leaving, overdue] = await Promise.all([
    readBookings(provider, { guests: "arriving", day }),
    readBookings(provider, { guests: "staying", day }),
    readBookings(provider, { guests: "leaving", day }),
    day === today ? readBookings(provider, { guests: "leaving", stage: "checked_in", ...earlier }) : [],
  ]);
  const late = day === today ? [...staying, ...leaving].filter(({ stage }) => stage === "confirmed") : [];
  const inHouse =
    day === today
      ? [...arriving, ...staying, ...leaving, ...overdue].filter(({ stage }) => stage === "checked_in")
      : [...arriving, ...staying].filter(({ stage }) => stage !== "no_show");
  return {
    arrivals: once([...arriving, ...late]).sort(byStart),
    house: once(inHouse).sort(byUnit),
    departures: once([...leaving, ...overdue])
      .filter(({ stage }) => stage !== "no_show")
      .sort(byUnit),
  };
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
