// The times at which a party can have a table, as buttons.
import type { Schemas } from "@/api/types";
import { formatClock } from "@/lib/dates";
import { t } from "@/lib/i18n";
import "./times.css";

export type TableOption = Schemas["AvailOption"];

export const startOf = (option: TableOption) => Date.parse(option.item.from ?? "");

interface Props {
  options: TableOption[];
  chosen: TableOption | undefined;
  zone: string | undefined;
  onChoose: (from: string) => void;
}

export const TableTimes = ({ options, chosen, zone, onChoose }: Props) => (
  <div class="table-times" role="group" aria-label={t("Free times")}>
    {options.map(({ item: { from = "" } }) => (
      <button key={from} type="button" aria-pressed={from === chosen?.item.from} onClick={() => onChoose(from)}>
        {formatClock(from, zone)}
      </button>
    ))}
  </div>
);

/** The options that begin nearest to a time, in order of time. */
export const nearest = (options: TableOption[], time: string, count: number) =>
  [...options]
    .sort((a, b) => Math.abs(startOf(a) - Date.parse(time)) - Math.abs(startOf(b) - Date.parse(time)))
    .slice(0, count)
    .sort((a, b) => startOf(a) - startOf(b));

export const clockText = (minute: number) =>
  [Math.floor(minute / 60), minute % 60].map(part => String(part).padStart(2, "0")).join(":");
