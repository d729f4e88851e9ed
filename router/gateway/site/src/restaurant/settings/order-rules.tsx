// How and when guests may order.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, NumberField, TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import type { Handover } from "../menu/basket";
import { handoverName } from "../order/words";
import { clockText } from "../table/times";

const allHandovers: Handover[] = ["collection", "delivery", "table"];
const GUEST_ORDERS = 20; // that may wait to be accepted

export function OrderRulesDialog({ onClose }: { onClose: () => void }) {
  const { id, menu, opening } = useProvider();
  const { draft, change, bind } = useDraft({
    handovers: menu?.handovers ?? allHandovers,
    daysAhead: menu?.days_ahead,
    perQuarter: menu?.orders_per_quarter,
    guestOrders: menu?.guest_orders,
    readyMinutes: opening?.ready_minutes,
    dayStart: clockText(menu?.day_start_minute ?? 0),
  });
  const { handovers } = draft;
  const save = async () => {
    if (handovers.length === 0) throw new InputError(t("Choose at least one way in which guests get their order."));
    const [hours = 0, minutes = 0] = draft.dayStart.split(":").map(Number);
    const settings = { handovers, days_ahead: draft.daysAhead ?? null, day_start_minute: hours * 60 + minutes };
    await write(
      "patch",
      "/v1/providers/{id}",
      { id },
      {
        menu: {
          ...settings,
          guest_orders: draft.guestOrders ?? null,
          orders_per_quarter: draft.perQuarter ?? (menu?.orders_per_quarter ? null : undefined),
        },
        opening: { ready_minutes: draft.readyMinutes ?? null },
      },
    );
    toast(t("The order rules are saved."));
    onClose();
  };
  return (
    <Dialog title={t("Order rules")} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save order rules")}>
        <fieldset>
          <legend>{t("Guests can choose")}</legend>
          {allHandovers.map(handover => (
            <Checkbox
              key={handover}
              label={handoverName(handover)}
              value={handovers.includes(handover)}
              onChange={on =>
                change({ handovers: on ? [...handovers, handover] : handovers.filter(other => other !== handover) })
              }
            />
          ))}
        </fieldset>
        <Checkbox
          label={t("Guests can order without an account")}
          hint={t("They give their name, e-mail address and telephone number.")}
          value={draft.guestOrders !== undefined}
          onChange={on => change({ guestOrders: on ? (menu?.guest_orders ?? GUEST_ORDERS) : undefined })}
        />
        <NumberField
          label={t("Preparation time in minutes")}
          hint={t("An order is promised for this much later.")}
          min={1}
          max={1440}
          {...bind("readyMinutes")}
        />
        <NumberField
          label={t("Most orders for each quarter hour")}
          hint={t("Guests are then offered other times. Empty means no limit.")}
          min={1}
          max={200}
          {...bind("perQuarter")}
        />
        <NumberField
          label={t("Days that guests can order ahead")}
          hint={t("0 means today only. Empty means 7.")}
          max={365}
          {...bind("daysAhead")}
        />
        <TextField
          label={t("The business day begins at")}
          hint={t("Daily stock and order numbers start again then, or at closing time if that is later.")}
          type="time"
          max="12:00"
          required
          {...bind("dayStart")}
        />
      </Form>
    </Dialog>
  );
}
