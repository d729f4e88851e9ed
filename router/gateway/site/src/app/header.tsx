import type { ComponentChildren } from "preact";
import { useLocation } from "preact-iso/router";
import { dropHandover } from "@/account/handover";
import { read, readAll, write } from "@/api/client";
import { accountKeys } from "@/api/guest-key";
import { countLogout } from "@/api/login-change";
import { usePersonName } from "@/api/person-name";
import { useQuery } from "@/api/query";
import { hasRole, loginUrl, useSession } from "@/api/session";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { mayLeave } from "@/lib/leave";
import { storage } from "@/lib/storage";
import { ActionButton } from "@/ui/action";
import { Brand } from "./brand";
import { useFoldedMenu } from "./folded-menu";

/** `leave` loads a new page, which keeps nothing of the user in memory. */
export async function logOut(leave = () => location.assign("/")) {
  if (!(await mayLeave())) return;
  await write("delete", "/v1/session", {});
  storage.clear();
  accountKeys.clear();
  countLogout();
  dropHandover();
  leave();
}

const asUser = { guestKey: "" };

async function countUnread() {
  const talks = await readAll("/v1/conversations", {}, page => page.conversations, asUser);
  return talks.filter(talk => talk.unread > 0).length;
}

const countApplications = async () => (await read("/v1/signup", {}, asUser)).pending;

function ApplicationCount() {
  const { data } = useQuery(countApplications, [useSession().user], { refreshMs: 60_000 });
  return data ? <>{` (${data})`}</> : null;
}

/** The staff pages have their own link to the inbox. */
const linksToMessages = (path: string) => !path.startsWith("/staff/");

export function UserLinks({ unread }: { unread?: number }) {
  const session = useSession();
  const { path } = useLocation();
  const name = usePersonName(session.login ?? undefined, path.startsWith("/account"));
  const link = (url: string, text: string, count?: ComponentChildren) => (
    <a href={url} aria-current={path === url ? "page" : undefined}>
      {text}
      {count}
    </a>
  );
  return (
    <>
      {link("/bookings", t("My bookings"))}
      {linksToMessages(path) && link("/messages", t("Messages"), unread ? ` (${unread})` : null)}
      {link("/business", t("My business"))}
      {hasRole(session, "courier") && link("/courier", t("Deliveries"))}
      {hasRole(session, "admin", "operator") && link("/admin", t("Administration"), <ApplicationCount />)}
      {link("/account", name === session.login ? t("Account") : t("Account: {name}", { name }))}
      <ActionButton class="quiet small" onClick={logOut}>
        {t("Log out")}
      </ActionButton>
    </>
  );
}

export function Header({ brand }: { brand: Provider | undefined }) {
  const session = useSession();
  const { path } = useLocation();
  const toggle = useFoldedMenu();
  const reader = session.login && linksToMessages(path) && session.user;
  const unread = useQuery(async () => (reader ? countUnread() : 0), [reader], { refreshMs: 60_000 }).data;
  return (
    <header class="site-header no-print">
      <a class="skip" href="#main" onClick={skip}>
        {t("Skip to the content")}
      </a>
      {brand ? (
        <Brand provider={brand} />
      ) : (
        <a class="brand" href="/">
          <img src="/icon.svg" alt="" width="26" height="26" />
          maitred
        </a>
      )}
      {session.login && (
        <button
          type="button"
          class="site-menu-button"
          aria-label={unread ? `${t("Main menu")}, ${t("{count} unread", { count: unread })}` : t("Main menu")}
          aria-controls="main-menu"
          {...toggle}
        >
          {unread ? <span class="nav-count">{unread}</span> : null}
        </button>
      )}
      <nav id="main-menu" aria-label={t("Main menu")}>
        {session.login ? (
          <UserLinks unread={unread} />
        ) : (
          !/^\/(login|register|reset)/.test(path) && (
            <>
              {!brand && <a href="/bookings">{t("My bookings")}</a>}
              <a href={loginUrl()}>{t("Log in")}</a>
            </>
          )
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
