// A request for other dates is a reservation of its own. These notices connect it with the booking that it is for.
import { read, readAll, recentWrites } from "@/api/client";
import { isMailLink } from "@/api/guest-key";
import { useQuery } from "@/api/query";
import type { Reservation } from "@/api/types";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import type { Expanded } from "../shared/items";
import { bookingUrl } from "../shared/unfinished";
import { prepareMove } from "./move";
import { stageOf } from "./stage";

/** On the request's page. `id` is the booking's. */
export function ChangeRequest({ request, id }: { request: Reservation; id: string }) {
  const navigate = useNavigate();
  const accept = async () => {
    prepareMove(await read("/v1/reservations/{id}", { id }), request);
    navigate(bookingUrl(id));
  };
  return (
    <section class="card stack">
      <h2>{t("Request for another date")}</h2>
      {request.state === "held" && (
        <p>
          {t(
            "Your booking stays as it is until the new date is approved and you confirm it. Your payments move with it.",
          )}
        </p>
      )}
      {isMailLink() ? (
        request.state === "held" && (
          <p>
            {t("To confirm it, open your booking on the page where you asked for this date, or contact the business.")}
          </p>
        )
      ) : (
        <>
          {stageOf(request) === "held" && (
            <ActionButton class="primary" onClick={accept}>
              {t("Move my booking to this date")}
            </ActionButton>
          )}
          <a href={bookingUrl(id)}>{t("View booking")}</a>
        </>
      )}
    </section>
  );
}

/** On the booking's page. */
export function PendingChanges({ booking: { id }, expanded }: { booking: Reservation; expanded: Expanded }) {
  const needsApproval = Object.values(expanded.offers ?? {}).some(offer => offer?.policy?.approval);
  const { data = [] } = useQuery(
    async () =>
      needsApproval && !isMailLink()
        ? readAll("/v1/reservations", { state: "held", after: recentWrites() }, page => page.reservations)
        : [],
    [id, needsApproval],
  );
  return (
    <>
      {data
        .filter(({ replaces }) => replaces === id)
        .map(request => (
          <p key={request.id} class="notice info row between">
            {stageOf(request) === "held"
              ? t("Your new date is approved, and waits for you to confirm it.")
              : t("You have asked for another date.")}
            <a class="button small" href={bookingUrl(request.id)}>
              {t("View request")}
            </a>
          </p>
        ))}
    </>
  );
}
