// Whatever is not part of the booking form opens in a tab of its own.
import { t } from "@/lib/i18n";
import { Page } from "@/ui/page";
import { isInsideForm } from "./embedded";

export function openOutsideLinksInTabs() {
  const retarget = ({ target }: MouseEvent) => {
    const link = target instanceof Element ? target.closest("a") : null;
    if (!link?.protocol.startsWith("http") || link.target) return;
    if (link.origin !== location.origin || !isInsideForm(link.pathname)) link.target = "_blank";
  };
  addEventListener("click", retarget, { capture: true });
}

/** For an address that a script went to, such as the login page. */
export const Outside = () => (
  <Page title={t("This page is not part of the booking form.")} class="narrow">
    <a href={location.href} target="_blank">
      {t("Open it in a new tab")}
    </a>
  </Page>
);
