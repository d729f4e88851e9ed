// One room type or other offer, in tabs.
import type { ComponentType } from "preact";
import { read, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import type { PageProps } from "@/app/routing";
import { hasSessions } from "@/guest/shared/items";
import { useQueryString } from "@/lib/address";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Loaded, NotFound, Tabs } from "@/ui/page";
import { MemberRules } from "../members/member-rules";
import { Section } from "../parts/section";
import { capitalised, hasDates, unitNoun } from "../parts/words";
import { PhotoEditor } from "../photos/photos";
import { CalendarTab } from "../resources/calendar-tab";
import { SettingsPage } from "../settings/frame";
import { Basics } from "./basics";
import { Extras } from "./extras";
import { StateBadge } from "./offer-table";
import { Prices } from "./prices";
import { RatePlans } from "./rate-plans";
import { Rules } from "./rules";
import { Terms } from "./terms";
import { Units } from "./units";

const Photos = ({ offer }: { offer: Offer }) => (
  <Section title="Photos" help="Guests see the cover photo in search results.">
    <PhotoEditor of="offer" subject={offer} />
  </Section>
);

type Tab = [name: string, text: string, content: ComponentType<{ offer: Offer }>, shown?: boolean];

function tabsOf(offer: Offer): Tab[] {
  const booked = offer.kind !== "dish" && offer.kind !== "quota";
  const tabs: Tab[] = [
    ["basics", "Basics", Basics],
    ["units", `${capitalised(unitNoun(offer))}s`, Units, offer.kind !== "table" && offer.kind !== "band"],
    ["calendar", hasSessions(offer) ? "Sessions" : "Shared calendar", CalendarTab, booked && hasDates(offer)],
    ["photos", "Photos", Photos],
    ["prices", "Prices", Prices, booked],
    ["plans", "Rate plans", RatePlans, booked],
    ["members", "Members' rules", MemberRules, booked && hasDates(offer)],
    ["extras", "Extras", Extras, booked],
    ["terms", "Deposit and cancellation", Terms, booked],
    ["rules", "Booking rules", Rules],
  ];
  return tabs.filter(([, , , shown = true]) => shown);
}

function Actions({ offer: { id, name, state, archived } }: { offer: Offer }) {
  const archive = async () => {
    const text = "Guests can no longer book it. Existing bookings stay, and you can restore it later.";
    if (await confirm({ title: `Archive ${name}?`, text, button: "Archive it", danger: true }))
      await write("post", "/v1/offers/{id}/archive", { id }, {});
  };
  const setState = () => write("put", "/v1/offers/{id}/state", { id }, { state: state === "open" ? "paused" : "open" });
  if (archived)
    return <ActionButton onClick={() => write("post", "/v1/offers/{id}/restore", { id }, {})}>Restore</ActionButton>;
  return (
    <>
      <ActionButton onClick={setState}>{state === "open" ? "Pause sales" : "Put on sale"}</ActionButton>
      <ActionButton class="danger" onClick={archive}>
        Archive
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
      <Tabs label="Parts of the offer" tabs={tabs.map(([name, text]) => [urlOf(name), text])} current={urlOf(tab)} />
      {offer.warnings?.map(({ field, message }) => (
        <p key={field} class="notice warning" role="status">
          {field === "use" ? (
            <>
              This offer can be booked at the same time as all your others. To prevent that,{" "}
              <a href={urlOf("calendar")}>choose what it shares with them</a>
            </>
          ) : (
            capitalised(message)
          )}
          {field === "policy.opening_hours" && (
            <>
              {" "}
              under <a href={urlOf("rules")}>Booking rules</a>
            </>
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
