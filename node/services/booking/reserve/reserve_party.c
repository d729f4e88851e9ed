/* Which items are one party's, and from when on it can arrive. */
#include "node/services/booking/reserve/reserve.h"

#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/calendar.h"

#define CHECK_IN_AHEAD_S ZONE_DAY_S /* who comes early, and what is let for less than a night */

bool reserve_is_early (
    struct service_call *call, const struct reserve_item *item, const struct offer_head *head, enum reserve_stage stage)
{
    uint32_t bucket_s = calendar_bucket_s (head);
    if (bucket_s == 0)
        return false;
    /* A party that was seated early may also leave before its time begins. */
    bool may_be_early =
        stage == RESERVE_STAGE_CHECKED_IN || (stage == RESERVE_STAGE_COMPLETED && seating_is_table (head));
    uint32_t ahead = bucket_s < ZONE_DAY_S && may_be_early ? CHECK_IN_AHEAD_S / bucket_s : 0;
    return item->first > calendar_bucket (call, head, call->time_ms) + ahead;
}

/* The item's beginning and end in seconds. Nights count in the provider's calendar, which is near enough to tell
 * whether an hour lies within a stay. */
static bool span_of (struct service_call *call, const struct reserve_item *item, struct offer_head *head,
    uint64_t *begin_s, uint64_t *end_s)
{
    if (!offer_head_load (call, &item->offer, head))
        return false;
    *begin_s = calendar_start_s (head, item->first);
    *end_s = calendar_start_s (head, item->first + reserve_item_count (item));
    return calendar_bucket_s (head) > 0;
}

bool reserve_continues_stay (
    struct service_call *call, const struct reservation *booked, size_t i, enum reserve_stage stage)
{
    struct offer_head own, head;
    uint64_t arrival_s, begin_s, end_s;
    if (!span_of (call, &booked->items[i], &own, &arrival_s, &end_s))
        return false;
    for (bool earlier = true; earlier;) {
        earlier = false;
        for (size_t k = 0; k < booked->items_count; k++) {
            if (!span_of (call, &booked->items[k], &head, &begin_s, &end_s) ||
                !id_equal (&head.provider, &own.provider) || begin_s >= arrival_s || end_s < arrival_s)
                continue;
            if (!reserve_is_early (call, &booked->items[k], &head, stage))
                return true;
            arrival_s = begin_s;
            earlier = true;
        }
    }
    return false;
}

/* The order in which items get their rooms: units_follow.c. */
static bool precedes (const struct reserve_item *items, size_t a, size_t b)
{
    return items[a].first != items[b].first ? items[a].first < items[b].first
                                            : reserve_item_number (items, a) < reserve_item_number (items, b);
}

/* Whether item b takes over a room of item a. The rooms that end on a day pass in order to those that begin on it. */
static bool takes_over (const struct reservation *booked, size_t a, size_t b)
{
    const struct reserve_item *items = booked->items;
    uint64_t ended = 0, begun = 0;
    if (!id_equal (&items[a].offer, &items[b].offer) || reserve_item_end (&items[a]) != items[b].first)
        return false;
    for (size_t k = 0; k < booked->items_count; k++) {
        uint64_t rooms = id_equal (&items[k].offer, &items[a].offer) ? reserve_item_quantity (&items[k]) : 0;
        ended += reserve_item_end (&items[k]) == items[b].first && precedes (items, k, a) ? rooms : 0;
        begun += items[k].first == items[b].first && precedes (items, k, b) ? rooms : 0;
    }
    return ended < begun + reserve_item_quantity (&items[b]) && begun < ended + reserve_item_quantity (&items[a]);
}

uint32_t reserve_party_of (struct service_call *call, const struct reservation *booked, size_t i)
{
    const struct offer_head own = offer_head_of (call, &booked->items[i].offer);
    uint32_t party = UINT32_C (1) << i;
    for (size_t k = 0; seating_is_table (&own) && k < booked->items_count; k++) {
        struct offer_head head = offer_head_of (call, &booked->items[k].offer);
        party |= (uint32_t) (seating_is_table (&head) && id_equal (&head.provider, &own.provider)) << k;
    }
    for (uint32_t seen = 0; seen != party;) {
        size_t next = (size_t) __builtin_ctz (party & ~seen);
        seen |= UINT32_C (1) << next;
        for (size_t k = 0; k < booked->items_count; k++)
            party |= (uint32_t) (takes_over (booked, next, k) || takes_over (booked, k, next)) << k;
    }
    return party;
}
