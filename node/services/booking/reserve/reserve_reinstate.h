/* Taking a cancellation back, for a booking and for each of its parts in other shards.
 *
 * Module: node/services/booking/reserve, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_REINSTATE_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_REINSTATE_H

#include "node/services/booking/reserve/reserve.h"

/* Checks that the caller could book the cancelled items of this shard anew, and plans their units. NULL after refusing. */
struct reserve_basket *reserve_reinstate_open (
    struct service_call *call, const struct reservation *cancelled, struct counter_plan *plan);

/* Does the work of reserve.Reinstate, and leaves the answer to the caller. With `stages`, the items get these instead
 * of being expected again. False after refusing. */
bool reserve_reinstate (struct service_call *call, struct reservation *booked, uint64_t *stages);

#endif
