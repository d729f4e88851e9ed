// A receipt or an invoice as it is printed.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Schemas } from "@/api/types";
import { formatDay, formatShortDay, formatTime } from "@/lib/dates";
import { locale, t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { countedName, dotted } from "../shared/items";
import { Amount } from "../shared/price-lines";
import "./documents.css";

const percent = (rate: number) =>
  (rate / 10_000).toLocaleString(locale(), { style: "percent", maximumFractionDigits: 2 });

const daysText = (first?: string, last = first) =>
  first && last && (first === last ? formatDay(first) : `${formatShortDay(first)} – ${formatDay(last)}`);

export const PrintButton = () => (
  <button class="primary" onClick={() => print()}>
    {t("Print")}
  </button>
);

const Party = ({ name, address, taxNumber }: { name: string; address?: string; taxNumber?: string }) => (
  <div>
    <strong>{name}</strong>
    <p class="user-text">{address}</p>
    {taxNumber && <p>{t("Tax number {number}", { number: taxNumber })}</p>}
  </div>
);

interface Line {
  text: string;
  detail?: string;
  tax_rate: number;
  amount_minor: number;
}

const Lines = ({ lines, currency }: { lines: Line[]; currency: string }) => (
  <table>
    <thead>
      <tr>
        <th>{t("Description")}</th>
        <th class="number">{t("VAT")}</th>
        <th class="number">{t("Amount")}</th>
      </tr>
    </thead>
    <tbody>
      {lines.map((line, index) => (
        <tr key={index}>
          <td>
            {line.text} {line.detail && <small>{line.detail}</small>}
          </td>
          <td class="number">{percent(line.tax_rate)}</td>
          <td class="number">{money(line.amount_minor, currency)}</td>
        </tr>
      ))}
    </tbody>
  </table>
);

const Paper = ({ title, facts, children }: { title: string; facts: string; children: ComponentChildren }) => (
  <article class="card stack document">
    <div>
      <h2>{title}</h2>
      <p class="muted">{facts}</p>
    </div>
    {children}
  </article>
);

const referenceText = (reference?: string) => reference && `${t("Reference")} ${reference}`;

function lineText({ name, quantity: count, period, slot_minutes }: Schemas["ReceiptLine"]) {
  if (slot_minutes) return `${name}, ${count} × ${t("{minutes} min", { minutes: slot_minutes })}`;
  if (!period) return countedName(name, count);
  const lengths = {
    night: t("{count, plural, one {# night} other {# nights}}", { count }),
    day: t("{count, plural, one {# day} other {# days}}", { count }),
    hour: t("{count, plural, one {# hour} other {# hours}}", { count }),
  };
  return `${name}, ${lengths[period]}`;
}

export function Receipt({ receipt, zone }: { receipt: Schemas["Receipt"]; zone?: string }) {
  const { number, currency } = receipt;
  const ways = { card: t("Card"), wallet: t("Wallet"), desk: t("At the business") };
  const tenders = { cash: ways.desk, terminal: ways.desk, transfer: t("Bank transfer"), imported: t("Paid earlier") };
  const lines = receipt.lines.map(line => ({
    ...line,
    text: lineText(line),
    detail: line.partial ? t("(in part)") : undefined,
  }));
  return (
    <Paper
      title={
        receipt.refund && (receipt.mistake || receipt.correction || receipt.moved)
          ? t("Receipt correction {number}", { number })
          : receipt.refund
            ? t("Refund receipt {number}", { number })
            : t("Receipt {number}", { number })
      }
      facts={dotted(formatTime(receipt.at, zone), referenceText(receipt.reference))}
    >
      <Party name={receipt.name} address={receipt.address} taxNumber={receipt.tax_number} />
      <p>{dotted(receipt.customer_name, daysText(receipt.first_day, receipt.departure ?? receipt.last_day))}</p>
      {receipt.invoices && <p>{t("For invoice {number}", { number: receipt.invoices.join(", ") })}</p>}
      <Lines lines={lines} currency={currency} />
      <dl class="stack tight">
        <Amount
          total
          label={
            receipt.mistake
              ? t("Entered by mistake")
              : !receipt.refund
                ? t("Paid")
                : receipt.moved
                  ? t("Moved between bookings")
                  : t("Refunded")
          }
          amount={money(receipt.amount_minor, currency)}
        />
        {receipt.taxes.map(({ tax_rate, tax_minor }) => (
          <Amount
            key={tax_rate}
            label={`${t("Including VAT")} ${percent(tax_rate)}`}
            amount={money(tax_minor, currency)}
          />
        ))}
        {!receipt.correction && !(receipt.moved && receipt.refund) && (
          <Amount
            label={t("Payment method")}
            amount={
              receipt.moved ? t("Moved between bookings") : receipt.tender ? tenders[receipt.tender] : ways[receipt.way]
            }
          />
        )}
      </dl>
      {receipt.correction && <p>{t("This corrects an earlier receipt. No money has moved.")}</p>}
    </Paper>
  );
}

/** The number as it is printed. */
export const invoiceLabel = ({ label, number }: { label?: string; number?: number }) => label ?? String(number);

export function invoiceTitle(invoice: Schemas["Invoice"]) {
  const number = invoiceLabel(invoice);
  return invoice.kind === "credit_note" ? t("Credit note {number}", { number }) : t("Invoice {number}", { number });
}

/** The gateway's page of invoices. The site's policy forbids its style elements, so they become a style sheet. */
export function InvoiceSheets({ html }: { html: string }) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const root = host.current?.shadowRoot ?? host.current?.attachShadow({ mode: "open" });
    if (!root) return;
    const styles = /<style>(.*?)<\/style>/g;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync([...html.matchAll(styles)].map(([, rules]) => rules).join(""));
    root.adoptedStyleSheets = [sheet];
    root.replaceChildren(
      ...new DOMParser().parseFromString(html.replace(styles, ""), "text/html").querySelectorAll("article"),
    );
  }, [html]);
  return <div ref={host} class="card document invoice-sheets" />;
}
