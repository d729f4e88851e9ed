// The money of a reservation or an order, as its provider's desk handles it.
import { useState } from "preact/hooks";
import { isRefusal, read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Loaded } from "@/ui/page";
import { BillLines } from "./bill-lines";
import { Invoices } from "./invoices";
import { PaymentRow } from "./payment-row";
import { TakePayment } from "./take-payment";
import { Transfer, transferChoices } from "./transfer";
import { WriteOff } from "./write-off";
import "./folio.css";

/**
 * This provider's bill and payments. Somebody who works for several providers is also sent those of the others.
 * There are no `lines` before cluster version 5, and neither are there advances, tips at the desk or refunds of a line.
 */
export async function readBill(about: string, provider: string) {
  const { bill, bills, payments, lines, payers } = await read("/v1/bills/{about}", { about, with_lines: true }).catch(
    (error: unknown) => {
      if (!isRefusal(error, "UPGRADE_PENDING")) throw error;
      return read("/v1/bills/{about}", { about });
    },
  );
  return {
    payers: payers?.filter(payer => payer.provider === provider),
    lines: lines?.filter(line => line.provider === provider),
    bill: bills?.find(one => one.provider === provider) ?? bill,
    payments: payments.filter(payment => payment.provider === provider),
  };
}

interface Props {
  about: string;
  isOrder?: boolean;
  isHold?: boolean;
  /** It takes no tip. */
  isCancelled?: boolean;
  /** The page on which it is paid together with other bills. */
  payUrl?: string;
}

export function Folio({ about, isHold, isCancelled, isOrder, payUrl }: Props) {
  const provider = useProvider();
  const title = provider.kind === "hotel" && !isOrder ? t("Folio") : t("Bill");
  const [paying, setPaying] = useState(false);
  const [moving, setMoving] = useState(false);
  const query = useQuery(() => readBill(about, provider.id), [about, provider.id]);
  return (
    <section class="card stack" aria-label={title}>
      <h2>{title}</h2>
      <Loaded query={query}>
        {({ bill, payments, lines, payers }) => {
          const { currency, due_minor: due = 0, credit_minor: credit = 0, refunding_minor: refunding = 0 } = bill;
          const choices = payers ? transferChoices(bill, payers, payments) : [];
          const row = (name: string, minor: number, classes?: string) => (
            <>
              <dt class={classes}>{name}</dt>
              <dd class={classes}>{money(minor, currency)}</dd>
            </>
          );
          return (
            <>
              <dl class="folio-sums">
                {row(t("Total"), bill.open ? bill.price_minor : bill.owed_minor)}
                {bill.given_minor > 0 && row(t("Goodwill refunds"), -bill.given_minor)}
                {row(t("Paid"), bill.paid_minor)}
                {refunding > credit && row(t("Refund pending"), credit - refunding)}
                {credit > 0 && row(t("Credit ## of a guest"), -credit)}
                {bill.written_off_minor ? row(t("Written off"), -bill.written_off_minor) : null}
                {bill.authorized_minor > 0 && row(t("Authorised"), bill.authorized_minor)}
                {bill.deposit_due_minor ? row(t("Deposit due"), bill.deposit_due_minor) : null}
                {row(t("Balance ## of a booking"), due, "folio-total")}
              </dl>
              {lines?.some(line => line.payer ?? line.debt) && <BillLines lines={lines} currency={currency} />}
              <div class="row no-print">
                {due > 0 && payUrl && (
                  <a class="button primary" href={payUrl}>
                    {t("Take payment")}
                  </a>
                )}
                {due > 0 && !payUrl && (
                  <button class="primary" onClick={() => setPaying(true)}>
                    {t("Take payment")}
                  </button>
                )}
                {due === 0 && lines && (
                  <button onClick={() => setPaying(true)}>
                    {bill.open
                      ? t("Take an advance or a tip")
                      : isCancelled
                        ? t("Record a transfer")
                        : t("Record a transfer or a tip")}
                  </button>
                )}
                {choices.length > 0 && <button onClick={() => setMoving(true)}>{t("Move money")}</button>}
                {!bill.open && payers?.map(payer => <WriteOff key={payer.payer_id} bill={bill} payer={payer} />)}
                {payers?.map(payer => (
                  <WriteOff key={payer.payer_id} bill={bill} payer={payer} undo />
                ))}
                {payments.some(payment => payment.captured_minor > 0) && (
                  <a class="button" href={`/receipts/${about}`}>
                    {t("Receipts")}
                  </a>
                )}
              </div>
              {payments.length > 0 && (
                <ul class="plain-list folio-list" aria-label={t("Payments")}>
                  {payments.map(payment => (
                    <PaymentRow key={payment.id} payment={payment} lines={lines} hasPayers={payers !== undefined} />
                  ))}
                </ul>
              )}
              <Invoices about={about} canIssue={bill.owed_minor > 0} />
              {moving && (
                <Transfer bill={bill} payers={payers ?? []} choices={choices} onClose={() => setMoving(false)} />
              )}
              {paying && (
                <TakePayment
                  bill={bill}
                  hasLines={lines !== undefined}
                  isHold={isHold}
                  isCancelled={isCancelled}
                  lines={lines}
                  onClose={() => setPaying(false)}
                />
              )}
            </>
          );
        }}
      </Loaded>
    </section>
  );
}
