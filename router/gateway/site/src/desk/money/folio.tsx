// The money of a reservation or an order, as its provider's desk handles it.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Loaded } from "@/ui/page";
import { Invoices } from "./invoices";
import { PaymentRow } from "./payment-row";
import { TakePayment } from "./take-payment";
import "./folio.css";

/** This provider's bill and payments. Somebody who works for several providers is also sent those of the others. */
export async function readBill(about: string, provider: string) {
  const { bill, bills, payments } = await read("/v1/bills/{about}", { about });
  return {
    bill: bills?.find(one => one.provider === provider) ?? bill,
    payments: payments.filter(payment => payment.provider === provider),
  };
}

export function Folio({ about, isHold }: { about: string; isHold?: boolean }) {
  const provider = useProvider();
  const [paying, setPaying] = useState(false);
  const query = useQuery(() => readBill(about, provider.id), [about, provider.id]);
  return (
    <section class="card stack" aria-label={t("Folio")}>
      <h2>{t("Folio")}</h2>
      <Loaded query={query}>
        {({ bill, payments }) => {
          const { currency, due_minor: due = 0 } = bill;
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
                {bill.refunding_minor ? row(t("Refund pending"), -bill.refunding_minor) : null}
                {bill.authorized_minor > 0 && row(t("Authorised"), bill.authorized_minor)}
                {bill.deposit_due_minor ? row(t("Deposit due"), bill.deposit_due_minor) : null}
                {row(t("Balance ## of a booking"), due, "folio-total")}
              </dl>
              <div class="row no-print">
                {due > 0 && (
                  <button class="primary" onClick={() => setPaying(true)}>
                    {t("Take payment")}
                  </button>
                )}
                {payments.some(payment => payment.captured_minor > 0) && (
                  <a class="button" href={`/receipts/${about}`}>
                    {t("Receipts")}
                  </a>
                )}
              </div>
              {payments.length > 0 && (
                <ul class="plain-list folio-list" aria-label={t("Payments")}>
                  {payments.map(payment => (
                    <PaymentRow key={payment.id} payment={payment} />
                  ))}
                </ul>
              )}
              <Invoices about={about} canIssue={bill.owed_minor > 0} />
              {paying && <TakePayment bill={bill} isHold={isHold} onClose={() => setPaying(false)} />}
            </>
          );
        }}
      </Loaded>
    </section>
  );
}
