/* The one counter primitive under every kind of stock: per offer and bucket, units held and units confirmed.
 *
 * Room: node/services/inventory/stock, pure; internal to the services. Ownership: a plan lives in the arena of its call. Thread safety: none.
 *
 * A command that moves stock makes one plan: it adds every movement (negative ones too), asks once whether all of it
 * fits (units/load.h). Only inventory_move commits one. So demand is summed per counter before it is checked, and what the command gives
 * back counts as free for what it takes.
 *
 * Stored form, TABLE_COUNTER: pages of 32 buckets, page = bucket / 32: u8 n, u32 mask of buckets with a capacity of
 * their own, n x (u32 held, u32 confirmed), then those capacities in bucket order, all big-endian; n is as small as can be and
 * an empty page is absent, so that equal contents are equal bytes.
 * A page with blocked units or upgrades (units/units.h) has the top bit of n set, and ends with 32 x (u16 blocked, i16 upgrades).
 * Blocked units lower a bucket's capacity. Upgrades are confirmed units that moved here from other offers, less those that left.
 *
 * Invariants
 *   1. held + confirmed <= capacity + overbooking in every bucket, after every commit.
 *   2. The counters of an offer are the sum over its held and confirmed reservations and stock-keeping orders, and
 *      over those of every offer whose quota it is. So is usage per (counter, customer). services_check recounts both.
 */
#ifndef MAITRED_NODE_SERVICES_STOCK_COUNTER_H
#define MAITRED_NODE_SERVICES_STOCK_COUNTER_H

#include <stdint.h>

#include "node/services/base/service_call.h"
#include "node/services/inventory/stock/offer.h"

#define COUNTER_PAGE_BUCKETS 32
#define COUNTER_RUN_BUCKETS_MAX 366  /* buckets of one item; schemas/reserve.cddl */
#define COUNTER_SET_BUCKETS_MAX 3660 /* that get a capacity of their own at once; schemas/catalog.cddl */
#define COUNTER_READ_BUCKETS_MAX 4096
#define COUNTER_PAGE_BYTES_MAX (1 + 4 + COUNTER_PAGE_BUCKETS * 16)

/* ---- plan */

struct counter_plan;

enum counter_verdict {
    COUNTER_FITS = 0,
    COUNTER_OUT_OF_RANGE, /* a bucket is not one of the counter's */
    COUNTER_SOLD_OUT,
    COUNTER_USER_LIMIT,
};

struct counter_shortage {
    enum counter_verdict verdict;
    struct id offer;    /* whose counter: the offer asked for, or its quota */
    uint32_t bucket;    /* the first one that cannot be given */
    uint32_t available; /* SOLD_OUT: units left in it; USER_LIMIT: units the customer may still take */
    uint32_t limit;     /* USER_LIMIT */
    struct id customer; /* USER_LIMIT: whose */
};

/* An empty plan for units of `customer`. */
struct counter_plan *counter_plan_new (struct service_call *call, const struct id *customer);

/* Adds `held` and `confirmed` units (either may be negative) to each of count buckets from first, of the offer's counter and of
 * its quota's. |held|, |confirmed| <= 1,000,000; count <= COUNTER_RUN_BUCKETS_MAX. At most 128 additions. */
void counter_plan_add (struct counter_plan *plan, const struct offer_head *head, uint64_t first, uint64_t count,
    int32_t held, int32_t confirmed);

enum counter_run_kind { COUNTER_RUN_HELD, COUNTER_RUN_CONFIRMED, COUNTER_RUN_BLOCKED };

/* Units of one offer in consecutive buckets. */
struct counter_run {
    struct id offer;
    enum counter_run_kind kind;
    uint32_t quantity;
    uint64_t first, count;
};

struct counter_runs {
    size_t count;
    struct counter_run *list;
};

/* Adds those that are not blocks, times `sign`. */
void counter_plan_runs (struct counter_plan *plan, struct counter_runs runs, int sign);

/* How many more units the counter would have in that bucket. `plan` may be NULL. */
int64_t counter_plan_growth (const struct counter_plan *plan, const struct id *offer, uint64_t bucket);

/* Lets the check count `stays` more (or fewer) upgraded stays in these buckets of the offer and its quota. The plan does
 * not write them: counter_add_upgrades does. */
void counter_plan_upgrade (
    struct counter_plan *plan, const struct offer_head *head, uint64_t first, uint64_t count, int stays);

/* True when any bucket of any counter would have more units than before: what is confirmed must be a part of what was held.
 * An addition that was out of range counts as growth. */
bool counter_plan_grows (struct counter_plan *plan);

/* Writes the pages and the customer's usage. Precondition: it fits. A counter that would go below zero is damage. */
void counter_plan_commit (struct counter_plan *plan);

/* Where what is sold out would have fitted. */
struct counter_places {
    bool has_earliest, has_next;
    uint32_t earliest;
    uint32_t next; /* the earliest from the place that was asked for on */
};

/* ---- who waits: counter_waiting.c */

#define COUNTER_WAITING_MAX 500 /* reservations that wait for one counter */

/* Says that the counter may have more room than before, or be for sale again: whoever waits for it is asked before the entry ends.
 * counter_plan_commit says it of all that it gives back. */
void counter_freed (struct service_call *call, const struct id *offer);

/* The same for all of the provider's counters. */
void counter_freed_provider (struct service_call *call, const struct id *provider);

/* Advances *offer, which starts as zero, to the provider's next offer that has rows in the table. */
bool counter_next_offer (struct service_call *call, const struct id *provider, enum table table, struct id *offer);

/* Publishes that some of the offer was taken or is free again in these buckets, but not by whom. */
void counter_publish (
    struct service_call *call, const struct offer_head *head, bool sold, uint32_t first, uint32_t last);

bool counter_is_waited_for (struct service_call *call, const struct id *offer);

/* Who waits for the counter, as they came: an array in the arena. */
size_t counter_waiting_list (struct service_call *call, const struct id *offer, struct id **ids);

/* What it waits for of the counter: the value of its row there, in the arena. */
struct reservation; /* schemas/generated/reserve.h */
struct bytes counter_waiting_wants (
    struct service_call *call, const struct reservation *waiting, const struct id *counter);

/* Units that are waited for in each of count buckets of the offer. */
void counter_waiting_units (
    struct service_call *call, const struct id *offer, uint64_t first, uint64_t count, uint32_t *units);

/* ---- single buckets */

struct counter_bucket {
    uint32_t held;
    uint32_t confirmed;
    uint32_t total; /* capacity and overbooking, without blocked units */
};

/* The buckets [first, first + count) of a counter, in order. Precondition: they are in range, count <= COUNTER_READ_BUCKETS_MAX. */
void counter_read (struct service_call *call, const struct offer_head *head, uint32_t first, uint32_t count,
    struct counter_bucket *out);

/* ---- search */

#define COUNTER_DEMANDS_MAX 32
#define COUNTER_SEARCH_PAGES_MAX 4096

/* Units wanted of one counter in every bucket of the run that is searched. */
struct counter_demand {
    struct offer_head head;
    uint32_t quantity;
};

/* Units that count as free while searching: a reservation's own, when it is being moved. */
struct counter_own {
    struct id offer; /* the counter */
    uint32_t first, count, quantity;
};

/* The earliest run of count buckets at or after `from` in which every demand fits at once: false when there is none, or
 * none within COUNTER_SEARCH_PAGES_MAX pages. The demands name distinct counters. */
bool counter_search (struct service_call *call, const struct counter_demand *demands, size_t demands_count,
    const struct counter_own *own, size_t own_count, uint32_t from, uint32_t count, uint32_t *found);

/* Visits single free buckets in [from, to] with at least `quantity` units left, up to out_max of them; *next is where to go on, or
 * UINT64_MAX at the end. */
size_t counter_list_free (struct service_call *call, const struct offer_head *head, uint32_t from, uint32_t to,
    uint32_t quantity, uint32_t *out, size_t out_max, uint64_t *next);

/* ---- named units: counter_units.c */

/* Changes the number of blocked units in these buckets, which need not be in the offer's range. It checks nothing. */
void counter_add_blocked (struct service_call *call, const struct id *offer, uint64_t first, uint64_t count, int units);

/* The same for upgraded stays, in the offer's counter and its quota's. */
void counter_add_upgrades (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count, int stays);

/* An offer is about to have so many named units, and the capacity in `head`. */
struct counter_resize {
    const struct offer_head *head;
    uint32_t units;
    uint32_t old_capacity;
    uint64_t past_before; /* earlier buckets keep the old capacity where they need it */
};

/* Whether what is committed still fits. Fills *shortage as counter_fits_head does. */
bool counter_resize_fits (
    struct service_call *call, const struct counter_resize *resize, struct counter_shortage *shortage);

/* Lowers the capacities of single buckets to the number of units. Precondition: it fits. */
void counter_resize_commit (struct service_call *call, const struct counter_resize *resize);

/* ---- capacities: for the catalogue */

/* True when nothing is held, confirmed or waited for in any bucket of the counter. */
bool counter_is_idle (struct service_call *call, const struct id *offer);

/* Whether every bucket stays within capacity and range if the offer's head became *head (overrides stay as they are). Fills
 * *shortage with the first bucket in the way; its `limit` is what is committed there. */
bool counter_fits_head (struct service_call *call, const struct offer_head *head, struct counter_shortage *shortage);

/* Gives each of count buckets a capacity of its own, or refuses (false, *shortage as above) and changes nothing. Precondition: in
 * range, count <= COUNTER_SET_BUCKETS_MAX. */
bool counter_set_capacity (struct service_call *call, const struct offer_head *head, uint32_t first, uint32_t count,
    uint32_t capacity, struct counter_shortage *shortage);

#endif
