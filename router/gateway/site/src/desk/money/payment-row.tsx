// One payment in the folio, with its refunds.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { formatClock, formatShortDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { MoneyField } from "@/ui/fields";
import { Badge } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { methodName, needsAttention, type Payment } from "./methods";

const stateNames = (): Partial<Record<Payment["state"], string>> => ({
  created: t("In progress"),
  action_required: t("Waiting for the guest"),
  authorized: t("Authorised"),
  voided: t("Voided"),
  declined: t("Declined"),
});

const resolve = (id: string, step: number, by_hand: boolean) =>
  write("post", "/v1/payments/{id}/resolve", { id }, { step, by_hand });

/** What the desk has to do for a refund. */
function byHand(tender: Payment["tender"], amount: string): string {
  if (tender === "terminal") return t("Refund {amount} at your card terminal.", { amount });
  if (tender === "transfer") return t("Transfer {amount} back to the guest's bank account.", { amount });
  return tender === "imported"
    ? t("Pay {amount} back to the guest.", { amount })
    : t("Hand {amount} back to the guest.", { amount });
}

function Refund({ payment, onClose }: { payment: Payment; onClose: () => void }) {
  const { id, currency } = payment;
  const left = payment.captured_minor - payment.refunded_minor;
  const [amount, setAmount] = useState<number | undefined>(undefined);
  const refund = async () => {
    if (!amount || amount > left)
      throw new InputError(t("Enter an amount of at most {amount}.", { amount: money(left, currency) }));
    const { step } = await write("post", "/v1/payments/{id}/refund", { id }, { amount_minor: amount });
    onClose(); // if the next write fails, the folio still asks for the money to be handed back
    if (payment.way === "desk" && step) await resolve(id, step.number, true);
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
        <MoneyField
          label={t("Amount to refund")}
          hint={t("At most {amount}.", { amount: money(left, currency) })}
          currency={currency}
          required
          value={amount}
          onChange={setAmount}
        />
        <p>
          {payment.way === "desk"
            ? byHand(payment.tender, t("the amount"))
            : t("The amount goes back the way it was paid.")}{" "}
          {t(
            "The guest will not owe it again. If you cancel something or void a charge instead, its refund starts by itself. An invoice that is already issued stays as it is: reverse it and issue a new one to show the refund.",
          )}
        </p>
      </Form>
    </Dialog>
  );
}

function Attention({ payment: { id, way, tender, step, currency } }: { payment: Payment }) {
  if (!step) return null;
  const amount = money(step.amount_minor, currency);
  const isReturn = step.kind === "refund" || step.kind === "void";
  const settle = async () => {
    const question = {
      title: t("Has the guest received {amount}?", { amount }),
      button: t("Yes, {amount} is handed back", { amount }),
    };
    const text =
      way === "card" &&
      t("If you refunded it in Stripe's dashboard, go back. That refund arrives by itself, and would count twice.");
    if (await confirm({ ...question, text })) await resolve(id, step.number, true);
  };
  return (
    <div class="notice warning row between">
      <span>
        {way === "desk"
          ? byHand(tender, amount)
          : isReturn
            ? t("The refund of {amount} failed: {problem}.", { amount, problem: step.problem ?? t("it was refused") })
            : t("The payment of {amount} failed: {problem}.", { amount, problem: step.problem ?? t("it was refused") })}
      </span>
      {way !== "desk" && (
        <ActionButton class="small" onClick={() => resolve(id, step.number, false)}>
          {t("Try again")}
        </ActionButton>
      )}
      {isReturn && (
        <ActionButton class="small" onClick={settle}>
          {t("Mark as handed back")}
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

export function PaymentRow({ payment }: { payment: Payment }) {
  const { zone } = useProvider();
  const [refunding, setRefunding] = useState(false);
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
            {refunded > 0 && ` · ${t("{amount} refunded", { amount: money(refunded, currency) })}`}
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
        {canVoid && (
          <ActionButton class="small no-print" onClick={cancel}>
            {t("Void")}
          </ActionButton>
        )}
      </div>
      <Reversals payment={payment} />
      {needsAttention(payment) && <Attention payment={payment} />}
      {refunding && <Refund payment={payment} onClose={() => setRefunding(false)} />}
    </li>
  );
}
