// What each report reads and shows. Every figure is the server's; currencies are never added up.
import { read, readFile } from "@/api/client";
import type { Offer, Schemas } from "@/api/types";
import { addDays, daysBetween, formatAs, formatDay } from "@/lib/dates";
import { locale, t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { methodName, percent } from "../money/methods";
import { countryName } from "../shared/countries";
import { csvAmount, csvFile, type CsvColumn } from "../shared/export";
import type { ChartData } from "./chart";

export interface Span {
  provider: string;
  first_day: string;
  last_day: string;
}

export interface ReportTable {
  title: string;
  /** The first column is text, and the others are numbers. */
  heads: string[];
  rows: string[][];
  /** The same figures, as the server writes them for a spreadsheet. */
  readCsv: () => Promise<Blob>;
}

/** A report in one currency. */
export interface Report {
  currency?: string;
  figures: [name: string, value: string][];
  charts: ChartData[];
  tables: ReportTable[];
}

type Base = { day?: string; name?: string; currency?: string };
type Column<Row> = [title: string, form: "count" | "percent" | "money", value: (row: Row) => number | undefined];

function cellOf<Row extends Base>([, form, valueOf]: Column<Row>, row: Row) {
  const value = valueOf(row);
  if (value === undefined) return "–";
  if (form === "money") return money(value, row.currency);
  return form === "percent"
    ? percent(value % 10 === 5 ? value : Math.round(value / 10) * 10) // the server has rounded, maybe up to this half
    : value.toLocaleString(locale(), { useGrouping: false });
}

function tableOf<Row extends Base>(
  [head, title]: [string, string],
  columns: Column<Row>[],
  rows: Row[],
  readCsv: ReportTable["readCsv"],
  nameOf = (row: Row) => row.name ?? "",
): ReportTable {
  const first = (row: Row) => (row.day ? formatDay(row.day) : nameOf(row));
  return {
    title,
    heads: [head, ...columns.map(([title]) => title)],
    rows: rows.map(row => [first(row), ...columns.map(column => cellOf(column, row))]),
    readCsv,
  };
}

const figuresOf = <Row extends Base>(columns: Column<Row>[], total: Row) =>
  columns.map((column): [string, string] => [column[0], cellOf(column, total)]);

/** A chart with every day of the span, also those without a row. */
function daily<Row extends Base>(
  span: Span,
  series: [label: string, rows: Row[], value: (row: Row) => number | undefined][],
) {
  const days = Array.from({ length: daysBetween(span.first_day, span.last_day) + 1 }, (_, index) =>
    addDays(span.first_day, index),
  );
  return {
    labels: days.map(day => formatAs(day, { day: "numeric", month: "short" })),
    series: series.map(([label, rows, valueOf]) => {
      const values = new Map(rows.map(row => [row.day, valueOf(row)]));
      return { label, data: days.map(day => values.get(day) ?? null) };
    }),
  };
}

const byOffer = { by_offer: true, totals_only: true };
const alike = <Row extends Base>(total: Base, rows: Row[]) => rows.filter(row => row.currency === total.currency);
const inMoney = (total: Base) => (value: number) => money(value, total.currency);

export async function readOccupancy(span: Span, kind: Offer["kind"]): Promise<Report[]> {
  const [all, types] = await Promise.all([
    read("/v1/reports/{provider}/occupancy", { ...span, kind }),
    read("/v1/reports/{provider}/occupancy", { ...span, kind, ...byOffer }),
  ]);
  const csv =
    (rest = {}) =>
    () =>
      readFile("/v1/reports/{provider}/occupancy.csv", { ...span, kind, ...rest });
  const columns: Column<Schemas["ReportOccupancyRow"]>[] = [
    [t("Occupancy"), "percent", row => row.occupancy],
    ["ADR", "money", row => row.adr_minor],
    [t("RevPAR"), "money", row => row.revpar_minor],
    [t("Net revenue"), "money", row => row.revenue_minor],
    [kind === "room" ? t("Nights sold") : t("Days sold"), "count", row => row.sold],
    [kind === "room" ? t("Nights available") : t("Days available"), "count", row => row.available],
    [kind === "room" ? t("No-show nights") : t("No-show days"), "count", row => row.no_shows],
  ];
  return all.totals.map(total => {
    const days = alike(total, all.days);
    return {
      currency: total.currency,
      figures: figuresOf(columns.slice(0, 5), total),
      charts: [
        {
          title: t("Occupancy"),
          type: "bar",
          format: percent,
          top: 10_000,
          ...daily(span, [[t("Occupancy"), days, row => row.occupancy]]),
        },
        {
          title: t("ADR and RevPAR, without VAT"),
          type: "line",
          format: inMoney(total),
          ...daily(span, [
            ["ADR", days, row => row.adr_minor],
            [t("RevPAR"), days, row => row.revpar_minor],
          ]),
        },
      ],
      tables: [
        tableOf([t("Type"), t("By type")], columns, alike(total, types.totals), csv(byOffer)),
        tableOf([t("Day"), t("By day")], columns, days, csv()),
      ],
    };
  });
}

export async function readGuests(span: Span): Promise<Report[]> {
  const byCountry = { by_country: true, totals_only: true };
  const [all, countries] = await Promise.all([
    read("/v1/reports/{provider}/guests", span),
    read("/v1/reports/{provider}/guests", { ...span, ...byCountry }),
  ]);
  const csv =
    (rest = {}) =>
    () =>
      readFile("/v1/reports/{provider}/guests.csv", { ...span, ...rest });
  const columns: Column<Schemas["ReportGuestsRow"]>[] = [
    [t("Guests arrived"), "count", row => row.arrivals],
    [t("Person-nights"), "count", row => row.person_nights],
    [t("Taxed person-nights"), "count", row => row.taxed_nights],
    [t("City tax"), "money", row => row.city_tax_minor],
    [t("Room nights without a number of guests"), "count", row => row.rooms_without_size],
  ];
  return all.totals.map(total => {
    const shown = total.rooms_without_size > 0 ? columns : columns.slice(0, -1);
    return {
      currency: total.currency,
      figures: figuresOf(shown, total),
      charts: [],
      tables: [
        tableOf(
          [t("Country of residence"), t("By country")],
          columns.slice(0, 2),
          alike(total, countries.totals),
          csv(byCountry),
          row => countryName(row.country) || t("Not registered"),
        ),
        tableOf([t("Day"), t("By day")], shown, alike(total, all.days), csv()),
      ],
    };
  });
}

export async function readCovers(span: Span, kind: Offer["kind"]): Promise<Report[]> {
  const [{ days, totals }, types] = await Promise.all([
    read("/v1/reports/{provider}/covers", { ...span, kind }),
    read("/v1/reports/{provider}/covers", { ...span, kind, ...byOffer }),
  ]);
  const [parties, covers] = kind === "table" ? [t("Parties"), t("Covers")] : [t("Bookings"), t("Guests")];
  const csv =
    (rest = {}) =>
    () =>
      readFile("/v1/reports/{provider}/covers.csv", { ...span, kind, ...rest });
  const hours: Column<Schemas["ReportCoversRow"]> = [
    t("Hours used"),
    "count",
    row => row.minutes && Number((row.minutes / 60).toFixed(2)),
  ];
  const columns: Column<Schemas["ReportCoversRow"]>[] = [
    ...(kind === "table" || kind === "band" ? [] : [hours]),
    [covers, "count", row => row.covers],
    [parties, "count", row => row.parties],
    [t("No-shows"), "count", row => row.no_shows],
    [t("No-show guests"), "count", row => row.no_show_covers],
  ];
  const title = kind === "table" ? covers : parties;
  const series = daily(span, [
    [title, days, row => (kind === "table" ? row.covers : row.parties)],
    [t("No-shows"), days, row => (kind === "table" ? row.no_show_covers : row.no_shows)],
  ]);
  return totals.map(total => ({
    figures: figuresOf(columns, total),
    charts: [{ title, type: "bar", format: String, ...series }],
    tables: [
      tableOf([t("Type"), t("By type")], columns, types.totals, csv(byOffer)),
      tableOf([t("Day"), t("By day")], columns, days, csv()),
    ],
  }));
}

export async function readSales(span: Span): Promise<Report[]> {
  const [all, dishes] = await Promise.all([
    read("/v1/reports/{provider}/sales", span),
    read("/v1/reports/{provider}/sales", { ...span, ...byOffer }),
  ]);
  const csv =
    (rest = {}) =>
    () =>
      readFile("/v1/reports/{provider}/sales.csv", { ...span, ...rest });
  const columns: Column<Schemas["ReportSalesRow"]>[] = [
    [t("Sales ## revenue"), "money", row => row.amount_minor],
    [t("Orders"), "count", row => row.orders],
    [t("Portions"), "count", row => row.quantity],
    [t("Net"), "money", row => row.net_minor],
    [t("VAT"), "money", row => row.tax_minor],
    [t("Delivery fees"), "money", row => row.delivery_minor],
    [t("VAT in delivery fees"), "money", row => row.delivery_tax_minor],
    [t("Tips"), "money", row => row.tips_minor],
  ];
  return all.totals.map(total => {
    const days = alike(total, all.days);
    const best = alike(total, dishes.totals).sort((a, b) => b.amount_minor - a.amount_minor);
    return {
      currency: total.currency,
      figures: figuresOf(columns, total),
      charts: [
        {
          title: t("Sales, including VAT"),
          type: "bar",
          format: inMoney(total),
          ...daily(span, [[t("Sales ## revenue"), days, row => row.amount_minor]]),
        },
      ],
      tables: [
        tableOf([t("Dish"), t("By dish")], columns.slice(0, 5), best, csv(byOffer)),
        tableOf([t("Day"), t("By day")], columns, days, csv()),
      ],
    };
  });
}

export async function readTakings(span: Span): Promise<Report[]> {
  const [all, methods, rates] = await Promise.all([
    read("/v1/reports/{provider}/takings", span),
    read("/v1/reports/{provider}/takings", { ...span, by_way: true }),
    read("/v1/reports/{provider}/takings", { ...span, by_tax_rate: true, totals_only: true }),
  ]);
  const csv =
    (rest = {}) =>
    () =>
      readFile("/v1/reports/{provider}/takings.csv", { ...span, ...rest });
  type Row = Schemas["ReportTakingsRow"];
  const columns: Column<Row>[] = [
    [t("Takings"), "money", row => row.amount_minor],
    [t("Received"), "money", row => row.captured_minor],
    [t("Refunded"), "money", row => row.refunded_minor],
    [t("VAT"), "money", row => row.tax_minor],
    [t("Net"), "money", row => row.net_minor],
  ];
  // The server's file has codes for the methods, and none for cash.
  const methodColumns: CsvColumn<Row>[] = [
    [t("Payment method"), methodName],
    ...columns.map(([title, , valueOf]): CsvColumn<Row> => [title, row => csvAmount(valueOf(row), row.currency)]),
    [t("Currency"), row => row.currency],
  ];
  return all.totals.map(total => {
    const byMethod = alike(total, methods.totals);
    const daysOf = (name: string) => alike(total, methods.days).filter(row => methodName(row) === name);
    const series = daily<Row>(
      span,
      byMethod.map(methodName).map(name => [name, daysOf(name), row => row.amount_minor]),
    );
    return {
      currency: total.currency,
      figures: figuresOf(columns, total),
      charts: [{ title: t("Takings, including VAT"), type: "bar", format: inMoney(total), ...series }],
      tables: [
        tableOf(
          [t("Payment method"), t("By payment method")],
          columns,
          byMethod,
          () => Promise.resolve(csvFile(methodColumns, byMethod)),
          methodName,
        ),
        tableOf(
          [t("VAT rate"), t("By VAT rate")],
          columns,
          alike(total, rates.totals),
          csv({ by_tax_rate: true, totals_only: true }),
          row => percent(row.tax_rate ?? 0),
        ),
        tableOf([t("Day"), t("By day")], columns, alike(total, all.days), csv()),
      ],
    };
  });
}
