// Courts, halls, classes and whatever else is sold by the hour or in timed slots.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { loginUrl, useSession } from "@/api/session";
import type { Offer } from "@/api/types";
import { isEmbedded } from "@/app/embedded";
import { useQueryString } from "@/lib/address";
import { addDays, daysBetween, daysFrom, formatAs, isDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Loaded } from "@/ui/page";
import { explainObstacle } from "@/ui/refusals";
import { OfferCard } from "../business/offer-card";
import type { Basket } from "../shared/basket";
import { LengthField } from "../shared/item-fields";
import { dotted, hasSessions, minutesBetween, stepOf, whenText } from "../shared/items";
import { wholeNumber } from "../shared/wish";
import { DayField } from "../shared/wish-fields";
import { ChoiceDialog } from "./choice";
import { isListed, SessionList, StartList, UnitGrid, WeekGrid, type GridStart, type TimeGrid } from "./grids";
import "./times.css";

const OPEN_AT_FIRST = 4;

/** The wanted length, as near as the offer allows. */
function lengthFor(offer: Offer, wanted = 60): number {
  const step = stepOf(offer) ?? 60;
  const { least_buckets = 1, max_stay = Infinity } = offer.policy ?? {};
  return Math.min(Math.max(Math.ceil(wanted / step), least_buckets), max_stay, 1440 / step) * step;
}

/** Why times are missing from the grid. */
function Notices({ offer, grid: { starts } }: { offer: Offer; grid: TimeGrid }) {
  const { zone } = useProvider();
  const closures = (offer.closures ?? []).filter(closure =>
    starts.some(
      ({ starts_at }) =>
        minutesBetween(closure.starts_at, starts_at) >= 0 && minutesBetween(starts_at, closure.ends_at) > 0,
    ),
  );
  const reasons = starts.flatMap(({ reason }) => reason ?? []);
  const cause = reasons.find(reason => !["SHUT", "SOLD_OUT", "DAY_CLOSED"].includes(reason));
  const hasOptions = starts.some(start => start.option);
  return (
    <>
      {closures.map(({ starts_at: from, ends_at: to, reason }) => (
        <p key={from} class="notice warning">
          {dotted(t("Closed"), whenText({ offer: offer.id, from, to }, offer.kind, zone), reason)}
        </p>
      ))}
      {!hasOptions && (cause || !reasons.includes("SOLD_OUT")) && (
        <p class="notice">
          {cause ? explainObstacle({ reason: cause }) : t("There are no times on this day. Choose another one.")}
        </p>
      )}
      {hasOptions && reasons.includes("TOO_FAR_AHEAD") && <small>{t("Later days cannot be booked yet.")}</small>}
    </>
  );
}

function Starts({ offer, day, days, basket }: { offer: Offer; day: string; days: number; basket: Basket }) {
  const { login } = useSession();
  const [query, change] = useQueryString();
  const isClass = hasSessions(offer);
  const minutes = isClass ? undefined : lengthFor(offer, wholeNumber(query.minutes, 5, 1440));
  const params = { id: offer.id, day, days: isClass ? 7 : days, minutes };
  const grid = useQuery(() => read("/v1/offers/{id}/grid", params), [params, login], { refreshMs: 30_000 });
  const onChoose = ({ starts_at, units: [firstFree = -1] = [] }: GridStart, unit = grid.data?.units[firstFree]) =>
    change({ from: day, offer: offer.id, at: starts_at, unit });
  const chosen = query.offer === offer.id ? grid.data?.starts.find(start => start.starts_at === query.at) : undefined;
  const Layout = isClass
    ? SessionList
    : days > 1
      ? WeekGrid
      : (grid.data?.units.length ?? 0) > 1
        ? UnitGrid
        : StartList;
  return (
    <div class="stack business-picker">
      {minutes && (
        <LengthField
          step={stepOf(offer) ?? 60}
          policy={offer.policy}
          value={minutes}
          onChange={next => change({ minutes: next })}
        />
      )}
      <Loaded query={grid}>
        {data => (
          <>
            <Notices offer={offer} grid={data} />
            {data.starts.some(isListed) && (
              <Layout offer={offer} grid={{ ...data, starts: data.starts.filter(isListed) }} onChoose={onChoose} />
            )}
            {chosen && (
              <ChoiceDialog offer={offer} start={chosen} units={data.units} minutes={minutes} basket={basket} />
            )}
          </>
        )}
      </Loaded>
    </div>
  );
}

/** The first day of the coming week on which one of the offers has a free time. Classes list a whole week anyway. */
async function readFirstFreeDay(offers: Offer[], present: string): Promise<string> {
  if (offers.some(hasSessions)) return present;
  for (const day of daysFrom(present, 7)) {
    const grids = await Promise.all(
      offers.map(offer => read("/v1/offers/{id}/grid", { id: offer.id, day, minutes: lengthFor(offer) })),
    );
    if (grids.some(grid => grid.starts.some(start => start.option))) return day;
  }
  return present;
}

export function Times({ offers, basket }: { offers: Offer[]; basket: Basket }) {
  const { zone = "UTC" } = useProvider();
  const { login } = useSession();
  const [query, change] = useQueryString();
  const [opened, setOpened] = useState<string[]>([]);
  // After midnight, the present business day can still be yesterday.
  const id = offers[0]?.id ?? "";
  const present = useQuery(() => read("/v1/offers/{id}/grid", { id }), [id]).data?.day ?? today(zone);
  const chosen = isDay(query.from) ? query.from : undefined;
  const firstFree = useQuery(
    async () => chosen ?? readFirstFreeDay(offers.slice(0, OPEN_AT_FIRST), present),
    [id, present, chosen, login],
  );
  const day = chosen ?? firstFree.data ?? present;
  const days = query.week ? 7 : 1;
  const choose = (from: string) => change({ from });
  const hasMembers = offers.some(offer =>
    [...(offer.rate_plans ?? []), ...(offer.group_rules ?? [])].some(({ group }) => group),
  );
  return (
    <section class="stack">
      <div class="row between">
        <h2>{t("Choose a time")}</h2>
        <div class="row no-print">
          <button class="small" aria-pressed={days === 1} onClick={() => change({ week: false })}>
            {t("Day")}
          </button>
          <button class="small" aria-pressed={days === 7} onClick={() => change({ week: true })}>
            {t("Week")}
          </button>
        </div>
      </div>
      <div class="row end no-print">
        <DayField label={t("Day")} value={day} min={present} onChange={choose} />
        <button
          aria-label={days > 1 ? t("Previous week") : t("Previous day")}
          disabled={day <= present}
          onClick={() => choose(addDays(day, -Math.min(days, daysBetween(present, day))))}
        >
          ‹
        </button>
        <button aria-label={days > 1 ? t("Next week") : t("Next day")} onClick={() => choose(addDays(day, days))}>
          ›
        </button>
      </div>
      {days === 1 && (
        <p class="muted" role="status">
          {formatAs(day, { dateStyle: "full" })}
        </p>
      )}
      {hasMembers && !login && !isEmbedded && (
        <a href={loginUrl()}>{t("Are you a member? Log in to see your prices and times.")}</a>
      )}
      {offers.map((offer, index) => (
        <OfferCard key={offer.id} offer={offer}>
          {index < OPEN_AT_FIRST || opened.includes(offer.id) || query.offer === offer.id ? (
            <Starts offer={offer} day={day} days={days} basket={basket} />
          ) : (
            <div class="business-picker">
              <button onClick={() => setOpened([...opened, offer.id])}>{t("Show times")}</button>
            </div>
          )}
        </OfferCard>
      ))}
    </section>
  );
}
