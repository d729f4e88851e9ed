// The bookings and requests that a customer has made in place of a business that has withdrawn.
import { readAll, recentWrites } from "@/api/client";
import { isMailLink, pageGuestKey } from "@/api/guest-key";
import { useQuery } from "@/api/query";
import type { Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { firstDayOf, providerOf, type Expanded, type Item } from "../shared/items";
import { bookingUrl } from "../shared/unfinished";

interface Props {
  booking: Reservation;
  expanded: Expanded;
}

/** The customer's other live bookings and requests of a lost kind on one of these days. A mail's link cannot see them. */
export async function readSuccessors({ booking, expanded }: Props, lost: Item[], days: string[]) {
  if (isMailLink()) return [];
  const kinds = lost.map(item => expanded.offers?.[item.offer]?.kind);
  const readIn = (state: "confirmed" | "held") =>
    readAll("/v1/reservations", { state, expand: ["offer", "provider"], after: recentWrites() }, page =>
      page.reservations.flatMap(
        ({ id, items, replaces }) =>
          items
            .map(item => ({
              id,
              state,
              replaces,
              item,
              kind: page.expanded?.offers?.[item.offer]?.kind,
              provider: providerOf(item, page.expanded),
            }))
            .find(
              ({ item, kind, provider }) =>
                kinds.includes(kind) && days.includes(firstDayOf(item, provider?.zone) ?? ""),
            ) ?? [],
      ),
    );
  const lists = await Promise.all([readIn("confirmed"), readIn("held")]);
  return lists.flat().filter(({ id }) => id !== booking.id);
}

/** For the dialogs that change or cancel the original booking. */
export function SeparateBookings(props: Props) {
  const { id, items, withdrawn = [] } = props.booking;
  const days = [...withdrawn, ...items].flatMap(item => firstDayOf(item, providerOf(item, props.expanded)?.zone) ?? []);
  const { data = [], error } = useQuery(() => readSuccessors(props, withdrawn, days), [id, withdrawn, days]);
  // Without an account, each booking has its own key, which does not find the others.
  if (pageGuestKey() || error)
    return <p class="notice info">{t("If you have booked a replacement separately, that booking is not affected.")}</p>;
  return (
    <>
      {data
        .filter(other => !other.replaces)
        .map(other => (
          <p key={other.id} class="notice warning">
            <a href={bookingUrl(other.id)}>
              {t("Your separate booking with {name} is not affected. Change or cancel it on its own page.", {
                name: other.provider?.name ?? t("Another business"),
              })}
            </a>
          </p>
        ))}
    </>
  );
}
