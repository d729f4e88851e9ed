/* The goodwill lines of a booking's journal. The receipts decide which lines goodwill is for, and so its VAT rates. When
 * that changes, the difference is posted, and earlier days stay as they were.
 *
 * Module: node/services/billing/invoice, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_INVOICE_GOODWILL_H
#define MAITRED_NODE_SERVICES_INVOICE_GOODWILL_H

#include "node/services/base/service_call.h"

/* After the booking's bills and payments have been stored. `actor` is NULL if the cluster acts by itself. */
void goodwill_follow (struct service_call *call, const struct id *about, const struct id *actor);

#endif
