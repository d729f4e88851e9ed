// The bookings and orders on days whose opening hours end. That cancels none of them.
import { useState } from "preact/hooks";
import { readAll } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Provider } from "@/api/types";
import { momentText, readBookings, type Booking, type Item } from "@/desk/shared/bookings";
import { dotted } from "@/guest/shared/items";
import { addDays, dayOf, daysBetween, isDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { numberOf } from "@/restaurant/orders/describe";
import { Loaded } from "@/ui/page";
import { weekdays, type Weekday } from "../parts/fields";

/** A range of dates, or some weekdays from today on. */
interface Days {
  first_day?: string;
  last_day?: string;
  on?: Weekday[];
  /** Instead of days: the orders that are due in this period. */
  onlyOrders?: { starts_at: string; ends_at: string };
}

/** A hotel's hours are those of its kitchen, so they concern no room. */
const expectedItems = ({ stage, own, offers }: Booking) =>
  ["held", "requested", "confirmed"].includes(stage) ? own.filter(({ offer }) => offers[offer]?.kind !== "room") : [];

const isWithin = (time: string, { starts_at, ends_at }: NonNullable<Days["onlyOrders"]>) =>
  Date.parse(starts_at) <= Date.parse(time) && Date.parse(time) < Date.parse(ends_at);

async function readClashes(
  { id, zone, opening }: Provider,
  { first_day = today(zone), last_day, on, onlyOrders }: Days,
) {
  const includes = (day = "") =>
    day >= first_day &&
    day <= (last_day ?? day) &&
    (on ?? weekdays).some(one => one === weekdays.at(new Date(day).getUTCDay() - 1));
  // The server would count a table at 00:15 for the next day as soon as its own evening is closed.
  const lateMs = Math.max(0, ...(opening?.times ?? []).map(({ to_minute }) => to_minute - 1440)) * 60_000;
  const dateOf = (time: string, beforeMs: number) => dayOf(new Date(Date.parse(time) - beforeMs).toISOString(), zone);
  const datesOf = ({ from, to }: Item) => {
    if (!from || !to) return [];
    const [first, last] = isDay(from) ? [from, addDays(to, -1)] : [dateOf(from, lateMs), dateOf(to, lateMs + 1)];
    return Array.from({ length: daysBetween(first, last) + 1 }, (_, index) => addDays(first, index));
  };
  const near = onlyOrders ? [] : await readBookings(id, { first_day, last_day: last_day && addDays(last_day, 1) });
  const bookings = near.filter(booking => expectedItems(booking).flatMap(datesOf).some(includes));
  const orders = await readAll("/v1/providers/{id}/due-orders", { id }, page => page.orders);
  return [
    ...bookings.map(({ id, name, from = "", contact }) => ({ path: `/bookings/${id}`, name, at: from, contact })),
    ...orders
      .filter(order => (onlyOrders ? isWithin(order.due_at ?? order.created_at, onlyOrders) : includes(order.day)))
      .map(order => ({
        path: `/orders/${order.id}`,
        name: dotted(t("Order {number}", { number: numberOf(order) }), order.contact?.name),
        at: order.due_at ?? order.created_at,
        contact: order.contact,
      })),
  ].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
}

export function Clashes(days: Days) {
  const [provider] = useState(useProvider()); // with the hours from before the change
  const query = useQuery(() => readClashes(provider, days), [provider.id, JSON.stringify(days)]);
  return (
    <Loaded query={query}>
      {rows =>
        rows.length > 0 && (
          <div class="notice warning stack tight" role="status">
            <p>{t("These guests are still expected then. Move or cancel what you cannot keep.")}</p>
            <ul class="plain-list stack tight">
              {rows.map(({ path, name, at, contact }) => (
                <li key={path}>
                  <a href={staffUrl(provider, path)}>{name}</a> ·{" "}
                  {dotted(momentText(at, provider.zone), contact?.telephone)}
                </li>
              ))}
            </ul>
          </div>
        )
      }
    </Loaded>
  );
}
