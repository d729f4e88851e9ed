// What is free, with one card for each business.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { businessUrl } from "@/api/provider";
import { usePages } from "@/api/query";
import type { Offer, Provider, Schemas } from "@/api/types";
import { useQueryString, withQuery } from "@/lib/address";
import { daysBetween } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { MoneyField, SelectField } from "@/ui/fields";
import { PagedList, Photo } from "@/ui/page";
import { countedName, dotted, nightsText, partyText, whenText } from "../shared/items";
import { TermsLine } from "../shared/terms";
import { wholeNumber, wishQuery } from "../shared/wish";
import { searchParams, type Criteria } from "./criteria";
import { Hourly, useHourly } from "./hourly";

type Result = Schemas["AvailResult"] & { business?: Provider; offer?: Offer };

const SHOWN_PER_BUSINESS = 2;

function linkTo({ provider, provider_short_name }: Result, criteria: Criteria): string {
  const named = { id: provider, short_name: provider_short_name };
  const { from, time, minutes } = criteria;
  return withQuery(businessUrl(named), time ? { from, time, minutes } : wishQuery(criteria));
}

function Rate({ result, criteria }: { result: Result; criteria: Criteria }) {
  const { item, total_minor: total, currency, free, mode } = result.option;
  const zone = result.business?.zone;
  return (
    <li class="search-rate">
      <div class="stack tight">
        <strong>{dotted(countedName(result.name, item.quantity), result.rate_plan_name)}</strong>
        <TermsLine
          periods={result.cancellation}
          rate={{ offer: result.offer, plan: item.rate_plan }}
          total={total}
          currency={currency}
          zone={zone}
        />
        <small>
          {dotted(
            result.kind !== "room" && whenText(item, result.kind, zone),
            mode === "request" && t("On request"),
            result.kind === "room" && free <= 3 && t("Only {count} left.", { count: free }),
          )}
        </small>
      </div>
      {total > 0 && (
        <div class="number">
          <div class="guest-price">{money(total, currency)}</div>
          {result.kind === "room" && <small>{nightsText(daysBetween(criteria.from, criteria.to))}</small>}
        </div>
      )}
    </li>
  );
}

function Business({ first, results, criteria }: { first: Result; results: Result[]; criteria: Criteria }) {
  const photo = first.provider_photo ?? first.photo;
  return (
    <article class="card guest-pictured beside guest-link-card">
      {photo && <Photo photo={photo} />}
      <div class="stack">
        <div>
          <h3>
            <a href={linkTo(first, criteria)}>{first.provider_name}</a>
          </h3>
          <p class="muted">{first.business?.address}</p>
        </div>
        <ul class="plain-list stack">
          {results.slice(0, SHOWN_PER_BUSINESS).map((result, index) => (
            <Rate key={index} result={result} criteria={criteria} />
          ))}
        </ul>
        <span class="search-more" aria-hidden="true">
          {results.length > SHOWN_PER_BUSINESS ? t("See all options") : t("See availability")} ›
        </span>
      </div>
    </article>
  );
}

function PriceLimit({ currency, limit }: { currency: string; limit: number | undefined }) {
  const [, change] = useQueryString();
  const [typed, setTyped] = useState(limit);
  const submit = (event: Event) => {
    event.preventDefault();
    change({ max: typed, currency: typed !== undefined && currency });
  };
  return (
    <form class="row end" onSubmit={submit}>
      <MoneyField label={t("Highest total")} currency={currency} value={typed} onChange={setTyped} />
      <button>{t("Apply")}</button>
    </form>
  );
}

export function Results({ criteria }: { criteria: Criteria }) {
  const [query, change] = useQueryString();
  const sort = query.sort === "price_descending" ? query.sort : "price";
  const limit = query.currency ? wholeNumber(query.max, 0, 1e12) : undefined;
  const filter = limit === undefined ? {} : { price_max_minor: limit, currency: query.currency };
  const params = { ...searchParams(criteria), ...filter, sort, partial: true } as const;
  const pages = usePages<Result>(
    async page_token => {
      const page = await read("/v1/search", { ...params, page_size: 40, page_token, expand: ["provider", "offer"] });
      const rows = page.results.map(result => ({
        ...result,
        business: page.expanded?.providers?.[result.provider],
        offer: page.expanded?.offers?.[result.option.item.offer],
      }));
      return { rows, page_token: page.page_token, missing_shards: page.missing_shards };
    },
    [params],
  );
  const hourly = useHourly(criteria);
  const currency = filter.currency ?? pages.data?.[0]?.option.currency;
  return (
    <section class="stack">
      <div class="row between end">
        <div>
          <h2>{t("Available")}</h2>
          {criteria.kind === "room" && (
            <p class="muted">{dotted(whenText({ offer: "", ...criteria }, "room"), partyText(criteria))}</p>
          )}
        </div>
        <div class="search-filters">
          <SelectField
            label={t("Sort by")}
            value={sort}
            options={[
              ["price", t("Lowest price")],
              ["price_descending", t("Highest price")],
            ]}
            onChange={next => change({ sort: next })}
          />
          {currency && <PriceLimit key={limit} currency={currency} limit={limit} />}
        </div>
      </div>
      <PagedList
        pages={pages}
        empty={
          hourly.data?.length ? (
            t("Nothing is on sale for the whole day, but you can book by the hour.")
          ) : (
            <>
              <p>{t("Nothing is free for this search. Try other dates, or join a business's waiting list.")}</p>
              <a href="/">{t("See all businesses")}</a>
            </>
          )
        }
      >
        {results =>
          results
            .filter((result, index) => results.findIndex(({ provider }) => provider === result.provider) === index)
            .map(first => (
              <Business
                key={first.provider}
                first={first}
                results={results.filter(({ provider }) => provider === first.provider)}
                criteria={criteria}
              />
            ))
        }
      </PagedList>
      <Hourly pages={hourly} day={criteria.from} />
    </section>
  );
}
