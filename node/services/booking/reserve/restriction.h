/* Restrictions by date: closed, closed to arrival, sessions, minimum and maximum stay, minimum and maximum notice.
 *
 * Module: node/services/booking/reserve, pure; internal to the services. Ownership: restrictions live in the call's arena.
 *
 * Invariants
 *   1. They bind customers, and not those who may approve the provider's bookings.
 *   2. They apply to stays (stay/chain.h), so splitting a stay into items changes nothing.
 *   3. An exception that a booking already has may stay, but it may not grow or multiply.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESTRICTION_H
#define MAITRED_NODE_SERVICES_RESERVE_RESTRICTION_H

#include "node/services/booking/reserve/sale.h"
#include "node/services/inventory/stock/counter.h"

enum restriction_kind {
    RESTRICTION_NONE,
    RESTRICTION_CLOSED,
    RESTRICTION_NO_ARRIVAL,
    RESTRICTION_NO_SESSION,
    RESTRICTION_MIN_NOTICE,
    RESTRICTION_MAX_NOTICE,
    RESTRICTION_MIN_STAY,
    RESTRICTION_MAX_STAY,
};

struct restriction_verdict {
    enum restriction_kind kind;
    uint64_t bucket; /* that is closed, or in which the stay begins */
    uint64_t limit;  /* the stay or notice that the day asks for */
};

/* Those of one offer. */
struct restrictions;

/* NULL when the offer has none that bind the caller. The functions below accept that. */
struct restrictions *restriction_open (struct service_call *call, const struct offer_head *head);

/* The restriction that the sale's item breaks, or a stay that begins with it. */
struct restriction_verdict restriction_judge (struct service_call *call, const struct sale *sale);

/* Refuses a sale that restriction_judge has found fault with. */
void restriction_refuse (struct service_call *call, const struct sale *sale);

/* Whether a new stay may begin in the bucket, if it has the right length. */
bool restriction_allows_arrival (struct restrictions *restrictions, uint64_t bucket);

/* Adds the restrictions of its bucket to a row of avail.Check. */
void restriction_describe (struct restrictions *restrictions, struct avail_row *row);

/* What hours_search is asked, and the offers whose restrictions the run must obey. */
struct restriction_query {
    const struct counter_demand *demands;
    const struct counter_own *own;
    const struct offer_head *heads;
    size_t demands_count, own_count, heads_count;
    uint32_t count;
    bool suggests; /* the desk may ignore sessions and closures, but is not advised to */
};

/* As hours_search, for a run that the caller may book as a new stay. */
bool restriction_search (
    struct service_call *call, const struct restriction_query *query, uint32_t from, uint32_t *found);

#endif
