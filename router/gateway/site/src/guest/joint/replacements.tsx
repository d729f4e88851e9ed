// The businesses that are free in place of one that has withdrawn.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { isMailLink } from "@/api/guest-key";
import { businessUrl } from "@/api/provider";
import { usePages } from "@/api/query";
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
import type { Bill } from "../payment/bills";
import { useBasket } from "../shared/basket";
import { minuteOf } from "../shared/item-fields";
import { dotted, firstDayOf, isTime, minutesBetween, providerOf, type Expanded, type Item } from "../shared/items";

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
      const page = await read("/v1/search", { ...params, page_token }, { guestKey: isMailLink() ? "" : undefined });
      return { ...page, rows: page.results.filter(result => result.provider !== provider) };
    },
    [params],
  );
  const choose = async ({ option: { item }, provider: id, provider_name: name }: Schemas["AvailResult"]) => {
    if (await canJoin(props, item)) return setItems([...movableItems(booking), item]);
    basket.set([item]);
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

export function Replacements(props: Props) {
  const zone = providerOf(props.lost, props.expanded)?.zone;
  const day = firstDayOf(props.lost, zone);
  return day && day >= today(zone) ? <FreeOnDay {...props} day={day} /> : null;
}
