// /staff/PROVIDER/orders: all orders, the newest first.
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { usePages } from "@/api/query";
import type { Order } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { useDebounced } from "@/lib/timers";
import { SelectField, TextField } from "@/ui/fields";
import { Page, PagedList, Table } from "@/ui/page";
import { lineName } from "../order/lines";
import { nearTime, stateName, type State } from "../order/words";
import { destinationOf, numberOf, PaidBadge, StateBadge } from "./describe";
import "./orders.css";

const states: State[] = [
  "placed",
  "accepted",
  "preparing",
  "ready",
  "in_transit",
  "collected",
  "delivered",
  "declined",
  "cancelled",
  "expired",
  "failed",
  "returned",
];

export function OrderTable({ label, orders }: { label: string; orders: Order[] }) {
  const provider = useProvider();
  return (
    <Table wraps label={label}>
      <thead>
        <tr>
          <th>{t("Order")}</th>
          <th>{t("Due ## time")}</th>
          <th>{t("Status")}</th>
          <th>{t("Handover")}</th>
          <th class="number">{t("Total")}</th>
          <th>{t("Payment")}</th>
          <th>{t("Dishes")}</th>
        </tr>
      </thead>
      <tbody>
        {orders.map(order => (
          <tr key={order.id}>
            <td class="nowrap">
              <a class="button quiet small" href={staffUrl(provider, `/orders/${order.id}`)}>
                {numberOf(order)} {order.contact?.name}
              </a>
            </td>
            <td class="nowrap">{nearTime(order.due_at ?? order.created_at, provider.zone)}</td>
            <td>
              <StateBadge order={order} />
            </td>
            <td class="nowrap">{destinationOf(order)}</td>
            <td class="number">{money(order.total_minor, order.currency)}</td>
            <td>
              <PaidBadge order={order} />
            </td>
            <td class="orders-dishes">{order.lines.map(line => `${line.quantity} ${lineName(line)}`).join(", ")}</td>
          </tr>
        ))}
      </tbody>
    </Table>
  );
}

export default function OrdersPage() {
  const provider = useProvider();
  const [query, setQuery] = useQueryString();
  const find = useDebounced(query.q?.trim());
  const state = states.find(one => one === query.state);
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/orders", { provider: provider.id, state, find, page_size: 50, page_token });
      return { rows: page.orders, page_token: page.page_token };
    },
    [provider.id, state, find],
    { keepPrevious: true },
  );
  const actions = (
    <>
      <TextField
        label={t("Find an order")}
        placeholder={t("No., name or phone")}
        hideLabel
        type="search"
        maxLength={120}
        value={query.q}
        onChange={q => setQuery({ q })}
      />
      <SelectField
        label={t("Status")}
        hideLabel
        value={state ?? ""}
        options={[
          ["", t("Any status")],
          ...states.map(one => [one, one === "placed" ? t("New") : stateName(one, "collection")] as const),
        ]}
        onChange={next => setQuery({ state: next })}
      />
      <a class="button primary" href={staffUrl(provider, "/orders/new")}>
        {t("New order")}
      </a>
    </>
  );
  return (
    <Page title={t("Orders")} actions={actions}>
      <PagedList pages={pages} empty={find || state ? t("No order matches.") : t("There are no orders yet.")}>
        {orders => <OrderTable label={t("All orders")} orders={orders} />}
      </PagedList>
    </Page>
  );
}
