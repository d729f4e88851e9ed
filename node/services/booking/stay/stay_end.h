/* How stays end without being used: cancellations, withdrawals and no-shows, and the ways back from them.
 *
 * Module: node/services/booking/stay, pure; internal to the services. The invariants of stay_change.h hold here too.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_STAY_END_H
#define MAITRED_NODE_SERVICES_STAY_STAY_END_H

#include "node/services/booking/stay/stay.h"

struct stay_fees {
    bool waived;      /* the request says so */
    bool withdrawal;  /* one of several providers acts for itself, so only a no-show costs a fee */
    bool usual_terms; /* the desk moves the guest, and does not ease the terms */
};

/* Refuses (WINDOW) a customer who gives up something that only the desk may. */
void stay_refuse_closed (struct service_call *call, const struct id *offer, uint64_t bucket);

/* Charges `after` for cancelling the items of `mine`. False after refusing: WINDOW, NOT_YOURS. */
bool stay_cancel (
    struct service_call *call, const struct reservation *mine, struct stay_fees fees, struct reservation *after);

/* The whole reservation says that its part has been charged so much in all. Adds what is missing. */
void stay_cancel_part (struct service_call *call, struct reservation *part, uint64_t charged_minor);

/* Takes a cancellation back. */
void stay_reinstate (struct service_call *call, struct reservation *booked, bool keeps_no_shows);

/* Makes a cancelled part what a move in one shard would have left: confirmed, with its fees and commitments and no items. */
void stay_vacate (struct service_call *call, struct reservation *part);

/* Turns the posted charges of providers that have no item in `after` into fees. */
void stay_keep_charges (struct service_call *call, const struct reservation *before, struct reservation *after);

/* Removes the stays and commitments of a provider that has withdrawn the items of `mine`. */
void stay_withdraw (struct service_call *call, const struct reservation *mine, struct reservation *rest);

/* A stay has one no-show fee. False after refusing (PARTLY_ABSENT) stages that make only some of it a no-show. */
bool stay_may_attend (struct service_call *call, const struct reservation *booked, const uint64_t *stages);

/* Before the items enter these stages: charges the fee of new no-shows, and drops that of former ones. */
void stay_attend (struct service_call *call, struct reservation *booked, const uint64_t *stages, bool waive);

/* Lowers the provider's fees by at most that much: for a no-show, a cancellation, and changes. Returns by how much. */
uint64_t stay_waive (
    struct service_call *call, struct reservation *booked, const struct id *provider, uint64_t most_minor);

/* From each step's time on, cancelling costs that much more. A step without a fee ends the customer's right to cancel. */
#define STAY_STEPS_MAX RESERVATION_PART_LATE_COUNT_MAX
size_t stay_steps (struct service_call *call, const struct reservation *booked, struct reserve_late *steps);

/* The deposit of one provider, or with NULL of all in this shard. */
uint64_t stay_deposits (struct service_call *call, const struct reservation *booked, const struct id *provider);

#endif
