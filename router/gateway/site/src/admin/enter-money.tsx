// An operator records money that was paid in or out by other means, such as a bank transfer.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { CurrencyField, likelyCurrency } from "@/ui/currency";
import { confirm, Dialog } from "@/ui/dialog";
import { MoneyField, RadioGroup, TextField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";

interface Props {
  /** A person or a provider. */
  owner: string;
  name: string;
  currency?: string;
}

function MoneyDialog({ owner, name, onClose, ...rest }: Props & { onClose: () => void }) {
  const { draft, bind } = useDraft<{ sign: number; amount?: number; currency: string; note: string }>({
    sign: 1,
    currency: rest.currency ?? likelyCurrency(),
    note: "",
  });
  const { sign, amount = 0, currency, note } = draft;
  const enter = async () => {
    const button = `${sign > 0 ? "Add" : "Deduct"} ${money(amount, currency)}`;
    if (!(await confirm({ title: `${button} for ${name}?`, button }))) return;
    const entry = { amount_minor: sign * amount, currency, note: note || undefined };
    const { balance_minor } = await write("post", "/v1/accounts/{owner}/entries", { owner }, entry);
    toast(`The balance of ${name} is now ${money(balance_minor, currency)}.`);
    onClose();
  };
  return (
    <Dialog title={`Money of ${name}`} onClose={onClose}>
      <Form onSubmit={enter} submit="Record it">
        <RadioGroup<number>
          label="What happened"
          options={[
            [1, "They paid money in"],
            [-1, "You paid money out to them"],
          ]}
          {...bind("sign")}
        />
        <div class="columns">
          <MoneyField label="Amount" required currency={currency} {...bind("amount")} />
          <CurrencyField {...bind("currency")} />
        </div>
        <TextField label="Note" hint="They see it in their statement." maxLength={200} {...bind("note")} />
      </Form>
    </Dialog>
  );
}

export function EnterMoney(props: Props) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button onClick={() => setOpen(true)}>Record a deposit or payout</button>
      {open && <MoneyDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}
