#include "node/services/inventory/stock/counter.h"

#include "node/services/base/amount.h"
#include "node/services/base/feed/events_add.h"
#include "node/services/inventory/stock/calendar.h"

void counter_publish (
    struct service_call *call, const struct offer_head *head, bool sold, uint32_t first, uint32_t last)
{
    struct freed_offers *freed = call->freed;
    struct feed_event event = {.kind = sold ? FEED_KIND_SOLD : FEED_KIND_STOCK,
        .entity = head->offer,
        .has_first = true,
        .first = first,
        .has_last = true,
        .last = last};
    if (sold || !PLANTED (FEED_FREED_UNHEARD))
        events_note (call, &event, &head->provider);
    if (!sold && freed != NULL) {
        freed->begin_s = amount_min (calendar_start_s (head, first), freed->end_s > 0 ? freed->begin_s : UINT64_MAX);
        freed->end_s = amount_max (calendar_start_s (head, last + UINT64_C (1)), freed->end_s);
    }
    if (sold || freed == NULL || head->bucket_kind != BUCKET_KIND_NIGHT)
        return;
    for (size_t i = 0; i < freed->count; i++)
        if (id_equal (&freed->offers[i], &head->offer))
            return;
    if (freed->count < sizeof freed->offers / sizeof *freed->offers)
        freed->offers[freed->count++] = head->offer;
}
