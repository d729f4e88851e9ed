/* The shifts of a provider's till: the takings by clerk and payment method, and the cash that was counted.
 *
 * Module: node/services/billing/till, pure; internal to the services.
 *
 * Invariants
 *   1. Money counts once, in the shift that is open when it moves. A closed shift never changes.
 *   2. The desk has a payment from its authorisation on, which for a hold is before there is a receipt.
 */
#ifndef MAITRED_NODE_SERVICES_BILLING_TILL_TILL_H
#define MAITRED_NODE_SERVICES_BILLING_TILL_TILL_H

#include "node/services/base/service_call.h"
#include "node/services/base/amount.h"
#include "node/services/billing/billing.h"
#include "schemas/generated/till.h"

/* ---- till.c */

struct key till_open_key (const struct id *provider, struct bytes currency);

/* Counts a step that is done. A step that has a receipt already is a refund that has come back. */
void till_count_step (struct service_call *call, const struct payment *payment, const struct pay_step *step);

/* The payment is about to get that tender. */
void till_correct (struct service_call *call, const struct payment *payment, uint64_t tender, uint64_t amount_minor);

/* ---- till_calls.c */

service_apply till_close_apply;
service_apply till_list_read;

/* ---- till_recount.c */

service_recount till_recount;

#endif
