// Changing a booking's dates, guests or extras, with the new price in sight.
import { useEffect, useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { isMailLink } from "@/api/guest-key";
import { useQuery } from "@/api/query";
import type { Reservation, Schemas } from "@/api/types";
import { useNavigate } from "@/lib/address";
import { addMinutes } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { storage, useStored } from "@/lib/storage";
import { TableTimes } from "@/restaurant/table/times";
import { ErrorMessage, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { explain } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { venueText } from "../checkout/event";
import type { Deposit } from "../joint/deposits";
import { SeparateBookings } from "../joint/successors";
import { useChangeVenue } from "../joint/venue";
import { refundText, type Bill } from "../payment/bills";
import { PayBill } from "../payment/pay";
import { useAcceptance } from "../privacy/accept";
import { readExpanded } from "../shared/expand";
import { EventDays } from "../shared/free-days";
import { ExtraFields, ItemFields } from "../shared/item-fields";
import {
  dotted,
  minutesBetween,
  partyText,
  providerOf,
  providersOf,
  whenText,
  type Expanded,
  type Item,
} from "../shared/items";
import { Amount } from "../shared/price-lines";
import { Terms } from "../shared/terms";
import { bookingUrl } from "../shared/unfinished";
import { lockedUnit, UnitField } from "../times/unit-field";
import {
  isAddition,
  isSameTime,
  movableItems,
  presentPrice,
  quoteMove,
  requestFor,
  type MoveAnswer,
  type Price,
} from "./move-quote";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  bills: Bill[];
}

const storageName = (id: string) => `move:${id}`;

/** Whether a business has withdrawn since the last call, which outdates the stored items. */
function hasNewWithdrawal({ id, withdrawn = [] }: Reservation) {
  const seen = storage.get(`withdrawn:${id}`);
  storage.set(`withdrawn:${id}`, String(withdrawn.length));
  return Number(seen) < withdrawn.length;
}

/** The items in the open dialog. They are stored so that it is open again after a card payment. */
export function useMove(id: string, booking: Reservation | undefined) {
  const [items, setItems] = useStored<Item[] | null>(storageName(id), null);
  useEffect(() => void (booking && hasNewWithdrawal(booking) && setItems(null)), [booking?.version]);
  return [items, setItems] as const;
}

export const depositAfterJoiningText = (deposit: number, currency: string) =>
  t("A deposit of {amount} is due once you have added it to your booking.", { amount: money(deposit, currency) });

/** Makes the booking's page open with the move to these items. */
export function prepareMove(booking: Reservation, items: Item[]) {
  hasNewWithdrawal(booking);
  storage.set(storageName(booking.id), JSON.stringify(items));
}

/** For a request of other dates, whose price is `total`. */
export function priceChangeText(booking: Reservation, requested: Item[], total: number): string {
  const before = presentPrice(booking, requested);
  if (total === before) return t("The price stays the same.");
  return t("The price changes from {before} to {after}.", {
    before: money(before, booking.currency),
    after: money(total, booking.currency),
  });
}

export const afterApprovalText = () =>
  t("Once the change is approved, we move your booking. If it costs more, we ask you first.");

export function Sums({ booking, price }: { booking: Reservation; price: Price }) {
  const { total_minor: total, due_minor: due, currency } = price;
  const difference = total - booking.total_minor;
  return (
    <dl class="stack tight">
      <Amount label={t("Previous total")} amount={money(booking.total_minor, booking.currency)} />
      <Amount label={t("Difference")} amount={(difference > 0 ? "+" : "") + money(difference, currency)} />
      <Amount total label={t("New total")} amount={money(total, currency)} />
      <Amount label={t("Fee for this change")} amount={money(price.fee_minor, currency)} />
      {due !== undefined && <Amount label={t("Left to pay afterwards")} amount={money(due, currency)} />}
    </dl>
  );
}

function NewPrice({ booking, expanded, bills, quote }: Props & { quote: Schemas["ReserveQuoteReply"] }) {
  const refund = refundText(quote, bills, quote.total_minor + quote.fee_minor + (booking.fee_minor ?? 0));
  return (
    <div class="notice stack" role="status">
      <Sums booking={booking} price={quote} />
      {refund && <strong>{refund}</strong>}
      <Terms
        periods={quote.cancellation}
        lines={quote.lines}
        total={quote.total_minor}
        currency={quote.currency}
        zone={providersOf(booking.items, expanded)[0]?.zone}
      />
    </div>
  );
}

/** A missing deposit or prepayment is paid here, to one business after the other. */
function Refused({ booking, expanded, refusal, price, bills }: Props & { refusal: unknown; price?: Price }) {
  const problem = isRefusal(refusal, "NOT_PAID") ? refusal.problem : undefined;
  const { provider, about } = problem ?? {};
  const due_minor = problem?.provider_due_minor ?? problem?.due_minor;
  const bill = bills.find(one => (provider ? one.provider === provider && one.about === about : bills.length === 1));
  const name = booking.providers && expanded.providers?.[provider ?? ""]?.name;
  if (!due_minor || !bill || !price) return <ErrorMessage error={refusal} />;
  return (
    <>
      <div class="notice" role="status">
        <Sums booking={booking} price={price} />
      </div>
      <p class="notice info">
        {t("This change must be paid for first. After paying, you come back here to confirm it.")}
      </p>
      <PayBill
        key={provider}
        required
        name={name}
        bill={{ ...bill, due_minor, separate_due_minor: 0, deposit_due_minor: 0 }}
      />
    </>
  );
}

/** The server quotes the fee of a move only after its approval. Until then, the cancellation fee is its limit. */
function possibleFeeText({ cancellation = [], currency }: Reservation) {
  const limit = cancellation[0]?.fee_minor;
  if (limit)
    return t("A fee for the change can apply, today at most {fee}. A business can waive its fee.", {
      fee: money(limit, currency),
    });
  return "";
}

function Outcome({
  answer,
  onTime,
  ...props
}: Props & { answer: MoveAnswer; onTime: (index: number, from: string) => void }) {
  const { booking, expanded } = props;
  const { items, quote, refusal, nearby } = answer;
  const zone = providersOf(booking.items, expanded)[0]?.zone;
  if (nearby)
    return (
      <>
        <ErrorMessage error={refusal} />
        <TableTimes
          options={nearby.options}
          chosen={undefined}
          zone={zone}
          onChoose={from => onTime(nearby.index, from)}
        />
      </>
    );
  if (quote && answer.isRequest && isAddition(booking, items))
    return (
      <p class="notice info" role="status">
        {t("This costs {price} and needs approval. You pay nothing now, and decide after the answer.", {
          price: money(quote.total_minor, quote.currency),
        })}{" "}
        {!!quote.deposit_minor && depositAfterJoiningText(quote.deposit_minor, quote.currency)}
      </p>
    );
  if (quote && answer.isRequest)
    return (
      <p class="notice info" role="status">
        {priceChangeText(booking, items, quote.total_minor)} {possibleFeeText(booking)} {afterApprovalText()}
      </p>
    );
  const isTable = booking.items.every(item => expanded.offers?.[item.offer]?.kind === "table");
  return (
    <>
      {isTable &&
        items.map((item, index) => (
          <strong key={index}>{dotted(partyText(item), whenText(item, "table", zone))}</strong>
        ))}
      {quote ? <NewPrice {...props} quote={quote} /> : <Refused {...props} refusal={refusal} price={answer.price} />}
    </>
  );
}

export function MoveDialog(
  props: Props & { items: Item[]; setItems: (items: Item[] | null) => void; onDeposit: (deposit: Deposit) => void },
) {
  const { booking, items, setItems } = props;
  const offers = items.map(item => item.offer);
  const { data: expanded = props.expanded, loading } = useQuery(() => readExpanded(offers, props.expanded), [offers]);
  const present = providersOf(booking.items, expanded);
  const joining = providersOf(items, expanded).filter(provider => !present.includes(provider));
  const terms = useAcceptance(joining);
  const halls = items.filter(item => expanded.offers?.[item.offer]?.kind === "hall");
  const newHost = providersOf(halls, expanded).find(provider => joining.includes(provider));
  const [typedVenue, setVenue] = useState<string | undefined>(undefined);
  const venue = newHost && booking.contact?.venue ? (typedVenue ?? venueText(newHost)) : undefined;
  const { id, version } = booking;
  const changeVenue = useChangeVenue(id);
  const navigate = useNavigate();
  const presentUnit = lockedUnit(booking, expanded.offers);
  const [chosenUnit, setUnit] = useState(presentUnit);
  const isSingle = items.length === 1 && (items[0]?.quantity ?? 1) === 1;
  const unit = isSingle ? chosenUnit : undefined;
  const isChanged = unit !== presentUnit || JSON.stringify(items) !== JSON.stringify(movableItems(booking));
  // The day is then chosen already, and the guest's own request would make it look taken.
  const [isPrepared] = useState(isChanged);
  const answer = useQuery(
    async () => (isChanged ? quoteMove(booking, expanded, items, unit) : null),
    [id, items, unit, isChanged, props.bills],
    { keepPrevious: true },
  );
  const quote = answer.data?.quote;
  const { items: quoted = items, isRequest } = answer.data ?? {};
  const [newcomer] = joining;
  const deposit = newcomer && !isRequest ? (quote?.deposit_minor ?? 0) - (booking.deposit_minor ?? 0) : 0;
  const setTime = (index: number, from: string) =>
    setItems(
      items.map((item, at) =>
        at === index ? { ...item, from, to: addMinutes(from, minutesBetween(item.from ?? "", item.to ?? "")) } : item,
      ),
    );
  const request = async () => {
    const details = {
      contact: venue ? { ...booking.contact, venue } : booking.contact,
      accepted_terms: await terms.accepted(),
      expected_total_minor: quote?.total_minor,
      auto_move: !isAddition(booking, quoted) || undefined,
    };
    const made = await write("post", "/v1/reservations", {}, { ...requestFor(booking, quoted), ...details });
    setItems(null);
    if (isMailLink()) toast(t("Your request has been sent"));
    else navigate(bookingUrl(made.id));
  };
  const move = async () => {
    const accepted_terms = await terms.accepted();
    const expected = { expected_total_minor: quote?.total_minor, expected_fee_minor: quote?.fee_minor };
    await write(
      "post",
      "/v1/reservations/{id}/move",
      { id },
      { items: quoted, unit, version, accepted_terms, ...expected },
    );
    setItems(null);
    if (newcomer && deposit > 0) props.onDeposit({ provider: newcomer, amount: deposit });
    toast(t("Your booking has been changed."));
    if (venue && venue !== booking.contact?.venue)
      await changeVenue(venue).catch((error: unknown) => toast(`${t("Venue")}: ${explain(error)}`, { danger: true }));
  };
  return (
    <Dialog
      title={newcomer ? t("Add {name} to your booking", { name: newcomer.name }) : t("Change booking")}
      onClose={() => setItems(null)}
    >
      <Form
        onSubmit={isRequest ? request : move}
        submit={isRequest ? t("Request this date") : t("Confirm the change")}
        disabled={!quote || answer.loading || loading}
      >
        {booking.withdrawn && !newcomer && <SeparateBookings booking={booking} expanded={expanded} />}
        {!isPrepared && <EventDays items={items} expanded={expanded} onChange={setItems} />}
        {items.map((item, index) => {
          const offer = expanded.offers?.[item.offer];
          const onChange = (next: Item) => setItems(items.with(index, next));
          if (newcomer && booking.items.some(old => isSameTime(old, item))) return null;
          return (
            offer && (
              <fieldset key={index}>
                <legend>
                  {offer.kind === "table"
                    ? providerOf(item, expanded)?.name
                    : dotted(present.length + joining.length > 1 && providerOf(item, expanded)?.name, offer.name)}
                </legend>
                <ItemFields item={item} offer={offer} zone={providerOf(item, expanded)?.zone} onChange={onChange} />
                {isSingle && <UnitField offer={offer} value={unit} onChange={setUnit} />}
                <ExtraFields item={item} offer={offer} onChange={onChange} />
                {items.length > 1 && !newcomer && (
                  <button type="button" class="quiet small" onClick={() => setItems(items.toSpliced(index, 1))}>
                    {t("Remove")}
                  </button>
                )}
              </fieldset>
            )
          );
        })}
        {venue !== undefined && !isRequest && (
          <TextField
            label={t("Venue")}
            hint={t("Where the band is to play.")}
            required
            maxLength={200}
            value={venue}
            onChange={setVenue}
          />
        )}
        <Loaded query={answer}>
          {data => {
            if (!data) return <p class="muted">{t("You will see the new price before you confirm.")}</p>;
            return <Outcome {...props} expanded={expanded} answer={data} onTime={setTime} />;
          }}
        </Loaded>
        {deposit > 0 && <p>{depositAfterJoiningText(deposit, booking.currency)}</p>}
        {terms.fields}
      </Form>
    </Dialog>
  );
}
