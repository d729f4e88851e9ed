/* The cancellation terms of a policy that a reservation keeps, and the fees that follow from them. Items with
 * cancellation steps (sold_terms.h) are hidden from these; the steps and periods below cover both.
 *
 * Room: node/services/reserve, pure; internal to the services. Ownership: results live in the call's arena.
 *
 * Invariants
 *   1. An offer's terms are copied when it enters the reservation. Later changes to the offer do not touch them.
 *   2. A stay's fee is at most the price of what is given back of it.
 *   3. A customer's move and the cancellation after it cost at least what cancelling would have cost at the time of the move.
 *   4. For a part in another shard, the steps that are due add up to what reserve_terms_fee says for cancelling it.
 *   5. After a change by the desk, cancelling is neither late sooner nor dearer, counting the fee for the change.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_TERMS_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_TERMS_H

#include "node/services/reserve/reserve.h"

/* The terms under which the offer is sold now. `old` is the reservation that is being changed, or NULL. False: it has none. */
bool reserve_terms_choose (struct service_call *call, const struct reservation *old, const struct offer_head *head,
    struct reserve_terms *terms);

/* Adjusts the terms of `moved`, which has its new items, prices, terms and fee (invariants 3 and 5). */
void reserve_terms_carry (struct service_call *call, const struct reservation *old, struct reservation *moved);

/* The items, in which those with a bit in `hidden` have no offer, and so no terms. */
struct reserve_item *reserve_terms_hide (
    struct service_call *call, const struct reserve_item *items, size_t count, uint32_t hidden);

/* The reservation with the items hidden to which the policy's terms do not apply. */
struct reservation reserve_terms_view (struct service_call *call, const struct reservation *booked);

/* The head of item i's offer, with the reservation's terms in place of the offer's present ones. False on damage. */
bool reserve_terms_head (
    struct service_call *call, const struct reservation *booked, size_t i, struct offer_head *head);

/* True when it is late now to give back bucket `first`. `head` is from reserve_terms_head, here and below. */
bool reserve_terms_late (
    struct service_call *call, const struct reservation *booked, const struct offer_head *head, uint64_t first);

/* The first moment at which that is late; UINT64_MAX: never. */
uint64_t reserve_terms_late_from (
    struct service_call *call, const struct reservation *booked, const struct offer_head *head, uint64_t first);

/* The first bucket of the stay that item i belongs to. Items of one offer that adjoin or overlap in time are one stay. */
uint64_t reserve_terms_arrival (const struct reservation *booked, size_t i, const struct offer_head *head);

struct reserve_returned {
    uint64_t first; /* the earliest bucket of which units are given back */
    uint64_t units; /* in all buckets */
};

/* What of item i does not come again among `kept`. */
struct reserve_returned reserve_terms_returned (
    const struct reservation *booked, size_t i, const struct reserve_item *kept, size_t kept_count);

/* The fee for giving back now what of this offer is not among `kept`. */
uint64_t reserve_terms_fee (struct service_call *call, const struct reservation *booked, const struct offer_head *head,
    const struct reserve_item *kept, size_t kept_count);

/* From this time on, cancelling costs that much more. Without a fee, only the desk may cancel from then on. */
struct reserve_step {
    struct reserve_late late;
    struct id offer, provider;
};
#define RESERVE_STEPS_MAX RESERVATION_PART_LATE_COUNT_MAX

/* Writes the steps of the reservation's own items, the earliest first, and returns their number. */
size_t reserve_terms_steps (
    struct service_call *call, const struct reservation *booked, struct reserve_step steps[RESERVE_STEPS_MAX]);

/* What cancelling costs the customer from now on, including the parts in other shards. Returns the number of periods. */
size_t reserve_terms_periods (
    struct service_call *call, const struct reservation *booked, struct reserve_cancel_period **periods);

/* What a quote, a search result and a reservation say about its terms, including the parts in other shards. */
struct reserve_conditions {
    uint64_t deposit_minor, no_show_minor;
    struct reserve_cancel_period *periods; /* none if the customer cannot cancel */
    size_t periods_count;
};
struct reserve_conditions reserve_terms_conditions (struct service_call *call, const struct reservation *booked);

#endif
