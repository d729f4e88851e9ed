import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { MoneyField, RadioGroup, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";

const phrases = { cash: "in cash", terminal: "by terminal", transfer: "by bank transfer" };

type Draft = { method: keyof typeof phrases; amount: number | undefined };

/** Records money that the desk has taken. Cash beyond the balance is change, and is not recorded. */
export function TakePayment({ bill, onClose }: { bill: Schemas["Bill"]; onClose: () => void }) {
  const provider = useProvider();
  const { about, currency, due_minor: due = 0 } = bill;
  const { draft, bind } = useDraft<Draft>({ method: "cash", amount: bill.deposit_due_minor || due });
  const isCash = draft.method === "cash";
  const given = draft.amount ?? 0;
  const amount = Math.min(given, due);
  const change = given > due && isCash ? `Give ${money(given - due, currency)} in change.` : "";
  const record = async () => {
    if (amount === 0) throw new InputError(due === 0 ? "Nothing is due any more." : "Enter the amount.");
    if (!isCash && given > due) throw new InputError(`Only ${money(due, currency)} is due.`);
    const payment = {
      about,
      provider: provider.id,
      amount_minor: amount,
      currency,
      tender: isCash ? undefined : draft.method,
    };
    await write("post", "/v1/payments", {}, { ...payment, way: "desk" });
    toast(`${money(amount, currency)} is recorded. ${change}`);
    onClose();
  };
  return (
    <Dialog title="Take payment" onClose={onClose}>
      <Form onSubmit={record} submit={`Record ${money(amount, currency)} ${phrases[draft.method]}`}>
        <MoneyField
          label="Amount received"
          hint={`The balance is ${money(due, currency)}.`}
          currency={currency}
          required
          {...bind("amount")}
        />
        <RadioGroup<Draft["method"]>
          label="Payment method"
          options={[
            ["cash", "Cash"],
            ["terminal", "Card terminal"],
            ["transfer", "Bank transfer"],
          ]}
          {...bind("method")}
        />
        {change && <p class="notice info">{change}</p>}
      </Form>
    </Dialog>
  );
}
