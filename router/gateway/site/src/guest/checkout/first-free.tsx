// Finds the first day from which a whole basket can be booked. The server judges each day.
import { useEffect } from "preact/hooks";
import { isRefusal } from "@/api/client";
import { useAction, ErrorMessage } from "@/ui/action";
import { useQueryString } from "@/lib/address";
import { formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import type { Basket } from "../shared/basket";
import { readPostponements, SEARCH_DAYS } from "../shared/free-days";
import { firstDayOf, postpone, providerOf, type Expanded, type Item } from "../shared/items";
import { answerOf, quoteItems } from "../shared/quote";

const QUOTES_MAX = 10; // a day that is free for each item alone may still have no room for all of them

/** The refusals that another day can cure. */
export const dependsOnDay = (refusal: unknown) =>
  isRefusal(refusal, "SOLD_OUT", "DAY_CLOSED", "NO_ARRIVAL", "SHUT", "SHORT_NOTICE", "PAST");

/** One request for each item, because their lengths and shards differ, and normally one quote. */
async function findFirstFree(items: Item[], zoneOf: (item: Item) => string | undefined): Promise<Item[]> {
  const dated = items.filter(item => firstDayOf(item, zoneOf(item)));
  const [own = [], ...others] = await Promise.all(dated.map(item => readPostponements(item, items, SEARCH_DAYS)));
  const common = own.filter(days => others.every(theirs => theirs.includes(days)));
  for (const days of common.slice(0, QUOTES_MAX)) {
    const tried = items.map(item => postpone(item, days, zoneOf(item)));
    const { refusal } = await answerOf(quoteItems(tried));
    if (!dependsOnDay(refusal)) return tried; // the checkout explains any other refusal
  }
  throw new InputError(t("We found no day soon on which everything is free. Try later dates, or leave something out."));
}

/** With ?find in the address, it starts by itself. */
export function FirstFree({ basket, expanded }: { basket: Basket; expanded: Expanded }) {
  const [query, change] = useQueryString();
  const { busy, error, run } = useAction();
  const zoneOf = (item: Item) => providerOf(item, expanded)?.zone;
  const find = () =>
    void run(async () => {
      const items = await findFirstFree(basket.items, zoneOf);
      const [day] = items.flatMap(item => firstDayOf(item, zoneOf(item)) ?? []).sort();
      basket.set(items);
      if (day) toast(t("The first free day is {day}. We have changed your dates.", { day: formatDay(day) }));
    });
  useEffect(() => {
    if (!query.find) return;
    change({ find: undefined });
    find();
  }, []);
  return (
    <>
      <button type="button" class="primary" aria-busy={busy} onClick={find}>
        {t("Find the first free day")}
      </button>
      <ErrorMessage error={error} />
    </>
  );
}
