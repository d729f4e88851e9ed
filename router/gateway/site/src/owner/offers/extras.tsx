import type { Offer, Schemas } from "@/api/types";
import { percent } from "@/desk/money/methods";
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
  const { draft, bind, change } = useDraft<Partial<Extra>>(
    item ?? { per: offer.kind === "room" ? "person_night" : "stay", tax_rate: offer.tax_rate },
  );
  const { name = "", price_minor = 0, per = "stay" } = draft;
  const perPerson = per.startsWith("person");
  const isNightlyTax = draft.city_tax && per.endsWith("night");
  const rate = isNightlyTax && per === "night" ? draft.rule?.rate : undefined;
  const max_nights = isNightlyTax ? draft.rule?.max_nights : undefined;
  const rule = rate || max_nights ? { rate, max_nights } : undefined;
  const save = () => onSave({ ...draft, name, price_minor, per, rule, min_age: perPerson ? draft.min_age : undefined });
  const setRate = (percent?: number) =>
    change({ per: percent ? "night" : per, rule: { ...draft.rule, rate: percent && Math.round(percent * 100) } });
  return (
    <Form onSubmit={save} submit={t("Save extra")}>
      <div class="owner-fields">
        <TextField
          label={t("Name")}
          required
          maxLength={120}
          placeholder={offer.kind === "room" ? t("Breakfast") : undefined}
          {...bind("name")}
        />
        <MoneyField label={t("Price")} required={!rate} currency={offer.currency} {...bind("price_minor")} />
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
        hint={
          offer.kind === "room" ? t("For a city tax or a cleaning fee.") : t("For a fee that guests cannot decline.")
        }
        {...bind("mandatory")}
      />
      {offer.kind === "room" && (
        <Checkbox
          label={t("It is a city tax")}
          hint={t("It is owed only for nights that are slept, and the desk can exempt guests.")}
          value={draft.city_tax}
          onChange={city_tax =>
            change(city_tax && !item ? { city_tax, mandatory: true, tax_rate: undefined } : { city_tax })
          }
        />
      )}
      {isNightlyTax && (
        <div class="owner-fields">
          <NumberField
            label={t("Percentage of the net room rate")}
            hint={t("In place of a fixed amount, or on top of it.")}
            max={100}
            step={0.01}
            value={rate && rate / 100}
            onChange={setRate}
          />
          <NumberField
            label={t("Most nights that are taxed")}
            min={1}
            max={366}
            value={max_nights}
            onChange={nights => change({ rule: { ...draft.rule, max_nights: nights } })}
          />
        </div>
      )}
    </Form>
  );
}

function helpOf({ kind }: Offer): string {
  if (kind === "room") return t("What is added to a stay, such as breakfast, parking or city tax.");
  if (kind === "sport") return t("What players can add to a booking, such as rackets or floodlights.");
  if (kind === "table") return t("What guests can add to a booking, such as a cake or flowers.");
  return t("What guests can add to a booking, such as sound equipment or lighting.");
}

export const Extras = ({ offer }: { offer: Offer }) => (
  <ItemList
    noun={nounOf(t("extra|extras"))}
    help={helpOf(offer)}
    items={offer.extras ?? []}
    max={16}
    footer={<ActionButton onClick={() => copyToAll(offer, "extras")}>{copyLabel(offer)}</ActionButton>}
    describe={({ price_minor, per, mandatory, rule }) =>
      `${[(price_minor > 0 || !rule?.rate) && money(price_minor, offer.currency), rule?.rate && percent(rule.rate)].filter(Boolean).join(" + ")} ${basesOf(offer)[per]}${mandatory ? `, ${t("mandatory")}` : ""}`
    }
    onChange={extras => saveOffer(offer.id, { extras, version: offer.version })}
  >
    {props => <ExtraForm offer={offer} {...props} />}
  </ItemList>
);
