// The menu around every page of a business's settings.
import "./frame.css";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { staffUrl, useProvider } from "@/api/provider";
import { useRole } from "@/api/role";
import type { Provider } from "@/api/types";
import { Page } from "@/ui/page";

type Entry = [path: string, text: string, shown?: boolean];

function menuOf({ kind }: Provider): [heading: string, entries: Entry[]][] {
  const restaurant = kind === "restaurant";
  return [
    [
      "Business",
      [
        ["", "Overview"],
        ["/details", "Details"],
        ["/photos", "Photos"],
        ["/hours", "Opening hours"],
      ],
    ],
    [
      "What you sell",
      [
        ["/menu", restaurant ? "Menu" : "Restaurant menu", restaurant || kind === "hotel"],
        ["/tables", restaurant ? "Tables" : "Restaurant tables", restaurant || kind === "hotel"],
        ["/delivery", "Delivery", restaurant],
        ["/offers", kind === "hotel" ? "Room types" : restaurant ? "Booking rules" : "Offers"],
        ["/promotions", "Promotion codes"],
        ["/payments", "Card payments"],
      ],
    ],
    [
      "People and connections",
      [
        ["/staff", "Staff"],
        ["/website", "Your web site"],
        ["/calendars", "Calendars", !restaurant],
        ["/import", "Import"],
        ["/webhooks", "Webhooks"],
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
        <p>Only an owner of {provider.name} can change its settings.</p>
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
      <nav class="settings-menu no-print" aria-label="Settings">
        {menuOf(provider).map(([group, entries]) => [<small key={group}>{group}</small>, ...entries.map(link)])}
      </nav>
      <Page {...heading}>{children}</Page>
    </div>
  );
}
