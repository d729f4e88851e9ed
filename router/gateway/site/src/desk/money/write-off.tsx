import { write } from "@/api/client";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { payerName, type Payer } from "./bill-lines";

/** Writes off what one payer owes, or takes that back. */
export function WriteOff({
  bill: { about, currency },
  payer,
  undo = false,
}: {
  bill: Schemas["Bill"];
  payer: Payer;
  undo?: boolean;
}) {
  const { provider, payer_id } = payer;
  const amount_minor = undo ? payer.written_off_minor : payer.due_minor;
  const names = { amount: money(amount_minor, currency), whose: payerName(payer) };
  const title = undo ? t("Make {amount} due again ({whose})", names) : t("Write off {amount} ({whose})", names);
  const save = async () => {
    const text = t("The amount is no longer due. The sale and its invoice stay, and your accountant sees a bad debt.");
    if (undo || (await confirm({ title, text, button: t("Write it off"), danger: true })))
      await write("post", "/v1/bills/{about}/write-off", { about }, { provider, payer_id, amount_minor, undo });
  };
  return amount_minor > 0 ? <ActionButton onClick={save}>{title}</ActionButton> : null;
}
