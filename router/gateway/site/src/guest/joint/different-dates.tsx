// A desk moves only its own items, which can leave a hall and a band on different days.
import type { Reservation } from "@/api/types";
import { addDays, addMinutes, dayOf, daysBetween, formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { movableItems } from "../bookings/move-quote";
import {
  firstDayOf,
  isForEvents,
  isTime,
  postpone,
  providerOf,
  providersOf,
  type Expanded,
  type Item,
} from "../shared/items";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  onMove: (items: Item[]) => void;
}

const lastDayOf = ({ to = "" }: Item, zone?: string) =>
  isTime(to) ? dayOf(addMinutes(to, -1), zone) : addDays(to, -1);

export function DifferentDates({ booking, expanded, onMove }: Props) {
  const events = booking.items.filter(item => isForEvents(expanded.offers?.[item.offer]) && firstDayOf(item));
  const spans = providersOf(events, expanded).map(provider => {
    const days = events
      .filter(item => providerOf(item, expanded) === provider)
      .flatMap(item => [firstDayOf(item, provider.zone) ?? "", lastDayOf(item, provider.zone)])
      .sort();
    return { provider, first: days[0] ?? "", last: days.at(-1) ?? "" };
  });
  if (!spans.some(one => spans.some(other => one.last < other.first))) return null;
  const itemsOn = (day: string) =>
    movableItems(booking).map(item => {
      const span = spans.find(({ provider }) => provider === providerOf(item, expanded));
      return span && (day < span.first || span.last < day)
        ? postpone(item, daysBetween(span.first, day), span.provider.zone)
        : item;
    });
  return (
    <section class="notice warning stack">
      <strong>{t("The businesses in your booking are on different dates.")}</strong>
      {spans.map(({ provider, first }) => (
        <p key={provider.id} class="row between">
          {provider.name}: {formatDay(first)}
          <button class="no-print" onClick={() => onMove(itemsOn(first))}>
            {t("Move the rest to {day}", { day: formatDay(first) })}
          </button>
        </p>
      ))}
    </section>
  );
}
