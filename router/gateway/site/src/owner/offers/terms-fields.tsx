// The deposit, cancellation steps and no-show fee of an offer or a rate plan.
import { useState } from "preact/hooks";
import type { Offer, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { MoneyField, NumberField, SelectField } from "@/ui/fields";
import { nounOf } from "../parts/nouns";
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
    ["percent", t("A share of the price")],
    ["nights", t("The first {nouns}", period)],
    ["amount", t("An amount per {noun}", unitNoun(offer))],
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
      {charge?.kind === "amount" && (
        <MoneyField label={t("{label}: amount", { label })} currency={offer.currency} {...number} />
      )}
      {charge?.kind === "percent" && <NumberField label={t("{label}: percent", { label })} max={100} {...number} />}
      {charge?.kind === "nights" && <NumberField label={`${label}: ${period.nouns}`} max={366} {...number} />}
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
    ["free", t("Always free")],
    ["steps", t("Fees from a deadline on")],
    ["never", t("Non-refundable")],
  ] as const;
  const hours = Array.from({ length: 25 }, (_, hour) => [hour, `${String(hour).padStart(2, "0")}:00`] as const);
  const byDay = offer.bucket_kind === "night";
  return (
    <>
      <div class="owner-fields">
        <ChargeFields
          offer={offer}
          label={t("Deposit")}
          none={inherited ?? t("None")}
          value={terms.deposit}
          onChange={deposit => change({ deposit })}
        />
      </div>
      <div class="owner-fields">
        <SelectField
          label={t("Cancellation")}
          options={options}
          value={chosen === "default" && !otherwise ? "free" : chosen}
          onChange={choose}
        />
        {chosen === "steps" && byDay && (
          <SelectField
            label={t("Count the hours back from")}
            hint={t("On the day of arrival.")}
            options={hours}
            value={terms.deadline_hour ?? (inherited ? offer.terms?.deadline_hour : undefined) ?? 24}
            onChange={deadline_hour => change({ deadline_hour })}
          />
        )}
      </div>
      {chosen === "steps" && (
        <>
          <Rows<Step>
            noun={nounOf(t("step|steps"))}
            max={4}
            blank={{ hours_before: 24, kind: "percent", value: 100 }}
            rows={terms.cancellation ?? []}
            onChange={cancellation => change({ cancellation })}
          >
            {(step, changeStep) => (
              <>
                <NumberField
                  label={byDay ? t("Hours before arrival") : t("Hours before the start")}
                  max={17568}
                  value={step.hours_before}
                  onChange={hours_before => changeStep({ hours_before })}
                />
                <ChargeFields
                  offer={offer}
                  label={t("Fee")}
                  value={step}
                  onChange={charge => changeStep({ ...charge })}
                />
              </>
            )}
          </Rows>
          <small>
            {t(
              "Cancelling is free until the first step begins. A step without hours applies from the moment of booking.",
            )}
          </small>
        </>
      )}
      <div class="owner-fields">
        <ChargeFields
          offer={offer}
          label={t("No-show fee")}
          none={inherited ?? t("The whole price")}
          value={terms.no_show}
          onChange={no_show => change({ no_show })}
        />
      </div>
      {terms.no_show && (
        <small>
          {t(
            "If the last cancellation fee is higher than the no-show fee, a guest who does not come owes that instead.",
          )}
        </small>
      )}
    </>
  );
}
