import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, MoneyField, RadioGroup, useDraft } from "@/ui/fields";
import { explain, InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";

const phrases = {
  cash: (amount: string) => t("Record {amount} in cash", { amount }),
  terminal: (amount: string) => t("Record {amount} by terminal", { amount }),
  transfer: (amount: string) => t("Record {amount} by bank transfer", { amount }),
};

type Draft = { method: keyof typeof phrases; amount: number | undefined; confirms: boolean };

/** Records money that the desk has taken. Cash beyond the balance is change, and is not recorded. */
export function TakePayment({
  bill,
  isHold = false,
  onClose,
}: {
  bill: Schemas["Bill"];
  isHold?: boolean;
  onClose: () => void;
}) {
  const provider = useProvider();
  const { about, currency, due_minor: due = 0 } = bill;
  const { draft, bind } = useDraft<Draft>({ method: "cash", amount: bill.deposit_due_minor || due, confirms: true });
  const isCash = draft.method === "cash";
  const given = draft.amount ?? 0;
  const amount = Math.min(given, due);
  const change = given > due && isCash ? t("Give {amount} in change.", { amount: money(given - due, currency) }) : "";
  const record = async () => {
    if (amount === 0) throw new InputError(due === 0 ? t("Nothing is due any more.") : t("Enter the amount."));
    if (!isCash && given > due) throw new InputError(t("Only {amount} is due.", { amount: money(due, currency) }));
    const payment = {
      about,
      provider: provider.id,
      amount_minor: amount,
      currency,
      tender: isCash ? undefined : draft.method,
    };
    await write("post", "/v1/payments", {}, { ...payment, way: "desk" });
    toast(t("{amount} is recorded. {change}", { amount: money(amount, currency), change }));
    onClose();
    if (isHold && draft.confirms)
      await write("post", "/v1/reservations/{id}/confirm", { id: about }, {}).catch((error: unknown) =>
        toast(explain(error), { danger: true }),
      );
  };
  return (
    <Dialog title={t("Take payment")} onClose={onClose}>
      <Form onSubmit={record} submit={phrases[draft.method](money(amount, currency))}>
        <MoneyField
          label={t("Amount received")}
          hint={t("The balance is {amount}.", { amount: money(due, currency) })}
          currency={currency}
          required
          {...bind("amount")}
        />
        <RadioGroup<Draft["method"]>
          label={t("Payment method")}
          options={[
            ["cash", t("Cash")],
            ["terminal", t("Card terminal")],
            ["transfer", t("Bank transfer")],
          ]}
          {...bind("method")}
        />
        {isHold && (
          <Checkbox label={t("Also confirm the booking, so that its hold does not run out")} {...bind("confirms")} />
        )}
        {change && <p class="notice info">{change}</p>}
      </Form>
    </Dialog>
  );
}
