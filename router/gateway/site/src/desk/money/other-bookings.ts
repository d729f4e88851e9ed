// The provider's reservations and orders that match a name or a reference.
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { dotted } from "@/guest/shared/items";
import { formatShortDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { useDebounced } from "@/lib/timers";
import { numberOf } from "@/restaurant/orders/describe";
import { readBookings } from "../shared/bookings";

export type OtherBooking = { id: string; text: string; isOrder?: boolean };

async function readOrders(provider: string, find: string, enough: number) {
  const rows = [];
  let page_token: string | undefined;
  do {
    const page = await read("/v1/orders", { provider, find, page_size: enough, page_token });
    rows.push(...page.orders);
    page_token = page.page_token;
  } while (page_token && rows.length < enough);
  return rows;
}

export function useOtherBookings(text: string, enough: number) {
  const { id: provider, zone } = useProvider();
  const find = useDebounced(text.trim(), 200);
  const load = async (): Promise<OtherBooking[]> => {
    if (find.length < 2) return [];
    const [bookings, orders] = await Promise.all([
      readBookings(provider, { find }, enough),
      readOrders(provider, find, enough),
    ]);
    return [
      ...bookings
        .toSorted((a, b) => (a.from ?? "").localeCompare(b.from ?? ""))
        .map(({ id, name, reference, from }) => ({
          id,
          text: dotted(name, from && formatShortDay(from, zone), reference),
        })),
      ...orders.map(order => ({
        id: order.id,
        isOrder: true,
        text: dotted(
          order.contact?.name,
          formatShortDay(order.created_at, zone),
          t("Order {number}", { number: numberOf(order) }),
        ),
      })),
    ];
  };
  return useQuery(load, [find, enough], { keepPrevious: true });
}
