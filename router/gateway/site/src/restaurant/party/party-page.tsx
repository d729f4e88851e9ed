// /staff/PROVIDER/tables/RESERVATION: what a party has ordered, and its payment.
import { useState } from "preact/hooks";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { Redirect, type PageProps } from "@/app/routing";
import { needsAttention } from "@/desk/money/methods";
import { PaymentRow } from "@/desk/money/payment-row";
import { Sum } from "@/desk/shared/quote";
import { unitsText } from "@/desk/shared/bookings";
import { withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Badge, Loaded, Page } from "@/ui/page";
import { OrderLines } from "../order/lines";
import { numberOf, PaidBadge, StateBadge } from "../orders/describe";
import {
  deductDeposit,
  dueOf,
  freeTableIfPaid,
  owesDeposit,
  paidDeposit,
  readPartyBills,
  unpaidBills,
  type PartyBills,
} from "./bills";
import { Pay } from "./pay";
import { ToRoom } from "./to-room";

function PartyBill({ party }: { party: PartyBills }) {
  const provider = useProvider();
  const [Open, setOpen] = useState<typeof Pay | undefined>(undefined);
  const { booking, table, orders } = party;
  const currency = orders[0]?.bill.currency ?? booking.currency;
  const unpaid = owesDeposit(table) ? [table] : unpaidBills(party);
  const deposit = paidDeposit(table);
  const onPaid = () => freeTableIfPaid(booking);
  const open = async (dialog: typeof Pay) => {
    if (deposit > 0) {
      const rest = deposit - dueOf(orders);
      const text = t("The deposit pays the whole meal, and {amount} goes back to the guest.", {
        amount: money(rest, currency),
      });
      if (rest > 0 && !(await confirm({ title: t("Settle the bill?"), text, button: t("Settle the bill") }))) return;
      await deductDeposit(party, provider.id);
      if (unpaidBills(await readPartyBills(booking.id, provider.id)).length === 0) return onPaid();
    }
    setOpen(() => dialog);
  };
  return (
    <section class="card stack" aria-label={t("Bill")}>
      <h2>{t("Bill")}</h2>
      <dl class="folio-sums">
        <Sum name={t("Balance ## of a booking")} minor={dueOf(unpaid)} currency={currency} total />
      </dl>
      {deposit > 0 && <p>{t("The deposit of {amount} is deducted first.", { amount: money(deposit, currency) })}</p>}
      {owesDeposit(table) && (
        <p class="notice warning">
          {t("This is the unpaid deposit. Take it first, and it is deducted from the meal.")}
        </p>
      )}
      {unpaid.length > 0 && (
        <div class="row no-print">
          <ActionButton class="primary" onClick={() => open(Pay)}>
            {t("Take payment")}
          </ActionButton>
          {provider.kind === "hotel" && (
            <ActionButton onClick={() => open(ToRoom)}>{t("Put on a room's bill")}</ActionButton>
          )}
        </div>
      )}
      {[table, ...orders].flatMap(({ payments, lines }) =>
        payments.filter(needsAttention).map(payment => (
          <ul key={payment.id} class="plain-list">
            <PaymentRow payment={payment} lines={lines} />
          </ul>
        )),
      )}
      {Open && <Open bills={unpaid} currency={currency} onPaid={onPaid} onClose={() => setOpen(undefined)} />}
    </section>
  );
}

export default function PartyPage({ id }: PageProps<"id">) {
  const provider = useProvider();
  const query = useQuery(() => readPartyBills(id, provider.id), [id]);
  const menuUrl = withQuery(staffUrl(provider, "/orders/new"), { party: id });
  return (
    <Loaded query={query}>
      {party => {
        const { booking, orders } = party;
        const isSeated = booking.stage === "checked_in";
        if (isSeated && orders.length === 0) return <Redirect to={menuUrl} />;
        const table = unitsText(booking);
        const actions = (
          <>
            <a class="button" href={staffUrl(provider, "/tables")}>
              {t("Back to the tables")}
            </a>
            {isSeated && (
              <a class="button" href={menuUrl}>
                {t("Add dishes")}
              </a>
            )}
          </>
        );
        const subtitle = (
          <>
            {table && t("Table {table}", { table })} {booking.stage === "completed" && <Badge>{t("Finished")}</Badge>}
          </>
        );
        return (
          <Page title={booking.name} subtitle={subtitle} actions={actions}>
            <div class="with-side">
              <div class="stack">
                {orders.map(({ order }) => (
                  <section key={order.id} class="card stack">
                    <div class="row">
                      <h2>
                        <a href={staffUrl(provider, `/orders/${order.id}`)}>
                          {t("Order {number}", { number: numberOf(order) })}
                        </a>
                      </h2>
                      <StateBadge order={order} />
                      <PaidBadge order={order} />
                    </div>
                    <OrderLines order={order} zone={provider.zone} />
                  </section>
                ))}
              </div>
              <PartyBill party={party} />
            </div>
          </Page>
        );
      }}
    </Loaded>
  );
}
