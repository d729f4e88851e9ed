/* Limits on what costs the caller nothing: holds, places in waiting lists, and bookings without an account.
 *
 * Module: node/services/booking/reserve, pure; internal to the services.
 *
 * Invariants
 *   1. Storing a reservation updates its rows in TABLE_CUSTOMER_HOLD and TABLE_GUEST_ITEM.
 *      A reservation that was last stored before that has no rows.
 *   2. Anybody can make any number of guest keys, so no limit for guests depends on the key.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_LIMIT_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_LIMIT_H

#include "node/services/booking/reserve/reserve.h"

/* A default of an offer's policy; schemas/catalog.cddl. */
#define RESERVE_GUEST_UNITS_DEFAULT 30

/* False after refusing (GUEST_LIMIT) a basket that is too much for a caller without an account. `old` is the reservation
 * whose items it replaces, or NULL. */
bool reserve_guest_may_take (
    struct service_call *call, const struct reserve_basket *basket, const struct reservation *old);

/* The same for joining the waiting list, which takes nothing of the guests' share yet. */
bool reserve_guest_may_wait (struct service_call *call, const struct reserve_basket *basket);

/* Whether the limits let a waiting customer have a place now; refuses nothing. Items that wait in another shard have no
 * stage here, and count as a new booking. Precondition: the items are within their offers' ranges. */
bool reserve_guest_fits (struct service_call *call, const struct reservation *waiting);

/* True for a guest's reservation with an offer that sets guest_percent. */
bool reserve_guest_has_share (struct service_call *call, const struct reservation *reservation);

/* Updates the rows of a reservation that is about to be stored: all of them, and those in TABLE_GUEST_ITEM. */
void reserve_limit_index (struct service_call *call, const struct reservation *reservation);
void reserve_guest_index (struct service_call *call, const struct reservation *reservation);

/* Names the rows that the reservation may have, in the same way. */
void reserve_limit_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount);
void reserve_guest_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount);

#endif
