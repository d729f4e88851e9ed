/* The fee for a change, measured from what the guest is committed to and never from the previous items.
 *
 * Module: node/services/booking/stay, pure; internal to that folder.
 *
 * Before a change, the booking's rooms raise the commitments of their nights until those add up to what cancelling costs.
 * The fee is then a function of the commitments and of the new rooms (night.h). Upgrades, detours and nights that come
 * back therefore need no rule of their own.
 *
 * Invariants
 *   1. Only the desk lowers a commitment.
 *   2. Commitments are stored only for nights on which they say more than the booking's own terms.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_COMMITMENT_H
#define MAITRED_NODE_SERVICES_STAY_COMMITMENT_H

#include "node/services/booking/stay/stay.h"

enum commitment_waiver {
    COMMITMENT_WAIVES_NOTHING,
    COMMITMENT_WAIVES_CHANGE, /* this change costs nothing */
    COMMITMENT_WAIVES_ALL,    /* and the fees for earlier ones have been waived */
};

/* A change at one provider. */
struct commitment_change {
    const struct stay_list *before, *after;
    struct id provider;
    bool by_desk;
    enum commitment_waiver waiver;
    /* Results */
    struct fee_rates fees;             /* negative where nights have come back */
    uint64_t covered_minor[STAYS_MAX]; /* cancelling each of the new stays costs at least this */
    uint64_t listed_minor[STAYS_MAX];  /* the part of that on rooms whose price is not agreed */
    uint64_t discount_minor;           /* by which a discount has lowered all fees for changes */
};

/* Replaces the provider's commitments in the reservation. False if they are too many. */
bool commitment_follow (struct commitment_change *change, struct reservation *reservation);

#endif
