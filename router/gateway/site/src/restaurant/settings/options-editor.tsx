// The questions that a guest answers for a dish, such as its size and extras.
import { useState } from "preact/hooks";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Checkbox, MoneyField, NumberField, TextField } from "@/ui/fields";
import { allergenText } from "../menu/allergens";
import { AllergenField } from "./allergen-field";
import { replaced, without } from "./rows";

type Option = Schemas["OfferOption"];
type Choice = Schemas["OfferChoice"];

interface RowProps<Row> {
  row: Row;
  number: number;
  currency: string;
  onChange: (changes: Partial<Row>) => void;
  onRemove?: () => void;
}

function ChoiceRow({ row, number, currency, onChange, onRemove }: RowProps<Choice>) {
  const [open, setOpen] = useState(false);
  return (
    <div class="editor-row" role="group" aria-label={t("Choice {number}", { number })}>
      <TextField label={t("Choice")} maxLength={120} required value={row.name} onChange={name => onChange({ name })} />
      <MoneyField
        label={t("Surcharge")}
        currency={currency}
        value={row.price_minor}
        onChange={price_minor => onChange({ price_minor })}
      />
      <Checkbox label={t("Unavailable")} value={row.gone} onChange={gone => onChange({ gone })} />
      <button type="button" class="quiet" disabled={!onRemove} onClick={onRemove}>
        {t("Remove choice")}
      </button>
      <details onToggle={event => setOpen(event.currentTarget.open)}>
        <summary>{allergenText(row)}</summary>
        {open && (
          <AllergenField
            label={t("Allergens that this choice adds")}
            value={row.allergens}
            onChange={allergens => onChange({ allergens })}
          />
        )}
      </details>
    </div>
  );
}

function OptionCard({ row, number, currency, onChange, onRemove }: RowProps<Option>) {
  const { choices } = row;
  return (
    <fieldset class="editor-option">
      <legend>{t("Option {number}", { number })}</legend>
      <div class="editor-row">
        <TextField
          label={t("Question")}
          placeholder={t("Size")}
          maxLength={120}
          required
          value={row.name}
          onChange={name => onChange({ name })}
        />
        <NumberField label={t("Choose at least")} max={16} value={row.least} onChange={least => onChange({ least })} />
        <NumberField
          label={t("Choose at most")}
          min={1}
          max={16}
          value={row.most}
          onChange={most => onChange({ most })}
        />
      </div>
      {choices.map((choice, index) => (
        <ChoiceRow
          key={index}
          row={choice}
          number={index + 1}
          currency={currency}
          onChange={changes => onChange({ choices: replaced(choices, index, changes) })}
          onRemove={choices.length > 1 ? () => onChange({ choices: without(choices, index) }) : undefined}
        />
      ))}
      <div class="row">
        <button
          type="button"
          disabled={choices.length >= 24}
          onClick={() => onChange({ choices: [...choices, { name: "" }] })}
        >
          {t("Add choice")}
        </button>
        <button type="button" class="quiet" onClick={onRemove}>
          {t("Remove option")}
        </button>
      </div>
    </fieldset>
  );
}

interface Props {
  currency: string;
  value: Option[];
  onChange: (options: Option[]) => void;
}

export const OptionsEditor = ({ currency, value, onChange }: Props) => (
  <>
    {value.map((option, index) => (
      <OptionCard
        key={index}
        row={option}
        number={index + 1}
        currency={currency}
        onChange={changes => onChange(replaced(value, index, changes))}
        onRemove={() => onChange(without(value, index))}
      />
    ))}
    <div class="row">
      <button
        type="button"
        disabled={value.length >= 12}
        onClick={() => onChange([...value, { name: "", least: 1, most: 1, choices: [{ name: "" }] }])}
      >
        {t("Add option")}
      </button>
      <small>{t("Such as a size, a side dish or extras.")}</small>
    </div>
  </>
);
