import { formatClock } from "@/lib/dates";
import { Empty, Table } from "@/ui/page";
import { tablesText, type Party } from "./service";
import { NextStep, SeatsBadge, StageBadge } from "./steps";

interface Props {
  parties: Party[];
  zone: string | undefined;
  onOpen: (party: Party) => void;
}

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
