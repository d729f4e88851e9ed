// What stands between the dishes and the total, for a quote and for an order.
import type { Order } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import "./basket.css";

type Priced = Pick<
  Order,
  "discount_minor" | "delivery_minor" | "tip_minor" | "refunded_minor" | "total_minor" | "currency"
>;

export const minimumText = (minor: number, currency: string | undefined) =>
  t("The minimum order is {amount}, without delivery and tip.", { amount: money(minor, currency) });

export function Sums({ of, lacksPostcode }: { of: Priced; lacksPostcode?: boolean }) {
  const amount = (minor: number | undefined) => (minor === undefined ? undefined : money(minor, of.currency));
  const less = (minor: number | undefined) => (minor ? amount(-minor) : undefined);
  const row = (name: string, text: string | undefined, classes?: string) =>
    text && (
      <p class={classes}>
        <span>{name}</span>
        <span>{text}</span>
      </p>
    );
  return (
    <>
      {row(t("Discount"), less(of.discount_minor))}
      {row(t("Delivery fee"), lacksPostcode ? t("Depends on the postcode") : amount(of.delivery_minor))}
      {row(t("Tip"), amount(of.tip_minor))}
      {row(t("Dishes taken off"), less(of.refunded_minor))}
      {row(t("Total"), amount(of.total_minor), "basket-total")}
    </>
  );
}
