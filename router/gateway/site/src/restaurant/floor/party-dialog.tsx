import { useState } from "preact/hooks";
import { staffUrl, useProvider } from "@/api/provider";
import { formatClock } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Badge } from "@/ui/page";
import { AssignTables, ChangeParty } from "./move-party";
import { tablesText, type Party, type Service } from "./service";
import { attend, decide, NextStep, OrderLink, SeatsBadge, StageBadge } from "./steps";

export function PartyDialog({ party, service, onClose }: { party: Party; service: Service; onClose: () => void }) {
  const provider = useProvider();
  const [editing, setEditing] = useState<"tables" | "booking" | undefined>(undefined);
  const { name, stage, reservation } = party;
  const { contact, note, due_minor, currency } = reservation;
  const isActive = stage === "confirmed" || stage === "checked_in";
  const noShow = async () => {
    const text = t("The table becomes free at once. If the booking has a no-show fee, the guest owes it.");
    if (
      !(await confirm({ title: t("{name} did not come?", { name }), text, button: t("Mark as no-show"), danger: true }))
    )
      return;
    await attend(party, "no-show", t("no-show"));
    onClose();
  };
  const decline = async () => {
    if (
      await confirm({
        title: t("Decline the request of {name}?", { name }),
        button: t("Decline the request"),
        danger: true,
      })
    )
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
    t("{time} to {otherTime}", {
      time: formatClock(party.from, provider.zone),
      otherTime: formatClock(party.to, provider.zone),
    }),
    party.item.people && t("party of {count}", { count: party.item.people }),
    tablesText(party) && t("table {table}", { table: tablesText(party) }),
  ];
  return (
    <Dialog title={name} onClose={onClose}>
      <p class="row">
        <StageBadge party={party} />
        <strong>{facts.filter(Boolean).join(" · ")}</strong>
        <SeatsBadge party={party} />
        {due_minor ? <Badge tone="warning">{t("{amount} due", { amount: money(due_minor, currency) })}</Badge> : null}
      </p>
      {contact?.telephone && <a href={`tel:${contact.telephone}`}>{contact.telephone}</a>}
      {note && <p class="notice warning user-text">{note}</p>}
      <div class="row">
        <NextStep party={party} onDone={onClose} />
        {service.hasMenu && <OrderLink party={party} />}
        {isActive && party.assignment && toggle("tables", t("Move or join tables"))}
        {isActive && toggle("booking", t("Change time or size"))}
        {stage === "confirmed" && Date.parse(party.from) <= Date.now() && (
          <ActionButton class="danger" onClick={noShow}>
            {t("No-show")}
          </ActionButton>
        )}
        {stage === "requested" && (
          <ActionButton class="danger" onClick={decline}>
            {t("Decline")}
          </ActionButton>
        )}
      </div>
      {editing === "tables" && <AssignTables party={party} service={service} onDone={onClose} />}
      {editing === "booking" && <ChangeParty party={party} service={service} onDone={onClose} />}
      <a href={staffUrl(provider, `/bookings/${reservation.id}`)}>
        {t("Open booking {reference}", { reference: reservation.reference })}
      </a>
    </Dialog>
  );
}
