/* Who stays in each unit of an item, and what that makes of its price.
 *
 * Module: node/services/pricing, pure; internal to that folder, except for pricing_guests_least.
 *
 * Invariants
 *   1. Adults are spread evenly over the units. Children are dealt out from the last unit on, which has the fewest adults.
 */
#ifndef MAITRED_LEGACY_PRICING_PRICING_GUESTS_H
#define MAITRED_LEGACY_PRICING_PRICING_GUESTS_H

#include "node/legacy/pricing/pricing.h"

#define PRICING_GROUPS_MAX (RESERVE_ITEM_CHILDREN_COUNT_MAX + 2)

/* Units of an item that have the same guests. */
struct pricing_group {
    uint64_t units;
    bool known; /* false: the item does not say who comes */
    uint64_t adults;
    uint64_t children[RESERVE_ITEM_CHILDREN_COUNT_MAX]; /* their ages, ascending */
    size_t children_count;
};

/* Returns the number of groups. */
size_t pricing_guests_split (const struct reserve_item *item, struct pricing_group groups[PRICING_GROUPS_MAX]);

/* Whether an item line was sold for these guests. */
bool pricing_guests_match (const struct pricing_group *group, const struct reserve_line *line);

/* The offer's price under a rate plan (NULL: the standard rate), before guests are counted. It may be negative. */
int64_t pricing_plan_minor (const struct rate_plan *plan, uint64_t base_minor);

/* The price of one of the group's units for one night; at least 0, and perhaps above MINOR_UNITS_MAX. */
uint64_t pricing_guests_price (
    const struct offer *offer, const struct rate_plan *plan, const struct pricing_group *group, uint64_t base_minor);

/* How many of the extra one of the group's units gets. */
uint64_t pricing_guests_takes (const struct offer *offer, const struct extra *extra, const struct pricing_group *group);

#endif
