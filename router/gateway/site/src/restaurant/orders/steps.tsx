// The buttons that take an order further, for the restaurant and for couriers.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useRole } from "@/api/role";
import { useSession } from "@/api/session";
import type { Order } from "@/api/types";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { orderHandover } from "../order/words";
import { advance, type OrderEvent } from "./advance";
import { numberOf } from "./describe";
import { HandOverDialog, PromiseDialog, ReasonDialog } from "./step-dialogs";

interface Step {
  event: OrderEvent;
  text: string;
  /** A shorter text. */
  button?: string;
  asks?: "time" | "reason" | "money";
}

function deliverySteps({ state }: Order, pickUp: string): Step[] {
  if (state === "ready") return [{ event: "pick_up", text: pickUp }];
  if (state !== "in_transit") return [];
  return [
    { event: "deliver", text: t("Delivered"), asks: "money" },
    { event: "fail", text: t("Could not deliver"), asks: "reason" },
  ];
}

function courierSteps(order: Order, user: string | undefined): Step[] {
  if (order.courier) return order.courier === user ? deliverySteps(order, t("Picked up")) : [];
  return ["accepted", "preparing", "ready"].includes(order.state) ? [{ event: "claim", text: t("Claim") }] : [];
}

/** The usual step first. */
function restaurantSteps(order: Order): Step[] {
  const cancel: Step = { event: "cancel", text: t("Cancel order"), button: t("Cancel"), asks: "reason" };
  const decline: Step = { event: "decline", text: t("Decline"), asks: "reason" };
  switch (order.state) {
    case "placed":
      return order.prepaid && order.due_minor ? [decline] : [{ event: "accept", text: t("Accept") }, decline];
    case "accepted":
      return [{ event: "prepare", text: t("Start ## cooking") }, cancel];
    case "preparing":
      return [{ event: "ready", text: t("Ready") }, cancel];
    case "ready":
    case "in_transit":
      if (orderHandover(order) === "delivery") return order.courier ? [] : deliverySteps(order, t("Send out"));
      if (order.party) return [{ event: "collect", text: t("Serve") }]; // it pays when it leaves
      return [{ event: "collect", text: order.table ? t("Serve") : t("Hand over"), asks: "money" }];
    case "collected":
    case "delivered":
      return [{ event: "return", text: t("Take back"), asks: "reason" }];
    default:
      return [];
  }
}

const dialogs = { time: PromiseDialog, reason: ReasonDialog, money: HandOverDialog };

export function OrderSteps({
  order,
  mayWriteOff,
  children,
}: {
  order: Order;
  mayWriteOff?: boolean;
  children?: ComponentChildren;
}) {
  const role = useRole();
  const { user } = useSession();
  const [asked, setAsked] = useState<Step | undefined>(undefined);
  const steps = role === "courier" ? courierSteps(order, user) : restaurantSteps(order);
  if (mayWriteOff && (order.state === "ready" || order.state === "failed"))
    steps.push({ event: "cancel", text: t("Write off"), asks: "reason" });
  const promising = steps.find(({ event }) => event === "accept" || event === "prepare");
  const take = (step: Step) =>
    step.asks === "reason" || (step.asks === "money" && order.due_minor) ? setAsked(step) : advance(order, step.event);
  const button = (step: Step) => (
    <ActionButton
      key={step.event}
      class={step.asks === "reason" ? "danger" : "primary"}
      label={`${step.text} ${numberOf(order)}`}
      onClick={() => take(step)}
    >
      {step.button ?? step.text}
    </ActionButton>
  );
  const Asking = asked?.asks && dialogs[asked.asks];
  return (
    <>
      <div class="row order-buttons no-print">
        {steps.slice(0, 1).map(button)}
        {promising && (
          <button
            type="button"
            aria-label={t("Time for {number}", { number: numberOf(order) })}
            onClick={() => setAsked({ ...promising, asks: "time" })}
          >
            {t("Time")}
          </button>
        )}
        {steps.slice(1).map(button)}
        {children}
      </div>
      {asked && Asking && (
        <Asking order={order} event={asked.event} text={asked.text} onClose={() => setAsked(undefined)} />
      )}
    </>
  );
}
