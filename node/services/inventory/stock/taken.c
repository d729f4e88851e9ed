#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/stock/calendar.h"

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

#define BATCH_OFFERS 256

struct batch {
    size_t count;
    struct id offers[BATCH_OFFERS];
};

static bool add_offer (void *argument, struct bytes key, struct bytes value)
{
    struct batch *batch = argument;
    (void) value;
    batch->count += key_read_id (key, 1 + ID_SIZE, &batch->offers[batch->count]);
    return batch->count < BATCH_OFFERS;
}

const struct quota_link *taken_quota_links (struct service_call *call, const struct id *provider)
{
    struct quota_link *links = NULL;
    struct key from = key_entity (TABLE_PROVIDER_OFFER, provider), to = from;
    key_after_prefix (&to);
    for (struct batch batch;;) {
        batch.count = 0;
        state_scan (call->state, key_of (&from), key_of (&to), false, add_offer, &batch);
        for (size_t i = 0; i < batch.count; i++) {
            const struct offer_head head = offer_head_of (call, &batch.offers[i]);
            if (!id_is_zero (&head.quota))
                links = service_clone (call, &(struct quota_link){links, head.offer, head.quota}, 1, 0, sizeof *links);
        }
        if (batch.count < BATCH_OFFERS)
            return links;
        from = key_pair (TABLE_PROVIDER_OFFER, provider, &batch.offers[BATCH_OFFERS - 1]);
        key_after_prefix (&from);
    }
}

bool taken_as_quota (const struct quota_link *links, const struct id *offer)
{
    while (links != NULL && !id_equal (&links->quota, offer))
        links = links->next;
    return links != NULL;
}

bool taken_same_buckets (const struct offer_head *a, const struct offer_head *b)
{
    return calendar_bucket_s (a) == calendar_bucket_s (b) && calendar_phase_s (a) == calendar_phase_s (b);
}

bool taken_is_hosted (const struct service_call *call, const struct offer_head *head, const struct offer_head *quota)
{
    return call->rules >= RULES_5 && (head->features & OFFER_HAS_UNITS) == 0 && head->kind != OFFER_KIND_DISH &&
           calendar_bucket_s (head) > 0 && taken_same_buckets (head, quota);
}

bool taken_without_units (struct service_call *call, const struct quota_link *links, const struct id *quota)
{
    for (; links != NULL; links = links->next) {
        if (!id_equal (&links->quota, quota))
            continue;
        const struct offer_head head = offer_head_of (call, &links->offer), host = offer_head_of (call, quota);
        if (!taken_is_hosted (call, &head, &host))
            return true;
    }
    return false;
}

struct offer_head taken_host (struct service_call *call, const struct offer_head *head)
{
    if (id_is_zero (&head->quota) || PLANTED (THING_QUOTA_TAKES_NO_UNIT))
        return *head;
    const struct offer_head quota = offer_head_of (call, &head->quota);
    return (quota.features & OFFER_HAS_UNITS) != 0 && taken_is_hosted (call, head, &quota) ? quota : *head;
}

struct id taken_host_of (struct service_call *call, const struct id *offer)
{
    const struct offer_head head = offer_head_of (call, offer);
    return taken_host (call, &head).offer;
}
