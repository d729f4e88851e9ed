/* A booking as the desk corrects it. A provider that has left keeps its fees and charges.
 *
 * Module: node/services/booking/charge, pure; internal to that folder. */
#ifndef MAITRED_NODE_SERVICES_BOOKING_CHARGE_CHARGE_DESK_H
#define MAITRED_NODE_SERVICES_BOOKING_CHARGE_CHARGE_DESK_H

#include "node/services/booking/reserve/reserve_parts.h"

struct charge_desk {
    struct reservation booked;
    struct id providers[RESERVE_PAYEES_MAX]; /* for which the caller is the desk */
    size_t count;
    bool has_left; /* they have a fee in the booking, but the caller can no longer read it */
};

/* `provider` may be NULL. Returns NULL after refusing a caller who has no part in the booking. */
struct charge_desk *charge_desk_open (struct service_call *call, const struct id *id, const struct id *provider);
/* Also answers the call. */
void charge_desk_store (struct service_call *call, struct charge_desk *desk);

#endif
