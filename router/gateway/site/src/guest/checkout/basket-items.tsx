// The basket at the checkout, where each item can still be changed.
import { businessUrl, useProvider } from "@/api/provider";
import { isEmbedded } from "@/app/embedded";
import { withQuery } from "@/lib/address";
import { isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { SelectField } from "@/ui/fields";
import type { Basket } from "../shared/basket";
import { ExtraFields, ItemFields } from "../shared/item-fields";
import { ItemSummary } from "../shared/item-summary";
import { firstDayOf, providerOf, type Expanded, type Item } from "../shared/items";

function BasketItem(props: { item: Item; expanded: Expanded; onChange: (item: Item) => void; onRemove: () => void }) {
  const { item, expanded, onChange } = props;
  const offer = expanded.offers?.[item.offer];
  const provider = providerOf(item, expanded);
  const plans = offer?.rate_plans?.map(({ code, name }) => [code, name] as const) ?? [];
  return (
    <article class="card stack" aria-label={offer?.name}>
      <ItemSummary item={item} offer={offer} provider={provider} />
      {offer && <ExtraFields item={item} offer={offer} onChange={onChange} />}
      <div class="checkout-item-actions">
        {offer && (
          <details>
            <summary>{t("Change")}</summary>
            <div class="stack">
              <ItemFields item={item} offer={offer} zone={provider?.zone} onChange={onChange} />
              {plans.length > 0 && (
                <SelectField
                  label={t("Rate")}
                  value={item.rate_plan ?? ""}
                  options={[["", t("Standard rate")], ...plans]}
                  onChange={code => onChange({ ...item, rate_plan: code || undefined, extras: undefined })}
                />
              )}
            </div>
          </details>
        )}
        <button type="button" class="quiet small" onClick={props.onRemove}>
          {t("Remove")}
        </button>
      </div>
    </article>
  );
}

export function BasketItems({ basket: { items, set }, expanded }: { basket: Basket; expanded: Expanded }) {
  const provider = useProvider();
  const [first] = items;
  const from = first && firstDayOf(first, providerOf(first, expanded)?.zone);
  const stay = { from, to: isDay(first?.to) && first.to, adults: first?.adults, children: first?.children?.join(",") };
  const hasRoom = items.some(item => expanded.offers?.[item.offer]?.kind === "room");
  return (
    <section class="stack">
      <h2>{t("Your selection")}</h2>
      {items.map((item, index) => (
        <BasketItem
          key={`${index} ${item.offer}`}
          item={item}
          expanded={expanded}
          onChange={next => set(items.with(index, next))}
          onRemove={() => set(items.toSpliced(index, 1))}
        />
      ))}
      <div class="row">
        <a class="button small" href={withQuery(businessUrl(provider), stay)}>
          {t("Add more from {name}", { name: provider.name })}
        </a>
        {!isEmbedded && (
          <a class="button small" href={withQuery("/search", { from, kind: hasRoom ? "band" : "room" })}>
            {t("Add another business")}
          </a>
        )}
      </div>
      {items.length > 1 && <small>{t("Everything is booked together, or nothing is.")}</small>}
    </section>
  );
}
