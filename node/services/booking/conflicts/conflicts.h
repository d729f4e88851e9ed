/* Lists where the load (inventory/units/load.h) exceeds its limit, with the names of the things and bookings.
 *
 * Module: booking/conflicts, pure; internal to the services. */
#ifndef MAITRED_NODE_SERVICES_BOOKING_CONFLICTS_CONFLICTS_H
#define MAITRED_NODE_SERVICES_BOOKING_CONFLICTS_CONFLICTS_H

#include "node/services/base/service_call.h"

service_apply conflicts_read;

/* The number of the provider's coming conflicts. */
uint64_t conflicts_count (struct service_call *call, const struct id *provider);

#endif
