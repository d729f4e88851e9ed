// The standard price, and prices that depend on the party or on the season.
import { staffUrl, useProvider } from "@/api/provider";
import type { Offer, Schemas } from "@/api/types";
import { stepOf } from "@/guest/shared/items";
import { addDays, dayOf } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { CurrencyField } from "@/ui/currency";
import { Checkbox, MoneyField, NumberField, TextField, useDraft } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { ClockRange } from "../hours/weekly";
import { VatField, WeekdaysField, type Weekday } from "../parts/fields";
import { nounOf } from "../parts/nouns";
import { pick, saveOffer } from "../parts/patch";
import { Advanced, FormSection, Rows } from "../parts/section";
import { periodNoun } from "../parts/words";
import { startOfDay } from "./basics";

export function StandardPrice({ offer }: { offer: Offer }) {
  const { draft, bind } = useDraft(pick(offer, "price_minor", "currency", "tax_rate"));
  return (
    <FormSection
      title={t("Standard price")}
      help={t("Existing bookings keep the price that they were sold at.")}
      onSave={() => saveOffer(offer.id, draft)}
    >
      <div class="owner-fields">
        <MoneyField
          label={t("Price per {noun}", periodNoun(offer))}
          required
          currency={draft.currency ?? offer.currency}
          {...bind("price_minor")}
        />
      </div>
      <Advanced about={t("VAT, currency")}>
        <div class="owner-fields">
          <VatField {...bind("tax_rate")} />
          <CurrencyField {...bind("currency")} />
        </div>
      </Advanced>
    </FormSection>
  );
}

export function Occupancy({ offer }: { offer: Offer }) {
  const { currency, occupancy } = offer;
  const { draft, bind } = useDraft({
    used: occupancy !== undefined,
    ...pick(occupancy, "base_adults", "extra_adult_minor", "single_reduction_minor"),
    children: (occupancy?.children ?? []) as Partial<Schemas["ChildBand"]>[],
  });
  const save = () => {
    const { used, base_adults = 1, ...amounts } = draft;
    const children = draft.children.map(({ max_age = 0, price_minor = 0 }) => ({ max_age, price_minor }));
    children.sort((a, b) => a.max_age - b.max_age);
    return saveOffer(offer.id, { occupancy: used ? { ...amounts, base_adults, children } : null });
  };
  return (
    <FormSection title={t("Prices by guests")} help={t("All amounts are per {noun}.", periodNoun(offer))} onSave={save}>
      <Checkbox label={t("The price depends on the number of guests")} {...bind("used")} />
      {draft.used && (
        <>
          <div class="owner-fields">
            <NumberField label={t("Adults included in the price")} required min={1} {...bind("base_adults")} />
            <MoneyField label={t("Each further adult")} currency={currency} {...bind("extra_adult_minor")} />
            <MoneyField label={t("Reduction for single use")} currency={currency} {...bind("single_reduction_minor")} />
          </div>
          <Rows
            noun={nounOf(t("child price|child prices"))}
            max={6}
            blank={{}}
            rows={draft.children}
            onChange={bind("children").onChange}
          >
            {(band, change) => (
              <>
                <NumberField
                  label={t("Up to age")}
                  required
                  max={17}
                  value={band.max_age}
                  onChange={max_age => change({ max_age })}
                />
                <MoneyField
                  label={t("Price per child")}
                  required
                  currency={currency}
                  value={band.price_minor}
                  onChange={price_minor => change({ price_minor })}
                />
              </>
            )}
          </Rows>
          <small>{t("A child who is older than every age here counts as an adult.")}</small>
        </>
      )}
    </FormSection>
  );
}

interface Season {
  price_minor?: number;
  days?: Weekday[];
  from?: string;
  to?: string;
  from_minute?: number;
  to_minute?: number;
}

// A price that is sent without times can keep those that are stored.
const ALL_DAY = { from_minute: 0, to_minute: 1440 };

export function Seasons({ offer }: { offer: Offer }) {
  const provider = useProvider();
  const { zone } = provider;
  const { draft, bind } = useDraft<{ prices: Season[] }>({ prices: offer.prices ?? [] });
  const save = () =>
    saveOffer(offer.id, { prices: draft.prices.map(({ price_minor = 0, ...when }) => ({ price_minor, ...when })) });
  const bound = (day: string, shift: number) => (day ? startOfDay(offer, addDays(day, shift), zone) : undefined);
  const lastDay = (to: string) =>
    offer.bucket_kind === "night" ? addDays(to, -1) : dayOf(new Date(Date.parse(to) - 1).toISOString(), zone);
  const isTimed = stepOf(offer) !== undefined;
  const help = (
    <>
      {isTimed
        ? t(
            "Prices for weekdays and times of day. Without times, a price applies all day. A booking pays each part at its own price.",
          )
        : t("Standing prices, such as for weekends or the summer.")}{" "}
      <Linked
        href={staffUrl(provider, "/rates")}
        text={t("If several match, the last one applies. A price set under <a>Rates</a> replaces them all.")}
      />
    </>
  );
  return (
    <FormSection
      title={isTimed ? t("Peak and off-peak prices") : t("Weekend and season prices")}
      help={help}
      onSave={save}
    >
      <Rows<Season>
        noun={nounOf(t("price|prices"))}
        max={64}
        blank={isTimed ? ALL_DAY : {}}
        rows={draft.prices}
        onChange={bind("prices").onChange}
      >
        {({ price_minor, days, from, to, ...times }, change) => (
          <>
            <MoneyField
              label={t("Price per {noun}", periodNoun(offer))}
              required
              currency={offer.currency}
              value={price_minor}
              onChange={price_minor => change({ price_minor })}
            />
            {isTimed && (
              <ClockRange
                value={
                  times.from_minute === ALL_DAY.from_minute && times.to_minute === ALL_DAY.to_minute ? undefined : times
                }
                onChange={range => change(range ?? ALL_DAY)}
              />
            )}
            <DayField
              label={t("From (optional)")}
              day={from && dayOf(from, zone)}
              onChange={day => change({ from: bound(day, 0) })}
            />
            <DayField
              label={t("Until (optional)")}
              day={to && lastDay(to)}
              onChange={day => change({ to: bound(day, 1) })}
            />
            <WeekdaysField value={days} onChange={days => change({ days })} />
          </>
        )}
      </Rows>
    </FormSection>
  );
}

/** Keeps what is being typed: a year passes through 0002 and 0020 on its way to 2027. */
function DayField({ label, day = "", onChange }: { label: string; day?: string; onChange: (day: string) => void }) {
  const { draft, change } = useDraft({ typed: day });
  const type = (typed: string) => {
    change({ typed });
    if (typed === "" || /^2\d{3}-/.test(typed)) onChange(typed);
  };
  return <TextField label={label} type="date" min="2000-01-01" max="2999-12-31" value={draft.typed} onChange={type} />;
}
