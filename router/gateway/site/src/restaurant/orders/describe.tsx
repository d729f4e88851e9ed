// An order in the few words that staff need.
import { readAll } from "@/api/client";
import type { Order } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Badge } from "@/ui/page";
import { handoverName, orderHandover, stateName, stateTones } from "../order/words";

/** The unfinished orders, the earliest due first. */
export const readDueOrders = (id: string) => readAll("/v1/providers/{id}/due-orders", { id }, page => page.orders);

/** "#17". Orders of earlier releases have no number. */
export const numberOf = ({ number, id }: Order) => `#${number ?? id.slice(-4)}`;

export const destinationOf = (order: Order) =>
  order.table ? t("Table {table}", { table: order.table }) : handoverName(orderHandover(order));

export const StateBadge = ({ order }: { order: Order }) => (
  <Badge tone={stateTones[order.state]}>
    {order.state === "placed" ? t("New") : stateName(order.state, orderHandover(order))}
  </Badge>
);

export function PaidBadge({ order: { state, due_minor, total_minor, currency } }: { order: Order }) {
  if (due_minor === undefined || ["declined", "cancelled", "expired"].includes(state)) return null;
  if (due_minor === 0) return <Badge tone="success">{t("Paid")}</Badge>;
  return (
    <Badge tone="warning">
      {due_minor === total_minor ? t("Unpaid") : t("{amount} due", { amount: money(due_minor, currency) })}
    </Badge>
  );
}
