// A desk payment that has the wrong method, or was never received.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, RadioGroup } from "@/ui/fields";
import { methodName, type Payment } from "./methods";

const tenders = ["cash", "terminal", "transfer"] as const;
type Truth = (typeof tenders)[number] | "none";

export function Mistake({
  payment,
  amount,
  hasPayers,
  onClose,
}: {
  payment: Payment;
  amount: string;
  hasPayers: boolean;
  onClose: () => void;
}) {
  const { id, tender = "cash", moved_from, refunded_minor, moved_minor = 0 } = payment;
  const [truth, setTruth] = useState<Truth>("none");
  const [withRefunds, setWithRefunds] = useState(false);
  const isEntered = hasPayers && !moved_from;
  const save = async () => {
    if (truth === "none")
      await write("post", "/v1/payments/{id}/reverse", { id }, { with_refunds: isEntered ? withRefunds : undefined });
    else await write("post", "/v1/payments/{id}/correct", { id }, { tender: truth });
    onClose();
  };
  return (
    <Dialog title={t("Take back the payment of {amount}?", { amount })} onClose={onClose}>
      <Form
        onSubmit={save}
        submit={truth === "none" ? t("Take it back") : t("Correct the method")}
        danger={truth === "none"}
      >
        {isEntered && tender !== "imported" && (
          <RadioGroup<Truth>
            label={t("How was it really paid?")}
            options={[
              ["none", t("Not at all")],
              ...tenders
                .filter(one => one !== tender)
                .map(one => [one, methodName({ way: "desk", tender: one })] as const),
            ]}
            value={truth}
            onChange={setTruth}
          />
        )}
        {truth === "none" && (
          <p>
            {moved_from
              ? t("The money goes back to the booking that it came from.")
              : t("Do this only if you never received the money. The amount is then due again.")}
          </p>
        )}
        {truth === "none" && isEntered && refunded_minor > moved_minor && (
          <Checkbox
            label={t("Its refunds were never handed back either")}
            value={withRefunds}
            onChange={setWithRefunds}
          />
        )}
      </Form>
    </Dialog>
  );
}
