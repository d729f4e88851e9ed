// What a guest has chosen and not yet booked. It may have items of several businesses.
import { useStored } from "@/lib/storage";
import type { Item } from "./items";

const ITEMS_MAX = 16;

const isSame = (a: Item, b: Item) =>
  a.offer === b.offer && a.from === b.from && a.to === b.to && (a.rate_plan ?? "") === (b.rate_plan ?? "");

export interface Basket {
  items: Item[];
  isFull: boolean;
  set: (items: Item[]) => void;
  has: (item: Item) => boolean;
  /** Replaces an earlier choice of the same offer for overlapping dates, as when the guest tries other ones. */
  add: (item: Item) => void;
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
  return {
    items,
    isFull: items.length >= ITEMS_MAX,
    set,
    has: item => items.some(other => isSame(item, other)),
    add: item => set([...items.filter(other => !replaces(item, other)), item]),
    remove: item => set(items.filter(other => !isSame(item, other))),
  };
}
