import type { Offer, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, Form } from "@/ui/action";
import { Checkbox, MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { VatField } from "../parts/fields";
import { nounOf } from "../parts/nouns";
import { saveOffer } from "../parts/patch";
import { periodNoun, unitNoun } from "../parts/words";
import { copyLabel, copyToAll } from "./copy-to-all";
import { ItemList, type EditorProps } from "./item-list";

type Extra = Schemas["Extra"];

const basesOf = (offer: Offer): Record<Extra["per"], string> => ({
  person_night: t("per person and {noun}", periodNoun(offer)),
  night: t("per {noun} and {period}", { ...unitNoun(offer), period: periodNoun(offer).noun }),
  person: t("per person, once"),
  stay: t("per {noun}, once", unitNoun(offer)),
});

function ExtraForm({ offer, item, onSave }: EditorProps<Extra> & { offer: Offer }) {
  const { draft, bind } = useDraft<Partial<Extra>>(
    item ?? { per: offer.kind === "room" ? "person_night" : "stay", tax_rate: offer.tax_rate },
  );
  const { name = "", price_minor = 0, per = "stay" } = draft;
  const perPerson = per.startsWith("person");
  const save = () => onSave({ ...draft, name, price_minor, per, min_age: perPerson ? draft.min_age : undefined });
  return (
    <Form onSubmit={save} submit={t("Save extra")}>
      <div class="owner-fields">
        <TextField label={t("Name")} required maxLength={120} placeholder={t("Breakfast")} {...bind("name")} />
        <MoneyField label={t("Price")} required currency={offer.currency} {...bind("price_minor")} />
        <SelectField
          label={t("Charged")}
          options={Object.entries(basesOf(offer)) as [Extra["per"], string][]}
          {...bind("per")}
        />
        <VatField {...bind("tax_rate")} />
        {perPerson && <NumberField label={t("Free below the age of")} min={1} max={18} {...bind("min_age")} />}
      </div>
      <Checkbox
        label={t("Every booking has it")}
        hint={t("For a city tax or a cleaning fee.")}
        {...bind("mandatory")}
      />
    </Form>
  );
}

export const Extras = ({ offer }: { offer: Offer }) => (
  <ItemList
    noun={nounOf(t("extra|extras"))}
    help={t("What guests can add to a booking, such as breakfast, parking or equipment.")}
    items={offer.extras ?? []}
    max={16}
    footer={<ActionButton onClick={() => copyToAll(offer, "extras")}>{copyLabel(offer)}</ActionButton>}
    describe={({ price_minor, per, mandatory }) =>
      `${money(price_minor, offer.currency)} ${basesOf(offer)[per]}${mandatory ? `, ${t("mandatory")}` : ""}`
    }
    onChange={extras => saveOffer(offer.id, { extras, version: offer.version })}
  >
    {props => <ExtraForm offer={offer} {...props} />}
  </ItemList>
);
