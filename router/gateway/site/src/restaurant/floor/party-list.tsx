import type { Reservation } from "@/api/types";
import { formatClock } from "@/lib/dates";
import { money } from "@/lib/money";
import { Badge, Empty, Table } from "@/ui/page";
import { tablesText, type Party } from "./service";
import { NextStep, SeatsBadge, StageBadge } from "./steps";

interface Props {
  parties: Party[];
  zone: string | undefined;
  onOpen: (party: Party) => void;
}

const Deposit = ({ reservation: { total_minor, due_minor, currency } }: { reservation: Reservation }) => (
  <Badge tone={due_minor ? "warning" : "success"}>
    Deposit {money(total_minor, currency)}
    {due_minor ? `, ${money(due_minor, currency)} unpaid` : ""}
  </Badge>
);

export function PartyList({ parties, zone, onOpen }: Props) {
  if (parties.length === 0) return <Empty>No parties to show.</Empty>;
  return (
    <Table label="Parties">
      <thead>
        <tr>
          <th>Time</th>
          <th>Party</th>
          <th>Table</th>
          <th>Status</th>
          <th>
            <span class="visually-hidden">Next step</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {parties.map(party => (
          <tr key={party.key}>
            <td class="nowrap">{formatClock(party.from, zone)}</td>
            <td class="floor-party">
              <button type="button" class="quiet small" onClick={() => onOpen(party)}>
                {party.name}
                {party.item.people && ` (${party.item.people})`}
              </button>
              {party.hasDeposit && <Deposit reservation={party.reservation} />}
              {party.reservation.note && <small class="user-text">{party.reservation.note}</small>}
            </td>
            <td>
              {tablesText(party) || "–"} <SeatsBadge party={party} />
            </td>
            <td>
              <StageBadge party={party} />
            </td>
            <td class="number">
              <NextStep party={party} small />
            </td>
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
