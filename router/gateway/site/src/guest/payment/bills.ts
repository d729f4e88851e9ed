// What a reservation or an order costs, and its payments. Each provider of a joint booking has a bill of its own.
import { useState } from "preact/hooks";
import { isRefusal, read } from "@/api/client";
import { useQuery, type Query } from "@/api/query";
import type { Provider, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";

export type Payment = Schemas["Payment"];
export type Bill = Omit<Schemas["Bill"], "payments"> & { payments: Payment[] };

export const isUnderWay = ({ state }: Payment) => state === "created" || state === "action_required";

export const paidOf = (bill: Bill) => bill.paid_minor + bill.authorized_minor - (bill.refunding_minor ?? 0);

/** What has really gone back to the guest: neither a payment that was entered by mistake, nor money that has moved. */
export const refundedOf = ({ payments }: Bill) =>
  payments
    .map(({ reversed_at, debt_minor = 0, refunded_minor, moved_minor = 0 }) =>
      Math.max((reversed_at ? debt_minor : refunded_minor) - moved_minor, 0),
    )
    .reduce((sum, amount) => sum + amount, 0);

export const hasFailedRefund = ({ payments }: Bill) =>
  payments.some(({ step }) => step?.kind === "refund" && step.result === "refused");

/** Without what a payer with a separate invoice owes. */
export const guestsDue = ({ due_minor = 0, separate_due_minor = 0 }: Bill) => due_minor - separate_due_minor;

/** It names the card or the wallet only if everything was paid that way. */
export function goesBackText(refund: number, currency: string, bills: Bill[]): string {
  const amount = money(refund, currency);
  const ways = bills
    .flatMap(bill => bill.payments)
    .filter(payment => payment.state === "authorized" || payment.captured_minor > payment.refunded_minor)
    .map(payment => payment.way);
  const way = new Set(ways).size === 1 && ways[0];
  if (way === "card") return t("{amount} goes back to your card.", { amount });
  if (way === "wallet") return t("{amount} goes back to your wallet.", { amount });
  return t("{amount} is refunded to you.", { amount });
}

/** What a quote gives back. It has no refund for a booking in several shards, where one bill may also stay unpaid. */
export function refundText(quote: { refund_minor?: number; currency: string }, bills: Bill[], owedAfter: number) {
  const least = bills.reduce((sum, bill) => sum + paidOf(bill), 0) - owedAfter;
  const { refund_minor: refund = least, currency } = quote;
  if (refund <= 0) return "";
  return quote.refund_minor === undefined && owedAfter > 0
    ? t("At least {amount} is refunded to you.", { amount: money(refund, currency) })
    : goesBackText(refund, currency, bills);
}

export const payLaterText = (providers: Provider[]) =>
  providers.every(({ kind }) => kind === "hotel")
    ? t("You can pay at the hotel.")
    : t("You can pay the business directly.");

export const payAfterApprovalText = (deposit: number, currency: string) =>
  t("You pay nothing now. Once your request is approved, you confirm it by paying {amount}.", {
    amount: money(deposit, currency),
  });

/** The bills of a booking's parts, except those that were deleted with their business. */
export async function readParts(parts: string[] = []) {
  const readPart = (about: string) =>
    read("/v1/bills/{about}", { about }).catch((error: unknown) => {
      if (isRefusal(error, "NO_BOOKING")) return undefined;
      throw error;
    });
  return (await Promise.all(parts.map(readPart))).flatMap(part => part ?? []);
}

export async function readBills(about: string): Promise<Bill[]> {
  const whole = await read("/v1/bills/{about}", { about });
  const parts = await readParts(whole.parts);
  return [whole, ...parts].flatMap(({ bill, bills = [bill], payments }) =>
    bills.map(one => ({ ...one, payments: payments.filter(({ provider }) => provider === one.provider) })),
  );
}

/** It also polls while money is moving, because the parts of a joint booking have feeds of their own. */
export function useBills(about: string): Query<Bill[]> {
  const [moving, setMoving] = useState(false);
  const load = async () => {
    const bills = await readBills(about);
    setMoving(bills.some(bill => bill.payments.some(payment => payment.step && payment.way !== "desk")));
    return bills;
  };
  return useQuery(load, [about], { refreshMs: moving ? 1500 : undefined });
}
