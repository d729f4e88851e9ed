#include "node/services/ordering/order/order_lookup.h"

struct batch {
    struct id *ids;
    size_t count, count_max;
};

struct key order_lookup_key (const struct id *provider, uint64_t time_ms)
{
    struct key key = key_entity (TABLE_ORDER_TIME, provider);
    key_u64 (&key, time_ms);
    return key;
}

static struct key row_of (const struct order *order)
{
    struct key key = order_lookup_key (&order->provider, order->created_ms);
    key_id (&key, &order->order);
    return key;
}

static bool batch_visit (void *argument, struct bytes key, struct bytes value)
{
    struct batch *batch = argument;
    (void) value;
    batch->count += key_read_id (key, 1, &batch->ids[batch->count]);
    return batch->count < batch->count_max;
}

static struct batch batch_read (struct service_call *call, const struct id *position, size_t count_max)
{
    struct batch batch = {.ids = service_alloc (call, count_max * sizeof *batch.ids), .count_max = count_max};
    struct key from = key_entity (TABLE_ORDER, position), to = key_table (TABLE_ORDER);
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, batch_visit, &batch);
    return batch;
}

/* False when the backfill is complete. */
static bool load_position (struct state *state, struct id *position)
{
    struct key key = key_table (TABLE_ORDER_BACKFILL);
    struct bytes stored;
    return state_get (state, key_of (&key), &stored) && key_read_id (stored, 0, position);
}

void order_lookup_backfill (struct service_call *call)
{
    struct key key = key_table (TABLE_ORDER_BACKFILL);
    struct id position;
    if (!load_position (call->state, &position))
        return;
    struct batch batch = batch_read (call, &position, ORDER_LOOKUP_BACKFILL_ROWS + 1);
    for (size_t i = 0; i < batch.count && i < ORDER_LOOKUP_BACKFILL_ROWS; i++) {
        size_t mark = call->arena->used;
        struct order order;
        if (!order_load (call, &batch.ids[i], &order)) {
            service_damage (call);
            return;
        }
        struct key row = row_of (&order);
        if (!order.has_day)
            service_mark (call, &row);
        call->arena->used = mark;
    }
    if (batch.count == batch.count_max)
        state_put (call->state, key_of (&key), id_bytes (&batch.ids[ORDER_LOOKUP_BACKFILL_ROWS]));
    else
        service_remove (call, &key);
}

bool order_lookup_is_complete (struct state *state)
{
    struct id position;
    return !load_position (state, &position);
}

void order_lookup_recount (struct service_call *call, const struct order *order, struct recount *recount)
{
    struct key key = row_of (order);
    struct id position;
    bool waits = load_position (call->state, &position) && id_compare (&order->order, &position) >= 0;
    if (!order->has_day && !waits)
        recount_index (recount, &key);
}

/* ---- what was sold */
