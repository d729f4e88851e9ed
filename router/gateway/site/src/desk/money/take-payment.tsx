import { useState } from "preact/hooks";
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
import { lineText, type BillLine } from "./bill-lines";

const phrases = {
  cash: (amount: string) => t("Record {amount} in cash", { amount }),
  terminal: (amount: string) => t("Record {amount} by terminal", { amount }),
  transfer: (amount: string) => t("Record {amount} by bank transfer", { amount }),
};

export type Tender = keyof typeof phrases;

export const recordText = (method: Tender, amount: string) => phrases[method](amount);

export const TenderField = (props: { value: Tender; onChange: (method: Tender) => void }) => (
  <RadioGroup<Tender>
    label={t("Payment method")}
    options={[
      ["cash", t("Cash")],
      ["terminal", t("Card terminal")],
      ["transfer", t("Bank transfer")],
    ]}
    {...props}
  />
);

type Draft = {
  method: Tender;
  amount: number | undefined;
  tip?: number;
  keepsRest: boolean;
  forAll: boolean;
  confirms: boolean;
};

/** Records money that the desk has taken. Cash beyond the balance is change, unless it is kept as credit. */
export function TakePayment({
  bill,
  isHold = false,
  isCancelled = false,
  hasLines = false,
  lines = [],
  onClose,
}: {
  bill: Schemas["Bill"];
  isHold?: boolean;
  isCancelled?: boolean;
  /** See readBill. */
  hasLines?: boolean;
  lines?: BillLine[];
  onClose: () => void;
}) {
  const provider = useProvider();
  const { about, currency, due_minor: total = 0, separate_due_minor: others = 0 } = bill;
  const { draft, bind } = useDraft<Draft>({
    method: "cash",
    amount: bill.deposit_due_minor || total - others || undefined,
    keepsRest: false,
    forAll: false,
    confirms: true,
  });
  const [numbers, setNumbers] = useState<number[]>([]);
  const unpaid = lines.filter(line => line.payer_id !== undefined && line.due_minor > 0);
  const dueOf = (chosen: number[]) =>
    chosen.length > 0
      ? unpaid.reduce((sum, line) => sum + (chosen.includes(line.number) ? line.due_minor : 0), 0)
      : draft.forAll
        ? total
        : total - others;
  const choose = ({ number, payer_id }: BillLine, on: boolean) => {
    const chosen = unpaid
      .filter(line => line.payer_id === payer_id && (line.number === number ? on : numbers.includes(line.number)))
      .map(line => line.number);
    setNumbers(chosen);
    bind("amount").onChange(dueOf(chosen));
  };
  const due = dueOf(numbers);
  const [isAdvance] = useState(due === 0); // if somebody else takes the balance meanwhile, this must not become one
  const isCash = draft.method === "cash";
  const tip = draft.tip ?? 0;
  const given = (draft.amount ?? 0) - tip;
  const rest = money(given - due, currency);
  const mayGiveChange = isCash && given > due && due > 0;
  const change = mayGiveChange && !draft.keepsRest ? t("Give {amount} in change.", { amount: rest }) : "";
  const amount = change ? due : given;
  const record = async () => {
    if (due === 0 && !isAdvance) throw new InputError(t("Nothing is due any more."));
    if (amount < 0 || amount + tip === 0)
      throw new InputError(tip > 0 ? t("The amount must include the tip.") : t("Enter the amount."));
    const payment = {
      about,
      provider: provider.id,
      amount_minor: amount || undefined,
      currency,
      tender: isCash ? undefined : draft.method,
      ...(hasLines && {
        tip_minor: tip || undefined,
        tip_only: amount === 0,
        advance: amount > due,
        guest_only: !draft.forAll,
        bill_lines: numbers.length > 0 ? numbers : undefined,
      }),
    };
    await write("post", "/v1/payments", {}, { ...payment, way: "desk" });
    toast(t("{amount} is recorded. {change}", { amount: money(amount + tip, currency), change }));
    onClose();
    if (isHold && draft.confirms)
      await write("post", "/v1/reservations/{id}/confirm", { id: about }, {}).catch((error: unknown) =>
        toast(explain(error), { danger: true }),
      );
  };
  return (
    <Dialog title={t("Take payment")} onClose={onClose}>
      <Form onSubmit={record} submit={recordText(draft.method, money(amount + tip, currency))}>
        <MoneyField
          label={t("Amount received")}
          hint={t("The balance is {amount}.", { amount: money(due, currency) })}
          currency={currency}
          required
          {...bind("amount")}
        />
        {(unpaid.length > 1 || unpaid.some(line => line.payer)) && (
          <details class="stack tight">
            <summary>{t("Pay only some lines")}</summary>
            {unpaid.map(line => (
              <Checkbox
                key={line.number}
                label={`${lineText(line)} (${money(line.due_minor, currency)})`}
                hint={line.payer}
                value={numbers.includes(line.number)}
                onChange={on => choose(line, on)}
              />
            ))}
          </details>
        )}
        {others > 0 && numbers.length === 0 && (
          <Checkbox
            label={t("Also pay the {amount} that others owe", { amount: money(others, currency) })}
            {...bind("forAll")}
          />
        )}
        {hasLines && !isCancelled && (bill.owed_minor > 0 || !bill.open) && (
          <MoneyField label={t("Of which a tip")} currency={currency} {...bind("tip")} />
        )}
        <TenderField {...bind("method")} />
        {isHold && (
          <Checkbox label={t("Also confirm the booking, so that its hold does not run out")} {...bind("confirms")} />
        )}
        {hasLines && mayGiveChange && <Checkbox label={t("Keep the rest as credit")} {...bind("keepsRest")} />}
        {change && <p class="notice info">{change}</p>}
        {amount > due && (
          <p class="notice info">
            {bill.open
              ? t("{amount} becomes credit, which pays for later charges.", { amount: rest })
              : t("{amount} is not owed. You can then hand it back, or move it to another booking.", { amount: rest })}
          </p>
        )}
      </Form>
    </Dialog>
  );
}
