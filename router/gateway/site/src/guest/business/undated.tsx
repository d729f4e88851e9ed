// Offers without a date: stock, such as tickets, and numbered slots, such as seats.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { usePages } from "@/api/query";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { PagedList } from "@/ui/page";
import type { Basket } from "../shared/basket";
import { whenText } from "../shared/items";
import { OfferCard, QuotedRate } from "./offer-card";

function Numbers({ offer, basket }: { offer: Offer; basket: Basket }) {
  const [chosen, setChosen] = useState<string | undefined>(undefined);
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/offers/{id}/free", { id: offer.id, page_size: 60, page_token });
      return { rows: page.at, page_token: page.page_token };
    },
    [offer.id],
  );
  const item = chosen === undefined ? undefined : { offer: offer.id, from: chosen, to: String(Number(chosen) + 1) };
  return (
    <>
      <div class="stack business-picker">
        <PagedList pages={pages} empty={t("Sold out.")}>
          {numbers => (
            <div class="business-times" role="group" aria-label={t("Free numbers")}>
              {numbers.map(number => (
                <button key={number} aria-pressed={number === chosen} onClick={() => setChosen(number)}>
                  {number}
                </button>
              ))}
            </div>
          )}
        </PagedList>
      </div>
      {item && <QuotedRate offer={offer} item={item} name={whenText(item, offer.kind)} basket={basket} />}
    </>
  );
}

export function Undated({ offers, basket }: { offers: Offer[]; basket: Basket }) {
  return (
    <section class="stack">
      <h2>{t("On sale")}</h2>
      {offers.map(offer => (
        <OfferCard key={offer.id} offer={offer}>
          {offer.bucket_kind === "pool" ? (
            <QuotedRate
              offer={offer}
              item={{ offer: offer.id, from: offer.from, to: String(Number(offer.from) + 1) }}
              name={t("Standard rate")}
              basket={basket}
            />
          ) : (
            <Numbers offer={offer} basket={basket} />
          )}
        </OfferCard>
      ))}
    </section>
  );
}
