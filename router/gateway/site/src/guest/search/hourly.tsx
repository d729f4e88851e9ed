// A search for whole days also shows what is sold by the hour and has a free time on the first day.
import { read } from "@/api/client";
import { businessUrl } from "@/api/provider";
import { usePages } from "@/api/query";
import { withQuery } from "@/lib/address";
import { formatShortDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { matches } from "@/restaurant/menu/menu";
import { PagedList } from "@/ui/page";
import { dotted, lengthText, minutesBetween, stepOf } from "../shared/items";
import type { Criteria } from "./criteria";

async function readHourly({ kind, text, from }: Criteria, page_token?: string) {
  const page = await read("/v1/offers", { kind, state: "open", page_size: 20, page_token, expand: ["provider"] });
  const rows = await Promise.all(
    page.offers.filter(stepOf).map(async offer => {
      const provider = page.expanded?.providers?.[offer.provider];
      if (
        !provider ||
        !matches(text, offer.name, offer.description, provider.name, provider.description, provider.address)
      )
        return [];
      const { starts } = await read("/v1/offers/{id}/grid", { id: offer.id, day: from });
      const [cheapest] = starts.flatMap(({ option }) => option ?? []).sort((a, b) => a.total_minor - b.total_minor);
      return cheapest ? [{ offer, provider, cheapest }] : [];
    }),
  );
  return { rows: rows.flat(), page_token: page.page_token };
}

export const useHourly = (criteria: Criteria) =>
  usePages(
    async token => (criteria.time || criteria.kind === "room" ? { rows: [] } : readHourly(criteria, token)),
    [criteria],
  );

export function Hourly({ pages, day }: { pages: ReturnType<typeof useHourly>; day: string }) {
  if (pages.loading || pages.data?.length === 0) return null;
  return (
    <>
      <h2>{t("By the hour on {day}", { day: formatShortDay(day) })}</h2>
      <PagedList pages={pages} empty="">
        {rows =>
          rows.map(({ offer, provider, cheapest: { item, total_minor, currency } }) => (
            <article key={offer.id} class="card stack tight guest-link-card">
              <h3>
                <a href={withQuery(businessUrl(provider), { from: day, offer: offer.id })}>
                  {dotted(provider.name, offer.name)}
                </a>
              </h3>
              <p class="muted">{provider.address}</p>
              <strong>
                {t("From {price} for {length}", {
                  price: money(total_minor, currency),
                  length: lengthText(minutesBetween(item.from ?? "", item.to ?? "")),
                })}
              </strong>
            </article>
          ))
        }
      </PagedList>
    </>
  );
}
