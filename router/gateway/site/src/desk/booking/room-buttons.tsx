// The rooms of a group, one by one.
import { useState } from "preact/hooks";
import { ask, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Badge } from "@/ui/page";
import { toastCheckIn } from "@/ui/toast";
import { roomText, stageOf, stages, type Booking, type Item } from "../shared/bookings";
import { refundText } from "../shared/quote";
import { hasMissed, LateArrival } from "./late-arrival";

const ITEMS_MAX = 16;

/** An item for each room, with the guests that the server has priced it for. */
function singleRooms({ items, lines = [] }: Booking, item: Item): Item[] {
  const { quantity = 1, people } = item;
  const priced = lines
    .filter(line => line.kind === "item" && line.item === items.indexOf(item) && line.from === item.from)
    .flatMap(line => Array.from({ length: line.quantity }, () => line));
  const share = (total: number | undefined, index: number) =>
    total && Math.floor((total + quantity - 1 - index) / quantity);
  return Array.from({ length: quantity }, (_, index) => {
    const { adults, children = [] } = priced[index] ?? {};
    return {
      ...item,
      quantity: 1,
      number: index === 0 ? item.number : undefined,
      ...(adults
        ? { people: undefined, adults, children }
        : { people: share(people, index) || undefined, adults: undefined, children: undefined }),
      tax_exempt: share(item.tax_exempt, index),
      extras: item.extras
        ?.map(extra => ({ ...extra, quantity: share(extra.quantity, index) }))
        .filter(extra => extra.quantity !== 0),
    };
  });
}

export function RoomButtons({ booking, item }: { booking: Booking; item: Item }) {
  const { id, version, items, own, total_minor } = booking;
  const { quantity = 1 } = item;
  const stage = stageOf(booking, item);
  const split = () => {
    const all = items.flatMap(one => (one === item ? singleRooms(booking, item) : [one]));
    return write(
      "post",
      "/v1/reservations/{id}/move",
      { id },
      { items: all, version, waive_fee: true, expected_total_minor: total_minor },
    );
  };
  const { zone } = useProvider();
  const [isLate, setLate] = useState(false);
  const attend = async (action: "check-in" | "check-out" | "undo") => {
    if (action === "check-in" && hasMissed(booking, item, today(zone)) && (item.to ?? "") > today(zone))
      return setLate(true);
    const text = t("The price stays the same. To charge only the nights used, change the booking first.");
    const isEarly = action === "check-out" && (item.to ?? "") > today(zone);
    if (!isEarly || (await confirm({ title: t("Early departure."), text, button: t("Check out") })))
      toastCheckIn(await write("post", `/v1/reservations/{id}/${action}`, { id }, { item: item.number, version }));
  };
  // One room of a stay cannot be a no-show by itself.
  const cancel = async () => {
    const change = { items: items.filter(other => other !== item), guests_wish: true };
    const quote = await ask("/v1/reservations/{id}/move/quote", { id }, change);
    const { fee_minor, currency } = quote;
    const title = t("Cancel {room} for a fee of {amount}?", {
      room: roomText(booking, item),
      amount: money(fee_minor, currency),
    });
    if (await confirm({ title, text: refundText(quote), button: t("Cancel this room"), danger: true }))
      await write("post", "/v1/reservations/{id}/move", { id }, { ...change, version, expected_fee_minor: fee_minor });
  };
  const button = (text: string, action: "check-in" | "check-out" | "undo") => (
    <ActionButton class="small no-print" label={`${text}: ${roomText(booking, item)}`} onClick={() => attend(action)}>
      {text}
    </ActionButton>
  );
  // The last room leaves with the booking's own check-out, which warns of an open balance.
  const othersRemain = own.some(
    other => other !== item && ["confirmed", "checked_in"].includes(stageOf(booking, other)),
  );
  const isGroup = own.length > 1;
  return (
    <>
      {isGroup && <Badge tone={stages()[stage].tone}>{`${roomText(booking, item)}: ${stages()[stage].name}`}</Badge>}
      {isGroup && stage === "confirmed" && button(t("Check in"), "check-in")}
      {isGroup && stage === "confirmed" && (
        <ActionButton
          class="small no-print"
          label={`${t("Cancel this room")}: ${roomText(booking, item)}`}
          onClick={cancel}
        >
          {t("Cancel this room")}
        </ActionButton>
      )}
      {othersRemain && stage === "checked_in" && button(t("Check out"), "check-out")}
      {isGroup && (stage === "checked_in" || stage === "completed") && button(t("Undo"), "undo")}
      {isLate && (
        <Dialog title={`${t("Check in")}: ${roomText(booking, item)}`} onClose={() => setLate(false)}>
          <LateArrival booking={booking} room={item} onClose={() => setLate(false)} />
        </Dialog>
      )}
      {quantity > 1 &&
        items.length + quantity - 1 <= ITEMS_MAX &&
        (stage === "confirmed" || stage === "checked_in") && (
          <ActionButton class="small no-print" onClick={split}>
            {t("List each room")}
          </ActionButton>
        )}
    </>
  );
}
