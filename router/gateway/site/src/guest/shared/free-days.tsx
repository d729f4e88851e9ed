// A month with the days on which something can be booked. The server judges each day.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { useQuery } from "@/api/query";
import {
  addDays,
  daysBetween,
  daysFrom,
  daysOfMonth,
  formatAs,
  formatDay,
  formatMonth,
  monthOf,
  today,
  weekdayOf,
} from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton, ErrorMessage } from "@/ui/action";
import { InputError } from "@/ui/refusals";
import { firstDayOf, isForEvents, postpone, providerOf, type Expanded, type Item } from "./items";
import "./shared.css";

export const SEARCH_DAYS = 366;

/** By how many days an item can be postponed. Items that are alike need their units together. */
export async function readPostponements(
  { offer, from, to }: Item,
  items: Item[],
  within_days: number,
): Promise<number[]> {
  const quantity = items
    .filter(other => other.offer === offer && other.from === from && other.to === to)
    .reduce((sum, other) => sum + (other.quantity ?? 1), 0);
  const found = await read("/v1/free", { offers: [offer], from, to, quantity, within_days });
  return found.postponements ?? [];
}

interface Props {
  /** The chosen day. The items keep their distance from it. */
  day: string;
  /** A day is free if all of these are. */
  allOf: Item[];
  /** If given, one of these must be free too. */
  oneOf?: Item[];
  zone: string | undefined;
  /** A taken day can be chosen too, in order to wait for it. */
  allowsTaken?: boolean;
  /** A month without a free day offers the first one after it. */
  offersJump?: boolean;
  onChoose: (day: string) => void;
}

async function readFreeDays({ day, allOf, oneOf = [], zone }: Props, days: string[]): Promise<string[]> {
  const [first] = days;
  if (!first) return [];
  const readEach = (items: Item[]) =>
    Promise.all(
      items
        .filter(item => firstDayOf(item, zone))
        .map(item => postpone(item, daysBetween(day, first), zone))
        .map((item, _, moved) => readPostponements(item, moved, days.length)),
    );
  const [needed, choices] = await Promise.all([readEach(allOf), readEach(oneOf)]);
  return days.filter(
    (_, index) =>
      needed.every(free => free.includes(index)) &&
      (choices.length === 0 || choices.some(free => free.includes(index))),
  );
}

export function FreeDays(props: Props) {
  const { day, allOf, oneOf, zone, onChoose } = props;
  const [paged, setPaged] = useState({ day, months: 0 });
  const months = paged.day === day ? paged.months : 0;
  const month = monthOf(day < today(zone) ? today(zone) : day, months);
  const days = daysOfMonth(month);
  const free = useQuery(
    () =>
      readFreeDays(
        props,
        days.filter(one => one >= today(zone)),
      ),
    [month, day, allOf, oneOf],
    { keepPrevious: true },
  );
  const jump = async () => {
    const [first] = await readFreeDays(props, daysFrom(monthOf(month, 1), SEARCH_DAYS));
    if (!first)
      throw new InputError(
        t("We found no day soon on which everything is free. Try later dates, or leave something out."),
      );
    setPaged({ day: first, months: 0 });
    onChoose(first);
  };
  return (
    <div class="stack tight guest-month no-print" role="group" aria-label={t("Free days")} aria-busy={free.loading}>
      <div class="row between">
        <button
          type="button"
          aria-label={t("Previous month")}
          disabled={month <= today(zone)}
          onClick={() => setPaged({ day, months: months - 1 })}
        >
          ‹
        </button>
        <strong aria-live="polite">{formatMonth(month)}</strong>
        <button type="button" aria-label={t("Next month")} onClick={() => setPaged({ day, months: months + 1 })}>
          ›
        </button>
      </div>
      <div class="guest-month-days">
        {daysFrom(addDays(month, -weekdayOf(month)), 7).map(one => (
          <small key={`head ${one}`} aria-hidden="true">
            {formatAs(one, { weekday: "short" })}
          </small>
        ))}
        {days.map(one => (
          <button
            key={one}
            type="button"
            style={{ gridColumn: String(weekdayOf(one) + 1) }}
            aria-label={formatDay(one)}
            aria-pressed={one === day}
            class={free.data?.includes(one) ? undefined : "guest-taken"}
            disabled={props.allowsTaken ? one < today(zone) : !free.data?.includes(one)}
            onClick={() => onChoose(one)}
          >
            {Number(one.slice(8))}
          </button>
        ))}
      </div>
      <small>
        {allOf.length > (oneOf ? 0 : 1)
          ? t("On the green days, everything that you have selected is free.")
          : t("The green days are free.")}
      </small>
      {props.offersJump && !free.loading && free.data?.length === 0 && (
        <ActionButton onClick={jump}>{t("Find the first free day")}</ActionButton>
      )}
      <ErrorMessage error={free.error} />
    </div>
  );
}

/** Moves all items of an event to another day together. It shows nothing unless there is a hall or a band. */
export function EventDays({
  items,
  expanded,
  onChange,
}: {
  items: Item[];
  expanded: Expanded;
  onChange: (items: Item[]) => void;
}) {
  const main = items.find(item => isForEvents(expanded.offers?.[item.offer]));
  const zone = main && providerOf(main, expanded)?.zone;
  const day = main && firstDayOf(main, zone);
  if (!day) return null;
  return (
    <FreeDays
      day={day}
      allOf={items}
      zone={zone}
      onChoose={next => onChange(items.map(item => postpone(item, daysBetween(day, next), zone)))}
    />
  );
}
