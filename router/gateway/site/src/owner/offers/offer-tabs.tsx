// The tabs of an offer. One that has been opened stays in the page, so that its edits last until the page's Save.
import type { ComponentChildren, ComponentType } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Offer } from "@/api/types";
import { hasSessions } from "@/guest/shared/items";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Tabs } from "@/ui/page";
import { MemberRules } from "../members/member-rules";
import { Section } from "../parts/section";
import { hasDates, unitNoun } from "../parts/words";
import { PhotoEditor } from "../photos/photos";
import { CalendarTab } from "../resources/calendar-tab";
import { Basics, SalePeriod } from "./basics";
import { Extras } from "./extras";
import { Occupancy, Seasons, StandardPrice } from "./prices";
import { RatePlans } from "./rate-plans";
import { Limits, Rules } from "./rules";
import { TaxChanges } from "./tax-changes";
import { Terms } from "./terms";
import { Capacity, Units } from "./units";

const Photos = ({ offer }: { offer: Offer }) => (
  <Section title={t("Photos")} help={t("Guests see the cover photo in search results.")}>
    <PhotoEditor of="offer" subject={offer} />
  </Section>
);

type Tab = "prices" | "basics" | "extras" | "terms" | "advanced";

/** ?tab= takes the name of a tab or of a part. */
type Part = [name: string, tab: Tab, content: ComponentType<{ offer: Offer }>, shown?: boolean];

const showsUnits = (offer: Offer) => ["room", "sport"].includes(offer.kind) && !hasSessions(offer);

function partsOf(offer: Offer): Part[] {
  const { kind } = offer;
  const isClass = hasSessions(offer);
  const booked = kind !== "dish" && kind !== "quota";
  const counted = kind !== "table" && kind !== "band";
  const parts: Part[] = [
    ["prices", "prices", StandardPrice],
    ["seasons", "prices", Seasons, booked && hasDates(offer)],
    ["guests", "prices", Occupancy, booked],
    ["plans", "prices", RatePlans, booked],
    ["basics", "basics", Basics],
    ["calendar", isClass ? "basics" : "advanced", CalendarTab, kind !== "dish" && hasDates(offer)],
    ["units", showsUnits(offer) ? "basics" : "advanced", Units, counted && (!isClass || Boolean(offer.units))],
    [
      isClass && !offer.units ? "units" : "capacity",
      isClass || kind === "other" ? "basics" : "advanced",
      Capacity,
      counted,
    ],
    ["photos", "basics", Photos],
    ["extras", "extras", Extras, booked],
    ["terms", "terms", Terms, booked],
    ["rules", "terms", Rules],
    ["period", "advanced", SalePeriod, hasDates(offer) && Boolean(offer.from && offer.to)],
    ["limits", "advanced", Limits],
    ["members", kind === "sport" ? "prices" : "advanced", MemberRules, booked && hasDates(offer)],
    ["vat", "advanced", TaxChanges, booked],
  ];
  return parts.filter(([, , , shown = true]) => shown);
}

function Panel({ tab, isCurrent, children }: { tab: Tab; isCurrent: boolean; children: ComponentChildren }) {
  const [, change] = useQueryString();
  const element = useRef<HTMLDivElement>(null);
  const wasOpened = useRef(false);
  wasOpened.current ||= isCurrent;
  useEffect(() => element.current?.addEventListener("reveal", () => change({ tab })), []);
  return (
    <div ref={element} class="stack" hidden={!isCurrent}>
      {wasOpened.current && children}
    </div>
  );
}

export function OfferTabs({ offer }: { offer: Offer }) {
  const { path, query } = useLocation();
  const [parts] = useState(() => partsOf(offer)); // a part that moved to another tab would lose its edits
  const all: [Tab, string][] = [
    ["prices", t("Prices")],
    [
      "basics",
      showsUnits(offer)
        ? t("{Nouns} and photos", unitNoun(offer))
        : hasSessions(offer)
          ? t("Sessions and photos")
          : t("Name and photos"),
    ],
    ["extras", t("Extras")],
    ["terms", t("Terms and rules")],
    ["advanced", t("Advanced")],
  ];
  const tabs = all.filter(([tab]) => parts.some(part => part[1] === tab));
  const wanted = query.tab;
  const current =
    parts.find(([name, tab]) => name === wanted || tab === wanted)?.[1] ??
    (offer.kind === "table" ? "terms" : "prices");
  useEffect(() => {
    if (wanted !== current) document.getElementById(`offer-${wanted}`)?.scrollIntoView();
  }, [wanted]);
  const urlOf = (tab: Tab) => `${path}?tab=${tab}`;
  return (
    <>
      <Tabs
        label={t("Parts of the offer")}
        tabs={tabs.map(([tab, text]) => [urlOf(tab), text])}
        current={urlOf(current)}
      />
      {tabs.map(([tab]) => (
        <Panel key={tab} tab={tab} isCurrent={tab === current}>
          {parts
            .filter(part => part[1] === tab)
            .map(([name, , Content]) => (
              <div key={name} id={`offer-${name}`} class="stack">
                <Content offer={offer} />
              </div>
            ))}
        </Panel>
      ))}
    </>
  );
}
