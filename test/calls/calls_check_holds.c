/* Invariant 20 of calls.h: a hold ends with the first of its hours or slots, in whichever shard that is. */
#include "node/services/inventory/stock/calendar.h"
#include "node/services/rules.h"
#include "test/calls/calls.h"

static void check_items (
    struct calls_world *world, const struct reservation *held, const struct reserve_item *items, size_t count)
{
    for (const struct reserve_item *item = items; item < items + count; item++) {
        struct offer_head head;
        offer_head_make (calls_load (world, TABLE_OFFER, &item->offer), &head);
        if (head.bucket_kind == BUCKET_KIND_NIGHT || calendar_bucket_s (&head) == 0)
            continue;
        const uint64_t end_ms = calendar_start_s (&head, item->first + (item->has_count ? item->count : 1)) * 1000;
        if (end_ms > world->now_ms && held->hold_expires_ms > end_ms)
            calls_fail ("a hold outlasts one of its items", &held->reservation);
    }
}

void calls_check_holds (struct calls_world *world, const struct calls_change *change)
{
    if (world->first_rules < RULES_6 || change->key.data[0] != TABLE_RESERVATION || change->after.data == NULL)
        return;
    const struct reservation *before = calls_decode (world, &reservation_type, change->before),
                             *after = calls_decode (world, &reservation_type, change->after);
    if (after->state != RESERVE_STATE_HELD || after->has_whole ||
        (before != NULL && before->hold_expires_ms == after->hold_expires_ms))
        return;
    check_items (world, after, after->items, after->items_count);
    for (size_t i = 0; i < after->parts_count; i++)
        check_items (world, after, after->parts[i].items, after->parts[i].items_count);
}
