import { isVenue, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { readAll } from "@/api/client";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { Checkbox, NumberField, SelectField, useDraft } from "@/ui/fields";
import { DurationField } from "../parts/fields";
import { pick, saveOffer } from "../parts/patch";
import { Advanced, FormSection } from "../parts/section";
import { hasDates, periodNoun, unitNoun } from "../parts/words";

export function Rules({ offer }: { offer: Offer }) {
  const { draft, change, bind } = useDraft(
    pick(
      offer.policy,
      "guests",
      "approval",
      "opening_hours",
      "least_buckets",
      "max_stay",
      "min_notice_minutes",
      "max_notice_days",
      "overbooking",
    ),
  );
  const period = periodNoun(offer);
  const byDay =
    isVenue(useProvider()) && offer.bucket_kind === "night" && ["hall", "sport", "band"].includes(offer.kind);
  return (
    <FormSection
      title={t("Booking rules")}
      help={t("Lengths and notice bind guests, not your staff. An empty field means no limit.")}
      onSave={() => saveOffer(offer.id, { policy: draft })}
    >
      <Checkbox label={t("I approve each booking myself")} hint={t("Guests send a request.")} {...bind("approval")} />
      <div class="owner-fields">
        {" "}
        <NumberField label={t("Minimum length ({nouns})", period)} min={1} max={366} {...bind("least_buckets")} />
      </div>
      <Advanced
        about={t("accounts, notice, maximum length, overbooking")}
        open={!offer.policy?.guests || offer.warnings?.some(({ field }) => field === "policy.opening_hours")}
      >
        {" "}
        <Checkbox
          label={t("Guests can book without an account")}
          hint={t("The booking form on your own web site needs this.")}
          {...bind("guests")}
        />
        {(byDay || offer.bucket_kind === "hour" || offer.slot_minutes !== undefined) && (
          <SelectField
            label={t("Guests can book")}
            options={[
              [
                "",
                byDay
                  ? t("On any weekday, except on closed dates")
                  : offer.bucket_kind === "hour"
                    ? t("At any time, except on closed days")
                    : t("To start within opening hours"),
              ],
              ["true", byDay ? t("Only on days on which you are open") : t("Only within opening hours")],
              ["false", t("At any time, also on closed days")],
            ]}
            value={String(draft.opening_hours ?? "")}
            onChange={choice => change({ opening_hours: choice ? choice === "true" : undefined })}
          />
        )}
        <div class="owner-fields">
          {hasDates(offer) && (
            <>
              <NumberField label={t("Maximum length ({nouns})", period)} min={1} max={366} {...bind("max_stay")} />
              <DurationField
                stored="minute"
                usual="hour"
                label={t("Least notice")}
                hint={
                  offer.bucket_kind === "night" ? t("Before the first day ends: 6 hours means by 18:00.") : undefined
                }
                {...bind("min_notice_minutes")}
              />
              <NumberField label={t("Most notice (days)")} max={3660} {...bind("max_notice_days")} />
            </>
          )}
          <NumberField
            label={t("Overbooking")}
            hint={t("How many more {nouns} you sell than you have. Empty: none.", unitNoun(offer))}
            {...bind("overbooking")}
          />
        </div>
      </Advanced>
    </FormSection>
  );
}

export function Limits({ offer }: { offer: Offer }) {
  const provider = useProvider().id;
  const quotas = useQuery(
    () => readAll("/v1/offers", { provider, kind: "quota" }, page => page.offers ?? []),
    [provider],
  );
  const { draft, bind } = useDraft({
    quota: offer.quota ?? "",
    ...pick(
      offer.policy,
      "hold_ttl_ms",
      "answer_ttl_ms",
      "customer_limit",
      "guest_units",
      "guest_daily_units",
      "guest_percent",
      "sell_past",
    ),
  });
  const { quota, ...policy } = draft;
  const others = quotas.data?.filter(({ id }) => id !== offer.id).map(({ id, name }) => [id, name] as const) ?? [];
  const help = t("The defaults suit most businesses. One {noun} for one {period} counts as one unit.", {
    ...unitNoun(offer),
    period: periodNoun(offer).noun,
  });
  return (
    <FormSection title={t("Time limits and abuse")} help={help} onSave={() => saveOffer(offer.id, { quota, policy })}>
      <div class="owner-fields">
        <DurationField
          stored="ms"
          usual="minute"
          label={t("Time to pay")}
          hint={t("How long a hold lasts. Default: 10 minutes.")}
          {...bind("hold_ttl_ms")}
        />
        <DurationField
          stored="ms"
          usual="hour"
          label={t("Time to answer")}
          hint={t("Default: 24 hours for a request, 1 hour for a place from the waiting list.")}
          {...bind("answer_ttl_ms")}
        />
        <NumberField label={t("Most units per customer")} hint={t("Default: no limit.")} {...bind("customer_limit")} />
        <NumberField
          label={t("Most units in a booking without an account")}
          hint={t("Default: 30.")}
          min={1}
          {...bind("guest_units")}
        />
        <NumberField
          label={t("Most unpaid units a day without accounts")}
          hint={t("Default: depends on your size.")}
          min={1}
          {...bind("guest_daily_units")}
        />
        <NumberField
          label={t("Largest unpaid share without accounts (%)")}
          hint={t("Default: no limit.")}
          min={1}
          max={100}
          {...bind("guest_percent")}
        />
        {others.length > 0 && (
          <SelectField label={t("Shares the stock of")} options={[["", t("Nothing")], ...others]} {...bind("quota")} />
        )}
      </div>
      {offer.policy?.sell_past && <Checkbox label={t("Guests can book dates in the past")} {...bind("sell_past")} />}
    </FormSection>
  );
}
