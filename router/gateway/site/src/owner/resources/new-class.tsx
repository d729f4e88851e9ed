// A class: places at fixed weekly times, for which a court or a hall is kept free.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer, Schemas } from "@/api/types";
import { Form } from "@/ui/action";
import { CurrencyField, likelyCurrency } from "@/ui/currency";
import { MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { longRange } from "../offers/offers";
import { feeFromStart, FeeFromStartField } from "../offers/usual-terms";
import { VatField } from "../parts/fields";
import { periodNoun } from "../parts/words";
import { ResourcesField, SessionsField, usualSession } from "./fields";

interface Draft {
  name: string;
  capacity?: number;
  step: number;
  lateFee: boolean;
  price_minor?: number;
  currency: string;
  tax_rate?: number;
  resources?: string[];
  sessions: Schemas["WeeklyPeriod"][];
}

const steps = [
  [60, "Hour"],
  [30, "Half hour"],
  [15, "Quarter hour"],
] as const;

export function NewClass({ like, onAdded }: { like?: Offer; onAdded: (id: string) => void }) {
  const { id: provider, zone } = useProvider();
  const { draft, bind } = useDraft<Draft>({
    name: "",
    capacity: 8,
    step: 60,
    lateFee: true,
    currency: like?.currency ?? likelyCurrency(zone),
    tax_rate: like?.tax_rate,
    sessions: [usualSession],
  });
  const { step, lateFee, resources, sessions, capacity = 1, price_minor = 0, ...values } = draft;
  const timing = {
    kind: "slot",
    bucket_kind: step === 60 ? "hour" : "slot",
    slot_minutes: step === 60 ? undefined : step,
  } as const;
  const add = async () => {
    if (sessions.length === 0) throw new InputError("Add at least one session.");
    if (sessions.some(session => session.from_minute % step || session.to_minute % step))
      throw new InputError(
        `Sessions must start and end with a full ${periodNoun(timing)}. Change their times, or “Priced by the”.`,
      );
    const terms = lateFee ? { cancellation: feeFromStart } : undefined;
    const sale = { terms, capacity, price_minor, sale_days: 730, policy: { guests: true }, ...longRange(false, zone) };
    onAdded(
      (await write("post", "/v1/offers", {}, { provider, ...values, ...timing, ...sale, use: { resources, sessions } }))
        .id,
    );
  };
  return (
    <Form onSubmit={add} submit="Add class">
      <div class="owner-fields">
        <TextField label="Name" required maxLength={120} placeholder="Beginners' class" {...bind("name")} />
        <NumberField label="Places" required min={1} {...bind("capacity")} />
        <SelectField<number>
          label="Priced by the"
          hint="A class of 90 minutes is three half hours."
          options={steps}
          {...bind("step")}
        />
        <MoneyField
          label={`Price per place and ${periodNoun(timing)}`}
          required
          currency={draft.currency}
          {...bind("price_minor")}
        />
        {!like && <CurrencyField {...bind("currency")} />}
        <VatField {...bind("tax_rate")} />
      </div>
      <SessionsField {...bind("sessions")} />
      <ResourcesField label="Keep free for the class" {...bind("resources")} />
      <FeeFromStartField {...bind("lateFee")} />
    </Form>
  );
}
