// The invoices and credit notes of a reservation or an order.
import { useState } from "preact/hooks";
import { apiUrl, ask, isRefusal, readAll, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { money } from "@/lib/money";
import { ErrorMessage, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField, useDraft } from "@/ui/fields";
import { Badge, Loaded, Table } from "@/ui/page";
import { toast } from "@/ui/toast";
import { percent } from "./methods";

function IssueInvoice({ about, onClose }: { about: string; onClose: () => void }) {
  const provider = useProvider();
  const { draft, bind } = useDraft({ name: "", address: "", taxNumber: "", note: "" });
  const sale = { about, provider: provider.id };
  // The lines do not depend on the buyer, but a booking without a contact has no preview without one.
  const preview = useQuery(() => ask("/v1/invoices/preview", {}, { ...sale, buyer_name: "Buyer" }), [about]);
  const invoice = preview.error === undefined ? preview.data : undefined;
  const issue = async () => {
    const buyer = {
      buyer_name: draft.name.trim() || undefined,
      buyer_address: draft.address.trim() || undefined,
      buyer_tax_number: draft.taxNumber.trim() || undefined,
    };
    const { number } = await write("post", "/v1/invoices", {}, { ...sale, ...buyer, note: draft.note || undefined });
    toast(`Invoice ${number} is issued.`);
    onClose();
  };
  const submit = invoice ? `Issue invoice for ${money(invoice.total_minor, invoice.currency)}` : "Issue invoice";
  return (
    <Dialog title="New invoice" onClose={onClose}>
      <Form onSubmit={issue} submit={submit} disabled={!invoice}>
        <TextField label="Company or name" hint="Leave it empty for the guest." maxLength={120} {...bind("name")} />
        <TextField label="Address" rows={2} maxLength={300} {...bind("address")} />
        <div class="columns">
          <TextField label="VAT number" maxLength={40} {...bind("taxNumber")} />
          <TextField label="Note on the invoice" maxLength={500} {...bind("note")} />
        </div>
        {isRefusal(preview.error) && !provider.address ? (
          <p class="notice warning">
            An invoice needs your address. The owner enters it in the{" "}
            <a href={staffUrl(provider, "/settings")}>settings</a>.
          </p>
        ) : (
          <ErrorMessage error={preview.error} />
        )}
        {invoice && (
          <Table label="Lines of the invoice">
            <thead>
              <tr>
                <th>Item</th>
                <th class="number">VAT</th>
                <th class="number">Amount</th>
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
        <small>An invoice cannot be changed. It can only be reversed by a credit note.</small>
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
    <Dialog title={`Reverse invoice ${number}?`} onClose={onClose}>
      <Form onSubmit={credit} submit="Issue credit note" danger>
        <p>A credit note reverses the whole invoice, so that you can issue a new one. No money moves.</p>
        <TextField label="Reason" maxLength={500} value={note} onChange={setNote} />
      </Form>
    </Dialog>
  );
}

export function Invoices({ about, canIssue }: { about: string; canIssue: boolean }) {
  const { id: provider } = useProvider();
  const [issuing, setIssuing] = useState(false);
  const [crediting, setCrediting] = useState<number | undefined>(undefined);
  const query = useQuery(() => readAll("/v1/invoices", { about }, page => page.invoices), [about]);
  return (
    <>
      <Loaded query={query}>
        {all => {
          const invoices = all.filter(invoice => invoice.provider === provider);
          return (
            invoices.length > 0 && (
              <ul class="plain-list folio-list" aria-label="Invoices">
                {invoices.map(({ number = 0, kind, credited_by, buyer_name, total_minor, currency }) => (
                  <li key={number} class="row">
                    <span class="grow">
                      <a href={apiUrl("/v1/invoices/{provider}/{number}.html", { provider, number })} target="_blank">
                        Print {kind === "invoice" ? "invoice" : "credit note"} {number}
                      </a>{" "}
                      {credited_by && <Badge>Reversed</Badge>}
                      <br />
                      <small>
                        {money(total_minor, currency)} · {buyer_name}
                      </small>
                    </span>
                    {kind === "invoice" && !credited_by && (
                      <button class="small no-print" onClick={() => setCrediting(number)}>
                        Reverse
                      </button>
                    )}
                  </li>
                ))}
              </ul>
            )
          );
        }}
      </Loaded>
      {canIssue && (
        <p class="no-print">
          <button onClick={() => setIssuing(true)}>New invoice</button>
        </p>
      )}
      {issuing && <IssueInvoice about={about} onClose={() => setIssuing(false)} />}
      {crediting !== undefined && <CreditInvoice number={crediting} onClose={() => setCrediting(undefined)} />}
    </>
  );
}
