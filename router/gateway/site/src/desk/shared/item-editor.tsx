// The fields for what a booking consists of: room types or courts, dates, guests, rate plans and extras.
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import type { Offer } from "@/api/types";
import { hasSessions, sessionMinutes } from "@/guest/shared/items";
import { addDays, addMinutes, clockOf, dayOf, daysFrom, isDay, timeAt, timeAtMinute, today } from "@/lib/dates";
import { ExtraCounts } from "@/guest/shared/item-fields";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { appliesOn } from "@/lib/weekly";
import { nouns } from "@/owner/parts/nouns";
import { periodNoun } from "@/owner/parts/words";
import { Checkbox, MoneyField, NumberField, SelectField } from "@/ui/fields";
import { useState } from "preact/hooks";
import { isByDay, unitWord, type Item, type Period } from "./bookings";
import { stepMinutes } from "./offers";
import { PeriodFields } from "./period-fields";
import "./desk.css";

const ITEMS_MAX = 16;
const CHILDREN_MAX = 16;

/** The start of a class's first session from this time on, within a year. */
function nextSession({ use: { sessions = [] } = {} }: Offer, from: string, zone?: string): string | undefined {
  for (const day of daysFrom(dayOf(from, zone), 366)) {
    const starts = sessions.filter(one => appliesOn(one, day)).map(one => timeAtMinute(day, one.from_minute, zone));
    const next = starts.sort().find(start => Date.parse(start) >= Date.parse(from));
    if (next) return next;
  }
  return undefined;
}

/** One night, hour or sitting of the offer, beginning as near to `near` as its kind of calendar allows. */
export function firstPeriod(offer: Offer, near: string | undefined, zone?: string, minutes?: number): Period {
  const step = stepMinutes(offer);
  const day = near && /^\d{4}-/.test(near) ? dayOf(near, zone) : today(zone);
  if (offer.bucket_kind === "night") return { from: day, to: addDays(day, 1) };
  if (!step) return offer.bucket_kind === "pool" ? {} : { from: "0", to: "1" };
  const nextHour = `${clockOf(addMinutes(new Date().toISOString(), 60), zone).slice(0, 2)}:00`;
  const wanted = near?.includes("T") ? near : timeAt(day, nextHour, zone);
  const from = nextSession(offer, wanted, zone) ?? wanted;
  const session = sessionMinutes(offer, from, zone);
  return {
    from,
    to: addMinutes(from, session ?? Math.ceil((minutes ?? (offer.kind === "table" ? 90 : 60)) / step) * step),
  };
}

/** How many of each offer are free throughout the period. Undefined if the search cannot tell. */
function useFree({ from = "", to = "" }: Period) {
  const { id: provider, zone } = useProvider();
  const load = async () => {
    const minutes = (Date.parse(to) - Date.parse(from)) / 60_000;
    if (from.includes("T") ? minutes > 1440 : Number.isNaN(minutes) || !from.includes("-")) return undefined;
    const [hour = 0, minute = 0] = isDay(from) ? [] : clockOf(from, zone).split(":").map(Number);
    const when = isDay(from) ? { from, to } : { from: dayOf(from, zone), from_minute: hour * 60 + minute, minutes };
    const page = await read("/v1/search", { provider, quantity: 1, page_size: 200, ...when });
    return page.page_token ? undefined : new Map(page.results.map(({ option }) => [option.item.offer, option.free]));
  };
  return useQuery(load, [provider, from, to]).data;
}

function Guests({ item, offer, onChange }: { item: Item; offer: Offer; onChange: (changes: Partial<Item>) => void }) {
  const children = item.children ?? [];
  const adults = item.adults ?? (item.people === undefined ? undefined : item.people - children.length);
  const set = (adults: number | undefined, ages: number[]) => onChange({ people: undefined, adults, children: ages });
  if (offer.kind !== "room") {
    const setPeople = (people: number | undefined) => onChange({ people, adults: undefined });
    return (
      <NumberField
        label={t("Guests")}
        min={1}
        required={offer.kind === "table"}
        value={item.people}
        onChange={setPeople}
      />
    );
  }
  const isPricedByGuests = Boolean(
    offer.occupancy ?? offer.extras?.some(extra => extra.per.startsWith("person") || extra.city_tax),
  );
  const setCount = (length = 0) =>
    length >= 0 &&
    length <= CHILDREN_MAX &&
    set(
      adults,
      Array.from({ length }, (_, index) => children[index] ?? 8),
    );
  return (
    <>
      <NumberField
        label={t("Adults")}
        min={1}
        required={isPricedByGuests}
        value={adults}
        onChange={next => set(next, children)}
      />
      <NumberField label={t("Children")} max={CHILDREN_MAX} value={children.length || undefined} onChange={setCount} />
      {children.map((age, index) => (
        <SelectField
          key={index}
          label={t("Age {number}", { number: index + 1 })}
          value={age}
          options={Array.from({ length: 18 }, (_, years) => [years, String(years)] as const)}
          onChange={next => set(adults, children.with(index, next))}
        />
      ))}
      {offer.extras?.some(extra => extra.city_tax) && (
        <NumberField
          label={t("Exempt from city tax")}
          value={item.tax_exempt || undefined}
          onChange={(tax_exempt = 0) => onChange({ tax_exempt })}
        />
      )}
    </>
  );
}

/** The lines of the booking that is being changed. */
type Sold = { offer: string; code?: string }[];

function Extras({
  item,
  offer,
  sold = [],
  onChange,
}: {
  item: Item;
  offer: Offer;
  sold?: Sold;
  onChange: (changes: Partial<Item>) => void;
}) {
  const included = offer.rate_plans?.find(plan => plan.code === item.rate_plan)?.includes ?? [];
  const chosen = item.extras ?? [];
  const codes = sold.filter(line => line.offer === offer.id).map(line => line.code);
  const isNewerThanBooking = (code: string) => codes.length > 0 && !codes.includes(code);
  const optional =
    offer.extras?.filter(
      extra => (!extra.mandatory || isNewerThanBooking(extra.code)) && !included.includes(extra.code),
    ) ?? [];
  return (
    <>
      {optional.map(({ code, name, price_minor }) => (
        <Checkbox
          key={code}
          label={`${name} (${money(price_minor, offer.currency)})`}
          value={chosen.some(extra => extra.code === code)}
          onChange={on => onChange({ extras: on ? [...chosen, { code }] : chosen.filter(one => one.code !== code) })}
        />
      ))}
    </>
  );
}

interface FieldsProps {
  item: Item;
  offers: Offer[];
  legend: string | undefined;
  isBooked: boolean;
  sold?: Sold;
  onChange: (item: Item) => void;
  onRemove?: () => void;
}

function ItemFields({ item, offers, legend, isBooked, sold, onChange, onRemove }: FieldsProps) {
  const provider = useProvider();
  const free = useFree(item);
  const seesMoney = useSeesMoney();
  const [wasAgreed] = useState(item.agreed_price_minor !== undefined);
  const offer = offers.find(({ id }) => id === item.offer);
  if (!offer) return null;
  const word = unitWord(provider);
  const change = (changes: Partial<Item>) => onChange({ ...item, ...changes });
  const isAlike = (other: Offer) =>
    other.bucket_kind === offer.bucket_kind && stepMinutes(other) === stepMinutes(offer);
  const chooseOffer = (id: string) => {
    const next = offers.find(other => other.id === id) ?? offer;
    const minutes =
      item.from?.includes("T") && item.to ? (Date.parse(item.to) - Date.parse(item.from)) / 60_000 : undefined;
    const period =
      isAlike(next) && !hasSessions(next)
        ? {}
        : { from: undefined, to: undefined, ...firstPeriod(next, item.from, provider.zone, minutes) };
    const extras = item.extras?.filter(({ code }) => next.extras?.some(extra => extra.code === code));
    const keepsPlan = !item.rate_plan || next.rate_plans?.some(plan => plan.code === item.rate_plan);
    change({ offer: id, ...period, extras, rate_plan: keepsPlan ? item.rate_plan : "", agreed_price_minor: undefined });
  };
  const choosePlan = (rate_plan: string) => {
    const included = offer.rate_plans?.find(plan => plan.code === rate_plan)?.includes ?? [];
    change({ rate_plan, extras: item.extras?.filter(({ code }) => !included.includes(code)) });
  };
  const offerText = (other: Offer) => {
    const { id, name } = other;
    if (!free || !isAlike(other)) return name;
    if (free.has(id)) return t("{name} ({count} free)", { name, count: free.get(id) });
    // The search counts the booking itself as taken, so only the quote can tell.
    return isBooked ? name : t("{name} (none free)", { name });
  };

  return (
    <fieldset class="desk-item">
      <legend class={legend ? undefined : "visually-hidden"}>{legend ?? word.Noun}</legend>
      <div class="desk-fields">
        <PeriodFields period={item} byDay={isByDay(offer)} step={stepMinutes(offer)} onChange={change} />
        <div class="desk-wide">
          <SelectField
            label={t("{Noun} type", word)}
            value={item.offer}
            options={offers.map(other => [other.id, offerText(other)] as const)}
            onChange={chooseOffer}
          />
        </div>
        <NumberField
          label={hasSessions(offer) ? t("Places") : word.Nouns}
          min={1}
          required
          value={item.quantity ?? 1}
          onChange={quantity => quantity && change({ quantity })}
        />
        <Guests item={item} offer={offer} onChange={change} />
        {offer.rate_plans?.length ? (
          <div class="desk-wide">
            <SelectField
              label={t("Rate plan")}
              value={item.rate_plan ?? ""}
              options={[["", t("Standard rate")], ...offer.rate_plans.map(plan => [plan.code, plan.name] as const)]}
              onChange={choosePlan}
            />
          </div>
        ) : null}
        {seesMoney && (wasAgreed || !offer.slot_minutes || (isBooked && offer.kind !== "table")) && (
          <div class="desk-wide">
            <MoneyField
              label={t("Agreed price per {noun}", offer.bucket_kind === "pool" ? nouns.unit() : periodNoun(offer))}
              currency={offer.currency}
              value={item.agreed_price_minor}
              onChange={agreed_price_minor => change({ agreed_price_minor })}
            />
          </div>
        )}
      </div>
      <div class="row">
        <Extras item={item} offer={offer} sold={sold} onChange={change} />
        <ExtraCounts item={item} offer={offer} onChange={change} />
        {onRemove && (
          <button type="button" class="quiet small" onClick={onRemove}>
            {t("Remove")}
          </button>
        )}
      </div>
    </fieldset>
  );
}

export function ItemEditor(props: {
  items: Item[];
  offers: Offer[];
  isBooked?: boolean;
  sold?: Sold;
  onChange: (items: Item[]) => void;
}) {
  const { items, offers, isBooked = false, onChange } = props;
  const word = unitWord(useProvider());
  const last = items.at(-1);
  return (
    <>
      {items.map((item, index) => (
        <ItemFields
          key={`${index} of ${items.length}`}
          item={item}
          offers={offers}
          isBooked={isBooked}
          sold={props.sold}
          legend={items.length > 1 ? t("Item {number}", { number: index + 1 }) : undefined}
          onChange={next => onChange(items.with(index, next))}
          onRemove={items.length > 1 ? () => onChange(items.filter(other => other !== item)) : undefined}
        />
      ))}
      {last && items.length < ITEMS_MAX && (
        <p>
          <button
            type="button"
            onClick={() => onChange([...items, { offer: last.offer, from: last.from, to: last.to }])}
          >
            {t("Add another {noun}", word)}
          </button>
        </p>
      )}
    </>
  );
}
