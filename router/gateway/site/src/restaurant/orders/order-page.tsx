// /staff/PROVIDER/orders/ID
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import type { Order } from "@/api/types";
import type { PageProps } from "@/app/routing";
import { Folio } from "@/desk/money/folio";
import { FailedMails } from "@/desk/shared/failed-mails";
import { BookingConversation } from "@/guest/messages/booking-conversation";
import { AcceptedTerms } from "@/guest/privacy/accept";
import { useQueryString, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Loaded, NotFound, Page } from "@/ui/page";
import { ChangeOrder } from "../order/change";
import { OrderLines } from "../order/lines";
import { Progress } from "../order/progress";
import { fullAddress, nearTime } from "../order/words";
import { destinationOf, numberOf, PaidBadge, StateBadge } from "./describe";
import { EditDetails } from "./edit-details";
import { isRefundable, RefundDish } from "./refund-dish";
import { OrderSteps } from "./steps";

function StaffOrder({ order }: { order: Order }) {
  const provider = useProvider();
  const role = useRole();
  const [{ change }, setQuery] = useQueryString();
  const [refunding, setRefunding] = useState(false);
  const [editing, setEditing] = useState(false);
  const isDesk = role === "owner" || role === "staff";
  const { contact, note, state } = order;
  const url = staffUrl(provider, `/orders/${order.id}`);
  const isChangeable = role !== "courier" && !order.refunded_minor && (state === "placed" || state === "accepted");
  if (change && isChangeable)
    return (
      <Page
        title={t("Change order {number}", { number: numberOf(order) })}
        subtitle={<a href={url}>{t("Back to the order")}</a>}
      >
        <ChangeOrder key={order.version} order={order} onDone={() => setQuery({ change: undefined })} />
      </Page>
    );
  const actions = (
    <OrderSteps order={order} mayWriteOff={isDesk}>
      {isChangeable && (
        <a class="button" href={withQuery(url, { change: 1 })}>
          {t("Change dishes")}
        </a>
      )}
      {isDesk && (
        <button type="button" onClick={() => setEditing(true)}>
          {t("Edit guest")}
        </button>
      )}
      {isDesk && isRefundable(order) && (
        <button type="button" onClick={() => setRefunding(true)}>
          {order.due_minor ? t("Strike a dish") : t("Refund a dish")}
        </button>
      )}
      <button type="button" onClick={() => print()}>
        {t("Print")}
      </button>
    </OrderSteps>
  );
  return (
    <Page title={`${t("Order {number}", { number: numberOf(order) })} ${contact?.name ?? ""}`} actions={actions}>
      {isDesk && <FailedMails about={order.id} />}
      <div class="with-side">
        <section class="card stack" aria-label={t("Order")}>
          <p class="row">
            <StateBadge order={order} />
            <PaidBadge order={order} />
            <strong>
              {t("{destination}, due {time}", {
                destination: destinationOf(order),
                time: nearTime(order.due_at ?? order.created_at, provider.zone),
              })}
            </strong>
          </p>
          <p class="row">
            {order.address && <span class="user-text">{fullAddress(order)}</span>}
            {contact?.telephone && <a href={`tel:${contact.telephone}`}>{contact.telephone}</a>}
            {contact?.email && <a href={`mailto:${contact.email}`}>{contact.email}</a>}
          </p>
          {note && <p class="notice danger user-text">{note}</p>}
          <OrderLines order={order} zone={provider.zone} />
          <AcceptedTerms terms={order.accepted_terms} />
        </section>
        <div class="stack no-print">
          {isDesk && (
            <Folio
              isOrder
              isCancelled={["declined", "cancelled", "expired"].includes(order.state)}
              about={order.id}
              payUrl={order.party && staffUrl(provider, `/tables/${order.party}`)}
            />
          )}
          <BookingConversation key={order.id} booking={order} desk={provider} />
          <section class="card stack">
            <h2>{t("Progress")}</h2>
            <Progress order={order} zone={provider.zone} />
          </section>
        </div>
      </div>
      {editing && <EditDetails order={order} onClose={() => setEditing(false)} />}
      {refunding && <RefundDish order={order} onClose={() => setRefunding(false)} />}
    </Page>
  );
}

export default function OrderPage({ id }: PageProps<"id">) {
  const provider = useProvider();
  const query = useQuery(() => read("/v1/orders/{id}", { id }), [id]);
  return (
    <Loaded query={query}>
      {order => (order.provider === provider.id ? <StaffOrder order={order} /> : <NotFound />)}
    </Loaded>
  );
}
