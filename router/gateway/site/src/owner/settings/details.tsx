import { useState } from "preact/hooks";
import { isRefusal, read, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { languages, t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { NumberField, RadioGroup, SelectField, TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { DurationField, ZoneField } from "../parts/fields";
import { pick, saveProvider } from "../parts/patch";
import { Advanced, FormSection } from "../parts/section";
import { kindOptions } from "../parts/words";
import { ContactFields, ShortNameField, useContactDraft, useStayTimes } from "./contact-fields";
import { SettingsPage } from "./frame";

interface Question {
  zone: string;
  canMove: boolean;
  bookings: string | undefined;
  keep?: "local_time" | "instant";
}

function About() {
  const provider = useProvider();
  const contact = useContactDraft(provider);
  const times = useStayTimes(provider);
  const { draft, bind } = useDraft(pick(provider, "name"));
  return (
    <FormSection
      title={t("Name and contact")}
      help={t("Guests see this on your page and with their bookings.")}
      onSave={() => saveProvider(provider.id, { ...draft, ...contact.draft, ...times.changes })}
    >
      <TextField label={t("Name")} required maxLength={120} {...bind("name")} />
      <ContactFields bind={contact.bind} />
      {times.fields}
    </FormSection>
  );
}

function Business() {
  const provider = useProvider();
  const { draft, bind } = useDraft(pick(provider, "kind", "zone", "tax_number"));
  const { zone = "UTC" } = draft;
  const [question, setQuestion] = useState<Question | undefined>(undefined);
  const asked = question?.zone === zone ? question : undefined;
  const save = async () => {
    const values = { ...draft, zone };
    const askFirst = !asked && zone !== (provider.zone ?? "UTC");
    try {
      await saveProvider(provider.id, {
        ...values,
        ...(askFirst && { ask_first: true }),
        ...(asked?.keep && { bookings_keep: asked.keep }),
      });
    } catch (error) {
      // A cluster whose upgrade is not finished cannot check the bookings, so the owner is asked in any case.
      const tooEarly = isRefusal(error, "UPGRADE_PENDING");
      if (!asked && (isRefusal(error, "ZONE_SHIFTS_BOOKINGS") || (askFirst && tooEarly))) {
        const problem = isRefusal(error, "ZONE_SHIFTS_BOOKINGS") ? error.problem : undefined;
        setQuestion({ zone, canMove: problem?.field !== "zone", bookings: problem?.bookings });
        throw new InputError(
          t("The time zone is not changed yet. Choose what your coming bookings keep, and save again."),
        );
      }
      if (!tooEarly || asked?.keep !== "instant") throw error;
      await saveProvider(provider.id, values); // before cluster version 4, bookings always keep their instant
    }
    setQuestion(undefined);
  };
  const keepLocalTime: ["local_time", string] = [
    "local_time",
    t("Their time on the clock: 18:00 stays 18:00. Choose this if the time zone was wrong."),
  ];
  const keepInstant: ["instant", string] = [
    "instant",
    t("Their exact moment: they will show another time on the clock."),
  ];
  const keepZone = () => {
    bind("zone").onChange(provider.zone);
    setQuestion(undefined);
  };
  return (
    <FormSection title={t("Business")} onSave={save} subject={zone}>
      <div class="columns">
        <SelectField label={t("Kind of business")} options={kindOptions()} {...bind("kind")} />
        <TextField label={t("VAT number")} maxLength={40} {...bind("tax_number")} />
        <ZoneField {...bind("zone")} />
      </div>
      {asked?.bookings && <p>{t("Affected bookings: {bookings}", { bookings: asked.bookings })}</p>}
      {asked && !asked.canMove && (
        <p>
          {t(
            "Your bookings cannot keep their time on the clock: there are more than 100, or one of them cannot be moved to it.",
          )}
        </p>
      )}
      {asked && (
        <RadioGroup<"local_time" | "instant">
          label={t("What do your coming bookings keep in the new time zone?")}
          required
          options={asked.canMove ? [keepLocalTime, keepInstant] : [keepInstant]}
          value={asked.keep}
          onChange={keep => setQuestion({ ...asked, keep })}
        />
      )}
      {asked && (
        <div>
          <button type="button" class="small" onClick={keepZone}>
            {t("Cancel the change of time zone")}
          </button>
        </div>
      )}
    </FormSection>
  );
}

function WebAddress() {
  const { id, short_name: current } = useProvider();
  const { draft, bind } = useDraft({ short_name: current ?? "" });
  const names = useQuery(() => read("/v1/providers/{id}/short-names", { id }), [id]).data?.short_names ?? [];
  const release = async (short_name: string) => {
    const text = t("Links with this name stop working, and any other business can take it.");
    if (
      await confirm({ title: t("Give up /{short_name}?", { short_name }), text, button: t("Give it up"), danger: true })
    )
      await write("delete", "/v1/providers/{id}/short-names/{short_name}", { id, short_name });
  };
  return (
    <FormSection
      title={t("Web address")}
      help={t("If you change it, the earlier address keeps leading to you.")}
      onSave={() => write("put", "/v1/providers/{id}/short-name", { id }, draft)}
    >
      <ShortNameField {...bind("short_name")} />
      {names
        .filter(name => name !== current)
        .map(name => (
          <div class="row" key={name}>
            <span>{t("Earlier address: /{name}", { name })}</span>
            <ActionButton class="small" label={t("Give up /{name}", { name })} onClick={() => release(name)}>
              {t("Give up")}
            </ActionButton>
          </div>
        ))}
    </FormSection>
  );
}

const notifications = () =>
  [
    ["all", t("Every booking, change and request")],
    ["requests", t("Only requests")],
    ["none", t("Nothing")],
  ] as const;

function Mail() {
  const provider = useProvider();
  const { id, notify = "all", language = "en" } = provider;
  const { draft, bind } = useDraft({ notify, language, ...pick(provider, "reminder_hours", "mails_per_day") });
  const options = Object.entries({ [language]: language, ...languages });
  const help = provider.email
    ? t("Notifications and guests' replies go to {email}.", { email: provider.email })
    : t("Enter an e-mail address above to get notifications and guests' replies.");
  return (
    <FormSection title={t("Mail")} help={help} onSave={() => saveProvider(id, draft)}>
      <div class="owner-fields">
        <SelectField label={t("Notify me of")} options={notifications()} {...bind("notify")} />
        <SelectField
          label={t("Language of mails")}
          hint={t("For you, and for guests who name none.")}
          options={options}
          {...bind("language")}
        />
        <DurationField
          stored="hour"
          usual="hour"
          label={t("Remind guests before a visit")}
          hint={t("Default: 24 hours. With 0, never.")}
          max={336}
          {...bind("reminder_hours")}
        />
        <NumberField
          label={t("Most mails a day to one guest")}
          hint={t("Default: 10, or 50 with an account.")}
          min={1}
          max={1000}
          {...bind("mails_per_day")}
        />
      </div>
    </FormSection>
  );
}

function Privacy() {
  const { id, contact_days: stored } = useProvider();
  const { draft, bind } = useDraft({ days: stored || undefined });
  const save = async () => {
    const { days = 0 } = draft;
    const text = t(
      "Names, telephone numbers and e-mail addresses are removed from all bookings and orders that ended more than {days} days ago. This cannot be undone.",
      { days },
    );
    const sooner = days > 0 && (!stored || days < stored);
    if (
      sooner &&
      !(await confirm({ title: t("Remove old guest details?"), text, button: t("Remove them"), danger: true }))
    )
      return false;
    return saveProvider(id, { contact_days: days });
  };
  return (
    <FormSection title={t("Guests' privacy")} onSave={save}>
      <div class="owner-fields">
        <NumberField
          label={t("Keep guests' details (days)")}
          hint={t("After the visit. Empty: for ever.")}
          min={1}
          max={36500}
          {...bind("days")}
        />
      </div>
    </FormSection>
  );
}

export default function DetailsPage() {
  return (
    <SettingsPage title={t("Details")}>
      <About />
      <Advanced about={t("VAT number, time zone, web address, mails, privacy")}>
        <Business />
        <WebAddress />
        <Mail />
        <Privacy />
      </Advanced>
    </SettingsPage>
  );
}
