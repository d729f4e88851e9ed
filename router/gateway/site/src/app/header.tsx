import { useEffect, useRef, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { write } from "@/api/client";
import { hasRole, loginUrl, useSession } from "@/api/session";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { mayLeave } from "@/lib/leave";
import { storage } from "@/lib/storage";
import { ActionButton } from "@/ui/action";
import { Brand } from "./brand";

export async function logOut() {
  if (!(await mayLeave())) return;
  await write("delete", "/v1/session", {});
  storage.clear();
  location.assign("/"); // a new page keeps nothing of the user in memory
}

/** On a phone, the links fold away behind a button. A choice, Escape or a tap elsewhere closes them. */
function useFoldedMenu() {
  const [open, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!open) return;
    const onClick = ({ target }: MouseEvent) => target !== button.current && setOpen(false);
    const onKey = ({ key }: KeyboardEvent) => {
      if (key !== "Escape") return;
      setOpen(false);
      button.current?.focus();
    };
    addEventListener("click", onClick);
    addEventListener("keydown", onKey);
    return () => {
      removeEventListener("click", onClick);
      removeEventListener("keydown", onKey);
    };
  }, [open]);
  return { ref: button, "aria-expanded": open, onClick: () => setOpen(!open) };
}

export function Header({ brand }: { brand: Provider | undefined }) {
  const session = useSession();
  const { path } = useLocation();
  const toggle = useFoldedMenu();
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
          aria-label={t("Main menu")}
          aria-controls="main-menu"
          {...toggle}
        />
      )}
      <nav id="main-menu" aria-label={t("Main menu")}>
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
