import { useLocation } from "preact-iso/router";
import { write } from "@/api/client";
import { hasRole, loginUrl, useSession } from "@/api/session";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import { ActionButton } from "@/ui/action";

async function logOut() {
  await write("delete", "/v1/session", {});
  storage.clear();
  location.assign("/"); // a new page keeps nothing of the user in memory
}

export function Header() {
  const session = useSession();
  const { path } = useLocation();
  const link = (url: string, text: string) => (
    <a href={url} aria-current={path === url ? "page" : undefined}>
      {text}
    </a>
  );
  return (
    <header class="site-header no-print">
      <a class="skip" href="#main" onClick={skip}>
        {t("Skip to the content")}
      </a>
      <a class="brand" href="/">
        <img src="/icon.svg" alt="" width="26" height="26" />
        maitred
      </a>
      <nav aria-label={t("Main menu")}>
        {session.login ? (
          <>
            {link("/bookings", t("My bookings"))}
            {link("/messages", t("Messages"))}
            {link("/business", t("My business"))}
            {hasRole(session, "courier") && link("/courier", t("Deliveries"))}
            {hasRole(session, "admin", "operator") && link("/admin", t("Administration"))}
            {link("/account", t("Account"))}
            <ActionButton class="quiet small" onClick={logOut}>
              {t("Log out")}
            </ActionButton>
          </>
        ) : (
          !/^\/(login|register|reset)/.test(path) && link(loginUrl(), t("Log in"))
        )}
      </nav>
    </header>
  );
}

// Following the link would replace the fragment, which may hold a guest's key.
function skip(event: Event) {
  event.preventDefault();
  document.getElementById("main")?.focus();
}
