// Tables as CSV files, with the columns that people see and amounts in whole units of their currency. The server's CSV of
// a list has one page of raw records, with ids in place of names, so only the reports are downloaded from it.
import { isRefusal, write } from "@/api/client";
import { clockOf, dayOf } from "@/lib/dates";
import { download } from "@/lib/download";
import { t } from "@/lib/i18n";
import { amountText } from "@/lib/money";
import { ActionButton } from "@/ui/action";

type Cell = string | number | undefined;
export type CsvColumn<Row> = [title: string, cell: (row: Row) => Cell];

/** A spreadsheet would run a guest's name as a formula if it began like one, also in full width. */
function csvCell(cell: Cell): string {
  const text = String(cell ?? "");
  if (/^(-?\d+(\.\d+)?)?$/.test(text)) return text;
  return `"${/^([\t\r\n]|\s*[=+@\uFF1D\uFF0B\uFF0D\uFF20-])/.test(text) ? "'" : ""}${text.replaceAll('"', '""')}"`;
}

export function csvFile<Row>(columns: CsvColumn<Row>[], rows: Row[]): Blob {
  const lines = [columns.map(([title]) => title), ...rows.map(row => columns.map(([, cell]) => cell(row)))];
  const text = lines.map(line => `${line.map(csvCell).join(",")}\r\n`).join("");
  return new Blob(["\uFEFF", text], { type: "text/csv" }); // the mark tells Excel that it is UTF-8
}

export function saveCsv<Row>(name: string, columns: CsvColumn<Row>[], rows: Row[]) {
  download(csvFile(columns, rows), `${name}.csv`);
}

/** For a list with guests' data, whose export the owner sees in the privacy log. */
export async function saveGuestCsv<Row>(provider: string, name: string, columns: CsvColumn<Row>[], rows: Row[]) {
  await write("post", "/v1/personal-data/{about}/exports", { about: provider }, { rows: rows.length }).catch(
    (error: unknown) => {
      if (!isRefusal(error, "UPGRADE_PENDING")) throw error;
    },
  );
  saveCsv(name, columns, rows);
}

export const csvAmount = (minor: number | undefined, currency: string) =>
  minor === undefined ? undefined : amountText(minor, currency);

/** A time on the provider's clocks. A day stays as it is. */
export const csvMoment = (value: string | undefined, zone?: string) =>
  value?.includes("T") ? `${dayOf(value, zone)} ${clockOf(value, zone)}` : value;

export const ExportButton = ({ onClick }: { onClick: () => unknown }) => (
  <ActionButton onClick={onClick}>{t("Export CSV")}</ActionButton>
);
