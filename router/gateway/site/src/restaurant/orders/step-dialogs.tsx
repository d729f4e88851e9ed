// The steps of an order that need an answer first: a time, a reason, or the money.
import { useState } from "preact/hooks";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import type { Order } from "@/api/types";
import { readBill } from "@/desk/money/folio";
import { TakePayment } from "@/desk/money/take-payment";
import { refundText } from "@/desk/shared/quote";
import { addMinutes, clockOf, dayOf, timeAt } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField, useDraft } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { advance, type OrderEvent } from "./advance";
import { numberOf } from "./describe";

interface Props {
  order: Order;
  event: OrderEvent;
  /** The text of the button that takes the step. */
  text: string;
  onClose: () => void;
}

export function PromiseDialog({ order, event, text, onClose }: Props) {
  const { zone } = useProvider();
  const inMinutes = (minutes: number) => addMinutes(new Date().toISOString(), minutes);
  const fields = (time: string) => ({ day: dayOf(time, zone), time: clockOf(time, zone) });
  const promised = order.promised_at && Date.parse(order.promised_at) > Date.now() ? order.promised_at : inMinutes(20);
  const { draft, change, bind } = useDraft(fields(promised));
  const promise = async () => {
    await advance(order, event, { promised_at: timeAt(draft.day, draft.time, zone) });
    onClose();
  };
  return (
    <Dialog title={t("Promise a time for {number}", { number: numberOf(order) })} onClose={onClose}>
      <Form onSubmit={promise} submit={t("{text} for {time}", { text, time: draft.time })}>
        <div class="row">
          {[10, 20, 30, 45, 60].map(minutes => (
            <button key={minutes} type="button" onClick={() => change(fields(inMinutes(minutes)))}>
              {t("In {minutes} min", { minutes })}
            </button>
          ))}
        </div>
        <div class="columns">
          <TextField label={t("Time")} type="time" required {...bind("time")} />
          <TextField label={t("Day")} type="date" required {...bind("day")} />
        </div>
      </Form>
    </Dialog>
  );
}

const usualReasons = (): Partial<Record<OrderEvent, string[]>> => ({
  decline: [t("We are too busy"), t("A dish has sold out"), t("We are about to close")],
  cancel: [t("The guest asked us to"), t("A dish has sold out"), t("Not collected")],
  fail: [t("Nobody was in"), t("The address is wrong")],
});

export function ReasonDialog({ order, event, text, onClose }: Props) {
  const [note, setNote] = useState("");
  const send = async () => {
    await advance(order, event, { note });
    onClose();
  };
  const refunds = event === "decline" || event === "cancel";
  const role = useRole();
  const mayReadBill = refunds && (role === "owner" || role === "staff");
  const bill = useQuery(
    async () => (mayReadBill ? (await readBill(order.id, order.provider)).bill : undefined),
    [order.id],
  ).data;
  const refund = bill
    ? refundText({ refund_minor: bill.paid_minor, currency: bill.currency })
    : order.due_minor === 0 && !mayReadBill && t("The guest gets their money back.");
  return (
    <Dialog title={`${text}: ${numberOf(order)}`} onClose={onClose}>
      <Form onSubmit={send} submit={text} danger>
        <div class="row">
          {usualReasons()[event]?.map(reason => (
            <button key={reason} type="button" aria-pressed={note === reason} onClick={() => setNote(reason)}>
              {reason}
            </button>
          ))}
        </div>
        <TextField
          label={t("Reason")}
          hint={t("The guest sees it.")}
          maxLength={200}
          required
          value={note}
          onChange={setNote}
        />
        <p>
          {t("This cannot be undone.")} {refunds ? refund : t("Nothing is refunded automatically.")}
        </p>
      </Form>
    </Dialog>
  );
}

function PaymentDialog({ order, onClose }: Pick<Props, "order" | "onClose">) {
  const query = useQuery(() => readBill(order.id, order.provider), [order.id]);
  return (
    <Loaded query={query}>
      {({ bill, lines }) => <TakePayment bill={bill} lines={lines} hasLines={lines !== undefined} onClose={onClose} />}
    </Loaded>
  );
}

/** Only the desk can record a payment. Cooks and couriers are told to pass the money on. */
export function HandOverDialog({ order, event, text, onClose }: Props) {
  const role = useRole();
  const [paying, setPaying] = useState(false);
  const isDesk = role === "owner" || role === "staff";
  const due = order.due_minor ? money(order.due_minor, order.currency) : undefined;
  return (
    <Dialog title={[numberOf(order), order.contact?.name].filter(Boolean).join(" ")} onClose={onClose}>
      <p class={due ? "notice warning" : "notice success"} role="status">
        {due ? t("Collect {due}.", { due }) : t("The order is paid.")}{" "}
        {due && !isDesk && t("Give it to the desk, which records the payment.")}
      </p>
      <div class="row">
        {due && isDesk && (
          <button type="button" class="primary" onClick={() => setPaying(true)}>
            {t("Take {due}", { due })}
          </button>
        )}
        <ActionButton class={due && isDesk ? "" : "primary"} onClick={() => advance(order, event).then(onClose)}>
          {due && isDesk ? t("{text} unpaid", { text }) : text}
        </ActionButton>
      </div>
      {paying && <PaymentDialog order={order} onClose={() => setPaying(false)} />}
    </Dialog>
  );
}
