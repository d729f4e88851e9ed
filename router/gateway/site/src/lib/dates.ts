// A day is "2027-01-31" and belongs to no time zone. A time is an ISO 8601 instant, shown on the provider's clocks.
import { locale } from "./i18n";

const HOUR_MS = 3_600_000;
const DAY_MS = 86_400_000;
const formats = new Map<string, Intl.DateTimeFormat>();

function formatter(tag: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const name = tag + JSON.stringify(options);
  const format = formats.get(name) ?? new Intl.DateTimeFormat(tag, options);
  formats.set(name, format);
  return format;
}

/** False for anything else that an address or a field may hold. */
export const isDay = (text: string | undefined): text is string =>
  /^\d{4}-\d\d-\d\d$/.test(text ?? "") && new Date(text ?? "").toJSON()?.slice(0, 10) === text;

/** Formats a day or a time. A provider without a zone is in UTC. What is neither, such as a slot's number, is kept. */
export function formatAs(value: string, options: Intl.DateTimeFormatOptions, zone = "UTC"): string {
  if (!/^\d{4}-/.test(value) || Number.isNaN(Date.parse(value))) return value;
  return formatter(locale(), { ...options, timeZone: isDay(value) ? "UTC" : zone }).format(new Date(value));
}

const dayParts = { weekday: "short", day: "numeric", month: "short" } as const;
const clockParts = { hour: "numeric", minute: "2-digit" } as const;

/** "Fri, 8 Jan 2027" */
export const formatDay = (value: string, zone?: string) => formatAs(value, { ...dayParts, year: "numeric" }, zone);
/** "Fri 8 Jan" */
export const formatShortDay = (value: string, zone?: string) => formatAs(value, dayParts, zone);
/** "19:30". In the hour that repeats when the clocks go back, it also names the zone: "1:30 BST". */
export function formatClock(time: string, zone?: string): string {
  const at = Date.parse(time);
  const repeats = !Number.isNaN(at) && [-HOUR_MS, HOUR_MS].some(by => wallClock(at + by, zone) === wallClock(at, zone));
  return formatAs(time, { ...clockParts, timeZoneName: repeats ? "short" : undefined }, zone);
}
/** A minute since midnight, as "19:30". */
export const formatMinute = (minute: number) => formatAs(new Date(minute * 60_000).toISOString(), clockParts);
/** "Fri, 8 Jan 2027, 19:30", or only the day if `value` is one. */
export const formatTime = (value: string, zone?: string) =>
  isDay(value) ? formatDay(value) : formatAs(value, { ...dayParts, year: "numeric", ...clockParts }, zone);

/** The visitor's own time zone, for times that belong to no provider. */
export const localZone = Intl.DateTimeFormat().resolvedOptions().timeZone;

/** What the zone's clocks show, as "2027-03-28 09:00:00". */
const wallClock = (time: string | number, zone = "UTC") =>
  formatter("sv", { timeZone: zone, dateStyle: "short", timeStyle: "medium" }).format(new Date(time));

export const dayOf = (value: string, zone?: string) => (isDay(value) ? value : wallClock(value, zone).slice(0, 10));
/** "19:30", as a time field holds it. */
export const clockOf = (time: string, zone?: string) => wallClock(time, zone).slice(11, 16);
export const today = (zone?: string) => wallClock(Date.now(), zone).slice(0, 10);

/** The time at which the zone's clocks show `clock` on `day`. */
export function timeAt(day: string, clock: string, zone?: string): string {
  const wanted = Date.parse(`${day}T${clock}Z`);
  const offsetAt = (at: number) => Date.parse(`${wallClock(at, zone).replace(" ", "T")}Z`) - at;
  return new Date(wanted - offsetAt(wanted - offsetAt(wanted))).toISOString().replace(".000", "");
}

/** The same for a minute since the day's midnight, which may be on the next day. */
export function timeAtMinute(day: string, minute: number, zone?: string): string {
  const shown = addMinutes(day, minute);
  return timeAt(shown.slice(0, 10), shown.slice(11, 16), zone);
}

export const addDays = (day: string, days: number) =>
  new Date(Date.parse(day) + days * DAY_MS).toISOString().slice(0, 10);
export const daysBetween = (from: string, to: string) => Math.round((Date.parse(to) - Date.parse(from)) / DAY_MS);
export const addMinutes = (time: string, minutes: number) =>
  new Date(Date.parse(time) + minutes * 60_000).toISOString().replace(".000", "");

export const daysFrom = (first: string, length: number) => Array.from({ length }, (_, index) => addDays(first, index));
/** Monday is 0. */
export const weekdayOf = (day: string) => (new Date(day).getUTCDay() + 6) % 7;
/** The first day of this day's month, or of one so many months later. */
export const monthOf = (day: string, later = 0) =>
  new Date(Date.UTC(Number(day.slice(0, 4)), Number(day.slice(5, 7)) - 1 + later)).toISOString().slice(0, 10);
export const daysOfMonth = (day: string) => daysFrom(monthOf(day), daysBetween(monthOf(day), monthOf(day, 1)));
export const formatMonth = (day: string) => formatAs(day, { month: "long", year: "numeric" });
