// Filling the wallet by card. The tab remembers the payment, and follows it after the return from the payment page.
import { useEffect, useRef } from "preact/hooks";
import { apiEvents, read, write } from "@/api/client";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { useStored } from "@/lib/storage";
import { ActionButton, ErrorMessage, Form } from "@/ui/action";
import { CurrencyField, likelyCurrency } from "@/ui/currency";
import { MoneyField, useDraft } from "@/ui/fields";
import { Loading } from "@/ui/page";
import { toast } from "@/ui/toast";

const POLL_MS = 1000;

/** `leave` is true only for a payment that was just started, so that Back and reload stay on this page. */
function Progress({ id, leave, onEnd }: { id: string; leave: { current: boolean }; onEnd: () => void }) {
  const { data: payment, error } = useQuery(() => read("/v1/payments/{id}", { id }), [id], { refreshMs: POLL_MS });
  const amount = payment ? money(payment.amount_minor, payment.currency) : "";
  useEffect(() => {
    if (payment?.action_url && leave.current) {
      leave.current = false;
      location.assign(payment.action_url);
    }
    if (payment?.state === "captured") toast(t("{amount} was added to your wallet.", { amount }));
    if (payment?.state === "declined")
      toast(t("The payment did not go through, and nothing was charged. Please try again."), { danger: true });
    if (!payment || !["captured", "declined", "voided"].includes(payment.state)) return;
    apiEvents.dispatchEvent(new Event("change"));
    onEnd();
  }, [payment?.state, payment?.action_url]);
  if (!payment) return error === undefined ? <Loading /> : <ErrorMessage error={error} />;
  return (
    <>
      <p class="notice info" role="status">
        {payment.action_url
          ? t(
              "We are waiting for your card payment of {amount}. If you have paid, it will appear here shortly. If your card was declined, try again on the payment page.",
              { amount },
            )
          : t("Your payment of {amount} is being processed.", { amount })}
      </p>
      <div class="row">
        {payment.action_url && (
          <a class="button primary" href={payment.action_url} rel="noreferrer">
            {t("Continue to the payment page")}
          </a>
        )}
        <ActionButton onClick={() => write("post", "/v1/payments/{id}/cancel", { id })}>
          {t("Cancel this payment")}
        </ActionButton>
      </div>
    </>
  );
}

export function TopUp({ owner, currency: usual = likelyCurrency() }: { owner: string; currency?: string }) {
  const [payment, setPayment] = useStored(`top-up:${owner}`, "");
  const leave = useRef(false);
  const { draft, bind } = useDraft<{ amount_minor?: number; currency: string }>({ currency: usual });
  if (payment) return <Progress id={payment} leave={leave} onEnd={() => setPayment("")} />;
  const start = async () => {
    const return_url = `${location.origin}/wallet`;
    const { id } = await write("post", "/v1/payments", {}, { about: owner, way: "card", return_url, ...draft });
    leave.current = true;
    setPayment(id);
  };
  const amount = draft.amount_minor ? money(draft.amount_minor, draft.currency) : undefined;
  return (
    <Form
      onSubmit={start}
      submit={amount ? t("Pay {amount} by card", { amount }) : t("Top up by card")}
      disabled={draft.amount_minor === 0}
    >
      <div class="columns">
        <MoneyField label={t("Amount to add")} required currency={draft.currency} {...bind("amount_minor")} />
        <CurrencyField {...bind("currency")} />
      </div>
    </Form>
  );
}
