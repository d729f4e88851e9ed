// What happens when a stay is dropped on the plan: another room, other dates, or both.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, RadioGroup } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { explain } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { priceText, useMove } from "../booking/change";
import { count, periodText, readBooking, unitWord, type Booking, type Item } from "../shared/bookings";
import { changesDates, changesUnit, ms, overlaps, stayKey, type Move } from "./model";

const occupantOf = (move: Move) =>
  move.row.stays.find(other => stayKey(other) !== stayKey(move.stay) && overlaps(other, move));

/** Whether it changes nothing but the room of a guest who has not arrived, so that an undo puts everything back. */
export const isHarmless = (move: Move) =>
  !changesDates(move) &&
  move.row.offer.offer === move.stay.offer &&
  move.stay.stage !== "checked_in" &&
  !occupantOf(move);

export async function assignDropped(move: Move, swap = false) {
  const { reservation: id, stay, guest = "The guest", unit: before, locked = false } = move.stay;
  const assign = (unit: string, lock: boolean) =>
    write("post", "/v1/reservations/{id}/assign", { id }, { units: [unit], stay, lock, swap });
  const unit = move.row.unit?.name ?? "";
  const { moved } = await assign(unit, true);
  const undo = before !== undefined && isHarmless(move) ? () => assign(before, locked) : undefined;
  toast(`${guest} is now in ${unit}.${moved ? ` ${count(moved, "other stay")} moved.` : ""}`, { undo });
}

/**
 * The booking's items with this one stay at its new dates and in `offer`. One of several rooms becomes an item of its
 * own, with its share of the adults. Undefined if the bar is not one whole item.
 */
function movedItems({ own }: Booking, { stay, from, to }: Move, offer: string): Item[] | undefined {
  const sold = stay.sold_offer ?? stay.offer;
  const onlyEnd = ms(from) === ms(stay.from) && offer === sold;
  const item =
    own.find(one => one.offer === sold && one.from === stay.from && one.to === stay.to) ??
    own.find(one => onlyEnd && one.offer === sold && one.to === stay.to && ms(one.from) < ms(to));
  if (!item) return undefined;
  // What a move leaves out is taken over, as far as the new offer has it.
  const terms = offer === sold ? item : { people: item.people, adults: item.adults, children: item.children };
  const changed = { ...terms, offer, from: onlyEnd ? item.from : from, to, quantity: 1 };
  const { quantity = 1, children = [] } = item;
  if (quantity === 1) return own.map(one => (one === item ? changed : one));
  const adults = item.adults ?? (item.people && item.people - children.length);
  const share = adults && Math.floor(adults / quantity);
  const extras = item.extras?.filter(extra => extra.quantity === undefined);
  return [
    ...own.map(one =>
      one === item
        ? { ...item, quantity: quantity - 1, people: undefined, adults: adults && share && adults - share }
        : one,
    ),
    { ...changed, people: undefined, adults: share, children: [], extras: offer === sold ? extras : undefined },
  ];
}

function DropForm({ move, booking, onClose }: { move: Move; booking: Booking; onClose: () => void }) {
  const provider = useProvider();
  const { stay, row } = move;
  const word = unitWord(provider).toLowerCase();
  const sold = stay.sold_offer ?? stay.offer;
  const isOtherType = row.offer.offer !== sold && changesUnit(move);
  const occupant = occupantOf(move);
  const [price, setPrice] = useState<"same" | "new">("same");
  const [swap, setSwap] = useState(false);
  const needsMove = changesDates(move) || price === "new";
  const items = needsMove ? movedItems(booking, move, price === "new" ? row.offer.offer : sold) : undefined;
  const { quote, move: moveBooking, summary } = useMove(booking, items);

  const save = async () => {
    const now = await moveBooking();
    if (!now) return assignDropped(move, swap).then(onClose);
    onClose();
    toast(`The booking of ${booking.name} is changed.`);
    const unit = row.unit?.name;
    const candidates = now.assignments?.filter(one => ms(one.to) === ms(move.to) && overlaps(one, move)) ?? [];
    const assignment = candidates.find(one => one.stay === stay.stay) ?? candidates.at(-1);
    if (unit === undefined || !assignment || candidates.some(one => one.units.includes(unit))) return;
    const body = { units: [unit], stay: assignment.stay, lock: changesUnit(move) || stay.locked === true };
    await write("post", "/v1/reservations/{id}/assign", { id: booking.id }, body).catch((error: unknown) =>
      toast(`The booking is changed, but has ${word} ${assignment.units.join("+")}. ${explain(error)}`, {
        danger: true,
      }),
    );
  };
  const submit = quote ? `Move for ${priceText(quote)}` : "Move";
  return (
    <Form onSubmit={save} submit={submit} disabled={needsMove && !quote}>
      <dl class="desk-facts">
        <dt>From</dt>
        <dd>{`${stay.unit === undefined ? "Unassigned" : `${unitWord(provider)} ${stay.unit}`}, ${periodText(stay, provider.zone)}`}</dd>
        <dt>To</dt>
        <dd>
          <strong>{`${row.unit ? `${unitWord(provider)} ${row.unit.name}` : "Unassigned"}, ${periodText(move, provider.zone)}`}</strong>
        </dd>
      </dl>
      {stay.stage === "checked_in" && changesUnit(move) && <p>The guest changes {word}s from now on.</p>}
      {isOtherType && stay.stage !== "checked_in" && (
        <RadioGroup<"same" | "new">
          label={`${row.offer.name} is another type than was booked`}
          value={price}
          onChange={setPrice}
          options={[
            ["same", "Keep the booked price"],
            ["new", `Charge the price of ${row.offer.name}`],
          ]}
        />
      )}
      {occupant && (
        <p class="notice warning">
          {occupant.guest ?? occupant.reference} has this {word}, and gets another one unless locked or checked in.
        </p>
      )}
      {occupant && !needsMove && stay.unit !== undefined && (
        <Checkbox label={`Swap the two ${word}s`} value={swap} onChange={setSwap} />
      )}
      {needsMove && !items && (
        <p class="notice warning">
          This stay consists of several parts.{" "}
          <a href={staffUrl(provider, `/bookings/${booking.id}`)}>Open the booking</a> to change its dates.
        </p>
      )}
      {summary}
    </Form>
  );
}

export function DropDialog({ move, onClose }: { move: Move; onClose: () => void }) {
  const provider = useProvider();
  const query = useQuery(() => readBooking(move.stay.reservation, provider.id), [move.stay.reservation]);
  if (query.loading) return null; // the dialog focuses its first field as it opens
  return (
    <Dialog title={`Move ${move.stay.guest ?? move.stay.reference}`} onClose={onClose}>
      <Loaded query={query}>{booking => <DropForm move={move} booking={booking} onClose={onClose} />}</Loaded>
    </Dialog>
  );
}
