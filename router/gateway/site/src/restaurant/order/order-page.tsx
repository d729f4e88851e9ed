// /orders/ID: a guest follows their order.
import { SaveToAccount } from "@/account/saved";
import { read, write } from "@/api/client";
import { pageGuestKey, withGuestKey } from "@/api/guest-key";
import { businessUrl, staffUrl } from "@/api/provider";
import { useSession } from "@/api/session";
import type { Order, Provider } from "@/api/types";
import { Redirect, type PageProps } from "@/app/routing";
import { BookingConversation } from "@/guest/messages/booking-conversation";
import { Pay } from "@/guest/payment/pay";
import { PersonalData } from "@/guest/privacy/personal-data";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { MapLink } from "@/ui/map-link";
import { Page } from "@/ui/page";
import { OrderLines } from "./lines";
import { Progress } from "./progress";
import { WithOrder } from "./with-order";
import { fullAddress, handoverName, isUnfinished, nearTime, orderHandover, stateName, stateTones } from "./words";

function statusText(order: Order): string {
  if (order.state === "ready" && orderHandover(order) === "collection") return t("Ready for you to collect");
  if (order.state !== "placed") return stateName(order.state, orderHandover(order));
  return order.prepaid && order.due_minor
    ? t("Pay now, so that the restaurant can accept your order")
    : t("Waiting for the restaurant to accept your order");
}

async function cancel({ id, version }: Order) {
  const { paid_minor, currency } = (await read("/v1/bills/{about}", { about: id })).bill;
  const text = paid_minor
    ? t("Cancelling is free, and you get {amount} back.", { amount: money(paid_minor, currency) })
    : t("Cancelling is free.");
  if (await confirm({ title: t("Cancel this order?"), text, button: t("Cancel the order"), danger: true }))
    await write("post", "/v1/orders/{id}/{event}", { id, event: "cancel" }, { version });
}

function GuestOrder({ order, provider }: { order: Order; provider: Provider }) {
  const { id, number, state, promised_at } = order;
  const handover = orderHandover(order);
  const place = { collection: provider.address, delivery: fullAddress(order), table: order.table }[handover];
  return (
    <Page
      title={number ? t("Order {number}", { number: String(number) }) : t("Your order")}
      subtitle={<a href={businessUrl(provider)}>{provider.name}</a>}
      class="narrow"
    >
      <section class="card stack">
        <div class={`notice ${stateTones[state] ?? "success"}`} role="status">
          <h2>{statusText(order)}</h2>
          {promised_at && isUnfinished(order) && (
            <p>{t("Expected: {time}", { time: nearTime(promised_at, provider.zone) })}</p>
          )}
        </div>
        <Progress order={order} zone={provider.zone} />
        <p class="user-text">
          <strong>{handoverName(handover)}</strong>
          {place && <>: {handover === "collection" ? <MapLink address={place} /> : place}</>}
        </p>
      </section>
      <section class="card stack">
        <h2>{t("Payment")}</h2>
        <Pay about={id} required={order.prepaid} later={t("Pay when you get your order.")} />
      </section>
      <section class="card stack">
        <h2>{t("Your order")}</h2>
        <OrderLines order={order} zone={provider.zone} />
        {order.note && <p class="notice user-text">{order.note}</p>}
        {state === "preparing" && (
          <p class="muted">{t("The kitchen has begun. To change or cancel, please contact it.")}</p>
        )}
        {(state === "placed" || state === "accepted") && (
          <div class="row order-actions no-print">
            {state === "placed" && (
              <a class="button" href={withGuestKey(`/orders/${id}/change`)}>
                {t("Change the order")}
              </a>
            )}
            <ActionButton class="danger" onClick={() => cancel(order)}>
              {t("Cancel the order")}
            </ActionButton>
          </div>
        )}
      </section>
      <BookingConversation key={id} booking={order} />
      <div class="row order-actions no-print">
        {provider.telephone && (
          <a class="button" href={`tel:${provider.telephone}`}>
            {t("Call {telephone}", { telephone: provider.telephone })}
          </a>
        )}
        <a class="button" href={withGuestKey(`/receipts/${id}`)}>
          {t("Receipts")}
        </a>
        <SaveToAccount booking={id} isOrder />
      </div>
      <PersonalData of={order} />
    </Page>
  );
}

export default function OrderPage({ id }: PageProps<"id">) {
  const { user } = useSession();
  return (
    <WithOrder id={id}>
      {(order, provider) =>
        order.customer === user || pageGuestKey() ? (
          <GuestOrder order={order} provider={provider} />
        ) : (
          <Redirect to={staffUrl(provider, `/orders/${id}`)} />
        )
      }
    </WithOrder>
  );
}
