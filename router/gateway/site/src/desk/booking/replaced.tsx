import { staffUrl, useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { bookedPeriodText, type Booking } from "../shared/bookings";

function Joining({ request: { deposit_minor: deposit = 0, pay_later, currency } }: { request: Booking }) {
  return (
    <p class="notice info">
      {t(
        "The guest has asked to add you to an existing booking. It is booked once you approve and the guest confirms.",
      )}{" "}
      {pay_later &&
        deposit > 0 &&
        t("Your deposit of {amount} is due once the guest has added you.", { amount: money(deposit, currency) })}
    </p>
  );
}

/** What a request changes for this business: it moves its share of a booking, or adds it to one. */
export function Replaced({ request }: { request: Booking }) {
  const provider = useProvider();
  const { replaced, currency } = request;
  if (!request.replaces || request.state !== "held") return null;
  if (!replaced) return <Joining request={request} />;
  const isWaived = request.answers?.some(answer => answer.provider === provider.id && answer.waives_fee);
  return (
    <p class="notice warning">
      <a href={staffUrl(provider, `/bookings/${replaced.reservation}`)}>
        {t("Booked so far: {period}, {price}.", {
          period: bookedPeriodText({ ...request, own: replaced.items }, provider.zone),
          price: money(replaced.total_minor, currency),
        })}
      </a>{" "}
      {t("On the new date: {price}.", { price: money(request.total_minor, currency) })}{" "}
      {isWaived
        ? t("You have waived your fee for this change.")
        : !!replaced.fee_minor && t("Your fee for this change is {fee}.", { fee: money(replaced.fee_minor, currency) })}
    </p>
  );
}
