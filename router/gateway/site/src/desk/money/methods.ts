import type { Schemas } from "@/api/types";
import { locale, t } from "@/lib/i18n";

export type Payment = Schemas["Payment"];

const tenderNames = () => ({
  cash: t("Cash"),
  terminal: t("Card terminal"),
  transfer: t("Bank transfer"),
  imported: t("Paid before the import"),
});

/** The payment method of a payment, a receipt or a row of the takings. */
export function methodName({
  way,
  tender = "cash",
  moved_from,
  on_bill,
}: Partial<Pick<Payment, "way" | "tender" | "moved_from" | "on_bill">>): string {
  if (moved_from) return on_bill ? t("On another booking's bill") : t("Moved between bookings");
  if (way === "desk") return tenderNames()[tender];
  return way === "card" ? t("Card online") : way === "wallet" ? t("Wallet") : "";
}

/** Whether the desk has to hand money back, or to deal with a refund that the card processor refused. */
export const needsAttention = ({ way, step }: Payment) =>
  step?.result === "refused" || (way === "desk" && (step?.kind === "refund" || step?.kind === "void"));

/** 2000 is "20%". */
export const percent = (hundredths: number) =>
  (hundredths / 10_000).toLocaleString(locale(), { style: "percent", maximumFractionDigits: 2 });
