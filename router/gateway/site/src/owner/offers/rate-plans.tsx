import type { Offer, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { Checkbox, MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { useGroupNames } from "../members/groups";
import { nounOf } from "../parts/nouns";
import { saveOffer } from "../parts/patch";
import { periodNoun, unitNoun } from "../parts/words";
import { ItemList, type EditorProps } from "./item-list";
import { cancellationOf, orderedTerms, TermsFields } from "./terms-fields";

type RatePlan = Schemas["RatePlan"];

function describe(offer: Offer, { percent, amount_minor, adult_minor, includes = [], terms, group }: RatePlan): string {
  const signed = (value: number, text: string) => `${value < 0 ? "−" : "+"}${text}`;
  const amount = (minor: number) => signed(minor, money(Math.abs(minor), offer.currency));
  const parts = [
    group && t("only for {group}", { group }),
    percent && signed(percent, `${Math.abs(percent)}%`),
    amount_minor && t("{amount} per {noun}", { ...periodNoun(offer), amount: amount(amount_minor) }),
    adult_minor && t("{amount} per adult", { amount: amount(adult_minor) }),
    ...includes.map(code =>
      t("includes {name}", { name: offer.extras?.find(extra => extra.code === code)?.name ?? code }),
    ),
    terms?.deposit && t("own deposit"),
    { default: "", free: t("free cancellation"), never: t("non-refundable"), steps: t("own cancellation fees") }[
      cancellationOf(terms)
    ],
  ];
  return parts.filter(Boolean).join(", ") || t("Same as the standard rate");
}

function PlanForm({ offer, item, onSave }: EditorProps<RatePlan> & { offer: Offer }) {
  const { draft, bind, change } = useDraft<Partial<RatePlan>>(item ?? {});
  const { name = "", description, includes = [], terms = {} } = draft;
  const nightly = offer.extras?.filter(({ per }) => per.endsWith("night")) ?? [];
  const save = () => onSave({ ...draft, name, description: description || undefined, terms: orderedTerms(terms) });
  const groups = useGroupNames().data ?? [];
  const period = periodNoun(offer);
  return (
    <Form onSubmit={save} submit={t("Save rate plan")}>
      <div class="columns">
        <TextField
          label={t("Name")}
          required
          maxLength={120}
          placeholder={offer.kind === "room" ? t("Bed and breakfast") : t("Non-refundable")}
          {...bind("name")}
        />
        <TextField label={t("Description ## for guests")} maxLength={500} {...bind("description")} />
        {groups.length > 0 && (
          <SelectField
            label={t("Who can book it")}
            options={[["", t("Everybody")], ...groups.map(name => [name, name] as const)]}
            value={draft.group}
            onChange={group => change({ group })}
          />
        )}
      </div>
      <h3>{t("Difference from the standard price")}</h3>
      <div class="owner-fields">
        <NumberField label={t("Percent")} hint={t("−10 is a tenth less.")} min={-100} max={1000} {...bind("percent")} />
        <MoneyField
          label={t("Per {noun} and {period}", { ...unitNoun(offer), period: period.noun })}
          negative
          currency={offer.currency}
          {...bind("amount_minor")}
        />
        <MoneyField label={t("Per adult and {noun}", period)} currency={offer.currency} {...bind("adult_minor")} />
      </div>
      {nightly.map(({ code, name }) => (
        <Checkbox
          key={code}
          label={t("Includes {name}", { name })}
          value={includes.includes(code)}
          onChange={on => change({ includes: on ? [...includes, code] : includes.filter(other => other !== code) })}
        />
      ))}
      <h3>{t("Terms")}</h3>
      <TermsFields
        offer={offer}
        inherited={t("As for the standard rate")}
        value={terms}
        onChange={terms => change({ terms })}
      />
    </Form>
  );
}

export const RatePlans = ({ offer }: { offer: Offer }) => (
  <ItemList
    noun={nounOf(t("rate plan|rate plans"))}
    help={
      offer.kind !== "room"
        ? t("Other ways to book besides the standard rate, such as cheaper but non-refundable.")
        : t(
            "Other ways to book besides the standard rate, such as with breakfast or non-refundable. To include breakfast, add it as an extra first.",
          )
    }
    items={offer.rate_plans ?? []}
    max={8}
    describe={plan => describe(offer, plan)}
    onChange={rate_plans => saveOffer(offer.id, { rate_plans, version: offer.version })}
  >
    {props => <PlanForm offer={offer} {...props} />}
  </ItemList>
);
