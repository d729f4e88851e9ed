// Who owes each line of a bill, and what is left to pay of it.
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Table } from "@/ui/page";

export type BillLine = Schemas["BillLine"];

export type Payer = Schemas["BillPayer"];

export const payerName = ({ name }: Payer) => name ?? t("Guest");

export const lineText = ({ quantity, name, tip }: BillLine) => (tip ? t("Tip") : `${quantity} × ${name}`);

export const BillLines = ({ lines, currency }: { lines: BillLine[]; currency: string }) => (
  <Table label={t("Who pays what")}>
    <thead>
      <tr>
        <th>{t("Who pays what")}</th>
        <th class="number">{t("Due")}</th>
      </tr>
    </thead>
    <tbody>
      {lines.map(line => (
        <tr key={line.number}>
          <td class="user-text">
            {lineText(line)}
            <div class="muted">{`${line.payer ?? t("Guest")} · ${money(line.amount_minor, currency)}`}</div>
          </td>
          <td class="number">{money(line.due_minor, currency)}</td>
        </tr>
      ))}
    </tbody>
  </Table>
);
