// The few fields that make an offer bookable. Everything else has a default, and is edited on the offer's page.
import { useRef } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer, Provider } from "@/api/types";
import { Form } from "@/ui/action";
import { CurrencyField, likelyCurrency } from "@/ui/currency";
import { Checkbox, MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { VatField } from "../parts/fields";
import { saveOffer } from "../parts/patch";
import { capitalised, offerNoun, periodNoun, unitNoun } from "../parts/words";
import { longRange, unitNames } from "./offers";

type Period = "night" | "slot" | "hour";

const defaults: Record<Provider["kind"], { kind: Offer["kind"]; period: Period; name: string; units?: string }> = {
  hotel: { kind: "room", period: "night", name: "Double room", units: "101-108, 201" },
  restaurant: { kind: "table", period: "slot", name: "Table for 4", units: "1-6" },
  sports_club: { kind: "sport", period: "slot", name: "Tennis court", units: "1-3" },
  conference_hall: { kind: "hall", period: "slot", name: "Great hall" },
  band: { kind: "band", period: "night", name: "An evening of music" },
  other: { kind: "other", period: "night", name: "" },
};

const periods = [
  ["night", "Day"],
  ["slot", "Half hour, within opening hours"],
  ["hour", "Hour, at any time of day"],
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
}

interface Props {
  /** Another offer of the business, from which the currency and the VAT rate are taken. */
  like?: Offer;
  /** Runs before the offer goes on sale. */
  prepare?: () => Promise<void>;
  onAdded: (id: string) => void;
}

export function NewOffer({ like, prepare, onAdded }: Props) {
  const provider = useProvider();
  const { kind, ...usual } = defaults[provider.kind];
  const isTable = kind === "table";
  const { draft, bind } = useDraft<Draft>({
    name: "",
    period: usual.period,
    currency: likelyCurrency(provider.zone),
    tax_rate: like?.tax_rate,
    people: kind === "room" ? 2 : undefined,
    capacity: 1,
    units: "",
    approval: kind === "band",
  });
  const currency = like?.currency ?? draft.currency;
  const slot_minutes = draft.period !== "slot" ? undefined : isTable ? 15 : 30;
  const timing = { kind, bucket_kind: draft.period, slot_minutes };
  const created = useRef<string | undefined>(undefined);

  // It stays paused until it has its rooms. If their names are refused, the next attempt completes the same offer.
  const add = async () => {
    const { tax_rate, people, approval, price_minor = 0, capacity = 1 } = draft;
    const names = usual.units ? unitNames(draft.units) : [];
    const name = isTable ? `Table for ${people}` : draft.name.trim();
    // A band plays elsewhere, and a table has the rule of last orders.
    const opening_hours = draft.period === "night" || isTable || kind === "band" ? undefined : true;
    const values = { name, currency, price_minor, tax_rate, people, policy: { guests: true, approval, opening_hours } };
    const range = longRange(draft.period === "night", provider.zone);
    const rest = { provider: provider.id, capacity, sale_days: isTable ? 180 : 730, state: "paused" } as const;
    if (created.current) await saveOffer(created.current, values);
    created.current ??= (await write("post", "/v1/offers", {}, { ...values, ...timing, ...range, ...rest })).id;
    const id = created.current;
    if (names.length > 0)
      await write("post", "/v1/offers/{offer}/units", { offer: id }, { units: names.map(name => ({ name })) });
    await prepare?.();
    await write("put", "/v1/offers/{id}/state", { id }, { state: "open" });
    onAdded(id);
  };

  const unit = unitNoun({ kind });
  return (
    <Form onSubmit={add} submit={isTable ? "Add tables" : `Add ${offerNoun(provider)}`}>
      <div class="owner-fields">
        {!isTable && <TextField label="Name" required maxLength={120} placeholder={usual.name} {...bind("name")} />}
        {kind !== "band" && (
          <NumberField label={`Most guests per ${unit}`} required={isTable} min={1} max={10000} {...bind("people")} />
        )}
        {usual.units ? (
          <TextField
            label={`${capitalised(unit)} numbers`}
            hint={`Numbers, ranges or names, such as ${usual.units}.`}
            required
            {...bind("units")}
          />
        ) : (
          kind === "other" && <NumberField label="How many you have" required min={1} {...bind("capacity")} />
        )}
        {!isTable && kind !== "room" && kind !== "band" && (
          <SelectField label="Booked by the" options={periods} {...bind("period")} />
        )}
        {!isTable && (
          <MoneyField label={`Price per ${periodNoun(timing)}`} required currency={currency} {...bind("price_minor")} />
        )}
        {!like && <CurrencyField {...bind("currency")} />}
        {!isTable && <VatField {...bind("tax_rate")} />}
      </div>
      {!isTable && <Checkbox label="I approve each booking myself" {...bind("approval")} />}
    </Form>
  );
}
