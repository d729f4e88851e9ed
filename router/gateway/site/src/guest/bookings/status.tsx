// Where a booking stands, and the guest's next step.
import { write } from "@/api/client";
import type { Reservation } from "@/api/types";
import { formatTime } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { useNow } from "@/lib/timers";
import { ActionButton } from "@/ui/action";
import { hasAnswer, stageOf } from "./stage";

const EXTEND_BELOW_S = 300;

export function titleOf(booking: Reservation): string {
  if (stageOf(booking) === "held" && !booking.replaces && booking.withdrawn) return t("Do you want to keep the rest?");
  if (stageOf(booking) === "released" && !booking.replaces && hasAnswer(booking, "withdrew"))
    return t("This booking is cancelled");
  if (stageOf(booking) === "held" && hasAnswer(booking, "offered")) return t("You have been offered another price");
  if (stageOf(booking) === "held" && (booking.pay_later || booking.replaces))
    return t("Your request has been approved");
  if (stageOf(booking) === "released" && booking.replaces) return t("This request is closed");
  const wasWaiting = booking.history.some(({ stage }) => stage === "waiting");
  return {
    held: wasWaiting ? t("A place has become free") : t("We are holding your booking"),
    requested: t("Your request has been sent"),
    waiting: t("You are on the waiting list"),
    confirmed: t("Your booking is confirmed"),
    checked_in: t("You are checked in"),
    completed: t("Thank you for your visit"),
    no_show: t("You missed this booking"),
    cancelled:
      booking.history.at(-2)?.stage === "no_show" ? t("You missed this booking") : t("This booking is cancelled"),
    released: t("You gave up this booking"),
    left: t("You are no longer on the waiting list"),
    declined: t("Your request was declined"),
    expired: t("This booking was not confirmed in time"),
  }[stageOf(booking)];
}

function Countdown({ id, until, zone }: { id: string; until: string; zone?: string }) {
  const seconds = Math.max(Math.floor((Date.parse(until) - useNow()) / 1000), 0);
  const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
  return (
    <div class="notice warning row between">
      <strong role="timer">
        {seconds > 3600
          ? t("Held for you until {time}", { time: formatTime(until, zone) })
          : t("Held for you for {time} minutes", { time })}
      </strong>
      {seconds < EXTEND_BELOW_S && (
        <ActionButton class="small" onClick={() => write("post", "/v1/reservations/{id}/prolong", { id }, {})}>
          {t("I need more time")}
        </ActionButton>
      )}
    </div>
  );
}

export function Status({ booking, zone }: { booking: Reservation; zone: string | undefined }) {
  const { id, hold_expires_at: until, place } = booking;
  const stage = stageOf(booking);
  if (stage === "held" && until) return <Countdown id={id} until={until} zone={zone} />;
  if (stage === "requested" && until)
    return (
      <p class="notice info">
        {t("The business has until {time} to answer. It is not booked before then.", { time: formatTime(until, zone) })}
      </p>
    );
  if (stage === "waiting")
    return (
      <p class="notice info">
        {place !== undefined && <strong>{t("You are number {place} on the list.", { place })} </strong>}
        {t("When a place becomes free, we hold it for you and send you an e-mail.")}
      </p>
    );
  if (booking.replaces) return null;
  if (stage === "expired" || stage === "declined" || stage === "released")
    return <p class="notice">{t("Nothing is booked.")}</p>;
  return null;
}
