// The price of a booking, what is paid, and the way to pay the rest.
import { useEffect } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { confirmHold } from "@/api/confirm-hold";
import type { Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { storage } from "@/lib/storage";
import { ActionButton } from "@/ui/action";
import { paidOf, payAfterApprovalText, payLaterText, type Bill } from "../payment/bills";
import { PaidAmounts, PayBills, PayTogether } from "../payment/pay";
import { allItems, providerOf, providersOf, type Expanded } from "../shared/items";
import { Amount, debtLabel, PriceLines } from "../shared/price-lines";
import { needsAcceptance, stageOf } from "./stage";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  bills: Bill[];
}

/** It changes with everything that the guest would have to accept again. */
const subjectOf = ({ id, total_minor, withdrawn = [] }: Reservation) => `${id}:${total_minor}:${withdrawn.length}`;

const isAccepted = (booking: Reservation) => storage.get(`accepted:${subjectOf(booking)}`) !== undefined;

/** The last deposit then confirms the hold. Where the server cannot promise that, ConfirmHold does it on the return. */
async function acceptWhenPaid(booking: Reservation) {
  const { id, version } = booking;
  if (isAccepted(booking)) return;
  try {
    await write("post", "/v1/reservations/{id}/confirm", { id }, { version, when_paid: true });
  } catch (error) {
    if (!isRefusal(error, "BAD_REQUEST", "UPGRADE_PENDING")) throw error;
  }
  storage.set(`accepted:${subjectOf(booking)}`, "true");
}

/** For a hold that needs no further payment. If the guest has paid for it, they have already said that they want it. */
function ConfirmHold({ booking, isPaid }: { booking: Reservation; isPaid: boolean }) {
  const { id, version, total_minor, currency } = booking;
  const price = money(total_minor, currency);
  const isWanted = isPaid && (!needsAcceptance(booking) || isAccepted(booking));
  // If this fails, the button stays and explains it.
  useEffect(() => void (isWanted && confirmHold(id, version).catch(() => {})), [isWanted]);
  return (
    <ActionButton class="primary wide" onClick={() => confirmHold(id, version)}>
      {needsAcceptance(booking) ? t("Accept and book for {price}", { price }) : t("Book for {price}", { price })}
    </ActionButton>
  );
}

/** `main`: paying what is due is the page's main action. */
export function Payment({ booking, expanded, bills, main }: Props & { main: boolean }) {
  const { state, lines = [], total_minor: total, fee_minor: fee = 0, currency } = booking;
  const items = allItems(booking);
  const providers = providersOf(items, expanded);
  const isHold = stageOf(booking) === "held";
  const isPrepaid = ({ provider }: Bill) =>
    items.some(item => expanded.offers?.[item.offer]?.policy?.prepaid && providerOf(item, expanded)?.id === provider);
  const first =
    state === "held" ? bills.filter(bill => bill.deposit_due_minor || (bill.due_minor && isPrepaid(bill))) : [];
  const everyone = providersOf([...items, ...(booking.withdrawn ?? [])], expanded);
  const names = bills.length > 1 ? Object.fromEntries(everyone.map(({ id, name }) => [id, name])) : undefined;
  const paid = bills.reduce((sum, bill) => sum + paidOf(bill), 0);
  const debt = bills.reduce((sum, bill) => sum + (bill.debt_minor ?? 0), 0);
  const hasPayments = bills.some(bill => bill.payments.length > 0);
  const isOver = state !== "held" && state !== "confirmed";
  const waitsForApproval = booking.pay_later && stageOf(booking) === "requested";
  if ((isOver || (total === 0 && !isHold)) && !hasPayments && bills.every(bill => !bill.due_minor)) return null;
  return (
    <section class="card stack">
      <h2>{t("Price and payment")}</h2>
      {!isOver && (
        <PriceLines
          offers={expanded.offers}
          zone={providers[0]?.zone}
          lines={lines}
          debt={debt}
          total={total + debt}
          currency={currency}
        />
      )}
      {isOver &&
        lines
          .filter(line => line.kind === "charge" && !line.voided_at)
          .map((line, index) => (
            <dl key={index} class="user-text">
              <Amount label={line.name} amount={money(line.amount_minor, currency)} />
            </dl>
          ))}
      {isOver && debt > 0 && (
        <dl>
          <Amount label={debtLabel()} amount={money(debt, currency)} />
        </dl>
      )}
      {fee > 0 && (
        <dl>
          <Amount label={t("Fees for cancelling or changing")} amount={money(fee, currency)} />
        </dl>
      )}
      {(isHold || first.length > 0) &&
        bills.map(bill => (
          <PaidAmounts key={`${bill.about} ${bill.provider}`} bill={bill} name={names?.[bill.provider ?? ""]} />
        ))}
      {waitsForApproval ? (
        <p>{booking.deposit_minor ? payAfterApprovalText(booking.deposit_minor, currency) : t("Nothing is due.")}</p>
      ) : first.length > 0 ? (
        <>
          {isHold && paid > 0 && (
            <p>
              {t("Nothing is booked yet. If you do not pay the rest in time, {amount} goes back to you.", {
                amount: money(paid, currency),
              })}
            </p>
          )}
          <PayTogether
            key={subjectOf(booking)}
            subject={subjectOf(booking)}
            bills={first}
            required
            confirms={isHold && !needsAcceptance(booking)}
            accept={isHold && needsAcceptance(booking) ? () => acceptWhenPaid(booking) : undefined}
            names={names}
          />
        </>
      ) : isHold ? (
        <ConfirmHold booking={booking} isPaid={bills.some(bill => bill.authorized_minor > 0)} />
      ) : (
        <PayBills bills={bills} main={main} later={!isOver && payLaterText(providers)} names={names} />
      )}
    </section>
  );
}
