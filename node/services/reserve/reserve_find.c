/* What a desk asks its list for: who comes, stays or leaves on a day, and whom a word means. */
#include "node/services/reserve/reserve_find.h"

#include "node/services/contact/contact_find.h"
#include "node/services/stock/calendar.h"
#include "schemas/runtime/assert.h"

void reserve_find_open (
    struct service_call *call, const struct reserve_list_request *request, struct reserve_find *find)
{
    *find = (struct reserve_find){.request = request};
    if (!request->has_guests)
        return;
    struct key key = key_entity (TABLE_PROVIDER, &request->provider);
    if (request->has_provider && service_load (call, &key, &provider_type, &find->provider) && find->provider.has_zone)
        find->zone = &find->provider.zone;
    find->day = request->has_day ? request->day : zone_day (find->zone, (int64_t) (call->time_ms / 1000));
}

/* The days on which an item begins and ends; false for what has no date, and for an item of another shard, whose
 * offer is not known here. */
static bool days_of (struct service_call *call, const struct reserve_find *find, const struct reserve_item *item,
    uint64_t *first, uint64_t *last)
{
    struct offer_head head;
    *first = item->first;
    *last = item->first + reserve_item_count (item);
    if (!service_is_local (call, &item->offer))
        return false;
    if (!offer_head_load (call, &item->offer, &head)) {
        service_damage (call); /* offers are never deleted */
        return false;
    }
    uint32_t bucket_s = calendar_bucket_s (&head);
    if (zone_on_clock (bucket_s)) {
        *first = zone_day (find->zone, (int64_t) (*first * bucket_s));
        *last = zone_day (find->zone, (int64_t) (*last * bucket_s) - 1);
    }
    return bucket_s > 0;
}

static bool is_guest (struct service_call *call, const struct reserve_find *find, const struct reservation *row)
{
    for (size_t i = 0; i < row->items_count; i++) {
        uint64_t first, last, day = find->day;
        if (!days_of (call, find, &row->items[i], &first, &last))
            continue;
        bool fits = find->request->guests == RESERVE_GUESTS_ARRIVING  ? first == day
                    : find->request->guests == RESERVE_GUESTS_STAYING ? first < day && day < last
                                                                      : last == day && first < day;
        if (fits)
            return true;
    }
    return false;
}

bool reserve_find_fits (struct service_call *call, const struct reserve_find *find, const struct reservation *row)
{
    const struct reserve_list_request *request = find->request;
    if (request->has_find && !contact_find_matches (call, row, request->find))
        return false;
    return !request->has_guests || (row->state == RESERVE_STATE_CONFIRMED && is_guest (call, find, row));
}
