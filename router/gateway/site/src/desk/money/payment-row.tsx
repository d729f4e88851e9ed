// One payment in the folio, with its refunds.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { formatClock, formatShortDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Checkbox, MoneyField, SelectField } from "@/ui/fields";
import { Badge } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { lineText, type BillLine } from "./bill-lines";
import { methodName, needsAttention, type Payment } from "./methods";
import { Mistake } from "./mistake";

const stateNames = (): Partial<Record<Payment["state"], string>> => ({
  created: t("In progress"),
  action_required: t("Waiting for the guest"),
  authorized: t("Authorised"),
  voided: t("Voided"),
  declined: t("Declined"),
});

type Props = { payment: Payment; lines?: BillLine[] };

const resolve = (id: string, step: number, by_hand: boolean, inCash = false) =>
  write("post", "/v1/payments/{id}/resolve", { id }, { step, by_hand, tender: inCash ? "cash" : undefined });

const mayChooseCash = ({ payment: { tender }, lines }: Props) =>
  lines !== undefined && (tender === "transfer" || tender === "terminal");

/** What the desk has to do for a refund. */
function byHand(tender: Payment["tender"], amount: string): string {
  if (tender === "terminal") return t("Refund {amount} at your card terminal.", { amount });
  if (tender === "transfer") return t("Transfer {amount} back to the guest's bank account.", { amount });
  return tender === "imported"
    ? t("Pay {amount} back to the guest.", { amount })
    : t("Hand {amount} back to the guest.", { amount });
}

function Refund({ payment, lines, onClose }: Props & { onClose: () => void }) {
  const { id, currency } = payment;
  const [number, setNumber] = useState(0);
  const [inCash, setInCash] = useState(false);
  const shareOf = (line: BillLine) => line.payments.find(share => share.payment === id)?.amount_minor ?? 0;
  const paid = lines?.filter(shareOf) ?? [];
  const line = paid.find(one => one.number === number);
  const left = line ? shareOf(line) : payment.captured_minor - payment.refunded_minor;
  const [amount, setAmount] = useState<number | undefined>(undefined);
  const shown = amount ? money(amount, currency) : t("the amount");
  const refund = async () => {
    if (!amount || amount > left)
      throw new InputError(t("Enter an amount of at most {amount}.", { amount: money(left, currency) }));
    const { step } = await write(
      "post",
      "/v1/payments/{id}/refund",
      { id },
      { amount_minor: amount, bill_line: number || undefined },
    );
    onClose(); // if the next write fails, the folio still asks for the money to be handed back
    if (payment.way === "desk" && !payment.on_bill && step) await resolve(id, step.number, true, inCash);
    toast(
      payment.way === "desk"
        ? t("The refund of {amount} is recorded.", { amount: money(amount, currency) })
        : t("The refund of {amount} is on its way.", { amount: money(amount, currency) }),
    );
  };
  return (
    <Dialog title={t("Refund ## verb")} onClose={onClose}>
      <Form
        onSubmit={refund}
        submit={amount ? t("Refund {amount}", { amount: money(amount, currency) }) : t("Refund ## verb")}
        danger
      >
        {paid.length > 1 && (
          <SelectField<number>
            label={t("Refund for")}
            options={[
              [0, t("Everything that it paid")],
              ...paid.map(one => [one.number, `${lineText(one)} (${money(shareOf(one), currency)})`] as const),
            ]}
            value={number}
            onChange={setNumber}
          />
        )}
        <MoneyField
          label={t("Amount to refund")}
          hint={t("At most {amount}.", { amount: money(left, currency) })}
          currency={currency}
          required
          value={amount}
          onChange={setAmount}
        />
        {mayChooseCash({ payment, lines }) && (
          <Checkbox label={t("Hand back in cash")} value={inCash} onChange={setInCash} />
        )}
        <p>
          {payment.way === "desk" && !payment.on_bill
            ? byHand(inCash ? "cash" : payment.tender, shown)
            : amount && t("{amount} goes back the way it was paid.", { amount: shown })}{" "}
          {t(
            "The guest will not owe it again. If you cancel something or void a charge instead, its refund starts by itself. An invoice that is already issued is replaced by one that shows the refund.",
          )}
        </p>
      </Form>
    </Dialog>
  );
}

function Attention(props: Props) {
  const { id, way, tender, step, currency, advance } = props.payment;
  if (!step) return null;
  const amount = money(step.amount_minor, currency);
  const isReturn = step.kind === "refund" || step.kind === "void";
  const isAdvance = advance && step.credit;
  const settle = async (inCash: boolean) => {
    const question = {
      title: t("Has the guest received {amount}?", { amount }),
      button: t("Yes, {amount} is handed back", { amount }),
    };
    const text =
      way === "card" &&
      t("If you refunded it in Stripe's dashboard, go back. That refund arrives by itself, and would count twice.");
    if (await confirm({ ...question, text })) await resolve(id, step.number, true, inCash);
  };
  return (
    <div class={`notice ${isAdvance ? "info" : "warning"} row between`}>
      <span>
        {isAdvance
          ? t("{amount} is credit, which pays for later charges.", { amount })
          : way === "desk"
            ? byHand(tender, amount)
            : isReturn
              ? t("The refund of {amount} failed.", { amount })
              : t("The payment of {amount} failed.", { amount })}
      </span>
      {way !== "desk" && (
        <ActionButton class="small" onClick={() => resolve(id, step.number, false)}>
          {t("Try again")}
        </ActionButton>
      )}
      {isReturn && (
        <ActionButton class="small" onClick={() => settle(false)}>
          {t("Mark as handed back")}
        </ActionButton>
      )}
      {isReturn && mayChooseCash(props) && (
        <ActionButton class="small" onClick={() => settle(true)}>
          {t("Hand back in cash")}
        </ActionButton>
      )}
    </div>
  );
}

/** Refunds that were made in Stripe's dashboard, and disputes. */
function Reversals({ payment: { reversals = [], currency } }: { payment: Payment }) {
  return reversals.map(({ kind, reference, amount_minor, returned_at }) => {
    const amount = money(amount_minor, currency);
    if (kind === "refund") {
      return (
        <small key={reference}>
          {returned_at
            ? t("{amount} was refunded in Stripe, but that refund failed.", { amount })
            : t("{amount} was refunded in Stripe.", { amount })}
        </small>
      );
    }
    return (
      <p class={returned_at ? "notice success" : "notice warning"} key={reference}>
        {t("The cardholder disputed {amount}.", { amount })}{" "}
        {returned_at
          ? t("You won, and have the money again.")
          : t("Their bank has taken it back. See Stripe's dashboard.")}
      </p>
    );
  });
}

export function PaymentRow({ payment, lines, hasPayers = false }: Props & { hasPayers?: boolean }) {
  const { zone } = useProvider();
  const [refunding, setRefunding] = useState(false);
  const [correcting, setCorrecting] = useState(false);
  const moved = payment.moved_minor ?? 0;
  const { id, currency, state, step, captured_minor: captured, refunded_minor: refunded } = payment;
  const amount = money(captured || payment.amount_minor, currency);
  const cancel = async () => {
    const question = {
      title: t("Void the payment of {amount}?", { amount }),
      button: t("Void the payment"),
      danger: true,
    };
    if (await confirm(question)) await write("post", "/v1/payments/{id}/cancel", { id });
  };
  const canVoid = state === "action_required" || (state === "authorized" && !step);
  return (
    <li class="stack tight">
      <div class="row">
        <span class="grow">
          <strong>{amount}</strong> {methodName(payment)} {stateNames()[state] && <Badge>{stateNames()[state]}</Badge>}
          <br />
          <small>
            {formatShortDay(payment.created_at, zone)}, {formatClock(payment.created_at, zone)}
            {payment.tip_minor ? ` · ${t("Tip")} ${money(payment.tip_minor, currency)}` : null}
            {payment.reversed_at && ` · ${t("entered by mistake, and taken back")}`}
            {moved > 0 && ` · ${t("{amount} moved", { amount: money(moved, currency) })}`}
            {refunded > moved &&
              !payment.reversed_at &&
              ` · ${t("{amount} refunded", { amount: money(refunded - moved, currency) })}`}
            {step?.kind === "refund" && !needsAttention(payment) && ` · ${t("a refund is on its way")}`}
          </small>
        </span>
        {payment.reversals?.some(one => one.kind === "dispute" && !one.returned_at) && (
          <Badge tone="danger">{t("Disputed")}</Badge>
        )}
        {state === "captured" && !step && captured > refunded && (
          <button class="small no-print" onClick={() => setRefunding(true)}>
            {t("Refund ## verb")}
          </button>
        )}
        {payment.way === "desk" &&
          state === "captured" &&
          (hasPayers && !payment.moved_from ? !payment.reversed_at : captured > refunded) && (
            <button class="small no-print" onClick={() => setCorrecting(true)}>
              {t("Entered by mistake")}
            </button>
          )}
        {canVoid && (
          <ActionButton class="small no-print" onClick={cancel}>
            {t("Void")}
          </ActionButton>
        )}
      </div>
      <Reversals payment={payment} />
      {needsAttention(payment) && <Attention payment={payment} lines={lines} />}
      {correcting && (
        <Mistake payment={payment} amount={amount} hasPayers={hasPayers} onClose={() => setCorrecting(false)} />
      )}
      {refunding && <Refund payment={payment} lines={lines} onClose={() => setRefunding(false)} />}
    </li>
  );
}
