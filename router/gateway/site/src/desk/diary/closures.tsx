// What is closed, and opening it again.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useRole } from "@/api/role";
import type { Offer, Provider, Schemas } from "@/api/types";
import { dotted } from "@/guest/shared/items";
import { addDays, dayOf, isDay, timeAt, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { hasDates, unitNoun } from "@/owner/parts/words";
import { ActionButton } from "@/ui/action";
import { unblock } from "../plan/blocks";
import { ms, type Block } from "../plan/model";
import { momentText, periodText } from "../shared/bookings";
import { useOffers } from "../shared/offers";
import { businessDay } from "./business-day";

/** "Room 12", or a name such as "Garden suite" as it is. */
export const unitName = (name: string, offer: Offer | undefined) =>
  offer && /^[A-Z]?\d*$/.test(name) ? `${unitNoun(offer).Noun} ${name}` : name;

/** A period for which some offers are closed, or closed days of the opening hours, or both. */
type Closed = Schemas["OfferClosure"] & {
  offers: Offer[];
  isWhole?: boolean;
  days: { first_day: string; last_day: string }[];
};

function closedAt({ opening, zone, order_closures = [] }: Provider, offers: Offer[]): Closed[] {
  const all: Closed[] = order_closures.map(closure => ({ ...closure, isWhole: true, offers: [], days: [] }));
  for (const offer of offers)
    for (const closure of offer.closures ?? []) {
      const same = all.find(({ starts_at, ends_at }) => starts_at === closure.starts_at && ends_at === closure.ends_at);
      if (same) Object.assign(same, closure).offers.push(offer);
      else all.push({ ...closure, offers: [offer], days: [] });
    }
  for (const { first_day, last_day = first_day, to_minute } of opening?.exceptions ?? []) {
    if (to_minute !== undefined) continue;
    const ends_at = timeAt(addDays(last_day, 1), "00:00", zone);
    const around = all.find(
      one =>
        one.offers.length === offers.length &&
        dayOf(one.starts_at, zone) <= first_day &&
        ms(ends_at) <= ms(one.ends_at),
    );
    const days = { first_day, last_day };
    if (around) around.days.push(days);
    else all.push({ starts_at: timeAt(first_day, "00:00", zone), ends_at, offers: [], days: [days] });
  }
  return all.filter(({ ends_at }) => ms(ends_at) > Date.now()).sort((a, b) => ms(a.starts_at) - ms(b.starts_at));
}

/** Whole days are shown without times. */
function closedText(provider: Provider, from: string, to: string) {
  const { zone } = provider;
  const isStart = (time: string) =>
    [timeAt(dayOf(time, zone), "00:00", zone), businessDay(provider, dayOf(time, zone)).from].some(
      start => ms(start) === ms(time),
    );
  if (!isDay(from) && !(isStart(from) && isStart(to)))
    return t("Closed {period}", { period: periodText({ from, to }, zone) });
  const days = new Set([dayOf(from, zone), addDays(dayOf(to, zone), -1)]);
  return t("Closed {period}", { period: [...days].map(day => momentText(day)).join(" – ") });
}

const Notice = ({ text, onOpen }: { text: string; onOpen?: () => Promise<unknown> }) => (
  <p class="notice row between">
    <span class="user-text">{text}</span>
    {onOpen && (
      <ActionButton class="small no-print" onClick={onOpen}>
        {t("Open again")}
      </ActionButton>
    )}
  </p>
);

/** The coming closures. A page that has no other way to open a single room, table or court passes its `blocks`. */
export function Closures({ blocks = [] }: { blocks?: Block[] }) {
  const provider = useProvider();
  const { id, zone } = provider;
  const isOwner = useRole() === "owner";
  const offers = useOffers().data?.filter(hasDates);
  if (!offers) return null;
  const reopen = async ({ starts_at, ends_at, offers: closed, isWhole, days }: Closed) => {
    for (const range of days) await write("post", "/v1/providers/{id}/hours", { id }, { ...range, usual: true });
    const which =
      isWhole || closed.length === offers.length ? { all_offers: true } : { offers: closed.map(offer => offer.id) };
    const body = { starts_at, ends_at, reopen: true, ...which };
    if (isWhole || closed.length > 0) await write("post", "/v1/providers/{provider}/closures", { provider: id }, body);
  };
  const isComing = ({ to = "" }: Block) => (isDay(to) ? to > today(zone) : ms(to) > Date.now());
  return (
    <>
      {closedAt(provider, offers).map(closed => (
        <Notice
          key={closed.starts_at + closed.ends_at + closed.offers.length}
          text={dotted(
            closedText(provider, closed.starts_at, closed.ends_at),
            closed.reason,
            closed.offers.length < offers.length && closed.offers.map(({ name }) => name).join(", "),
          )}
          onOpen={isOwner || closed.days.length === 0 ? () => reopen(closed) : undefined}
        />
      ))}
      {blocks
        .filter(block => !block.calendar && isComing(block))
        .map(block => {
          const { unit, from = "", to = "", reason } = block;
          const offer = offers.find(one => one.id === block.offer);
          const text = dotted(closedText(provider, from, to), reason, unitName(unit, offer));
          return <Notice key={unit + from} text={text} onOpen={() => unblock(provider, block)} />;
        })}
    </>
  );
}
