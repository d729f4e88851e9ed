// A business's imprint, terms and privacy notice.
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useQueryString } from "@/lib/address";
import { formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Loaded, Page } from "@/ui/page";

export default function Legal() {
  const { id, name, zone } = useProvider();
  const revision = Number(useQueryString()[0].revision) || undefined;
  const query = useQuery(() => read("/v1/providers/{id}/legal", { id, revision }), [id, revision]);
  return (
    <Page title={t("Imprint, terms and privacy")} subtitle={name} class="narrow">
      <Loaded query={query}>
        {texts => (
          <>
            {[
              [t("Imprint"), texts.imprint],
              [t("Terms and conditions"), texts.conditions],
              [t("Privacy notice"), texts.privacy_notice],
            ].map(
              ([title, text]) =>
                text && (
                  <section key={title} class="card stack">
                    <h2>{title}</h2>
                    <p class="user-text">{text}</p>
                  </section>
                ),
            )}
            {texts.published_at && (
              <p class="muted">
                {t("Revision {revision} of {date}", {
                  revision: texts.revision ?? 0,
                  date: formatDay(texts.published_at, zone),
                })}
              </p>
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}
