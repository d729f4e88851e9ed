// The invoices and credit notes of a reservation or an order.
import { useState } from "preact/hooks";
import { apiUrl, ask, isRefusal, readAll, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField, useDraft } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Badge, Loaded, Table } from "@/ui/page";
import { toast } from "@/ui/toast";
import { percent } from "./methods";

type Invoice = Schemas["Invoice"];

function useInvoices(about: string) {
  const { id } = useProvider();
  const load = async () => {
    const all = await readAll("/v1/invoices", { about }, page => page.invoices);
    return all.filter(({ provider }) => provider === id);
  };
  return useQuery(load, [about]);
}

/** For a form that changes what was sold. */
export function InvoiceWarning({ about }: { about: string }) {
  const valid = useInvoices(about).data?.filter(({ kind, credited_by }) => kind === "invoice" && !credited_by) ?? [];
  if (valid.length === 0) return null;
  return (
    <p class="notice warning user-text">
      {t(
        "Already invoiced: {invoices}. If this changes anything on an invoice, a credit note reverses it. Issue a new invoice afterwards.",
        {
          invoices: valid
            .map(({ number, buyer_name }) => t("invoice {number} to {name}", { number, name: buyer_name }))
            .join(", "),
        },
      )}
    </p>
  );
}

/** The newest invoice if it is reversed. Its replacement is most likely for the same buyer. */
function toReplace(invoices: Invoice[] = []): Invoice | undefined {
  const [newest] = invoices.filter(({ kind }) => kind === "invoice").sort((a, b) => (b.number ?? 0) - (a.number ?? 0));
  return newest?.credited_by ? newest : undefined;
}

function IssueInvoice({ about, replaces, onClose }: { about: string; replaces?: Invoice; onClose: () => void }) {
  const provider = useProvider();
  const { draft, bind } = useDraft({
    name: replaces?.buyer_name ?? "",
    address: replaces?.buyer_address ?? "",
    taxNumber: replaces?.buyer_tax_number ?? "",
    note: "",
  });
  const sale = { about, provider: provider.id };
  // The lines do not depend on the buyer, but a booking without a contact has no preview without one.
  const preview = useQuery(() => ask("/v1/invoices/preview", {}, { ...sale, buyer_name: t("Buyer") }), [about]);
  const invoice = preview.error === undefined ? preview.data : undefined;
  const issue = async () => {
    const buyer = {
      buyer_name: draft.name.trim() || undefined,
      buyer_address: draft.address.trim() || undefined,
      buyer_tax_number: draft.taxNumber.trim() || undefined,
    };
    const { number } = await write("post", "/v1/invoices", {}, { ...sale, ...buyer, note: draft.note || undefined });
    toast(t("Invoice {number} is issued.", { number }));
    onClose();
  };
  const submit = invoice
    ? t("Issue invoice for {amount}", { amount: money(invoice.total_minor, invoice.currency) })
    : t("Issue invoice");
  return (
    <Dialog title={t("New invoice")} onClose={onClose}>
      <Form onSubmit={issue} submit={submit} disabled={!invoice}>
        <TextField
          label={t("Company or name")}
          hint={t("Leave it empty for the guest.")}
          maxLength={120}
          {...bind("name")}
        />
        <TextField label={t("Address")} rows={2} maxLength={300} {...bind("address")} />
        <div class="columns">
          <TextField label={t("VAT number")} maxLength={40} {...bind("taxNumber")} />
          <TextField label={t("Note on the invoice")} maxLength={500} {...bind("note")} />
        </div>
        {isRefusal(preview.error) && !provider.address ? (
          <p class="notice warning">
            <Linked
              href={staffUrl(provider, "/settings")}
              text={t("An invoice needs your address. The owner enters it in the <a>settings</a>.")}
            />
          </p>
        ) : (
          <ErrorMessage error={preview.error} />
        )}
        {invoice && (
          <Table label={t("Lines of the invoice")}>
            <thead>
              <tr>
                <th>{t("Item")}</th>
                <th class="number">{t("VAT")}</th>
                <th class="number">{t("Amount")}</th>
              </tr>
            </thead>
            <tbody>
              {invoice.lines.map((line, index) => (
                <tr key={index}>
                  <td>
                    {line.quantity} × {line.name}
                  </td>
                  <td class="number">{percent(line.tax_rate)}</td>
                  <td class="number">{money(line.amount_minor, invoice.currency)}</td>
                </tr>
              ))}
            </tbody>
          </Table>
        )}
        <small>{t("An invoice cannot be changed. It can only be reversed by a credit note.")}</small>
      </Form>
    </Dialog>
  );
}

function CreditInvoice({ number, onClose }: { number: number; onClose: () => void }) {
  const { id: provider } = useProvider();
  const [note, setNote] = useState("");
  const credit = async () => {
    await write("post", "/v1/invoices/{provider}/{number}/credit", { provider, number }, { note: note || undefined });
    onClose();
  };
  return (
    <Dialog title={t("Reverse invoice {number}?", { number })} onClose={onClose}>
      <Form onSubmit={credit} submit={t("Issue credit note")} danger>
        <p>{t("A credit note reverses the whole invoice, so that you can issue a new one. No money moves.")}</p>
        <TextField label={t("Reason")} maxLength={500} value={note} onChange={setNote} />
      </Form>
    </Dialog>
  );
}

export function Invoices({ about, canIssue }: { about: string; canIssue: boolean }) {
  const { id: provider } = useProvider();
  const [issuing, setIssuing] = useState(false);
  const [crediting, setCrediting] = useState<number | undefined>(undefined);
  const query = useInvoices(about);
  const replaces = toReplace(query.data);
  return (
    <>
      <Loaded query={query}>
        {invoices =>
          invoices.length > 0 && (
            <ul class="plain-list folio-list" aria-label={t("Invoices")}>
              {invoices.map(({ number = 0, kind, credited_by, buyer_name, total_minor, currency }) => (
                <li key={number} class="row">
                  <span class="grow">
                    <a href={apiUrl("/v1/invoices/{provider}/{number}.html", { provider, number })} target="_blank">
                      {kind === "invoice"
                        ? t("Print invoice {number}", { number })
                        : t("Print credit note {number}", { number })}
                    </a>{" "}
                    {credited_by && <Badge>{t("Reversed")}</Badge>}
                    <br />
                    <small>
                      {money(total_minor, currency)} · {buyer_name}
                    </small>
                  </span>
                  {kind === "invoice" && !credited_by && (
                    <button class="small no-print" onClick={() => setCrediting(number)}>
                      {t("Reverse")}
                    </button>
                  )}
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
      {canIssue && (
        <p class="no-print">
          <button disabled={query.loading} onClick={() => setIssuing(true)}>
            {t("New invoice")}
          </button>{" "}
          {replaces && (
            <small>{t("Invoice {number} is reversed and has no replacement yet.", { number: replaces.number })}</small>
          )}
        </p>
      )}
      {issuing && <IssueInvoice about={about} replaces={replaces} onClose={() => setIssuing(false)} />}
      {crediting !== undefined && <CreditInvoice number={crediting} onClose={() => setCrediting(undefined)} />}
    </>
  );
}
