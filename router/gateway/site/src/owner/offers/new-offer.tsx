// The few fields that make an offer bookable. Everything else has a default, and is edited on the offer's page.
import { useRef } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer, Provider, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { CurrencyField, likelyCurrency } from "@/ui/currency";
import { Checkbox, MoneyField, NumberField, RadioGroup, SelectField, TextField, useDraft } from "@/ui/fields";
import { createOffer } from "../parts/ask-first";
import { VatField } from "../parts/fields";
import { saveOffer } from "../parts/patch";
import { offerNoun, periodNoun, unitNoun } from "../parts/words";
import { DayPeriodField, sharingOptions } from "../resources/fields";
import { sellsOneThing, shareCalendar, type Sharing } from "../resources/sharing";
import { longRange, unitNames } from "./offers";
import { orderedTerms, TermsFields } from "./terms-fields";
import { feeFromStart } from "./usual-terms";

type Period = "night" | "slot" | "hour";

const defaults = (): Record<
  Provider["kind"],
  { kind: Offer["kind"]; period: Period; name: string; units?: string }
> => ({
  hotel: { kind: "room", period: "night", name: t("Double room"), units: "101-108, 201" },
  restaurant: { kind: "table", period: "slot", name: t("Table for 4"), units: "1-6" },
  sports_club: { kind: "sport", period: "slot", name: t("Tennis court"), units: "1-3" },
  conference_hall: { kind: "hall", period: "night", name: t("Great hall") },
  band: { kind: "band", period: "night", name: t("An evening of music") },
  other: { kind: "other", period: "night", name: "" },
});

const periods = () =>
  [
    ["night", t("Day")],
    ["slot", t("Half hour")],
    ["hour", t("Hour")],
  ] as const;

interface Draft {
  name: string;
  period: Period;
  currency: string;
  price_minor?: number;
  tax_rate?: number;
  people?: number;
  capacity?: number;
  units: string;
  approval: boolean;
  terms?: Offer["terms"];
  anyTime?: boolean;
  sharing?: Sharing;
  after_minutes?: number;
  day_period?: Schemas["OpeningPeriod"];
}

interface Props {
  /** The other offers of the business. The first gives the currency and the defaults. */
  others: Offer[];
  /** Runs before the offer goes on sale. */
  prepare?: () => Promise<void>;
  onAdded: (id: string) => void;
}

export function NewOffer({ others, prepare, onAdded }: Props) {
  const provider = useProvider();
  const { kind, ...usual } = defaults()[provider.kind];
  const [like] = others;
  const isTable = kind === "table";
  const { draft, bind, change } = useDraft<Draft>({
    name: "",
    period: (kind === "sport" || kind === "hall") && like?.bucket_kind === "hour" ? "hour" : usual.period,
    currency: likelyCurrency(provider.zone),
    tax_rate: like?.tax_rate,
    people: kind === "room" ? 2 : undefined,
    capacity: 1,
    units: "",
    approval: like?.kind === kind && !isTable ? Boolean(like.policy?.approval) : kind === "band",
    after_minutes: kind === "hall" ? like?.use?.after_minutes : undefined,
    day_period: { from_minute: 8 * 60, to_minute: 23 * 60 },
  });
  const currency = like?.currency ?? draft.currency;
  const slot_minutes = draft.period !== "slot" ? undefined : isTable ? 15 : 30;
  const timing = { kind, bucket_kind: draft.period, slot_minutes };
  // A band plays elsewhere, and a table has the rule of last orders.
  const followsHours = kind === "hall" || kind === "sport" || (kind === "other" && draft.period !== "night");
  const created = useRef<string | undefined>(undefined);
  const calendars = sharingOptions(
    provider,
    others.filter(({ id }) => id !== created.current),
  );
  const sharing = draft.sharing ?? calendars[0]?.[0] ?? "own";
  const needsDayPeriod = draft.period === "night" && Boolean(draft.after_minutes);
  const startMinute = needsDayPeriod ? (draft.day_period?.from_minute ?? 0) : 0;
  const deadline_hour = draft.period === "night" && kind !== "room" ? Math.floor(startMinute / 60) : undefined;
  const sibling = others.findLast(other => other.kind === kind && other.bucket_kind === draft.period);
  const chosen = draft.terms ?? sibling?.terms ?? (isTable || kind === "room" ? {} : { cancellation: feeFromStart });
  const terms = {
    ...chosen,
    deadline_hour: draft.period === "night" ? (chosen.deadline_hour ?? deadline_hour) : undefined,
  };
  // The deadline follows the hours of the day until the owner chooses another.
  const setTerms = (next: Schemas["SaleTerms"]) =>
    change({ terms: next.deadline_hour === deadline_hour ? { ...next, deadline_hour: undefined } : next });

  // It stays paused until it has its rooms. If their names are refused, the next attempt completes the same offer.
  const add = async () => {
    const { tax_rate, people, approval, price_minor = 0, capacity = 1 } = draft;
    const names = usual.units ? unitNames(draft.units) : [];
    const name = isTable ? t("Table for {people}", { people }) : draft.name.trim();
    const opening_hours = followsHours ? !draft.anyTime : undefined;
    const use = draft.after_minutes
      ? { after_minutes: draft.after_minutes, day_period: needsDayPeriod ? draft.day_period : undefined }
      : undefined;
    // A date is pencilled in, and its deposit comes by bank transfer.
    const week = approval && draft.period === "night" ? 7 * 86_400_000 : undefined;
    // Without any notice, guests could book an hour that has begun.
    const min_notice_minutes = kind === "hall" && draft.period !== "night" ? 1 : undefined;
    const values = {
      name,
      currency,
      price_minor,
      tax_rate,
      people,
      use,
      terms: Object.values(terms).some(Boolean) ? orderedTerms(terms) : undefined,
      party_price: sibling?.party_price,
      policy: { guests: true, approval, opening_hours, min_notice_minutes, hold_ttl_ms: week, answer_ttl_ms: week },
    };
    const range = longRange(draft.period === "night", provider.zone);
    const rest = { provider: provider.id, capacity, sale_days: isTable ? 180 : 730, state: "paused" } as const;
    if (created.current) await saveOffer(created.current, values);
    created.current ??= (await createOffer({ ...values, ...timing, ...range, ...rest }))?.id;
    const id = created.current;
    if (!id) return false;
    if (names.length > 0)
      await write("post", "/v1/offers/{offer}/units", { offer: id }, { units: names.map(name => ({ name })) });
    if (sellsOneThing(provider)) await shareCalendar(provider, id, name, sharing);
    await prepare?.();
    await write("put", "/v1/offers/{id}/state", { id }, { state: "open" });
    onAdded(id);
  };

  const isFlat = kind === "hall" && draft.period === "night";
  const unit = unitNoun({ kind });
  return (
    <Form onSubmit={add} submit={isTable ? t("Add tables") : t("Add {noun}", offerNoun(provider))}>
      <div class="owner-fields">
        {!isTable && (
          <TextField label={t("Name")} required maxLength={120} placeholder={usual.name} {...bind("name")} />
        )}
        {kind !== "band" && (
          <NumberField
            label={t("Most guests per {noun}", unit)}
            required={isTable}
            min={1}
            max={10000}
            {...bind("people")}
          />
        )}
        {usual.units ? (
          <TextField
            label={t("{Noun} numbers", unit)}
            hint={t("Numbers, ranges or names, such as {units}.", { units: usual.units })}
            required
            {...bind("units")}
          />
        ) : (
          kind === "other" && <NumberField label={t("How many you have")} required min={1} {...bind("capacity")} />
        )}
        {!isTable && kind !== "room" && kind !== "band" && (
          <SelectField label={t("Booked by the")} options={periods()} {...bind("period")} />
        )}
        {!isTable && (
          <MoneyField
            label={isFlat ? t("Flat price for the day") : t("Price per {noun}", periodNoun(timing))}
            hint={isFlat ? t("For any number of guests and hours.") : undefined}
            required
            currency={currency}
            {...bind("price_minor")}
          />
        )}
        {!like && <CurrencyField {...bind("currency")} />}
        {!isTable && <VatField {...bind("tax_rate")} />}
        {kind === "hall" && (
          <NumberField
            label={t("Cleaning after (minutes)")}
            hint={t("Kept free after each booking.")}
            max={2880}
            {...bind("after_minutes")}
          />
        )}
      </div>
      {needsDayPeriod && <DayPeriodField required {...bind("day_period")} />}
      {sellsOneThing(provider) && calendars.length > 1 && (
        <RadioGroup
          label={t("What does it take?")}
          hint={t("Offers that take the same thing share one calendar, so it is never booked twice.")}
          options={calendars}
          value={sharing}
          onChange={bind("sharing").onChange}
        />
      )}
      {followsHours && draft.period === "night" && (
        <Checkbox label={t("Guests can also book days on which you are closed")} {...bind("anyTime")} />
      )}
      {followsHours && draft.period !== "night" && (
        <Checkbox
          label={t("Guests can book at any time of day")}
          hint={t("Also outside your opening hours and on closed days.")}
          {...bind("anyTime")}
        />
      )}
      {!isTable && <Checkbox label={t("I approve each booking myself")} {...bind("approval")} />}
      {!isTable && (
        <TermsFields
          offer={{ ...timing, currency, policy: { approval: draft.approval } }}
          value={terms}
          onChange={setTerms}
        >
          {" "}
        </TermsFields>
      )}
    </Form>
  );
}
