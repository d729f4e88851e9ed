import { useState } from "preact/hooks";
import { isRefusal, read, write } from "@/api/client";
import { businessUrl, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import { t } from "@/lib/i18n";
import { PartyDeposit } from "@/restaurant/settings/party-deposit";
import { Form, useAction } from "@/ui/action";
import { Loaded } from "@/ui/page";
import { toast } from "@/ui/toast";
import { LastSeatingField, USUAL_LAST_SEATING_MINUTES } from "../hours/last-seating";
import { periodsOf, timesOf, WeeklyHours } from "../hours/weekly";
import { NewOffer } from "../offers/new-offer";
import { OfferTable } from "../offers/offer-table";
import { readAnyOffer, readOffers } from "../offers/offers";
import { saveProvider } from "../parts/patch";
import { editedForms, saveAll, useEdits } from "../parts/saving";
import { CopyField, Section } from "../parts/section";
import { offerNoun, slugOf } from "../parts/words";
import { PhotoEditor } from "../photos/photos";
import { ContactFields, ShortNameField, useContactDraft, useStayTimes } from "../settings/contact-fields";

export interface StepProps {
  onNext: () => void;
}

/** "Continue" first saves what is filled in. Skipping, or a half-filled form for adding more, asks before it is lost. */
export function Continue({ done, onNext }: StepProps & { done: boolean }) {
  const { busy, run } = useAction();
  const next = () =>
    void run(async () => {
      for (const { element, needsSave } of editedForms(edits))
        if (!(done && (needsSave || element.checkValidity())) && !(await edits.mayDiscard(element))) return;
      if (await saveAll(edits)) onNext();
    });
  const edits = useEdits(next);
  return (
    <div>
      <button class={done ? "primary" : "quiet"} aria-busy={busy} onClick={next}>
        {done ? t("Continue") : t("Skip for now")}
      </button>
    </div>
  );
}

function DetailsForm({ onNext, email }: StepProps & { email?: string }) {
  const provider = useProvider();
  const { id } = provider;
  const { draft, bind } = useContactDraft({ ...provider, email: provider.email ?? email });
  const times = useStayTimes(provider, { check_in_minute: 15 * 60, check_out_minute: 11 * 60 });
  const [short_name, setShortName] = useState(provider.short_name ?? slugOf(provider.name, 40));
  const save = async () => {
    await saveProvider(id, { ...draft, ...times.changes }).catch((error: unknown) => {
      if (!isRefusal(error, "UPGRADE_PENDING")) throw error;
      toast(t("Check-in and check-out times cannot be saved yet. Enter them later under Details."), { danger: true });
      return saveProvider(id, draft);
    });
    if (short_name !== provider.short_name) await write("put", "/v1/providers/{id}/short-name", { id }, { short_name });
    onNext();
  };
  return (
    <Section title={t("How do guests find you?")}>
      <Form onSubmit={save} submit={t("Save and continue")}>
        <ContactFields bind={bind} />
        {times.fields}
        <ShortNameField value={short_name} onChange={setShortName} />
      </Form>
    </Section>
  );
}

/** The owner's own address is suggested until this step is saved, which gives the business its short name. */
export function DetailsStep({ onNext }: StepProps) {
  const { short_name } = useProvider();
  const { login } = useSession();
  const query = useQuery(
    async () => ({ own: login && !short_name ? await read("/v1/users/{login}/profile", { login }) : undefined }),
    [login],
  );
  return <Loaded query={query}>{({ own }) => <DetailsForm onNext={onNext} email={own?.profile.email} />}</Loaded>;
}

export function HoursStep({ onNext }: StepProps) {
  const { id, kind, opening, seating } = useProvider();
  const usual = [{ opens: kind === "restaurant" ? "12:00" : "08:00", closes: "22:00" }];
  const [periods, setPeriods] = useState(opening?.times ? periodsOf(opening) : usual);
  const [last_seating_minutes, setLastSeating] = useState<number | undefined>(
    seating?.last_seating_minutes ?? USUAL_LAST_SEATING_MINUTES,
  );
  const seats = kind === "restaurant";
  const save = async () => {
    await saveProvider(id, {
      opening: { times: timesOf(periods) },
      ...(seats && { seating: { last_seating_minutes } }),
    });
    onNext();
  };
  return (
    <Section
      title={t("When are you open?")}
      help={t("Switch off the days on which you are closed. For a break or other hours on some days, add a row.")}
    >
      <Form onSubmit={save} submit={t("Save and continue")}>
        <WeeklyHours value={periods} onChange={setPeriods} />
        {seats && (
          <LastSeatingField required periods={periods} value={last_seating_minutes} onChange={setLastSeating} />
        )}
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
  // On a phone, the list that confirms the new offer is above the screen.
  const show = (id: string) => {
    setAdded(id);
    scrollTo(0, 0);
  };
  const title = restaurant
    ? t("Which tables do you have?")
    : provider.kind === "hotel"
      ? t("Which rooms do you have?")
      : t("What can guests book?");
  const help = restaurant
    ? t("Add the tables of one size at a time. A party keeps its table for 90 to 150 minutes until you change that.")
    : t(
        "Add one {noun} at a time. Guests can book it at once, on the terms that you choose here.",
        offerNoun(provider),
      );
  return (
    <Loaded query={query}>
      {offers => (
        <>
          <Section title={title} help={help}>
            {offers.length > 0 && <OfferTable offers={offers} name={offer => offer.name} />}
            {offers.length > 0 && <h3>{t("Add more, or continue below")}</h3>}
            <NewOffer key={added} others={offers} prepare={prepare} onAdded={show} />
          </Section>
          {restaurant && offers.length > 0 && <PartyDeposit types={offers} />}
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
      <Section title={t("What does it look like?")} help={t("Guests see the first photo in search results.")}>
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
      ? ["/menu", t("Add allergens, options and photos to your menu")]
      : ["/offers", t("Add photos, extras and weekend prices")],
    ["/staff", t("Give your staff their own logins")],
    ["/website", t("Put the booking form on your own web site")],
    ["/import", t("Import from a spreadsheet")],
  ];
  return (
    <Loaded query={query}>
      {sells => (
        <>
          <Section title={sells ? t("You are open for bookings") : t("There is nothing to book yet")}>
            {!sells && <a href={`/setup/${provider.id}?step=offers`}>{t("Add what guests can book")}</a>}
            <CopyField label={t("Address of your page")} value={location.origin + businessUrl(provider)} />
            <div class="row">
              <a class="button primary" href={staffUrl(provider)}>
                {t("Go to your desk")}
              </a>
              <a class="button" href={businessUrl(provider)}>
                {t("View your page")}
              </a>
            </div>
          </Section>
          <Section title={t("When you have time")}>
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
