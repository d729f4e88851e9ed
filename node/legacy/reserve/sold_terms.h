/* The deposit, cancellation steps and no-show fee that a reservation was sold with, for each offer and rate plan.
 * Items without cancellation steps have the cancellation terms of their offer's policy (reserve_terms.h).
 *
 * Module: node/services/reserve, pure; internal to the services. Ownership: results live in the call's arena.
 *
 * Invariants
 *   1. Terms are copied when an offer and rate plan enter the reservation. Later changes to the offer do not touch them.
 *   2. What cancelling costs is stored as dated levels. Quotes, fees and other shards all read these.
 *   3. No fee is more than the price of its stays, which is net of discounts and has only the extras that the plan includes.
 *   4. A customer's move and the cancellation after it cost at least what cancelling would have cost at the time of the move.
 *   5. After a change by the desk, cancelling costs at no time more than it would have, counting the fee for the change.
 *      A rate plan that is new in the reservation is exempt: the desk has sold it with its terms.
 *   6. A no-show fee is owed in place of the price. Shortening or cancelling the no-show leaves the sum owed as it is.
 *   7. An upgrade costs no fee. What it would have cost is due on cancelling the new items instead.
 */
#ifndef MAITRED_LEGACY_RESERVE_SOLD_TERMS_H
#define MAITRED_LEGACY_RESERVE_SOLD_TERMS_H

#include "node/legacy/reserve/reserve_terms.h"

/* ---- selling and moving: sold_terms_sell.c */

/* Gives terms to a reservation that has its items and lines. `old` is the reservation that it replaces, or NULL. */
void sold_terms_put (struct service_call *call, const struct reservation *old, struct reservation *reservation);

/* Which fees a move or a cancellation is charged. */
enum sold_terms_scope {
    SOLD_TERMS_NO_FEES,
    SOLD_TERMS_NO_SHOW_FEES, /* one of several providers changes its own items */
    SOLD_TERMS_ALL_FEES,
};

/* For a move, after sold_terms_put: charges `moved` for what it gives back, and adjusts its terms. False after refusing
 * (NOT_YOURS) a waiver by somebody who is not the desk. */
bool sold_terms_move (struct service_call *call, const struct reservation *old, struct reservation *moved,
    enum sold_terms_scope scope, bool waive);

/* A bit for each of the items to which the policy's cancellation terms will not apply once they replace those of `old`. */
uint32_t sold_terms_will_cover (
    struct service_call *call, const struct reservation *old, const struct reserve_item *items, size_t count);

/* ---- what follows from them: sold_terms.c */

/* A bit for each item to which the policy's cancellation terms do not apply. */
uint32_t sold_terms_cover (const struct reservation *booked);

/* Adds the fees for cancelling now. False after refusing, as sold_terms_move. */
bool sold_terms_cancel (struct service_call *call, const struct reservation *booked, enum sold_terms_scope scope,
    bool waive, struct reserve_charge *charge);

/* Appends the cancellation steps, in no particular order, and returns the new count. */
size_t sold_terms_steps (
    struct service_call *call, const struct reservation *booked, struct reserve_step *steps, size_t count);

/* The deposit for the items in this shard, or for those of one provider if that is not NULL. */
uint64_t sold_terms_deposit (struct service_call *call, const struct reservation *booked, const struct id *provider);

/* Before the items enter these stages: charges the no-show fee of new no-shows, and drops that of former ones. */
void sold_terms_attend (struct service_call *call, struct reservation *booked, const uint64_t *stages, bool waive);

/* Lowers the provider's no-show fees by at most that much, in place. Returns by how much. */
uint64_t sold_terms_waive_no_show (
    struct service_call *call, struct reservation *booked, const struct id *provider, uint64_t most_minor);

/* Drops all no-show fees. */
void sold_terms_forget_no_shows (struct reservation *booked);

/* The part of the total that is not owed, because no-show fees have replaced it. */
uint64_t sold_terms_not_owed (struct service_call *call, const struct reservation *booked);

/* The same if no guest comes at all. */
uint64_t sold_terms_not_owed_if_absent (struct service_call *call, const struct reservation *booked);

/* Leaves only the terms of the offers that `picked` has. */
void sold_terms_pick (struct service_call *call, struct reservation *picked);

#endif
