/* What the search index knows about one offer.
 *
 * Module: node/services/inventory/avail, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_AVAIL_AVAIL_BOUNDS_H
#define MAITRED_NODE_SERVICES_AVAIL_AVAIL_BOUNDS_H

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/counter.h"
#include "node/services/inventory/stock/schedule.h"

#define AVAIL_SEARCHED_TEXTS(offer, provider)                                                                          \
    {                                                                                                                  \
        (offer)->name, (provider)->name, (provider)->address, (offer)->description, (provider)->description            \
    }

/* Of a night, or of each slot that overlaps an hour of the provider's clock: it costs no less, and has no more left. */
struct avail_bound {
    uint64_t price_minor, left;
};

void avail_bounds_read (struct service_call *call, const struct offer_head *head, uint64_t page,
    struct avail_bound bounds[COUNTER_PAGE_BUCKETS]);

/* The pages that depend on this page of the offer's counter, in any time zone. */
struct range avail_bounds_pages (const struct offer_head *head, uint64_t counter_page);

#endif
