// Occupancy, covers, sales and takings for a range of days, as figures, charts and tables.
import { read } from "@/api/client";
import { isVenue, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import { useQueryString, withQuery } from "@/lib/address";
import { addDays } from "@/lib/dates";
import { download } from "@/lib/download";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { SelectField } from "@/ui/fields";
import { Empty, Loaded, Page, Table, Tabs } from "@/ui/page";
import { DayField, isUsableDay, useToday } from "../shared/days";
import { useOffers } from "../shared/offers";
import { ReportChart } from "./chart";
import {
  readCovers,
  readGuests,
  readOccupancy,
  readSales,
  readTakings,
  type Report,
  type ReportTable,
  type Span,
} from "./definitions";
import { Lists } from "./lists";
import "../shared/desk.css";
import "./reports.css";

interface Choice {
  key: string;
  name: string;
  load?: (span: Span) => Promise<Report[]>;
}

const kindNames = (): Partial<Record<Offer["kind"], string>> => ({
  room: t("Rooms"),
  sport: t("Courts"),
  hall: t("Halls"),
  band: t("Engagements"),
  seat: t("Seats"),
  slot: t("Classes and appointments"),
});

/** The reports that suit what the provider sells. */
function choicesOf(offers: Offer[], hasDishes: boolean): Choice[] {
  const kinds = (nightly: boolean) => [
    ...new Set(offers.filter(offer => (offer.bucket_kind === "night") === nightly).map(offer => offer.kind)),
  ];
  const nameOf = (kind: Offer["kind"]) => kindNames()[kind] ?? t("Other bookings");
  return [
    // Occupancy counts whole days, so it would show a hall as empty that is busy by the hour.
    ...kinds(true)
      .filter(kind => kind === "room" || !kinds(false).includes(kind))
      .map(kind => ({
        key: `occupancy-${kind}`,
        name: kind === "room" ? t("Occupancy") : t("{name}: occupancy", { name: nameOf(kind) }),
        load: (span: Span) => readOccupancy(span, kind),
      })),
    ...[...new Set([...kinds(false), ...kinds(true).filter(kind => kind !== "room")])].map(kind => ({
      key: `covers-${kind}`,
      name: kind === "table" ? t("Covers") : nameOf(kind),
      load: (span: Span) => readCovers(span, kind),
    })),
    ...(kinds(true).includes("room") ? [{ key: "guests", name: t("Guests and city tax"), load: readGuests }] : []),
    ...(hasDishes ? [{ key: "sales", name: t("Sales ## revenue"), load: readSales }] : []),
    { key: "takings", name: t("Takings"), load: readTakings },
    { key: "lists", name: t("Export lists") },
  ];
}

function periodsOf(today: string): [days: string, name: string][] {
  const month = `${today.slice(0, 8)}01`;
  const endOfMonth = addDays(`${addDays(month, 31).slice(0, 8)}01`, -1);
  const year = today.slice(0, 4);
  return [
    [`${month} ${endOfMonth}`, t("This month")],
    [`${today} ${today}`, t("Today")],
    [`${addDays(today, -6)} ${today}`, t("Last 7 days")],
    [`${addDays(month, -1).slice(0, 8)}01 ${addDays(month, -1)}`, t("Last month")],
    [`${today} ${addDays(today, 29)}`, t("Next 30 days")],
    [`${year}-01-01 ${year}-12-31`, t("This year")],
  ];
}

function Figures({ table: { title, heads, rows, readCsv }, file }: { table: ReportTable; file: string }) {
  const save = async () => download(await readCsv(), `${file}-${title.toLowerCase().replaceAll(" ", "-")}.csv`);
  return (
    <section class="stack tight report-table">
      <div class="row between">
        <h2>{title}</h2>
        <ActionButton class="small no-print" label={t("Export CSV: {title}", { title })} onClick={save}>
          {t("Export CSV")}
        </ActionButton>
      </div>
      <Table label={title}>
        <thead>
          <tr>
            {heads.map((head, index) => (
              <th key={head} class={index > 0 ? "number" : undefined}>
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={index}>
              {row.map((text, at) => (
                <td key={at} class={at > 0 ? "number" : "nowrap"}>
                  {text}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </Table>
    </section>
  );
}

function ReportView({ load, name, span }: { load: NonNullable<Choice["load"]>; name: string; span: Span }) {
  const [{ currency }, setQuery] = useQueryString();
  const query = useQuery(() => load(span), [name, span]);
  const report = query.data?.find(one => one.currency === currency) ?? query.data?.[0];
  const file = `${name}-${span.first_day}-${span.last_day}`;
  return (
    <Loaded query={query}>
      {reports =>
        report ? (
          <>
            {reports.length > 1 && (
              <div class="row">
                <SelectField
                  label={t("Currency")}
                  value={report.currency}
                  options={reports.map(({ currency = "" }) => [currency, currency] as const)}
                  onChange={currency => setQuery({ currency })}
                />
              </div>
            )}
            <dl class="columns report-figures">
              {report.figures.map(([title, value]) => (
                <div key={title} class="card">
                  <dt>{title}</dt>
                  <dd>{value}</dd>
                </div>
              ))}
            </dl>
            <div class="report-charts">
              {report.charts.map(chart => (
                <ReportChart key={chart.title} chart={chart} />
              ))}
            </div>
            {report.tables.map(table => (
              <Figures key={table.title} table={table} file={file} />
            ))}
          </>
        ) : (
          <Empty>{t("There is nothing to report for these days.")}</Empty>
        )
      }
    </Loaded>
  );
}

export default function Reports() {
  const provider = useProvider();
  const [query, setQuery] = useQueryString();
  const periods = periodsOf(useToday());
  const [usualFirst = "", usualLast = ""] = periods[0]?.[0].split(" ") ?? [];
  const first = isUsableDay(query.from) ? query.from : usualFirst;
  const last = [first, isUsableDay(query.to) ? query.to : usualLast].sort()[1] ?? first;
  const span = { provider: provider.id, first_day: first, last_day: last };
  const offers = useOffers();
  const dishes = useQuery(
    () => read("/v1/offers", { provider: provider.id, kind: "dish", page_size: 1 }),
    [provider.id],
  );
  const hasDishes = provider.kind === "restaurant" || (dishes.data?.offers.length ?? 0) > 0;
  const days = `${first} ${last}`;
  const actions = (
    <>
      <SelectField
        label={t("Period")}
        hideLabel
        value={days}
        options={periods.some(([value]) => value === days) ? periods : [...periods, [days, t("Other days")]]}
        onChange={value => setQuery({ from: value.slice(0, 10), to: value.slice(11) })}
      />
      <DayField label={t("First day")} hideLabel value={first} onChange={from => setQuery({ from })} />
      <DayField label={t("Last day")} hideLabel min={first} value={last} onChange={to => setQuery({ to })} />
    </>
  );
  const urlOf = (report = "") => withQuery(staffUrl(provider, "/reports"), { report, from: query.from, to: query.to });
  return (
    <Page title={t("Reports")} class="desk-page" actions={actions}>
      <Loaded query={offers}>
        {all => {
          const choices = choicesOf(all, hasDishes);
          const choice =
            choices.find(({ key }) => key === query.report) ??
            choices.find(({ key }) => isVenue(provider) && key.startsWith("covers") && key !== "covers-slot") ??
            choices[0];
          return (
            <>
              <Tabs
                label={t("Reports")}
                tabs={choices.map(({ key, name }) => [urlOf(key), name])}
                current={urlOf(choice?.key)}
              />
              {choice?.load ? <ReportView load={choice.load} name={choice.key} span={span} /> : <Lists span={span} />}
            </>
          );
        }}
      </Loaded>
    </Page>
  );
}
