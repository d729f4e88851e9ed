// Ingredients that several dishes share. Each portion of such a dish uses one of the ingredient.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { StockDialog, stockText } from "../kitchen/stock-dialog";
import { UNLIMITED } from "../offers";

export function IngredientsDialog({
  quotas,
  currency,
  onClose,
}: {
  quotas: Offer[];
  currency: string;
  onClose: () => void;
}) {
  const provider = useProvider().id;
  const [stocked, setStocked] = useState<Offer | undefined>(undefined);
  const { draft, change, bind } = useDraft<{ name: string; daily_stock?: number }>({ name: "" });
  const add = async () => {
    const { name, daily_stock } = draft;
    const pool = { bucket_kind: "pool", from: "0", to: "1", capacity: UNLIMITED } as const;
    await write(
      "post",
      "/v1/offers",
      {},
      { provider, kind: "quota", name, price_minor: 0, currency, ...pool, dish: { daily_stock } },
    );
    change({ name: "", daily_stock: undefined });
  };
  return (
    <Dialog title={t("Shared ingredients")} onClose={onClose}>
      <p class="muted">
        {t("Add an ingredient that runs out, such as dough, and then choose it in each dish that uses it.")}
      </p>
      {quotas.map(quota => (
        <div class="row between" key={quota.id}>
          <strong>{quota.name}</strong>
          <button type="button" class="small" onClick={() => setStocked(quota)}>
            <span class="visually-hidden">{t("Stock of {name}:", { name: quota.name })}</span> {stockText(quota)}
          </button>
        </div>
      ))}
      <Form key={quotas.length} onSubmit={add} submit={t("Add ingredient")}>
        <div class="columns">
          <TextField label={t("Ingredient")} maxLength={120} required {...bind("name")} />
          <NumberField label={t("Portions a day")} max={1000000} required {...bind("daily_stock")} />
        </div>
      </Form>
      {stocked && <StockDialog offer={stocked} onClose={() => setStocked(undefined)} />}
    </Dialog>
  );
}
