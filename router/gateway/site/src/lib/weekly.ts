// Periods that repeat every week, such as opening hours and the sessions of a class.
import { weekdayOf } from "./dates";

export const WEEKDAYS = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;

interface Days {
  days?: readonly string[];
  first_day?: string;
  last_day?: string;
}

export function appliesOn(period: Days, day: string): boolean {
  const { days = WEEKDAYS, first_day = day, last_day = day } = period;
  return first_day <= day && day <= last_day && days.some(name => name === WEEKDAYS[weekdayOf(day)]);
}
