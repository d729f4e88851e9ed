/* What of a customer's reservations is still to come, for the limits that the past must not count against.
 *
 * Module: node/services/inventory/stock, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_STOCK_USAGE_H
#define MAITRED_NODE_SERVICES_INVENTORY_STOCK_USAGE_H

#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/reserve.h"

struct usage {
    struct id customer, counter;
    uint64_t past_units, coming_units; /* of the counter, over all buckets */
    uint64_t bookings;                 /* usage_bookings, over all reservations */
    uint64_t falls_ms;                 /* when time next lowers these numbers; UINT64_MAX: never */
    bool is_partial;                   /* only the newest SERVICE_PAGE_SCANNED_MAX reservations were read */
};

struct usage usage_of (struct service_call *call, const struct id *customer, const struct offer_head *counter);

/* The units of the items that have not ended, in the provider's offers with OFFER_LIMITS_BOOKINGS. */
uint64_t usage_bookings (struct service_call *call, const struct id *provider, const struct reservation *reservation);

#endif
