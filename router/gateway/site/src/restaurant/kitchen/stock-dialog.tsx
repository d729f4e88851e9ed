import { write } from "@/api/client";
import type { Body, Offer } from "@/api/types";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { NumberField, RadioGroup, useDraft } from "@/ui/fields";
import { UNLIMITED } from "../offers";

type Stock = Body<"post", "/v1/offers/{id}/stock">;

export const stockText = ({ dish, capacity }: Offer) =>
  dish?.daily_stock !== undefined ? `${dish.daily_stock} a day` : capacity === UNLIMITED ? "Unlimited" : "Limited";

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
    <Dialog title={`Stock of ${offer.name}`} onClose={onClose}>
      <Form onSubmit={save} submit="Save stock">
        <RadioGroup<Stock["stock"]>
          label="Limit"
          options={[
            ["unlimited", "Unlimited"],
            ["daily", "A number for each day"],
            ["left", "A total that runs out"],
          ]}
          {...bind("stock")}
        />
        {draft.stock !== "unlimited" && <NumberField label="Portions" max={1000000} required {...bind("portions")} />}
      </Form>
    </Dialog>
  );
}
