import type { Offer, Schemas } from "@/api/types";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { Checkbox, MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { VatField } from "../parts/fields";
import { saveOffer } from "../parts/patch";
import { periodNoun, unitNoun } from "../parts/words";
import { ItemList, type EditorProps } from "./item-list";

type Extra = Schemas["Extra"];

const basesOf = (offer: Offer): Record<Extra["per"], string> => ({
  person_night: `per person and ${periodNoun(offer)}`,
  night: `per ${unitNoun(offer)} and ${periodNoun(offer)}`,
  person: "per person, once",
  stay: `per ${unitNoun(offer)}, once`,
});

function ExtraForm({ offer, item, onSave }: EditorProps<Extra> & { offer: Offer }) {
  const { draft, bind } = useDraft<Partial<Extra>>(
    item ?? { per: offer.kind === "room" ? "person_night" : "stay", tax_rate: offer.tax_rate },
  );
  const { name = "", price_minor = 0, per = "stay" } = draft;
  const perPerson = per.startsWith("person");
  const save = () => onSave({ ...draft, name, price_minor, per, min_age: perPerson ? draft.min_age : undefined });
  return (
    <Form onSubmit={save} submit="Save extra">
      <div class="owner-fields">
        <TextField label="Name" required maxLength={120} placeholder="Breakfast" {...bind("name")} />
        <MoneyField label="Price" required currency={offer.currency} {...bind("price_minor")} />
        <SelectField
          label="Charged"
          options={Object.entries(basesOf(offer)) as [Extra["per"], string][]}
          {...bind("per")}
        />
        <VatField {...bind("tax_rate")} />
        {perPerson && <NumberField label="Free below the age of" min={1} max={18} {...bind("min_age")} />}
      </div>
      <Checkbox label="Every booking has it" hint="For a city tax or a cleaning fee." {...bind("mandatory")} />
    </Form>
  );
}

export const Extras = ({ offer }: { offer: Offer }) => (
  <ItemList
    noun="extra"
    help="What guests can add to a booking, such as breakfast, parking or equipment."
    items={offer.extras ?? []}
    max={16}
    describe={({ price_minor, per, mandatory }) =>
      `${money(price_minor, offer.currency)} ${basesOf(offer)[per]}${mandatory ? ", mandatory" : ""}`
    }
    onChange={extras => saveOffer(offer.id, { extras, version: offer.version })}
  >
    {props => <ExtraForm offer={offer} {...props} />}
  </ItemList>
);
