/* Lists a bill that the desk has lowered among its provider's changes (base/changes).
 *
 * Module: node/services/billing/settlement, pure; internal to the services. */
#ifndef MAITRED_NODE_SERVICES_BILLING_SETTLEMENT_AUDIT_H
#define MAITRED_NODE_SERVICES_BILLING_SETTLEMENT_AUDIT_H

#include "node/services/billing/folio/folio.h"

void audit_change (struct service_call *call, struct folio_booking before, struct folio_booking after);
/* For a reservation that is made at an agreed price. */
void audit_new_booking (struct service_call *call, struct folio_booking booking);

/* Differs if anything that the reservation costs does. */
uint64_t audit_print (struct service_call *call, const struct reservation *reservation);

#endif
