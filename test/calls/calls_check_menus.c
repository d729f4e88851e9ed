/* The invariants of calls.h about menus, and requests that put dishes and orders for later to use. */
#include "schemas/generated/menu.h"
#include "test/calls/calls.h"

/* ---- requests */

static void shape_offer (struct calls_world *world, struct put_offer_request *put)
{
    if (put->kind != OFFER_KIND_DISH && put->kind != OFFER_KIND_QUOTA) {
        put->has_dish = false;
    } else if (!put->has_version && calls_chance (world, 60)) {
        put->has_bucket_kind = true;
        put->bucket_kind = BUCKET_KIND_POOL;
        put->first_bucket = put->last_bucket = 0;
        put->has_slot_minutes = put->has_prices = false;
        put->capacity = calls_chance (world, 50) ? UNIT_COUNT_MAX : put->capacity;
    }
}

static void shape_order (struct calls_world *world, struct order_place_request *place)
{
    bool delivered =
        place->has_handover ? place->handover == HANDOVER_DELIVERY : place->has_address || place->has_postcode;
    place->has_address = delivered;
    place->address = BYTES_LITERAL ("1 High Street");
    place->has_postcode = place->has_postcode && delivered;
    place->has_table = !delivered && (place->has_handover ? place->handover == HANDOVER_TABLE : place->has_table);
    place->table = BYTES_LITERAL ("5");
    for (size_t i = 0; i < place->lines_count; i++) {
        const struct offer *offer = calls_load (world, TABLE_OFFER, &place->lines[i].offer);
        if (offer != NULL && offer->first_bucket == offer->last_bucket)
            place->lines[i].has_bucket = false;
    }
}

/* A line's fields of cluster version 3 are ignored in requests, and would only get it refused before that version. */
static void shape_lines (struct order_line *lines, size_t count)
{
    for (size_t i = 0; i < count; i++)
        lines[i].has_allergens = lines[i].has_allergens_incomplete = lines[i].has_stock_day = lines[i].has_quota_day =
            false;
}

void calls_shape_menus (struct calls_world *world, const struct method *method, void *request)
{
    if (!calls_name_in (
            method->name, "catalog.PutOffer catalog.PatchOffer order.Place order.Change menu.SetStock menu.Get") ||
        calls_chance (world, 10))
        return;
    if (method->number == METHOD_NUMBER_CATALOG_PUT_OFFER) {
        shape_offer (world, request);
    } else if (method->number == METHOD_NUMBER_CATALOG_PATCH_OFFER) {
        struct patch_offer_request *patch = request;
        const struct offer *offer = calls_load (world, TABLE_OFFER, &patch->offer);
        patch->has_dish = patch->has_dish && offer != NULL && offer->kind == OFFER_KIND_DISH;
    } else if (method->number == METHOD_NUMBER_ORDER_PLACE) {
        struct order_place_request *place = request;
        shape_order (world, place);
        shape_lines (place->lines, place->lines_count);
    } else if (method->number == METHOD_NUMBER_ORDER_CHANGE) {
        struct order_change_request *change = request;
        shape_lines (change->lines, change->lines_count);
    } else if (method->number == METHOD_NUMBER_MENU_SET_STOCK) {
        struct menu_set_stock_request *set = request;
        set->has_portions = set->stock != MENU_STOCK_UNLIMITED;
        set->portions = 1 + calls_below (world, 8);
    } else {
        struct menu_get_request *get = request;
        get->has_day = get->has_day && !get->has_wanted_ms;
    }
}

/* ---- what an entry changed */

static void check_day (struct calls_world *world, const struct calls_change *change)
{
    struct id id;
    uint64_t before = change->before.data != NULL ? bytes_get_u64 (change->before.data) : 0;
    if (change->after.data == NULL || bytes_get_u64 (change->after.data) <= before ||
        !key_read_id (change->key, 1, &id))
        return;
    const struct offer *offer = calls_load (world, TABLE_OFFER, &id);
    if (!offer->dish.has_daily_stock || bytes_get_u64 (change->after.data) > offer->dish.daily_stock)
        calls_fail ("a day has sold more than its stock", &id);
}

static void check_new_line (struct calls_world *world, const struct order *order, const struct order_line *line)
{
    const struct offer *offer = calls_load (world, TABLE_OFFER, &line->offer);
    const struct dish *dish = &offer->dish;
    bool limited = offer->kind == OFFER_KIND_DISH || offer->kind == OFFER_KIND_QUOTA;
    if (limited && dish->has_sold_out_day && dish->sold_out_day == order->day)
        calls_fail ("a dish was ordered for the day on which it is sold out", &order->order);
    if (line->has_stock_day != (limited && dish->has_daily_stock) ||
        (line->has_stock_day && line->stock_day != order->day))
        calls_fail ("an order does not take the stock of its day", &order->order);
    if ((line->allergens & dish->allergens) != dish->allergens)
        calls_fail ("an order lacks an allergen of its dish", &order->order);
    if (!dish->has_allergens && line->has_allergens && !line->allergens_incomplete)
        calls_fail ("an order claims to know allergens that its dish does not state", &order->order);
}

static void check_order (struct calls_world *world, const struct calls_change *change)
{
    const struct order *before = calls_decode (world, &order_type, change->before),
                       *order = calls_decode (world, &order_type, change->after);
    if (before != NULL && (before->number != order->number || before->day != order->day))
        calls_fail ("an order's number has changed", &order->order);
    if (order->has_courier && order->has_handover && order->handover != HANDOVER_DELIVERY)
        calls_fail ("a courier has claimed an order that is not delivered", &order->order);
    if (before != NULL || !order->has_number)
        return;
    if (order->has_wanted_ms && order->wanted_ms < order->created_ms)
        calls_fail ("an order is for a time that was past", &order->order);
    for (size_t i = 0; i < order->lines_count; i++)
        check_new_line (world, order, &order->lines[i]);
}

void calls_check_menus (struct calls_shard *shard, const struct calls_change *change)
{
    if (change->key.data[0] == TABLE_DISH_DAY)
        check_day (shard->world, change);
    if (change->key.data[0] == TABLE_ORDER && change->after.data != NULL)
        check_order (shard->world, change);
}

/* ---- the menu and a quote */

static void *decode_reply (struct calls_world *world, const struct calls_call *call)
{
    void *value = calls_zero (&world->step_arena, call->method->reply->size);
    struct bytes body = call->reply.body;
    body.data = arena_copy (&world->step_arena, body.data, body.len);
    enum status status = codec_decode (call->method->reply, body, CODEC_STRICT, &world->step_arena, value, NULL);
    maitre_assert (status == STATUS_OK);
    return value;
}

void calls_quote_menu (struct calls_world *world, const struct calls_call *call)
{
    if (call->method->number != METHOD_NUMBER_MENU_GET || call->reply.status != STATUS_OK)
        return;
    const struct menu_get_request *asked = call->request;
    const struct menu_get_reply *menu = decode_reply (world, call);
    if (menu->dishes_count == 0 || (menu->handovers & HANDOVER_COLLECTION) == 0 || (asked->has_day && !menu->open))
        return;
    const struct menu_dish *dish = &menu->dishes[calls_below (world, menu->dishes_count)];
    if (dish->has_options)
        return;
    struct order_line line = {
        .offer = dish->offer, .quantity = 1, .has_bucket = dish->has_bucket, .bucket = dish->bucket};
    struct order_quote_request request = {.provider = asked->provider,
        .lines = &line,
        .lines_count = 1,
        .has_wanted_ms = asked->has_wanted_ms || (asked->has_day && menu->has_promised_ms),
        .wanted_ms = asked->has_wanted_ms ? asked->wanted_ms : menu->promised_ms};
    struct calls_call quote = {.method = method_by_number (METHOD_NUMBER_ORDER_QUOTE),
        .caller = &world->people[CALLS_PEOPLE - 1],
        .request = &request};
    calls_send (world, &quote);
    const struct order_quote_reply *quoted = quote.reply.status == STATUS_OK ? decode_reply (world, &quote) : NULL;
    if ((menu->open && dish->orderable) != (quoted != NULL && quoted->orderable))
        calls_fail ("the menu and a quote disagree on whether a dish can be ordered", &dish->offer);
    if (quoted != NULL && (quoted->total_minor != dish->price_minor ||
                              (dish->has_available && quoted->lines[0].available != dish->available)))
        calls_fail ("the menu and a quote disagree on a dish's price or stock", &dish->offer);
}
