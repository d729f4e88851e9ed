// The menu around every page of a business's settings.
import "./frame.css";
import type { ComponentChildren } from "preact";
import { useLocation } from "preact-iso/router";
import { staffUrl, useProvider } from "@/api/provider";
import { useRole } from "@/api/role";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { Page } from "@/ui/page";
import { GuardedEdits, SaveBar } from "../parts/saving";
import { Advanced } from "../parts/section";
import { offerNoun } from "../parts/words";

/** An entry that is not `usual` for the trade is under "Advanced". */
type Entry = [path: string, text: string, usual: boolean, shown?: boolean];

function menuOf(provider: Provider): Entry[] {
  const { kind } = provider;
  const [restaurant, hotel] = [kind === "restaurant", kind === "hotel"];
  const entries: Entry[] = [
    ["", t("Overview"), true],
    ["/details", t("Details"), true],
    ["/hours", t("Opening hours"), !hotel && kind !== "band"],
    ["/offers", restaurant ? t("Booking rules") : offerNoun(provider).Nouns, !restaurant],
    ["/tables", restaurant ? t("Tables") : t("Restaurant tables"), restaurant, restaurant || hotel],
    ["/menu", restaurant ? t("Menu") : t("Restaurant menu"), restaurant, restaurant || hotel],
    ["/delivery", t("Orders and delivery"), restaurant, restaurant || hotel],
    ["/photos", t("Photos"), true],
    ["/calendars", t("Calendars"), hotel || kind === "band", !restaurant],
    ["/staff", t("Staff"), true],
    ["/website", t("Your web site"), !restaurant],
    ["/promotions", t("Promotion codes"), !restaurant],
    ["/payments", t("Card payments"), false],
    ["/invoices", t("Invoices and accounts"), false],
    ["/legal", t("Logo and legal texts"), false],
    ["/import", t("Import"), false],
    ["/changes", t("Changes"), false],
    ["/guest-data", t("Guests' data"), false],
    ["/webhooks", t("Webhooks"), false],
  ];
  return entries.filter(([, , , shown = true]) => shown);
}

interface Props {
  title: string;
  subtitle?: ComponentChildren;
  /** Buttons beside the title. */
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

/** A page below /staff/PROVIDER/settings, with one Save for all its forms. Only owners see its content. */
export function SettingsPage({ children, ...heading }: Props) {
  const provider = useProvider();
  const [section, item] = useLocation().path.split("/").slice(4);
  if (useRole() !== "owner")
    return (
      <Page title={heading.title} class="narrow">
        <p>{t("Only an owner of {name} can change its settings.", { name: provider.name })}</p>
      </Page>
    );
  const menu = menuOf(provider);
  const current = menu.find(([path]) => path === (section ? `/${section}` : ""));
  const [upPath, upText] = item && current ? current : ["", t("Settings")];
  const links = (usual: boolean) =>
    menu
      .filter(entry => entry[2] === usual)
      .map(([path, text]) => (
        <a
          key={path}
          href={staffUrl(provider, `/settings${path}`)}
          aria-current={path === current?.[0] ? "page" : undefined}
        >
          {text}
        </a>
      ));
  return (
    <div class={section ? "settings" : "settings index"}>
      <nav class="settings-menu no-print" aria-label={t("Settings")}>
        {links(true)}
        <Advanced open={current?.[2] === false}>{links(false)}</Advanced>
      </nav>
      {section && (
        <a class="settings-back no-print" href={staffUrl(provider, `/settings${upPath}`)}>
          ‹ {upText}
        </a>
      )}
      <GuardedEdits>
        <Page {...heading}>
          {children}
          <SaveBar />
        </Page>
      </GuardedEdits>
    </div>
  );
}
