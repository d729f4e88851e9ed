// What was ordered, at the prices that were charged.
import type { Order } from "@/api/types";
import { formatTime } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Badge } from "@/ui/page";
import { allergenText } from "../menu/allergens";
import { Sums } from "../menu/sums";
import "../menu/basket.css";

export type OrderLine = Order["lines"][number];

export const lineName = (line: OrderLine) => line.name ?? t("Dish");

/** The date of a dish that is sold by the day or hour. It can differ from the order's own. */
export const lineDate = ({ at }: OrderLine, zone?: string) => (at?.includes("-") ? formatTime(at, zone) : undefined);

export const RefundedBadge = ({ line }: { line: OrderLine }) =>
  line.refunded ? <Badge tone="warning">{t("Taken off: {count}", { count: line.refunded })}</Badge> : null;

export function OrderLines({ order, zone }: { order: Order; zone?: string }) {
  return (
    <>
      <ul class="plain-list basket-lines">
        {order.lines.map((line, index) => {
          const price = money(line.unit_price_minor ?? 0, order.currency);
          return (
            <li key={index}>
              <div class="basket-line-text">
                <strong>
                  {line.quantity} × {lineName(line)}
                </strong>
                <span>{[...(line.options ?? []), lineDate(line, zone)].filter(Boolean).join(", ")}</span>
                <small>{allergenText(line)}</small>
                <RefundedBadge line={line} />
              </div>
              <span class="number">{line.quantity > 1 ? t("{price} each", { price }) : price}</span>
            </li>
          );
        })}
      </ul>
      <div class="basket-sums">
        <Sums of={order} />
      </div>
    </>
  );
}
