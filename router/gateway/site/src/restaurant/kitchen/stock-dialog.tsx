import { write } from "@/api/client";
import type { Body, Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { NumberField, RadioGroup, useDraft } from "@/ui/fields";
import { UNLIMITED } from "../offers";

type Stock = Body<"post", "/v1/offers/{id}/stock">;

export const stockText = ({ dish, capacity }: Offer) =>
  dish?.daily_stock !== undefined
    ? t("{daily_stock} a day", { daily_stock: dish.daily_stock })
    : capacity === UNLIMITED
      ? t("Unlimited")
      : t("Limited");

/** For a dish, or an ingredient that dishes share. */
export function StockDialog({ offer, onClose }: { offer: Offer; onClose: () => void }) {
  const portions = offer.dish?.daily_stock;
  const { draft, bind } = useDraft<Stock>({
    stock: portions !== undefined ? "daily" : offer.capacity === UNLIMITED ? "unlimited" : "left",
    portions,
  });
  const save = async () => {
    const stock = draft.stock === "unlimited" ? { stock: draft.stock } : draft;
    await write("post", "/v1/offers/{id}/stock", { id: offer.id }, stock);
    onClose();
  };
  return (
    <Dialog title={t("Stock of {name}", { name: offer.name })} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save stock")}>
        <RadioGroup<Stock["stock"]>
          label={t("Limit")}
          options={[
            ["unlimited", t("Unlimited")],
            ["daily", t("A number for each day")],
            ["left", t("A total that runs out")],
          ]}
          {...bind("stock")}
        />
        {draft.stock !== "unlimited" && (
          <NumberField label={t("Portions")} max={1000000} required {...bind("portions")} />
        )}
      </Form>
    </Dialog>
  );
}
