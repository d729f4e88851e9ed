import { t } from "@/lib/i18n";

interface Props {
  name: string;
  value: number;
  min?: number;
  onStep: (step: number) => void;
}

export const Stepper = ({ name, value, min = 0, onStep }: Props) => (
  <span class="menu-stepper">
    <button
      type="button"
      aria-label={t("One less: {name}", { name })}
      disabled={value <= min}
      onClick={() => onStep(-1)}
    >
      −
    </button>
    <span>{value}</span>
    <button type="button" aria-label={t("One more: {name}", { name })} onClick={() => onStep(1)}>
      +
    </button>
  </span>
);
