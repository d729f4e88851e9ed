// /staff/PROVIDER/kitchen: the unfinished orders as tickets, the earliest due first.
import { useEffect, useState } from "preact/hooks";
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Order } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { useNow } from "@/lib/timers";
import { ErrorMessage } from "@/ui/action";
import { Empty, Loaded, Page } from "@/ui/page";
import { numberOf, readDueOrders } from "../orders/describe";
import { OrderSteps } from "../orders/steps";
import { useChime } from "./chime";
import { useGuestMessages } from "./guest-messages";
import { PauseOrders } from "./pause";
import { Ticket } from "./ticket";
import "./kitchen.css";

const SOON_MS = 2 * 3_600_000;

async function readBoard(id: string) {
  const [orders, { day }] = await Promise.all([
    readDueOrders(id),
    read("/v1/providers/{id}/menu", { id, page_size: 1 }),
  ]);
  return { day, orders: orders.filter(order => order.state !== "in_transit") };
}

/** An accepted order for another business day waits out of sight until it is nearly due. */
function viewsOf(orders: Order[], day: string, now: number) {
  const isLater = (order: Order) =>
    order.state === "accepted" && (order.day ?? day) > day && Date.parse(order.due_at ?? "") > now + SOON_MS;
  const present = orders.filter(order => !isLater(order));
  const inStates = (...states: Order["state"][]) => present.filter(order => states.includes(order.state));
  return [
    { key: "", text: t("All"), orders: present },
    { key: "new", text: t("New"), orders: inStates("placed") },
    { key: "cooking", text: t("Cooking"), orders: inStates("accepted", "preparing") },
    { key: "ready", text: t("Ready"), orders: inStates("ready") },
    { key: "later", text: t("Later days"), orders: orders.filter(isLater) },
  ];
}

/** While `order` is set, printing the page prints only its ticket. */
function usePrinting() {
  const [order, setOrder] = useState<Order | undefined>(undefined);
  useEffect(() => {
    if (!order) return;
    const done = () => setOrder(undefined);
    addEventListener("afterprint", done);
    print();
    return () => removeEventListener("afterprint", done);
  }, [order]);
  return [order, (next: Order) => setOrder({ ...next })] as const;
}

export default function KitchenPage() {
  const { id } = useProvider();
  const [{ show = "" }, setQuery] = useQueryString();
  const now = useNow(15_000);
  const [printed, printTicket] = usePrinting();
  const board = useQuery(() => readBoard(id), [id], { refreshMs: 60_000 });
  // An order that a guest has changed or paid for needs the kitchen's attention again.
  const waiting = board.data?.orders.filter(order => order.state === "placed");
  const sound = useChime(waiting?.map(order => `${order.id} ${order.version} ${order.prepaid && order.due_minor}`));
  const views = viewsOf(board.data?.orders ?? [], board.data?.day ?? "", now);
  const shown = views.find(view => view.key === show) ?? views[0];
  const messages = useGuestMessages(board.data?.orders.map(order => order.id) ?? []);
  const actions = (
    <>
      <div class="kitchen-views" role="group" aria-label={t("Show")}>
        {views.map(view => (
          <button
            key={view.key}
            type="button"
            aria-pressed={view === shown}
            onClick={() => setQuery({ show: view.key })}
          >
            {view.text} {view.orders.length}
          </button>
        ))}
      </div>
      <button type="button" class={sound.on ? undefined : "danger"} onClick={sound.toggle}>
        {sound.on ? t("Turn sound off") : t("Turn sound on")}
      </button>
      <PauseOrders />
    </>
  );
  return (
    <>
      <Page title={t("Kitchen")} actions={actions} class={printed && "no-print"}>
        {!board.error && <ErrorMessage error={messages.error} />}
        <Loaded query={board}>
          {() =>
            shown?.orders.length ? (
              <div class="kitchen-board">
                {shown.orders.map(order => (
                  <Ticket key={order.id} order={order} messages={messages.of(order.id)} now={now}>
                    <OrderSteps order={order}>
                      <button
                        type="button"
                        aria-label={t("Print {number}", { number: numberOf(order) })}
                        onClick={() => printTicket(order)}
                      >
                        {t("Print")}
                      </button>
                    </OrderSteps>
                  </Ticket>
                ))}
              </div>
            ) : (
              <Empty>{t("No orders here. New ones appear by themselves.")}</Empty>
            )
          }
        </Loaded>
      </Page>
      {printed && (
        <div class="kitchen-paper">
          <Ticket order={printed} messages={messages.of(printed.id)} now={now} />
        </div>
      )}
    </>
  );
}
