import { useState } from "preact/hooks";
import { ask, isRefusal, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { invoiceLabel } from "@/guest/documents/paper";
import { dotted } from "@/guest/shared/items";
import { formatShortDay } from "@/lib/dates";
import { languages, t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { useDebounced } from "@/lib/timers";
import { ErrorMessage, Form } from "@/ui/action";
import { CountryField } from "@/ui/country-field";
import { Dialog } from "@/ui/dialog";
import { Checkbox, MoneyField, NumberField, RadioGroup, SelectField, TextField, useDraft } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Table } from "@/ui/page";
import { toast } from "@/ui/toast";
import { methodName, percent } from "./methods";
import { useOtherBookings, type OtherBooking as Further } from "./other-bookings";

type Invoice = Schemas["Invoice"];
type Shares = Record<number, number | undefined>;

const MATCHES_MAX = 53; // all dates of a series

function FurtherBookings({
  about,
  value,
  onChange,
}: {
  about: string;
  value: Further[];
  onChange: (all: Further[]) => void;
}) {
  const [text, setText] = useState("");
  const query = useOtherBookings(text, MATCHES_MAX + value.length + 2);
  const found = (query.data ?? []).filter(({ id }) => id !== about && !value.some(one => one.id === id));
  return (
    <div class="stack tight">
      <TextField
        label={t("Add another booking")}
        placeholder={t("Name or reference")}
        type="search"
        value={text}
        onChange={setText}
      />
      {[...value, ...found.slice(0, MATCHES_MAX)].map(one => (
        <Checkbox
          key={one.id}
          label={one.text}
          value={value.includes(one)}
          onChange={on => onChange(on ? [...value, one] : value.filter(other => other !== one))}
        />
      ))}
      {found.length > MATCHES_MAX && <small>{t("More bookings match. Type the reference.")}</small>}
      <ErrorMessage error={query.error} />
    </div>
  );
}

/** The lines that can be chosen. Discounts follow them. */
function choicesOf(whole: Invoice | undefined) {
  const references = whole?.bookings?.flatMap(({ reference, line_count }) => Array<string>(line_count).fill(reference));
  return (whole?.lines ?? [])
    .map((line, index) => ({ ...line, reference: references?.[index] }))
    .filter(({ kind }) => kind !== "discount")
    .map((line, index) => ({ ...line, position: index + 1 }));
}

function Lines({
  whole,
  chosen,
  omitted,
  onChange,
}: {
  whole: Invoice;
  chosen?: Invoice;
  omitted: number[];
  onChange: (omitted: number[]) => void;
}) {
  const figures = (line: Invoice["lines"][number]) => (
    <>
      <td class="number">{percent(line.tax_rate)}</td>
      <td class="number">{money(line.amount_minor, whole.currency)}</td>
    </>
  );
  return (
    <Table label={t("Lines of the invoice")}>
      <thead>
        <tr>
          <th>{t("Item")}</th>
          <th class="number">{t("VAT")}</th>
          <th class="number">{t("Amount")}</th>
        </tr>
      </thead>
      <tbody>
        {choicesOf(whole).map(({ position, ...line }) => (
          <tr key={position}>
            <td>
              <Checkbox
                label={dotted(`${line.quantity} × ${line.name}`, line.reference)}
                value={!omitted.includes(position)}
                onChange={on => onChange(on ? omitted.filter(other => other !== position) : [...omitted, position])}
              />
            </td>
            {figures(line)}
          </tr>
        ))}
        {chosen?.lines
          .filter(({ kind }) => kind === "discount")
          .map((line, index) => (
            <tr key={index}>
              <td>{line.name}</td>
              {figures(line)}
            </tr>
          ))}
      </tbody>
    </Table>
  );
}

function Missing({ missing }: { missing: NonNullable<Invoice["missing"]> }) {
  const texts = {
    seller_tax_number: t("your VAT number (in the settings)"),
    seller_country: t("your country (in the settings)"),
    buyer_address: t("the buyer's address"),
    exemption_note: t("the reason for 0% VAT (in the settings)"),
    exchange_rate: t("the exchange rate"),
    valid_currency: t("a currency that electronic invoices allow"),
    valid_tax_rate: t("a VAT rate that electronic invoices allow"),
  };
  return (
    <p class="notice warning">
      {t("A company may reject this invoice, because it lacks: {list}.", {
        list: missing.map(one => texts[one]).join(", "),
      })}
    </p>
  );
}

export function IssueInvoice({ about, replaces, onClose }: { about: string; replaces?: Invoice; onClose: () => void }) {
  const provider = useProvider();
  const { buyer_name, buyer_address, buyer_tax_number, buyer_country, buyer_reference, language } = replaces ?? {};
  const { draft, bind } = useDraft({
    buyer_name,
    buyer_address,
    buyer_tax_number,
    buyer_country,
    buyer_reference,
    language,
    note: "",
  });
  const [further, setFurther] = useState<Further[]>(
    (replaces?.bookings ?? []).filter(one => one.about !== about).map(one => ({ id: one.about, text: one.reference })),
  );
  const [omitted, setOmitted] = useState<number[]>([]);
  const [parts, setParts] = useState<Shares>({});
  const [whose, setWhose] = useState<Record<string, string>>({});
  const [rate, setRate] = useState<number | undefined>(undefined);
  const [feeRate, setFeeRate] = useState<number | undefined>(undefined);
  const [ticked, setTicked] = useState(replaces?.separate);
  const texts: Partial<typeof draft> = Object.fromEntries(Object.entries(draft).filter(([, text]) => text?.trim()));

  // The name decides whose money is unclear. Of the address, a preview asks only whether there is one.
  const name = useDebounced(texts.buyer_name ?? "-", 300);
  const fee_tax_rate = feeRate && Math.round(feeRate * 100);
  const sale = {
    about,
    fee_tax_rate,
    provider: provider.id,
    also: further.length > 0 ? further.map(({ id }) => id) : undefined,
  };
  const whole = useQuery(() => ask("/v1/invoices/preview", {}, { ...sale, buyer_name: "-" }), [sale]).data;
  const taken = choicesOf(whole).filter(({ position }) => !omitted.includes(position));
  const shares = taken.flatMap(({ position: line }) => (parts[line] ? [{ line, amount_minor: parts[line] }] : []));
  const lines = omitted.length + shares.length > 0 ? taken.map(({ position }) => position) : undefined;
  // A guest who has paid everything usually wants only their company's name on the invoice.
  const isAllPaid = whole?.due_minor === 0 && whole.total_minor > 0 && !lines;
  const separate = ticked ?? (texts.buyer_name !== undefined && !isAllPaid);
  const choice = {
    ...sale,
    lines,
    separate: separate || undefined,
    shares: shares.length > 0 ? shares : undefined,
    exchange_millionths: rate ? Math.round(rate * 1e6) : undefined,
  };
  const asked = { ...choice, buyer_name: name, buyer_address: texts.buyer_address && "-" };
  const preview = useQuery(
    async () => (lines?.length === 0 ? undefined : ask("/v1/invoices/preview", {}, asked)),
    [asked],
    { keepPrevious: true },
  );
  const invoice = preview.error === undefined ? preview.data : undefined;

  const unclear = invoice?.unclear_payments;
  const payments = unclear?.map(({ payment }) => payment).filter(payment => whose[payment] === "buyer");
  const isReady =
    invoice &&
    !preview.loading &&
    name === (texts.buyer_name ?? "-") &&
    !unclear?.some(({ payment }) => !whose[payment]);
  const hasPayers = whole?.payer_id !== undefined;
  const issue = async () => {
    const issued = await write(
      "post",
      "/v1/invoices",
      {},
      { ...choice, ...texts, payments, ask_first: hasPayers || undefined, expected_total_minor: invoice?.total_minor },
    );
    toast(t("Invoice {number} is issued.", { number: invoiceLabel(issued) }));
    onClose();
  };
  const changeBookings = (all: Further[]) => {
    if (all.length < further.length) {
      setOmitted([]); // the positions have shifted
      setParts({});
    }
    setFurther(all);
  };
  const submit = invoice
    ? t("Issue invoice for {amount}", { amount: money(invoice.total_minor, invoice.currency) })
    : t("Issue invoice");
  const tag = (draft.language ?? invoice?.language ?? "en").slice(0, 2).toLowerCase();
  return (
    <Dialog title={t("New invoice")} onClose={onClose} wide>
      <Form onSubmit={issue} submit={submit} disabled={!isReady}>
        <div class="columns">
          <TextField
            label={t("Company or name")}
            hint={t("Leave it empty for the guest.")}
            maxLength={120}
            {...bind("buyer_name")}
          />
          <TextField label={t("Address")} rows={2} maxLength={300} {...bind("buyer_address")} />
          <CountryField {...bind("buyer_country")} value={draft.buyer_country ?? invoice?.buyer_country} />
        </div>
        <div class="columns">
          <TextField label={t("VAT number")} maxLength={40} {...bind("buyer_tax_number")} />
          <TextField label={t("Buyer's order number")} maxLength={80} {...bind("buyer_reference")} />
          <SelectField
            label={t("Language of the invoice")}
            options={Object.entries(languages)}
            {...bind("language")}
            value={tag in languages ? tag : "en"}
          />
        </div>
        <div class="columns">
          <FurtherBookings about={about} value={further} onChange={changeBookings} />
          <TextField label={t("Note on the invoice")} maxLength={500} {...bind("note")} />
          {(feeRate !== undefined || (whole ?? invoice)?.lines.some(({ kind }) => kind === "fee")) && (
            <NumberField label={t("VAT on fees in %")} max={100} step={0.01} value={feeRate} onChange={setFeeRate} />
          )}
          {whole?.tax_currency && (
            <NumberField
              label={t("Exchange rate: 1 {from} in {to}", { from: whole.currency, to: whole.tax_currency })}
              step={0.000001}
              value={rate}
              onChange={setRate}
            />
          )}
        </div>
        {whole && <Lines whole={whole} chosen={invoice} omitted={omitted} onChange={setOmitted} />}
        {hasPayers && (
          <details class="stack tight">
            <summary>{t("Invoice only a part of a line")}</summary>
            {taken.map(line => (
              <MoneyField
                key={line.position}
                label={t("Part of {line}", { line: dotted(line.name, line.reference) })}
                currency={whole.currency}
                value={parts[line.position]}
                onChange={part => setParts({ ...parts, [line.position]: part })}
              />
            ))}
          </details>
        )}
        <Checkbox
          label={t("The buyer pays separately")}
          hint={t("What the guest pays counts for the rest of the booking first.")}
          value={separate}
          onChange={setTicked}
        />
        {invoice?.unclear_payments?.map(one => (
          <RadioGroup<string>
            key={one.payment}
            label={t("Whose money is {payment}?", {
              payment: dotted(
                money(one.amount_minor, invoice.currency),
                methodName(one),
                formatShortDay(one.created_at, provider.zone),
              ),
            })}
            options={[
              ["buyer", t("This buyer's: it pays this invoice")],
              ["other", t("Somebody else's: it pays their own lines, or goes back")],
            ]}
            value={whose[one.payment] ?? ""}
            onChange={answer => setWhose({ ...whose, [one.payment]: answer })}
          />
        ))}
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
        {invoice?.missing && <Missing missing={invoice.missing} />}
        <small>{t("An invoice cannot be changed. It can only be reversed by a credit note.")}</small>
      </Form>
    </Dialog>
  );
}
