// What is due for a reservation or an order, and the buttons that pay it by card or from the wallet.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { apiEvents, read, write } from "@/api/client";
import { pageGuestKey, withGuestKey } from "@/api/guest-key";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import { isEmbedded } from "@/app/embedded";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { RadioGroup } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { dotted } from "../shared/items";
import { isUnderWay, useBills, type Bill, type Payment } from "./bills";

interface Options {
  /** The booking or order goes ahead only once it is paid. */
  required?: boolean;
  /** Let the server confirm the hold once it is paid, even if the guest never returns to this page. */
  confirms?: boolean;
  /** How else to pay if it is not required: "Pay at the hotel". */
  later?: ComponentChildren;
  /** The providers' names by id, for a joint booking. */
  names?: Partial<Record<string, string>>;
}

function useWalletBalance(currency: string): number | undefined {
  const { user } = useSession();
  const owner = pageGuestKey() ? undefined : user;
  const { data } = useQuery(async () => {
    if (!owner) return undefined;
    const { accounts } = await read("/v1/accounts/{owner}", { owner, page_size: 1 });
    return accounts.find(account => account.kind === "wallet" && account.currency === currency)?.balance_minor ?? 0;
  }, [owner, currency]);
  return data;
}

function UnderWay({ payment }: { payment: Payment }) {
  const amount = money(payment.amount_minor, payment.currency);
  const mayCancel = payment.way === "card" && (pageGuestKey()?.startsWith("guest.") ?? true); // a mail's link may not
  return (
    <>
      <p class="notice info" role="status">
        {payment.action_url
          ? t("We are waiting for your card payment of {amount}. If you have paid, it will appear here shortly.", {
              amount,
            })
          : t("Your payment of {amount} is being processed.", { amount })}
      </p>
      <div class="row">
        {payment.action_url && (
          <a class="button primary" href={payment.action_url} target={isEmbedded ? "_blank" : "_top"} rel="noreferrer">
            {t("Continue to the payment page")}
          </a>
        )}
        {mayCancel && (
          <ActionButton onClick={() => write("post", "/v1/payments/{id}/cancel", { id: payment.id })}>
            {t("Cancel this payment")}
          </ActionButton>
        )}
      </div>
    </>
  );
}

/** Without what a payer with a separate invoice owes. */
const guestsDue = ({ due_minor = 0, separate_due_minor = 0 }: Bill) => due_minor - separate_due_minor;

export function PayBill({ bill, required, confirms, later, name }: Options & { bill: Bill; name?: string }) {
  const { cards } = useSession();
  const { about, provider, currency, deposit_due_minor: deposit = 0 } = bill;
  const due = guestsDue(bill);
  const balance = useWalletBalance(currency);
  const [inFull, setInFull] = useState(false);
  const [started, setStarted] = useState<string | undefined>(undefined);
  const underWay = bill.payments.find(isUnderWay);

  // Only a payment that was started on this page leads away from it, so that Back and reload stay here.
  const cardPage = underWay?.id === started ? underWay?.action_url : undefined;
  useEffect(() => {
    if (!cardPage) return;
    setStarted(undefined);
    location.assign(cardPage);
  }, [cardPage]);

  if (underWay) return <UnderWay payment={underWay} />;
  const amount_minor = deposit > 0 && !inFull ? deposit : due;
  const amount = money(amount_minor, currency);
  const pay = async (way: "card" | "wallet") => {
    // An explicit amount is taken even if another tab is paying, so look again first.
    const { payments } = await read("/v1/bills/{about}", { about });
    const known = (payment: Payment) => bill.payments.some(({ id }) => id === payment.id);
    if (payments.some(payment => payment.provider === provider && !known(payment)))
      return void apiEvents.dispatchEvent(new Event("change"));
    // The bill of a joint booking's part has an id that the guest's page does not.
    const return_url = way === "card" ? location.origin + outsidePath() : undefined;
    const body = { about, provider, way, amount_minor, currency, return_url, confirm: confirms };
    setStarted((await write("post", "/v1/payments", {}, body)).id);
  };
  const payFromWallet = async () => {
    const title = t("Pay {amount} from your wallet?", { amount });
    if (await confirm({ title, button: t("Pay {amount}", { amount }) })) await pay("wallet");
  };
  const hasEnough = balance !== undefined && balance >= amount_minor;
  const primary = required ? "primary" : "";
  return (
    <>
      <p class="row between">
        <span>{name ? t("Due to {name}", { name }) : t("Due")}</span>
        <strong>{money(due, currency)}</strong>
      </p>
      {bill.payments.at(-1)?.state === "declined" && (
        <p class="notice danger" role="alert">
          {t("The payment did not go through, and nothing was charged. Please try again.")}
        </p>
      )}
      {deposit > 0 && deposit < due && (
        <RadioGroup
          label={t("Pay now")}
          value={inFull ? "all" : "deposit"}
          onChange={choice => setInFull(choice === "all")}
          options={[
            ["deposit", t("The deposit of {amount}", { amount: money(deposit, currency) })],
            ["all", t("The full amount of {amount}", { amount: money(due, currency) })],
          ]}
        />
      )}
      {!required && later && <p>{later}</p>}
      {cards && isEmbedded && (
        // A processor's page cannot be framed, and it returns to a tab that must know the guest's key.
        <a class={`button ${primary}`} href={withGuestKey(outsidePath())} target="_blank">
          {t("Pay by card in a new tab")}
        </a>
      )}
      {cards && !isEmbedded && (
        <ActionButton class={primary} onClick={() => pay("card")}>
          {t("Pay {amount} by card", { amount })}
        </ActionButton>
      )}
      {hasEnough && (
        <ActionButton class={cards ? "" : primary} onClick={payFromWallet}>
          {t("Pay {amount} from your wallet", { amount })}
        </ActionButton>
      )}
      {balance !== undefined && (required || balance > 0) && (
        <small>
          {t("Your wallet has {amount}.", { amount: money(balance, currency) })}{" "}
          {!hasEnough && cards && <a href="/wallet">{t("Top up your wallet")}</a>}
        </small>
      )}
      {required && !cards && !hasEnough && (
        <p class="notice warning">{t("Cards are not accepted online. Contact the business to pay.")}</p>
      )}
    </>
  );
}

/** The present page outside the booking form's frame. */
const outsidePath = () => location.pathname.replace(/^\/embed\/[^/]+/, "");

/** The desk has its money already. */
const authorisedLabel = (payments: Bill["payments"]) =>
  payments.some(({ state, way }) => state === "authorized" && way !== "desk")
    ? t("Authorised, not yet charged")
    : t("Paid in advance");

const refundedOf = ({ payments }: Bill) => payments.reduce((sum, payment) => sum + payment.refunded_minor, 0);

export function PaidAmounts({ bill, name }: { bill: Bill; name?: string }) {
  const { currency, paid_minor: paid, authorized_minor: authorised } = bill;
  const rows: [string, number][] = [
    [name ? t("Paid to {name}", { name }) : t("Paid"), paid],
    [dotted(name, authorisedLabel(bill.payments)), authorised],
    [t("Refund pending"), bill.refunding_minor ?? 0],
    [t("Refunded"), refundedOf(bill)],
    [t("Invoiced separately"), bill.separate_due_minor ?? 0],
  ];
  return (
    <>
      {rows
        .filter(([, amount]) => amount > 0)
        .map(([label, amount]) => (
          <p class="row between" key={label}>
            <span>{label}</span>
            <strong>{money(amount, currency)}</strong>
          </p>
        ))}
    </>
  );
}

export function PayBills({ bills, ...options }: Options & { bills: Bill[] }) {
  return (
    <>
      {bills.map(bill => {
        const { paid_minor: paid, authorized_minor: authorised } = bill;
        const name = options.names?.[bill.provider ?? ""];
        const last = bill.payments.at(-1);
        return (
          <div class="stack" key={`${bill.about} ${bill.provider}`}>
            <PaidAmounts bill={bill} name={name} />
            {paid + authorised + refundedOf(bill) === 0 &&
              bill.due_minor === 0 &&
              last?.state === "voided" &&
              last.way !== "desk" && (
                <p>
                  {last.way === "card"
                    ? t("Your card was not charged. Your bank may show the reserved amount for a few more days.")
                    : t("Your wallet was not charged.")}
                </p>
              )}
            {guestsDue(bill) > 0 && <PayBill bill={bill} name={name} {...options} />}
          </div>
        );
      })}
      {bills.every(bill => bill.due_minor === 0) && <p class="muted">{t("Nothing is due.")}</p>}
    </>
  );
}

/** For the page of the reservation or order `about`, to which a card payment returns. */
export function Pay({ about, ...options }: Options & { about: string }) {
  return <Loaded query={useBills(about)}>{bills => <PayBills bills={bills} {...options} />}</Loaded>;
}
