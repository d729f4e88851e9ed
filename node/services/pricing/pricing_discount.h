/* A promotion's discount, shared out over the lines and nights that it reduces.
 *
 * Module: node/services/pricing, pure; internal to the services.
 *
 * Invariants
 *   1. Only nights within the promotion's days have a share.
 *   2. When a fixed amount is shared out again, past nights keep their share, as long as the others can take the rest.
 */
#ifndef MAITRED_NODE_SERVICES_PRICING_PRICING_DISCOUNT_H
#define MAITRED_NODE_SERVICES_PRICING_PRICING_DISCOUNT_H

#include "node/services/pricing/pricing.h"

#define PRICING_FULL_RATE UINT64_C (1000000000)

/* The part of each item's room price that a discount may take, of PRICING_FULL_RATE. It is shared out in proportion to that. */
struct pricing_discount_limits {
    uint64_t rates[RESERVATION_ITEMS_COUNT_MAX];
};

/* Adds the discount lines and each other line's share, and sets result->promotion. False if the lines are too many. */
bool pricing_discount_add (struct service_call *call, const struct pricing_input *input, struct pricing_result *result);

/* Takes so much off a fixed discount. The reservation has the lines and the total that were priced from `input`. */
void pricing_discount_lower (struct service_call *call, const struct pricing_input *input, uint64_t by_minor,
    const struct pricing_discount_limits *limits, struct reservation *priced);

/* Nights of a line that have the same share of its discount, and what they cost together after it. */
struct pricing_run_price {
    uint64_t first, end, net_minor;
};

/* The run that has this night of the line. */
struct pricing_run_price pricing_discount_run (const struct promotion_use *promotion, const struct offer_head *head,
    const struct reserve_line *line, uint64_t night);

#endif
