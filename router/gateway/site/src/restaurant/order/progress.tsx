// The steps of an order, with the time at which each was reached.
import type { Order } from "@/api/types";
import { t } from "@/lib/i18n";
import { isUnfinished, nearTime, orderHandover, stateName, type State } from "./words";
import "./progress.css";

export function Progress({ order, zone }: { order: Order; zone?: string }) {
  const handover = orderHandover(order);
  const end: State[] = handover === "delivery" ? ["in_transit", "delivered"] : ["collected"];
  const usual: State[] = ["placed", "accepted", "preparing", "ready", ...end];
  const reached = [...new Set(order.history.map(({ state }) => state))];
  return (
    <ol class="order-steps plain-list" aria-label={t("Progress")}>
      {(isUnfinished(order) ? usual : reached).map(state => {
        const entries = order.history.filter(entry => entry.state === state);
        return (
          <li
            key={state}
            class={entries[0] && "order-reached"}
            aria-current={state === order.state ? "step" : undefined}
          >
            <span class="grow">
              {stateName(state, handover)}
              {entries.map(
                ({ note }, index) =>
                  note && (
                    <small key={index} class="user-text">
                      {note}
                    </small>
                  ),
              )}
            </span>
            {entries[0] && <small>{nearTime(entries[0].at, zone)}</small>}
          </li>
        );
      })}
    </ol>
  );
}
