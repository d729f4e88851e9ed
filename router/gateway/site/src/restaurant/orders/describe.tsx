// An order in the few words that staff need.
import { readAll } from "@/api/client";
import type { Order } from "@/api/types";
import { money } from "@/lib/money";
import { Badge } from "@/ui/page";
import { handoverName, orderHandover, stateName, stateTones } from "../order/words";

/** The unfinished orders, the earliest due first. */
export const readDueOrders = (id: string) => readAll("/v1/providers/{id}/due-orders", { id }, page => page.orders);

/** "#17". Orders of earlier releases have no number. */
export const numberOf = ({ number, id }: Order) => `#${number ?? id.slice(-4)}`;

export const destinationOf = (order: Order) =>
  order.table ? `Table ${order.table}` : handoverName(orderHandover(order));

export const StateBadge = ({ order }: { order: Order }) => (
  <Badge tone={stateTones[order.state]}>
    {order.state === "placed" ? "New" : stateName(order.state, orderHandover(order))}
  </Badge>
);

export function PaidBadge({ order: { state, due_minor, total_minor, currency } }: { order: Order }) {
  if (due_minor === undefined || ["declined", "cancelled", "expired"].includes(state)) return null;
  if (due_minor === 0) return <Badge tone="success">Paid</Badge>;
  return <Badge tone="warning">{due_minor === total_minor ? "Unpaid" : `${money(due_minor, currency)} due`}</Badge>;
}
