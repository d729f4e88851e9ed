// What a guest is looking for. It lives in the address, so that it survives reload, login and Back.
import { addDays, isDay, localZone, today } from "@/lib/dates";
import type { Item } from "./items";

export interface Wish {
  from: string;
  /** The day of departure, or the day after the last one. */
  to: string;
  adults: number;
  /** Their ages. */
  children: number[];
}

export const CHILDREN_MAX = 16;

export function wholeNumber(text: string | undefined, min: number, max: number): number | undefined {
  return /^\d+$/.test(text ?? "") && Number(text) >= min && Number(text) <= max ? Number(text) : undefined;
}

export function wishOf(query: Partial<Record<string, string>>, zone = localZone): Wish {
  const from = isDay(query.from) ? query.from : addDays(today(zone), 1);
  return {
    from,
    to: isDay(query.to) && query.to > from ? query.to : addDays(from, 1),
    adults: wholeNumber(query.adults, 1, 10_000) ?? 2,
    children: (query.children ?? "")
      .split(",")
      .flatMap(age => wholeNumber(age, 0, 17) ?? [])
      .slice(0, CHILDREN_MAX),
  };
}

export const wishQuery = ({ from, to, adults, children }: Wish) => ({ from, to, adults, children: children.join(",") });

export const partyOf = ({ adults, children }: Pick<Wish, "adults" | "children">): Partial<Item> => ({
  adults,
  children,
  people: adults + children.length,
});
