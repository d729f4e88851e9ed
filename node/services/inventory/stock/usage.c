#include "node/services/inventory/stock/usage.h"

#include "node/services/base/item.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/schedule.h"
#include "node/services/inventory/stock/taken.h"
#include "schemas/generated/txn.h"

struct sum {
    struct usage usage;
    const struct offer_head *counter;
    uint64_t now; /* the counter's first bucket that is not past */
};

uint64_t usage_bookings (struct service_call *call, const struct id *provider, const struct reservation *reservation)
{
    uint64_t bookings = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        struct offer_head head;
        if (offer_head_load (call, &item->offer, &head) && (head.features & OFFER_LIMITS_BOOKINGS) != 0 &&
            id_equal (&head.provider, provider) &&
            item->first + reserve_item_taken (reservation, item) >
                amount_max (item->first, calendar_bucket (call, &head, call->time_ms)))
            bookings += reserve_item_quantity (item);
    }
    return bookings;
}

/* Units count bucket by bucket, and a booking until its end. */
static void note_fall (struct service_call *call, struct sum *sum, const struct offer_head *head, struct range buckets)
{
    const bool counts_units = sum->counter->customer_limit > 0 && taken_from (head, &sum->counter->offer);
    if (calendar_bucket_s (head) == 0 || !id_equal (&head->provider, &sum->counter->provider) ||
        (!counts_units && (head->features & OFFER_LIMITS_BOOKINGS) == 0))
        return;
    buckets.begin = amount_max (buckets.begin, calendar_bucket (call, head, call->time_ms));
    if (buckets.begin >= buckets.end)
        return;
    buckets.end = counts_units ? buckets.begin + 1 : buckets.end;
    const struct time_zone *zone = head->bucket_kind == BUCKET_KIND_NIGHT ? days_zone (call, &head->provider) : NULL;
    sum->usage.falls_ms = amount_min (
        sum->usage.falls_ms, amount_max (schedule_seconds (head, zone, buckets).end * 1000, call->time_ms + 1000));
}

static enum service_row add_reservation (struct service_call *call, void *argument, const struct id *id)
{
    struct sum *sum = argument;
    struct key key = key_entity (TABLE_RESERVATION, id);
    struct reservation row;
    if (!service_load (call, &key, &reservation_type, &row) || row.state > RESERVE_STATE_CONFIRMED)
        return SERVICE_ROW_SKIPPED;
    sum->usage.bookings += usage_bookings (call, &sum->counter->provider, &row);
    for (size_t i = 0; i < row.items_count; i++) {
        const struct reserve_item *item = &row.items[i];
        struct offer_head head = offer_head_of (call, &item->offer);
        note_fall (call, sum, &head, (struct range){item->first, item->first + reserve_item_taken (&row, item)});
        if (!taken_from (&head, &sum->counter->offer))
            continue;
        uint64_t taken = reserve_item_taken (&row, item),
                 past = amount_min (taken, amount_less (sum->now, item->first));
        sum->usage.past_units += past * reserve_item_quantity (item);
        sum->usage.coming_units += (taken - past) * reserve_item_quantity (item);
    }
    return SERVICE_ROW_SKIPPED;
}

static enum service_row add_prepared (struct service_call *call, void *argument, const struct id *id)
{
    struct sum *sum = argument;
    struct key key = key_entity (TABLE_PREPARED, id);
    struct txn_prepared row;
    if (service_load (call, &key, &txn_prepared_type, &row) && id_equal (&row.part.customer, &sum->usage.customer))
        sum->usage.bookings += usage_bookings (call, &sum->counter->provider, &row.part);
    return SERVICE_ROW_SKIPPED;
}

struct usage usage_of (struct service_call *call, const struct id *customer, const struct offer_head *counter)
{
    if (call->usage != NULL && id_equal (&call->usage->customer, customer) &&
        id_equal (&call->usage->counter, &counter->offer))
        return *call->usage;
    const struct service_page page = {.limit = 1};
    size_t mark = call->arena->used;
    struct key own = key_entity (TABLE_CUSTOMER_RESERVATION, customer), prepared = key_table (TABLE_PREPARED);
    struct sum sum = {.usage = {.customer = *customer, .counter = counter->offer, .falls_ms = UINT64_MAX},
        .counter = counter,
        .now = calendar_has_past (call, counter) ? calendar_bucket (call, counter, call->time_ms) : 0};
    sum.usage.is_partial = service_list (call, &page, &own, true, add_reservation, &sum).len > 0;
    (void) service_list (call, &page, &prepared, false, add_prepared, &sum);
    call->arena->used = mark;
    if (call->usage != NULL)
        *call->usage = sum.usage;
    return sum.usage;
}
