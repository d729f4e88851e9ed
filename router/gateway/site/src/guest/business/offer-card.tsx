// One offer with its prices, and the button that puts one of them into the basket.
import type { ComponentChildren } from "preact";
import { isRefusal } from "@/api/client";
import { businessUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer, Schemas } from "@/api/types";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Loaded } from "@/ui/page";
import { explain } from "@/ui/refusals";
import type { Basket } from "../shared/basket";
import { dayHoursText, dotted, nightsText, type Item } from "../shared/items";
import { answerOf, quoteItems } from "../shared/quote";
import { TermsLine } from "../shared/terms";
import { Gallery } from "./gallery";

export function OfferCard({ offer, children }: { offer: Offer; children: ComponentChildren }) {
  return (
    <article class="card guest-pictured" aria-label={offer.name}>
      <div class={offer.photos ? "business-offer pictured" : "business-offer"}>
        {offer.photos && <Gallery photos={offer.photos} name={offer.name} />}
        <div class="stack tight">
          <h3>{offer.name}</h3>
          {dayHoursText(offer) && <p>{dayHoursText(offer)}</p>}
          {offer.people !== undefined && (
            <small>{t("{count, plural, one {For # guest} other {For up to # guests}}", { count: offer.people })}</small>
          )}
          {offer.description && <p class="user-text">{offer.description}</p>}
        </div>
      </div>
      {children}
    </article>
  );
}

export interface Price {
  item: Item;
  mode: string;
  total_minor: number;
  currency: string;
  deposit_minor?: number;
  cancellation?: Schemas["ReserveCancelPeriod"][];
}

export function paymentText({ mode, deposit_minor: deposit = 0, total_minor: total, currency }: Price): string {
  if (deposit === 0) return mode !== "hold" && total > 0 ? t("No prepayment") : "";
  return deposit < total ? t("Deposit of {amount}", { amount: money(deposit, currency) }) : t("Pay when you book");
}

export function Rate(props: { name: string; description?: string; offer?: Offer; price: Price; basket: Basket }) {
  const { name, description, offer, price, basket } = props;
  const { item, total_minor: total, currency } = price;
  const { zone } = useProvider();
  const isChosen = basket.has(item);
  return (
    <div class="business-rate" role="group" aria-label={name}>
      <div class="stack tight">
        <strong>{name}</strong>
        {description && <small>{description}</small>}
        <TermsLine
          periods={price.cancellation}
          rate={{ offer, plan: item.rate_plan }}
          total={total}
          currency={currency}
          zone={zone}
        />
        <small>{dotted(price.mode === "request" && t("On request"), paymentText(price))}</small>
      </div>
      <div class="stack tight number">
        <span class="guest-price">{money(total, currency)}</span>
        <button
          class={isChosen ? "business-chosen" : "primary"}
          disabled={basket.isFull && !isChosen}
          onClick={() => (isChosen ? basket.remove(item) : basket.add(item))}
        >
          {isChosen ? `✓ ${t("Selected")}` : t("Select")}
        </button>
      </div>
    </div>
  );
}

/** The server says whether waiting can help. A missing login is left to the checkout. */
function WaitButton({ item, onClick }: { item: Item; onClick: () => void }) {
  const { data, loading } = useQuery(() => answerOf(quoteItems([item], { mode: "waitlist" })), [item]);
  const refusal = data?.refusal;
  if (loading) return null;
  if (isRefusal(refusal) && refusal.problem.status !== 401 && !isRefusal(refusal, "NO_GUESTS", "GUEST_LIMIT"))
    return <p>{explain(refusal)}</p>;
  return <button onClick={onClick}>{t("Join the waiting list")}</button>;
}

/** The price of an item that no search has priced, or why it cannot be booked. */
export function QuotedRate({ offer, item, name, basket }: { offer: Offer; item: Item; name: string; basket: Basket }) {
  const provider = useProvider();
  const navigate = useNavigate();
  const answer = useQuery(() => answerOf(quoteItems([item])), [item]);
  const checkOut = (query: string) => {
    basket.add(item);
    navigate(businessUrl(provider, `/book${query}`));
  };
  return (
    <Loaded query={answer}>
      {({ quote, refusal }) =>
        quote ? (
          <Rate name={name} price={{ ...quote, item }} basket={basket} />
        ) : (
          <div class="business-rate wrap">
            <p>
              {offer.kind === "room" && isRefusal(refusal, "TOO_SHORT") && refusal.problem.limit
                ? t("The minimum stay for these dates is {nights}.", { nights: nightsText(refusal.problem.limit) })
                : explain(refusal)}
            </p>
            {isRefusal(refusal, "SOLD_OUT") && !basket.isFull && (
              <div class="row">
                {!offer.policy?.approval && <WaitButton item={item} onClick={() => checkOut("?wait=true")} />}
                {/^\d{4}-/.test(item.from ?? "") && (
                  <button class="quiet" onClick={() => checkOut("?find=true")}>
                    {t("Find the first free day")}
                  </button>
                )}
              </div>
            )}
          </div>
        )
      }
    </Loaded>
  );
}
