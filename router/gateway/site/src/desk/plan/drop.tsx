// What happens when a stay is dropped on the plan: another room, other dates, or both.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { takesUnitsOf } from "@/guest/shared/items";
import { sentences, t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, RadioGroup } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Loaded } from "@/ui/page";
import { explain } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { priceText, useMove } from "../booking/change";
import { periodText, readBooking, unitWord, type Booking, type Item } from "../shared/bookings";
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
  const { reservation: id, stay, guest = t("The guest"), unit: before, locked = false } = move.stay;
  const assign = (unit: string, lock: boolean) =>
    write("post", "/v1/reservations/{id}/assign", { id }, { units: [unit], stay, lock, swap });
  const unit = move.row.unit?.name ?? "";
  const { moved } = await assign(unit, true);
  const undo = before !== undefined && isHarmless(move) ? () => assign(before, locked) : undefined;
  toast(
    sentences(
      t("{guest} is now in {unit}.", { guest, unit }),
      moved && t("{moved, plural, one {# other booking} other {# other bookings}} moved.", { moved }),
    ),
    { undo },
  );
}

/**
 * The booking's items with this one stay at its new dates and in `offer`. One of several rooms becomes an item of its
 * own, with its share of the adults. Undefined if the bar is not one whole item.
 */
function movedItems(
  { own, offers, assignments }: Booking,
  { stay, from, to }: Move,
  offer: string,
): Item[] | undefined {
  const sold = stay.sold_offer ?? stay.offer;
  const onlyEnd = ms(from) === ms(stay.from) && offer === sold;
  const number = assignments?.find(one => one.stay === stay.stay)?.item;
  const ownOffer = own.find(one => one.number === number)?.offer;
  const candidates = own.filter(one => takesUnitsOf(one, sold, offers) && one.offer === (ownOffer ?? one.offer));
  const item =
    candidates.find(one => one.from === stay.from && one.to === stay.to) ??
    candidates.find(one => onlyEnd && one.to === stay.to && ms(one.from) < ms(to));
  if (!item) return undefined;
  // What a move leaves out is taken over, as far as the new offer has it.
  const terms = offer === sold ? item : { offer, people: item.people, adults: item.adults, children: item.children };
  const changed = { ...terms, from: onlyEnd ? item.from : from, to, quantity: 1 };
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
  const word = unitWord(provider);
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
    toast(t("The booking of {name} is changed.", { name: booking.name }));
    const unit = row.unit?.name;
    const candidates = now.assignments?.filter(one => ms(one.to) === ms(move.to) && overlaps(one, move)) ?? [];
    const assignment = candidates.find(one => one.stay === stay.stay) ?? candidates.at(-1);
    if (unit === undefined || !assignment || candidates.some(one => one.units.includes(unit))) return;
    const body = { units: [unit], stay: assignment.stay, lock: changesUnit(move) || stay.locked === true };
    await write("post", "/v1/reservations/{id}/assign", { id: booking.id }, body).catch((error: unknown) =>
      toast(
        sentences(
          t("The booking is changed, but has {noun} {unit}.", { ...word, unit: assignment.units.join("+") }),
          explain(error),
        ),
        { danger: true },
      ),
    );
  };
  const submit = quote ? t("Move for {price}", { price: priceText(quote) }) : t("Move");
  return (
    <Form onSubmit={save} submit={submit} disabled={needsMove && !quote}>
      <dl class="desk-facts">
        <dt>{t("From")}</dt>
        <dd>{`${stay.unit === undefined ? t("Unassigned") : `${unitWord(provider).Noun} ${stay.unit}`}, ${periodText(stay, provider.zone)}`}</dd>
        <dt>{t("To ## a place")}</dt>
        <dd>
          <strong>{`${row.unit ? `${unitWord(provider).Noun} ${row.unit.name}` : t("Unassigned")}, ${periodText(move, provider.zone)}`}</strong>
        </dd>
      </dl>
      {stay.stage === "checked_in" && changesUnit(move) && <p>{t("The guest changes {nouns} from now on.", word)}</p>}
      {isOtherType && stay.stage !== "checked_in" && (
        <RadioGroup<"same" | "new">
          label={t("{name} is another type than was booked", { name: row.offer.name })}
          value={price}
          onChange={setPrice}
          options={[
            ["same", t("Keep the booked price")],
            ["new", t("Charge the price of {name}", { name: row.offer.name })],
          ]}
        />
      )}
      {occupant && (
        <p class="notice warning">
          {t("{guest} has this {noun}, and gets another one unless locked or checked in.", {
            ...word,
            guest: occupant.guest ?? occupant.reference,
          })}
        </p>
      )}
      {occupant && !needsMove && stay.unit !== undefined && (
        <Checkbox label={t("Swap the two {nouns}", word)} value={swap} onChange={setSwap} />
      )}
      {needsMove && !items && (
        <p class="notice warning">
          <Linked
            href={staffUrl(provider, `/bookings/${booking.id}`)}
            text={t("This booking has several parts. <a>Open it</a> to change its dates.")}
          />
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
    <Dialog title={t("Move {guest}", { guest: move.stay.guest ?? move.stay.reference })} onClose={onClose}>
      <Loaded query={query}>{booking => <DropForm move={move} booking={booking} onClose={onClose} />}</Loaded>
    </Dialog>
  );
}
