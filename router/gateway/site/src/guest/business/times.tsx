// Courts, halls and whatever else is sold by the hour or in timed slots.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { addDays, addMinutes, clockOf, formatClock, isDay, timeAt, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Loaded } from "@/ui/page";
import type { Basket } from "../shared/basket";
import { LengthField } from "../shared/item-fields";
import { stepOf, whenText } from "../shared/items";
import { wholeNumber } from "../shared/wish";
import { DayField } from "../shared/wish-fields";
import { OfferCard, QuotedRate } from "./offer-card";

const OPEN_AT_FIRST = 4;

/** The starts of one day on the provider's clocks at which a guest may begin, including those that are sold out. */
async function readStarts(offer: Offer, day: string, zone?: string) {
  const stepMs = (stepOf(offer) ?? 60) * 60_000;
  const offsetMs = (offer.start_minute ?? 0) * 60_000;
  const startOf = (one: string) =>
    Math.ceil((Date.parse(timeAt(one, "00:00", zone)) - offsetMs) / stepMs) * stepMs + offsetMs;
  const from = Math.max(startOf(day), Date.parse(offer.from ?? "") || 0);
  const to = Math.min(startOf(addDays(day, 1)), Date.parse(offer.to ?? "") || Infinity);
  if (from >= to) return [];
  const range = { from: new Date(from).toISOString(), to: new Date(to).toISOString() };
  const { rows } = await read("/v1/offers/{offer}/availability", { offer: offer.id, ...range });
  return rows.filter(row => !row.past && !row.shut && !row.closed && !row.no_arrival && !row.not_yet_on_sale);
}

function Starts({ offer, day, basket }: { offer: Offer; day: string; basket: Basket }) {
  const { zone } = useProvider();
  const [query, change] = useQueryString();
  const starts = useQuery(() => readStarts(offer, day, zone), [offer.id, day]);
  const step = stepOf(offer) ?? 60;
  const usual = Math.max(60, (offer.policy?.least_buckets ?? 1) * step);
  const minutes = Math.ceil((wholeNumber(query.minutes, 5, 1440) ?? usual) / step) * step;
  // A search names a time on the clock. A button names an instant, because a clock shows one hour twice in autumn.
  const isChosen = (at: string) =>
    query.at ? at === query.at && query.offer === offer.id : clockOf(at, zone) === query.time;
  return (
    <Loaded query={starts}>
      {rows => {
        const from = rows.find(row => isChosen(row.at))?.at;
        const item = from && { offer: offer.id, from, to: addMinutes(from, minutes) };
        return (
          <>
            <div class="stack business-picker">
              {rows.length === 0 && <p class="muted">{t("There are no times on this day. Choose another one.")}</p>}
              <div class="business-times">
                {rows.map(({ at, free }) => (
                  <button
                    key={at}
                    class={free ? undefined : "taken"}
                    aria-pressed={at === from}
                    onClick={() => change({ from: day, offer: offer.id, at })}
                  >
                    {formatClock(at, zone)}
                    {!free && <span>{t("Taken")}</span>}
                  </button>
                ))}
              </div>
              {item && <LengthField step={step} value={minutes} onChange={next => change({ minutes: next })} />}
            </div>
            {item && <QuotedRate item={item} name={whenText(item, offer.kind, zone)} basket={basket} />}
          </>
        );
      }}
    </Loaded>
  );
}

export function Times({ offers, basket }: { offers: Offer[]; basket: Basket }) {
  const { zone = "UTC" } = useProvider();
  const [query, change] = useQueryString();
  const [opened, setOpened] = useState<string[]>([]);
  const day = isDay(query.from) ? query.from : today(zone);
  const choose = (from: string) => change({ from });
  return (
    <section class="stack">
      <h2>{t("Choose a time")}</h2>
      <div class="row end no-print">
        <DayField label={t("Day")} value={day} min={today(zone)} onChange={choose} />
        <button aria-label={t("Previous day")} disabled={day <= today(zone)} onClick={() => choose(addDays(day, -1))}>
          ‹
        </button>
        <button aria-label={t("Next day")} onClick={() => choose(addDays(day, 1))}>
          ›
        </button>
      </div>
      {offers.map((offer, index) => (
        <OfferCard key={offer.id} offer={offer}>
          {index < OPEN_AT_FIRST || opened.includes(offer.id) || query.offer === offer.id ? (
            <Starts offer={offer} day={day} basket={basket} />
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
