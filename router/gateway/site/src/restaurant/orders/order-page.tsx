// /staff/PROVIDER/orders/ID
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import type { Order } from "@/api/types";
import type { PageProps } from "@/app/routing";
import { Folio } from "@/desk/money/folio";
import { useQueryString, withQuery } from "@/lib/address";
import { Loaded, NotFound, Page } from "@/ui/page";
import { ChangeOrder } from "../order/change";
import { OrderLines } from "../order/lines";
import { Progress } from "../order/progress";
import { fullAddress, nearTime } from "../order/words";
import { destinationOf, numberOf, PaidBadge, StateBadge } from "./describe";
import { isRefundable, RefundDish } from "./refund-dish";
import { OrderSteps } from "./steps";

function StaffOrder({ order }: { order: Order }) {
  const provider = useProvider();
  const role = useRole();
  const [{ change }, setQuery] = useQueryString();
  const [refunding, setRefunding] = useState(false);
  const isDesk = role === "owner" || role === "staff";
  const { contact, note, state } = order;
  const url = staffUrl(provider, `/orders/${order.id}`);
  const isChangeable = role !== "courier" && !order.refunded_minor && (state === "placed" || state === "accepted");
  if (change && isChangeable)
    return (
      <Page title={`Change order ${numberOf(order)}`} subtitle={<a href={url}>Back to the order</a>}>
        <ChangeOrder key={order.version} order={order} onDone={() => setQuery({ change: undefined })} />
      </Page>
    );
  const actions = (
    <OrderSteps order={order}>
      {isChangeable && (
        <a class="button" href={withQuery(url, { change: 1 })}>
          Change dishes
        </a>
      )}
      {isDesk && isRefundable(order) && (
        <button type="button" onClick={() => setRefunding(true)}>
          Refund a dish
        </button>
      )}
      <button type="button" onClick={() => print()}>
        Print
      </button>
    </OrderSteps>
  );
  return (
    <Page title={`Order ${numberOf(order)} ${contact?.name ?? ""}`} actions={actions}>
      <div class="with-side">
        <section class="card stack" aria-label="Order">
          <p class="row">
            <StateBadge order={order} />
            <PaidBadge order={order} />
            <strong>
              {destinationOf(order)}, due {nearTime(order.due_at ?? order.created_at, provider.zone)}
            </strong>
          </p>
          <p class="row">
            {order.address && <span class="user-text">{fullAddress(order)}</span>}
            {contact?.telephone && <a href={`tel:${contact.telephone}`}>{contact.telephone}</a>}
            {contact?.email && <a href={`mailto:${contact.email}`}>{contact.email}</a>}
          </p>
          {note && <p class="notice danger user-text">{note}</p>}
          <OrderLines order={order} zone={provider.zone} />
        </section>
        <div class="stack no-print">
          {isDesk && <Folio about={order.id} />}
          <section class="card stack">
            <h2>Progress</h2>
            <Progress order={order} zone={provider.zone} />
          </section>
        </div>
      </div>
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
