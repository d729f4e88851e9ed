/* Closures: a provider closes offers for a period, and gives up their bookings without a fee.
 *
 * Module: node/services/booking/closure, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_BOOKING_CLOSURE_CLOSURE_H
#define MAITRED_NODE_SERVICES_BOOKING_CLOSURE_CLOSURE_H

#include "node/services/base/service_call.h"

/* catalog.Close, and as a read catalog.PreviewClose. */
service_apply closure_close;

/* With `units` or `move`, rows are longer, and the reply must still fit a record of outcomes. */
#define CLOSURE_LONG_ROWS_MAX 180

#endif
