#include "node/services/inventory/stock/supply.h"

#include "node/services/inventory/stock/calendar.h"

/* What was true before the first change of a day: capacity u32, closed day u32. The row of an offer's first day is empty,
 * so that imported history has the capacity with which that day ended. */
#define ROW_BYTES 8

static struct key day_key (enum table table, const struct id *offer, uint64_t day)
{
    struct key key = key_entity (table, offer);
    key_u32 (&key, (uint32_t) day);
    return key;
}

uint32_t supply_closed_day (struct service_call *call, const struct offer_head *head)
{
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer offer = {0};
    if (head->state != OFFER_STATE_CLOSED && (head->features & OFFER_IS_ARCHIVED) == 0)
        return UINT32_MAX;
    if (!service_load (call, &key, &offer_type, &offer))
        service_damage (call); /* a head stands for an offer */
    call->arena->used = mark;
    return (uint32_t) calendar_bucket (call, head, offer.updated_ms);
}

void supply_keep (struct service_call *call, const struct offer_head *changed)
{
    struct offer_head old;
    uint8_t row[ROW_BYTES] = {0};
    if (changed->bucket_kind != BUCKET_KIND_NIGHT || PLANTED (LAW_10_PAST_CAPACITY_CHANGES))
        return;
    bool is_new = !offer_head_load (call, &changed->offer, &old) || old.bucket_kind != BUCKET_KIND_NIGHT;
    if (!is_new) {
        uint32_t closed_day = supply_closed_day (call, &old);
        if (old.capacity == changed->capacity && closed_day == UINT32_MAX)
            return;
        bytes_put_u32 (row, old.capacity);
        bytes_put_u32 (row + 4, closed_day);
    }
    struct key key = day_key (TABLE_OFFER_SUPPLY, &changed->offer, calendar_bucket (call, changed, call->time_ms));
    if (!service_exists (call, &key))
        state_put (call->state, key_of (&key), bytes_of (row, is_new ? 0 : sizeof row));
}

static uint32_t blocked_on (struct service_call *call, const struct key *key)
{
    struct bytes stored;
    return state_get (call->state, key_of (key), &stored) && stored.len == 4 ? bytes_get_u32 (stored.data) : 0;
}

void supply_keep_block (struct service_call *call, const struct id *offer, uint64_t first, uint64_t end)
{
    for (uint64_t day = first; day < end; day++) {
        struct key key = day_key (TABLE_PAST_BLOCKS, offer, day);
        uint8_t row[4];
        bytes_put_u32 (row, blocked_on (call, &key) + 1);
        state_put (call->state, key_of (&key), bytes_of (row, sizeof row));
    }
}

static bool take_row (void *argument, struct bytes key, struct bytes value)
{
    uint32_t *fields = argument;
    (void) key;
    for (size_t i = 0; i < 2 && value.len == ROW_BYTES; i++)
        fields[i] = bytes_get_u32 (value.data + 4 * i);
    return value.len == 0;
}

struct supply supply_on (struct service_call *call, const struct offer_head *head, uint32_t closed_day, uint64_t day)
{
    struct key from = day_key (TABLE_OFFER_SUPPLY, &head->offer, day + 1),
               to = key_entity (TABLE_OFFER_SUPPLY, &head->offer);
    struct key blocks = day_key (TABLE_PAST_BLOCKS, &head->offer, day);
    uint32_t fields[] = {head->capacity, closed_day};
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, take_row, fields);
    return (struct supply){.capacity = fields[0], .blocked = blocked_on (call, &blocks), .closed = day >= fields[1]};
}
