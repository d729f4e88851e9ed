import { useState } from "preact/hooks";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { Checkbox, MoneyField, NumberField, useDraft } from "@/ui/fields";
import { DurationField } from "../parts/fields";
import { pick, saveOffer } from "../parts/patch";
import { FormSection } from "../parts/section";
import { periodNoun } from "../parts/words";
import { copyLabel, copyToAll } from "./copy-to-all";
import { orderedTerms, TermsFields } from "./terms-fields";

export function Terms({ offer }: { offer: Offer }) {
  const [terms, setTerms] = useState(pick(offer.terms, "deposit", "cancellation", "no_show", "deadline_hour"));
  const { draft: policy, bind } = useDraft(
    pick(offer.policy, "prepaid", "cancel_window_buckets", "cancel_window_ms", "cancel_hour", "cancel_fee_minor"),
  );
  // Offers from before cancellation steps have one deadline in their policy. Steps replace it.
  const { cancel_window_buckets, cancel_window_ms, cancel_hour } = offer.policy ?? {};
  const hasDeadline = Boolean(cancel_window_buckets || cancel_window_ms || cancel_hour);
  const [forAll, setForAll] = useState(false);
  const save = async () => {
    await saveOffer(offer.id, { terms: orderedTerms(terms), policy });
    if (forAll) await copyToAll(offer, "terms");
  };
  return (
    <FormSection
      title={t("Deposit and cancellation")}
      help={t("These are the terms of the standard rate. A booking keeps the terms that it was made with.")}
      onSave={save}
    >
      <TermsFields
        offer={{ ...offer, policy: { ...offer.policy, ...policy } }}
        otherwise={hasDeadline ? t("One deadline, set below") : undefined}
        value={terms}
        onChange={setTerms}
      >
        <Checkbox label={t("Guests pay the whole price when they book")} {...bind("prepaid")} />
      </TermsFields>
      {hasDeadline && !terms.cancellation && (
        <>
          <h3>{t("Cancellation deadline")}</h3>
          <div class="owner-fields">
            <NumberField label={t("Notice period ({nouns})", periodNoun(offer))} {...bind("cancel_window_buckets")} />
            {offer.bucket_kind === "night" && (
              <NumberField label={t("Late from (hour of that day)")} min={1} max={23} {...bind("cancel_hour")} />
            )}
            <DurationField
              label={t("Late after (time since booking)")}
              stored="ms"
              usual="hour"
              {...bind("cancel_window_ms")}
            />
            <MoneyField
              label={t("Fee for cancelling late")}
              hint={t("Without a fee, guests cannot cancel late.")}
              currency={offer.currency}
              {...bind("cancel_fee_minor")}
            />
          </div>
        </>
      )}
      <Checkbox label={copyLabel(offer)} value={forAll} onChange={setForAll} />
    </FormSection>
  );
}
