/* A reservation's stays, their prices, and the charges that follow from their terms. client/manual/rules/money.md has
 * the rules.
 *
 * Module: node/services/booking/stay, pure; internal to the services. Everything borrows the reservation and lives in the
 * call's arena. In this module a night is any bucket, and a room is any unit.
 *
 * Invariants
 *   1. Each item is in one stay. Stays are ordered by date, offer and rate plan, never by the order of the items.
 *   2. A stay's terms are copied when it is sold. Later changes to the offer do not touch them.
 *   3. A stay's price is that of its rooms and included extras, after the discount. No charge exceeds it.
 *   4. What cancelling costs is stored as dated levels. Quotes, fees and other shards all read these.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_STAY_H
#define MAITRED_NODE_SERVICES_STAY_STAY_H

#include "node/services/booking/stay/chain.h"
#include "node/services/booking/stay/fee.h"

#define STAYS_MAX RESERVATION_STAYS_COUNT_MAX
#define STAY_NEVER UINT64_MAX

struct stay_list;

struct stay {
    const struct stay_list *all;
    struct sold_stay sold;
    struct offer_head head;
    uint32_t items;
    uint64_t first, end;
    /* Each has its own deadline and charge. Under a policy there is one, whose quantity is the number of fees. */
    struct chains chains;
    uint64_t price_minor, optional_minor, mandatory_minor; /* the last two are extras that are paid separately */
    bool is_no_show;
};

struct stay_list {
    struct service_call *call;
    const struct reservation *reservation;
    const struct reserve_line *lines;
    size_t lines_count;
    struct stay *stays;
    size_t count;
};

/* ---- stay.c */

static inline bool stay_is_of (const struct sold_stay *sold, const struct reserve_item *item)
{
    return id_equal (&sold->offer, &item->offer) && bytes_equal (sold->rate_plan, item->rate_plan);
}

/* The stored stay of item i; NULL if the reservation stores none. */
struct sold_stay *stay_of_item (const struct reservation *reservation, size_t i);

/* Divides the items into stays without terms. `old` has the stays that they replace, or is NULL. */
void stay_divide (struct service_call *call, const struct stay_list *old, struct reservation *reservation);

/* Stored stays that have no item are left out, so this also reads one provider's share of a reservation. */
struct stay_list *stay_list_open (struct service_call *call, const struct reservation *reservation);

/* Gives the reservation these stays, unless they all follow from its items. */
void stay_list_store (const struct stay_list *list, struct reservation *reservation);

/* Whether one offer's rooms can take the place of the other's: same provider, same nights, same currency. */
bool stay_offers_are_alike (const struct offer_head *a, const struct offer_head *b);

/* The price of the items' nights from `first` to before `end`. */
uint64_t stay_price (const struct stay *stay, uint32_t items, uint64_t first, uint64_t end);

/* Gives it a chain for each set of rooms that arrive and leave together. */
void stay_find_chains (struct stay *stay);

/* Chain c has the rooms of item i from *skipped on. Returns their number. */
uint64_t stay_chain_rooms (const struct stay *stay, size_t c, size_t i, uint64_t *skipped);

/* Divides a fee by the VAT rates of the stay's rooms. If it takes the place of the whole price, the extras' count too. */
void stay_split_fee (const struct stay *stay, uint64_t fee_minor, bool owes_price, struct fee_rates *rates);

/* ---- stay_charge.c */

/* The offer's policy for a stay that was sold at that time. False if it sets no deadline. */
bool stay_policy_of (const struct offer_head *head, uint64_t sold_ms, struct reserve_terms *policy);

/* A charge, and the nights of its chain on which it falls. */
struct stay_charge {
    uint64_t amount_minor;
    uint64_t full_end;    /* the nights before this one are charged in full */
    uint64_t partial_end; /* the others before this one are charged `part` of `whole` */
    uint64_t part, whole;
    bool flat;
};

/* The charge of chain c now: its dearest step that has begun, or for a no-show that of staying away. */
struct stay_charge stay_charge_now (const struct stay *stay, size_t c);

/* Sets the levels and the final time from the terms. Cancelling costs at least `least_minor`. */
void stay_set_levels (struct stay *stay, uint64_t least_minor);

/* Raises the present levels to `least_minor`. */
void stay_raise_levels (struct stay *stay, uint64_t least_minor);

/* A sum that changes over time. It begins zeroed. */
struct stay_curve {
    size_t count;
    struct {
        uint64_t from_ms;
        int64_t by_minor;
    } changes[3 * RESERVATION_PART_LATE_COUNT_MAX];
};

void stay_curve_add (struct stay_curve *curve, uint64_t from_ms, int64_t by_minor);
void stay_curve_add_levels (struct stay_curve *curve, const struct stay *stay, int sign);

/* Lowers the levels so that they never exceed `most`. True if that changes them. */
bool stay_limit_levels (struct stay *stay, const struct stay_curve *most);

/* What cancelling costs at that time. */
uint64_t stay_level (const struct stay *stay, uint64_t time_ms);

/* What it costs to give up the whole stay now. For a no-show, that is what they owe, without mandatory extras. */
uint64_t stay_cancel_fee (const struct stay *stay);

/* The fee for staying away. Precondition: the terms have one. */
uint64_t stay_no_show_fee (const struct stay *stay);

uint64_t stay_deposit (const struct stay *stay);

/* From when on only the desk gives up its nights: its final time, or the end of its first night. */
uint64_t stay_closes_ms (const struct stay *stay);

#endif
