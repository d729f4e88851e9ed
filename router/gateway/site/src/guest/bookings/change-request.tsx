// A request for other dates is a reservation of its own. These notices connect it with the booking that it is for.
import { read } from "@/api/client";
import { isMailLink } from "@/api/guest-key";
import { useQuery } from "@/api/query";
import type { Reservation } from "@/api/types";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { providerOf, whenText, type Expanded } from "../shared/items";
import { Amount } from "../shared/price-lines";
import { bookingUrl } from "../shared/unfinished";
import { depositAfterJoiningText, prepareMove } from "./move";
import { isAddition, readChangeRequests } from "./move-quote";
import { stageOf } from "./stage";

/** On the request's page. `id` is the booking's. */
export function ChangeRequest({ request, expanded, id }: { request: Reservation; expanded: Expanded; id: string }) {
  const navigate = useNavigate();
  const { data: booking } = useQuery(
    async () => (isMailLink() ? undefined : read("/v1/reservations/{id}", { id })),
    [id],
  );
  const adds = booking && isAddition(booking, request.items);
  const { total_minor: total, deposit_minor: deposit = 0, currency } = request;
  const dates = request.items.map(item =>
    whenText(item, expanded.offers?.[item.offer]?.kind, providerOf(item, expanded)?.zone),
  );
  const accept = async () => {
    prepareMove(await read("/v1/reservations/{id}", { id }), request);
    navigate(bookingUrl(id));
  };
  return (
    <section class="card stack">
      <h2>{t("Request to change your booking")}</h2>
      {request.state === "held" && (
        <>
          <strong>{[...new Set(dates)].join(" · ")}</strong>
          <dl>
            <Amount total label={t("Price")} amount={money(total, currency)} />
          </dl>
          <p>
            {t("Your booking stays as it is until the change is approved and you confirm it.")}{" "}
            {adds === false && t("Your payments move with it.")}
            {adds && deposit > 0 && depositAfterJoiningText(deposit, currency)}
          </p>
        </>
      )}
      {(request.stage === "declined" || request.stage === "expired") && (
        <p>{t("This request has not changed your booking.")}</p>
      )}
      {isMailLink() ? (
        request.state === "held" && (
          <p>
            {t(
              "To confirm it, open your booking on the page where you asked for this change, or contact the business.",
            )}
          </p>
        )
      ) : (
        <>
          {stageOf(request) === "held" && (
            <ActionButton class="primary" onClick={accept}>
              {adds ? t("Add to my booking") : t("Move my booking to this date")}
            </ActionButton>
          )}
          <a href={bookingUrl(id)}>{t("View booking")}</a>
        </>
      )}
    </section>
  );
}

/** On the booking's page. */
export function PendingChanges({ booking }: { booking: Reservation }) {
  const { data = [] } = useQuery(() => readChangeRequests(booking), [booking.id]);
  return (
    <>
      {data.map(request => (
        <p key={request.id} class="notice info row between">
          {stageOf(request) === "held"
            ? t("Your change is approved, and waits for you to confirm it.")
            : t("You have asked for a change.")}
          <a class="button small" href={bookingUrl(request.id)}>
            {t("View request")}
          </a>
        </p>
      ))}
    </>
  );
}
