// A request for other dates is a reservation of its own. These notices connect it with the booking that it is for.
import { useEffect } from "preact/hooks";
import { read, write } from "@/api/client";
import { isMailLink } from "@/api/guest-key";
import { useQuery } from "@/api/query";
import type { Reservation } from "@/api/types";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { Loaded } from "@/ui/page";
import { toast } from "@/ui/toast";
import { goesBackText } from "../payment/bills";
import { providerOf, whenText, type Expanded, type Item } from "../shared/items";
import { Amount } from "../shared/price-lines";
import { bookingUrl } from "../shared/unfinished";
import { afterApprovalText, depositAfterJoiningText, prepareMove, priceChangeText, Sums } from "./move";
import { hasItemsOf, isAddition, itemsAfter, quoteDirectMove, readChangeRequests } from "./move-quote";
import { stageOf } from "./stage";

/** The booking that a request is for. Once it has the requested items, its page takes the place of the request's. */
export function useReplaced(request: Reservation | undefined): Reservation | undefined {
  const navigate = useNavigate();
  const id = isMailLink() ? undefined : request?.replaces;
  const { data: booking } = useQuery(async () => (id ? read("/v1/reservations/{id}", { id }) : undefined), [id]);
  const isMoved = request && booking?.state === "confirmed" && hasItemsOf(booking, request);
  useEffect(() => {
    if (!isMoved || !id) return;
    navigate(bookingUrl(id), true);
    toast(t("Your booking has been changed."));
  }, [isMoved]);
  return booking;
}

interface ApprovedProps {
  request: Reservation;
  booking: Reservation;
  /** Opens the booking's dialog with these items. */
  onMove: (items: Item[]) => void;
}

/** The one button of an approved request. A missing payment or a joining business takes the booking's dialog. */
function Approved({ request, booking, onMove }: ApprovedProps) {
  const { id, version } = booking;
  const items = itemsAfter(booking, request);
  const adds = isAddition(booking, request.items);
  const answer = useQuery(async () => (adds ? null : quoteDirectMove(id, items)), [id, items]);
  const quote = answer.data?.quote;
  const price = quote ?? answer.data?.price;
  const accept = async () => {
    if (!quote) return onMove(items);
    const expected = { expected_total_minor: quote.total_minor, expected_fee_minor: quote.fee_minor };
    try {
      await write("post", "/v1/reservations/{id}/move", { id }, { items, version, ...expected });
    } catch (error) {
      // The worker may have been quicker.
      if (!hasItemsOf(await read("/v1/reservations/{id}", { id }), request)) throw error;
    }
  };
  return (
    <Loaded query={answer}>
      {() => (
        <>
          {price && <Sums booking={booking} price={price} />}
          {!!price?.refund_minor && <strong>{goesBackText(price.refund_minor, price.currency, [])}</strong>}
          <ActionButton class="primary" onClick={accept}>
            {adds ? t("Add to my booking") : t("Move my booking to this date")}
          </ActionButton>
        </>
      )}
    </Loaded>
  );
}

interface Props {
  request: Reservation;
  expanded: Expanded;
  /** The booking's. A mail's link cannot read the booking itself. */
  id: string;
  booking: Reservation | undefined;
}

/** On the request's page. */
export function ChangeRequest({ request, expanded, id, booking }: Props) {
  const navigate = useNavigate();
  const adds = booking && isAddition(booking, request.items);
  const isApproved = stageOf(request) === "held";
  const { total_minor: total, deposit_minor: deposit = 0, currency } = request;
  const dates = request.items.map(item =>
    whenText(item, expanded.offers?.[item.offer]?.kind, providerOf(item, expanded)?.zone),
  );
  return (
    <section class="card stack">
      <h2>{t("Request to change your booking")}</h2>
      {request.state === "held" && (
        <>
          <strong>{[...new Set(dates)].join(" · ")}</strong>
          {(adds || isMailLink()) && (
            <dl>
              <Amount total label={t("Price")} amount={money(total, currency)} />
            </dl>
          )}
          <p>
            {booking && !adds && !isApproved && `${priceChangeText(booking, request.items, total)} `}
            {request.auto_move && !isApproved
              ? afterApprovalText()
              : t("Your booking stays as it is until the change is approved and you confirm it.")}{" "}
            {adds === false && t("Your payments move with it.")}
            {adds && deposit > 0 && depositAfterJoiningText(deposit, currency)}
          </p>
        </>
      )}
      {(request.stage === "declined" || request.stage === "expired") && (
        <p>{t("This request has not changed your booking.")}</p>
      )}
      {isApproved && booking && (
        <Approved
          request={request}
          booking={booking}
          onMove={items => {
            prepareMove(booking, items);
            navigate(bookingUrl(id));
          }}
        />
      )}
      {isApproved && isMailLink() && (
        <p>
          {t("To confirm it, open your booking on the page where you asked for this change, or contact the business.")}
        </p>
      )}
      {!isMailLink() && <a href={bookingUrl(id)}>{t("View booking")}</a>}
    </section>
  );
}

/** On the booking's page. A mail's link cannot open the request's page, so the request is accepted here. */
export function PendingChanges({ booking, onMove }: Omit<ApprovedProps, "request">) {
  const { data = [] } = useQuery(() => readChangeRequests(booking), [booking.id], {
    refreshMs: isMailLink() ? 15000 : undefined,
  });
  return (
    <>
      {data.map(request => (
        <div key={request.id} class="notice info row between">
          {stageOf(request) === "held"
            ? t("Your change is approved, and waits for you to confirm it.")
            : t("You have asked for a change.")}
          {isMailLink() ? (
            stageOf(request) === "held" && <Approved request={request} booking={booking} onMove={onMove} />
          ) : (
            <a class="button small" href={bookingUrl(request.id)}>
              {t("View request")}
            </a>
          )}
        </div>
      ))}
    </>
  );
}
