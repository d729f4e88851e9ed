/* Fees that turn out not to be owed, and sums that stay owed when a provider's items go.
 *
 * Module: node/services/reserve, pure; internal to the services. Ownership: results live in the call's arena. No function
 * writes to an array that the reservation shares with a copy of it.
 *
 * Invariants
 *   1. A fee falls only by a waiver, by reinstating, or once the guest has checked in for the nights that it was charged for.
 *      A customer cannot cancel after that, so none of this makes cancelling cheaper.
 *   2. A share of the fee and its `waived_minor` add up to all that was charged. Shards exchange that sum and the waived
 *      amount, which both only grow, so their messages may arrive late or twice.
 *   3. Shortening or cancelling a no-show leaves the sum owed as it is, unless the fee is waived.
 *   4. A posted charge stays owed until it is voided, or waived as part of a fee.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_CHANGE_FEE_H
#define MAITRED_NODE_SERVICES_RESERVE_CHANGE_FEE_H

#include "node/services/reserve/reserve.h"

/* ---- waiving: change_fee_waive.c */

/* Lowers the share that goes to a provider or part by at most that much. Returns by how much. */
uint64_t change_fee_waive (
    struct service_call *call, struct reservation *booked, const struct id *to, uint64_t most_minor);

/* What has been waived of one share, or of all if `to` is NULL. */
uint64_t change_fee_waived (const struct reservation *booked, const struct id *to);

/* A part in another shard has waived this much in all. Stores the whole reservation if that is news to it. */
void change_fee_follow_part (
    struct service_call *call, const struct id *whole, const struct id *part, uint64_t waived_minor);

/* ---- moves and cancellations: change_fee.c */

/* Removes from a move's policy fees those of providers who lose nothing by it: they keep the same nights for no less money,
 * and cancelling costs no less. `moved` has its new items, but not yet the prices of `bill` or these fees. */
void change_fee_spare (struct service_call *call, const struct reservation *old, const struct reservation *moved,
    const struct reserve_bill *bill, struct reserve_charge *charge);

/* After a move has been priced and charged: tops up the fees (invariants 3 and 4), and records what they are for. */
void change_fee_move (struct service_call *call, const struct reservation *old, struct reservation *moved, bool waive);

/* Tops up the fees for cancelling the items of `mine`. `after` is cancelled, or has lost those items. */
void change_fee_cancel (
    struct service_call *call, const struct reservation *mine, struct reservation *after, bool waive);

/* Drops the fees for nights that a guest who has checked in has after all, except for what these now cost less. */
void change_fee_drop_used (struct service_call *call, struct reservation *booked);

/* The sum of the provider's posted charges. */
uint64_t change_fee_charges (struct service_call *call, const struct reservation *booked, const struct id *provider);

#endif
