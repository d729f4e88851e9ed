/* The rolling sale window of an offer: customers can book today and the days after it, offer.sale_days in all.
 *
 * Module: node/services/inventory/stock, pure; internal to the services. The window follows from log time and the provider's time
 * zone, so nothing has to move it. It does not bind the provider's own staff, and it never extends the offer's range.
 */
#ifndef MAITRED_NODE_SERVICES_STOCK_SALE_WINDOW_H
#define MAITRED_NODE_SERVICES_STOCK_SALE_WINDOW_H

#include "node/services/inventory/stock/offer.h"

#define SALE_WINDOW_ENDLESS UINT64_MAX

/* The first bucket that is not on sale to the caller yet, at least 1. It reads no row for an offer without a window. */
uint64_t sale_window_end (struct service_call *call, const struct offer_head *head);

/* The lower of `end` and the offer's own: for a search over several offers. */
uint64_t sale_window_narrow (struct service_call *call, const struct offer_head *head, uint64_t end);

#endif
