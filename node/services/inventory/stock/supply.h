/* How many rooms an offer had on nights that are past, so that later changes leave their report as it is.
 *
 * Module: node/services/inventory/stock, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_STOCK_SUPPLY_H
#define MAITRED_NODE_SERVICES_STOCK_SUPPLY_H

#include "node/services/inventory/stock/offer.h"

struct supply {
    uint32_t capacity; /* the offer's default */
    uint32_t blocked;  /* by portals whose blocks have been dropped since */
    bool closed;
};

/* Before an offer is stored with that head. */
void supply_keep (struct service_call *call, const struct offer_head *changed);

/* A portal's block of one room is dropped for these nights, because they are past. */
void supply_keep_block (struct service_call *call, const struct id *offer, uint64_t first, uint64_t end);

/* From this day on the offer is not for sale, unless supply_on knows an earlier one; UINT32_MAX if it is for sale. */
uint32_t supply_closed_day (struct service_call *call, const struct offer_head *head);

struct supply supply_on (struct service_call *call, const struct offer_head *head, uint32_t closed_day, uint64_t day);

#endif
