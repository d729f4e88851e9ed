// Rooms, and whatever else is sold by the night or by the day.
import { readAll } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer, Schemas } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { addDays, daysBetween, formatDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { useDraft } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { toast } from "@/ui/toast";
import type { Basket } from "../shared/basket";
import { FreeDays } from "../shared/free-days";
import {
  countedName,
  dotted,
  firstDayOf,
  partyText,
  postpone,
  stayTimesText,
  whenText,
  type Item,
} from "../shared/items";
import { partyOf, wishOf, wishQuery, type Wish } from "../shared/wish";
import { DateFields, PartyFields } from "../shared/wish-fields";
import { OfferCard, QuotedRate, Rate } from "./offer-card";

function WishForm({ wish, nights }: { wish: Wish; nights: boolean }) {
  const [, changeQuery] = useQueryString();
  const { zone } = useProvider();
  const { draft, change } = useDraft(wish);
  const submit = (event: Event) => {
    event.preventDefault();
    changeQuery(wishQuery(draft), true);
  };
  return (
    <form class="card guest-fields no-print" onSubmit={submit}>
      <DateFields value={draft} nights={nights} min={today(zone)} onChange={change} />
      {nights && <PartyFields value={draft} onChange={change} />}
      <button class={JSON.stringify(draft) === JSON.stringify(wish) ? "whole" : "primary whole"}>
        {t("Show prices")}
      </button>
    </form>
  );
}

/** The item that the search tried, to ask why it is not among the results. */
function wantedItem(offer: Offer, wish: Wish): Item {
  const item = { offer: offer.id, from: wish.from, to: wish.to };
  if (offer.kind !== "room") return item;
  const people = wish.adults + wish.children.length;
  return { ...item, ...partyOf(wish), quantity: Math.ceil(people / (offer.people ?? people)) };
}

function Rates({ offer, results, basket }: { offer: Offer; results: Schemas["AvailResult"][]; basket: Basket }) {
  return (
    <>
      {results.map(({ option, ...terms }) => {
        const plan = offer.rate_plans?.find(({ code }) => code === option.item.rate_plan);
        const { quantity = 1 } = option.item;
        return (
          <Rate
            key={plan?.code}
            name={dotted(quantity > 1 && countedName(offer.name, quantity), plan?.name ?? t("Standard rate"))}
            description={plan?.description}
            offer={offer}
            price={{ ...terms, ...option }}
            basket={basket}
          />
        );
      })}
    </>
  );
}

/** What the guest has selected elsewhere for the same day, such as the hall for this band, moves along. */
function Month({ offers, wish, basket }: { offers: Offer[]; wish: Wish; basket: Basket }) {
  const { zone } = useProvider();
  const [, change] = useQueryString();
  const selected = basket.items.filter(item => firstDayOf(item, zone) === wish.from);
  const along = selected.some(item => offers.every(({ id }) => id !== item.offer)) ? selected : [];
  const choose = (from: string) => {
    const days = daysBetween(wish.from, from);
    change({ from, to: addDays(wish.to, days) });
    if (along.length === 0 || days === 0) return;
    basket.set(basket.items.map(item => (along.includes(item) ? postpone(item, days, zone) : item)));
    toast(t("Your selection is now for {day}.", { day: formatDay(from) }));
  };
  return (
    <FreeDays
      day={wish.from}
      allOf={along}
      oneOf={offers.map(offer => wantedItem(offer, wish))}
      zone={zone}
      onChoose={choose}
    />
  );
}

export function Stays({ offers, basket }: { offers: Offer[]; basket: Basket }) {
  const business = useProvider();
  const { id: provider, zone = "UTC" } = business;
  const [query] = useQueryString();
  const wish = wishOf(query, zone);
  const kinds = [...new Set(offers.map(offer => offer.kind))];
  const nights = kinds.includes("room");
  const search = (kind: Offer["kind"]) =>
    readAll(
      "/v1/search",
      { provider, kind, ...(kind === "room" ? wish : { from: wish.from, to: wish.to }) },
      page => page.results,
    );
  const found = useQuery(async () => (await Promise.all(kinds.map(search))).flat(), [provider, wish, kinds]);
  return (
    <section class="stack">
      <h2>{nights ? t("Choose your room") : t("Choose a day")}</h2>
      {nights && stayTimesText(business) && <p class="muted">{stayTimesText(business)}</p>}
      {!nights && <Month offers={offers} wish={wish} basket={basket} />}
      <WishForm key={JSON.stringify(wish)} wish={wish} nights={nights} />
      <p class="muted" role="status">
        {t("Total prices for {dates}", {
          dates: dotted(whenText({ offer: "", ...wish }, nights ? "room" : "other"), nights && partyText(wish)),
        })}
      </p>
      <Loaded query={found}>
        {all =>
          offers
            .map(offer => ({ offer, results: all.filter(({ option }) => option.item.offer === offer.id) }))
            .sort((a, b) => (a.results[0]?.option.total_minor ?? 1e15) - (b.results[0]?.option.total_minor ?? 1e15))
            .map(({ offer, results }) => (
              <OfferCard key={offer.id} offer={offer}>
                {results.length > 0 ? (
                  <Rates offer={offer} results={results} basket={basket} />
                ) : (
                  <QuotedRate offer={offer} item={wantedItem(offer, wish)} name={t("Standard rate")} basket={basket} />
                )}
              </OfferCard>
            ))
        }
      </Loaded>
    </section>
  );
}
