import { useProvider } from "@/api/provider";
import type { Offer } from "@/api/types";
import { addDays, dayOf, timeAt } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { pick, saveOffer } from "../parts/patch";
import { FormSection } from "../parts/section";
import { unitNoun } from "../parts/words";

/** The API's ranges begin and end at a day for nights, and at a time for hours and slots. */
export const startOfDay = (offer: Offer, day: string, zone: string | undefined) =>
  offer.bucket_kind === "night" ? day : timeAt(day, "00:00", zone);

export function SalePeriod({ offer }: { offer: Offer }) {
  const { from = "", to = "" } = offer;
  const { zone } = useProvider();
  const stored = { first: dayOf(from, zone), last: addDays(dayOf(to, zone), -1) };
  const { draft, bind } = useDraft({ ...stored, sale_days: offer.sale_days });
  const save = () =>
    saveOffer(offer.id, {
      sale_days: draft.sale_days,
      from: draft.first === stored.first ? from : startOfDay(offer, draft.first, zone),
      to: draft.last === stored.last ? to : startOfDay(offer, addDays(draft.last, 1), zone),
    });
  return (
    <FormSection title={t("Period on sale")} onSave={save}>
      <div class="owner-fields">
        <NumberField
          label={t("Days that guests can book")}
          hint={t("Counted from today. Empty: up to the last day.")}
          min={1}
          max={3660}
          {...bind("sale_days")}
        />
        <TextField label={t("First day")} type="date" required {...bind("first")} />
        <TextField label={t("Last day")} type="date" required min={draft.first} {...bind("last")} />
      </div>
    </FormSection>
  );
}

export function Basics({ offer }: { offer: Offer }) {
  const { draft, bind } = useDraft(pick(offer, "name", "description", "people"));
  return (
    <FormSection title={t("Name and description")} onSave={() => saveOffer(offer.id, draft)}>
      <div class="columns">
        <TextField label={t("Name")} required maxLength={120} {...bind("name")} />
        <NumberField
          label={offer.kind === "band" ? t("Most guests") : t("Most guests per {noun}", unitNoun(offer))}
          min={1}
          max={10000}
          {...bind("people")}
        />
      </div>
      <TextField label={t("Description ## for guests")} rows={3} maxLength={2000} {...bind("description")} />
    </FormSection>
  );
}
