// The businesses that are free in place of one that has withdrawn.
import { useEffect } from "preact/hooks";
import { read, readAll } from "@/api/client";
import { pageGuestKey } from "@/api/guest-key";
import { businessUrl } from "@/api/provider";
import { usePages, useQuery } from "@/api/query";
import type { Reservation } from "@/api/types";
import { useNavigate, withQuery } from "@/lib/address";
import { clockOf, formatDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, ErrorMessage, useAction } from "@/ui/action";
import { PagedList } from "@/ui/page";
import { toast } from "@/ui/toast";
import { isSameTime, movableItems, quoteMove } from "../bookings/move-quote";
import { prefillContact } from "../checkout/contact";
import { prefillEvent, venueText } from "../checkout/event";
import { useBasket } from "../shared/basket";
import { readExpanded } from "../shared/expand";
import { minuteOf } from "../shared/item-fields";
import { dotted, firstDayOf, isTime, minutesBetween, providerOf, type Expanded, type Item } from "../shared/items";
import { bookingUrl } from "../shared/unfinished";
import { readSuccessors } from "./successors";
import { takeJoining } from "./vacancy";
import { useChangeVenue } from "./venue";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  onMove: (items: Item[]) => void;
  lost: Item;
}

/**
 * What the item costs in this booking. It cannot join in another currency, or if it needs an account that the
 * customer lacks.
 */
async function readJoiningPrice({ booking, expanded }: Props, item: Item): Promise<number | undefined> {
  const { quote, isRequest } = await quoteMove(booking, expanded, [...movableItems(booking), item]);
  if (quote?.currency !== booking.currency) return undefined;
  return isRequest ? quote.total_minor : quote.total_minor - booking.total_minor;
}

/** The business that has withdrawn, at the price that the server keeps for it. */
function Returning({ name, item, onChoose, ...props }: Props & { name: string; item: Item; onChoose: () => unknown }) {
  const { data: price } = useQuery(() => readJoiningPrice(props, item), [props.booking.id, item]);
  const { id } = props.booking;
  const { data: requests = [] } = useQuery(
    () => readAll("/v1/reservations", { replaces: id }, page => page.reservations),
    [id],
  );
  if (requests.some(({ stage, items }) => stage === "declined" && items.some(asked => isSameTime(asked, item))))
    return <p class="muted">{t("{name} has declined.", { name })}</p>;
  return (
    <p class="muted">
      {t("Did {name} withdraw by mistake?", { name })}{" "}
      {price !== undefined && t("Its price is {price}.", { price: money(price, props.booking.currency) })}{" "}
      <ActionButton class="quiet small" onClick={onChoose}>
        {t("Add it again")}
      </ActionButton>
    </p>
  );
}

function FreeOnDay(props: Props & { day: string }) {
  const { booking, expanded, lost, day } = props;
  const { from, to = "", people } = lost;
  const { kind = "other", provider } = expanded.offers?.[lost.offer] ?? {};
  const basket = useBasket();
  const navigate = useNavigate();
  const period = isTime(from)
    ? { from_minute: minuteOf(clockOf(from, providerOf(lost, expanded)?.zone)), minutes: minutesBetween(from, to) }
    : { to };
  const params = { kind, from: day, ...period, people, sort: "price", partial: true, page_size: 6 } as const;
  // A guest's key would hide the businesses that need an account.
  const options = { guestKey: "" };
  const gone = booking.answers?.filter(answer => answer.kind === "withdrew").map(answer => answer.provider) ?? [];
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/search", { ...params, page_token }, options);
      const results = page.results.filter(result => !gone.includes(result.provider));
      const { offers } = pageGuestKey() ? await readExpanded(results.map(({ option }) => option.item.offer)) : {};
      const needsAccount = (offer: string) => offers !== undefined && !offers[offer]?.policy?.guests;
      return { ...page, rows: results.map(one => ({ ...one, needsAccount: needsAccount(one.option.item.offer) })) };
    },
    [params, gone],
  );
  const { data: own } = useQuery(() => read("/v1/search", { ...params, provider }, options), [params, provider]);
  const former = own?.results[0];
  const isConfirmed = booking.state === "confirmed";
  const again = { ...lost, number: undefined, agreed_price_minor: undefined };
  const choose = async (item: Item) => {
    if ((await readJoiningPrice(props, item)) !== undefined) return props.onMove([...movableItems(booking), item]);
    const business = providerOf(item, await readExpanded([item.offer], expanded));
    if (!business) return;
    basket.set([item]);
    prefillContact(booking.contact);
    if (kind === "band") prefillEvent(booking.contact);
    navigate(businessUrl({ id: business.id }, "/book?separate=true"));
    toast(t("{name} gets a booking of its own.", { name: business.name }));
  };
  const picked = useAction();
  useEffect(() => {
    const item = takeJoining(booking.id, kind);
    if (item) void picked.run(() => choose(isSameTime(item, again) ? again : item));
  }, []);
  return (
    <div class="stack no-print">
      {pages.data?.length !== 0 && <h3>{t("Free on {day}", { day: formatDay(day) })}</h3>}
      {booking.stage === "held" && <p>{t("To add one of these to this booking, first confirm what remains.")}</p>}
      <ErrorMessage error={picked.error} />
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
                  {result.needsAccount && <small>{t("Needs an account, and gets a booking of its own.")}</small>}
                </div>
                {isConfirmed && (
                  <ActionButton
                    label={`${t("Select")}: ${dotted(result.provider_name, result.name)}`}
                    onClick={() => choose(result.option.item)}
                  >
                    {t("Select")}
                  </ActionButton>
                )}
              </li>
            ))}
          </ul>
        )}
      </PagedList>
      {former && isConfirmed && (
        <Returning {...props} name={former.provider_name} item={again} onChoose={() => choose(again)} />
      )}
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
