/* Loading a reservation, and converting one that cluster version 1, 2 or 3 stored.
 *
 * Module: node/services/booking/stay, pure; internal to the services. Results live in the call's arena.
 *
 * Invariants
 *   1. No other file reads `terms`, `sold_terms`, `move_fees` or `change_fees`.
 *   2. Converting changes no amount and no deadline, and writes nothing. The next change stores the new form.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_STAY_UPGRADE_H
#define MAITRED_NODE_SERVICES_STAY_STAY_UPGRADE_H

#include "node/services/booking/stay/stay.h"

bool reserve_load (struct service_call *call, const struct id *id, struct reservation *reservation);

/* Does nothing to a reservation that is in the present form. */
void stay_upgrade (struct service_call *call, struct reservation *reservation);

/* Drops the fees from cluster version 3 for nights that are booked again, once the guest owes as much for these: after a
 * check-in, or by their terms. `cancelled` is NULL, or has the stays that have just been charged for cancelling. */

void stay_upgrade_drop_used (struct service_call *call, const struct stay_list *cancelled, struct reservation *booked);

/* Writes the record without a new version or an event. */
void reserve_put (struct service_call *call, const struct reservation *reservation);

#endif
