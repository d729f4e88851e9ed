// A payment of the whole party, or of one diner.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { recordText, TenderField, type Tender } from "@/desk/money/take-payment";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, MoneyField, useDraft } from "@/ui/fields";
import { explain, InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { paymentsFor, sharesOf, type Bill } from "./bills";

interface Props {
  bills: Bill[];
  currency: string;
  onPaid: () => Promise<void>;
  onClose: () => void;
}

type Draft = { keys: string[]; method: Tender; part?: number; tip?: number };

export function Pay({ bills, currency, onPaid, onClose }: Props) {
  const provider = useProvider().id;
  const { draft, change, bind } = useDraft<Draft>({ keys: [], method: "cash" });
  const shares = sharesOf(bills);
  const chosen = draft.keys.length > 0 ? shares.filter(({ key }) => draft.keys.includes(key)) : shares;
  const due = chosen.reduce((sum, share) => sum + share.amount_minor, 0);
  const { part: amount = due, tip = 0, method } = draft;
  const choose = (key: string, on: boolean) =>
    change({ keys: shares.map(one => one.key).filter(one => (one === key ? on : draft.keys.includes(one))) });
  const record = async () => {
    if (amount === 0 || amount > due)
      throw new InputError(t("Enter an amount of at most {amount}.", { amount: money(due, currency) }));
    const how = { way: "desk", provider, currency, tender: method === "cash" ? undefined : method } as const;
    for (const [index, payment] of paymentsFor(chosen, amount).entries()) {
      try {
        await write("post", "/v1/payments", {}, { ...payment, ...how, tip_minor: (index === 0 && tip) || undefined });
      } catch (error) {
        if (index === 0) throw error;
        // Submitting the form again would record its first part and the tip twice.
        toast(`${t("Only a part is recorded. Check the balance.")} ${explain(error)}`, { danger: true });
        return onClose();
      }
    }
    toast(t("{amount} is recorded. {change}", { amount: money(amount + tip, currency), change: "" }));
    onClose();
    await onPaid().catch((error: unknown) => toast(explain(error), { danger: true }));
  };
  return (
    <Dialog title={t("Take payment")} onClose={onClose}>
      <Form onSubmit={record} submit={recordText(method, money(amount + tip, currency))} disabled={due === 0}>
        {shares.length > 1 && (
          <fieldset>
            <legend>{t("Tick one diner's dishes, or none to pay for all")}</legend>
            {shares.map(({ key, text, amount_minor }) => (
              <Checkbox
                key={key}
                label={`${text} (${money(amount_minor, currency)})`}
                value={draft.keys.includes(key)}
                onChange={on => choose(key, on)}
              />
            ))}
          </fieldset>
        )}
        <div class="columns">
          <MoneyField label={t("Tip (optional)")} currency={currency} {...bind("tip")} />
          <MoneyField label={t("Pay only this much (optional)")} currency={currency} {...bind("part")} />
        </div>
        <TenderField {...bind("method")} />
      </Form>
    </Dialog>
  );
}
