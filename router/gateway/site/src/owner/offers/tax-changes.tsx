// A VAT rate that changes on a day, for one offer or for all of its kind.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer, Schemas } from "@/api/types";
import { percent } from "@/desk/money/methods";
import { formatDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Checkbox, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { Section } from "../parts/section";
import { readOffers } from "./offers";

async function changeAll(offers: Offer[], change: Schemas["TaxChange"]) {
  const failed: string[] = [];
  let count = 0;
  for (const { id } of offers) {
    let resume: string | undefined;
    do {
      const step = await write("post", "/v1/offers/{id}/tax-changes", { id }, { ...change, resume });
      count += step.changed;
      failed.push(...step.failed);
      resume = step.resume;
    } while (resume);
  }
  toast(t("The change is entered. Bookings with the new rate: {count, number}.", { count }));
  if (failed.length > 0)
    throw new InputError(
      t("These bookings have too many lines, and keep the old rate: {ids}", { ids: failed.join(", ") }),
    );
}

export function TaxChanges({ offer }: { offer: Offer }) {
  const provider = useProvider();
  const { draft, bind } = useDraft({ extra: "", first_day: "", rate: undefined as number | undefined, forAll: true });
  const subjects = new Map([["", offer.name], ...(offer.extras ?? []).map(({ code, name }) => [code, name] as const)]);
  const describe = ({ extra = "", first_day, tax_rate }: Schemas["TaxChange"]) =>
    t("{name}: {rate} from {date}", { name: subjects.get(extra), rate: percent(tax_rate), date: formatDay(first_day) });
  const save = async () => {
    const change = {
      extra: draft.extra || undefined,
      first_day: draft.first_day,
      tax_rate: Math.round((draft.rate ?? 0) * 100),
    };
    const text = t(
      "Bookings from that day on get the new rate. Invoices and receipts that they already have are corrected.",
    );
    if (!(await confirm({ title: describe(change), text, button: t("Change the rate") }))) return false;
    const offers = draft.forAll ? await readOffers(provider) : [offer];
    await changeAll(
      offers.filter(
        one => one.kind === offer.kind && (!draft.extra || one.extras?.some(({ code }) => code === draft.extra)),
      ),
      change,
    );
  };
  return (
    <Section
      title={t("VAT changes")}
      help={t("For a rate that changes by law. Prices include VAT, and stay the same.")}
    >
      {offer.tax_changes?.map((change, index) => (
        <p key={index}>{describe(change)}</p>
      ))}
      <Form onSubmit={save} submit={t("Enter the change")}>
        <div class="owner-fields">
          <SelectField label={t("Applies to")} options={[...subjects]} {...bind("extra")} />
          <TextField label={t("First day")} type="date" required min={today(provider.zone)} {...bind("first_day")} />
          <NumberField label={t("New rate in %")} required max={100} step={0.01} {...bind("rate")} />
        </div>
        <Checkbox label={t("Also in all other offers of this kind")} {...bind("forAll")} />
      </Form>
    </Section>
  );
}
