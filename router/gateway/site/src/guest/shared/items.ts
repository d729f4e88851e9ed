// The items of a booking: how an offer is sold, and an item in words.
import type { Offer, Provider, Reservation, Schemas } from "@/api/types";
import {
  addDays,
  addMinutes,
  clockOf,
  dayOf,
  daysBetween,
  formatAs,
  formatClock,
  formatDay,
  formatMinute,
  formatShortDay,
  isDay,
  timeAt,
  timeAtMinute,
} from "@/lib/dates";
import { t } from "@/lib/i18n";
import { appliesOn } from "@/lib/weekly";

export type Item = Schemas["ReserveItem"];

/** The offers and providers that a response refers to. */
export interface Expanded {
  offers?: Partial<Record<string, Offer>>;
  providers?: Partial<Record<string, Provider>>;
}

/** A joint booking can have more items than its field `items` takes. */
export const allItems = ({ items, more_items = [] }: Reservation): Item[] => [...items, ...more_items];

export const providerOf = (item: Item, { offers, providers }: Expanded = {}) =>
  providers?.[offers?.[item.offer]?.provider ?? ""];

/** Each provider of the items once, in their order. */
export const providersOf = (items: Item[], expanded?: Expanded) => [
  ...new Set(items.flatMap(item => providerOf(item, expanded) ?? [])),
];

/** The length of one hour or slot in minutes, if the offer is sold by the clock. */
export const stepOf = (offer: Offer) => (offer.bucket_kind === "hour" ? 60 : offer.slot_minutes);

export const isTime = (value: string | undefined): value is string => value?.includes("T") ?? false;

export const minutesBetween = (from: string, to: string) => (Date.parse(to) - Date.parse(from)) / 60_000;

/** The day on which the item begins, if it has one. */
export const firstDayOf = ({ from }: Item, zone?: string) =>
  isDay(from) || isTime(from) ? dayOf(from, zone) : undefined;

/** The same item some days later, at the same time on the provider's clocks. */
export function postpone(item: Item, days: number, zone?: string): Item {
  const { from, to } = item;
  if (isDay(from) && isDay(to)) return { ...item, from: addDays(from, days), to: addDays(to, days) };
  if (!isTime(from) || !isTime(to)) return item;
  const start = timeAt(addDays(dayOf(from, zone), days), clockOf(from, zone), zone);
  return { ...item, from: start, to: addMinutes(start, minutesBetween(from, to)) };
}

export const nightsText = (count: number) => t("{count, plural, one {# night} other {# nights}}", { count });

export const lengthText = (minutes: number) =>
  minutes % 30 === 0 && minutes >= 60
    ? t("{count, plural, one {# hour} other {# hours}}", { count: minutes / 60 })
    : t("{count} minutes", { count: minutes });

/** "Saturday, 00:15" is easily taken for Saturday night. Empty for any time but the small hours. */
export function nightText(time: string, zone?: string): string {
  if (clockOf(time, zone) >= "05:00") return "";
  const weekday = (days: number) => formatAs(addDays(dayOf(time, zone), days), { weekday: "long" });
  return t("The night from {evening} to {morning}", { evening: weekday(-1), morning: weekday(0) });
}

/** A court that is called "2" or "B" reads "Court 2". Any other name speaks for itself. */
export const unitText = (name: string, offer: Offer | undefined) =>
  offer?.kind === "sport" && /^[A-Z]?\d*$/.test(name) ? t("Court {name}", { name }) : name;

export const hasSessions = (offer: Pick<Offer, "use">) => Boolean(offer.use?.sessions?.length);

/** The length of the session that begins at this time, if there is one. */
export function sessionMinutes({ use }: Offer, from: string, zone?: string): number | undefined {
  const day = dayOf(from, zone);
  const session = use?.sessions?.find(
    one => appliesOn(one, day) && clockOf(addMinutes(day, one.from_minute)) === clockOf(from, zone),
  );
  return session && session.to_minute - session.from_minute;
}

export const isForEvents = (offer: Offer | undefined) => offer?.kind === "hall" || offer?.kind === "band";

/** The offer of a booking's item, with the hours that it had when the item was sold. */
export function offerAsSold({ items, hours }: Reservation, item: Item, offers: Expanded["offers"]): Offer | undefined {
  const offer = offers?.[item.offer];
  const day_period = hours?.find(sold => items[sold.item] === item)?.day_period;
  return offer && day_period ? { ...offer, use: { ...offer.use, day_period } } : offer;
}

/** Whether the item gets the units of this offer: its own offer, or the quota on which that draws. */
export const takesUnitsOf = (item: Item, offer: string, offers: Expanded["offers"]) =>
  item.offer === offer || offers?.[item.offer]?.quota === offer;

/** When an item begins and ends on the clock, also if it is sold by the night or day. */
export function timesOf({ from = "", to = "" }: Pick<Item, "from" | "to">, { kind, use }: Offer, zone?: string) {
  if (!isDay(from)) return { from, to };
  const { from_minute = kind === "room" ? 720 : 0, to_minute = from_minute + 1440 } = use?.day_period ?? {};
  return { from: timeAtMinute(from, from_minute, zone), to: timeAtMinute(addDays(to, -1), to_minute, zone) };
}

/** The hours of an offer by the day, if it has any: "8:00 – 23:00". */
export function dayHoursText(offer: Offer | undefined): string {
  const period = offer?.kind !== "room" && offer?.use?.day_period;
  return period ? `${formatMinute(period.from_minute)} – ${formatMinute(period.to_minute)}` : "";
}

/** "Check-in from 15:00 · Check-out by 11:00" */
export const stayTimesText = ({ check_in_minute: from, check_out_minute: by }: Provider) =>
  dotted(
    from !== undefined && t("Check-in from {time}", { time: formatMinute(from) }),
    by !== undefined && t("Check-out by {time}", { time: formatMinute(by) }),
  );

export function whenText({ from, to }: Item, kind: Offer["kind"] | undefined, zone?: string): string {
  if (from === undefined || to === undefined) return "";
  if (isTime(from)) {
    const start = `${formatDay(from, zone)}, ${formatClock(from, zone)}`;
    if (minutesBetween(from, to) >= 1440) return `${start} – ${formatDay(to, zone)}, ${formatClock(to, zone)}`;
    return dotted(`${start} – ${formatClock(to, zone)}`, kind === "table" && nightText(from, zone));
  }
  if (!isDay(from)) return t("Number {number}", { number: +to - +from > 1 ? `${from}–${+to - 1}` : from });
  const days = daysBetween(from, to);
  if (kind === "room") return `${formatShortDay(from)} – ${formatDay(to)} (${nightsText(days).replace(" ", "\u00a0")})`;
  return days > 1 ? `${formatDay(from)} – ${formatDay(addDays(to, -1))}` : formatDay(from);
}

export function partyText({ people, adults, children = [] }: Pick<Item, "people" | "adults" | "children">): string {
  if (!adults) return people ? t("{count, plural, one {# guest} other {# guests}}", { count: people }) : "";
  const grownUps = t("{count, plural, one {# adult} other {# adults}}", { count: adults });
  if (children.length === 0) return grownUps;
  return `${grownUps}, ${t("{count, plural, one {# child} other {# children}}", { count: children.length })}`;
}

export const countedName = (name: string, quantity = 1) => (quantity > 1 ? `${quantity} × ${name}` : name);

/** Joins the parts that are not empty. */
export const dotted = (...parts: (string | false | undefined)[]) => parts.filter(Boolean).join(" · ");

/** A table is named after the party if its own name, such as "Table for 4", would misstate the party's size. */
export function itemName({ people = 0, quantity = 1 }: Item, offer?: Offer): string {
  const { kind, name = t("No longer offered"), people: seats } = offer ?? {};
  const misleads =
    people && seats && (people > seats * quantity || (people < seats && quantity === 1 && /\d/.test(name)));
  return kind === "table" && misleads ? t("Table for {people}", { people }) : countedName(name, quantity);
}
