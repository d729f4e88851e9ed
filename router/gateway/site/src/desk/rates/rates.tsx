// Prices and restrictions by date: a row for each room type, a column for each day.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer, Schemas } from "@/api/types";
import { addDays, formatAs, formatShortDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { localAmountText } from "@/lib/money";
import { periodNoun } from "@/owner/parts/words";
import { Linked } from "@/ui/linked";
import { Empty, Loaded, Page, Table } from "@/ui/page";
import { DayPicker, isWeekend, useDay } from "../shared/days";
import { csvAmount, ExportButton, saveCsv } from "../shared/export";
import { stepMinutes, useOffers } from "../shared/offers";
import { SetDays, type Range } from "./set-days";
import "./rates.css";

const DAYS = 14;

type Cell = Schemas["OfferDayRow"] & { offer: Offer; free?: number; onSale: boolean };

async function readCells(offer: Offer, first: string): Promise<Cell[]> {
  const end = addDays(first, DAYS);
  const nightly = offer.bucket_kind === "night";
  const from = offer.from && offer.from > first ? offer.from : first;
  const to = offer.to && offer.to < end ? offer.to : end;
  const [{ days }, counts] = await Promise.all([
    read("/v1/offers/{id}/days", { id: offer.id, first_day: first, last_day: addDays(end, -1) }),
    nightly && from < to ? read("/v1/offers/{offer}/availability", { offer: offer.id, from, to }) : undefined,
  ]);
  return days.map(day => {
    const row = counts?.rows.find(({ at }) => at === day.effective.day);
    return { ...day, offer, free: row?.free, onSale: !nightly || row !== undefined };
  });
}

function restrictionsOf({ effective, offer }: Cell): string[] {
  const { closed, closed_to_arrival, min_stay = 1, max_stay, min_notice_minutes = 0, max_notice_days } = effective;
  const hours = Math.round(min_notice_minutes / 6) / 10;
  if (closed) return [t("Closed")];
  return [
    closed_to_arrival && (offer.kind === "room" ? t("No arrival") : t("No start")),
    min_stay > 1 && t("Min {min_stay}", { min_stay }),
    max_stay && t("Max {max_stay}", { max_stay }),
    hours > 0 && t("{hours} h notice", { hours }),
    max_notice_days !== undefined && t("≤ {days} d ahead", { days: max_notice_days }),
  ].filter(text => typeof text === "string");
}

/** The arrow keys go from cell to cell. */
function followArrows(event: KeyboardEvent) {
  const step = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[event.key];
  const cell = event.target instanceof Element ? event.target.closest("td") : null;
  const row = cell?.closest("tr");
  if (!step || !cell || !row) return;
  event.preventDefault();
  const [across = 0, down = 0] = step;
  row.closest("table")?.rows[row.rowIndex + down]?.cells[cell.cellIndex + across]?.querySelector("button")?.focus();
}

function Grid({ rows, onChoose }: { rows: Cell[][]; onChoose: (range: Range) => void }) {
  const [drag, setDrag] = useState<{ start: Cell; end: Cell } | undefined>(undefined);
  const offers = rows.flatMap(cells => cells[0]?.offer.id ?? []);
  const rangeOf = (start: Cell, end: Cell): Range => {
    const [first = "", last = ""] = [start.effective.day, end.effective.day].sort();
    const indexes = [offers.indexOf(start.offer.id), offers.indexOf(end.offer.id)];
    return { first, last, offers: offers.slice(Math.min(...indexes), Math.max(...indexes) + 1) };
  };
  const range = drag && rangeOf(drag.start, drag.end);
  const isChosen = ({ offer, effective: { day } }: Cell) =>
    range?.offers.includes(offer.id) && range.first <= day && day <= range.last;
  const finish = () => {
    setDrag(undefined);
    if (range && drag.start !== drag.end) onChoose(range);
  };
  return (
    <div class="rates" onKeyDown={followArrows} onMouseUp={finish} onMouseLeave={() => setDrag(undefined)}>
      <Table label={t("Prices and restrictions")}>
        <thead>
          <tr>
            <th>{t("Type")}</th>
            {rows[0]?.map(({ effective: { day } }) => (
              <th key={day} class={isWeekend(day) ? "rates-weekend" : undefined}>
                {formatAs(day, { weekday: "short" })}
                <br />
                {formatAs(day, { day: "numeric", month: "short" })}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, rowIndex) => (
            <tr key={offers[rowIndex]}>
              <th scope="row">
                {cells[0]?.offer.name}
                <br />
                <small>
                  {cells[0] &&
                    t("{amount} per {noun}", { ...periodNoun(cells[0].offer), amount: cells[0].offer.currency })}
                </small>
              </th>
              {cells.map((cell, index) => {
                const { offer, effective, own, free, onSale } = cell;
                const price = effective.price_minor;
                const notes = onSale ? restrictionsOf(cell) : [t("Not on sale")];
                return (
                  <td
                    key={effective.day}
                    class={isChosen(cell) ? "rates-chosen" : effective.closed || !onSale ? "rates-closed" : undefined}
                  >
                    <button
                      tabIndex={rowIndex + index === 0 ? 0 : -1}
                      onClick={() => onChoose(rangeOf(cell, cell))}
                      onMouseDown={event => event.button === 0 && setDrag({ start: cell, end: cell })}
                      onMouseEnter={() => drag && setDrag({ ...drag, end: cell })}
                    >
                      <span class="visually-hidden">{`${offer.name}, ${formatShortDay(effective.day)}:`}</span>
                      <span class={own?.price_minor === undefined ? undefined : "rates-own"}>
                        {price === undefined ? t("Usual") : localAmountText(price, offer.currency)}
                      </span>
                      {free !== undefined && <small>{t("{free} free", { free })}</small>}
                      {notes.map(note => (
                        <small key={note} class="rates-note">
                          {note}
                        </small>
                      ))}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </Table>
    </div>
  );
}

const saveRates = (day: string, cells: Cell[]) =>
  saveCsv<Cell>(
    `rates-${day}`,
    [
      [t("Type"), cell => cell.offer.name],
      [t("Day"), cell => cell.effective.day],
      [t("Price"), cell => csvAmount(cell.effective.price_minor, cell.offer.currency)],
      [t("Currency"), cell => cell.offer.currency],
      [t("Free"), cell => cell.free],
      [t("Restrictions"), cell => restrictionsOf(cell).join(", ")],
    ],
    cells,
  );

function RatesPage({ offers }: { offers: Offer[] }) {
  const provider = useProvider();
  const day = useDay();
  const [range, setRange] = useState<Range | undefined>(undefined);
  const ids = offers.map(({ id }) => id);
  const query = useQuery(() => Promise.all(offers.map(offer => readCells(offer, day))), [day, offers], {
    keepPrevious: true,
  });
  const actions = offers.length > 0 && (
    <>
      <DayPicker step={DAYS} />
      <ExportButton onClick={() => saveRates(day, query.data?.flat() ?? [])} />
      <button class="primary" onClick={() => setRange({ offers: ids, first: day, last: addDays(day, DAYS - 1) })}>
        {t("Set a range of dates")}
      </button>
    </>
  );
  return (
    <Page title={t("Rates")} actions={actions}>
      {offers.length === 0 ? (
        <Empty>
          <Linked
            href={staffUrl(provider, "/settings")}
            text={t("You sell nothing by date yet. The owner adds it in the <a>settings</a>.")}
          />
        </Empty>
      ) : (
        <div class="stack" aria-busy={query.loading}>
          <Loaded query={query}>{rows => <Grid rows={rows} onChoose={setRange} />}</Loaded>
          <p class="muted no-print">
            {t(
              "Click a day, or drag across several. A price in bold was set for that day. Rate plans follow these prices. Restrictions bind guests, not the desk.",
            )}
          </p>
        </div>
      )}
      {range && <SetDays range={range} offers={offers} onClose={() => setRange(undefined)} />}
    </Page>
  );
}

export default function Rates() {
  return (
    <Loaded query={useOffers()}>
      {offers => <RatesPage offers={offers.filter(offer => offer.bucket_kind === "night" || stepMinutes(offer))} />}
    </Loaded>
  );
}
