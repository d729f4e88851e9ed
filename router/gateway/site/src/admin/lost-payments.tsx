// Card payments that Stripe has and a restore has lost. Each is an abandoned task with the payment's id.
import { useState } from "preact/hooks";
import { readAll, write } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { readBookings } from "@/desk/shared/bookings";
import { Section } from "@/owner/parts/section";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";

type Task = Schemas["Task"];

const MATCHES_MAX = 50;

export const isLostPayment = ({ kind, dead, data }: Task) => kind === "payment" && Boolean(dead && data);

function Enter({ task: { id, provider }, onClose }: { task: Task; onClose: () => void }) {
  const { draft, bind } = useDraft({ reference: "" });
  const enter = async () => {
    const find = draft.reference.trim().toUpperCase();
    const [booking, other] = (await readBookings(provider, { find }, MATCHES_MAX)).filter(
      ({ reference }) => reference === find,
    );
    if (!booking || other) throw new InputError(`${other ? "More than one" : "No"} booking has this reference.`);
    await write("post", "/v1/payments", {}, { id, about: booking.id, provider, way: "card" });
    toast(`The payment is entered for ${booking.name}.`);
    onClose();
  };
  return (
    <Dialog title="Enter on a booking" onClose={onClose}>
      <Form onSubmit={enter} submit="Enter the payment">
        <TextField
          label="Booking reference"
          hint="Book again for the guest first. The card is not charged twice."
          required
          {...bind("reference")}
        />
      </Form>
    </Dialog>
  );
}

export function LostPaymentActions({ task }: { task: Task }) {
  const [entering, setEntering] = useState(false);
  const refund = async () => {
    const text = "The whole amount goes back to the card.";
    if (!(await confirm({ title: "Refund this payment?", text, button: "Refund it", danger: true }))) return;
    await write("post", "/v1/tasks/{id}/retry", { id: task.id }, {});
    toast("The refund is on its way.");
  };
  return (
    <>
      {task.provider !== task.id && (
        <button type="button" class="small" onClick={() => setEntering(true)}>
          Enter on a booking
        </button>
      )}
      <ActionButton class="small danger" onClick={refund}>
        Refund
      </ActionButton>
      {entering && <Enter task={task} onClose={() => setEntering(false)} />}
    </>
  );
}

export function LostPayments({ provider }: { provider: string }) {
  const load = () => readAll("/v1/tasks", { provider, dead: true }, page => page.tasks);
  const tasks = useQuery(load, [provider]).data?.filter(isLostPayment);
  if (!tasks?.length) return null;
  return (
    <Section title="Lost card payments">
      {tasks.map(task => (
        <div class="notice warning row" key={task.id}>
          <span>{task.error}</span>
          <LostPaymentActions task={task} />
        </div>
      ))}
    </Section>
  );
}
