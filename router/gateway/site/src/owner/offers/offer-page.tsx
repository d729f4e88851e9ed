// One room type or other offer, in tabs.
import type { ComponentType } from "preact";
import { read, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import type { PageProps } from "@/app/routing";
import { hasSessions } from "@/guest/shared/items";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Linked } from "@/ui/linked";
import { Loaded, NotFound, Tabs } from "@/ui/page";
import { MemberRules } from "../members/member-rules";
import { capitalised } from "../parts/nouns";
import { Section } from "../parts/section";
import { hasDates, unitNoun } from "../parts/words";
import { PhotoEditor } from "../photos/photos";
import { CalendarTab } from "../resources/calendar-tab";
import { SettingsPage } from "../settings/frame";
import { Basics } from "./basics";
import { Extras } from "./extras";
import { TaxChanges } from "./tax-changes";
import { StateBadge } from "./offer-table";
import { Prices } from "./prices";
import { RatePlans } from "./rate-plans";
import { Rules } from "./rules";
import { Terms } from "./terms";
import { Units } from "./units";

const Photos = ({ offer }: { offer: Offer }) => (
  <Section title={t("Photos")} help={t("Guests see the cover photo in search results.")}>
    <PhotoEditor of="offer" subject={offer} />
  </Section>
);

type Tab = [name: string, text: string, content: ComponentType<{ offer: Offer }>, shown?: boolean];

function tabsOf(offer: Offer): Tab[] {
  const booked = offer.kind !== "dish" && offer.kind !== "quota";
  const tabs: Tab[] = [
    ["basics", t("Basics"), Basics],
    ["units", unitNoun(offer).Nouns, Units, offer.kind !== "table" && offer.kind !== "band"],
    [
      "calendar",
      hasSessions(offer) ? t("Sessions") : t("Shared calendar"),
      CalendarTab,
      offer.kind !== "dish" && hasDates(offer),
    ],
    ["photos", t("Photos"), Photos],
    ["prices", t("Prices"), Prices, booked],
    ["plans", t("Rate plans"), RatePlans, booked],
    ["members", t("Members' rules"), MemberRules, booked && hasDates(offer)],
    ["extras", t("Extras"), Extras, booked],
    ["vat", t("VAT changes"), TaxChanges, booked],
    ["terms", t("Deposit and cancellation"), Terms, booked],
    ["rules", t("Booking rules"), Rules],
  ];
  return tabs.filter(([, , , shown = true]) => shown);
}

function Actions({ offer: { id, name, state, archived } }: { offer: Offer }) {
  const archive = async () => {
    const text = t("Guests can no longer book it. Existing bookings stay, and you can restore it later.");
    if (await confirm({ title: t("Archive {name}?", { name }), text, button: t("Archive it"), danger: true }))
      await write("post", "/v1/offers/{id}/archive", { id }, {});
  };
  const setState = () => write("put", "/v1/offers/{id}/state", { id }, { state: state === "open" ? "paused" : "open" });
  if (archived)
    return (
      <ActionButton onClick={() => write("post", "/v1/offers/{id}/restore", { id }, {})}>{t("Restore")}</ActionButton>
    );
  return (
    <>
      <ActionButton onClick={setState}>{state === "open" ? t("Pause sales") : t("Put on sale")}</ActionButton>
      <ActionButton class="danger" onClick={archive}>
        {t("Archive ## verb")}
      </ActionButton>
    </>
  );
}

function Editor({ offer }: { offer: Offer }) {
  const provider = useProvider();
  const [{ tab = "basics" }] = useQueryString();
  const urlOf = (name: string) => staffUrl(provider, `/settings/offers/${offer.id}?tab=${name}`);
  if (offer.provider !== provider.id) return <NotFound />;
  const tabs = tabsOf(offer);
  const Content = tabs.find(([name]) => name === tab)?.[2] ?? Basics;
  return (
    <SettingsPage title={offer.name} subtitle={<StateBadge offer={offer} />} actions={<Actions offer={offer} />}>
      <Tabs
        label={t("Parts of the offer")}
        tabs={tabs.map(([name, text]) => [urlOf(name), text])}
        current={urlOf(tab)}
      />
      {offer.warnings?.map(({ field, message }) => (
        <p key={field} class="notice warning" role="status">
          {field === "use" ? (
            <>
              <Linked
                href={urlOf("calendar")}
                text={t(
                  "This offer can be booked at the same time as all your others. To prevent that, <a>choose what it shares with them</a>",
                )}
              />
            </>
          ) : field === "policy.opening_hours" ? (
            <Linked
              href={urlOf("rules")}
              text={t(
                "Guests can book this offer outside your weekly opening hours; choose whether it follows the opening hours under <a>Booking rules</a>",
              )}
            />
          ) : field === "terms" ? (
            t(
              "This offer costs nothing, and a deposit or fee is never more than the price, so guests pay none; give the offer a price, or remove them",
            )
          ) : (
            capitalised(message)
          )}
          .
        </p>
      ))}
      <Content offer={offer} />
    </SettingsPage>
  );
}

export default function OfferPage({ id }: PageProps<"id">) {
  const query = useQuery(() => read("/v1/offers/{id}", { id }), [id]);
  return <Loaded query={query}>{offer => <Editor offer={offer} />}</Loaded>;
}
