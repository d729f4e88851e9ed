// Moves money between this booking and another.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { MoneyField, RadioGroup, TextField } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { payerName, type Payer } from "./bill-lines";
import { methodName, type Payment } from "./methods";
import { useOtherBookings } from "./other-bookings";

const MATCHES_MAX = 12;

interface Choice {
  text: string;
  /** The money comes from the other booking. */
  incoming?: boolean;
  request: { source: "credit" | "payment" | "deposit" | "bill"; payer_id?: number; payment?: string };
}

export function transferChoices(bill: Schemas["Bill"], payers: Payer[], payments: Payment[]): Choice[] {
  const choices: Choice[] = [];
  const shown = (minor: number) => money(minor, bill.currency);
  for (const payer of payers.filter(one => one.credit_minor > 0))
    choices.push({
      text: t("Move the credit of {amount} ({whose})", { amount: shown(payer.credit_minor), whose: payerName(payer) }),
      request: { source: "credit", payer_id: payer.payer_id },
    });
  if (payers.some(one => one.due_minor > 0)) {
    choices.push({
      text: t("Put this on the bill of a room or another booking"),
      incoming: true,
      request: { source: "bill" },
    });
    if (bill.kind === "order")
      choices.push({ text: t("Deduct a table's deposit"), incoming: true, request: { source: "deposit" } });
  }
  for (const payment of payments.filter(one => !one.on_bill && one.captured_minor > one.refunded_minor))
    choices.push({
      text: t("Move the payment of {amount} ({method})", {
        amount: shown(Math.max(payment.captured_minor - payment.refunded_minor - (payment.tip_minor ?? 0), 0)),
        method: methodName(payment),
      }),
      request: { source: "payment", payment: payment.id },
    });
  return choices;
}

export function Transfer({
  bill,
  payers,
  choices: offered,
  onClose,
}: {
  bill: Schemas["Bill"];
  payers: Payer[];
  choices: Choice[];
  onClose: () => void;
}) {
  const provider = useProvider();
  const [choices] = useState(offered); // a colleague's change must not shift what is chosen
  const [chosen, setChosen] = useState("0");
  const [payer, setPayer] = useState("0");
  const [text, setText] = useState("");
  const [other, setOther] = useState("");
  const [amount_minor, setAmount] = useState<number | undefined>(undefined);
  const query = useOtherBookings(text, MATCHES_MAX + 2);
  const choice = choices[Number(chosen)];
  const found = (query.data ?? []).filter(({ id, isOrder }) => id !== bill.about && !(isOrder && choice?.incoming));
  const asksPayer = payers.length > 1 && choice?.request.payer_id === undefined;
  const whose = asksPayer ? { [choice?.incoming ? "target_payer_id" : "payer_id"]: Number(payer) } : {};
  const move = async () => {
    const [about, target] = choice?.incoming ? [other, bill.about] : [bill.about, other];
    const moved = await write(
      "post",
      "/v1/bills/{about}/transfer",
      { about },
      { ...choice?.request, ...whose, target, amount_minor, provider: provider.id },
    );
    toast(t("{amount} is moved.", { amount: money(moved.amount_minor, moved.currency) }));
    onClose();
  };
  return (
    <Dialog title={t("Move money")} onClose={onClose}>
      <Form onSubmit={move} submit={t("Move money")} disabled={!found.some(({ id }) => id === other)}>
        <RadioGroup<string>
          label={t("What moves")}
          options={choices.map((one, at) => [String(at), one.text] as const)}
          value={chosen}
          onChange={setChosen}
        />
        {asksPayer && (
          <RadioGroup<string>
            label={t("Whose share")}
            options={payers.map(one => [String(one.payer_id), payerName(one)] as const)}
            value={payer}
            onChange={setPayer}
          />
        )}
        <TextField
          label={t("Find the other booking")}
          placeholder={t("Name or reference")}
          type="search"
          value={text}
          onChange={setText}
        />
        {found.length > 0 && (
          <RadioGroup<string>
            label={t("The other booking")}
            options={found.slice(0, MATCHES_MAX).map(one => [one.id, one.text] as const)}
            value={other}
            onChange={setOther}
          />
        )}
        {text.trim().length > 2 && query.data && found.length === 0 && (
          <p class="muted">{t("No booking of this business matches. Money cannot move to another business.")}</p>
        )}
        {found.length > MATCHES_MAX && <small>{t("More bookings match. Type the reference.")}</small>}
        <ErrorMessage error={query.error} />
        <MoneyField
          label={t("Amount")}
          hint={t("Leave it empty for all of it.")}
          currency={bill.currency}
          value={amount_minor}
          onChange={setAmount}
        />
      </Form>
    </Dialog>
  );
}
