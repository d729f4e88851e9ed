/* What a customer's groups decide about a sale: the rate plan, and the number of coming bookings.
 *
 * Module: node/services/booking/reserve, pure; internal to the services. How far ahead they book is in restriction.h.
 */
#ifndef MAITRED_NODE_SERVICES_BOOKING_RESERVE_SALE_GROUP_H
#define MAITRED_NODE_SERVICES_BOOKING_RESERVE_SALE_GROUP_H

#include "node/services/booking/reserve/sale.h"

bool sale_group_allows (struct service_call *call, const struct sale *sale);

/* Refuses, with NOT_IN_GROUP or USER_LIMIT, a sale that is not allowed. */
void sale_group_refuse (struct service_call *call, const struct sale *sale, struct refusal refusal);

#endif
