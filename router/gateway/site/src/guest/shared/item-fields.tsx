// The fields that change one item of a basket or of a booking.
import type { Offer, Schemas } from "@/api/types";
import { addMinutes, clockOf, dayOf, daysBetween, isDay, timeAt } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { readOtherArrival } from "@/restaurant/table/times";
import { Checkbox, NumberField, SelectField } from "@/ui/fields";
import { explain } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { hasSessions, isTime, lengthText, minutesBetween, postpone, stepOf, type Item } from "./items";
import { partyOf } from "./wish";
import { CountField, DateFields, DayField, PartyFields } from "./wish-fields";

interface Props {
  item: Item;
  offer: Offer;
  zone: string | undefined;
  onChange: (item: Item) => void;
}

export function LengthField(props: {
  step: number;
  policy?: Offer["policy"];
  value: number;
  onChange: (minutes: number) => void;
}) {
  const { least_buckets: least = 1, max_stay: most = Math.max(least, 720 / props.step) } = props.policy ?? {};
  const lengths = Array.from({ length: most - least + 1 }, (_, index) => (least + index) * props.step).filter(
    minutes => minutes <= 1440,
  );
  if (!lengths.includes(props.value)) lengths.push(props.value);
  return (
    <SelectField
      {...props}
      label={t("Duration")}
      options={lengths.map(length => [length, lengthText(length)] as const)}
    />
  );
}

export const clockText = (minute: number) => new Date(minute * 60_000).toISOString().slice(11, 16);
export const minuteOf = (clock: string) => Number(clock.slice(0, 2)) * 60 + Number(clock.slice(3));

function TimeFields({ item, offer, zone, onChange, from, to }: Props & { from: string; to: string }) {
  const step = stepOf(offer) ?? 60;
  const [day, clock, minutes] = [dayOf(from, zone), clockOf(from, zone), minutesBetween(from, to)];
  const clocks = Array.from({ length: 1440 / step }, (_, index) => clockText((minuteOf(clock) % step) + index * step));
  const change = (start: string, length: number) => onChange({ ...item, from: start, to: addMinutes(start, length) });
  const changeClock = (next: string) => {
    if (offer.kind !== "table") return change(timeAt(day, next, zone), minutes);
    readOtherArrival({ id: offer.provider, zone }, from, next).then(
      start => change(start, minutes),
      (error: unknown) => toast(explain(error), { danger: true }),
    );
  };
  return (
    <>
      <DayField
        label={t("Date")}
        value={day}
        onChange={next => next >= "2000" && onChange(postpone(item, daysBetween(day, next), zone))}
      />
      <SelectField
        label={t("Time")}
        value={clock}
        options={clocks.map(one => [one, one] as const)}
        onChange={changeClock}
      />
      {offer.kind !== "table" && (
        <LengthField step={step} policy={offer.policy} value={minutes} onChange={next => change(from, next)} />
      )}
    </>
  );
}

export function ItemFields(props: Props & { withoutGuests?: boolean }) {
  const { item, offer, onChange } = props;
  const { from, to, children = [] } = item;
  const isRoom = offer.kind === "room";
  const adults = item.adults ?? (item.people && item.people - children.length) ?? offer.occupancy?.base_adults ?? 1;
  return (
    <div class="guest-fields">
      {isDay(from) && to && (
        <DateFields value={{ from, to }} nights={isRoom} onChange={dates => onChange({ ...item, ...dates })} />
      )}
      {isTime(from) && to && <TimeFields {...props} from={from} to={to} />}
      {offer.capacity > 1 && offer.kind !== "table" && (
        <CountField
          label={isRoom ? t("Rooms") : hasSessions(offer) ? t("Places") : t("Quantity")}
          value={item.quantity ?? 1}
          max={Math.min(offer.capacity, 30)}
          onChange={quantity => onChange({ ...item, quantity })}
        />
      )}
      {isRoom || offer.occupancy ? (
        <PartyFields value={{ adults, children }} onChange={party => onChange({ ...item, ...partyOf(party) })} />
      ) : (
        !props.withoutGuests &&
        (offer.people ?? item.people) !== undefined && (
          <NumberField
            label={t("Guests")}
            min={1}
            value={item.people}
            onChange={people => onChange({ ...item, people, adults: undefined, children: undefined })}
          />
        )
      )}
    </div>
  );
}

function extraPrice({ price_minor, per }: Schemas["Extra"], offer: Offer): string {
  const price = money(price_minor, offer.currency);
  if (per === "stay") return price;
  if (per === "person") return t("{price} per person", { price });
  const each = per === "person_night" ? t("{price} per person", { price }) : price;
  const step = stepOf(offer);
  if (step) return `${each} / ${lengthText(step)}`;
  if (offer.bucket_kind !== "night") return each;
  return offer.kind === "room" ? t("{price} per night", { price: each }) : t("{price} per day", { price: each });
}

/** How many of a chosen extra, such as rackets, unless it is counted by the guests. */
export function ExtraCounts({ item, offer, onChange }: Omit<Props, "zone">) {
  const chosen = item.extras ?? [];
  return (
    <>
      {chosen.map(({ code, quantity = item.quantity ?? 1 }, index) => {
        const extra = offer.extras?.find(one => one.code === code);
        return (
          extra &&
          !extra.mandatory &&
          !extra.per.startsWith("person") && (
            <CountField
              key={code}
              label={`${t("Quantity")}: ${extra.name}`}
              value={quantity}
              max={30}
              onChange={next => onChange({ ...item, extras: chosen.with(index, { code, quantity: next }) })}
            />
          )
        );
      })}
    </>
  );
}

/** The optional extras that the item's rate plan does not include. */
export function ExtraFields({ item, offer, onChange }: Omit<Props, "zone">) {
  const included = offer.rate_plans?.find(plan => plan.code === item.rate_plan)?.includes ?? [];
  const extras = offer.extras?.filter(extra => !extra.mandatory && !included.includes(extra.code)) ?? [];
  if (extras.length === 0) return null;
  const chosen = item.extras ?? [];
  const choose = (code: string, wanted: boolean) =>
    onChange({ ...item, extras: wanted ? [...chosen, { code }] : chosen.filter(choice => choice.code !== code) });
  return (
    <fieldset>
      <legend>{t("Extras")}</legend>
      {extras.map(extra => (
        <Checkbox
          key={extra.code}
          label={extra.name}
          hint={extraPrice(extra, offer)}
          value={chosen.some(choice => choice.code === extra.code)}
          onChange={wanted => choose(extra.code, wanted)}
        />
      ))}
      <ExtraCounts item={item} offer={offer} onChange={onChange} />
    </fieldset>
  );
}
