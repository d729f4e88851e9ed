import type { Schemas } from "@/api/types";

export type Payment = Schemas["Payment"];

const tenderNames = {
  cash: "Cash",
  terminal: "Card terminal",
  transfer: "Bank transfer",
  imported: "Paid before the import",
};

/** The payment method of a payment, a receipt or a row of the takings. */
export function methodName({ way, tender = "cash" }: Partial<Pick<Payment, "way" | "tender">>): string {
  if (way === "desk") return tenderNames[tender];
  return way === "card" ? "Card online" : way === "wallet" ? "Wallet" : "";
}

/** Whether the desk has to hand money back, or to deal with a refund that the card processor refused. */
export const needsAttention = ({ way, step }: Payment) =>
  step?.result === "refused" || (way === "desk" && (step?.kind === "refund" || step?.kind === "void"));

/** 2000 is "20%". */
export const percent = (hundredths: number) => `${hundredths / 100}%`;
