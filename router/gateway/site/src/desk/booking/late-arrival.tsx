// A check-in after the first night: either it was forgotten, or the guest has missed nights.
import { ask, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { isDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { Loaded } from "@/ui/page";
import { toastCheckIn } from "@/ui/toast";
import { InvoiceWarning } from "../money/invoices";
import { momentText, stageOf, type Booking, type Item } from "../shared/bookings";
import { checkIn } from "./check-in";
import type { TaskProps } from "./check-out";

export const hasMissed = (booking: Booking, item: Item, day: string) =>
  booking.own.includes(item) &&
  booking.offers[item.offer]?.kind === "room" &&
  ["confirmed", "no_show"].includes(stageOf(booking, item)) &&
  isDay(item.from) &&
  item.from < day;

export const isLate = (booking: Booking, day: string) =>
  (booking.to ?? "") > day && booking.own.some(item => hasMissed(booking, item, day));

/** With `room`, only that room of a group arrives. */
export function LateArrival({ booking, room, onClose }: TaskProps & { room?: Item }) {
  const provider = useProvider();
  const { id, version } = booking;
  const { from = "" } = room ?? booking;
  const day = today(provider.zone);
  const items = booking.items.flatMap(item => {
    if (item !== (room ?? item) || !hasMissed(booking, item, day)) return [item];
    return (item.to ?? "") > day ? [{ ...item, from: day }] : [];
  });
  const quote = useQuery(() => ask("/v1/reservations/{id}/move/quote", { id }, { items }), [id, items]);
  const finish = async (now: { version: number }) => {
    if (room)
      toastCheckIn(
        await write("post", "/v1/reservations/{id}/check-in", { id }, { item: room.number, version: now.version }),
      );
    else await checkIn(provider, { ...booking, version: now.version });
    onClose();
  };
  const arrive = async (expected_total_minor: number, expected_fee_minor: number) => {
    const body = { items, version, expected_total_minor, expected_fee_minor };
    await finish(await write("post", "/v1/reservations/{id}/move", { id }, body));
  };
  return (
    <>
      <p>{t("The stay began on {date}. When did the guest arrive?", { date: momentText(from) })}</p>
      <p>
        <ActionButton onClick={() => finish(booking)}>{t("Arrived as booked")}</ActionButton>
      </p>
      <Loaded query={quote}>
        {({ total_minor, fee_minor, currency }) => (
          <>
            <p>
              <ActionButton onClick={() => arrive(total_minor, fee_minor)}>{t("Arrived today")}</ActionButton>
            </p>
            <p>
              {t("The missed nights are then given up for a fee of {fee}, without city tax. The rest costs {amount}.", {
                fee: money(fee_minor, currency),
                amount: money(total_minor, currency),
              })}
            </p>
            <InvoiceWarning about={id} />
          </>
        )}
      </Loaded>
    </>
  );
}
