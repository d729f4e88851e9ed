// The frame of every page: the session, the language, the header and the footer.
import { useEffect, useErrorBoundary, useLayoutEffect, useRef, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { apiEvents, read, write } from "@/api/client";
import { SessionContext } from "@/api/session";
import type { Provider, Session } from "@/api/types";
import { isEnglishPage, isStaffPage, language, languages, loadLanguage, t, type Language } from "@/lib/i18n";
import { mayLeave } from "@/lib/leave";
import { preferences, resumeVisit } from "@/lib/storage";
import { ConfirmHost } from "@/ui/dialog";
import { SelectField } from "@/ui/fields";
import { ToastHost } from "@/ui/toast";
import { Brand, BrandContext, LegalLink } from "./brand";
import { isEmbedded, isInsideForm } from "./embedded";
import { Header } from "./header";
import { Outside } from "./outside";
import { routes } from "./routes";
import { Broken, Routes } from "./routing";

/** A new page starts at its top, and a screen reader starts at its content. */
function useNewPageFocus(path: string) {
  const main = useRef<HTMLElement>(null);
  const state = useRef({ path, wentBack: false });
  useEffect(() => {
    const onBack = () => (state.current.wentBack = location.pathname !== state.current.path);
    addEventListener("popstate", onBack);
    return () => removeEventListener("popstate", onBack);
  }, []);
  useEffect(() => {
    if (state.current.path === path) return;
    if (!state.current.wentBack) scrollTo(0, 0);
    if (!main.current?.contains(document.activeElement)) main.current?.focus({ preventScroll: true });
    state.current = { path, wentBack: false };
  }, [path]);
  return main;
}

function Content() {
  const { path } = useLocation();
  const [error, reset] = useErrorBoundary(reportError) as [unknown, () => void];
  useEffect(() => {
    if (error) reset();
  }, [path]);
  if (isEmbedded && !isInsideForm(path)) return <Outside />;
  return error ? <Broken /> : <Routes routes={routes} />;
}

export function App({ firstSession }: { firstSession: Session }) {
  const { path } = useLocation();
  const [session, setSession] = useState(firstSession);
  const [chosen, setChosen] = useState(0);
  const [brand, setBrand] = useState<Provider | undefined>(undefined);
  const main = useNewPageFocus(path);
  useLayoutEffect(resumeVisit, [path]);
  const reload = async () => setSession(await read("/v1/session", {}));
  useEffect(() => {
    // After a revocation, a restore or a new cluster secret, the cookie still looks valid to the gateway.
    const refresh = async (reason: unknown) => {
      if (reason === "BAD_TOKEN" || reason === "TOKEN_REVOKED") await write("delete", "/v1/session", {});
      await reload();
    };
    // The refused request shows its own error.
    const check = (event: Event) => void (session.login && refresh((event as CustomEvent).detail).catch(() => {}));
    apiEvents.addEventListener("unauthenticated", check);
    return () => apiEvents.removeEventListener("unauthenticated", check);
  }, [session.login]);
  useEffect(() => {
    // The cookie also keeps a role that was taken away.
    if (session.roles.every(role => role === "customer")) return;
    const dropLostRoles = async () => {
      const { roles } = await read("/v1/me", {}, { guestKey: "" });
      if (roles.length < session.roles.length)
        setSession(present => (present === session ? { ...session, roles } : present));
    };
    const check = () => void dropLostRoles().catch(() => {});
    apiEvents.addEventListener("forbidden", check);
    return () => apiEvents.removeEventListener("forbidden", check);
  }, [session]);
  useEffect(() => void (document.documentElement.lang = language()));
  const chooseLanguage = async (next: Language) => {
    if (!(await mayLeave())) return setSession({ ...session }); // shows the present language again
    await loadLanguage(next);
    preferences.set("language", next);
    setChosen(chosen + 1);
  };
  const forStaff = isStaffPage();
  return (
    <SessionContext.Provider value={{ ...session, reload }}>
      <div key={chosen} class={forStaff ? "site dense" : "site"}>
        {isEmbedded ? (
          brand?.logo && (
            <header class="site-header">
              <Brand provider={brand} />
            </header>
          )
        ) : (
          <Header brand={brand} />
        )}
        <main id="main" ref={main} tabIndex={-1}>
          <BrandContext.Provider value={setBrand}>
            <Content />
          </BrandContext.Provider>
          <ToastHost />
          <ConfirmHost />
        </main>
        <footer class="site-footer no-print">
          {!isEnglishPage() && (
            <SelectField
              label={t("Language")}
              hideLabel
              value={language()}
              options={Object.entries(languages) as [Language, string][]}
              onChange={next => void chooseLanguage(next)}
            />
          )}
          {forStaff && (
            <a href="/help/index.html#owners-and-staff" target="_blank">
              {t("Help")}
            </a>
          )}
          {brand && !session.login && !isEmbedded && <a href="/bookings">{t("My bookings")}</a>}
          {brand && <LegalLink provider={brand} />}
          {!forStaff &&
            !isEmbedded &&
            (brand ? <a href="/">{t("All businesses")}</a> : <a href="/setup">{t("List your business")}</a>)}
        </footer>
      </div>
    </SessionContext.Provider>
  );
}
