// What a diary shows: bookings, the sessions of classes, and blocks.
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import type { Offer, Provider } from "@/api/types";
import {
  countedName,
  dayHoursText,
  dotted,
  hasSessions,
  offerAsSold,
  takesUnitsOf,
  unitText,
} from "@/guest/shared/items";
import { withQuery } from "@/lib/address";
import { addDays, daysFrom, formatClock, formatShortDay, isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { counted, nouns } from "@/owner/parts/nouns";
import { hasDates } from "@/owner/parts/words";
import { ms, overlaps, readPlan } from "../plan/model";
import { readBookings, stages, type Booking } from "../shared/bookings";
import { JointWith } from "../shared/joint";
import { businessDay } from "./business-day";

export interface Entry {
  offer: Offer;
  from: string;
  to: string;
  title: string;
  details: string;
  /** Its own units. What else it takes is in the offer's `use`. */
  units: string[];
  /** Absent for a session or a block. */
  booking?: Booking;
  displaced?: boolean;
}

function entriesOf(booking: Booking): Entry[] {
  const { stage, contact, assignments = [] } = booking;
  return booking.own.flatMap(item => {
    const { from, to, people, quantity } = item;
    const offer = offerAsSold(booking, item, booking.offers);
    if (!offer || !hasDates(offer) || !from || !to) return [];
    const units = assignments
      .filter(one => takesUnitsOf(item, one.sold_offer ?? one.offer, booking.offers) && overlaps(one, item))
      .flatMap(one => one.units);
    const details = dotted(
      units.map(unit => unitText(unit, offer)).join(", ") || countedName(offer.name, quantity),
      offer.kind === "band" && contact?.venue,
      people !== undefined && counted(people, nouns.guest()),
      stage !== "confirmed" && stages()[stage].name,
    );
    return [{ offer, from, to, title: booking.name, details, units, booking }];
  });
}

async function readSessions(offer: Offer, days: string[]): Promise<Entry[]> {
  const { sessions } = await read("/v1/offers/{id}/sessions", { id: offer.id, day: days[0] ?? "", days: days.length });
  const quota = offer.quota ? await read("/v1/offers/{id}", { id: offer.quota }) : undefined;
  const places = quota
    ? t("Shares the places of {name}", { name: quota.name })
    : counted(offer.capacity, nouns.place());
  return sessions.map(({ starts_at, ends_at, displaced }) => ({
    offer,
    from: starts_at,
    to: ends_at,
    title: offer.name,
    details: displaced ? t("Not taking place: its space is booked or blocked") : places,
    units: [],
    displaced,
  }));
}

/** The entries in order of time. Blocks are entries only in a single day, which has a column for each unit. */
export async function readDiary({ id, zone }: Provider, offers: Offer[], days: string[]) {
  const [first_day = ""] = days;
  // A hire by the day or a session can take hours of the business day before or after its date.
  const nearby = daysFrom(addDays(first_day, -1), days.length + 2);
  const range = { first_day: nearby[0], last_day: nearby.at(-1) };
  const [confirmed, held, plan, ...sessions] = await Promise.all([
    readBookings(id, { ...range, state: "confirmed" }),
    readBookings(id, { ...range, state: "held" }),
    offers.some(offer => offer.units) ? readPlan({ id, zone }, first_day, days.length) : undefined,
    ...offers.filter(hasSessions).map(offer => readSessions(offer, nearby)),
  ]);
  const blocks = offers.flatMap(offer =>
    (plan?.blocks ?? [])
      .filter(block => block.offer === offer.id)
      .map(({ from = "", to = "", reason, unit }): Entry => ({
        offer,
        from,
        to,
        title: t("Blocked"),
        details: reason,
        units: [unit],
      })),
  );
  const entries = [
    ...(days.length === 1 ? blocks : []),
    ...sessions.flat(),
    ...[...confirmed, ...held].flatMap(entriesOf),
  ];
  return {
    entries: entries.sort((a, b) => Number(isDay(b.from)) - Number(isDay(a.from)) || ms(a.from) - ms(b.from)),
    units: plan?.units ?? [],
    blocks: plan?.blocks,
  };
}

export const entriesOn = (entries: Entry[], day: string, provider: Provider) => {
  const whole = businessDay(provider, day);
  return entries.filter(entry => (isDay(entry.from) ? entry.from <= day && day < entry.to : overlaps(entry, whole)));
};

/** A time as the diary of `day` shows it: with its date, unless it is on that business day. */
export function timeOn(day: string, time: string, provider: Provider) {
  const { from, to } = businessDay(provider, day);
  const clock = formatClock(time, provider.zone);
  return ms(from) <= ms(time) && ms(time) <= ms(to) ? clock : `${formatShortDay(time, provider.zone)}, ${clock}`;
}

export function EntryCard({ entry, day }: { entry: Entry; day: string }) {
  const { offer, from, to, title, details, booking, displaced } = entry;
  const provider = useProvider();
  const time = isDay(from)
    ? offer.kind === "band"
      ? booking?.contact?.start_time
      : dayHoursText(offer)
    : `${timeOn(day, from, provider)}–${timeOn(day, to, provider)}`;
  const content = (
    <>
      {time} <strong>{title}</strong>{" "}
      <span>
        {details}
        {booking?.providers && (
          <>
            {" · "}
            <JointWith providers={booking.providers} />
          </>
        )}
      </span>
    </>
  );
  if (!booking && !displaced && hasSessions(offer))
    return (
      <a class="notice diary-entry" href={withQuery(staffUrl(provider, "/new"), { offer: offer.id, from })}>
        {content} {t("Add a participant")}
      </a>
    );
  return booking ? (
    <a
      class={`notice diary-entry ${stages()[booking.stage].tone ?? ""}`}
      href={staffUrl(provider, `/bookings/${booking.id}`)}
    >
      {content}
    </a>
  ) : (
    <p class="notice diary-entry">{content}</p>
  );
}
