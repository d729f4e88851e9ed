// The businesses that are free in place of one that has withdrawn.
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
import { movableItems, quoteMove } from "../bookings/move-quote";
import { prefillContact } from "../checkout/contact";
import { prefillEvent, venueText } from "../checkout/event";
import { useBasket } from "../shared/basket";
import { minuteOf } from "../shared/item-fields";
import { dotted, firstDayOf, isTime, minutesBetween, providerOf, type Expanded, type Item } from "../shared/items";
import { bookingUrl } from "../shared/unfinished";
import { readSuccessors } from "./successors";
import { useChangeVenue } from "./venue";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  onMove: (items: Item[]) => void;
  lost: Item;
}

/** It cannot in another currency, or if it must be asked and the page was opened with a mail's link. */
async function canJoin({ booking, expanded }: Props, item: Item): Promise<boolean> {
  const { quote } = await quoteMove(booking, expanded, [...movableItems(booking), item]);
  return quote?.currency === booking.currency;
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
  const options = { guestKey: isMailLink() ? "" : undefined };
  const gone = booking.answers?.filter(answer => answer.kind === "withdrew").map(answer => answer.provider) ?? [];
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/search", { ...params, page_token }, options);
      return { ...page, rows: page.results.filter(result => !gone.includes(result.provider)) };
    },
    [params, gone],
  );
  const { data: own } = useQuery(() => read("/v1/search", { ...params, provider }, options), [params, provider]);
  const former = own?.results[0];
  const isConfirmed = booking.state === "confirmed";
  const choose = async ({ provider: id, provider_name: name }: Schemas["AvailResult"], item: Item) => {
    if (await canJoin(props, item)) return props.onMove([...movableItems(booking), item]);
    basket.set([item]);
    prefillContact(booking.contact);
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
                {isConfirmed && (
                  <ActionButton
                    label={`${t("Select")}: ${dotted(result.provider_name, result.name)}`}
                    onClick={() => choose(result, result.option.item)}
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
        <p class="muted">
          {t("Did {name} withdraw by mistake?", { name: former.provider_name })}{" "}
          <ActionButton
            class="quiet small"
            onClick={() => choose(former, { ...lost, number: undefined, agreed_price_minor: undefined })}
          >
            {t("Add it again")}
          </ActionButton>
        </p>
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
