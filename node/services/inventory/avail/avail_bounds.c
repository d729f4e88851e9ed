#include "node/services/inventory/avail/avail_bounds.h"

#include "node/services/catalog/catalog.h"
#include "node/services/inventory/avail/avail_option.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/pricing/pricing_guests.h"

#define HOUR_S UINT64_C (3600)
#define PAGE_S (COUNTER_PAGE_BUCKETS * HOUR_S)

struct range avail_bounds_pages (const struct offer_head *head, uint64_t counter_page)
{
    if (!zone_on_clock (calendar_bucket_s (head)))
        return (struct range){counter_page, counter_page + 1};
    uint64_t begin_s = calendar_start_s (head, counter_page * COUNTER_PAGE_BUCKETS);
    uint64_t end_s = calendar_start_s (head, (counter_page + 1) * COUNTER_PAGE_BUCKETS);
    return (struct range){amount_less (begin_s, ZONE_DAY_S) / PAGE_S, (end_s + ZONE_DAY_S) / PAGE_S + 1};
}

/* False near a change of the clocks, where a booking's hours do not follow from its start and length. */
static bool slots_of_hours (
    struct service_call *call, const struct offer_head *head, uint64_t page, struct range *slots)
{
    struct provider provider;
    if (page < 2 || !catalog_provider_load (call, &head->provider, &provider))
        return false;
    const struct time_zone *zone = provider.has_zone ? &provider.zone : NULL;
    int64_t local_s = (int64_t) (page * PAGE_S), offset_s = zone_offset (zone, local_s);
    for (uint64_t i = 0, at_s = (uint64_t) (local_s - offset_s); i < COUNTER_PAGE_BUCKETS; i++, at_s += HOUR_S)
        slots[i] = (struct range){calendar_slot_at (head, at_s), calendar_slot_at (head, at_s + HOUR_S - 1) + 1};
    return zone_offset (zone, local_s - offset_s - ZONE_DAY_S - 2 * (int64_t) HOUR_S) == offset_s &&
           zone_offset (zone, local_s - offset_s + (int64_t) (PAGE_S + 2 * HOUR_S)) == offset_s;
}

void avail_bounds_read (struct service_call *call, const struct offer_head *head, uint64_t page,
    struct avail_bound bounds[COUNTER_PAGE_BUCKETS])
{
    struct range buckets[COUNTER_PAGE_BUCKETS];
    struct offer offer = {0};
    struct price_list prices;
    for (uint64_t i = 0, night = page * COUNTER_PAGE_BUCKETS; i < COUNTER_PAGE_BUCKETS; i++, night++) {
        buckets[i] = (struct range){night, night + 1};
        bounds[i] = (struct avail_bound){.left = UINT64_MAX};
    }
    if (zone_on_clock (calendar_bucket_s (head)) && !slots_of_hours (call, head, page, buckets))
        return;
    uint64_t first = buckets[0].begin, count = buckets[COUNTER_PAGE_BUCKETS - 1].end - first;
    uint32_t *left = memset (service_alloc (call, count * sizeof *left), UINT8_MAX, count * sizeof *left);
    /* A table's turn time may be shorter than the search, and parties at joined tables may make room: avail_option_make. */
    for (uint64_t done = 0; head->kind != OFFER_KIND_TABLE && done < count; done += COUNTER_RUN_BUCKETS_MAX)
        avail_limit_by_counter (
            call, head, first + done, amount_min (count - done, COUNTER_RUN_BUCKETS_MAX), left + done);
    if ((head->features & OFFER_HAS_PRICING) != 0 && !catalog_offer_load (call, &head->offer, &offer))
        service_damage (call);
    price_list_open (call, head, &prices);
    for (size_t i = 0; i < COUNTER_PAGE_BUCKETS && !call->damaged; i++) {
        bounds[i] = (struct avail_bound){.price_minor = UINT64_MAX};
        for (uint64_t bucket = buckets[i].begin; bucket < buckets[i].end; bucket++) {
            bounds[i].price_minor =
                amount_min (bounds[i].price_minor, pricing_guests_least (&offer, price_list_at (&prices, bucket)));
            bounds[i].left = amount_max (bounds[i].left, left[bucket - first]);
        }
    }
}
