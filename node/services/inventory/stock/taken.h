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

/* Whether the two have the same nights, hours or slots. */
bool taken_same_buckets (const struct offer_head *a, const struct offer_head *b);

/* Whether a sale of the offer would get a named unit of this quota, if that had some. */
bool taken_is_hosted (const struct service_call *call, const struct offer_head *head, const struct offer_head *quota);

/* Whether one of these offers draws on the quota without getting its named units. */
bool taken_without_units (struct service_call *call, const struct quota_link *links, const struct id *quota);

/* The offer whose named units a sale gets: its own, or else those of its quota. */
struct offer_head taken_host (struct service_call *call, const struct offer_head *head);
struct id taken_host_of (struct service_call *call, const struct id *offer);

/* ---- taken_loose.c */

#define TAKEN_LINE_MAX 8

/* The offer, its quota, the quota of that, and so on, while they have dates. Of a circle, only the offer. */
size_t taken_line (struct service_call *call, const struct offer_head *head, struct offer_head line[TAKEN_LINE_MAX]);

/* The offers that are linked to one with OFFER_HAS_LOOSE_QUOTA; otherwise NULL. `plan` counts as sold, unless it is NULL. */
struct counter_plan;
struct taken_family;
const struct taken_family *taken_family_open (
    struct service_call *call, const struct offer_head *head, const struct counter_plan *plan);

/* The nights that portals have blocked in the offers that draw on this one. */
uint32_t taken_family_blocked (const struct taken_family *family, uint64_t night);

/* What all its quotas leave of one of the offer's buckets. Negative if too much is sold. */
int64_t taken_family_left (const struct taken_family *family, uint64_t bucket);

/* Counts a portal's guest against the offer's quota, or with -1 no longer, although the offer has no place for them. */
void taken_claim (struct service_call *call, const struct id *offer, uint64_t night, int sign);

#endif
