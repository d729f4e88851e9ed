// Refunds portions of one dish, or strikes them from an unpaid bill. The server works out the amount and its VAT.
import { write } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Order } from "@/api/types";
import { readBill } from "@/desk/money/folio";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { NumberField, SelectField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { lineName } from "../order/lines";

const dishesOf = (order: Order) =>
  order.lines
    .map((line, index) => ({
      line: index + 1,
      name: [lineName(line), ...(line.options ?? [])].join(", "),
      left: line.quantity - (line.refunded ?? 0),
    }))
    .filter(dish => dish.left > 0);

export const isRefundable = (order: Order) =>
  !["placed", "declined", "cancelled", "expired"].includes(order.state) && dishesOf(order).length > 0;

export function RefundDish({ order, onClose }: { order: Order; onClose: () => void }) {
  const dishes = dishesOf(order);
  const { draft, bind } = useDraft<{ line: number; quantity?: number }>({ line: dishes[0]?.line ?? 1, quantity: 1 });
  const dish = dishes.find(({ line }) => line === draft.line);
  const { data } = useQuery(() => readBill(order.id, order.provider), [order.id]);
  const payment = data?.payments.findLast(one => !one.step && one.captured_minor > one.refunded_minor);
  const refund = async () => {
    if (!payment) return;
    await write("post", "/v1/payments/{id}/refund", { id: payment.id }, draft);
    toast(payment.way === "desk" ? t("The bill shows how much to hand back.") : t("The refund is on its way."));
    onClose();
  };
  const strike = async () => {
    await write("post", "/v1/orders/{id}/strike", { id: order.id }, draft);
    onClose();
  };
  const fields = (
    <>
      <SelectField<number> label={t("Dish")} options={dishes.map(({ line, name }) => [line, name])} {...bind("line")} />
      <NumberField label={t("Portions")} min={1} max={dish?.left} required {...bind("quantity")} />
    </>
  );
  if (order.due_minor)
    return (
      <Dialog title={t("Strike a dish")} onClose={onClose}>
        <Form
          onSubmit={strike}
          submit={t("Strike {quantity} × {name}", { quantity: draft.quantity ?? 1, name: dish?.name })}
          danger
          disabled={!dish}
        >
          {fields}
          <p>{t("This cannot be undone.")}</p>
        </Form>
      </Dialog>
    );
  return (
    <Dialog title={t("Refund a dish")} onClose={onClose}>
      <Form
        onSubmit={refund}
        submit={t("Refund {quantity} × {name}", { quantity: draft.quantity ?? 1, name: dish?.name })}
        danger
        disabled={!payment || !dish}
      >
        {fields}
        <p>
          {t(
            "The guest gets back what they paid for it after any discount, with a refund receipt. This cannot be undone.",
          )}
        </p>
        {data && !payment && (
          <p class="notice warning">
            {t("An earlier refund is not finished, or nothing is left to refund. See the bill.")}
          </p>
        )}
      </Form>
    </Dialog>
  );
}
