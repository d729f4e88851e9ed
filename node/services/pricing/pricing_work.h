/* The state of one pricing_run, which the files of this folder share.
 *
 * Module: node/services/pricing, pure; internal to that folder.
 *
 * Lines are drafted for one night (or hour, or slot) at a time. A night whose drafts equal those of the night before
 * lengthens that night's lines.
 */
#ifndef MAITRED_NODE_SERVICES_PRICING_PRICING_WORK_H
#define MAITRED_NODE_SERVICES_PRICING_PRICING_WORK_H

#include "node/services/pricing/pricing_guests.h"
#include "node/services/stock/counter.h"

/* An old line of an item or of an extra that is not included, and how much of it is not used yet. */
struct pricing_kept {
    size_t at;            /* in the old lines */
    uint64_t price_minor; /* of an item: with the extras that it includes */
    uint32_t *left;       /* for each of its buckets */
    uint32_t *spare;      /* of an item: the units that no new item takes unchanged. They are not in `left` */
};

struct pricing_work {
    struct service_call *call;
    const struct pricing_input *input;
    struct pricing_result *result;
    enum pricing_verdict verdict;
    struct pricing_kept *kept; /* the cheapest first */
    size_t kept_count;
    struct reserve_line *drafts;
    size_t drafts_count;
    size_t run; /* the first of the lines that the previous night's drafts became */
};

/* The item that is being priced. It lives only until its lines are copied. */
struct pricing_stay {
    size_t index;
    const struct reserve_item *item;
    uint64_t nights;
    struct offer offer;
    struct pricing_group groups[PRICING_GROUPS_MAX];
    size_t groups_count;
    size_t first_line;
    bool unchanged[COUNTER_RUN_BUCKETS_MAX]; /* of each night: all its units are kept as they were */
};

/* ---- pricing_lines.c */

/* Adds a draft of the stay with the price and labels of `model`. Does nothing for the quantity 0. */
void pricing_draft (
    struct pricing_work *work, const struct pricing_stay *stay, const struct reserve_line *model, uint64_t quantity);

/* Turns the drafts into lines for that bucket. */
void pricing_flush (struct pricing_work *work, uint64_t bucket);

/* Takes up to `wanted` from *pool, and returns how many it got. */
static inline uint64_t pricing_take (uint32_t *pool, uint64_t wanted)
{
    uint64_t taken = *pool < wanted ? *pool : wanted;
    *pool -= (uint32_t) taken;
    return taken;
}

static inline bool pricing_covers (const struct reserve_line *line, uint64_t bucket)
{
    return bucket >= line->first && bucket - line->first < line->count;
}

static inline bool pricing_is_nightly (uint64_t per)
{
    return per == EXTRA_BASIS_NIGHT || per == EXTRA_BASIS_PERSON_NIGHT;
}

/* ---- pricing_units.c */

/* Divides the old units into those that some new item takes unchanged, and the spare ones. */
void pricing_units_match (struct pricing_work *work);

/* Adds the stay's item lines, and the extras that they include. */
void pricing_units_add (struct pricing_work *work, struct pricing_stay *stay);

/* ---- pricing_extras.c */

/* A line for the extra at its present price, without dates or quantity. */
struct reserve_line pricing_extra_line (const struct extra *extra);

/* Adds the stay's mandatory and chosen extras. */
void pricing_extras_add (struct pricing_work *work, const struct pricing_stay *stay);

/* ---- pricing_discount.c */

/* Adds the promotion's discount lines, and each other line's share of them. */
void pricing_discount_add (struct pricing_work *work);

#endif
