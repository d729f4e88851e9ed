// Corrects who an order is for, and where it goes.
import { write } from "@/api/client";
import type { Order } from "@/api/types";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField, useDraft } from "@/ui/fields";

export function EditDetails({ order, onClose }: { order: Order; onClose: () => void }) {
  const { draft, bind } = useDraft({
    name: order.contact?.name ?? "",
    telephone: order.contact?.telephone ?? "",
    address: order.address ?? "",
  });
  const save = async () => {
    const { address, ...contact } = draft;
    await write("patch", "/v1/orders/{id}", { id: order.id }, { contact, address: address.trim() || undefined });
    onClose();
  };
  return (
    <Dialog title={t("Edit guest")} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save")}>
        <TextField label={t("Name")} maxLength={120} {...bind("name")} />
        <TextField label={t("Telephone")} type="tel" {...bind("telephone")} />
        {order.address && (
          <TextField
            label={t("Street and number")}
            hint={order.postcode}
            required
            maxLength={300}
            {...bind("address")}
          />
        )}
      </Form>
    </Dialog>
  );
}
