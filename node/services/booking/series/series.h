/* Series: bookings that repeat weekly at one local time.
 *
 * Module: node/services/booking/series, pure; internal to the services.
 *
 * Invariants
 *   1. No rule of a booking is defined here. Each date runs the handler of reserve.Create, Move or Cancel in one draft.
 *   2. A write changes all dates that are not skipped, or none. Its quote is the same handler, run as a read.
 */
#ifndef MAITRED_NODE_SERVICES_BOOKING_SERIES_SERIES_H
#define MAITRED_NODE_SERVICES_BOOKING_SERIES_SERIES_H

#include "node/services/base/service_call.h"

service_apply series_create;
service_apply series_change;
service_apply series_get_read;

#endif
