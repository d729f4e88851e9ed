// A business that joins a confirmed booking is paid its deposit afterwards.
import { useEffect } from "preact/hooks";
import type { Query } from "@/api/query";
import type { Provider, Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Dialog } from "@/ui/dialog";
import { paidOf, useBills, type Bill } from "../payment/bills";
import { PayBill } from "../payment/pay";
import { providersOf, type Expanded } from "../shared/items";

type Booking = Reservation & { expanded?: Expanded };

export interface Deposit {
  provider: Provider;
  amount: number;
}

/** The booking's bills, once each of its businesses has one. */
export function useBillsWithDeposits(id: string, booking: Booking | undefined): Query<Bill[]> {
  const bills = useBills(id);
  const providers = (booking?.stage === "confirmed" && booking.providers) || [];
  const open = bills.data?.filter(bill => bill.open && providers.includes(bill.provider ?? "")) ?? [];

  // Another shard opens its bill a moment after the move, without an event for this page.
  const isBehind = open.length < providers.length;
  useEffect(() => {
    const timer = isBehind ? setInterval(bills.reload, 1500) : undefined;
    return () => clearInterval(timer);
  }, [isBehind]);
  return bills;
}

const dueText = ({ provider: { name }, amount }: Deposit, currency: string) =>
  t("{name} is in your booking. Its deposit of {amount} is due now.", { name, amount: money(amount, currency) });

export function DepositDialog({ deposit, bills, onClose }: { deposit: Deposit; bills: Bill[]; onClose: () => void }) {
  const { provider } = deposit;
  const bill = bills.find(one => one.open && one.provider === provider.id);
  const amount = bill?.deposit_due_minor ?? deposit.amount;
  const isPaid = bill !== undefined && paidOf(bill) > 0 && !bill.deposit_due_minor;
  useEffect(() => void (isPaid && onClose()), [isPaid]);
  return (
    <Dialog title={t("Pay the deposit")} onClose={onClose}>
      <div class="stack" aria-busy={!bill}>
        {bill && !isPaid && (
          <>
            <p>{dueText({ provider, amount }, bill.currency)}</p>
            <PayBill required name={provider.name} bill={{ ...bill, deposit_due_minor: amount }} />
          </>
        )}
      </div>
    </Dialog>
  );
}

export function DueDeposits(props: {
  booking: Reservation;
  expanded: Expanded;
  bills: Bill[];
  onPay: (deposit: Deposit) => void;
}) {
  const { booking, expanded, bills, onPay } = props;
  const deposits = providersOf(booking.items, expanded).flatMap(provider => {
    const amount = bills.find(bill => bill.open && bill.provider === provider.id)?.deposit_due_minor;
    return amount ? { provider, amount } : [];
  });
  return (
    <>
      {deposits.map(deposit => (
        <p key={deposit.provider.id} class="notice warning row between">
          {dueText(deposit, booking.currency)}
          <button class="primary" onClick={() => onPay(deposit)}>
            {t("Pay the deposit")}
          </button>
        </p>
      ))}
    </>
  );
}
