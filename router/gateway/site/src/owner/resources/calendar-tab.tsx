// An offer's resources, buffers and sessions.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import { hasSessions } from "@/guest/shared/items";
import { t } from "@/lib/i18n";
import { Checkbox, NumberField, TextField, useDraft } from "@/ui/fields";
import { pick, saveOffer } from "../parts/patch";
import { FormSection, Section } from "../parts/section";
import { DayPeriodField, ResourcesField, SessionsField } from "./fields";
import { NewTicket } from "./new-ticket";

function OwnCalendar({ offer }: { offer: Offer }) {
  const { draft, change, bind } = useDraft(
    pick(offer.use, "resources", "before_minutes", "after_minutes", "day_period", "sessions"),
  );
  const [typed, setTyped] = useState("");
  const [follow, setFollow] = useState(false);
  const resources = [...new Set([...(draft.resources ?? []), typed.trim()])].filter(Boolean);
  const add = () => {
    change({ resources });
    setTyped("");
  };
  const save = () => {
    add();
    const use = { ...draft, resources };
    return saveOffer(offer.id, {
      use: Object.values(use).flat().some(Boolean) ? use : null,
      ...(follow && { bookings_follow: true }),
    });
  };
  return (
    <FormSection
      title={t("Shared calendar")}
      help={t(
        "Offers that take the same hall, court or band are never booked at the same time. A whole hall takes both of its halves.",
      )}
      onSave={save}
    >
      <ResourcesField label={t("Each booking takes")} offer={offer.id} {...bind("resources")} />
      <div class="row end">
        <TextField
          label={t("Something else that it takes")}
          placeholder={t("East half")}
          maxLength={40}
          value={typed}
          onChange={setTyped}
        />
        <button type="button" disabled={!typed.trim()} onClick={add}>
          {t("Add to the list")}
        </button>
      </div>
      <h3>{t("Time between bookings")}</h3>
      <div class="owner-fields">
        <NumberField label={t("Setting up before (minutes)")} max={2880} {...bind("before_minutes")} />
        <NumberField
          label={t("Cleaning after (minutes)")}
          hint={t("Guests do not pay for these times.")}
          max={2880}
          {...bind("after_minutes")}
        />
      </div>
      {offer.bucket_kind === "night" ? (
        <DayPeriodField required={Boolean(draft.before_minutes || draft.after_minutes)} {...bind("day_period")} />
      ) : (
        <>
          <h3>{t("Sessions of a class")}</h3>
          <p class="muted">
            {t("With sessions, guests can book only these times, and what the offer takes is kept free for them.")}
          </p>
          <SessionsField {...bind("sessions")} />
        </>
      )}
      <Checkbox
        label={t("Apply to coming bookings too")}
        hint={t("Otherwise they keep the spaces and hours that they were sold with.")}
        value={follow}
        onChange={setFollow}
      />
    </FormSection>
  );
}

function QuotaCalendar({ id }: { id: string }) {
  const provider = useProvider();
  const { data: quota } = useQuery(() => read("/v1/offers/{id}", { id }), [id]);
  return (
    <Section title={t("Shared calendar")} help={t("This offer shares the stock of another, and so its calendar too.")}>
      {quota && (
        <a href={staffUrl(provider, `/settings/offers/${id}?tab=calendar`)}>
          {t("Calendar of {name}", { name: quota.name })}
        </a>
      )}
    </Section>
  );
}

export const CalendarTab = ({ offer }: { offer: Offer }) =>
  offer.quota ? (
    <QuotaCalendar id={offer.quota} />
  ) : (
    <>
      <OwnCalendar offer={offer} />
      {hasSessions(offer) && offer.kind !== "quota" && <NewTicket offer={offer} />}
    </>
  );
