/* Who waits for a counter, as far as stock has to know: reserve/waiting.c asks them. */
#include "node/services/inventory/stock/counter.h"

#include "node/services/base/rows.h"
#include "schemas/generated/reserve.h"
#include "schemas/runtime/assert.h"

static bool stop_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    *(bool *) argument = true;
    return false;
}

bool counter_is_waited_for (struct service_call *call, const struct id *offer)
{
    struct key from = key_entity (TABLE_COUNTER_WAITING, offer), to = from;
    bool waits = false;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, stop_visit, &waits);
    return waits;
}

void counter_freed (struct service_call *call, const struct id *offer)
{
    if (!counter_is_waited_for (call, offer))
        return;
    if (PLANTED (WAITING_NOT_TOLD))
        return;
    struct key key = key_entity (TABLE_COUNTER_FREED, offer);
    service_mark (call, &key);
    call->has_room = true;
}

/* Moves *offer to the first id from it on, or after it, that follows the prefix in a key. */
static bool seek_offer (struct service_call *call, struct key prefix, bool after, struct id *offer)
{
    struct key from = prefix, to = prefix, found = {.len = 0};
    key_id (&from, offer);
    if (after)
        key_after_prefix (&from);
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, rows_take_key, &found);
    return key_read_id (key_of (&found), prefix.len, offer);
}

/* Both lists are sorted by offer, so each skips what the other lacks. */
bool counter_next_offer (struct service_call *call, const struct id *provider, enum table table, struct id *offer)
{
    for (bool after = true; seek_offer (call, key_table (table), after, offer); after = false) {
        const struct id listed = *offer;
        if (!seek_offer (call, key_entity (TABLE_PROVIDER_OFFER, provider), false, offer))
            return false;
        if (id_equal (offer, &listed))
            return true;
    }
    return false;
}

void counter_freed_provider (struct service_call *call, const struct id *provider)
{
    if (call->freed != NULL) {
        call->freed->begin_s = 0;
        call->freed->end_s = UINT64_MAX;
    }
    for (struct id offer = {{0}}; counter_next_offer (call, provider, TABLE_COUNTER_WAITING, &offer);)
        counter_freed (call, &offer);
}

struct waiting_visit {
    struct id *ids;
    size_t count;
};

static bool id_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    struct waiting_visit *visit = argument;
    if (!key_read_id (key, 1 + ID_SIZE + 8, &visit->ids[visit->count]))
        return false;
    return ++visit->count < COUNTER_WAITING_MAX;
}

size_t counter_waiting_list (struct service_call *call, const struct id *offer, struct id **ids)
{
    struct key from = key_entity (TABLE_COUNTER_WAITING, offer), to = from;
    struct waiting_visit visit = {.ids = service_alloc (call, COUNTER_WAITING_MAX * sizeof *visit.ids)};
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, id_visit, &visit);
    *ids = visit.ids;
    return visit.count;
}

/* ---- what they want: u32 first, count and quantity of each item, so that whoever looks need not read the reservations */

#define WANTED_BYTES 12

struct bytes counter_waiting_wants (
    struct service_call *call, const struct reservation *waiting, const struct id *counter)
{
    uint8_t *packed = service_alloc (call, waiting->items_count * WANTED_BYTES + 1), *out = packed;
    for (size_t i = 0; i < waiting->items_count; i++) {
        const struct reserve_item *item = &waiting->items[i];
        if (!id_equal (&item->offer, counter))
            continue;
        bytes_put_u32 (out, (uint32_t) item->first);
        bytes_put_u32 (out + 4, item->has_count ? (uint32_t) item->count : 1);
        bytes_put_u32 (out + 8, item->has_quantity ? (uint32_t) item->quantity : 1);
        out += WANTED_BYTES;
    }
    return bytes_of (packed, (size_t) (out - packed));
}

struct units_visit {
    uint64_t first, count;
    uint32_t *units;
};

static bool units_visit (void *argument, struct bytes key, struct bytes value)
{
    const struct units_visit *visit = argument;
    (void) key;
    for (size_t i = 0; i + WANTED_BYTES <= value.len; i += WANTED_BYTES) {
        uint64_t from = bytes_get_u32 (value.data + i), end = from + bytes_get_u32 (value.data + i + 4);
        for (uint64_t at = from > visit->first ? from : visit->first; at < end && at < visit->first + visit->count;
             at++)
            visit->units[at - visit->first] += bytes_get_u32 (value.data + i + 8);
    }
    return true;
}

void counter_waiting_units (
    struct service_call *call, const struct id *offer, uint64_t first, uint64_t count, uint32_t *units)
{
    struct key from = key_entity (TABLE_COUNTER_WAITING, offer), to = from;
    struct units_visit visit = {first, count, units};
    memset (units, 0, count * sizeof *units);
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, units_visit, &visit);
}
