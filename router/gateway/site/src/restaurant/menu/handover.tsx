// How and when an order reaches the guest. It comes before the dishes, so that a closed kitchen is seen first.
import { useState } from "preact/hooks";
import { useProvider } from "@/api/provider";
import { formatClock } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { handoverName, nearTime } from "../order/words";
import { handoverOf, needsPostcode, type BasketState, type Handover } from "./basket";
import type { Menu } from "./menu";
import { Postcode } from "./postcode";
import { TimeDialog } from "./time-dialog";
import "./handover.css";

function timeText({ open, opens_at, promised_at, reason }: Menu, wanted: string | undefined, zone?: string): string {
  if (wanted) {
    const time = nearTime(wanted, zone);
    return open ? t("For {time}", { time }) : t("You can no longer order for {time}.", { time });
  }
  if (open)
    return promised_at
      ? t("As soon as possible, about {time}", { time: formatClock(promised_at, zone) })
      : t("As soon as possible");
  if (reason === "KITCHEN_FULL") return t("The kitchen is fully booked for now.");
  return opens_at
    ? t("The kitchen takes no orders until {time}.", { time: nearTime(opens_at, zone) })
    : t("The kitchen is closed.");
}

export function HandoverChoice({ menu, state, offered }: { menu: Menu; state: BasketState; offered: Handover[] }) {
  const provider = useProvider();
  const [choosing, setChoosing] = useState(false);
  const { basket, change } = state;
  const handover = handoverOf(basket, offered);
  return (
    <div class="card stack">
      <div class="handover-kinds" role="group" aria-label={t("Collection or delivery")}>
        {offered.map(one => (
          <button key={one} type="button" aria-pressed={one === handover} onClick={() => change({ handover: one })}>
            {handoverName(one)}
          </button>
        ))}
      </div>
      {handover === "delivery" && needsPostcode(provider) && (
        <Postcode state={state} currency={menu.dishes[0]?.currency} />
      )}
      <div class={menu.open ? "handover-time" : "handover-time notice warning"}>
        <strong>{timeText(menu, basket.wanted_at, provider.zone)}</strong>
        <button type="button" class="small" onClick={() => setChoosing(true)}>
          {menu.open || basket.wanted_at ? t("Change time") : t("Order for later")}
        </button>
      </div>
      {choosing && (
        <TimeDialog
          wanted={basket.wanted_at}
          onChoose={wanted_at => change({ wanted_at })}
          onClose={() => setChoosing(false)}
        />
      )}
    </div>
  );
}
