/* The index of the orders from before cluster version 3, and what invoices and reports need of an order.
 *
 * Module: node/services/ordering/order, pure; internal to the services.
 *
 * Newer orders have a business day and a number, and are found by their day in TABLE_ORDER_NUMBER. The older ones are
 * indexed by the time at which they were placed.
 *
 * Invariant: an order without a business day has exactly one row in TABLE_ORDER_TIME, unless it is at or behind the
 * position in TABLE_ORDER_BACKFILL. No other order has one.
 */
#ifndef MAITRED_NODE_SERVICES_ORDER_ORDER_LOOKUP_H
#define MAITRED_NODE_SERVICES_ORDER_ORDER_LOOKUP_H

#include "node/services/billing/folio/folio.h"
#include "node/services/ordering/order/order.h"

#define ORDER_LOOKUP_BACKFILL_ROWS 500 /* orders that one entry indexes */

/* The prefix of the provider's rows for that time. The order's id follows it. */
struct key order_lookup_key (const struct id *provider, uint64_t time_ms);

/* The orders' part of an index_reservations entry. */
void order_lookup_backfill (struct service_call *call);

bool order_lookup_is_complete (struct state *state);

void order_lookup_recount (struct service_call *call, const struct order *order, struct recount *recount);

#endif
