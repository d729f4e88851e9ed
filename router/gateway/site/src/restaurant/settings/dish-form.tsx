// Adds or changes a dish.
import { useId } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { Advanced } from "@/owner/parts/section";
import { ActionButton, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, Field, MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { UNLIMITED } from "../offers";
import { AllergenField } from "./allergen-field";
import { FirstCurrency, useCurrency } from "./currency";
import { OptionsEditor } from "./options-editor";
import { startWithCollection } from "./order-rules";

interface Props {
  /** Absent: a new dish. */
  offer?: Offer;
  /** The dish from which a new one takes its section, VAT rate and rules. */
  model?: Offer;
  sections: string[];
  quotas: Offer[];
  onClose: () => void;
}

function draftOf(offer: Offer | undefined, model: Offer | undefined) {
  const { tax_rate, policy, dish } = offer ?? model ?? {};
  return {
    version: offer?.version,
    name: offer?.name ?? "",
    description: offer?.description ?? "",
    section: dish?.section ?? "",
    price_minor: offer?.price_minor,
    vat: tax_rate === undefined ? undefined : tax_rate / 100,
    eatInVat: dish?.eat_in_tax_rate === undefined ? undefined : dish.eat_in_tax_rate / 100,
    allergens: offer?.dish?.allergens,
    options: offer?.options ?? [],
    state: offer?.state ?? "open",
    quota: offer?.quota ?? "",
    prepaid: policy?.prepaid ?? false,
    acceptMinutes: policy?.hold_ttl_ms === undefined ? undefined : Math.ceil(policy.hold_ttl_ms / 60_000),
  };
}

async function saveDish(
  provider: string,
  offer: Offer | undefined,
  draft: ReturnType<typeof draftOf>,
  currency: string,
) {
  const { name, price_minor = 0, state, allergens, prepaid, options, version } = draft;
  const description = draft.description.trim() || undefined;
  const section = draft.section.trim() || undefined;
  const quota = draft.quota || undefined;
  const tax_rate = draft.vat === undefined ? undefined : Math.round(draft.vat * 100);
  const eat_in_tax_rate = draft.eatInVat === undefined ? undefined : Math.round(draft.eatInVat * 100);
  const hold_ttl_ms = draft.acceptMinutes && draft.acceptMinutes * 60_000;
  const common = { name: name.trim(), price_minor, state, description, quota, tax_rate, options };
  const nested = { dish: { section, allergens, eat_in_tax_rate }, policy: { prepaid, hold_ttl_ms } };
  if (!offer)
    return write(
      "post",
      "/v1/offers",
      {},
      { ...common, ...nested, provider, kind: "dish", currency, capacity: UNLIMITED },
    );
  // What the form shows replaces all of this, including the allergens of choices.
  const clear = ["description", "quota", "tax_rate", "options", "dish.section", "dish.allergens", "policy.hold_ttl_ms"];
  if (offer.dish?.eat_in_tax_rate !== undefined) clear.push("dish.eat_in_tax_rate");
  if (section !== offer.dish?.section) clear.push("dish.position");
  return write("patch", "/v1/offers/{id}", { id: offer.id }, { ...common, ...nested, clear, version });
}

export function DishForm({ offer, model, sections, quotas, onClose }: Props) {
  const provider = useProvider();
  const sectionList = useId();
  const { draft, change, bind } = useDraft(draftOf(offer, model));
  const currency = useCurrency((offer ?? model)?.currency);
  const save = async () => {
    if (!offer) await startWithCollection(provider.id);
    try {
      await saveDish(provider.id, offer, draft, currency.code);
    } catch (error) {
      if (!isRefusal(error, "STALE_VERSION")) throw error;
      change({ version: error.problem.version });
      throw new InputError(t("Somebody has changed this dish meanwhile. Save again to replace their changes."));
    }
    toast(t("{name} is saved.", { name: draft.name }));
    onClose();
  };
  const archive = async ({ id, name }: Offer) => {
    await write("post", "/v1/offers/{id}/archive", { id }, {});
    toast(t("{name} is archived.", { name }), { undo: () => write("post", "/v1/offers/{id}/restore", { id }, {}) });
    onClose();
  };
  return (
    <Dialog title={offer ? t("Edit {name}", { name: offer.name }) : t("New dish")} wide onClose={onClose}>
      <Form
        onSubmit={save}
        submit={t("Save dish")}
        buttons={
          offer && (
            <ActionButton class="danger" onClick={() => archive(offer)}>
              {t("Archive dish")}
            </ActionButton>
          )
        }
      >
        <div class="columns">
          <TextField label={t("Name")} maxLength={120} required {...bind("name")} />
          <Field label={t("Section")}>
            {control => (
              <input
                {...control}
                list={sectionList}
                maxLength={120}
                value={draft.section}
                onInput={event => change({ section: event.currentTarget.value })}
              />
            )}
          </Field>
          <FirstCurrency {...currency} />
          <MoneyField
            label={t("Price")}
            hint={t("Including VAT ## of a price")}
            currency={currency.code}
            required
            {...bind("price_minor")}
          />
          <NumberField label={t("VAT rate in %")} max={100} step={0.01} {...bind("vat")} />
        </div>
        <datalist id={sectionList}>
          {sections.map(section => (
            <option key={section} value={section} />
          ))}
        </datalist>
        <TextField label={t("Description ## for guests")} rows={2} maxLength={2000} {...bind("description")} />
        <AllergenField label={t("Allergens of the dish")} {...bind("allergens")} />
        <OptionsEditor currency={currency.code} {...bind("options")} />
        <Advanced about={t("hiding it, VAT for eating in, payment")} open={draft.state !== "open" || quotas.length > 0}>
          <div class="columns">
            {" "}
            <NumberField
              label={t("VAT for eating in, in %")}
              hint={t("Only if it differs.")}
              max={100}
              step={0.01}
              {...bind("eatInVat")}
            />
            <SelectField<Offer["state"]>
              label={t("On the menu")}
              options={[
                ["open", t("On sale")],
                ["paused", t("Shown, but off sale")],
                ["closed", t("Hidden")],
              ]}
              {...bind("state")}
            />
            {quotas.length > 0 && (
              <SelectField
                label={t("Shared ingredient")}
                options={[["", t("None")], ...quotas.map(({ id, name }) => [id, name] as const)]}
                {...bind("quota")}
              />
            )}
            <NumberField
              label={t("Minutes to accept an order")}
              hint={t("Then it expires. Empty: no limit.")}
              min={1}
              {...bind("acceptMinutes")}
            />
            <Checkbox label={t("Must be paid online first")} {...bind("prepaid")} />
          </div>
        </Advanced>
      </Form>
    </Dialog>
  );
}
