// Reservations as one provider's desk reads and words them.
import { read } from "@/api/client";
import type { Offer, Params, Provider, Reservation, Schemas } from "@/api/types";
import { addDays, dayOf, daysBetween, formatClock, formatShortDay, isDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { counted, nouns, type Noun } from "@/owner/parts/nouns";
import type { Tone } from "@/ui/page";

export type Item = Schemas["ReserveItem"];
export type Stage = NonNullable<Reservation["stage"]>;
export type Period = { from?: string; to?: string };
export type Filter = Omit<Params<"get", "/v1/reservations">, "provider" | "expand">;

export interface Booking extends Reservation, Period {
  offers: Partial<Record<string, Offer>>;
  /** This provider's items. `items` has others only for somebody who may act on the whole of a joint booking. */
  own: Item[];
  /** The stage, start and end are those of this provider's items. */
  stage: Stage;
  name: string;
}

export const stageOf = ({ items, stages, stage, state }: Reservation, item: Item): Stage =>
  stages?.[items.indexOf(item)] ?? stage ?? state;

export function toBooking(reservation: Reservation, offers: Booking["offers"], provider: string): Booking {
  const own = reservation.items.filter(item => offers[item.offer]?.provider === provider);
  const all = own.map(item => stageOf(reservation, item));
  const open = (["checked_in", "confirmed"] as const).find(stage => all.includes(stage));
  return {
    ...reservation,
    offers,
    own,
    stage: open ?? all[0] ?? reservation.stage ?? reservation.state,
    name: reservation.contact?.name ?? t("Guest {reference}", { reference: reservation.reference }),
    from: own.flatMap(item => item.from ?? []).sort()[0],
    to: own
      .flatMap(item => item.to ?? [])
      .sort()
      .at(-1),
  };
}

export async function readBooking(id: string, provider: string): Promise<Booking> {
  const reservation = await read("/v1/reservations/{id}", { id, expand: ["offer"] });
  return toBooking(reservation, reservation.expanded?.offers ?? {}, provider);
}

export async function readBookingPage(provider: string, filter: Filter) {
  const page = await read("/v1/reservations", { ...filter, provider, expand: ["offer"] });
  const rows = page.reservations.map(reservation => toBooking(reservation, page.expanded?.offers ?? {}, provider));
  return { rows, page_token: page.page_token };
}

/** The list up to its end, or until it has `enough` rows. */
export async function readBookings(provider: string, filter: Filter, enough = Infinity): Promise<Booking[]> {
  const rows: Booking[] = [];
  let token: string | undefined;
  do {
    const page = await readBookingPage(provider, { ...filter, page_size: Math.min(enough, 1000), page_token: token });
    rows.push(...page.rows);
    token = page.page_token;
  } while (token && rows.length < enough);
  return rows;
}

export const stages = (): Record<Stage, { name: string; tone?: Tone }> => ({
  confirmed: { name: t("Confirmed"), tone: "info" },
  checked_in: { name: t("Checked in"), tone: "success" },
  completed: { name: t("Checked out") },
  requested: { name: t("Requested"), tone: "warning" },
  held: { name: t("On hold"), tone: "warning" },
  waiting: { name: t("Waiting list"), tone: "warning" },
  no_show: { name: t("No-show"), tone: "danger" },
  cancelled: { name: t("Cancelled"), tone: "danger" },
  declined: { name: t("Declined") },
  released: { name: t("Released") },
  expired: { name: t("Expired") },
  left: { name: t("Left the waiting list") },
});

const unitWords: Record<Provider["kind"], () => Noun> = {
  hotel: nouns.room,
  restaurant: nouns.table,
  sports_club: nouns.court,
  conference_hall: nouns.hall,
  band: nouns.package,
  other: nouns.unit,
};

/** What the provider's units are called. */
export const unitWord = ({ kind }: Provider) => unitWords[kind]();

/** A hall or a band is booked for days, and has no nights and no day of departure. */
export const isByDay = (offer: Offer | undefined) => offer?.bucket_kind === "night" && offer.kind !== "room";

/** "3 nights", "2 hours" or "90 minutes" */
export function lengthText({ from = "", to = "" }: Period, offer?: Offer): string {
  if (isDay(from) && isDay(to)) return counted(daysBetween(from, to), isByDay(offer) ? nouns.day() : nouns.night());
  if (!from.includes("T") || !to.includes("T")) return "";
  const minutes = (Date.parse(to) - Date.parse(from)) / 60_000;
  return minutes % 60 === 0 ? counted(minutes / 60, nouns.hour()) : counted(minutes, nouns.minute());
}

/** "Fri 8 Jan", or "Fri 8 Jan, 19:30". Another year than the present one is named. */
export function momentText(value: string | undefined, zone?: string): string {
  if (!value || !/^\d{4}-/.test(value)) return value ?? "";
  const year = Number(value.slice(0, 4));
  const day = formatShortDay(value, zone) + (year === new Date().getFullYear() ? "" : ` ${year}`);
  return isDay(value) ? day : `${day}, ${formatClock(value, zone)}`;
}

export function periodText({ from, to }: Period, zone?: string, offer?: Offer): string {
  if (!from || !to) return "";
  if (isByDay(offer) && isDay(to)) return [...new Set([from, addDays(to, -1)])].map(day => momentText(day)).join(" – ");
  const isShort = from.includes("T") && Date.parse(to) - Date.parse(from) < 86_400_000;
  return `${momentText(from, zone)} – ${isShort ? formatClock(to, zone) : momentText(to, zone)}`;
}

/** The times that a booking takes, without the gaps between them. Items that touch or overlap are one period. */
function periodsOf({ own, offers }: Booking) {
  const periods: { from: string; to: string; offer?: Offer }[] = [];
  for (const { from = "", to = "", offer } of own.toSorted((a, b) => byText(a.from ?? "", b.from ?? ""))) {
    const last = periods.findLast(period => isDay(period.from) === isDay(from));
    if (!last || byText(from, last.to) > 0) periods.push({ from, to, offer: offers[offer] });
    else if (byText(to, last.to) > 0) last.to = to;
  }
  return periods;
}

/** "2 nights", "3 × 1 hour" or "1 day + 2 hours" */
export function bookedLengthText(booking: Booking): string {
  const lengths = periodsOf(booking)
    .map(period => lengthText(period, period.offer))
    .filter(Boolean);
  return lengths.length > 1 && new Set(lengths).size === 1 ? `${lengths.length} × ${lengths[0]}` : lengths.join(" + ");
}

export function bookedPeriodText(booking: Booking, zone?: string): string {
  const [first, ...later] = periodsOf(booking);
  return (
    periodText(first ?? {}, zone, first?.offer) +
    (later.length > 0 ? ` ${t("and {count, number} more", { count: later.length })}` : "")
  );
}

/** "2 × Double, Suite" */
export function typesText({ own, offers }: Booking): string {
  const quantities = new Map<string, number>();
  for (const { offer, quantity = 1 } of own) quantities.set(offer, (quantities.get(offer) ?? 0) + quantity);
  return Array.from(quantities, ([offer, n]) => `${n > 1 ? `${n} × ` : ""}${offers[offer]?.name}`).join(", ");
}

/** Where each stay is now: a guest who has changed rooms has an assignment for each. */
export const presentAssignments = (assignments: Reservation["assignments"] = []) => [
  ...new Map(assignments.map(assignment => [assignment.stay, assignment])).values(),
];

export const unitsText = ({ assignments }: Pick<Reservation, "assignments">) =>
  presentAssignments(assignments)
    .map(({ units }) => units.join("+") || t("unassigned"))
    .filter((name, index, all) => name === t("unassigned") || all.indexOf(name) === index)
    .join(", ");

/** The item's rooms, or its type and number while it has none. */
export const roomText = ({ assignments, offers }: Booking, item: Item) =>
  unitsText({ assignments: assignments?.filter(one => one.item === item.number) }) ||
  `${offers[item.offer]?.name} (${item.number})`;

export const itemOfGuest = ({ own }: Booking, guest: Schemas["RegisteredGuest"]) =>
  own.find(item => item.number === guest.item) ?? own[0];

/** The guests who arrive first. Later items are usually the same people in another room. */
export const guestCount = ({ own, from }: Booking) =>
  own.filter(item => item.from === from).reduce((sum, item) => sum + (item.people ?? 0), 0) || undefined;

/** A booking's start time is the band's, also where a hall shares the booking. */
export const hasBand = ({ own, offers }: Booking) => own.some(item => offers[item.offer]?.kind === "band");

export const byText = new Intl.Collator("en", { numeric: true }).compare;

/** Whether some of its items should have begun by today, and are not checked in. */
export const isAwaited = (booking: Booking, zone?: string) =>
  booking.own.some(
    item =>
      stageOf(booking, item) === "confirmed" &&
      /^\d{4}-/.test(item.from ?? "") &&
      dayOf(item.from ?? "", zone) <= today(zone),
  );

/** The total without the city tax of nights after a check-out. */
export const owedTotal = ({ total_minor, owed_total_minor }: Reservation) => owed_total_minor ?? total_minor;
