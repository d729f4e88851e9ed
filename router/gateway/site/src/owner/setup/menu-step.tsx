// A restaurant's rules for orders, and its first dishes. The menu's own editor has options, stock and photos.
import { read, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { usePages, useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { allergenNames } from "@/restaurant/menu/allergens";
import { startWithCollection, useOrderRules } from "@/restaurant/settings/order-rules";
import { Form } from "@/ui/action";
import { CurrencyField, likelyCurrency } from "@/ui/currency";
import { Checkbox, MoneyField, TextField, useDraft } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Loaded, PagedList, Table } from "@/ui/page";
import { readAnyOffer, UNLIMITED } from "../offers/offers";
import { VatField } from "../parts/fields";
import { capitalised } from "../parts/nouns";
import { Section } from "../parts/section";
import { Continue, type StepProps } from "./steps";

type Allergen = NonNullable<Schemas["Dish"]["allergens"]>[number];
const allergens: Allergen[] = [
  "celery",
  "gluten",
  "crustaceans",
  "eggs",
  "fish",
  "lupin",
  "milk",
  "molluscs",
  "mustard",
  "nuts",
  "peanuts",
  "sesame",
  "soya",
  "sulphites",
];

interface Draft {
  name: string;
  section: string;
  price_minor?: number;
  tax_rate?: number;
  currency?: string;
  /** Undefined: not stated. */
  allergens?: Allergen[];
  added: number;
}

function NewDish() {
  const { id: provider, zone } = useProvider();
  const like = useQuery(() => readAnyOffer(provider), [provider]);
  const { draft, bind, change } = useDraft<Draft>({ name: "", section: t("Mains"), added: 0 });
  const currency = like.data?.currency ?? draft.currency ?? likelyCurrency(zone);
  const add = async () => {
    const { name, section, price_minor = 0, tax_rate } = draft;
    const dish = { section: section || undefined, allergens: draft.allergens };
    await startWithCollection(provider);
    await write(
      "post",
      "/v1/offers",
      {},
      {
        provider,
        kind: "dish",
        capacity: UNLIMITED,
        name,
        price_minor,
        currency,
        tax_rate,
        dish,
        policy: { guests: true },
      },
    );
    change({ name: "", price_minor: undefined, allergens: undefined, added: draft.added + 1 });
  };
  const toggle = (allergen: Allergen, on: boolean) => {
    const next = allergens.filter(one => (one === allergen ? on : draft.allergens?.includes(one)));
    change({ allergens: next.length > 0 ? next : undefined });
  };
  return (
    <Form onSubmit={add} submit={t("Add dish")} disabled={like.loading}>
      <div class="owner-fields" key={draft.added}>
        <TextField label={t("Dish")} required maxLength={120} placeholder={t("Fish and chips")} {...bind("name")} />
        <TextField label={t("Section of the menu")} maxLength={120} {...bind("section")} />
        <MoneyField label={t("Price")} required currency={currency} {...bind("price_minor")} />
        {!like.loading && !like.data && <CurrencyField value={currency} onChange={currency => change({ currency })} />}
        <VatField {...bind("tax_rate")} />
      </div>
      <fieldset>
        <legend>{t("Allergens")}</legend>
        <div class="columns setup-allergens">
          <Checkbox
            label={t("None of these")}
            value={draft.allergens?.length === 0}
            onChange={on => change({ allergens: on ? [] : undefined })}
          />
          {allergens.map(allergen => (
            <Checkbox
              key={allergen}
              label={capitalised(allergenNames()[allergen])}
              value={draft.allergens?.includes(allergen)}
              onChange={on => toggle(allergen, on)}
            />
          ))}
        </div>
      </fieldset>
    </Form>
  );
}

function OrderRules({ hasDishes, onNext }: StepProps & { hasDishes: boolean }) {
  const { id } = useProvider();
  const { fields, save } = useOrderRules({ hasDishes, suggest: true });
  const skip = !hasDishes && (
    <a class="button quiet" href={`/setup/${id}?step=photos`}>
      {t("We take no orders online")}
    </a>
  );
  return (
    <Section title={t("How can guests order?")}>
      <Form onSubmit={() => save().then(onNext)} submit={t("Save and continue")} buttons={skip}>
        {fields}
      </Form>
    </Section>
  );
}

export function OrdersStep({ onNext }: StepProps) {
  const { id } = useProvider();
  const query = useQuery(async () => (await readAnyOffer(id, "dish")) !== undefined, [id]);
  return <Loaded query={query}>{hasDishes => <OrderRules hasDishes={hasDishes} onNext={onNext} />}</Loaded>;
}

export function MenuStep({ onNext }: StepProps) {
  const provider = useProvider();
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/offers", { provider: provider.id, kind: "dish", page_size: 20, page_token });
      return { ...page, rows: page.offers ?? [] };
    },
    [provider.id],
  );
  const help = (
    <>
      <Linked
        href={staffUrl(provider, "/settings/import")}
        text={t("Add dishes if guests should order online. For a long menu, <a>import a spreadsheet</a>.")}
      />
    </>
  );
  return (
    <>
      <Section title={t("What is on the menu?")} help={help}>
        <PagedList pages={pages} empty={t("No dishes yet.")}>
          {dishes => (
            <Table label={t("Dishes")}>
              <tbody>
                {dishes.map(({ id, name, dish, price_minor, currency }) => (
                  <tr key={id}>
                    <th scope="row">{name}</th>
                    <td>{dish?.section}</td>
                    <td class="number">{money(price_minor, currency)}</td>
                  </tr>
                ))}
              </tbody>
            </Table>
          )}
        </PagedList>
        <NewDish />
      </Section>
      <Continue done={Boolean(pages.data?.length)} onNext={onNext} />
    </>
  );
}
