import { useState } from "preact/hooks";
import { staffUrl, useProvider } from "@/api/provider";
import { formatClock } from "@/lib/dates";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Badge } from "@/ui/page";
import { AssignTables, ChangeParty } from "./move-party";
import { tablesText, type Party, type Service } from "./service";
import { attend, decide, NextStep, SeatsBadge, StageBadge } from "./steps";

export function PartyDialog({ party, service, onClose }: { party: Party; service: Service; onClose: () => void }) {
  const provider = useProvider();
  const [editing, setEditing] = useState<"tables" | "booking" | undefined>(undefined);
  const { name, stage, reservation } = party;
  const { contact, note, due_minor, currency } = reservation;
  const isActive = stage === "confirmed" || stage === "checked_in";
  const noShow = async () => {
    const text = "The table becomes free at once. If the booking has a no-show fee, the guest owes it.";
    if (!(await confirm({ title: `${name} did not come?`, text, button: "Mark as no-show", danger: true }))) return;
    await attend(party, "no-show", "no-show");
    onClose();
  };
  const decline = async () => {
    if (await confirm({ title: `Decline the request of ${name}?`, button: "Decline the request", danger: true }))
      await decide(party, "decline");
  };
  const toggle = (part: typeof editing, text: string) => (
    <button
      type="button"
      aria-expanded={editing === part}
      onClick={() => setEditing(editing === part ? undefined : part)}
    >
      {text}
    </button>
  );
  const facts = [
    `${formatClock(party.from, provider.zone)} to ${formatClock(party.to, provider.zone)}`,
    party.item.people && `party of ${party.item.people}`,
    tablesText(party) && `table ${tablesText(party)}`,
  ];
  return (
    <Dialog title={name} onClose={onClose}>
      <p class="row">
        <StageBadge party={party} />
        <strong>{facts.filter(Boolean).join(" · ")}</strong>
        <SeatsBadge party={party} />
        {due_minor ? <Badge tone="warning">{money(due_minor, currency)} due</Badge> : null}
      </p>
      {contact?.telephone && <a href={`tel:${contact.telephone}`}>{contact.telephone}</a>}
      {note && <p class="notice warning user-text">{note}</p>}
      <div class="row">
        <NextStep party={party} onDone={onClose} />
        {isActive && party.assignment && toggle("tables", "Move or join tables")}
        {isActive && toggle("booking", "Change time or size")}
        {stage === "confirmed" && (
          <ActionButton class="danger" onClick={noShow}>
            No-show
          </ActionButton>
        )}
        {stage === "requested" && (
          <ActionButton class="danger" onClick={decline}>
            Decline
          </ActionButton>
        )}
      </div>
      {editing === "tables" && <AssignTables party={party} service={service} onDone={onClose} />}
      {editing === "booking" && <ChangeParty party={party} service={service} onDone={onClose} />}
      <a href={staffUrl(provider, `/bookings/${reservation.id}`)}>
        Open booking {reservation.reference} to cancel it or take a payment
      </a>
    </Dialog>
  );
}
