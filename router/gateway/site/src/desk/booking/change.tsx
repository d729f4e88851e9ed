// Other dates, rooms, guests, rate plans or prices for a booking, with the new total shown first.
import { useEffect, useRef, useState } from "preact/hooks";
import { ask, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import type { Offer } from "@/api/types";
import { lockedUnit, UnitField } from "@/guest/times/unit-field";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, ErrorMessage, Form } from "@/ui/action";
import { Checkbox } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { toast } from "@/ui/toast";
import { InvoiceWarning } from "../money/invoices";
import type { Booking, Item } from "../shared/bookings";
import { ItemEditor } from "../shared/item-editor";
import { isShared } from "../shared/joint";
import { useOffers } from "../shared/offers";
import { CancellationTerms, ChangeSums, currentQuote, Overrides, type Quote } from "../shared/quote";
import type { TaskProps } from "./check-out";

/** What a change costs, for the button that makes it. */
export const priceText = ({ total_minor, fee_minor, currency }: Quote) =>
  money(total_minor, currency) +
  (fee_minor > 0 ? ` ${t("plus a fee of {amount}", { amount: money(fee_minor, currency) })}` : "");

/** Quotes the move of a booking to `own` in place of this provider's items, and makes it at the quoted price. */
export function useMove(booking: Booking, own: Item[] | undefined, unit?: string) {
  const { id, version } = booking;
  const [waive, setWaive] = useState(false);
  const seesMoney = useSeesMoney();
  const [keepTerms, setKeepTerms] = useState(false);
  const periodsOf = (items: Item[]) => [...new Set(items.map(({ from, to }) => `${from} ${to}`))].join();
  const hasNewDates = own !== undefined && periodsOf(own) !== periodsOf(booking.own);
  const others = booking.items.filter(item => !booking.own.includes(item));
  const isJoint = isShared(booking, useProvider().id);
  const asksWhoseWish = own !== undefined && (hasNewDates || isJoint) && booking.stage === "confirmed";
  const change = own && {
    items: [...own, ...others],
    unit,
    waive_fee: waive,
    guests_wish: (asksWhoseWish && (isJoint || booking.whole !== undefined) && !keepTerms) || undefined,
    usual_terms: booking.state === "held" || (hasNewDates && !keepTerms) || undefined,
  };
  const load = async () => change && ask("/v1/reservations/{id}/move/quote", { id }, change);
  const query = useQuery(load, [id, change], { keepPrevious: true });
  const quote = currentQuote(query);
  const move = async () => {
    if (!change || !quote) return undefined;
    const expected = { expected_total_minor: quote.total_minor, expected_fee_minor: quote.fee_minor };
    return write("post", "/v1/reservations/{id}/move", { id }, { ...change, ...expected, version });
  };
  const unlock = () => write("post", "/v1/reservations/{id}/lock", { id }, { unlock: true });
  const summary = (
    <div class="stack" aria-busy={query.loading} aria-live="polite">
      {booking.providers && (
        <p class="notice warning">
          {t(
            "This changes only your part. The other businesses stay on their date. The guest can request a new date for all on their booking's page.",
          )}
        </p>
      )}
      <ErrorMessage error={query.error} />
      {query.error !== undefined && booking.assignments?.some(one => one.locked) && (
        <p class="row">
          {t("The booking is locked to its room, which may be what is in the way.")}
          <ActionButton onClick={unlock}>{t("Unlock")}</ActionButton>
        </p>
      )}
      {query.error === undefined && query.data && <ChangeSums quote={query.data} before={booking} />}
      {quote && <Overrides reasons={quote.overrides} />}
      {quote && booking.stage === "confirmed" && (
        <CancellationTerms periods={quote.cancellation} currency={quote.currency} />
      )}
      {asksWhoseWish && (
        <Checkbox
          label={t("The guest did not ask for this")}
          hint={t("Cancelling then costs no more than before, and stays free for as long.")}
          value={keepTerms}
          onChange={setKeepTerms}
        />
      )}
      {change && <InvoiceWarning about={id} />}
      {seesMoney && (waive || (query.data?.fee_minor ?? 0) > 0) && (
        <Checkbox label={t("Waive the fee")} value={waive} onChange={setWaive} />
      )}
    </div>
  );
  return { quote, move, summary };
}

function ChangeForm({ booking, offers, onClose }: TaskProps & { offers: Offer[] }) {
  const [items, setItems] = useState(booking.own);
  const presentUnit = lockedUnit(booking, booking.offers);
  const [chosenUnit, setUnit] = useState(presentUnit);
  const [only] = items;
  const isSingle = items.length === 1 && (only?.quantity ?? 1) === 1 && only?.offer === booking.own[0]?.offer;
  const unitOffer = isSingle && booking.items.length === 1 && only ? booking.offers[only.offer] : undefined;
  const unit = unitOffer && chosenUnit;
  const isSame = JSON.stringify(items) === JSON.stringify(booking.own) && unit === presentUnit;
  const { quote, move, summary } = useMove(booking, isSame ? undefined : items, unit);
  const fields = useRef<HTMLDivElement>(null);
  useEffect(() => fields.current?.querySelector("input")?.focus(), []);
  // What was sold may have been archived since.
  const sold = booking.own.flatMap(({ offer }) =>
    offers.some(({ id }) => id === offer) ? [] : (booking.offers[offer] ?? []),
  );
  const save = async () => {
    await move();
    toast(t("The booking of {name} is changed.", { name: booking.name }));
    onClose();
  };
  return (
    <Form
      onSubmit={save}
      submit={quote ? t("Change for {price}", { price: priceText(quote) }) : t("Change")}
      disabled={!quote}
    >
      <div class="stack" ref={fields}>
        <ItemEditor
          isBooked
          sold={booking.lines}
          items={items}
          offers={[...offers, ...new Set(sold)]}
          onChange={setItems}
        />
        {unitOffer && <UnitField offer={unitOffer} value={unit} onChange={setUnit} />}
      </div>
      {summary}
    </Form>
  );
}

export function Change(props: TaskProps) {
  // If somebody else changes the items meanwhile, the form starts again from theirs.
  const key = JSON.stringify(props.booking.own);
  const [opened] = useState(key);
  return (
    <>
      {key !== opened && (
        <p class="notice warning" role="alert">
          {t("Somebody else has just changed this booking. Enter your change again.")}
        </p>
      )}
      <Loaded query={useOffers()}>{offers => <ChangeForm key={key} {...props} offers={offers} />}</Loaded>
    </>
  );
}
