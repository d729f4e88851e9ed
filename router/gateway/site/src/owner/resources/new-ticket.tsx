// Another price for the places of a class: an offer that has the class as its quota.
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { MoneyField, NumberField, TextField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { createOffer } from "../parts/ask-first";
import { pick } from "../parts/patch";
import { Section } from "../parts/section";
import { periodNoun } from "../parts/words";

export function NewTicket({ offer }: { offer: Offer }) {
  const { draft, change, bind } = useDraft<{ name: string; price_minor?: number; capacity?: number }>({
    name: "",
    capacity: offer.capacity,
  });
  const add = async () => {
    const { id: quota, provider, kind, currency, from, to } = offer;
    const { price_minor = 0, capacity = 1 } = draft;
    const name = `${offer.name}: ${draft.name}`;
    const same = pick(
      offer,
      "bucket_kind",
      "slot_minutes",
      "start_minute",
      "sale_days",
      "tax_rate",
      "terms",
      "policy",
      "group_rules",
    );
    const ticket = { ...same, provider, kind, currency, from, to, name, price_minor, capacity, quota };
    if (!(await createOffer(ticket))) return false;
    change({ name: "", price_minor: undefined });
    toast(t("{name} is now among your offers.", { name }));
  };
  return (
    <Section title={t("Another kind of ticket")} help={t("It shares the places and sessions of this class.")}>
      <Form onSubmit={add} submit={t("Add ticket")}>
        <div class="owner-fields">
          <TextField label={t("Name")} required maxLength={40} {...bind("name")} />
          <MoneyField
            label={t("Price per place and {noun}", periodNoun(offer))}
            required
            currency={offer.currency}
            {...bind("price_minor")}
          />
          <NumberField label={t("Maximum per session")} required min={1} {...bind("capacity")} />
        </div>
      </Form>
    </Section>
  );
}
