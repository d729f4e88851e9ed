import { staffUrl, useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { bookedPeriodText, type Booking } from "../shared/bookings";

/** This business's share of the booking for which a request asks another date. */
export function Replaced({ request }: { request: Booking }) {
  const provider = useProvider();
  const { replaced, currency } = request;
  if (!replaced || request.state !== "held") return null;
  const agreed = replaced.items
    .filter(item => request.own.some(({ offer }) => offer === item.offer))
    .flatMap(item => item.agreed_price_minor ?? []);
  return (
    <p class="notice warning">
      <a href={staffUrl(provider, `/bookings/${replaced.reservation}`)}>
        {t("Booked so far: {period}, {price}.", {
          period: bookedPeriodText({ ...request, own: replaced.items }, provider.zone),
          price: money(replaced.total_minor, currency),
        })}
      </a>{" "}
      {agreed.length > 0 &&
        request.stage === "requested" &&
        t("The agreed price of {price} stays, unless you offer another.", {
          price: agreed.map(price => money(price, currency)).join(", "),
        })}
    </p>
  );
}
