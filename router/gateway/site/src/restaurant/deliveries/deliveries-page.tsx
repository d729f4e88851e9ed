// /staff/PROVIDER/deliveries: for couriers, and for a restaurant that delivers by itself.
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import { useSession } from "@/api/session";
import type { Order } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { MapLink } from "@/ui/map-link";
import { Badge, Empty, Loaded, Page } from "@/ui/page";
import { lineName, RefundedBadge } from "../order/lines";
import { fullAddress, nearTime, orderHandover } from "../order/words";
import { numberOf, readDueOrders, StateBadge } from "../orders/describe";
import { OrderSteps } from "../orders/steps";
import "./deliveries.css";

function Delivery({ order }: { order: Order }) {
  const { zone } = useProvider();
  const role = useRole();
  const { contact, due_minor, promised_at, note } = order;
  return (
    <article class="card stack delivery" aria-label={t("Delivery {number}", { number: numberOf(order) })}>
      <div class="row between">
        <h3>
          {numberOf(order)} {contact?.name}
        </h3>
        <span>
          {promised_at && nearTime(promised_at, zone)} <StateBadge order={order} />
        </span>
      </div>
      <p class="delivery-address">{order.address && <MapLink address={fullAddress(order)} />}</p>
      {contact?.telephone && (
        <a class="button" href={`tel:${contact.telephone}`}>
          {t("Call {telephone}", { telephone: contact.telephone })}
        </a>
      )}
      {note && <p class="notice user-text">{note}</p>}
      <p class="muted">
        {order.lines.map((line, index) => (
          <span key={index}>
            {index > 0 && ", "}
            {line.quantity} × {lineName(line)}
            <RefundedBadge line={line} />
          </span>
        ))}
      </p>
      <p class="delivery-money">
        {due_minor ? (
          <Badge tone="warning">{t("Collect {amount}", { amount: money(due_minor, order.currency) })}</Badge>
        ) : (
          <Badge tone="success">{t("Paid")}</Badge>
        )}
      </p>
      {(role === "courier" || order.state === "ready" || order.state === "in_transit") && <OrderSteps order={order} />}
    </article>
  );
}

function Group({ title, empty, orders }: { title: string; empty: string; orders: Order[] }) {
  return (
    <section class="stack" aria-label={title}>
      <h2>
        {title} <small>{orders.length}</small>
      </h2>
      {orders.length === 0 && <Empty>{empty}</Empty>}
      <div class="cards">
        {orders.map(order => (
          <Delivery key={order.id} order={order} />
        ))}
      </div>
    </section>
  );
}

export default function DeliveriesPage() {
  const { id } = useProvider();
  const { user } = useSession();
  const isCourier = useRole() === "courier";
  // A courier gets no events of payments, which change what there is to collect.
  const query = useQuery(() => readDueOrders(id), [id], { refreshMs: isCourier ? 15_000 : undefined });
  const orders = query.data?.filter(order => orderHandover(order) === "delivery" && order.state !== "placed") ?? [];
  const unclaimed = orders.filter(order => !order.courier);
  return (
    <Page title={t("Deliveries")}>
      <Loaded query={query}>
        {() =>
          isCourier ? (
            <>
              <Group
                title={t("My deliveries")}
                empty={t("Claim a delivery below.")}
                orders={orders.filter(order => order.courier === user)}
              />
              <Group
                title={t("Waiting for a courier")}
                empty={t("Nothing is waiting.")}
                orders={unclaimed.filter(order => order.state !== "in_transit")}
              />
            </>
          ) : (
            <>
              <Group
                title={t("Without a courier")}
                empty={t("Accepted deliveries appear here. You can deliver them yourself.")}
                orders={unclaimed}
              />
              <Group
                title={t("With a courier")}
                empty={t("No courier has a delivery.")}
                orders={orders.filter(order => order.courier)}
              />
            </>
          )
        }
      </Loaded>
    </Page>
  );
}
