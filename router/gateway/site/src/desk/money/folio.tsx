// The money of a reservation or an order, as its provider's desk handles it.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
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

export function Folio({ about }: { about: string }) {
  const provider = useProvider();
  const [paying, setPaying] = useState(false);
  const query = useQuery(() => readBill(about, provider.id), [about, provider.id]);
  return (
    <section class="card stack" aria-label="Folio">
      <h2>Folio</h2>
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
                {row("Total", bill.open ? bill.price_minor : bill.owed_minor)}
                {bill.given_minor > 0 && row("Goodwill refunds", -bill.given_minor)}
                {row("Paid", bill.paid_minor)}
                {bill.refunding_minor ? row("Refund pending", -bill.refunding_minor) : null}
                {bill.authorized_minor > 0 && row("Authorised", bill.authorized_minor)}
                {bill.deposit_due_minor ? row("Deposit due", bill.deposit_due_minor) : null}
                {row("Balance", due, "folio-total")}
              </dl>
              <div class="row no-print">
                {due > 0 && (
                  <button class="primary" onClick={() => setPaying(true)}>
                    Take payment
                  </button>
                )}
                {payments.some(payment => payment.captured_minor > 0) && (
                  <a class="button" href={`/receipts/${about}`}>
                    Receipts
                  </a>
                )}
              </div>
              {payments.length > 0 && (
                <ul class="plain-list folio-list" aria-label="Payments">
                  {payments.map(payment => (
                    <PaymentRow key={payment.id} payment={payment} />
                  ))}
                </ul>
              )}
              <Invoices about={about} canIssue={bill.owed_minor > 0} />
              {paying && <TakePayment bill={bill} onClose={() => setPaying(false)} />}
            </>
          );
        }}
      </Loaded>
    </section>
  );
}
