// The deposit, cancellation steps and no-show fee of an offer or a rate plan.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useSession } from "@/api/session";
import type { Offer, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { MoneyField, NumberField, SelectField } from "@/ui/fields";
import { DurationField } from "../parts/fields";
import { nounOf } from "../parts/nouns";
import { Advanced, Rows } from "../parts/section";
import { periodNoun, unitNoun } from "../parts/words";

/** The offer may not exist yet. */
type Sold = Pick<Offer, "kind" | "bucket_kind" | "slot_minutes" | "currency" | "use" | "terms" | "policy">;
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
  offer: Sold;
  label: string;
  /** The choice of no charge, if there is one. */
  none?: string;
  /** The share that is suggested. */
  percent?: number;
  value: Charge | undefined;
  onChange: (charge: Charge | undefined) => void;
}

function ChargeFields({ offer, label, none, percent = 100, value: charge, onChange }: ChargeProps) {
  const period = periodNoun(offer);
  const options = [
    ...(none ? [["none", none] as const] : []),
    ["percent", t("A share of the price")],
    ["nights", t("The first {nouns}", period)],
    ["amount", t("An amount per {noun}", unitNoun(offer))],
  ] as const;
  const choose = (kind: Charge["kind"] | "none") =>
    onChange(kind === "none" ? undefined : { kind, value: { percent, nights: 1, amount: 0 }[kind] });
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

const PRESET_DAYS = [0, 1, 2, 3, 7, 14, 30, 60, 90];

/** A number is a preset: free until so many days before, and then the whole price. */
type Choice = Cancellation | number;

function choiceOf(terms: Terms): Choice {
  const [step, ...others] = terms.cancellation ?? [];
  const isWhole = step?.kind === "percent" && step.value === 100 && others.length === 0;
  return PRESET_DAYS.find(days => isWhole && step.hours_before === days * 24) ?? cancellationOf(terms);
}

function stepsFor(choice: Choice, present: Step[] = []): Step[] | undefined {
  const whole = { kind: "percent", value: 100 } as const;
  if (typeof choice === "number") return [{ hours_before: choice * 24, ...whole }];
  if (choice === "steps") return present.length > 0 ? present : stepsFor(2);
  return { default: undefined, free: [], never: [whole] }[choice];
}

const Steps = ({ offer, steps, onChange }: { offer: Sold; steps: Step[]; onChange: (steps: Step[]) => void }) => (
  <>
    <Rows<Step>
      noun={nounOf(t("step|steps"))}
      max={4}
      blank={{ hours_before: 24, kind: "percent", value: 100 }}
      rows={steps}
      onChange={onChange}
    >
      {(step, change) => (
        <>
          <DurationField
            label={offer.kind === "room" ? t("Time before arrival") : t("Time before the start")}
            stored="hour"
            usual="day"
            max={17568}
            value={step.hours_before}
            onChange={hours_before => change({ hours_before })}
          />
          <ChargeFields offer={offer} label={t("Fee")} value={step} onChange={charge => change({ ...charge })} />
        </>
      )}
    </Rows>
    <small>
      {t("Cancelling is free until the first step begins. A step without a time applies from the moment of booking.")}
    </small>
  </>
);

interface Props {
  offer: Sold;
  /** For a rate plan: what it is called to leave a term to the offer. */
  inherited?: string;
  /** For an offer: what applies without cancellation steps, unless that is nothing. */
  otherwise?: string;
  value: Terms;
  onChange: (terms: Terms) => void;
  /** Further fields under "Advanced". */
  children?: ComponentChildren;
}

export function TermsFields({ offer, inherited, otherwise = inherited, value: terms, onChange, children }: Props) {
  const { cards } = useSession();
  const [showsSteps, setShowsSteps] = useState(choiceOf(terms) === "steps");
  const chosen = showsSteps ? "steps" : choiceOf(terms);
  const change = (changes: Terms) => onChange({ ...terms, ...changes });
  const choose = (next: Choice) => {
    setShowsSteps(next === "steps");
    change({ cancellation: stepsFor(next, terms.cancellation) });
  };
  const byDay = offer.bucket_kind === "night";
  const untilStart = byDay ? t("Free until the day itself") : t("Free until it begins");
  const options = [
    ...(otherwise ? [["default", otherwise] as const] : []),
    ["free", t("Always free")],
    ...PRESET_DAYS.map(
      days =>
        [
          days,
          days ? t("Free until {days, plural, one {# day} other {# days}} before", { days }) : untilStart,
        ] as const,
    ),
    ["never", t("Non-refundable")],
    ["steps", t("Other deadlines and fees")],
  ] as const;
  const hours = Array.from({ length: 25 }, (_, hour) => [hour, `${String(hour).padStart(2, "0")}:00`] as const);
  const hour = terms.deadline_hour ?? (inherited ? offer.terms?.deadline_hour : undefined) ?? 24;
  const presetHint =
    byDay && hour < 24
      ? t("After {hour}:00 on that day, it costs the whole price.", { hour })
      : t("After that, it costs the whole price.");
  const paysLater = offer.policy?.approval && (offer.kind === "hall" || offer.kind === "band");
  return (
    <>
      <div class="owner-fields">
        <ChargeFields
          offer={offer}
          label={t("Deposit")}
          none={inherited ?? t("None")}
          percent={30}
          value={terms.deposit}
          onChange={deposit => change({ deposit })}
        />
        <SelectField<Choice>
          label={t("Cancellation")}
          hint={typeof chosen === "number" ? presetHint : undefined}
          options={options}
          value={chosen === "default" && !otherwise ? "free" : chosen}
          onChange={choose}
        />
      </div>
      {!cards && !paysLater && (offer.policy?.prepaid || terms.deposit) && (
        <p class="notice warning">
          {t("This site takes no card payments. Only guests with money in their wallet could book online.")}
        </p>
      )}
      {chosen === "steps" && (
        <Steps offer={offer} steps={terms.cancellation ?? []} onChange={cancellation => change({ cancellation })} />
      )}
      <Advanced about={t("no-show fee and more")} open={offer.policy?.prepaid}>
        <div class="owner-fields">
          <ChargeFields
            offer={offer}
            label={t("No-show fee")}
            none={inherited ?? t("The whole price")}
            value={terms.no_show}
            onChange={no_show => change({ no_show })}
          />
          {byDay && (chosen === "steps" || typeof chosen === "number") && (
            <SelectField
              label={t("Count deadlines back from")}
              hint={t("On the first day of the booking.")}
              options={hours}
              value={hour}
              onChange={deadline_hour => change({ deadline_hour })}
            />
          )}
        </div>
        {terms.no_show && (
          <small>
            {t(
              "If the last cancellation fee is higher than the no-show fee, a guest who does not come owes that instead.",
            )}
          </small>
        )}
        {children}
      </Advanced>
    </>
  );
}
