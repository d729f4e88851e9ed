// The businesses that are free in place of one that has withdrawn.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { isMailLink } from "@/api/guest-key";
import { businessUrl } from "@/api/provider";
import { usePages, useQuery } from "@/api/query";
import type { Reservation, Schemas } from "@/api/types";
import { useNavigate, withQuery } from "@/lib/address";
import { clockOf, formatDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton } from "@/ui/action";
import { PagedList } from "@/ui/page";
import { toast } from "@/ui/toast";
import { MoveDialog } from "../bookings/move";
import { movableItems, quoteMove } from "../bookings/move-quote";
import { prefillEvent, venueText } from "../checkout/event";
import type { Bill } from "../payment/bills";
import { useBasket } from "../shared/basket";
import { minuteOf } from "../shared/item-fields";
import { dotted, firstDayOf, isTime, minutesBetween, providerOf, type Expanded, type Item } from "../shared/items";
import { bookingUrl } from "../shared/unfinished";
import { readSuccessors } from "./successors";
import { useChangeVenue } from "./venue";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  bills: Bill[];
  lost: Item;
}

/** A business can be paid only once it is in the booking, so one that asks for money first cannot join. */
async function canJoin({ booking, expanded }: Props, item: Item): Promise<boolean> {
  if (booking.state !== "confirmed") return false;
  const { quote, isRequest } = await quoteMove(booking, expanded, [...movableItems(booking), item]);
  if (!quote || quote.currency !== booking.currency) return false;
  return !isRequest || !(quote.deposit_minor || quote.prepay_minor);
}

function FreeOnDay(props: Props & { day: string }) {
  const { booking, expanded, lost, day } = props;
  const { from, to = "", people } = lost;
  const { kind = "other", provider } = expanded.offers?.[lost.offer] ?? {};
  const basket = useBasket();
  const navigate = useNavigate();
  const [items, setItems] = useState<Item[] | null>(null);
  const period = isTime(from)
    ? { from_minute: minuteOf(clockOf(from, providerOf(lost, expanded)?.zone)), minutes: minutesBetween(from, to) }
    : { to };
  const params = { kind, from: day, ...period, people, sort: "price", partial: true, page_size: 6 } as const;
  const pages = usePages(
    async page_token => {
      const options = { guestKey: isMailLink() ? "" : undefined };
      // The business may have withdrawn by mistake, so it is always on the first page if it is free.
      const [page, former] = await Promise.all([
        read("/v1/search", { ...params, page_token }, options),
        page_token ? undefined : read("/v1/search", { ...params, provider }, options).catch(() => undefined),
      ]);
      const others = page.results.filter(result => result.provider !== provider);
      return { ...page, rows: [...others, ...(former?.results ?? [])] };
    },
    [params],
  );
  const choose = async ({ option: { item }, provider: id, provider_name: name }: Schemas["AvailResult"]) => {
    if (await canJoin(props, item)) return setItems([...movableItems(booking), item]);
    basket.set([item]);
    if (kind === "band") prefillEvent(booking.contact);
    navigate(businessUrl({ id }, "/book"));
    toast(t("{name} gets a booking of its own.", { name }));
  };
  return (
    <div class="stack no-print">
      <h3>{t("Free on {day}", { day: formatDay(day) })}</h3>
      {booking.stage === "held" && <p>{t("To add one of these to this booking, first confirm what remains.")}</p>}
      <PagedList
        pages={pages}
        empty={
          <a href={withQuery("/search", { kind, from: day })}>
            {t("Nobody else is free then. Search for other dates.")}
          </a>
        }
      >
        {results => (
          <ul class="plain-list stack">
            {results.map((result, index) => (
              <li key={index} class="row between">
                <div>
                  <a href={withQuery(businessUrl({ id: result.provider }), { from: day })}>{result.provider_name}</a>
                  <p class="muted">
                    {dotted(
                      result.name,
                      result.rate_plan_name,
                      money(result.option.total_minor, result.option.currency),
                    )}
                  </p>
                </div>
                <ActionButton
                  label={`${t("Select")}: ${dotted(result.provider_name, result.name)}`}
                  onClick={() => choose(result)}
                >
                  {t("Select")}
                </ActionButton>
              </li>
            ))}
          </ul>
        )}
      </PagedList>
      {items && <MoveDialog {...props} items={items} setItems={setItems} />}
    </div>
  );
}

function SuccessorOrFree(props: Props & { day: string }) {
  const { booking, lost, day } = props;
  const changeVenue = useChangeVenue(booking.id);
  const { data, loading } = useQuery(() => readSuccessors(props, [lost], [day]), [booking.id, lost, day]);
  const successor = data?.[0];
  if (!successor) return loading ? null : <FreeOnDay {...props} />;
  const { id, state, kind, provider } = successor;
  const name = provider?.name ?? t("Another business");
  const isOtherVenue = kind === "hall" && state === "confirmed" && booking.contact?.venue?.includes(name) === false;
  const setVenue = () => changeVenue(venueText(provider));
  return (
    <p class="notice info row between">
      <a href={bookingUrl(id)}>{t("You have a booking or request with {name} for that day.", { name })}</a>
      {isOtherVenue && <ActionButton onClick={setVenue}>{t("Make {name} the venue", { name })}</ActionButton>}
    </p>
  );
}

export function Replacements(props: Props) {
  const zone = providerOf(props.lost, props.expanded)?.zone;
  const day = firstDayOf(props.lost, zone);
  return day && day >= today(zone) ? <SuccessorOrFree {...props} day={day} /> : null;
}
