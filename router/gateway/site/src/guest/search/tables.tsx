// A search for a table: each restaurant with its free times around the one that was asked for.
import { read } from "@/api/client";
import { businessUrl } from "@/api/provider";
import { usePages } from "@/api/query";
import type { Provider } from "@/api/types";
import { withQuery } from "@/lib/address";
import { clockOf, formatClock, formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { matches } from "@/restaurant/menu/menu";
import { nearest, readArrival } from "@/restaurant/table/times";
import { MapLink } from "@/ui/map-link";
import { PagedList, Photo } from "@/ui/page";
import { dotted, partyText } from "../shared/items";
import type { Criteria } from "./criteria";

const TIMES_SHOWN = 8;

/** /v1/search would leave out a restaurant that is full at 19:00 and free at 19:15. */
async function readRestaurants({ text, from: day, time, adults: people }: Criteria, page_token?: string) {
  const wanted = { kind: "table", state: "open", partial: true, page_size: 40 } as const;
  const page = await read("/v1/offers", { ...wanted, page_token, expand: ["provider"] });
  const rows = await Promise.all(
    Object.values(page.expanded?.providers ?? {})
      .filter(({ name, description, address }) => matches(text, name, description, address))
      .map(async provider => {
        const [at, { times }] = await Promise.all([
          readArrival(provider, day, time),
          read("/v1/providers/{id}/tables", { id: provider.id, people, day }),
        ]);
        return { provider, starts: nearest(times, at, TIMES_SHOWN).flatMap(({ item }) => item.from ?? []) };
      }),
  );
  return { ...page, rows: rows.filter(({ starts }) => starts.length > 0) };
}

function Restaurant({ provider, starts, criteria }: { provider: Provider; starts: string[]; criteria: Criteria }) {
  const { name, address, photos, zone } = provider;
  const urlAt = (time: string) =>
    withQuery(businessUrl(provider, "/table"), { day: criteria.from, time, people: criteria.adults });
  return (
    <article class="card guest-pictured beside" aria-label={name}>
      {photos && <Photo photo={photos[0]} />}
      <div class="stack">
        <div>
          <h3>
            <a href={urlAt(criteria.time)}>{name}</a>
          </h3>
          {address && <MapLink address={address} />}
        </div>
        <div class="table-times" role="group" aria-label={t("Free times")}>
          {starts.map(start => (
            <a
              key={start}
              class={clockOf(start, zone) === criteria.time ? "button primary" : "button"}
              href={urlAt(clockOf(start, zone))}
            >
              {formatClock(start, zone)}
            </a>
          ))}
        </div>
      </div>
    </article>
  );
}

export function TableResults({ criteria }: { criteria: Criteria }) {
  const pages = usePages(token => readRestaurants(criteria, token), [criteria]);
  return (
    <section class="stack">
      <div>
        <h2>{t("Available")}</h2>
        <p class="muted">{dotted(formatDay(criteria.from), partyText({ people: criteria.adults }))}</p>
      </div>
      <PagedList
        pages={pages}
        empty={
          <>
            <p>{t("Nothing is free for this search. Try other dates, or join a business's waiting list.")}</p>
            <a href="/">{t("See all businesses")}</a>
          </>
        }
      >
        {rows =>
          // A restaurant's sizes of table can be on several pages.
          [...new Map(rows.map(row => [row.provider.id, row]))].map(([id, row]) => (
            <Restaurant key={id} {...row} criteria={criteria} />
          ))
        }
      </PagedList>
    </section>
  );
}
