// All businesses by kind, for a visitor who has no dates yet.
import { read } from "@/api/client";
import { businessUrl } from "@/api/provider";
import { usePages } from "@/api/query";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { PagedList, Photo } from "@/ui/page";
import { providerKinds } from "./kinds";
import { FinderLink } from "../joint/finder-link";

const Tile = ({ provider }: { provider: Provider }) => (
  <article class="card guest-pictured guest-link-card search-tile">
    {provider.photos ? (
      <Photo photo={provider.photos[0]} />
    ) : (
      <div class="photo search-initial" aria-hidden="true">
        {[...provider.name][0]}
      </div>
    )}
    <div class="stack tight">
      <h3>
        <a href={businessUrl(provider)}>{provider.name}</a>
      </h3>
      <small>{provider.address}</small>
      <p class="search-description">{provider.description}</p>
    </div>
  </article>
);

function Kind({ kind, title }: { kind: Provider["kind"]; title: string }) {
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/providers", { kind, page_size: page_token ? 24 : 6, page_token, partial: true });
      return { rows: page.providers, page_token: page.page_token, missing_shards: page.missing_shards };
    },
    [kind],
  );
  if (pages.data?.length === 0 && kind !== "hotel") return null;
  return (
    <section class="stack" aria-label={title}>
      {pages.data && <h2>{title}</h2>}
      {pages.data && kind === "conference_hall" && <FinderLink />}
      <PagedList pages={pages} empty={t("No place to stay is listed yet.")}>
        {providers => (
          <div class="cards">
            {providers.map(provider => (
              <Tile key={provider.id} provider={provider} />
            ))}
          </div>
        )}
      </PagedList>
    </section>
  );
}

export const Directory = () => (
  <>
    {providerKinds().map(([kind, title]) => (
      <Kind key={kind} kind={kind} title={title} />
    ))}
  </>
);
