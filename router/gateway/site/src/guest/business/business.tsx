// A business's own page, and its booking form at /embed/PROVIDER.
import { read, readAll } from "@/api/client";
import { businessUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import { isEmbedded } from "@/app/embedded";
import { t } from "@/lib/i18n";
import { MapLink } from "@/ui/map-link";
import { Empty, Loaded, Page } from "@/ui/page";
import { useQueryString } from "@/lib/address";
import { useBasket, type Basket } from "../shared/basket";
import { isForEvents, stepOf } from "../shared/items";
import { Unfinished } from "../shared/unfinished";
import { About } from "./about";
import { BasketBar } from "./basket-bar";
import "./business.css";
import { Gallery } from "./gallery";
import { Stays } from "./stays";
import { Tables } from "./tables";
import { Times } from "../times/times";
import { Undated } from "./undated";
import { FinderLink } from "../joint/finder-link";

const BOOKED_HERE: Offer["kind"][] = ["room", "sport", "hall", "band", "slot", "seat", "other"];

/** A long list is mostly a menu, which has its own page: one dish and one table then show that there are any. */
async function readOffers(provider: string): Promise<Offer[]> {
  const { offers, page_token } = await read("/v1/offers", { provider, state: "open", page_size: 25 });
  if (!page_token) return offers;
  const oneOf = async (kind: Offer["kind"]) => {
    let page = await read("/v1/offers", { provider, kind, page_size: 1 });
    while (page.offers.length === 0 && page.page_token)
      page = await read("/v1/offers", { provider, kind, page_size: 1, page_token: page.page_token });
    return page.offers;
  };
  const allOf = (kind: Offer["kind"]) => readAll("/v1/offers", { provider, kind, state: "open" }, page => page.offers);
  return (await Promise.all([...BOOKED_HERE.map(allOf), oneOf("dish"), oneOf("table")])).flat();
}

function Offers({ all, basket }: { all: Offer[]; basket: Basket }) {
  const provider = useProvider();
  const [{ from }] = useQueryString();
  const has = (kind: Offer["kind"]) => all.some(offer => offer.kind === kind);
  const offers = all.filter(offer => BOOKED_HERE.includes(offer.kind)).sort((a, b) => a.price_minor - b.price_minor);
  const stays = offers.filter(offer => offer.bucket_kind === "night");
  const timed = offers.filter(stepOf);
  const undated = offers.filter(offer => !stays.includes(offer) && !timed.includes(offer));
  if (offers.length === 0 && !has("table") && !has("dish"))
    return <Empty>{t("Nothing can be booked online here at the moment.")}</Empty>;
  return (
    <>
      {has("table") && <Tables />}
      {(has("table") || has("dish")) && (
        <div class="business-actions">
          {has("table") && (
            <a class="button primary" href={businessUrl(provider, "/table")}>
              {t("Book a table")}
            </a>
          )}
          {has("dish") && (
            <a class={has("table") ? "button" : "button primary"} href={businessUrl(provider, "/menu")}>
              {t("See the menu and order")}
            </a>
          )}
        </div>
      )}
      {stays.length > 0 && <Stays offers={stays} basket={basket} />}
      {timed.length > 0 && <Times offers={timed} basket={basket} />}
      {undated.length > 0 && <Undated offers={undated} basket={basket} />}
      {!isEmbedded && offers.some(isForEvents) && <FinderLink provider={provider.id} from={from} />}
    </>
  );
}

export default function Business() {
  const provider = useProvider();
  const basket = useBasket();
  const offers = useQuery(() => readOffers(provider.id), [provider.id]);
  return (
    <Page title={provider.name} subtitle={!isEmbedded && provider.address && <MapLink address={provider.address} />}>
      <Unfinished />
      <div class={isEmbedded ? undefined : "with-side"}>
        <div class="stack">
          <Loaded query={offers}>{all => <Offers all={all} basket={basket} />}</Loaded>
        </div>
        {!isEmbedded && (
          <div class="stack">
            {provider.photos && <Gallery photos={provider.photos} name={provider.name} />}
            {provider.description && <p class="user-text">{provider.description}</p>}
            <About />
          </div>
        )}
      </div>
      {basket.items.length > 0 && <BasketBar basket={basket} />}
    </Page>
  );
}
