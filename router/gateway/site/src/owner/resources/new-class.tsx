// A class: places at fixed weekly times, for which a court or a hall is kept free.
import { useProvider } from "@/api/provider";
import type { Offer, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { CurrencyField, likelyCurrency } from "@/ui/currency";
import { MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { longRange } from "../offers/offers";
import { feeFromStart, FeeFromStartField } from "../offers/usual-terms";
import { createOffer } from "../parts/ask-first";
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

const steps = () =>
  [
    [60, t("Hour")],
    [30, t("Half hour")],
    [15, t("Quarter hour")],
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
    if (sessions.length === 0) throw new InputError(t("Add at least one session."));
    if (sessions.some(session => session.from_minute % step || session.to_minute % step))
      throw new InputError(
        t(
          "Sessions must start and end with a full {noun}. Change their times, or “Priced by the”.",
          periodNoun(timing),
        ),
      );
    const terms = lateFee ? { cancellation: feeFromStart } : undefined;
    const sale = { terms, capacity, price_minor, sale_days: 730, policy: { guests: true }, ...longRange(false, zone) };
    const added = await createOffer({ provider, ...values, ...timing, ...sale, use: { resources, sessions } });
    if (!added) return false;
    onAdded(added.id);
  };
  return (
    <Form onSubmit={add} submit={t("Add class")}>
      <div class="owner-fields">
        <TextField label={t("Name")} required maxLength={120} placeholder={t("Beginners' class")} {...bind("name")} />
        <NumberField label={t("Places")} required min={1} {...bind("capacity")} />
        <SelectField<number>
          label={t("Priced by the")}
          hint={t("A class of 90 minutes is three half hours.")}
          options={steps()}
          {...bind("step")}
        />
        <MoneyField
          label={t("Price per place and {noun}", periodNoun(timing))}
          required
          currency={draft.currency}
          {...bind("price_minor")}
        />
        {!like && <CurrencyField {...bind("currency")} />}
        <VatField {...bind("tax_rate")} />
      </div>
      <SessionsField {...bind("sessions")} />
      <ResourcesField label={t("Keep free for the class")} {...bind("resources")} />
      <FeeFromStartField {...bind("lateFee")} />
    </Form>
  );
}
