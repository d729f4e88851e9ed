// Stays of portals that the bookings here do not match.
import "./calendars.css";
import { read, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { usePages } from "@/api/query";
import type { Schemas } from "@/api/types";
import { formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Badge, PagedList } from "@/ui/page";
import { usePortalStopped } from "../parts/link";

type Conflict = Schemas["CalendarConflict"];

const REFRESH_MS = 30_000; // another conflict may take the place of one without an event

const wording = (): Record<Conflict["kind"], [title: string, advice: string]> => ({
  not_booked: [t("Not booked"), t("Make room and it is booked at the next fetch, or cancel it on the portal.")],
  not_moved: [t("Not moved"), t("The booking here does not have the new dates. Make room, or change it yourself.")],
  not_cancelled: [
    t("Gone from the portal"),
    t("It has begun, or was entered, paid for or changed here. Cancel or shorten it, unless the guest still comes."),
  ],
  cancelled_here: [
    t("Cancelled or shortened only here"),
    t("Its nights stay closed. Change it on the portal, or dismiss this to reinstate it or to sell them."),
  ],
  overlaps: [t("Booked twice"), t("It is booked, but its times overlap another booking. Move or cancel one of them.")],
});

const existsAdvice = () =>
  t("If it is another guest, book this stay yourself. Then, or if it is the same, dismiss this.");

const reasons = (): Record<string, string> => ({
  SOLD_OUT: t("The room is taken."),
  CLOSED: t("The room type is not open for booking."),
  OUT_OF_RANGE: t("These dates are not on sale."),
  NO_UNIT: t("The room was removed."),
  EXISTS: t("An imported booking has the same dates."),
});

function ConflictRow({ conflict }: { conflict: Conflict }) {
  const provider = useProvider();
  const { calendar: id, number, portal, unit, offer_name, arrival, departure, reservation, reason } = conflict;
  const [title, advice] = wording()[conflict.kind];
  const stay = `${portal}, ${offer_name}${unit ? ` ${unit}` : ""}: ${t("{from} to {to}", { from: formatDay(arrival), to: formatDay(departure) })}`;
  async function dismiss() {
    const text = t("{stay}. This stay is then left as it is, until the portal changes it.", { stay });
    if (await confirm({ title: t("Have you dealt with it?"), text, button: t("Dismiss the conflict") }))
      await write("post", "/v1/calendars/{id}/conflicts/{number}/dismiss", { id, number });
  }
  return (
    <li class="row between">
      <div>
        <Badge tone="danger">{title}</Badge> <strong>{stay}</strong>
        <div class="muted">
          {reason && (reasons()[reason] ?? t("It was refused ({reason}).", { reason }))}{" "}
          {reason === "EXISTS" ? existsAdvice() : advice}
        </div>
      </div>
      <div class="row">
        <a class="button" href={staffUrl(provider, reservation ? `/bookings/${reservation}` : `/plan?day=${arrival}`)}>
          {reservation ? t("Open the booking") : t("Open the room plan")}
        </a>
        {conflict.kind !== "overlaps" && (
          <ActionButton label={t("Dismiss {stay}", { stay })} onClick={dismiss}>
            {t("Dismiss")}
          </ActionButton>
        )}
      </div>
    </li>
  );
}

export function ConflictList() {
  const { id: provider } = useProvider();
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/providers/{provider}/calendar-conflicts", {
        provider,
        overlaps: true,
        page_size: 20,
        page_token,
      });
      return { ...page, rows: page.conflicts };
    },
    [provider],
    { refreshMs: REFRESH_MS },
  );
  return (
    <PagedList pages={pages} empty={t("No conflicts.")}>
      {conflicts => (
        <ul class="card plain-list calendar-conflicts">
          {conflicts.map(conflict => (
            <ConflictRow key={`${conflict.calendar} ${conflict.number}`} conflict={conflict} />
          ))}
        </ul>
      )}
    </PagedList>
  );
}

/** For the desk's first page. It shows nothing while the portals can read the bookings. */
export function ConflictNotice() {
  return usePortalStopped() ? (
    <p class="notice danger" role="alert">
      {t(
        "A booking portal can no longer see which nights are taken. An owner must replace its link under Settings, Calendars.",
      )}
    </p>
  ) : null;
}
