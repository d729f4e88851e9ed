// What a guest's change of a booking comes to: a move, a request for other dates, or a refusal.
import { ask, isRefusal, read, readAll, recentWrites } from "@/api/client";
import type { Reservation, Schemas } from "@/api/types";
import { formatClock } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { nearest, noTableText, type TableOption } from "@/restaurant/table/times";
import { InputError } from "@/ui/refusals";
import { allItems, isTime, type Expanded, type Item } from "../shared/items";
import { answerOf, type Answer } from "../shared/quote";

// Only staff may send an agreed price. Nights that stay keep theirs anyway.
export const movableItems = (booking: Reservation): Item[] =>
  allItems(booking).map(item => ({ ...item, agreed_price_minor: undefined }));

export type Price = Pick<
  Schemas["ReserveQuoteReply"],
  "total_minor" | "fee_minor" | "due_minor" | "refund_minor" | "currency"
>;

export type MoveAnswer = Answer<Schemas["ReserveQuoteReply"]> & {
  /** What to send. */
  items: Item[];
  /** What the move costs, if only a payment is missing. */
  price?: Price;
  /** The businesses must approve the items first. */
  isRequest?: boolean;
  /** If a party has no table: the position of its item, and the nearest times that have one. */
  nearby?: { index: number; options: TableOption[] };
};

export const requestFor = ({ id }: Reservation, items: Item[]) =>
  ({ mode: "request", items, replaces: id, pay_later: true }) as const;

export const isSameTime = (a: Item, b: Item) => a.offer === b.offer && a.from === b.from && a.to === b.to;

const overlaps = ({ offer, from = "", to = "" }: Item, others: Item[]) =>
  others.some(old => old.offer === offer && (old.from ?? "") < to && from < (old.to ?? ""));

/** The open requests to change this booking. */
export const readChangeRequests = ({ id }: Reservation): Promise<Reservation[]> =>
  readAll("/v1/reservations", { replaces: id, state: "held", after: recentWrites() }, page => page.reservations);

const isApproved = async (booking: Reservation, items: Item[]) =>
  (await readChangeRequests(booking)).some(
    request => request.stage === "held" && items.every(item => request.items.some(other => isSameTime(item, other))),
  );

/** The requested items come on top of the booking's, and replace none. */
export const isAddition = (booking: Reservation, requested: Item[]) =>
  booking.items.every(item => requested.every(({ offer }) => offer !== item.offer));

/** What the booking has once an approved request is applied to it. */
export const itemsAfter = (booking: Reservation, request: Reservation) => [
  ...movableItems(booking).filter(item => request.items.every(({ offer }) => offer !== item.offer)),
  ...movableItems(request),
];

export const hasItemsOf = (booking: Reservation, request: Reservation) =>
  request.items.every(item => allItems(booking).some(other => isSameTime(item, other)));

/** What the booking's lines come to without those of the offers that a request leaves alone. */
export const presentPrice = ({ lines = [], total_minor }: Reservation, requested: Item[]) =>
  lines
    .filter(line => line.offer && !line.voided_at && !line.included)
    .filter(line => requested.every(({ offer }) => offer !== line.offer))
    .reduce((rest, line) => rest - line.amount_minor, total_minor);

const hasAgreedPrice = ({ items, lines = [] }: Reservation, offer: string) =>
  items.some(item => item.offer === offer && item.agreed_price_minor !== undefined) ||
  lines.some(line => line.offer === offer && line.agreed);

/** A missing payment hides the price and any later refusal, so it takes a second quote. */
export async function quoteDirectMove(id: string, items: Item[], unit?: string): Promise<MoveAnswer> {
  const quote = (as_if_paid?: true) =>
    answerOf(ask("/v1/reservations/{id}/move/quote", { id }, { items, unit, as_if_paid }));
  const move = { ...(await quote()), items };
  if (!isRefusal(move.refusal, "NOT_PAID")) return move;
  const { total_minor, fee_minor = 0, currency } = move.refusal.problem;
  const paid = await quote(true).catch((refusal: unknown) => ({ quote: undefined, refusal }));
  if (paid.quote) return { ...move, price: { ...paid.quote, due_minor: undefined, refund_minor: undefined } };
  if (isRefusal(paid.refusal, "UPGRADE_PENDING") && total_minor !== undefined && currency)
    return { ...move, price: { total_minor, fee_minor, currency } };
  return { ...paid, items };
}

async function quoteChange(
  booking: Reservation,
  { offers, providers }: Expanded,
  wanted: Item[],
  unit?: string,
): Promise<MoveAnswer> {
  const { id } = booking;
  const items = [...wanted];
  // A party that changes gets the table and the turn time of a new booking.
  for (const [index, item] of wanted.entries()) {
    const { from: at, people } = item;
    const offer = offers?.[item.offer];
    if (offer?.kind !== "table" || !people || !isTime(at) || (item.quantity ?? 1) > 1) continue;
    if (booking.items.some(old => isSameTime(old, item) && old.people === people)) continue;
    const { table, obstacle, times } = await read("/v1/providers/{id}/tables", {
      id: offer.provider,
      people,
      at,
      reservation: id,
    });
    if (table) items[index] = table.item.offer === item.offer ? { ...item, ...table.item } : table.item;
    else if (obstacle) {
      const refusal = new InputError(noTableText(obstacle, formatClock(at, providers?.[offer.provider]?.zone)));
      return { items, refusal, nearby: { index, options: nearest(times, at, 4) } };
    }
  }
  const move = await quoteDirectMove(id, items, unit);
  const byBusiness = {
    items,
    refusal: new InputError(t("Only the business can make this change. Please contact it.")),
  };
  if (isRefusal(move.refusal, "UPGRADED")) return byBusiness;
  if (!move.quote && !isRefusal(move.refusal, "NEEDS_APPROVAL", "NOT_PAID")) return move;
  // A request holds its items, so it leaves out the offers whose times stay.
  const moved = items.filter(item => !booking.items.some(old => isSameTime(old, item)));
  const asked = items.filter(item => moved.some(({ offer }) => offer === item.offer));
  const overlapsBooking = (item: Item) => overlaps(item, booking.items);
  // A business can be paid only once it is in the booking, so one that wants a deposit is asked first.
  const payee = isRefusal(move.refusal, "NOT_PAID") && move.refusal.problem.provider;
  const isPayeeNew = payee && booking.items.every(item => offers?.[item.offer]?.provider !== payee);
  if (!isRefusal(move.refusal, "NEEDS_APPROVAL") && !isPayeeNew) {
    // A direct move would drop an agreed price. And nobody should pay one business before another has approved.
    const toApprove = moved.filter(
      item =>
        !overlapsBooking(item) &&
        (hasAgreedPrice(booking, item.offer) || (!move.quote && offers?.[item.offer]?.policy?.approval)),
    );
    if (toApprove.length === 0 || (await isApproved(booking, toApprove))) return move;
  }
  if (asked.length === 0 || asked.some(overlapsBooking)) return byBusiness;
  return {
    ...(await answerOf(ask("/v1/reservations/quote", {}, requestFor(booking, asked)))),
    items: asked,
    isRequest: true,
  };
}

/** What the guest's own request holds is not sold out for them. */
export async function quoteMove(
  booking: Reservation,
  expanded: Expanded,
  wanted: Item[],
  unit?: string,
): Promise<MoveAnswer> {
  const answer = await quoteChange(booking, expanded, wanted, unit);
  if (!isRefusal(answer.refusal, "SOLD_OUT")) return answer;
  const { offer } = answer.refusal.problem;
  const held = (await readChangeRequests(booking)).flatMap(({ items }) => items);
  if (!wanted.some(item => item.offer === offer && overlaps(item, held))) return answer;
  return {
    items: wanted,
    refusal: new InputError(t("This differs from your open request. Choose its dates, or withdraw it first.")),
  };
}
