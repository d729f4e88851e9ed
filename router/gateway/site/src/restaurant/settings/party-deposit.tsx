// A deposit for each guest of a large party. It is set on every size of table, because small ones can be joined.
import { useProvider } from "@/api/provider";
import { useSession } from "@/api/session";
import type { Offer, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { feeFromStart } from "@/owner/offers/usual-terms";
import { saveOffer } from "@/owner/parts/patch";
import { FormSection } from "@/owner/parts/section";
import { Checkbox, MoneyField, NumberField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { readTableTypes } from "../offers";

export function PartyDeposit({ types }: { types: Offer[] }) {
  const provider = useProvider();
  const { cards } = useSession();
  const stored = types.find(type => type.party_price)?.party_price;
  const { draft, bind } = useDraft<Partial<Schemas["PartyPrice"]> & { asked: boolean }>({
    asked: stored !== undefined,
    least_people: 6,
    ...stored,
  });
  const save = async () => {
    const { asked, least_people = 1, person_minor = 0 } = draft;
    if (asked && person_minor === 0) throw new InputError(t("Enter a deposit above 0."));
    for (const { id, party_price, terms, policy } of await readTableTypes(provider.id)) {
      const hasOwnTerms = terms?.cancellation || policy?.cancel_window_buckets || policy?.cancel_window_ms;
      if (asked)
        await saveOffer(id, {
          party_price: { least_people, person_minor },
          terms: { deposit: { kind: "percent", value: 100 }, ...(!hasOwnTerms && { cancellation: feeFromStart }) },
        });
      else if (party_price) await saveOffer(id, { party_price: null, terms: { deposit: null } });
    }
  };
  return (
    <FormSection
      title={t("Deposit for large parties")}
      help={t(
        "Guests pay it when they book, and you deduct it from the bill for the meal. Unless your booking rules say otherwise, it is refunded if they cancel before the booked time. You keep it if they cancel later or do not come.",
      )}
      onSave={save}
    >
      <Checkbox label={t("Ask large parties for a deposit")} {...bind("asked")} />
      {draft.asked && (
        <>
          <div class="columns">
            <NumberField label={t("For parties of at least")} required min={1} max={10000} {...bind("least_people")} />
            <MoneyField
              label={t("Deposit per guest")}
              required
              currency={types[0]?.currency ?? ""}
              {...bind("person_minor")}
            />
          </div>
          {types.some(type => type.price_minor > 0) && (
            <p class="notice warning">
              {t("Some of your tables have a price. Parties of any size will pay that in advance too.")}
            </p>
          )}
          {!cards && (
            <p class="notice warning">
              {t(
                "This site takes no card payments. Only guests with money in their wallet could pay the deposit online.",
              )}
            </p>
          )}
        </>
      )}
    </FormSection>
  );
}
