/* Once cancelling is late under the terms of a policy, only the desk makes the nights that a booking keeps cheaper.
 * Items with cancellation steps pay a share of the step instead (sold_terms.h).
 *
 * Module: node/services/reserve, pure; internal to the services. Ownership: everything is borrowed.
 */
#ifndef MAITRED_LEGACY_RESERVE_LATE_PRICE_H
#define MAITRED_LEGACY_RESERVE_LATE_PRICE_H

#include "node/legacy/pricing/pricing.h"

/* `input` and `result` are the pricing of a move of `old`, which is confirmed. False after refusing (WINDOW). */
bool late_price_check (struct service_call *call, const struct reservation *old, const struct pricing_input *input,
    const struct pricing_result *result);

#endif
