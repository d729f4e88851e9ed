/* Order numbers, and the list of a kitchen's unfinished orders by the time at which they are due. */
#include "node/services/ordering/order/order.h"

#include "schemas/runtime/assert.h"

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

static bool count_down (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    return --*(uint64_t *) argument > 0;
}

bool order_board_is_full (const struct service_call *call, const struct provider *provider, uint64_t due_ms)
{
    if (!provider->menu.has_orders_per_quarter)
        return false;
    uint64_t left = provider->menu.orders_per_quarter, first_ms = due_ms - due_ms % ORDER_QUARTER_MS;
    struct key from = key_entity (TABLE_ORDER_OPEN, &provider->provider), to = from;
    key_u64 (&from, first_ms);
    key_u64 (&to, first_ms + ORDER_QUARTER_MS);
    state_scan (call->state, key_of (&from), key_of (&to), false, count_down, &left);
    return left == 0;
}

void order_board_add (struct service_call *call, struct order *order, uint64_t day)
{
    order->has_number = order->has_day = true;
    order->number = service_last_number (call, day_prefix (&order->provider, day)) + 1;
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

void order_find_read (struct service_call *call)
{
    const struct order_find_request *request = call->request;
    uint64_t day = request->has_day ? request->day : dish_today (call, &request->provider);
    struct key key = number_key (&request->provider, day, request->number);
    struct order_get_reply reply;
    struct bytes stored;
    struct id id;
    bool found = state_get (call->state, key_of (&key), &stored);
    if (found && (!key_read_id (stored, 0, &id) || !order_load (call, &id, &reply.order))) {
        service_damage (call);
        return;
    }
    unsigned parts = found ? order_parts (call, &reply.order) : 0;
    if (!found || !order_visible (parts, &reply.order)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_ORDER",
            "there is no order of yours with this number on that day; check the number and the day", "number");
        return;
    }
    order_show (call, &reply.order, parts);
    order_add_allergens (call, &reply.order);
    order_show_due (call, &reply.order);
    service_reply_ok (call, &order_get_reply_type, &reply);
}

/* ---- order.ListDue */

struct positions {
    uint8_t (*at)[POSITION_BYTES];
    size_t count, max;
    bool damaged;
};

static bool visit_open (void *argument, struct bytes key, struct bytes value)
{
    struct positions *found = argument;
    (void) value;
    found->damaged = key.len != 1 + ID_SIZE + POSITION_BYTES;
    if (!found->damaged)
        memcpy (found->at[found->count++], key.data + 1 + ID_SIZE, POSITION_BYTES);
    return !found->damaged && found->count < found->max;
}

/* The provider's rows from the cursor on. */
static void gather (struct service_call *call, const struct id *provider, struct bytes cursor, struct positions *found)
{
    struct key from = key_entity (TABLE_ORDER_OPEN, provider), to = from;
    key_after_prefix (&to);
    if (cursor.len == POSITION_BYTES)
        key_bytes (&from, cursor);
    found->at = service_alloc (call, found->max * sizeof *found->at);
    state_scan (call->state, key_of (&from), key_of (&to), false, visit_open, found);
    if (found->damaged)
        service_damage (call);
}

/* False if the page is full, so that this order belongs to the next one. */
static bool list_order (
    struct service_call *call, struct service_page *page, const struct id *id, struct order_list_due_reply *reply)
{
    const struct order_list_due_request *request = call->request;
    struct order *order = &reply->orders[reply->orders_count];
    size_t mark = call->arena->used;
    if (!order_load (call, id, order)) {
        service_damage (call);
        return false;
    }
    unsigned parts = order_parts (call, order);
    if ((request->has_day && order->day != request->day) || (request->has_state && order->state != request->state) ||
        !order_visible (parts, order)) {
        call->arena->used = mark;
        return true;
    }
    order_show (call, order, parts);
    order_add_allergens (call, order);
    order_show_due (call, order);
    if (!service_page_room (page, reply->orders_count, call->arena->used - mark))
        return false;
    reply->orders_count++;
    return true;
}

void order_list_due_read (struct service_call *call)
{
    const struct order_list_due_request *request = call->request;
    struct service_page page;
    if ((rights_of (call, &request->provider) & (RIGHT_ORDERS | RIGHT_DELIVER)) == 0) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's members and operators may list its orders; name a provider of yours", "provider");
        return;
    }
    if (!service_page_open (call, &page))
        return;
    /* One row more than is looked at, which begins the next page. */
    struct positions found = {.max = PAGE_SIZE_MAX + 1};
    gather (call, &request->provider, page.cursor, &found);
    struct order_list_due_reply reply = {.orders = service_alloc (call, (page.limit + 1) * sizeof *reply.orders)};
    size_t next = 0;
    for (; next < found.count && next < PAGE_SIZE_MAX; next++) {
        struct id id;
        memcpy (id.b, found.at[next] + 8, ID_SIZE);
        if (!list_order (call, &page, &id, &reply))
            break;
    }
    reply.has_page_token = next < found.count;
    if (reply.has_page_token)
        reply.page_token = service_page_token (call, &page, bytes_of (found.at[next], POSITION_BYTES));
    service_reply_ok (call, &order_list_due_reply_type, &reply);
}
