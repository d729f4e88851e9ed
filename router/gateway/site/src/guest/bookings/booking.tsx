// One booking, from the hold to the receipt.
import { useEffect, useState } from "preact/hooks";
import { SaveToAccount, WithSavedKey } from "@/account/saved";
import { read, readFile } from "@/api/client";
import { linkGuestKey, pageGuestKey, withGuestKey } from "@/api/guest-key";
import { logouts } from "@/api/login-change";
import { Live } from "@/api/live";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Reservation } from "@/api/types";
import { useBrand } from "@/app/brand";
import { isEmbedded } from "@/app/embedded";
import type { PageProps } from "@/app/routing";
import { download } from "@/lib/download";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { Loaded, Page } from "@/ui/page";
import { Answers } from "../joint/answers";
import { BookAgain } from "../joint/book-again";
import { DepositDialog, DueDeposits, useBillsWithDeposits, type Deposit } from "../joint/deposits";
import { DifferentDates } from "../joint/different-dates";
import { BookingConversation } from "../messages/booking-conversation";
import { guestsDue, type Bill } from "../payment/bills";
import { PersonalData } from "../privacy/personal-data";
import { SeriesCard } from "../series/series";
import { providersOf, type Expanded } from "../shared/items";
import { isNotYours, NoAccess } from "../shared/no-access";
import { Terms } from "../shared/terms";
import { bookingUrl, forgetCheckout } from "../shared/unfinished";
import "./bookings.css";
import { CancelButton } from "./cancel";
import { ChangeRequest, PendingChanges, useReplaced } from "./change-request";
import { Details } from "./details";
import { MoveDialog, useMove } from "./move";
import { movableItems } from "./move-quote";
import { Payment } from "./payment";
import { stageOf } from "./stage";
import { Status, titleOf } from "./status";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  main: boolean;
  onMove: () => void;
}

/** The page's one main action. A hold and a missing deposit have their own button. */
function useMainAction(booking: Reservation | undefined, bills: Bill[] = []): "pay" | "manage" | undefined {
  const { cards } = useSession();
  if (booking?.state === "held" || bills.some(bill => bill.open && bill.deposit_due_minor)) return undefined;
  return cards && bills.some(bill => guestsDue(bill) > 0) ? "pay" : "manage";
}

function Actions({ booking, expanded, main, onMove }: Props) {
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
        {stage === "confirmed" && (
          <button class={main ? "primary" : undefined} onClick={onMove}>
            {t("Change booking")}
          </button>
        )}
        {stage === "cancelled" && (booking.providers ?? booking.withdrawn) && (
          <BookAgain booking={booking} expanded={expanded} main={main} />
        )}
        <div class="booking-links">
          {stage === "confirmed" && isDated && (
            <ActionButton onClick={addToCalendar}>{t("Add to calendar")}</ActionButton>
          )}
          {booking.state !== "held" && stage !== "waiting" && (
            <a class="button" href={withGuestKey(`/receipts/${id}`)} target={isEmbedded ? "_blank" : undefined}>
              {t("Receipts and invoices")}
            </a>
          )}
          <SaveToAccount booking={id} />
        </div>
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
  const main = useMainAction(query.data, bills.data);
  const replaced = useReplaced(query.data);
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
              {t("Reference")} <strong class="booking-reference">{(replaced ?? booking).reference}</strong>
            </>
          }
        >
          <Status booking={booking} zone={providersOf(booking.items, expanded)[0]?.zone} />
          {booking.replaces && (
            <ChangeRequest request={booking} expanded={expanded} id={booking.replaces} booking={replaced} />
          )}
          {stage === "confirmed" && <PendingChanges booking={booking} onMove={setMove} />}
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
          <div class={booking.state === "held" ? "with-side booking-parts booking-unpaid" : "with-side booking-parts"}>
            <div class="stack">
              <Details booking={booking} expanded={expanded} />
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
            <div class="stack booking-money">
              <Loaded query={bills}>
                {all => (
                  <>
                    {stage !== "waiting" && !booking.replaces && (
                      <Payment booking={booking} expanded={expanded} bills={all} main={main === "pay"} />
                    )}
                    <Actions
                      booking={booking}
                      expanded={expanded}
                      main={main === "manage"}
                      onMove={() => setMove(movableItems(booking))}
                    />
                  </>
                )}
              </Loaded>
            </div>
            {!booking.replaces && <BookingConversation key={id} booking={booking} />}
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
