// The field for a promotion code, for bookings and orders.
import { useState } from "preact/hooks";
import { t } from "@/lib/i18n";
import { TextField } from "@/ui/fields";
import "./checkout.css";

/** It is inside the checkout's form, so Enter must apply the code and not book. */
export function CodeField({ code, onApply }: { code: string; onApply: (code: string) => void }) {
  const [typed, setTyped] = useState(code);
  const apply = () => onApply(typed.trim());
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    apply();
  };
  const [openAtFirst] = useState(code !== "");
  return (
    <details open={openAtFirst || undefined}>
      <summary>{t("I have a promotion code")}</summary>
      <div class="checkout-code" onKeyDown={onKeyDown}>
        <TextField label={t("Promotion code")} hideLabel maxLength={24} value={typed} onChange={setTyped} />
        <button type="button" onClick={apply}>
          {t("Apply")}
        </button>
      </div>
    </details>
  );
}
