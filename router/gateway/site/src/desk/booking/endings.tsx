// The dialogs for a booking that does not go ahead, or not yet: cancelling, a no-show, and a longer hold.
import { useState } from "preact/hooks";
import { ask, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import { isDay, timeAt } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage, Form } from "@/ui/action";
import { Checkbox, SelectField } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { readBill } from "../money/folio";
import { InvoiceWarning } from "../money/invoices";
import { bookedPeriodText, momentText, typesText, unitWord, type Booking } from "../shared/bookings";
import { isShared } from "../shared/joint";
import { currentQuote, refundText } from "../shared/quote";
import type { TaskProps } from "./check-out";
import { useReason } from "./answer";

/** The only item, if it is let by the day. */
function bookableDay({ own, offers }: Booking) {
  const { offer = "", from = "", to = "" } = own[0] ?? {};
  const { kind, policy } = offers[offer] ?? {};
  return own.length === 1 && isDay(from) && kind !== "room"
    ? { offer, from, to, isInstant: !policy?.approval }
    : undefined;
}

export function Cancel({ booking, onClose }: TaskProps) {
  const { id: provider, zone, kind } = useProvider();
  const { id, currency, fee_minor: earlier = 0 } = booking;
  const [waive, setWaive] = useState(false);
  const [waiveEarlier, setWaiveEarlier] = useState(true);
  const [isGuestsWish, setGuestsWish] = useState(false);
  const { reason, reasonField } = useReason();
  const seesMoney = useSeesMoney();
  const mayWithdraw =
    isShared(booking, provider) && booking.stage === "confirmed" && booking.own.length === booking.items.length;
  const leavesFees = seesMoney && mayWithdraw && !isGuestsWish && earlier > 0;
  const waivesEarlier = leavesFees && waiveEarlier;
  const terms = { waive_fee: waive, guests_wish: isGuestsWish || undefined };
  const query = useQuery(() => ask("/v1/reservations/{id}/cancel/quote", { id }, terms), [id, terms]);
  const quote = currentQuote(query);
  const fee = quote?.fee_minor ?? 0;
  const due = Math.max((quote?.due_minor ?? 0) - (waivesEarlier ? earlier : 0), 0);
  const day = mayWithdraw && !isGuestsWish ? bookableDay(booking) : undefined;
  const [closesDay, setClosesDay] = useState(bookableDay(booking)?.isInstant ?? false);
  const cancel = async () => {
    const { version } = waivesEarlier
      ? await write("post", "/v1/reservations/{id}/waive-fee", { id }, { provider, version: booking.version })
      : booking;
    // A reason would tell the guest that the business has withdrawn.
    await write(
      "post",
      "/v1/reservations/{id}/cancel",
      { id },
      { ...terms, version, reason: isGuestsWish ? undefined : reason, expected_fee_minor: fee },
    );
    toast(t("The booking of {name} is cancelled.", { name: booking.name }));
    onClose();
    if (!day || !closesDay) return;
    const period = { starts_at: timeAt(day.from, "00:00", zone), ends_at: timeAt(day.to, "00:00", zone) };
    const closure = { ...period, offers: kind === "band" ? undefined : [day.offer], only_if_empty: true };
    await write("post", "/v1/providers/{provider}/closures", { provider }, closure).catch(() =>
      toast(t("The booking is cancelled, but its day is still on sale. Close it in the diary."), { danger: true }),
    );
  };
  const submit =
    fee > 0 ? t("Cancel with a fee of {amount}", { amount: money(fee, currency) }) : t("Cancel the booking");
  return (
    <Form onSubmit={cancel} submit={submit} danger disabled={!quote}>
      <p>
        {typesText(booking)} · {bookedPeriodText(booking, zone)}
      </p>
      <ErrorMessage error={query.error} />
      {quote && (
        <p>
          {fee > 0 ? t("The fee is {amount}.", { amount: money(fee, currency) }) : t("There is no fee for this.")}{" "}
          {due > 0 ? t("The guest will owe {amount}.", { amount: money(due, currency) }) : ""}{" "}
          {waivesEarlier && quote.refund_minor
            ? t("At least {amount} goes back to the guest.", { amount: money(quote.refund_minor, currency) })
            : refundText(quote)}
        </p>
      )}
      {!isGuestsWish && reasonField}
      {mayWithdraw && (
        <Checkbox
          label={t("The guest asked for this")}
          hint={t(
            "Your cancellation fee then applies. Otherwise you withdraw, without a fee. Only your part is cancelled.",
          )}
          value={isGuestsWish}
          onChange={setGuestsWish}
        />
      )}
      {day && (
        <Checkbox
          label={t("Take this day off sale")}
          hint={t("Otherwise, this guest or any other can book you for it again at once.")}
          value={closesDay}
          onChange={setClosesDay}
        />
      )}
      {leavesFees && (
        <Checkbox
          label={t("Waive the earlier fees")}
          hint={t("Otherwise, fees of {amount} for earlier changes stay on the bill.", {
            amount: money(earlier, currency),
          })}
          value={waiveEarlier}
          onChange={setWaiveEarlier}
        />
      )}
      <InvoiceWarning about={id} />
      {seesMoney && (fee > 0 || waive) && <Checkbox label={t("Waive the fee")} value={waive} onChange={setWaive} />}
    </Form>
  );
}

export function NoShow({ booking, onClose }: TaskProps) {
  const provider = useProvider();
  const word = unitWord(provider);
  const { id, currency, own, offers } = booking;
  const seesMoney = useSeesMoney();
  const paid = useQuery(async () => (seesMoney ? (await readBill(id, provider.id)).bill.paid_minor : 0), [id]).data;
  const isTable = own.every(item => offers[item.offer]?.kind === "table"); // it is free again by itself
  const owed = booking.no_show_minor ?? booking.total_minor;
  const [waive, setWaive] = useState(false);
  const [free, setFree] = useState(!isTable);
  const mark = async () => {
    const terms = { waive_fee: waive || undefined };
    const { version } =
      booking.stage === "no_show" // the first step of an earlier attempt went through
        ? booking
        : await write("post", "/v1/reservations/{id}/no-show", { id }, { ...terms, version: booking.version });
    if (free) await write("post", "/v1/reservations/{id}/cancel", { id }, { ...terms, version });
    toast(
      sentences(
        t("{name} is a no-show.", { name: booking.name }),
        (free || isTable) && t("The {noun} is on sale again.", word),
      ),
    );
    onClose();
  };
  return (
    <Form onSubmit={mark} submit={t("Mark as no-show")} danger>
      <p hidden={!seesMoney}>
        {owed > 0 && !waive
          ? t("A no-show costs the guest {amount}.", { amount: money(owed, currency) })
          : t("The guest owes nothing for the booking.")}{" "}
        {paid ? t("They have paid {amount}.", { amount: money(paid, currency) }) : ""}
      </p>
      {owed > 0 && !waive && booking.cancellation?.[0]?.fee_minor === 0 && (
        <p class="notice warning">{t("It may be too early: the guest can still cancel free of charge.")}</p>
      )}
      {!isTable && (
        <Checkbox
          label={t("Free the {noun}", word)}
          hint={t("This also cancels the booking. You can reinstate it while there is space.")}
          value={free}
          onChange={setFree}
        />
      )}
      <InvoiceWarning about={id} />
      {seesMoney && (owed > 0 || waive) && <Checkbox label={t("Waive the fee")} value={waive} onChange={setWaive} />}
    </Form>
  );
}

const HOUR_MS = 3_600_000;

export const holdTimes = () =>
  [
    [HOUR_MS, t("1 hour")],
    [4 * HOUR_MS, t("4 hours")],
    [24 * HOUR_MS, t("1 day")],
    [72 * HOUR_MS, t("3 days")],
    [168 * HOUR_MS, t("1 week")],
  ] as const;

export function holdText(
  { hold_expires_at, hold_cut }: { hold_expires_at?: string; hold_cut?: boolean },
  zone?: string,
) {
  return sentences(
    t("It is held until {time}.", { time: momentText(hold_expires_at, zone) }),
    hold_cut && t("Your terms allow no longer hold."),
  );
}

export function ExtendHold({ booking: { id, version }, onClose }: TaskProps) {
  const { zone } = useProvider();
  const [ttlMs, setTtlMs] = useState(24 * HOUR_MS);
  const extend = async () => {
    toast(
      holdText(await write("post", "/v1/reservations/{id}/prolong", { id }, { hold_ttl_ms: ttlMs, version }), zone),
    );
    onClose();
  };
  return (
    <Form onSubmit={extend} submit={t("Extend the hold")}>
      <SelectField<number> label={t("Hold from now for")} options={holdTimes()} value={ttlMs} onChange={setTtlMs} />
    </Form>
  );
}
