import type { Offer, Schemas } from "@/api/types";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { Checkbox, MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { useGroupNames } from "../members/groups";
import { saveOffer } from "../parts/patch";
import { periodNoun, unitNoun } from "../parts/words";
import { ItemList, type EditorProps } from "./item-list";
import { cancellationOf, orderedTerms, TermsFields } from "./terms-fields";

type RatePlan = Schemas["RatePlan"];

function describe(offer: Offer, { percent, amount_minor, adult_minor, includes = [], terms, group }: RatePlan): string {
  const signed = (value: number, text: string) => `${value < 0 ? "−" : "+"}${text}`;
  const amount = (minor: number) => signed(minor, money(Math.abs(minor), offer.currency));
  const parts = [
    group && `only for ${group}`,
    percent && signed(percent, `${Math.abs(percent)}%`),
    amount_minor && `${amount(amount_minor)} per ${periodNoun(offer)}`,
    adult_minor && `${amount(adult_minor)} per adult`,
    ...includes.map(code => `includes ${offer.extras?.find(extra => extra.code === code)?.name ?? code}`),
    terms?.deposit && "own deposit",
    { default: "", free: "free cancellation", never: "non-refundable", steps: "own cancellation fees" }[
      cancellationOf(terms)
    ],
  ];
  return parts.filter(Boolean).join(", ") || "Same as the standard rate";
}

function PlanForm({ offer, item, onSave }: EditorProps<RatePlan> & { offer: Offer }) {
  const { draft, bind, change } = useDraft<Partial<RatePlan>>(item ?? {});
  const { name = "", description, includes = [], terms = {} } = draft;
  const nightly = offer.extras?.filter(({ per }) => per.endsWith("night")) ?? [];
  const save = () => onSave({ ...draft, name, description: description || undefined, terms: orderedTerms(terms) });
  const groups = useGroupNames().data ?? [];
  const period = periodNoun(offer);
  return (
    <Form onSubmit={save} submit="Save rate plan">
      <div class="columns">
        <TextField label="Name" required maxLength={120} placeholder="Bed and breakfast" {...bind("name")} />
        <TextField label="Description" maxLength={500} {...bind("description")} />
        {groups.length > 0 && (
          <SelectField
            label="Who can book it"
            options={[["", "Everybody"], ...groups.map(name => [name, name] as const)]}
            value={draft.group}
            onChange={group => change({ group })}
          />
        )}
      </div>
      <h3>Difference from the standard price</h3>
      <div class="owner-fields">
        <NumberField label="Percent" hint="−10 is a tenth less." min={-100} max={1000} {...bind("percent")} />
        <MoneyField
          label={`Per ${unitNoun(offer)} and ${period}`}
          negative
          currency={offer.currency}
          {...bind("amount_minor")}
        />
        <MoneyField label={`Per adult and ${period}`} currency={offer.currency} {...bind("adult_minor")} />
      </div>
      {nightly.map(({ code, name }) => (
        <Checkbox
          key={code}
          label={`Includes ${name}`}
          value={includes.includes(code)}
          onChange={on => change({ includes: on ? [...includes, code] : includes.filter(other => other !== code) })}
        />
      ))}
      <h3>Terms</h3>
      <TermsFields
        offer={offer}
        inherited="As for the standard rate"
        value={terms}
        onChange={terms => change({ terms })}
      />
    </Form>
  );
}

export const RatePlans = ({ offer }: { offer: Offer }) => (
  <ItemList
    noun="rate plan"
    help="Other ways to book besides the standard rate, such as with breakfast or non-refundable. To include breakfast, add it as an extra first."
    items={offer.rate_plans ?? []}
    max={8}
    describe={plan => describe(offer, plan)}
    onChange={rate_plans => saveOffer(offer.id, { rate_plans, version: offer.version })}
  >
    {props => <PlanForm offer={offer} {...props} />}
  </ItemList>
);
