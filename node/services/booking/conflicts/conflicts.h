/* Finds real things that are given out twice, from the bookings and the set-up alone. It shares no logic with a sale.
 *
 * Module: booking/conflicts, pure; internal to the services. */
#ifndef MAITRED_NODE_SERVICES_BOOKING_CONFLICTS_CONFLICTS_H
#define MAITRED_NODE_SERVICES_BOOKING_CONFLICTS_CONFLICTS_H

#include "node/services/base/service_call.h"

service_apply conflicts_read;

/* The number of the provider's coming conflicts. */
uint64_t conflicts_count (struct service_call *call, const struct id *provider);

#endif
