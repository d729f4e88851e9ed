// Periods that repeat every week, such as opening hours and the sessions of a class.
import { addDays, formatAs, weekdayOf } from "./dates";

export const WEEKDAYS = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;

const A_MONDAY = "2024-01-01";
/** "Mon" */
export const weekdayName = (day: (typeof WEEKDAYS)[number]) =>
  formatAs(addDays(A_MONDAY, WEEKDAYS.indexOf(day)), { weekday: "short" });

interface Days {
  days?: readonly string[];
  first_day?: string;
  last_day?: string;
}

export function appliesOn(period: Days, day: string): boolean {
  const { days = WEEKDAYS, first_day = day, last_day = day } = period;
  return first_day <= day && day <= last_day && days.some(name => name === WEEKDAYS[weekdayOf(day)]);
}
