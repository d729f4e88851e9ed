#include "node/services/inventory/stock/calendar.h"

#include <stdio.h>

#include "node/services/base/rights.h"
#include "node/services/inventory/stock/days.h"
#include "schemas/formats/date.h"
#include "schemas/runtime/assert.h"

uint64_t calendar_bucket (struct service_call *call, const struct offer_head *head, uint64_t time_ms)
{
    maitre_assert (calendar_bucket_s (head) > 0);
    if (calendar_bucket_s (head) < ZONE_DAY_S)
        return calendar_slot_at (head, time_ms / 1000);
    size_t mark = call->arena->used;
    uint64_t day = zone_day (days_zone (call, &head->provider), (int64_t) (time_ms / 1000));
    call->arena->used = mark;
    return day;
}

/* Offers of the first release do not say: they have numbers of their own when all of them was past at the last change. */
static bool sells_past (struct service_call *call, const struct offer *offer)
{
    struct offer_head head;
    if (offer->has_policy && offer->policy.has_sell_past)
        return offer->policy.sell_past;
    offer_head_make (offer, &head);
    return head.last < calendar_bucket (call, &head, offer->updated_ms);
}

/* Whether the stored offer sells its past to customers. */
static bool offer_sells_past (struct service_call *call, const struct offer_head *head)
{
    size_t mark = call->arena->used;
    struct offer offer;
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* a head stands for an offer */
        return false;
    }
    bool sells = sells_past (call, &offer);
    maitre_assert (mark <= call->arena->used);
    call->arena->used = mark;
    return sells;
}

bool calendar_has_past (struct service_call *call, const struct offer_head *head)
{
    return calendar_bucket_s (head) > 0 && !offer_sells_past (call, head);
}

uint64_t calendar_first_open (struct service_call *call, const struct offer_head *head, uint64_t from)
{
    uint32_t bucket_s = calendar_bucket_s (head);
    if (bucket_s == 0)
        return from;
    /* No calendar is two days ahead of UTC's: most bookings need not look at the provider. */
    uint64_t ahead = call->time_ms / 1000 / bucket_s + (bucket_s == ZONE_DAY_S ? 2 : 0);
    if (from >= ahead)
        return from;
    uint64_t now = calendar_bucket (call, head, call->time_ms);
    bool open = from >= now || (rights_of (call, &head->provider) & (RIGHT_FOR_OTHERS | RIGHT_APPROVE)) != 0 ||
                offer_sells_past (call, head);
    return open ? from : now;
}

void calendar_keep_past (struct service_call *call, struct offer *offer, const struct offer *present)
{
    struct offer_head head;
    if (offer->has_policy && offer->policy.has_sell_past)
        return;
    offer_head_make (offer, &head);
    if (calendar_bucket_s (&head) == 0)
        return;
    if (head.last >= calendar_bucket (call, &head, call->time_ms))
        return;
    bool sells = present == NULL || sells_past (call, present);
    offer->has_policy = true;
    offer->policy.has_sell_past = true;
    offer->policy.sell_past = sells;
}

const char *calendar_day_text (uint64_t day, char out[CALENDAR_DAY_TEXT_SIZE])
{
    unsigned year = (unsigned) (1970 + day / 366), month = 1;
    while (year < 9999 && (uint64_t) date_days ((int) year + 1, 1, 1) <= day)
        year++;
    while (month < 12 && (uint64_t) date_days ((int) year, month + 1, 1) <= day)
        month++;
    (void) snprintf (out, CALENDAR_DAY_TEXT_SIZE, "%04u-%02u-%02u", year, month,
        (unsigned) (day + 1 - (uint64_t) date_days ((int) year, month, 1)));
    return out;
}
