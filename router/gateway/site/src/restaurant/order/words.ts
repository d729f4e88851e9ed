// How orders are named and described, for guests and for staff.
import type { Order } from "@/api/types";
import { dayOf, formatClock, formatShortDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import type { Tone } from "@/ui/page";
import type { Handover } from "../menu/basket";

export type State = Order["state"];

/** Orders of earlier releases name no handover. */
export const orderHandover = (order: Order): Handover => order.handover ?? (order.address ? "delivery" : "collection");

export const handoverName = (handover: Handover) =>
  ({ collection: t("Collection"), delivery: t("Delivery"), table: t("At the table") })[handover];

/** "19:30" today, and "Fri 8 Jan, 19:30" on another day. */
export const nearTime = (time: string, zone?: string) =>
  (dayOf(time, zone) === today(zone) ? "" : `${formatShortDay(time, zone)}, `) + formatClock(time, zone);

export function stateName(state: State, handover: Handover): string {
  const names: Record<State, string> = {
    placed: t("Order sent"),
    accepted: t("Accepted"),
    preparing: t("Being prepared"),
    ready: t("Ready"),
    in_transit: t("On its way"),
    collected: handover === "table" ? t("Served") : t("Collected"),
    delivered: t("Delivered"),
    declined: t("Declined"),
    cancelled: t("Cancelled"),
    expired: t("Not accepted in time"),
    failed: t("Could not be delivered"),
    returned: t("Returned"),
  };
  return names[state];
}

export const stateTones: Partial<Record<State, Tone>> = {
  placed: "warning",
  accepted: "info",
  preparing: "info",
  ready: "success",
  in_transit: "info",
  declined: "danger",
  cancelled: "danger",
  expired: "danger",
  failed: "danger",
};

export const isUnfinished = ({ state }: Order) =>
  ["placed", "accepted", "preparing", "ready", "in_transit"].includes(state);

export const fullAddress = ({ address, postcode }: Order) => [address, postcode].filter(Boolean).join(", ");
