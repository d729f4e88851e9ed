// The deposit, cancellation steps and no-show fee of an offer or a rate plan.
import { useState } from "preact/hooks";
import type { Offer, Schemas } from "@/api/types";
import { MoneyField, NumberField, SelectField } from "@/ui/fields";
import { Rows } from "../parts/section";
import { periodNoun, unitNoun } from "../parts/words";

type Terms = Schemas["SaleTerms"];
type Charge = Schemas["TermsCharge"];
type Step = Schemas["CancelStep"];
type Cancellation = "default" | "free" | "never" | "steps";

export function cancellationOf({ cancellation }: Terms = {}): Cancellation {
  if (!cancellation) return "default";
  const [first, ...others] = cancellation;
  if (!first) return "free";
  const whole = first.hours_before === undefined && first.kind === "percent" && first.value === 100;
  return whole && others.length === 0 ? "never" : "steps";
}

/** The API takes the earliest step first. */
export function orderedTerms(terms: Terms): Terms {
  const earliest = ({ hours_before }: Step) => hours_before ?? Number.MAX_SAFE_INTEGER;
  return {
    ...terms,
    cancellation: terms.cancellation && [...terms.cancellation].sort((a, b) => earliest(b) - earliest(a)),
  };
}

interface ChargeProps {
  offer: Offer;
  label: string;
  /** The choice of no charge, if there is one. */
  none?: string;
  value: Charge | undefined;
  onChange: (charge: Charge | undefined) => void;
}

function ChargeFields({ offer, label, none, value: charge, onChange }: ChargeProps) {
  const period = periodNoun(offer);
  const options = [
    ...(none ? [["none", none] as const] : []),
    ["percent", "A share of the price"],
    ["nights", `The first ${period}s`],
    ["amount", `An amount per ${unitNoun(offer)}`],
  ] as const;
  const choose = (kind: Charge["kind"] | "none") =>
    onChange(kind === "none" ? undefined : { kind, value: { percent: 100, nights: 1, amount: 0 }[kind] });
  const number = {
    required: true,
    value: charge?.value,
    onChange: (value?: number) => charge && value !== undefined && onChange({ kind: charge.kind, value }),
  };
  return (
    <>
      <SelectField label={label} options={options} value={charge?.kind ?? "none"} onChange={choose} />
      {charge?.kind === "amount" && <MoneyField label={`${label}: amount`} currency={offer.currency} {...number} />}
      {charge?.kind === "percent" && <NumberField label={`${label}: percent`} max={100} {...number} />}
      {charge?.kind === "nights" && <NumberField label={`${label}: ${period}s`} max={366} {...number} />}
    </>
  );
}

const stepsFor: Record<Cancellation, Step[] | undefined> = {
  default: undefined,
  free: [],
  never: [{ kind: "percent", value: 100 }],
  steps: [{ hours_before: 48, kind: "percent", value: 100 }],
};

interface Props {
  offer: Offer;
  /** For a rate plan: what it is called to leave a term to the offer. */
  inherited?: string;
  /** For an offer: what applies without cancellation steps, unless that is nothing. */
  otherwise?: string;
  value: Terms;
  onChange: (terms: Terms) => void;
}

export function TermsFields({ offer, inherited, otherwise = inherited, value: terms, onChange }: Props) {
  const [chosen, setChosen] = useState(cancellationOf(terms));
  const change = (changes: Terms) => onChange({ ...terms, ...changes });
  const choose = (next: Cancellation) => {
    setChosen(next);
    change({ cancellation: stepsFor[next] });
  };
  const options = [
    ...(otherwise ? [["default", otherwise] as const] : []),
    ["free", "Always free"],
    ["steps", "Fees from a deadline on"],
    ["never", "Non-refundable"],
  ] as const;
  const hours = Array.from({ length: 25 }, (_, hour) => [hour, `${String(hour).padStart(2, "0")}:00`] as const);
  const byDay = offer.bucket_kind === "night";
  return (
    <>
      <div class="owner-fields">
        <ChargeFields
          offer={offer}
          label="Deposit"
          none={inherited ?? "None"}
          value={terms.deposit}
          onChange={deposit => change({ deposit })}
        />
      </div>
      <div class="owner-fields">
        <SelectField
          label="Cancellation"
          options={options}
          value={chosen === "default" && !otherwise ? "free" : chosen}
          onChange={choose}
        />
        {chosen === "steps" && byDay && (
          <SelectField
            label="Count the hours back from"
            hint="On the day of arrival."
            options={hours}
            value={terms.deadline_hour ?? (inherited ? offer.terms?.deadline_hour : undefined) ?? 24}
            onChange={deadline_hour => change({ deadline_hour })}
          />
        )}
      </div>
      {chosen === "steps" && (
        <>
          <Rows<Step>
            noun="step"
            max={4}
            blank={{ hours_before: 24, kind: "percent", value: 100 }}
            rows={terms.cancellation ?? []}
            onChange={cancellation => change({ cancellation })}
          >
            {(step, changeStep) => (
              <>
                <NumberField
                  label={byDay ? "Hours before arrival" : "Hours before the start"}
                  max={17568}
                  value={step.hours_before}
                  onChange={hours_before => changeStep({ hours_before })}
                />
                <ChargeFields offer={offer} label="Fee" value={step} onChange={charge => changeStep({ ...charge })} />
              </>
            )}
          </Rows>
          <small>
            Cancelling is free until the first step begins. A step without hours applies from the moment of booking.
          </small>
        </>
      )}
      <div class="owner-fields">
        <ChargeFields
          offer={offer}
          label="No-show fee"
          none={inherited ?? "The whole price"}
          value={terms.no_show}
          onChange={no_show => change({ no_show })}
        />
      </div>
      {terms.no_show && (
        <small>
          If the last cancellation fee is higher than the no-show fee, a guest who does not come owes that instead.
        </small>
      )}
    </>
  );
}
