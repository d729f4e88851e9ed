/* A request for other dates: a reservation with `replaces`. Once approved, it lets that booking move to its items.
 *
 * Module: node/services/booking/reserve, pure; internal to the services.
 *
 * Invariants
 *   1. It is never confirmed. The move releases it in the customer's name, in each shard together with taking its items.
 *   2. Its approval lasts until the hold would have ended, also after that release: a move over several shards can fail
 *      and be tried again.
 *   3. TABLE_CHANGE_REQUEST lists it under its booking in each of its own shards. From cluster version 6 on, it also
 *      tells the booking's shard, which lists it too, and tells it when the customer cancels the booking.
 */
#ifndef MAITRED_NODE_SERVICES_BOOKING_RESERVE_RESERVE_CHANGE_REQUEST_H
#define MAITRED_NODE_SERVICES_BOOKING_RESERVE_RESERVE_CHANGE_REQUEST_H

#include "node/services/booking/reserve/reserve.h"

#define CHANGE_REQUESTS_ENDED_MAX 64 /* by one entry; older ones expire */

struct change_request_move {
    struct id whole, local; /* the booking, and its reservation in this shard */
    const struct reserve_item *items;
    size_t count;
    const struct id *customer; /* of a part that is new; otherwise NULL */
};

/* Runs the handler of the move, with the approval, the stock and the prices of a request that covers it. */
void reserve_change_request_run (
    struct service_call *call, const struct change_request_move *move, service_apply *handler);

/* The prepared move to which the request had lent its inventory is decided, or has been dropped. */
void reserve_change_request_settle (struct service_call *call, const struct id *request, bool is_moved);

/* Its customer has cancelled the booking: releases its requests in this shard. For a part, `booking` is its whole. */
void reserve_change_request_end_here (struct service_call *call, const struct id *booking, const struct id *customer);

/* The same in the booking's own shard, which also notifies the requests in others. Call it before the booking is
 * stored: a shard with a part of the booking hears through that part. */
void reserve_change_request_end_all (struct service_call *call, const struct reservation *booked);

#endif
