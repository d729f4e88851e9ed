// What a guest has chosen and not yet booked. It may have items of several businesses.
import { useStored } from "@/lib/storage";
import type { Item } from "./items";

const ITEMS_MAX = 16;

const isSameTime = (a: Item, b: Item) => a.offer === b.offer && a.from === b.from && a.to === b.to;
const isSame = (a: Item, b: Item) => isSameTime(a, b) && (a.rate_plan ?? "") === (b.rate_plan ?? "");

export interface Basket {
  items: Item[];
  isFull: boolean;
  /** The chosen court. The server takes one only for a booking of a single item and unit. */
  unit: string | undefined;
  /** A court was chosen, but the basket has changed so that the choice no longer applies. */
  hasLostUnit: boolean;
  set: (items: Item[]) => void;
  has: (item: Item) => boolean;
  /** Replaces an earlier choice of the same offer for overlapping dates, as when the guest tries other ones. */
  add: (item: Item, unit?: string) => void;
  remove: (item: Item) => void;
}

const replaces = (next: Item, old: Item) =>
  isSame(next, old) ||
  (next.offer === old.offer &&
    Date.parse(next.from ?? "") < Date.parse(old.to ?? "") &&
    Date.parse(old.from ?? "") < Date.parse(next.to ?? "") &&
    /^\d{4}-/.test(next.from ?? ""));

/** Use it once on a page, and pass it on. */
export function useBasket(): Basket {
  const [items, set] = useStored<Item[]>("booking-basket", []);
  const [choice, setChoice] = useStored<{ item: Item; unit: string } | null>("booking-unit", null);
  const applies =
    choice && items.length === 1 && items.every(item => isSameTime(item, choice.item) && (item.quantity ?? 1) === 1);
  return {
    items,
    unit: applies ? choice.unit : undefined,
    hasLostUnit: !applies && items.some(item => item.offer === choice?.item.offer),
    isFull: items.length >= ITEMS_MAX,
    set,
    has: item => items.some(other => isSame(item, other)),
    add: (item, unit) => {
      set([...items.filter(other => !replaces(item, other)), item]);
      if (unit !== undefined || item.offer === choice?.item.offer)
        setChoice(unit === undefined ? null : { item, unit });
    },
    remove: item => set(items.filter(other => !isSame(item, other))),
  };
}
