// The basket at the checkout, where each item can still be changed.
import { readAll } from "@/api/client";
import { businessUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Offer } from "@/api/types";
import { isEmbedded } from "@/app/embedded";
import { withQuery } from "@/lib/address";
import { isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { NumberField, SelectField } from "@/ui/fields";
import type { Basket } from "../shared/basket";
import { EventDays } from "../shared/free-days";
import { ExtraFields, ItemFields } from "../shared/item-fields";
import { ItemSummary } from "../shared/item-summary";
import { firstDayOf, providerOf, type Expanded, type Item } from "../shared/items";

/** The offer's rate plans, without those of groups that the guest is not in. */
function usePlans(offer: Offer | undefined, chosen: string | undefined) {
  const { user } = useSession();
  const plans = offer?.rate_plans ?? [];
  const { data: own } = useQuery(async () => {
    if (!user || !offer || !plans.some(plan => plan.group)) return undefined;
    const customers = await readAll(
      "/v1/providers/{provider}/groups",
      { provider: offer.provider },
      page => page.customers,
    );
    return customers.find(({ customer }) => customer === user)?.groups;
  }, [offer?.id, user]);
  return plans.filter(({ code, group }) => !group || code === chosen || own?.some(one => one.group === group));
}

function BasketItem(props: {
  item: Item;
  unit?: string;
  expanded: Expanded;
  onChange: (item: Item) => void;
  onRemove: () => void;
}) {
  const { item, expanded, onChange } = props;
  const offer = expanded.offers?.[item.offer];
  const provider = providerOf(item, expanded);
  const plans = usePlans(offer, item.rate_plan).map(({ code, name }) => [code, name] as const);
  const asksHeadCount = offer?.kind === "hall" && !offer.occupancy;
  return (
    <article class="card stack" aria-label={offer?.name}>
      <ItemSummary item={item} offer={offer} provider={provider} unit={props.unit} />
      {asksHeadCount && (
        <NumberField
          label={t("Number of guests")}
          hint={
            offer.people
              ? t("{count, plural, one {For # guest} other {For up to # guests}}", { count: offer.people })
              : undefined
          }
          required
          min={1}
          value={item.people}
          onChange={people => onChange({ ...item, people })}
        />
      )}
      {offer && <ExtraFields item={item} offer={offer} onChange={onChange} />}
      <div class="checkout-item-actions">
        {offer && (
          <details>
            <summary>{t("Change")}</summary>
            <div class="stack">
              <ItemFields
                withoutGuests={asksHeadCount}
                item={item}
                offer={offer}
                zone={provider?.zone}
                onChange={onChange}
              />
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

export function BasketItems({
  basket: { items, set, unit, hasLostUnit },
  expanded,
}: {
  basket: Basket;
  expanded: Expanded;
}) {
  const provider = useProvider();
  const [first] = items;
  const from = first && firstDayOf(first, providerOf(first, expanded)?.zone);
  const stay = { from, to: isDay(first?.to) && first.to, adults: first?.adults, children: first?.children?.join(",") };
  const has = (kind: Offer["kind"]) => items.some(item => expanded.offers?.[item.offer]?.kind === kind);
  const missing = has("band") ? (has("hall") ? "room" : "hall") : has("room") || has("hall") ? "band" : "room";
  return (
    <section class="stack">
      <h2>{t("Your selection")}</h2>
      {items.map((item, index) => (
        <BasketItem
          key={`${index} ${item.offer}`}
          item={item}
          expanded={expanded}
          unit={unit}
          onChange={next => set(items.with(index, next))}
          onRemove={() => set(items.toSpliced(index, 1))}
        />
      ))}
      {hasLostUnit && (
        <p class="notice info">
          {t(
            "Your choice of court applies only to a single time and court. For this selection, you get any that is free.",
          )}
        </p>
      )}
      {(has("hall") || has("band")) && (
        <details class="card">
          <summary>{t("Choose another day")}</summary>
          <EventDays items={items} expanded={expanded} onChange={set} />
        </details>
      )}
      <div class="row">
        <a class="button small" href={withQuery(businessUrl(provider), stay)}>
          {t("Add more from {name}", { name: provider.name })}
        </a>
        {!isEmbedded && (
          <a class="button small" href={withQuery("/search", { from, kind: missing })}>
            {t("Add another business")}
          </a>
        )}
      </div>
      {items.length > 1 && <small>{t("Everything is booked together, or nothing is.")}</small>}
    </section>
  );
}
