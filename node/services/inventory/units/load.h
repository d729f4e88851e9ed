/* The one answer to "does it fit": how much of an offer is left in each bucket.
 *
 * Module: node/services/inventory/units, pure; internal to the services. Ownership: results are the caller's, and what
 * they point to is in the arena.
 *
 * Sales, availability, exports, the list of conflicts and the final check of a command all ask here. They differ only in
 * their view. The answer adds up counters, quotas, occupants, the rivals' sales, and claims (stock/claim.h).
 *
 * Rules
 *   1. A portal's guest takes one of the offer and of its quota, whether or not that is free. If their room is taken, they
 *      need another.
 *   2. Any other claim takes one where the offer could be sold, and nothing elsewhere. Each calendar counts once. A firm
 *      one repeats no booking, so it also counts against the overbooking, as one on a free named unit does. It keeps a
 *      house closed even after a portal's guest has got one of its rooms.
 *   3. A room that a house takes, or a table that another offer's party has, counts against its own offer's quota. */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_UNITS_LOAD_H
#define MAITRED_NODE_SERVICES_INVENTORY_UNITS_LOAD_H

#include "node/services/inventory/stock/counter_page.h"
#include "node/services/inventory/units/resource.h"

#define LOAD_UNLIMITED INT64_C (0x100000000)

struct load_view {
    struct claim_view claims;
    bool is_exact;            /* only what is really given out: no buffer, and no session that nobody has booked */
    bool without_overbooking; /* it is not offered to portals */
    bool without_quota;       /* ask for the offer's own stock alone */
    const struct units_demand *besides; /* one without items, whose reservation is no rival; or NULL */
};

/* What a sale in this call must respect. */
static inline struct load_view load_view_of (const struct service_call *call)
{
    return (struct load_view){.claims = claim_view_of (call)};
}

/* One bucket. A negative number is an excess. */
struct load {
    uint32_t sold;      /* held and confirmed, in the offer's own counter */
    uint32_t claimed;   /* what claims take of the rest of the offer's capacity */
    int64_t stock_left; /* of the offer's own stock */
    int64_t quota_left; /* of its quotas, and of those of the rooms that it takes */
    int64_t units_left; /* of its named units */
    bool is_taken;      /* a rival has one of its resources */
    bool is_unit_taken; /* a rival or a claim has the unit that was asked about, whether or not a stay has it too */
    bool is_counted;    /* the counters alone give the same answer */
};

static inline int64_t load_left (const struct load *load)
{
    const int64_t stock = load->stock_left < load->quota_left ? load->stock_left : load->quota_left;
    const int64_t left = stock < load->units_left ? stock : load->units_left;
    return load->is_taken && left > 0 ? 0 : left;
}

/* Fills one load for each bucket. `unit` is a named unit of the offer, or RESOURCE_WHOLE. It does not ask whether the
 * offer is on sale in these buckets. */
void inventory_load (struct service_call *call, const struct offer_head *head, uint32_t unit, struct range buckets,
    const struct load_view *view, struct load *loads);

/* Whether portals' guests and lent units still fit if the offer becomes `after`, and the buckets `own` get `capacity`. An
 * excess that does not grow fits. It looks at the next COUNTER_SET_BUCKETS_MAX buckets, or at `own` if that has any. */
bool load_capacity_fits (struct service_call *call, const struct offer_head *after, struct range own, uint32_t capacity,
    struct counter_shortage *shortage);

/* Bits of these buckets of one page in which a table is joined for a party from outside its quota. */
uint32_t load_lent_bits (
    struct service_call *call, const struct offer_head *tables, uint32_t unit, struct range buckets);

/* An event that was booked before this one, and with which the offer or the listed unit has too many at once. They can be
 * on different days. Its `reservation` is zero if there is none. */
struct claim load_event_clash (
    struct service_call *call, const struct offer_head *head, uint32_t unit, const struct claim *event);

/* What claims take of the offer's capacity in each bucket, which is shown as blocked. The array is in the arena. */
uint32_t *load_claimed (struct service_call *call, const struct offer_head *head, struct range buckets);

/* ---- The parts of that answer. Each is about buckets of one counter page, and indexes its arrays like that page. */

static inline struct range load_page_of (uint64_t bucket)
{
    const uint64_t first = bucket - bucket % COUNTER_PAGE_BUCKETS;
    return (struct range){first, first + COUNTER_PAGE_BUCKETS};
}

/* A bit for each of the buckets that lies in the page of `bucket`. */
static inline uint32_t load_bits (uint64_t bucket, struct range buckets)
{
    const struct range common = range_common (load_page_of (bucket), buckets);
    return common.begin < common.end ? UINT32_MAX >> (COUNTER_PAGE_BUCKETS - (common.end - common.begin))
                                                         << common.begin % COUNTER_PAGE_BUCKETS
                                     : 0;
}

/* ---- load_stock.c */

/* Sets sold, claimed, stock_left, quota_left and is_counted for one counter, without the quota that it draws on. `plan`
 * (may be NULL) counts as sold in other counters. */
void load_stock (struct service_call *call, const struct offer_head *head, const struct counter_page *page,
    struct range buckets, const struct load_view *view, const struct counter_plan *plan, struct load *loads);

/* The offers whose units others take, and that have a quota or whose claims count against one. The list is in the arena. */
const struct quota_link *load_lenders (struct service_call *call, const struct id *provider);

/* Whether the quotas of the tables that a solved change borrows have room for them. */
bool load_borrowed_tables_fit (struct units_change *change);

/* ---- load_survey.c */

/* What rivals and claims take of one offer. */
struct load_survey {
    uint32_t taken;     /* bits: a rival has a resource of the whole offer */
    uint32_t by_rivals; /* bits: a rival has some unit */
    uint32_t guests[COUNTER_PAGE_BUCKETS], blocks[COUNTER_PAGE_BUCKETS]; /* claims by rule 1, and by rule 2 */
    uint32_t floating[COUNTER_PAGE_BUCKETS];                             /* claims that need a unit, but have none */
    uint32_t free[COUNTER_PAGE_BUCKETS];                                 /* units that nothing has */
    size_t units;                                                        /* including removed ones */
    uint32_t *occupied, *lent, *claimed; /* bits of each unit: by stays and blocks, by rivals, by the offer's claims */
};

/* `resources` are the offer's, or NULL if it has no rivals. */
void load_survey (struct service_call *call, const struct offer_head *head, const struct resources *resources,
    struct range buckets, const struct claim_view *view, struct load_survey *survey);

/* Sets taken[i] where rivals, or their claims, prevent the sale of the i-th bucket of this unit or of the whole offer.
 * There may be any number of buckets. */
void load_mark (const struct resources *resources, uint32_t unit, struct range buckets, bool *taken);

/* resources_open, for that view. */
struct resources *load_open_resources (
    struct service_call *call, const struct offer_head *head, const struct load_view *view);

/* ---- load_plan.c */

/* Whether everything in the plan fits. Only what grows is checked: giving back never fails. Counters in the order of
 * their first addition, the lowest bucket first. Fills *shortage unless it fits. */
enum counter_verdict load_plan_check (struct counter_plan *plan, struct counter_shortage *shortage);

/* The same without the customer's limit. */
enum counter_verdict load_plan_stock (struct counter_plan *plan, struct counter_shortage *shortage);

/* Refuses the call with OUT_OF_RANGE, SOLD_OUT or USER_LIMIT, unless that is in doubt. places may be NULL. */
void load_refuse (
    struct service_call *call, const struct counter_shortage *shortage, const struct counter_places *places);

/* True after refusing with IN_DOUBT (GIVE_WAY, to a transaction that is the younger one): some of what is missing was
 * taken for a reservation that another shard has not decided yet. */
bool load_in_doubt (struct service_call *call, const struct counter_shortage *shortage);

#endif
