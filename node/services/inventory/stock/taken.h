/* The counted resources that a sale takes: the offer's own stock, and its quota.
 *
 * Module: node/services/inventory/stock, pure; internal to the services. Ownership: plain values.
 *
 * A quota is one level deep: what draws on an offer does not draw on that offer's quota.
 */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_STOCK_TAKEN_H
#define MAITRED_NODE_SERVICES_INVENTORY_STOCK_TAKEN_H

#include "node/services/inventory/stock/offer.h"

#define TAKEN_STOCKS_MAX 2

struct taken_stocks {
    size_t count;
    struct offer_head heads[TAKEN_STOCKS_MAX]; /* the offer's own comes first */
};

struct taken_stocks taken_stocks (struct service_call *call, const struct offer_head *head);

/* Whether a sale of the offer takes from that stock. */
static inline bool taken_from (const struct offer_head *head, const struct id *stock)
{
    return id_equal (&head->offer, stock) || id_equal (&head->quota, stock);
}

/* The stock that two different offers both take from, or NULL. */
const struct id *taken_by_both (const struct offer_head *a, const struct offer_head *b);

/* The state of the first of the stocks that is not open; otherwise OFFER_STATE_OPEN. */
uint8_t taken_state (struct service_call *call, const struct offer_head *head);

/* Those of a provider's offers that have a quota. The list is in the arena. */
struct quota_link {
    struct quota_link *next;
    struct id offer, quota;
};

const struct quota_link *taken_quota_links (struct service_call *call, const struct id *provider);

/* Whether one of these offers has that one as its quota. */
bool taken_as_quota (const struct quota_link *links, const struct id *offer);

#endif
