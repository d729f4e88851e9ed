import { t } from "@/lib/i18n";
import { Checkbox } from "@/ui/fields";
import { AllergenChecks, type Allergen } from "../menu/allergens";

interface Props {
  label: string;
  /** Empty: none. Absent: not stated. */
  value: Allergen[] | undefined;
  onChange: (value: Allergen[] | undefined) => void;
}

/** "None" is a statement of its own, so that unticking the last allergen does not make it. */
export const AllergenField = ({ label, value, onChange }: Props) => (
  <div>
    <AllergenChecks label={label} value={value ?? []} onChange={next => onChange(next.length > 0 ? next : undefined)} />
    <Checkbox
      label={t("None of these")}
      hint={value ? undefined : t('Until you tick something, guests read "Allergens not stated".')}
      value={value?.length === 0}
      onChange={none => onChange(none ? [] : undefined)}
    />
  </div>
);
