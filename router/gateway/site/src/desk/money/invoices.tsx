// The invoices and credit notes of a reservation or an order.
import { useState } from "preact/hooks";
import { readAll } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import type { Schemas } from "@/api/types";
import { invoiceLabel } from "@/guest/documents/paper";
import { t } from "@/lib/i18n";
import { Loaded } from "@/ui/page";
import { InvoiceList } from "./invoice-list";
import { IssueInvoice } from "./issue-invoice";

type Invoice = Schemas["Invoice"];

function useInvoices(about: string) {
  const { id } = useProvider();
  const seesMoney = useSeesMoney();
  const load = async () => {
    if (!seesMoney) return [];
    const all = await readAll("/v1/invoices", { about }, page => page.invoices);
    return all.filter(({ provider }) => provider === id);
  };
  return useQuery(load, [about]);
}

export function useInvoiceWarning(about: string) {
  const valid = useInvoices(about).data?.filter(({ kind, credited_by }) => kind === "invoice" && !credited_by) ?? [];
  if (valid.length === 0) return "";
  return t(
    "Already invoiced: {invoices}. If this changes anything on an invoice, a credit note reverses it. Issue a new invoice afterwards.",
    {
      invoices: valid
        .map(one => t("invoice {number} to {name}", { number: invoiceLabel(one), name: one.buyer_name }))
        .join(", "),
    },
  );
}

/** For a form that changes what was sold. */
export function InvoiceWarning({ about }: { about: string }) {
  const warning = useInvoiceWarning(about);
  return warning ? <p class="notice warning user-text">{warning}</p> : null;
}

/** The newest reversed invoice, unless one has been issued since. Its replacement is most likely for the same buyer. */
function toReplace(invoices: Invoice[] = []): Invoice | undefined {
  const issued = invoices.filter(({ kind }) => kind === "invoice").sort((a, b) => (b.number ?? 0) - (a.number ?? 0));
  return issued.find(({ credited_by = 0 }) => credited_by > (issued[0]?.number ?? 0));
}

export function Invoices({ about, canIssue }: { about: string; canIssue: boolean }) {
  const [issuing, setIssuing] = useState(false);
  const query = useInvoices(about);
  const replaces = toReplace(query.data);
  return (
    <>
      <Loaded query={query}>{invoices => invoices.length > 0 && <InvoiceList invoices={invoices} />}</Loaded>
      {canIssue && (
        <p class="no-print">
          <button disabled={query.loading} onClick={() => setIssuing(true)}>
            {t("New invoice")}
          </button>{" "}
          {replaces && (
            <small>
              {t("Invoice {number} is reversed and has no replacement yet.", { number: invoiceLabel(replaces) })}
            </small>
          )}
        </p>
      )}
      {issuing && <IssueInvoice about={about} replaces={replaces} onClose={() => setIssuing(false)} />}
    </>
  );
}
