/* Order numbers, and the list of a kitchen's unfinished orders by the time at which they are due. */
#include "node/legacy/order/order.h"

#include "schemas/runtime/assert.h"

#define NUMBER_KEY_BYTES (1 + ID_SIZE + 4 + 4)
#define POSITION_BYTES (8 + ID_SIZE) /* due time and order: the end of a key, and the cursor of a page */

uint64_t order_due_time (const struct order *order)
{
    return order->has_promised_ms ? order->promised_ms : order->created_ms;
}

bool order_is_unfinished (const struct order *order)
{
    uint64_t state = order->state;
    return state == ORDER_STATE_PLACED || state == ORDER_STATE_ACCEPTED || state == ORDER_STATE_PREPARING ||
           state == ORDER_STATE_READY || state == ORDER_STATE_IN_TRANSIT;
}

static bool is_listed (const struct order *order)
{
    return order->has_number && order_is_unfinished (order);
}

static struct key open_key (const struct order *order)
{
    struct key key = key_entity (TABLE_ORDER_OPEN, &order->provider);
    key_u64 (&key, order_due_time (order));
    key_id (&key, &order->order);
    return key;
}

static struct key day_prefix (const struct id *provider, uint64_t day)
{
    struct key key = key_entity (TABLE_ORDER_NUMBER, provider);
    key_u32 (&key, (uint32_t) day);
    return key;
}

static struct key number_key (const struct id *provider, uint64_t day, uint64_t number)
{
    struct key key = day_prefix (provider, day);
    key_u32 (&key, (uint32_t) number);
    return key;
}

static bool visit_last_number (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    if (key.len == NUMBER_KEY_BYTES)
        *(uint64_t *) argument = bytes_get_u32 (key.data + NUMBER_KEY_BYTES - 4);
    return false;
}

void order_board_add (struct service_call *call, struct order *order, uint64_t day)
{
    if (call->rules < RULES_3)
        return;
    struct key from = day_prefix (&order->provider, day), to = from;
    uint64_t last = 0;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), true, visit_last_number, &last);
    order->has_number = order->has_day = true;
    order->number = last + 1;
    order->day = day;
    struct key number = number_key (&order->provider, day, order->number), open = open_key (order);
    state_put (call->state, key_of (&number), id_bytes (&order->order));
    service_mark (call, &open);
}

void order_board_follow (struct service_call *call, const struct order *before, const struct order *after)
{
    if (!is_listed (before) || (is_listed (after) && order_due_time (before) == order_due_time (after)))
        return;
    struct key old = open_key (before), new = open_key (after);
    service_remove (call, &old);
    if (is_listed (after))
        service_mark (call, &new);
}

void order_board_recount (struct recount *recount, const struct order *order)
{
    struct key number = number_key (&order->provider, order->day, order->number), open = open_key (order);
    if (order->has_number)
        recount_index_value (recount, &number, id_bytes (&order->order));
    if (is_listed (order))
        recount_index (recount, &open);
}

/* ---- order.Find */

/* ---- order.ListDue */

struct positions {
    uint8_t (*at)[POSITION_BYTES];
    size_t count, max;
    bool damaged;
};
