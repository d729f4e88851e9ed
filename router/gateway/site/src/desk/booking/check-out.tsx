// Checking out, with warnings of an open balance and of an early departure.
import { useState } from "preact/hooks";
import { ask, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import { addDays, isDay, today } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, Form } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { toast } from "@/ui/toast";
import { readBill } from "../money/folio";
import { InvoiceWarning } from "../money/invoices";
import { needsAttention } from "../money/methods";
import { PaymentRow } from "../money/payment-row";
import { TakePayment } from "../money/take-payment";
import {
  bookedPeriodText,
  momentText,
  owedTotal,
  typesText,
  unitsText,
  type Booking,
  type Item,
} from "../shared/bookings";
import { currentQuote, refundText } from "../shared/quote";

export interface TaskProps {
  booking: Booking;
  onClose: () => void;
}

/** The items without the nights from `end` on. */
function endingOn({ items, own }: Booking, end: string): Item[] {
  return items.flatMap(item => {
    if (!own.includes(item) || !isDay(item.from) || !isDay(item.to) || item.to <= end) return [item];
    return item.from < end ? [{ ...item, to: end }] : [];
  });
}

function Shorten({ booking, end }: { booking: Booking; end: string }) {
  const { id, version } = booking;
  const change = { items: endingOn(booking, end), waive_fee: true };
  const quote = currentQuote(useQuery(() => ask("/v1/reservations/{id}/move/quote", { id }, change), [id, change]));
  if (!quote) return null;
  const shorten = async () => {
    const question = {
      title: t("Shorten the stay?"),
      text: sentences(t("It then ends on {time}.", { time: momentText(end) }), refundText(quote)),
      button: t("Shorten it for {amount}", { amount: money(quote.total_minor, quote.currency) }),
    };
    const body = { ...change, version, expected_total_minor: quote.total_minor };
    if (await confirm(question)) await write("post", "/v1/reservations/{id}/move", { id }, body);
  };
  return (
    <>
      <p>
        <ActionButton onClick={shorten}>
          {t("Charge only the nights used: {amount}", { amount: money(quote.total_minor, quote.currency) })}
        </ActionButton>
      </p>
      {booking.fee_minor ? (
        <p>
          {t("Fees for changes, cancellation or no-show")}: {money(booking.fee_minor, quote.currency)}
        </p>
      ) : null}
      <InvoiceWarning about={id} />
    </>
  );
}

export function CheckOut({ booking, onClose }: TaskProps) {
  const provider = useProvider();
  const { id, name, version, from, to, currency } = booking;
  const [paying, setPaying] = useState(false);
  const seesMoney = useSeesMoney();
  const folio = useQuery(async () => (seesMoney ? readBill(id, provider.id) : undefined), [id]);
  const dropped = (seesMoney && booking.check_out?.saved_tax_minor) || 0;
  const due = seesMoney ? (booking.check_out?.due_minor ?? folio.data?.bill.due_minor ?? booking.due_minor ?? 0) : 0;
  const total = (booking.check_out?.total_minor ?? owedTotal(booking)) + (folio.data?.bill.debt_minor ?? 0);
  const day = today(provider.zone);
  const end = isDay(from) && from >= day ? addDays(from, 1) : day; // a stay has at least one night
  const checkOut = async () => {
    const now = await write("post", "/v1/reservations/{id}/check-out", { id }, { version });
    const undo = () => write("post", "/v1/reservations/{id}/undo", { id }, { version: now.version });
    toast(t("{name} is checked out.", { name }), { undo });
    onClose();
  };
  return (
    <>
      <p>
        {[unitsText(booking), typesText(booking), bookedPeriodText(booking, provider.zone)].filter(Boolean).join(" · ")}
      </p>
      {!seesMoney && isDay(to) && to > day && <p class="notice warning">{t("Early departure.")}</p>}
      {seesMoney && isDay(to) && to > day && to <= end && (
        <p class="notice info">
          {t("The guest leaves without staying the night. One night is charged, and the total is {amount}.", {
            amount: money(total, currency),
          })}
        </p>
      )}
      {seesMoney && isDay(to) && to > end && (
        <div class="notice warning stack tight">
          <p>
            <strong>{t("Early departure.")}</strong>{" "}
            {t(
              "The stay is booked until {date}. The remaining nights go on sale again, and the price stays {amount}.",
              { date: momentText(to), amount: money(total, currency) },
            )}
          </p>
          <Shorten booking={booking} end={end} />
        </div>
      )}
      {dropped > 0 && (
        <p>{t("This is without {amount} of city tax for the unused nights.", { amount: money(dropped, currency) })}</p>
      )}
      {due > 0 && (
        <div class="notice danger row between">
          <strong>{t("Open balance: {amount}", { amount: money(due, currency) })}</strong>
          {folio.data && <button onClick={() => setPaying(true)}>{t("Take payment")}</button>}
        </div>
      )}
      {folio.data?.payments.filter(needsAttention).map(payment => (
        <ul key={payment.id} class="plain-list">
          <PaymentRow payment={payment} lines={folio.data?.lines} />
        </ul>
      ))}
      {(booking.assignments?.length ?? 0) > 1 && <small>{t("This checks out everybody in the booking.")}</small>}
      <Form
        onSubmit={checkOut}
        submit={due > 0 ? t("Check out unpaid") : t("Check out")}
        danger={due > 0}
        disabled={folio.loading}
      />
      {paying && folio.data && (
        <TakePayment
          bill={{ ...folio.data.bill, due_minor: due }}
          hasLines={folio.data.lines !== undefined}
          onClose={() => setPaying(false)}
        />
      )}
    </>
  );
}
