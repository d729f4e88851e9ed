/* What follows when a booking changes or money moves: the journal, the bills, the invoices and the receipts.
 *
 * Module: node/services/billing/invoice, pure; internal to the services. It is the only way from a booking to its money.
 */
#ifndef MAITRED_NODE_SERVICES_INVOICE_SETTLEMENT_H
#define MAITRED_NODE_SERVICES_INVOICE_SETTLEMENT_H

#include "node/services/billing/folio/folio.h"

/* After a booking has been stored again. */
void settlement_follow (struct service_call *call, struct folio_booking before, struct folio_booking after);

/* Records a capture or refund that is done, or a refund that has come back: that one has its refund receipt already. The
 * stored payment does not show it yet. Returns the number of its receipt; 0 for a payment without a provider. */
uint64_t settlement_money_moved (struct service_call *call, const struct payment *payment, const struct pay_step *step);

/* Counts a voluntary refund in the payment's bill, so that the amount is not due again. A negative amount takes one back.
 * The caller stores the payment, and then calls goodwill_follow. False on corruption. */
bool settlement_give (struct service_call *call, struct payment *payment, int64_t amount_minor);

/* Begins a voluntary refund, and stores the payment. False on corruption. */
bool settlement_refund (struct service_call *call, struct payment *payment, uint64_t amount_minor);

#endif
