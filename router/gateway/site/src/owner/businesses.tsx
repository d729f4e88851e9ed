// The businesses that the user works for.
import { read, recentWrites } from "@/api/client";
import { staffUrl } from "@/api/provider";
import { usePages, useQuery } from "@/api/query";
import { Redirect } from "@/app/routing";
import { t } from "@/lib/i18n";
import { Page, PagedList, Photo } from "@/ui/page";
import { kindNames } from "./parts/words";

export default function Businesses() {
  const pages = usePages(async page_token => {
    const after = recentWrites();
    const filter = { mine: true, after: after.length > 0 ? after : undefined };
    const page = await read("/v1/providers", { ...filter, partial: true, page_token });
    return { ...page, rows: page.providers ?? [] };
  }, []);
  const signup = useQuery(() => read("/v1/signup", {}), []);
  const [only, second] = pages.data ?? [];
  if (pages.data && !only && !pages.incomplete && signup.data?.application) return <Redirect to="/setup" />;
  if (only && !second && !pages.more && !pages.incomplete) return <Redirect to={staffUrl(only)} />;
  return (
    <Page
      title={t("My businesses")}
      actions={
        <a class="button primary" href="/setup">
          {t("Open a business")}
        </a>
      }
    >
      <PagedList
        pages={pages}
        empty={t(
          "You do not work for any business yet. Open your own, or ask its owner to add your login to the staff.",
        )}
      >
        {providers => (
          <ul class="plain-list cards">
            {providers.map(provider => (
              <li class="card stack tight" key={provider.id}>
                {provider.photos && <Photo photo={provider.photos[0]} />}
                <h2>
                  <a href={staffUrl(provider)}>{provider.name}</a>
                </h2>
                <span class="muted">{kindNames()[provider.kind]}</span>
              </li>
            ))}
          </ul>
        )}
      </PagedList>
    </Page>
  );
}
