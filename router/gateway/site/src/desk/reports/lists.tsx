// Whole lists as CSV files, for an accountant or a spreadsheet.
import { read, readAll } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer, Order, Provider, Schemas } from "@/api/types";
import { dayOf } from "@/lib/dates";
import { ActionButton } from "@/ui/action";
import { saveBookings } from "../bookings/table";
import { methodName, percent } from "../money/methods";
import { readBookings } from "../shared/bookings";
import { csvAmount, csvMoment, saveCsv, type CsvColumn } from "../shared/export";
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

/** A row for each VAT rate of each receipt. Credit notes are negative, so that the columns add up. */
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
    ["Number", row => row.number],
    ["Time", row => csvMoment(row.at, zone)],
    ["Kind", row => (row.correction || row.mistake ? "Correction" : row.refund ? "Refund" : "Payment")],
    ["Reference", row => row.reference],
    ["Guest", row => row.customer_name],
    ["Payment method", methodName],
    ["VAT rate", row => percent(row.tax_rate)],
    ["Amount", row => csvAmount(row.sign * row.amount_minor, row.currency)],
    ["Included VAT", row => csvAmount(row.sign * row.tax_minor, row.currency)],
    ["Currency", row => row.currency],
  ];
  saveCsv(nameOf("receipts", span), columns, rows);
}

/** A row for each VAT rate of each invoice and credit note. */
async function saveInvoices(span: Span) {
  const invoices = await readAll("/v1/invoices", span, page => page.invoices);
  const rows = invoices.flatMap(invoice => invoice.taxes.map(tax => ({ ...invoice, ...tax })));
  const columns: CsvColumn<(typeof rows)[number]>[] = [
    ["Number", row => row.number],
    ["Date", row => row.day],
    ["Kind", row => (row.kind === "invoice" ? "Invoice" : "Credit note")],
    ["Reference", row => row.reference],
    ["Buyer", row => row.buyer_name],
    ["Buyer's VAT number", row => row.buyer_tax_number],
    ["VAT rate", row => percent(row.tax_rate)],
    ["Net", row => csvAmount(row.net_minor, row.currency)],
    ["VAT", row => csvAmount(row.tax_minor, row.currency)],
    ["Gross", row => csvAmount(row.amount_minor, row.currency)],
    ["Currency", row => row.currency],
  ];
  saveCsv(nameOf("invoices", span), columns, rows);
}

async function saveOrders({ zone }: Provider, span: Span) {
  const columns: CsvColumn<Order>[] = [
    ["Number", row => row.number],
    ["Placed", row => csvMoment(row.created_at, zone)],
    ["Guest", row => row.contact?.name],
    ["Telephone", row => row.contact?.telephone],
    ["Status", row => row.state],
    ["Dishes", row => row.lines.map(line => `${line.quantity} × ${line.name}`).join(", ")],
    ["Total", row => csvAmount(row.total_minor, row.currency)],
    ["Currency", row => row.currency],
    ["Discount", row => csvAmount(row.discount_minor, row.currency)],
    ["Delivery fee", row => csvAmount(row.delivery_minor, row.currency)],
    ["Tip", row => csvAmount(row.tip_minor, row.currency)],
    ["Refunded dishes", row => csvAmount(row.refunded_minor, row.currency)],
  ];
  const orders = await readSpan<Order>(
    span,
    ({ created_at }) => dayOf(created_at, zone),
    async paging => {
      const page = await read("/v1/orders", { provider: span.provider, ...paging });
      return [page.orders, page.page_token];
    },
  );
  saveCsv(nameOf("orders", span), columns, orders);
}

async function saveOffers({ id }: Provider) {
  const columns: CsvColumn<Offer>[] = [
    ["Name", row => row.name],
    ["Kind", row => row.kind],
    ["Section", row => row.dish?.section],
    ["Price", row => csvAmount(row.price_minor, row.currency)],
    ["Currency", row => row.currency],
    ["VAT rate", row => percent(row.tax_rate ?? 0)],
    ["Status", row => row.state],
    ["Description", row => row.description],
  ];
  saveCsv("price-list", columns, await readAll("/v1/offers", { provider: id }, page => page.offers));
}

export function Lists({ span }: { span: Span }) {
  const provider = useProvider();
  const { first_day, last_day } = span;
  const saveStays = async () =>
    saveBookings(nameOf("bookings", span), await readBookings(provider.id, { first_day, last_day }), provider);
  const lists: [name: string, text: string, save: () => Promise<void>][] = [
    ["Bookings", "Every booking that includes one of these days, with its guest, total and balance.", saveStays],
    ["Receipts", "Every payment and refund of these days, by VAT rate.", () => saveReceipts(provider, span)],
    ["Invoices", "The invoices and credit notes of these days, by VAT rate.", () => saveInvoices(span)],
    ["Orders", "The food orders that were placed on these days.", () => saveOrders(provider, span)],
    ["Price list", "Everything that you sell, with its usual price.", () => saveOffers(provider)],
  ];
  return (
    <section class="card stack">
      <h2>Export a list as CSV</h2>
      <ul class="plain-list folio-list">
        {lists.map(([name, text, save]) => (
          <li key={name} class="row">
            <span class="grow">
              <strong>{name}</strong> <span class="muted">{text}</span>
            </span>
            <ActionButton label={`Export ${name}`} onClick={save}>
              Export
            </ActionButton>
          </li>
        ))}
      </ul>
    </section>
  );
}
