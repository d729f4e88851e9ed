// Finds the first day from which a whole basket can be booked. The server judges each day.
import { useEffect } from "preact/hooks";
import { isRefusal } from "@/api/client";
import { useAction, ErrorMessage } from "@/ui/action";
import { useQueryString } from "@/lib/address";
import { dayOf, daysBetween, formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import type { Basket } from "../shared/basket";
import { firstDayOf, postpone, providerOf, type Expanded, type Item } from "../shared/items";
import { answerOf, quoteItems } from "../shared/quote";

const QUOTES_MAX = 120;

/** The refusals that another day can cure. */
export const dependsOnDay = (refusal: unknown) =>
  isRefusal(refusal, "SOLD_OUT", "DAY_CLOSED", "NO_ARRIVAL", "SHUT", "SHORT_NOTICE", "PAST");

/** /v1/free would need one request, but only takes offers of one placement group and with one length. */
async function findFirstFree(items: Item[], zoneOf: (item: Item) => string | undefined): Promise<Item[]> {
  let days = 0;
  for (let quotes = 0; quotes < QUOTES_MAX; quotes++) {
    const tried = items.map(item => postpone(item, days, zoneOf(item)));
    const { refusal } = await answerOf(quoteItems(tried));
    if (!refusal) return tried;
    if (!isRefusal(refusal) || !dependsOnDay(refusal)) break;
    const { offer, next_free } = refusal.problem;
    const [blocked, ...more] = tried.filter(item => item.offer === offer);
    const day = blocked && firstDayOf(blocked, zoneOf(blocked));
    const next = more.length === 0 && next_free?.includes("-") && dayOf(next_free, blocked && zoneOf(blocked));
    days += day && next ? Math.max(daysBetween(day, next), 1) : 1;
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
