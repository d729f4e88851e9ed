import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Checkbox } from "@/ui/fields";
import "./allergens.css";

export type Allergen = NonNullable<Schemas["MenuDish"]["allergens"]>[number];

export const allergenNames = (): Record<Allergen, string> => ({
  celery: t("celery"),
  gluten: t("gluten"),
  crustaceans: t("crustaceans"),
  eggs: t("eggs"),
  fish: t("fish"),
  lupin: t("lupin"),
  milk: t("milk"),
  molluscs: t("molluscs"),
  mustard: t("mustard"),
  nuts: t("nuts"),
  peanuts: t("peanuts"),
  sesame: t("sesame"),
  soya: t("soya"),
  sulphites: t("sulphites"),
});

export const isAllergen = (word: string): word is Allergen => Object.hasOwn(allergenNames(), word);

/** "None" and "not stated" must never look alike. */
export function allergenText(of: { allergens?: Allergen[]; allergens_incomplete?: boolean }): string {
  if (!of.allergens || (of.allergens.length === 0 && of.allergens_incomplete)) return t("Allergens not stated");
  if (of.allergens.length === 0) return t("No allergens");
  const names = allergenNames();
  const list = of.allergens.map(allergen => names[allergen]).join(", ");
  return of.allergens_incomplete ? t("Contains {list}, and maybe more", { list }) : t("Contains {list}", { list });
}

interface Props {
  label: string;
  value: Allergen[];
  onChange: (value: Allergen[]) => void;
}

export function AllergenChecks({ label, value, onChange }: Props) {
  const names = allergenNames();
  const toggle = (allergen: Allergen, on: boolean) =>
    onChange(on ? [...value, allergen] : value.filter(other => other !== allergen));
  return (
    <fieldset>
      <legend>{label}</legend>
      <div class="allergen-checks">
        {Object.keys(names)
          .filter(isAllergen)
          .map(allergen => (
            <Checkbox
              key={allergen}
              label={names[allergen]}
              value={value.includes(allergen)}
              onChange={on => toggle(allergen, on)}
            />
          ))}
      </div>
    </fieldset>
  );
}
