import type { ComponentChildren } from "preact";
import { staffUrl, useProvider } from "@/api/provider";
import type { Order } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Badge } from "@/ui/page";
import { allergenText } from "../menu/allergens";
import { lineDate, lineName, RefundedBadge } from "../order/lines";
import { fullAddress, nearTime, orderHandover } from "../order/words";
import { destinationOf, numberOf, PaidBadge, StateBadge } from "../orders/describe";
import type { GuestMessages } from "./guest-messages";

function ageOf({ created_at }: Order, now: number): string {
  const minutes = Math.max(0, Math.floor((now - Date.parse(created_at)) / 60_000));
  return minutes < 120 ? t("{minutes} min", { minutes }) : `${Math.floor(minutes / 60)} h`;
}

interface Props {
  order: Order;
  messages: GuestMessages | undefined;
  now: number;
  children?: ComponentChildren;
}

export function Ticket({ order, messages, now, children }: Props) {
  const provider = useProvider();
  const { state, promised_at, note } = order;
  const url = staffUrl(provider, `/orders/${order.id}`);
  const notes = [...(note ? [note] : []), ...(messages?.texts ?? [])];
  const isLate = state !== "ready" && Date.parse(promised_at ?? "") < now;
  return (
    <article class={`ticket ticket-${state}`} aria-label={t("Order {number}", { number: numberOf(order) })}>
      <div class="ticket-head">
        <h2>
          <a href={url}>
            {numberOf(order)} {order.contact?.name}
          </a>
        </h2>
        <span class="nowrap no-print">{ageOf(order, now)}</span>
      </div>
      <p class="ticket-facts">
        <strong class={isLate ? "ticket-late" : undefined}>
          {destinationOf(order)} {promised_at && nearTime(promised_at, provider.zone)} {isLate && t("(late)")}
        </strong>
        <StateBadge order={order} />
        <span>
          {money(order.total_minor, order.currency)} <PaidBadge order={order} />
        </span>
        {order.tip_minor && <span>{t("with {amount} tip", { amount: money(order.tip_minor, order.currency) })}</span>}
      </p>
      {notes.map((text, index) => (
        <p key={index} class="ticket-note user-text">
          {text}
        </p>
      ))}
      {messages?.hasEarlier && <a href={url}>{t("Earlier messages")}</a>}
      {messages?.conversation && (
        <a class="no-print" href={url}>
          {t("Read and reply")}
        </a>
      )}
      <ul class="plain-list">
        {order.lines.map((line, index) => (
          <li key={index}>
            <strong>
              {line.quantity} × {lineName(line)}
            </strong>
            <RefundedBadge line={line} />
            <div class="ticket-options">
              {[...(line.options ?? []), lineDate(line, provider.zone)].filter(Boolean).join(", ")}
            </div>
            <small class={notes.length > 0 ? undefined : "ticket-on-paper"}>{allergenText(line)}</small>
          </li>
        ))}
      </ul>
      <p class="ticket-on-paper">{[fullAddress(order), order.contact?.telephone].filter(Boolean).join(" · ")}</p>
      {state === "placed" && order.prepaid && order.due_minor ? (
        <Badge tone="danger">{t("Waiting for the payment")}</Badge>
      ) : null}
      {state === "ready" && orderHandover(order) === "delivery" && order.courier && (
        <Badge tone="info">{t("A courier is coming")}</Badge>
      )}
      {children}
    </article>
  );
}
