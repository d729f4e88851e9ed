import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { businessUrl, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { Form } from "@/ui/action";
import { Loaded } from "@/ui/page";
import { periodsOf, timesOf, WeeklyHours } from "../hours/weekly";
import { NewOffer } from "../offers/new-offer";
import { OfferTable } from "../offers/offer-table";
import { readAnyOffer, readOffers } from "../offers/offers";
import { saveProvider } from "../parts/patch";
import { CopyField, Section } from "../parts/section";
import { offerNoun, slugOf } from "../parts/words";
import { PhotoEditor } from "../photos/photos";
import { ContactFields, ShortNameField, useContactDraft } from "../settings/contact-fields";

export interface StepProps {
  onNext: () => void;
}

export const Continue = ({ done, onNext }: StepProps & { done: boolean }) => (
  <div>
    <button class={done ? "primary" : "quiet"} onClick={onNext}>
      {done ? "Continue" : "Skip for now"}
    </button>
  </div>
);

export function DetailsStep({ onNext }: StepProps) {
  const provider = useProvider();
  const { id } = provider;
  const { draft, bind } = useContactDraft(provider);
  const [short_name, setShortName] = useState(provider.short_name ?? slugOf(provider.name, 40));
  const save = async () => {
    await saveProvider(id, draft);
    if (short_name !== provider.short_name) await write("put", "/v1/providers/{id}/short-name", { id }, { short_name });
    onNext();
  };
  return (
    <Section title="How do guests find you?">
      <Form onSubmit={save} submit="Save and continue">
        <ContactFields bind={bind} />
        <ShortNameField value={short_name} onChange={setShortName} />
      </Form>
    </Section>
  );
}

export function HoursStep({ onNext }: StepProps) {
  const { id, kind, opening } = useProvider();
  const usual = [{ opens: kind === "restaurant" ? "12:00" : "08:00", closes: "22:00" }];
  const [periods, setPeriods] = useState(opening?.times ? periodsOf(opening) : usual);
  const save = async () => {
    await saveProvider(id, { opening: { times: timesOf(periods) } });
    onNext();
  };
  return (
    <Section
      title="When are you open?"
      help="Switch off the days on which you are closed. For a break or other hours on some days, add a row."
    >
      <Form onSubmit={save} submit="Save and continue">
        <WeeklyHours value={periods} onChange={setPeriods} />
      </Form>
    </Section>
  );
}

const usualTurnTimes = [
  { people: 2, minutes: 90 },
  { people: 4, minutes: 120 },
  { people: 8, minutes: 150 },
];

export function OffersStep({ onNext }: StepProps) {
  const provider = useProvider();
  const restaurant = provider.kind === "restaurant";
  const [added, setAdded] = useState("");
  const query = useQuery(() => readOffers(provider), [provider.id]);
  // Without turn times, one guest could book a table for twelve hours.
  const prepare = async () => {
    if (restaurant && !provider.seating?.turn_times?.length)
      await saveProvider(provider.id, { seating: { turn_times: usualTurnTimes } });
  };
  const title = restaurant
    ? "Which tables do you have?"
    : provider.kind === "hotel"
      ? "Which rooms do you have?"
      : "What can guests book?";
  const help = restaurant
    ? "Add the tables of one size at a time. A party keeps its table for 90 to 150 minutes until you change that."
    : `Add one ${offerNoun(provider)} at a time. Guests can book it at once, pay when they come, and cancel beforehand free of charge, unless you set other terms.`;
  return (
    <Loaded query={query}>
      {offers => (
        <>
          <Section title={title} help={help}>
            {offers.length > 0 && <OfferTable offers={offers} name={offer => offer.name} />}
            {offers.length > 0 && <h3>Add more, or continue below</h3>}
            <NewOffer key={added} others={offers} prepare={prepare} onAdded={setAdded} />
          </Section>
          <Continue done={offers.length > 0} onNext={onNext} />
        </>
      )}
    </Loaded>
  );
}

export function PhotosStep({ onNext }: StepProps) {
  const provider = useProvider();
  return (
    <>
      <Section title="What does it look like?" help="Guests see the first photo in search results.">
        <PhotoEditor of="provider" subject={provider} />
      </Section>
      <Continue done={provider.photos !== undefined} onNext={onNext} />
    </>
  );
}

export function DoneStep() {
  const provider = useProvider();
  const query = useQuery(async () => (await readAnyOffer(provider.id)) !== undefined, [provider.id]);
  const restaurant = provider.kind === "restaurant";
  const ideas = [
    restaurant
      ? ["/menu", "Add allergens, options and photos to your menu"]
      : ["/offers", "Add photos, extras, a deposit and cancellation terms"],
    ["/staff", "Give your staff their own logins"],
    ["/website", "Put the booking form on your own web site"],
    ["/import", "Import from a spreadsheet"],
  ];
  return (
    <Loaded query={query}>
      {sells => (
        <>
          <Section title={sells ? "You are open for bookings" : "There is nothing to book yet"}>
            {!sells && <a href={`/setup/${provider.id}?step=offers`}>Add what guests can book</a>}
            <CopyField label="Address of your page" value={location.origin + businessUrl(provider)} />
            <div class="row">
              <a class="button primary" href={staffUrl(provider)}>
                Go to your desk
              </a>
              <a class="button" href={businessUrl(provider)}>
                View your page
              </a>
            </div>
          </Section>
          <Section title="When you have time">
            <ul class="setup-points">
              {ideas.map(([path, text]) => (
                <li key={path}>
                  <a href={staffUrl(provider, `/settings${path}`)}>{text}</a>
                </li>
              ))}
            </ul>
          </Section>
        </>
      )}
    </Loaded>
  );
}
