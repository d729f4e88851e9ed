// The priced lines of a booking, with the charges that the desk posts and the fees that it can waive.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer, Schemas } from "@/api/types";
import { minutesBetween } from "@/guest/shared/items";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { counted } from "@/owner/parts/nouns";
import { periodNoun } from "@/owner/parts/words";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { Badge, Table } from "@/ui/page";
import { useInvoiceWarning } from "../money/invoices";
import { percent } from "../money/methods";
import { lengthText, momentText, type Booking, type Period } from "../shared/bookings";
import type { TaskProps } from "./check-out";

type Line = Schemas["ReserveLine"];
type Draft = { extra: string; name: string; price?: number; quantity?: number; vat?: number };

function PostCharge({ booking: { id, own, offers, currency }, onClose }: TaskProps) {
  const offer = offers[own[0]?.offer ?? ""];
  const extras = offer?.extras?.filter(extra => !extra.city_tax) ?? [];
  const { draft, bind, change } = useDraft<Draft>({
    extra: "",
    name: "",
    quantity: 1,
    vat: (offer?.tax_rate ?? 0) / 100,
  });
  const choose = (code: string) => {
    const extra = extras.find(one => one.code === code);
    change({
      extra: code,
      ...(extra && { name: extra.name, price: extra.price_minor, vat: (extra.tax_rate ?? 0) / 100 }),
    });
  };
  const post = async () => {
    const { name, price, quantity, vat = 0, extra } = draft;
    const charge = { name: name.trim(), price_minor: price, quantity, tax_rate: Math.round(vat * 100), currency };
    await write(
      "post",
      "/v1/reservations/{id}/charges",
      { id },
      { ...charge, offer: offer?.id, extra: extra || undefined },
    );
    onClose();
  };
  return (
    <Dialog title={t("Post a charge")} onClose={onClose}>
      <Form
        onSubmit={post}
        submit={
          draft.price
            ? t("Post {quantity} × {amount}", { quantity: draft.quantity ?? 1, amount: money(draft.price, currency) })
            : t("Post")
        }
      >
        {extras.length > 0 && (
          <SelectField
            label={t("Extra")}
            options={[["", t("Something else")], ...extras.map(({ code, name }) => [code, name] as const)]}
            value={draft.extra}
            onChange={choose}
          />
        )}
        <TextField label={t("Description")} required maxLength={120} {...bind("name")} />
        <div class="columns">
          <MoneyField label={t("Price, including VAT")} required currency={currency} {...bind("price")} />
          <NumberField label={t("Quantity")} required min={1} max={1000} {...bind("quantity")} />
          <NumberField label={t("VAT %")} required max={100} step={0.01} {...bind("vat")} />
        </div>
      </Form>
    </Dialog>
  );
}

function WaiveFees({ booking: { id, fee_minor, currency, version }, onClose }: TaskProps) {
  const provider = useProvider();
  const [amount, setAmount] = useState(fee_minor);
  const waive = async () => {
    const body = { amount_minor: amount, currency, provider: provider.id, version };
    await write("post", "/v1/reservations/{id}/waive-fee", { id }, body);
    onClose();
  };
  return (
    <Dialog title={t("Waive fees")} onClose={onClose}>
      <Form onSubmit={waive} submit={t("Waive {amount}", { amount: money(amount ?? 0, currency) })} danger>
        <MoneyField
          label={t("Amount")}
          hint={t("This cannot be undone.")}
          required
          currency={currency}
          value={amount}
          onChange={setAmount}
        />
      </Form>
    </Dialog>
  );
}

/** In the periods that the unit price is for: one hour of slots is "2 half hours". */
function pricedLengthText({ from = "", to = "" }: Period, offer: Offer | undefined): string {
  return offer?.slot_minutes
    ? counted(minutesBetween(from, to) / offer.slot_minutes, periodNoun(offer))
    : lengthText({ from, to }, offer);
}

export function Charges({ booking }: { booking: Booking }) {
  const provider = useProvider();
  const [open, setOpen] = useState<"post" | "waive" | undefined>(undefined);
  const { id, currency, state, offers, fee_minor: fees = 0 } = booking;
  const lines = (booking.lines ?? []).filter(line => offers[line.offer]?.provider === provider.id);
  const invoiceWarning = useInvoiceWarning(id);
  const voidCharge = async ({ number = 0, name, amount_minor }: Line) => {
    const text = t("The bill goes down by {amount}, and the line stays visible.", {
      amount: money(amount_minor, currency),
    });
    const question = {
      title: t("Void {name}?", { name }),
      text: `${text} ${invoiceWarning}`,
      button: t("Void {amount}", { amount: money(amount_minor, currency) }),
      danger: true,
    };
    if (await confirm(question)) await write("post", "/v1/reservations/{id}/charges/{number}/void", { id, number }, {});
  };
  const isPerNight = ({ kind, per }: Line) => kind === "item" || per === "night" || per === "person_night";
  return (
    <section class="card stack">
      <div class="row between">
        <h2>{t("Charges")}</h2>
        {state === "confirmed" && (
          <button class="no-print" onClick={() => setOpen("post")}>
            {t("Post a charge")}
          </button>
        )}
      </div>
      <Table label={t("Charges")}>
        <thead>
          <tr>
            <th>{t("Item")}</th>
            <th class="wide-only">{t("Date")}</th>
            <th class="number">{t("Quantity")}</th>
            <th class="number wide-only">{t("Price")}</th>
            <th class="number wide-only">{t("VAT")}</th>
            <th class="number">{t("Amount")}</th>
          </tr>
        </thead>
        <tbody>
          {lines.map((line, index) => (
            <tr key={index}>
              <td>
                {line.name} {line.agreed && <Badge>{t("Agreed price")}</Badge>}{" "}
                {line.included && <Badge>{t("Included")}</Badge>}
                {line.voided_at && <Badge>{t("Voided")}</Badge>}
                {line.number !== undefined && !line.voided_at && (
                  <ActionButton
                    class="quiet small no-print"
                    label={t("Void {name}", { name: line.name })}
                    onClick={() => voidCharge(line)}
                  >
                    {t("Void")}
                  </ActionButton>
                )}
              </td>
              <td class="nowrap wide-only">{momentText(line.posted_at ?? line.from, provider.zone)}</td>
              <td class="number">
                {[line.quantity, isPerNight(line) && pricedLengthText(line, booking.offers[line.offer])]
                  .filter(Boolean)
                  .join(" × ")}
              </td>
              <td class="number wide-only">{line.kind !== "discount" && money(line.unit_price_minor, currency)}</td>
              <td class="number wide-only">{percent(line.tax_rate)}</td>
              <td class="number">{money(line.amount_minor, currency)}</td>
            </tr>
          ))}
          {booking.unowed_tax_minor !== undefined && (
            <tr>
              <td colSpan={2}>{t("City tax for unused nights")}</td>
              <td class="wide-only" colSpan={3} />
              <td class="number">{money(-booking.unowed_tax_minor, currency)}</td>
            </tr>
          )}
          {fees > 0 && (
            <tr>
              <td colSpan={2}>
                {t("Fees for changes, cancellation or no-show")}
                <button class="quiet small no-print" onClick={() => setOpen("waive")}>
                  {t("Waive")}
                </button>
              </td>
              <td class="wide-only" colSpan={3} />
              <td class="number">{money(fees, currency)}</td>
            </tr>
          )}
        </tbody>
      </Table>
      {(state === "cancelled" || booking.stage === "no_show") && (
        <small>{t("The balance shows what is still owed of this.")}</small>
      )}
      {open === "post" && <PostCharge booking={booking} onClose={() => setOpen(undefined)} />}
      {open === "waive" && <WaiveFees booking={booking} onClose={() => setOpen(undefined)} />}
    </section>
  );
}
