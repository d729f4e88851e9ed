/* The state of one pricing_run, which the files of this folder share.
 *
 * Module: node/services/pricing, pure; internal to that folder.
 *
 * Lines are drafted for one night (or hour, or slot) at a time. A night whose drafts equal those of the night before
 * lengthens that night's lines.
 */
#ifndef MAITRED_NODE_SERVICES_PRICING_PRICING_WORK_H
#define MAITRED_NODE_SERVICES_PRICING_PRICING_WORK_H

#include "node/services/inventory/stock/counter.h"
#include "node/services/pricing/pricing_guests.h"

/* An old line of an item or of an extra that is not included, and how much of it is not used yet. */
struct pricing_kept {
    size_t at;            /* in the old lines */
    uint64_t price_minor; /* of an item: with the extras that it includes */
    uint32_t *left;       /* for each of its buckets */
    uint32_t *spare;      /* of an item: the units that no new item takes unchanged. They are not in `left` */
};

/* The extras per stay or person that some items have (pricing_once.c). */
struct pricing_once {
    struct pricing_once_entry *entries;
    size_t count, capacity;
    const uint32_t *joined; /* of each item: see pricing_input */
};

struct pricing_work {
    struct service_call *call;
    const struct pricing_input *input;
    struct pricing_result *result;
    enum pricing_verdict verdict;
    uint64_t remainder_minor;  /* of an agreed total: the next new unit takes it */
    struct pricing_kept *kept; /* the cheapest first */
    size_t kept_count;
    struct pricing_once once;   /* of the items */
    struct pricing_once waived; /* those that the old items would get today, but were sold without */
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
    const struct time_zone *zone;            /* only if the offer has changes of VAT */
    bool unchanged[COUNTER_RUN_BUCKETS_MAX]; /* of each night: all its units are kept as they were */
};

/* ---- pricing_party.c */

/* Gives the drafts of a stay's first slot the price for the guests of a large party, and takes it out of the others. */
void pricing_party_add (struct pricing_work *work, const struct pricing_stay *stay, bool is_first);

/* ---- pricing_draft.c */

/* Loads the item's offer into the arena. NULL on damage. */
struct pricing_stay *pricing_stay_open (struct service_call *call, const struct reserve_item *items, size_t index);

/* Adds a draft of the stay with the price and labels of `model`. Does nothing for the quantity 0. */
void pricing_draft (
    struct pricing_work *work, const struct pricing_stay *stay, const struct reserve_line *model, uint64_t quantity);

/* Turns the drafts into lines for that bucket, with the VAT rates of its day. */
void pricing_flush (struct pricing_work *work, const struct pricing_stay *stay, uint64_t bucket);

/* Takes up to `wanted` from *pool, and returns how many it got. */
static inline uint64_t pricing_take (uint32_t *pool, uint64_t wanted)
{
    uint64_t taken = *pool < wanted ? *pool : wanted;
    *pool -= (uint32_t) taken;
    return taken;
}

static inline uint64_t pricing_nights (const struct reserve_item *item)
{
    return item->has_count ? item->count : 1;
}

static inline bool pricing_covers (const struct reserve_line *line, uint64_t bucket)
{
    return bucket >= line->first && bucket - line->first < line->count;
}

static inline bool pricing_is_nightly (uint64_t per)
{
    return per == EXTRA_BASIS_NIGHT || per == EXTRA_BASIS_PERSON_NIGHT;
}

static inline bool pricing_is_personal (uint64_t per)
{
    return per == EXTRA_BASIS_PERSON || per == EXTRA_BASIS_PERSON_NIGHT;
}

/* ---- pricing_city_tax.c */

/* Applies the rule and the exemptions to the drafts of one extra. */
void pricing_city_tax_draft (struct pricing_work *work, const struct pricing_stay *stay, uint64_t bucket);

/* After the discount is shared out: prices the taxes again that are a share of the room's price. */
void pricing_city_tax_follow (
    struct service_call *call, const struct pricing_input *input, struct pricing_result *result);

/* ---- pricing_units.c */

/* Divides the old units into those that some new item takes unchanged, and the spare ones. */
void pricing_units_match (struct pricing_work *work);

/* Adds the stay's item lines, and the extras that they include. */
void pricing_units_add (struct pricing_work *work, struct pricing_stay *stay);

/* ---- pricing_extras.c */

/* A line for the extra at its present price, without dates or quantity. */
struct reserve_line pricing_extra_line (const struct extra *extra);

/* Fills work->once and work->waived. */
void pricing_extras_plan (struct pricing_work *work);

/* Adds the stay's mandatory and chosen extras. */
void pricing_extras_add (struct pricing_work *work, const struct pricing_stay *stay);

/* ---- pricing_once.c */

void pricing_once_init (
    struct service_call *call, struct pricing_once *once, size_t items_count, const uint32_t *joined);
void pricing_once_add (
    struct pricing_once *once, const struct pricing_stay *stay, const struct extra *extra, uint64_t quantity);

/* After all are added: an item that continues a stay owes only what the item before it does not have. */
void pricing_once_carry (struct pricing_once *once);

/* How many of the extra the item owes; `quantity` if it was not added. */
uint64_t pricing_once_due (
    const struct pricing_once *once, const struct reserve_item *item, struct bytes code, uint64_t quantity);

/* How many of an old line's extra are owed by those items after `item` that still arrive on the line's date. */
uint64_t pricing_once_claimed (
    const struct pricing_once *once, const struct reserve_item *item, const struct reserve_line *line);

/* Takes up to `wanted` from what the offer's items owe of the extra, and returns how many it got. */
uint64_t pricing_once_take (
    struct pricing_once *once, const struct id *offer, struct bytes code, uint64_t per, uint64_t wanted);

#endif
