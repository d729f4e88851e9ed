// One booking, from the hold to the receipt.
import { useEffect, useState } from "preact/hooks";
import { SaveToAccount, WithSavedKey } from "@/account/saved";
import { read, readFile } from "@/api/client";
import { linkGuestKey, pageGuestKey, withGuestKey } from "@/api/guest-key";
import { logouts } from "@/api/login-change";
import { Live } from "@/api/live";
import { useQuery } from "@/api/query";
import type { Reservation } from "@/api/types";
import { useBrand } from "@/app/brand";
import { isEmbedded } from "@/app/embedded";
import type { PageProps } from "@/app/routing";
import { download } from "@/lib/download";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { Loaded, Page } from "@/ui/page";
import { Answers } from "../joint/answers";
import { BookAgain } from "../joint/book-again";
import { DepositDialog, DueDeposits, useBillsWithDeposits, type Deposit } from "../joint/deposits";
import { DifferentDates } from "../joint/different-dates";
import { BookingConversation } from "../messages/booking-conversation";
import { payAfterApprovalText, payLaterText, type Bill } from "../payment/bills";
import { PaidAmounts, PayBills } from "../payment/pay";
import { PersonalData } from "../privacy/personal-data";
import { SeriesCard } from "../series/series";
import { providerOf, providersOf, type Expanded } from "../shared/items";
import { isNotYours, NoAccess } from "../shared/no-access";
import { Amount, PriceLines } from "../shared/price-lines";
import { Terms } from "../shared/terms";
import { bookingUrl, forgetCheckout } from "../shared/unfinished";
import "./bookings.css";
import { CancelButton } from "./cancel";
import { ChangeRequest, PendingChanges } from "./change-request";
import { Details } from "./details";
import { MoveDialog, useMove } from "./move";
import { movableItems } from "./move-quote";
import { needsAcceptance, stageOf } from "./stage";
import { ConfirmHold, Status, titleOf } from "./status";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  bills: Bill[];
}

function Payment({ booking, expanded, bills }: Props) {
  const { state, items, lines = [], total_minor: total, fee_minor: fee = 0, currency } = booking;
  const providers = providersOf(items, expanded);
  const isHold = stageOf(booking) === "held";
  const isPrepaid = ({ provider }: Bill) =>
    items.some(item => expanded.offers?.[item.offer]?.policy?.prepaid && providerOf(item, expanded)?.id === provider);
  const first =
    state === "held" ? bills.filter(bill => bill.deposit_due_minor || (bill.due_minor && isPrepaid(bill))) : [];
  const names = Object.fromEntries(
    providersOf([...items, ...(booking.withdrawn ?? [])], expanded).map(({ id, name }) => [id, name]),
  );
  const isPaid = bills.some(bill => bill.authorized_minor > 0);
  const hasPayments = bills.some(bill => bill.payments.length > 0);
  const isOver = state !== "held" && state !== "confirmed";
  if ((isOver || (total === 0 && !isHold)) && !hasPayments && bills.every(bill => !bill.due_minor)) return null;
  return (
    <section class="card stack">
      <h2>{t("Price and payment")}</h2>
      {!isOver && (
        <PriceLines
          offers={expanded.offers}
          zone={providers[0]?.zone}
          lines={lines}
          total={total}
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
      {fee > 0 && (
        <dl>
          <Amount label={t("Fees for cancelling or changing")} amount={money(fee, currency)} />
        </dl>
      )}
      {isHold &&
        needsAcceptance(booking) &&
        bills
          .filter(bill => !first.includes(bill))
          .map(bill => (
            <PaidAmounts
              key={`${bill.about} ${bill.provider}`}
              bill={bill}
              name={bills.length > 1 ? names[bill.provider ?? ""] : undefined}
            />
          ))}
      {booking.pay_later && stageOf(booking) === "requested" ? (
        <p>{booking.deposit_minor ? payAfterApprovalText(booking.deposit_minor, currency) : t("Nothing is due.")}</p>
      ) : first.length > 0 ? (
        <>
          {isHold && needsAcceptance(booking) && (
            <p>{t("Pay first, and then accept here. Nothing is booked until you accept.")}</p>
          )}
          <PayBills
            bills={first}
            required
            confirms={isHold && !needsAcceptance(booking)}
            names={bills.length > 1 ? names : undefined}
          />
        </>
      ) : isHold ? (
        <ConfirmHold booking={booking} isPaid={isPaid} />
      ) : (
        <PayBills
          bills={bills}
          later={!isOver && payLaterText(providers)}
          names={bills.length > 1 ? names : undefined}
        />
      )}
    </section>
  );
}

function Actions({ booking, expanded, onMove }: Omit<Props, "bills"> & { onMove: () => void }) {
  const { id, reference = id, cancellation, total_minor: total, currency } = booking;
  const stage = stageOf(booking);
  const zone = providersOf(booking.items, expanded)[0]?.zone;
  const isDated = booking.items.some(item => item.from?.includes("-"));
  const hasLaterTerms = booking.state === "held" && cancellation && !booking.replaces;
  const addToCalendar = async () => download(await readFile("/v1/reservations/{id}.ics", { id }), `${reference}.ics`);
  if (booking.replaces && booking.state !== "held") return null;
  return (
    <section class="card stack">
      <h2>{t("Manage your booking")}</h2>
      {hasLaterTerms && <p>{t("These terms apply once the booking is confirmed:")}</p>}
      {(stage === "confirmed" || hasLaterTerms) && (
        <Terms
          periods={cancellation}
          lines={booking.lines}
          noShow={booking.no_show_minor}
          total={total}
          currency={currency}
          zone={zone}
        />
      )}
      <div class="booking-actions no-print">
        {stage === "confirmed" && isDated && (
          <ActionButton onClick={addToCalendar}>{t("Add to calendar")}</ActionButton>
        )}
        {stage === "confirmed" && <button onClick={onMove}>{t("Change booking")}</button>}
        {booking.state !== "held" && stage !== "waiting" && (
          <a class="button" href={withGuestKey(`/receipts/${id}`)} target={isEmbedded ? "_blank" : undefined}>
            {t("Receipts and invoices")}
          </a>
        )}
        {stage === "cancelled" && (booking.providers ?? booking.withdrawn) && (
          <BookAgain booking={booking} expanded={expanded} />
        )}
        <SaveToAccount booking={id} />
        <CancelButton booking={booking} expanded={expanded} />
      </div>
      {linkGuestKey() && (
        <small class="no-print">
          {t("Keep this link: anybody who has it can see and change the booking.")}{" "}
          <a href={withGuestKey(`/bookings/${id}`)} target="_blank">
            {t("Link to this booking")}
          </a>
        </small>
      )}
    </section>
  );
}

function BookingPage({ id }: { id: string }) {
  const query = useQuery(() => read("/v1/reservations/{id}", { id, expand: ["offer", "provider"] }), [id]);
  const bills = useBillsWithDeposits(id, query.data);
  const [move, setMove] = useMove(id, query.data);
  const [deposit, setDeposit] = useState<Deposit | undefined>(undefined);
  const stage = query.data && stageOf(query.data);
  useEffect(() => {
    const key = linkGuestKey();
    if (!key || !stage) return;
    // A payment page returns without the key.
    history.replaceState({ logouts: logouts() }, "", withGuestKey(location.pathname));
    if (stage !== "held") forgetCheckout(key);
  }, [stage]);
  useBrand(query.data && providersOf(query.data.items, query.data.expanded ?? {})[0]);
  if (isNotYours(query.error)) return <NoAccess />;
  return (
    <Loaded query={query}>
      {({ expanded = {}, ...booking }) => (
        <Page
          title={titleOf(booking)}
          subtitle={
            <>
              {t("Reference")} <strong class="booking-reference">{booking.reference}</strong>
            </>
          }
        >
          <Status booking={booking} zone={providersOf(booking.items, expanded)[0]?.zone} />
          {booking.replaces && <ChangeRequest request={booking} expanded={expanded} id={booking.replaces} />}
          {stage === "confirmed" && <PendingChanges booking={booking} />}
          {stage === "confirmed" && bills.data && (
            <>
              <DifferentDates booking={booking} expanded={expanded} onMove={setMove} />
              <DueDeposits booking={booking} expanded={expanded} bills={bills.data} onPay={setDeposit} />
              {move && (
                <MoveDialog
                  booking={booking}
                  expanded={expanded}
                  bills={bills.data}
                  items={move}
                  setItems={setMove}
                  onDeposit={setDeposit}
                />
              )}
              {deposit && <DepositDialog deposit={deposit} bills={bills.data} onClose={() => setDeposit(undefined)} />}
            </>
          )}
          {bills.data && booking.answers && (
            <Answers booking={booking} expanded={expanded} bills={bills.data} onMove={setMove} />
          )}
          <div class={booking.state === "held" ? "with-side booking-unpaid" : "with-side"}>
            <div class="stack">
              <Details booking={booking} expanded={expanded} />
              {!booking.replaces && <BookingConversation key={id} booking={booking} />}
              {booking.series && !pageGuestKey() && (
                <SeriesCard
                  id={booking.series}
                  booking={booking}
                  offers={expanded.offers}
                  zone={providersOf(booking.items, expanded)[0]?.zone}
                  urlOf={bookingUrl}
                />
              )}
            </div>
            <div class="stack">
              <Loaded query={bills}>
                {all => (
                  <>
                    {stage !== "waiting" && !booking.replaces && (
                      <Payment booking={booking} expanded={expanded} bills={all} />
                    )}
                    <Actions booking={booking} expanded={expanded} onMove={() => setMove(movableItems(booking))} />
                  </>
                )}
              </Loaded>
            </div>
          </div>
          <PersonalData of={booking} />
        </Page>
      )}
    </Loaded>
  );
}

export default function Booking({ id }: PageProps<"id">) {
  return (
    <WithSavedKey id={id}>
      <Live about={id}>
        <BookingPage key={id} id={id} />
      </Live>
    </WithSavedKey>
  );
}
