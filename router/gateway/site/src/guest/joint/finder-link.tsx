import { withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";

/** `provider` is the hall or band to begin with. */
export const FinderLink = ({ provider, from }: { provider?: string; from?: string }) => (
  <p class="no-print">
    <a href={withQuery("/search/event", { provider, from })}>{t("Find a day for a hall and a band")}</a>
  </p>
);
