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
import { useStored } from "@/lib/storage";
import { ActionButton, ErrorMessage, useAction } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { RadioGroup } from "@/ui/fields";
import { Loaded, Loading } from "@/ui/page";
import { dotted } from "../shared/items";
import { guestsDue, isUnderWay, useBills, hasFailedRefund, refundedOf, type Bill, type Payment } from "./bills";

interface Options {
  /** The booking or order goes ahead only once it is paid. */
  required?: boolean;
  /** Let the server confirm the hold once it is paid, even if the guest never returns to this page. */
  confirms?: boolean;
  /** Paying is the page's main action although it is not required. */
  main?: boolean;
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
          ? t(
              "We are waiting for your card payment of {amount}. If you have paid, it will appear here shortly. If your card was declined, try again on the payment page.",
              { amount },
            )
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

/** What one business is about to be paid. */
interface Share {
  bill: string;
  amount: number;
}

const keyOf = ({ about, provider }: Bill) => `${about} ${provider}`;

interface TogetherProps extends Options {
  bills: Bill[];
  /** Names what is paid for and its price. The tab keeps the remaining card payments under it. */
  subject?: string;
  /** Paying accepts an offer. This runs before the first payment. */
  accept?: () => Promise<void>;
}

/** One button pays all the bills. Each business has its own card page, and the return from one leads to the next. */
export function PayTogether({ bills, subject, accept, required, main, confirms, later, names }: TogetherProps) {
  const { cards } = useSession();
  const currency = bills[0]?.currency ?? "";
  const balance = useWalletBalance(currency);
  const [inFull, setInFull] = useState<string[]>([]);
  const [started, setStarted] = useState<string | undefined>(undefined);
  const [queue, setQueue] = useStored<Share[]>(`paying:${subject ?? ""}`, []);
  const following = useAction();
  const underWay = bills.flatMap(bill => bill.payments).find(isUnderWay);
  const billOf = (share: Share) => bills.find(bill => keyOf(bill) === share.bill);

  /** False if another tab has paid meanwhile. */
  async function pay(way: "card" | "wallet", share: Share): Promise<boolean> {
    const bill = billOf(share);
    if (!bill) return false;
    const { about, provider } = bill;
    // An explicit amount is taken even if another tab is paying, so look again first.
    const { payments } = await read("/v1/bills/{about}", { about });
    const known = (payment: Payment) => bill.payments.some(({ id }) => id === payment.id);
    if (payments.some(payment => payment.provider === provider && !known(payment))) {
      apiEvents.dispatchEvent(new Event("change"));
      return false;
    }
    // The bill of a joint booking's part has an id that the guest's page does not.
    const return_url = way === "card" ? location.origin + outsidePath() : undefined;
    const body = { about, provider, way, amount_minor: share.amount, currency, return_url, confirm: confirms };
    setStarted((await write("post", "/v1/payments", {}, body)).id);
    return true;
  }

  // Only a payment that was started on this page leads away from it, so that Back and reload stay here.
  const cardPage = underWay?.id === started ? underWay?.action_url : undefined;
  useEffect(() => {
    if (!cardPage) return;
    setStarted(undefined);
    location.assign(cardPage);
  }, [cardPage]);

  // The queue begins with the payment that was started last. A declined or cancelled one stays due, which stops it.
  const [last, next] = queue;
  const goesOn = Boolean(last && next && !billOf(last) && billOf(next) && !underWay);
  useEffect(() => {
    if (!goesOn || !next) return;
    setQueue(queue.slice(1));
    void following.run(() => pay("card", next));
  }, [goesOn]);

  if (underWay) return <UnderWay payment={underWay} />;
  if (goesOn || following.busy) return <Loading />;
  const shares = bills.map(bill => ({
    bill: keyOf(bill),
    amount: (!inFull.includes(keyOf(bill)) && bill.deposit_due_minor) || guestsDue(bill),
  }));
  const sum = shares.reduce((total, share) => total + share.amount, 0);
  const amount = money(sum, currency);
  const payByCard = async () => {
    await accept?.();
    if (subject) setQueue(shares);
    if (shares[0]) await pay("card", shares[0]);
  };
  const payFromWallet = async () => {
    const title = t("Pay {amount} from your wallet?", { amount });
    if (!(await confirm({ title, button: t("Pay {amount}", { amount }) }))) return;
    await accept?.();
    setQueue([]);
    for (const share of shares) if (!(await pay("wallet", share))) return;
  };
  const hasEnough = balance !== undefined && balance >= sum;
  const primary = required || main ? "primary" : "";
  return (
    <>
      {bills.map(bill => (
        <Due
          key={keyOf(bill)}
          bill={bill}
          name={names?.[bill.provider ?? ""]}
          inFull={inFull.includes(keyOf(bill))}
          onChange={all => setInFull(all ? [...inFull, keyOf(bill)] : inFull.filter(key => key !== keyOf(bill)))}
        />
      ))}
      {!required && later && <p>{later}</p>}
      <ErrorMessage error={following.error} />
      {cards && isEmbedded && (
        // A processor's page cannot be framed, and it returns to a tab that must know the guest's key.
        <a class={`button ${primary}`} href={withGuestKey(outsidePath())} target="_blank">
          {t("Pay by card in a new tab")}
        </a>
      )}
      {cards && !isEmbedded && (
        <ActionButton class={primary} onClick={payByCard}>
          {accept ? t("Accept and pay {amount} by card", { amount }) : t("Pay {amount} by card", { amount })}
        </ActionButton>
      )}
      {cards && bills.length > 1 && (
        <small>{t("Each business has its own payment page. We take you from one to the next.")}</small>
      )}
      {hasEnough && (
        <ActionButton class={cards ? "quiet" : primary} onClick={payFromWallet}>
          {accept
            ? t("Accept and pay {amount} from your wallet", { amount })
            : t("Pay {amount} from your wallet", { amount })}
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

function Due(props: { bill: Bill; name?: string; inFull: boolean; onChange: (inFull: boolean) => void }) {
  const { bill, name, inFull, onChange } = props;
  const { currency, deposit_due_minor: deposit = 0 } = bill;
  const due = guestsDue(bill);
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
          onChange={choice => onChange(choice === "all")}
          options={[
            ["deposit", t("The deposit of {amount}", { amount: money(deposit, currency) })],
            ["all", t("The full amount of {amount}", { amount: money(due, currency) })],
          ]}
        />
      )}
    </>
  );
}

export const PayBill = ({ bill, name, ...options }: Options & { bill: Bill; name?: string }) => (
  <PayTogether {...options} bills={[bill]} names={{ [bill.provider ?? ""]: name }} />
);

/** The present page outside the booking form's frame. */
const outsidePath = () => location.pathname.replace(/^\/embed\/[^/]+/, "");

/** The desk has its money already. */
const authorisedLabel = (payments: Bill["payments"]) =>
  payments.some(({ state, way }) => state === "authorized" && way !== "desk")
    ? t("Authorised, not yet charged")
    : t("Paid in advance");

const wasAuthorised = ({ steps }: Payment) =>
  steps.some(({ kind, result }) => kind === "authorize" && result === "done");

const movedOf = ({ payments }: Bill) => payments.reduce((sum, { moved_minor = 0 }) => sum + moved_minor, 0);

export function PaidAmounts({ bill, name }: { bill: Bill; name?: string }) {
  const { currency, paid_minor: paid, authorized_minor: authorised } = bill;
  const rows: [string, number][] = [
    [name ? t("Paid to {name}", { name }) : refundedOf(bill) > 0 ? t("Paid, after refunds") : t("Paid"), paid],
    [dotted(name, authorisedLabel(bill.payments)), authorised],
    [t("Refund pending"), bill.refunding_minor ?? 0],
    [t("Refunded"), refundedOf(bill)],
    [t("Taken off the price"), bill.given_minor],
    [t("Deducted from another bill"), movedOf(bill)],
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
      {hasFailedRefund(bill) && (
        <p class="notice warning">{t("The refund to your card has failed. Please ask the business for it.")}</p>
      )}
    </>
  );
}

export function PayBills({ bills, ...options }: Options & { bills: Bill[] }) {
  const firstDue = bills.find(bill => guestsDue(bill) > 0);
  return (
    <>
      {bills.map(bill => {
        const { paid_minor: paid, authorized_minor: authorised } = bill;
        const name = options.names?.[bill.provider ?? ""];
        const last = bill.payments.at(-1);
        return (
          <div class="stack" key={keyOf(bill)}>
            <PaidAmounts bill={bill} name={name} />
            {paid + authorised + refundedOf(bill) === 0 &&
              bill.due_minor === 0 &&
              last?.state === "voided" &&
              last.way !== "desk" &&
              wasAuthorised(last) && (
                <p>
                  {last.way === "card"
                    ? t("Your card was not charged. Your bank may show {amount} as reserved for a few more days.", {
                        amount: money(last.amount_minor, last.currency),
                      })
                    : t("Your wallet was not charged.")}
                </p>
              )}
            {guestsDue(bill) > 0 && (
              <PayBill bill={bill} name={name} {...options} main={options.main && bill === firstDue} />
            )}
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
