// What an offer allows each customer group. A group's discount is a rate plan that only it can book.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import type { Offer, Schemas } from "@/api/types";
import { sentences, t } from "@/lib/i18n";
import { NumberField } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Loaded } from "@/ui/page";
import { pick, saveOffer } from "../parts/patch";
import { FormSection } from "../parts/section";
import { newCode } from "../parts/words";
import { useGroupNames, usualGroup } from "./groups";

type Rule = Schemas["GroupRule"] & { discount?: number };

const planOf = (offer: Offer, group?: string) => offer.rate_plans?.find(plan => group && plan.group === group);

function discountOf(offer: Offer, group?: string): number | undefined {
  const percent = planOf(offer, group)?.percent ?? 0;
  return percent < 0 ? -percent : undefined;
}

/** A plan that was nothing but the discount goes with it. */
function plansWith(offer: Offer, rules: Rule[]): Schemas["RatePlan"][] {
  let plans = offer.rate_plans ?? [];
  for (const { group, discount } of rules) {
    if (!group || (discount || undefined) === discountOf(offer, group)) continue;
    const plan = planOf(offer, group) ?? { code: newCode(group, plans), name: group, group };
    const isNeeded =
      discount ||
      plan.amount_minor ||
      plan.adult_minor ||
      plan.includes?.length ||
      Object.keys(plan.terms ?? {}).length;
    const changed = isNeeded ? [{ ...plan, percent: discount ? -discount : undefined }] : [];
    plans = plans.includes(plan) ? plans.flatMap(other => (other === plan ? changed : other)) : [...plans, ...changed];
  }
  return plans;
}

const numbersOf = ({ discount, days_ahead, max_bookings }: Rule) => [discount, days_ahead, max_bookings];

function RulesForm({ offer, groups }: { offer: Offer; groups: string[] }) {
  const provider = useProvider();
  const [changes, setChanges] = useState(new Map<string | undefined, Rule>());
  const rulesOf = (stored: Offer, typed = changes) =>
    [...groups, undefined].map((group): Rule => ({
      group,
      discount: discountOf(stored, group),
      ...stored.group_rules?.find(rule => rule.group === group),
      ...typed.get(group),
    }));
  const save = async () => {
    const latest = await read("/v1/offers/{id}", { id: offer.id }); // the same Save may just have changed it
    const rules = rulesOf(latest);
    await saveOffer(offer.id, {
      version: latest.version,
      rate_plans: plansWith(latest, rules),
      group_rules: rules
        .filter(rule => (rule.days_ahead ?? rule.max_bookings) !== undefined)
        .map(rule => pick(rule, "group", "days_ahead", "max_bookings")),
    });
  };
  // Once the changes are stored, the fields follow the rate plans again.
  const isStored =
    JSON.stringify(rulesOf(offer).map(numbersOf)) === JSON.stringify(rulesOf(offer, new Map()).map(numbersOf));
  if (isStored && changes.size > 0) setChanges(new Map());
  const help = (
    <>
      <Linked
        href={staffUrl(provider, "/members")}
        text={t(
          "They apply to those on your <a>list of members</a> once they log in. For a fixed reduction or other terms, give the group a rate plan.",
        )}
      />
    </>
  );
  return (
    <FormSection title={t("Members' price and limits")} help={help} onSave={save}>
      {rulesOf(offer).map((rule, index) => {
        const bind = (name: Exclude<keyof Rule, "group">) => ({
          value: rule[name],
          onChange: (value?: number) =>
            setChanges(new Map(changes).set(rule.group, { ...changes.get(rule.group), [name]: value })),
        });
        const empty = rule.group ? t("Empty: as for everybody else.") : t("Empty: no limit.");
        return (
          <fieldset key={index}>
            <legend>
              <h3>{rule.group ?? t("Everybody else")}</h3>
            </legend>
            <div class="owner-fields">
              <NumberField label={t("Days ahead that they can book")} hint={empty} max={3660} {...bind("days_ahead")} />
              <NumberField
                label={t("Most coming bookings")}
                hint={sentences(
                  empty,
                  t("With 0, they cannot book."),
                  !rule.group && t("With a limit, they need an account."),
                )}
                max={1000}
                {...bind("max_bookings")}
              />
              {rule.group && (
                <NumberField
                  label={t("Discount (%)")}
                  hint={t("With 100, they pay nothing.")}
                  max={100}
                  {...bind("discount")}
                />
              )}
            </div>
          </fieldset>
        );
      })}
    </FormSection>
  );
}

export function MemberRules({ offer }: { offer: Offer }) {
  return (
    <Loaded query={useGroupNames()}>
      {groups => <RulesForm offer={offer} groups={groups.length > 0 ? groups : [usualGroup()]} />}
    </Loaded>
  );
}
