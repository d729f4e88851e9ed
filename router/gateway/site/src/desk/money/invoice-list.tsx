// Issued invoices and credit notes, and what the desk does with them.
import type { ComponentType } from "preact";
import { useState } from "preact/hooks";
import { apiUrl, readFile, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { invoiceLabel } from "@/guest/documents/paper";
import { dotted } from "@/guest/shared/items";
import { formatDay, today } from "@/lib/dates";
import { download } from "@/lib/download";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, MoneyField, RadioGroup, TextField, useDraft } from "@/ui/fields";
import { Badge } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { methodName } from "./methods";

type Invoice = Schemas["Invoice"];
type Props = { invoice: Invoice; onClose: () => void };

const keyOf = ({ provider, number = 0 }: Invoice) => ({ provider, number });

function CreditInvoice({ invoice, onClose }: Props) {
  const [note, setNote] = useState("");
  const credit = async () => {
    await write("post", "/v1/invoices/{provider}/{number}/credit", keyOf(invoice), { note: note || undefined });
    onClose();
  };
  return (
    <Dialog title={t("Reverse invoice {number}?", { number: invoiceLabel(invoice) })} onClose={onClose}>
      <Form onSubmit={credit} submit={t("Issue credit note")} danger>
        <p>{t("A credit note reverses the whole invoice, so that you can issue a new one. No money moves.")}</p>
        <TextField label={t("Reason")} maxLength={500} value={note} onChange={setNote} />
      </Form>
    </Dialog>
  );
}

const tenders = ["transfer", "cash", "terminal"] as const;

function PayInvoice({ invoice, onClose }: Props) {
  const { currency, unpaid_minor: unpaid = 0 } = invoice;
  const { draft, bind } = useDraft<{ tender: (typeof tenders)[number]; amount_minor?: number }>({
    tender: "transfer",
    amount_minor: unpaid || undefined,
  });
  const [keepsRest, setKeepsRest] = useState(unpaid === 0);
  const rest = (draft.amount_minor ?? 0) - unpaid;
  const pay = async () => {
    if (rest > 0 && !keepsRest) throw new InputError(t("Only {amount} is due.", { amount: money(unpaid, currency) }));
    if (!draft.amount_minor) throw new InputError(t("Enter the amount."));
    await write("post", "/v1/invoices/{provider}/{number}/pay", keyOf(invoice), {
      ...draft,
      advance: (rest > 0 && keepsRest) || undefined,
    });
    onClose();
  };
  return (
    <Dialog title={t("Payment for invoice {number}", { number: invoiceLabel(invoice) })} onClose={onClose}>
      <Form onSubmit={pay} submit={t("Record {amount}", { amount: money(draft.amount_minor ?? 0, currency) })}>
        <MoneyField label={t("Amount received")} currency={currency} required {...bind("amount_minor")} />
        <RadioGroup
          label={t("Payment method")}
          options={tenders.map(tender => [tender, methodName({ way: "desk", tender })] as const)}
          {...bind("tender")}
        />
        {rest > 0 && <Checkbox label={t("Keep the rest as credit")} value={keepsRest} onChange={setKeepsRest} />}
      </Form>
    </Dialog>
  );
}

function SendInvoice({ invoice, onClose }: Props) {
  const [email, setEmail] = useState(invoice.mailed_to?.at(-1) ?? "");
  const send = async () => {
    await write("post", "/v1/invoices/{provider}/{number}/send", keyOf(invoice), { email });
    toast(t("The mail will be sent to {email}.", { email }));
    onClose();
  };
  return (
    <Dialog title={t("Mail to {name}", { name: invoice.buyer_name })} onClose={onClose}>
      <Form onSubmit={send} submit={t("Send")}>
        <TextField label={t("E-mail")} type="email" required maxLength={254} value={email} onChange={setEmail} />
      </Form>
    </Dialog>
  );
}

function State({ invoice }: { invoice: Invoice }) {
  const { zone } = useProvider();
  const { unpaid_minor: unpaid, due_day: due = invoice.day } = invoice;
  if (invoice.credited_by) return <Badge>{t("Reversed")}</Badge>;
  if (unpaid === undefined) return null;
  if (unpaid === 0 && invoice.written_off_minor) return <Badge>{t("Written off")}</Badge>;
  if (unpaid === 0) return <Badge tone="success">{t("Paid")}</Badge>;
  const amount = money(unpaid, invoice.currency);
  return due < today(zone) ? (
    <Badge tone="danger">{t("{amount} overdue", { amount })}</Badge>
  ) : (
    <Badge tone="warning">{t("{amount} unpaid", { amount })}</Badge>
  );
}

function Row({ invoice }: { invoice: Invoice }) {
  const [open, setOpen] = useState<{ Action: ComponentType<Props> } | undefined>(undefined);
  const { kind, mailed_to, bookings = [invoice] } = invoice;
  const number = invoiceLabel(invoice);
  const save = async () =>
    download(await readFile("/v1/invoices/{provider}/{number}.xml", keyOf(invoice)), `${number}.xml`);
  const button = (text: string, Action: ComponentType<Props>) => (
    <button class="small" onClick={() => setOpen({ Action })}>
      {text}
    </button>
  );
  return (
    <li class="row between">
      <span>
        <a href={apiUrl("/v1/invoices/{provider}/{number}.html", keyOf(invoice))} target="_blank">
          {kind === "invoice" ? t("Print invoice {number}", { number }) : t("Print credit note {number}", { number })}
        </a>{" "}
        <State invoice={invoice} />
        <br />
        <small>
          {dotted(
            money(invoice.total_minor, invoice.currency),
            invoice.buyer_name,
            formatDay(invoice.day),
            bookings.map(({ reference }) => reference).join(", "),
            mailed_to && t("Mail to {name}", { name: mailed_to.join(", ") }),
          )}
        </small>
      </span>
      <span class="row no-print">
        {kind === "invoice" && button(invoice.unpaid_minor ? t("Record payment") : t("Record overpayment"), PayInvoice)}
        {button(t("Send by mail"), SendInvoice)}
        <ActionButton class="small" onClick={save}>
          {t("E-invoice")}
        </ActionButton>
        {kind === "invoice" && !invoice.credited_by && button(t("Reverse"), CreditInvoice)}
      </span>
      {open && <open.Action invoice={invoice} onClose={() => setOpen(undefined)} />}
    </li>
  );
}

export const InvoiceList = ({ invoices }: { invoices: Invoice[] }) => (
  <ul class="plain-list folio-list" aria-label={t("Invoices")}>
    {invoices.map(invoice => (
      <Row key={invoice.number} invoice={invoice} />
    ))}
  </ul>
);
