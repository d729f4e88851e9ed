import { useSeesMoney } from "@/api/role";
import type { Reservation } from "@/api/types";
import { formatClock } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Badge, Empty, Table } from "@/ui/page";
import { tablesText, type Party } from "./service";
import { NextStep, OrderLink, SeatsBadge, StageBadge } from "./steps";

interface Props {
  parties: Party[];
  hasMenu: boolean;
  zone: string | undefined;
  onOpen: (party: Party) => void;
}

const Deposit = ({ reservation: { total_minor, fee_minor, due_minor, currency } }: { reservation: Reservation }) => (
  <Badge tone={due_minor ? "warning" : "success"}>
    {t("Deposit {amount}", { amount: money(total_minor, currency) })}
    {fee_minor ? ` + ${t("Fee")} ${money(fee_minor, currency)}` : ""}
    {due_minor ? `, ${t("{amount} unpaid", { amount: money(due_minor, currency) })}` : ""}
  </Badge>
);

export function PartyList({ parties, hasMenu, zone, onOpen }: Props) {
  const seesMoney = useSeesMoney();
  if (parties.length === 0) return <Empty>{t("No parties to show.")}</Empty>;
  return (
    <Table wraps label={t("Parties")}>
      <thead>
        <tr>
          <th>{t("Time")}</th>
          <th>{t("Party")}</th>
          <th>{t("Table")}</th>
          <th>{t("Status")}</th>
          <th>
            <span class="visually-hidden">{t("Next step")}</span>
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
              {seesMoney && party.hasDeposit && <Deposit reservation={party.reservation} />}
              {party.reservation.note && <small class="user-text">{party.reservation.note}</small>}
            </td>
            <td data-label={t("Table")}>
              {tablesText(party) || "–"} <SeatsBadge party={party} />
            </td>
            <td>
              <StageBadge party={party} />
            </td>
            <td class="number">
              {hasMenu && <OrderLink party={party} small />} <NextStep party={party} small />
            </td>
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
