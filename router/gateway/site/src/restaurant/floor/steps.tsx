// What the host does with a party: seat it, finish it, answer its request.
import { isRefusal, read, write } from "@/api/client";
import { addMinutes } from "@/lib/dates";
import { money } from "@/lib/money";
import { useNow } from "@/lib/timers";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Badge } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { stageLooks, type Party } from "./service";

const LATE_MS = 15 * 60_000;
const ASK_EARLY_MINUTES = 180; // earlier than that, the host may have picked the wrong party

export async function attend(party: Party, step: "check-in" | "check-out" | "no-show", done: string) {
  const { id, version } = party.reservation;
  const after = await write("post", `/v1/reservations/{id}/${step}`, { id }, { version });
  const undo = () => write("post", "/v1/reservations/{id}/undo", { id }, { version: after.version });
  toast(`${party.name}: ${done}`, { undo });
}

function moveTo({ reservation, item }: Party, from: string, to: string, version: number) {
  const items = reservation.items.map(one => (one === item ? { ...item, from, to } : one));
  const request = { items, version, expected_total_minor: reservation.total_minor };
  return write("post", "/v1/reservations/{id}/move", { id: reservation.id }, request);
}

/** A check-in takes no table before the booked time, so an early party's booking first moves to the present slot. */
async function seat(party: Party) {
  const { id, version } = party.reservation;
  const earlyMinutes = (Date.parse(party.from) - Date.now()) / 60_000;
  if (earlyMinutes <= 0) return attend(party, "check-in", "seated");
  const far = earlyMinutes > ASK_EARLY_MINUTES;
  const text = "The booking is for a later time. It will be moved to now.";
  if (far && !(await confirm({ title: `Seat ${party.name} now?`, text, button: "Seat now" }))) return;
  const { slot_minutes = 60 } = await read("/v1/offers/{id}", { id: party.item.offer });
  const shift = -Math.ceil(earlyMinutes / slot_minutes) * slot_minutes;
  const moved = await moveTo(party, addMinutes(party.from, shift), addMinutes(party.to, shift), version).catch(
    (error: unknown) => {
      if (!isRefusal(error, "SOLD_OUT")) throw error;
      throw new InputError(
        `${party.name} is early, and no table of that size is free yet. Finish a party, or choose another size of table.`,
      );
    },
  );
  const seated = await write("post", "/v1/reservations/{id}/check-in", { id }, { version: moved.version });
  const undo = async () => {
    const undone = await write("post", "/v1/reservations/{id}/undo", { id }, { version: seated.version });
    await moveTo(party, party.from, party.to, undone.version);
  };
  const tables = seated.assignments?.at(-1)?.units.join(" + ");
  toast(`${party.name}: seated early${tables ? `, at table ${tables}` : ""}`, { undo });
}

export const decide = ({ reservation: { id, version } }: Party, decision: "approve" | "decline") =>
  write("post", "/v1/reservations/{id}/decide", { id }, { decision, version });

async function finish(party: Party) {
  const { due_minor, currency } = party.reservation;
  const title = `${party.name} still owes ${money(due_minor ?? 0, currency)}`;
  if (!due_minor || (await confirm({ title, button: "Finish anyway" }))) await attend(party, "check-out", "finished");
}

/** The usual next step. Its version makes a second press fail instead of taking the step after it. */
export function NextStep({ party, small, onDone }: { party: Party; small?: boolean; onDone?: () => void }) {
  const steps: Partial<Record<Party["stage"], [string, () => Promise<unknown>]>> = {
    requested: ["Approve", () => decide(party, "approve")],
    confirmed: ["Seat", () => seat(party)],
    no_show: ["Seat", () => seat(party)],
    checked_in: ["Finish", () => finish(party)],
  };
  const step = steps[party.stage];
  if (!step) return null;
  const [text, run] = step;
  return (
    <ActionButton
      class={small ? "small" : "primary"}
      label={`${text} ${party.name}`}
      onClick={() => run().then(onDone)}
    >
      {text}
    </ActionButton>
  );
}

export function StageBadge({ party: { stage, from, to } }: { party: Party }) {
  const now = useNow(30_000);
  if (stage === "confirmed" && now > Date.parse(from) + LATE_MS) return <Badge tone="danger">Late</Badge>;
  if (stage === "checked_in" && now > Date.parse(to)) return <Badge tone="warning">Over time</Badge>;
  const [text, tone] = stageLooks[stage] ?? [stage];
  return <Badge tone={tone}>{text}</Badge>;
}
