#include "node/services/inventory/stock/taken.h"

struct taken_stocks taken_stocks (struct service_call *call, const struct offer_head *head)
{
    struct taken_stocks stocks = {.count = 1, .heads = {*head}};
    if (id_is_zero (&head->quota))
        return stocks;
    if (offer_head_load (call, &head->quota, &stocks.heads[1]))
        stocks.count++;
    else
        service_damage (call); /* offers are never deleted */
    return stocks;
}

const struct id *taken_by_both (const struct offer_head *a, const struct offer_head *b)
{
    if (taken_from (b, &a->offer))
        return &a->offer;
    return !id_is_zero (&a->quota) && taken_from (b, &a->quota) ? &a->quota : NULL;
}

uint8_t taken_state (struct service_call *call, const struct offer_head *head)
{
    if (head->state != OFFER_STATE_OPEN || id_is_zero (&head->quota))
        return head->state;
    return offer_head_of (call, &head->quota).state;
}

struct link_scan {
    struct service_call *call;
    struct quota_link *links;
};

static bool add_link (void *argument, struct bytes key, struct bytes value)
{
    struct link_scan *scan = argument;
    struct quota_link link = {.next = scan->links};
    (void) value;
    memcpy (link.offer.b, key.data + key.len - ID_SIZE, ID_SIZE);
    scan->links = service_clone (scan->call, &link, 1, 0, sizeof link);
    return true;
}

const struct quota_link *taken_quota_links (struct service_call *call, const struct id *provider)
{
    struct link_scan scan = {.call = call};
    struct key from = key_entity (TABLE_PROVIDER_OFFER, provider), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, add_link, &scan);
    for (struct quota_link **at = &scan.links; *at != NULL;) {
        (*at)->quota = offer_head_of (call, &(*at)->offer).quota;
        if (id_is_zero (&(*at)->quota))
            *at = (*at)->next;
        else
            at = &(*at)->next;
    }
    return scan.links;
}

bool taken_as_quota (const struct quota_link *links, const struct id *offer)
{
    while (links != NULL && !id_equal (&links->quota, offer))
        links = links->next;
    return links != NULL;
}
