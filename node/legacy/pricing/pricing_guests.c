#include "node/legacy/pricing/pricing_guests.h"

#include "schemas/runtime/assert.h"

static uint64_t adults_of (const struct reserve_item *item)
{
    if (item->has_adults)
        return item->adults;
    return item->people > item->children_count ? item->people - item->children_count : 1;
}

static bool has_ages (const struct pricing_group *group, const uint64_t *ages, size_t count)
{
    return group->children_count == count && (count == 0 || memcmp (group->children, ages, count * sizeof *ages) == 0);
}

static size_t add_group (struct pricing_group *groups, size_t count, const struct pricing_group *group)
{
    struct pricing_group *last = count > 0 ? &groups[count - 1] : NULL;
    if (group->units == 0)
        return count;
    if (last != NULL && last->adults == group->adults && has_ages (last, group->children, group->children_count)) {
        last->units += group->units;
        return count;
    }
    maitre_assert (count < PRICING_GROUPS_MAX);
    groups[count] = *group;
    return count + 1;
}

/* The order in which a request lists the children must not matter. */
static void sort_ages (const struct reserve_item *item, uint64_t *ages)
{
    for (size_t i = 0; i < item->children_count; i++) {
        size_t at = i;
        for (; at > 0 && ages[at - 1] > item->children[i]; at--)
            ages[at] = ages[at - 1];
        ages[at] = item->children[i];
    }
}

size_t pricing_guests_split (const struct reserve_item *item, struct pricing_group groups[PRICING_GROUPS_MAX])
{
    uint64_t units = item->has_quantity ? item->quantity : 1, ages[RESERVE_ITEM_CHILDREN_COUNT_MAX] = {0};
    if (!item->has_people && !item->has_adults) {
        groups[0] = (struct pricing_group){.units = units};
        return 1;
    }
    uint64_t each = adults_of (item) / units, fuller = adults_of (item) % units;
    uint64_t childless = units > item->children_count ? units - item->children_count : 0;
    struct pricing_group group = {.units = fuller < childless ? fuller : childless, .known = true, .adults = each + 1};
    size_t count = add_group (groups, 0, &group);
    group = (struct pricing_group){.units = childless - group.units, .known = true, .adults = each};
    count = add_group (groups, count, &group);
    sort_ages (item, ages);
    for (uint64_t unit = childless; unit < units; unit++) {
        group = (struct pricing_group){.units = 1, .known = true, .adults = each + (unit < fuller)};
        for (uint64_t child = units - 1 - unit; child < item->children_count; child += units)
            group.children[group.children_count++] = ages[child];
        count = add_group (groups, count, &group);
    }
    return count;
}

bool pricing_guests_match (const struct pricing_group *group, const struct reserve_line *line)
{
    return group->known == line->has_adults && group->adults == line->adults &&
           has_ages (group, line->children, line->children_count);
}

static uint64_t stated_adults (const struct offer *offer, const struct pricing_group *group)
{
    if (group->known)
        return group->adults;
    return offer->has_occupancy ? offer->occupancy.base_adults : 1;
}

static const struct child_band *band_of (const struct occupancy *occupancy, uint64_t age)
{
    for (size_t i = 0; i < occupancy->children_count; i++)
        if (age <= occupancy->children[i].max_age)
            return &occupancy->children[i];
    return NULL;
}

int64_t pricing_plan_minor (const struct rate_plan *plan, uint64_t base_minor)
{
    if (plan == NULL)
        return (int64_t) base_minor;
    return ((int64_t) base_minor * (100 + plan->percent) + 50) / 100 + plan->amount_minor;
}

/* Amounts are at most 10^12 and there are about 10^6 guests at most, so no sum here overflows. */
uint64_t pricing_guests_price (
    const struct offer *offer, const struct rate_plan *plan, const struct pricing_group *group, uint64_t base_minor)
{
    const struct occupancy *occupancy = &offer->occupancy;
    uint64_t adults = stated_adults (offer, group);
    int64_t price = pricing_plan_minor (plan, base_minor);
    for (size_t i = 0; offer->has_occupancy && i < group->children_count; i++) {
        const struct child_band *band = band_of (occupancy, group->children[i]);
        if (band != NULL)
            price += (int64_t) band->price_minor;
        else
            adults++;
    }
    if (adults == 0) /* no unit is cheaper for being empty, or for having only children */
        adults = group->children_count == 0 && offer->has_occupancy ? occupancy->base_adults : 1;
    if (plan != NULL)
        price += (int64_t) (plan->adult_minor * adults);
    if (offer->has_occupancy && adults > occupancy->base_adults)
        price += (int64_t) (occupancy->extra_adult_minor * (adults - occupancy->base_adults));
    else if (offer->has_occupancy && adults == 1 && occupancy->base_adults > 1)
        price -= (int64_t) occupancy->single_reduction_minor;
    return price > 0 ? (uint64_t) price : 0; /* a kept base price may be lower than any that the offer has now */
}

uint64_t pricing_guests_takes (const struct offer *offer, const struct extra *extra, const struct pricing_group *group)
{
    if (extra->per == EXTRA_BASIS_NIGHT || extra->per == EXTRA_BASIS_STAY)
        return 1;
    uint64_t persons = stated_adults (offer, group);
    for (size_t i = 0; i < group->children_count; i++)
        persons += group->children[i] >= extra->min_age;
    return persons;
}
