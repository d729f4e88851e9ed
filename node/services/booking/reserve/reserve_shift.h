/* Moves a reservation in time without selling it again: prices, terms and locked units go with it.
 *
 * Module: node/services/booking/reserve, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_BOOKING_RESERVE_RESERVE_SHIFT_H
#define MAITRED_NODE_SERVICES_BOOKING_RESERVE_RESERVE_SHIFT_H

#include "node/services/booking/reserve/reserve.h"

/* Shifts the provider's hours and slots by whole buckets, or refuses. It writes before it knows, so the call is a draft. */
void reserve_shift (struct service_call *draft, const struct id *reservation, const struct id *provider, int64_t by_s);

#endif
