// The menu around every page of a business's settings.
import "./frame.css";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { staffUrl, useProvider } from "@/api/provider";
import { useRole } from "@/api/role";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { Page } from "@/ui/page";

type Entry = [path: string, text: string, shown?: boolean];

function menuOf({ kind }: Provider): [heading: string, entries: Entry[]][] {
  const restaurant = kind === "restaurant";
  return [
    [
      t("Business"),
      [
        ["", t("Overview")],
        ["/details", t("Details")],
        ["/photos", t("Photos")],
        ["/legal", t("Logo and legal texts")],
        ["/hours", t("Opening hours")],
      ],
    ],
    [
      t("What you sell"),
      [
        ["/menu", restaurant ? t("Menu") : t("Restaurant menu"), restaurant || kind === "hotel"],
        ["/tables", restaurant ? t("Tables") : t("Restaurant tables"), restaurant || kind === "hotel"],
        ["/delivery", t("Delivery"), restaurant],
        ["/offers", kind === "hotel" ? t("Room types") : restaurant ? t("Booking rules") : t("Offers")],
        ["/promotions", t("Promotion codes")],
        ["/payments", t("Card payments")],
        ["/invoices", t("Invoices and accounts")],
      ],
    ],
    [
      t("People and connections"),
      [
        ["/staff", t("Staff")],
        ["/changes", t("Changes")],
        ["/guest-data", t("Guests' data")],
        ["/website", t("Your web site")],
        ["/calendars", t("Calendars"), !restaurant],
        ["/import", t("Import")],
        ["/webhooks", t("Webhooks")],
      ],
    ],
  ];
}

interface Props {
  title: string;
  subtitle?: ComponentChildren;
  /** Buttons beside the title. */
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

/** A page below /staff/PROVIDER/settings. Only owners see its content. */
export function SettingsPage({ children, ...heading }: Props) {
  const provider = useProvider();
  const section = useLocation().path.split("/")[4];
  const current = useRef<HTMLAnchorElement>(null);
  // On a phone the menu is one row that scrolls sideways.
  useLayoutEffect(() => current.current?.scrollIntoView({ block: "nearest", inline: "center" }), []);
  if (useRole() !== "owner")
    return (
      <Page title={heading.title} class="narrow">
        <p>{t("Only an owner of {name} can change its settings.", { name: provider.name })}</p>
      </Page>
    );
  const link = ([path, text, shown = true]: Entry) => {
    const selected = path === (section ? `/${section}` : "");
    const marks = selected ? ({ ref: current, "aria-current": "page" } as const) : {};
    return (
      shown && (
        <a key={path} href={staffUrl(provider, `/settings${path}`)} {...marks}>
          {text}
        </a>
      )
    );
  };
  return (
    <div class="settings">
      <nav class="settings-menu no-print" aria-label={t("Settings")}>
        {menuOf(provider).map(([group, entries]) => [<small key={group}>{group}</small>, ...entries.map(link)])}
      </nav>
      <Page {...heading}>{children}</Page>
    </div>
  );
}
