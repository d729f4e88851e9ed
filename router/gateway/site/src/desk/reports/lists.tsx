// Whole lists as CSV files, for an accountant or a spreadsheet.
import { read, readAll, readFile } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer, Order, Provider, Schemas } from "@/api/types";
import { dayOf } from "@/lib/dates";
import { download } from "@/lib/download";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { saveBookings } from "../bookings/table";
import { methodName, percent } from "../money/methods";
import { readBookings } from "../shared/bookings";
import { csvAmount, csvMoment, saveCsv, saveGuestCsv, type CsvColumn } from "../shared/export";
import type { Span } from "./definitions";
import "../money/folio.css";

type Receipt = Schemas["Receipt"];

const nameOf = (list: string, span: Span) => `${list}-${span.first_day}-${span.last_day}`;

/** The rows of the span, oldest first, from a list that has the newest first. */
async function readSpan<Row>(
  { first_day, last_day }: Span,
  dayOfRow: (row: Row) => string,
  readPage: (paging: { page_size: number; page_token?: string }) => Promise<[rows: Row[], token?: string]>,
): Promise<Row[]> {
  const rows: Row[] = [];
  let token: string | undefined;
  do {
    const [page, next] = await readPage({ page_size: 1000, page_token: token });
    const recent = page.filter(row => dayOfRow(row) >= first_day);
    rows.push(...recent.filter(row => dayOfRow(row) <= last_day));
    token = recent.length > 0 || page.length === 0 ? next : undefined;
  } while (token);
  return rows.reverse();
}

/** A row for each VAT rate of each receipt. Refunds are negative, so that the columns add up. */
async function saveReceipts({ id, zone }: Provider, span: Span) {
  const receipts = await readSpan<Receipt>(
    span,
    ({ at }) => dayOf(at, zone),
    async paging => {
      const page = await read("/v1/receipts/{about}", { about: id, ...paging });
      return [page.receipts, page.page_token];
    },
  );
  const rows = receipts.flatMap(receipt => {
    const taxes =
      receipt.taxes.length > 0 ? receipt.taxes : [{ tax_rate: 0, tax_minor: 0, amount_minor: receipt.amount_minor }];
    return taxes.map(tax => ({ ...receipt, ...tax, sign: receipt.refund ? -1 : 1 }));
  });
  const columns: CsvColumn<(typeof rows)[number]>[] = [
    [t("Number"), row => row.number],
    [t("Time"), row => csvMoment(row.at, zone)],
    [t("Kind"), row => (row.correction || row.mistake ? t("Correction") : row.refund ? t("Refund") : t("Payment"))],
    [t("Reference"), row => row.reference],
    [t("Guest"), row => row.customer_name],
    [t("Payment method"), methodName],
    [t("VAT rate"), row => percent(row.tax_rate)],
    [t("Amount"), row => csvAmount(row.sign * row.amount_minor, row.currency)],
    [t("Included VAT"), row => csvAmount(row.sign * row.tax_minor, row.currency)],
    [t("Currency"), row => row.currency],
  ];
  await saveGuestCsv(span.provider, nameOf("receipts", span), columns, rows);
}

/** A row for each VAT rate of each invoice and credit note. */
async function saveInvoices(span: Span) {
  const invoices = await readAll("/v1/invoices", span, page => page.invoices);
  const rows = invoices.flatMap(invoice => invoice.taxes.map(tax => ({ ...invoice, ...tax })));
  const columns: CsvColumn<(typeof rows)[number]>[] = [
    [t("Number"), row => row.label ?? row.number],
    [t("Date"), row => row.day],
    [t("Kind"), row => (row.kind === "invoice" ? t("Invoice") : t("Credit note"))],
    [t("Reference"), row => row.reference],
    [t("Buyer"), row => row.buyer_name],
    [t("Buyer's VAT number"), row => row.buyer_tax_number],
    [t("VAT rate"), row => percent(row.tax_rate)],
    [t("Net"), row => csvAmount(row.net_minor, row.currency)],
    [t("VAT"), row => csvAmount(row.tax_minor, row.currency)],
    [t("Gross"), row => csvAmount(row.amount_minor, row.currency)],
    [t("Currency"), row => row.currency],
  ];
  await saveGuestCsv(span.provider, nameOf("invoices", span), columns, rows);
}

async function saveOrders({ zone }: Provider, span: Span) {
  const columns: CsvColumn<Order>[] = [
    [t("Number"), row => row.number],
    [t("Placed"), row => csvMoment(row.created_at, zone)],
    [t("Guest"), row => row.contact?.name],
    [t("Telephone"), row => row.contact?.telephone],
    [t("Status"), row => row.state],
    [t("Dishes"), row => row.lines.map(line => `${line.quantity} × ${line.name}`).join(", ")],
    [t("Total"), row => csvAmount(row.total_minor, row.currency)],
    [t("Currency"), row => row.currency],
    [t("Discount"), row => csvAmount(row.discount_minor, row.currency)],
    [t("Delivery fee"), row => csvAmount(row.delivery_minor, row.currency)],
    [t("Tip"), row => csvAmount(row.tip_minor, row.currency)],
    [t("Dishes taken off"), row => csvAmount(row.refunded_minor, row.currency)],
  ];
  const orders = await readSpan<Order>(
    span,
    ({ created_at }) => dayOf(created_at, zone),
    async paging => {
      const page = await read("/v1/orders", { provider: span.provider, ...paging });
      return [page.orders, page.page_token];
    },
  );
  await saveGuestCsv(span.provider, nameOf("orders", span), columns, orders);
}

async function saveOffers({ id }: Provider) {
  const columns: CsvColumn<Offer>[] = [
    [t("Name"), row => row.name],
    [t("Kind"), row => row.kind],
    [t("Section"), row => row.dish?.section],
    [t("Price"), row => csvAmount(row.price_minor, row.currency)],
    [t("Currency"), row => row.currency],
    [t("VAT rate"), row => percent(row.tax_rate ?? 0)],
    [t("Status"), row => row.state],
    [t("Description ## for guests"), row => row.description],
  ];
  saveCsv("price-list", columns, await readAll("/v1/offers", { provider: id }, page => page.offers));
}

export function Lists({ span }: { span: Span }) {
  const provider = useProvider();
  const { first_day, last_day } = span;
  const saveStays = async () =>
    saveBookings(nameOf("bookings", span), await readBookings(provider.id, { first_day, last_day }), provider);
  const lists: [name: string, text: string, save: () => Promise<void>][] = [
    [t("Bookings"), t("Every booking that includes one of these days, with its guest, total and balance."), saveStays],
    [t("Receipts"), t("Every payment and refund of these days, by VAT rate."), () => saveReceipts(provider, span)],
    [t("Invoices"), t("The invoices and credit notes of these days, by VAT rate."), () => saveInvoices(span)],
    [
      t("Accounting lines"),
      t("Every sale, payment and refund of these days with your account numbers, for your accountant."),
      async () => download(await readFile("/v1/reports/{provider}/lines.csv", span), `${nameOf("lines", span)}.csv`),
    ],
    [t("Orders"), t("The food orders that were placed on these days."), () => saveOrders(provider, span)],
    [t("Price list"), t("Everything that you sell, with its usual price."), () => saveOffers(provider)],
  ];
  return (
    <section class="card stack">
      <h2>{t("Export a list as CSV")}</h2>
      <ul class="plain-list folio-list">
        {lists.map(([name, text, save]) => (
          <li key={name} class="row">
            <span class="grow">
              <strong>{name}</strong> <span class="muted">{text}</span>
            </span>
            <ActionButton label={t("Export {name}", { name })} onClick={save}>
              {t("Export")}
            </ActionButton>
          </li>
        ))}
      </ul>
    </section>
  );
}
