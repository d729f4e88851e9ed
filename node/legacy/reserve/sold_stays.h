/* The stays of one offer and rate plan in a reservation, and what they are worth. For sold_terms*.c and change_fee*.c.
 *
 * Module: node/services/reserve, pure. Ownership: everything borrows the reservation and lives in the call's arena.
 */
#ifndef MAITRED_LEGACY_RESERVE_SOLD_STAYS_H
#define MAITRED_LEGACY_RESERVE_SOLD_STAYS_H

#include "node/legacy/reserve/reserve.h"
#include "node/legacy/reserve/stays.h"

/* A reservation with its priced lines. */
struct sold_lines {
    const struct reservation *reservation;
    struct reserve_line *lines;
    size_t count;
};

struct sold_stays {
    const struct sold_lines *priced;
    uint32_t items; /* a bit for each; 0: the reservation does not have this offer and rate plan */
    struct stays stays;
    uint64_t price_minor; /* of which fees are a share */
    uint64_t total_minor; /* the same with all extras */
};

void sold_lines_read (struct service_call *call, const struct reservation *reservation, struct sold_lines *priced);

/* The price of the buckets from `first` to before `end` in the items that have a bit in `items`. */
uint64_t sold_lines_price (const struct sold_lines *priced, uint32_t items, uint64_t first, uint64_t end);

/* Whether both offers are one provider's, and are sold for the same nights, hours or slots in the same currency. */
bool sold_stays_are_alike (const struct offer_head *a, const struct offer_head *b);

/* A bit for each item of this offer and rate plan. */
uint32_t sold_stays_items (const struct reservation *reservation, const struct id *offer, struct bytes rate_plan);

/* The reservation's terms for this offer and rate plan; NULL: none. */
struct sold_terms *sold_stays_terms (
    const struct reservation *reservation, const struct id *offer, struct bytes rate_plan);

void sold_stays_find (const struct sold_lines *priced, const struct sold_terms *terms, struct sold_stays *found);

/* The price of `count` buckets of stay number `at`, from its bucket `skipped` on. */
uint64_t sold_stays_price (const struct sold_stays *found, size_t at, uint64_t skipped, uint64_t count);

/* By how much the units that stay number `at` keeps in its first `count` buckets are cheaper in `after`, as they are with
 * fewer guests. A discount that is merely shared out differently makes nothing cheaper. */
uint64_t sold_stays_lowered (
    const struct sold_stays *before, const struct sold_stays *after, size_t at, uint64_t count);

/* What the charge comes to for stay number `at`, at most its price. */
uint64_t sold_stays_charge (const struct sold_stays *found, size_t at, uint64_t kind, uint64_t value);

/* What cancelling costs at that time according to the levels, at most `price_minor`. */
uint64_t sold_stays_level (const struct sold_terms *terms, uint64_t time_ms, uint64_t price_minor);

/* Adds a fee of the offer's provider, unless it is waived. False after refusing a waiver by somebody who is not its desk. */
bool sold_stays_add_fee (
    struct service_call *call, const struct id *offer, uint64_t fee_minor, bool waive, struct reserve_charge *charge);

/* The offer's head, which is empty on damage. */
struct offer_head sold_stays_head (struct service_call *call, const struct id *offer);

static inline uint64_t sold_min (uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static inline uint64_t sold_max (uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* a - b, or 0. */
static inline uint64_t sold_less (uint64_t a, uint64_t b)
{
    return a > b ? a - b : 0;
}

#endif
