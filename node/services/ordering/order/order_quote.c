/* order.Quote: what Place or Change would cost, and whether all of it is there. */
#include "node/services/ordering/order/order.h"

#include "node/services/base/trial/trial.h"
#include "node/services/ordering/address/address.h"
#include "schemas/runtime/assert.h"

/* The line's own price and description; the caller adds what is available. */
static struct order_quote_line describe (const struct order_line *line, uint64_t price_minor)
{
    return (struct order_quote_line){.offer = line->offer,
        .quantity = line->quantity,
        .unit_price_minor = price_minor,
        .line_minor = price_minor * line->quantity,
        .has_options = line->has_options,
        .options = line->options,
        .options_count = line->options_count,
        .has_name = line->has_name,
        .name = line->name,
        .has_allergens = line->has_allergens,
        .allergens = line->allergens,
        .has_allergens_incomplete = line->has_allergens_incomplete,
        .allergens_incomplete = line->allergens_incomplete};
}

static void quote_line (struct service_call *call, struct order_portions returned, struct order_portions added,
    size_t i, uint64_t day, struct order_quote_line *out)
{
    maitre_assert (i < added.count);
    const struct order_line *line = &added.lines[i];
    const struct offer_head *head = &added.heads[i];
    *out = describe (line, head->price_minor);
    out->available = order_stock_left_after (call, returned, head, line->bucket, day);
    out->orderable = order_fits_stock (call, returned, added, i, day) && order_is_for_sale (call, line, head);
    out->unlimited = out->available > 0 && dish_is_unlimited (call, head, line->bucket);
    out->has_unlimited = out->unlimited;
}

/* What the order has already costs what it did, and is there in addition to what is left. */
static void quote_kept (
    struct service_call *call, const struct order_line *line, uint64_t day, struct order_quote_line *out)
{
    struct offer_head head;
    *out = describe (line, line->unit_price_minor);
    out->available = line->quantity;
    out->orderable = true;
    if (!offer_head_load (call, &line->offer, &head))
        return;
    uint64_t left = order_stock_left (call, &head, line->bucket, day);
    out->available = left + line->quantity < UNIT_COUNT_MAX ? left + line->quantity : UNIT_COUNT_MAX;
    out->has_unlimited = out->unlimited = left > 0 && dish_is_unlimited (call, &head, line->bucket);
}

/* The order whose lines these replace. False after refusing. */
static bool open_order (struct service_call *call, const struct order_quote_request *request, struct order *order)
{
    unsigned parts;
    *order = (struct order){0};
    if (!request->has_order)
        return true;
    if (request->has_wanted_ms || request->has_handover) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "an order keeps its time and handover when its lines change; leave them out",
            request->has_wanted_ms ? "wanted_ms" : "handover");
        return false;
    }
    if (request->has_tip_minor || request->has_promotion_code) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "an order keeps its tip and promotion code when its lines change; leave them out",
            request->has_tip_minor ? "tip_minor" : "promotion_code");
        return false;
    }
    if (!order_open (call, &request->order, order, &parts))
        return false;
    if (id_equal (&order->provider, &request->provider))
        return true;
    service_refuse_field (
        call, STATUS_INVALID_ARGUMENT, "WRONG_PROVIDER", "the order is another provider's; quote it there", "provider");
    return false;
}

/* Adds what a new order has besides its lines. False after refusing. */
static bool price_new_order (
    struct service_call *call, const struct provider *provider, uint64_t day, struct order *order)
{
    const struct order_quote_request *request = call->request;
    order->provider = request->provider;
    order->has_tip_minor = request->tip_minor > 0;
    order->tip_minor = request->tip_minor;
    if (request->has_postcode && !address_deliver (call, provider, request->postcode, order))
        return false;
    order_price (order);
    /* With a code that is refused, the quote has the full price, and add_refusal gives the reason. */
    if (request->has_promotion_code)
        (void) order_price_with_code (
            trial_begin (call, METHOD_NUMBER_ORDER_QUOTE, request), order, request->promotion_code, day);
    return true;
}

static void show_price (const struct order *order, struct order_quote_reply *reply)
{
    reply->total_minor = order->total_minor;
    reply->has_delivery_minor = order->has_delivery_minor;
    reply->delivery_minor = order->delivery_minor;
    reply->has_minimum_minor = order->has_minimum_minor;
    reply->minimum_minor = order->minimum_minor;
    reply->has_tip_minor = order->has_tip_minor;
    reply->tip_minor = order->tip_minor;
    reply->has_discount_minor = order->has_discount_minor;
    reply->discount_minor = order->discount_minor;
}

/* Runs order.Place or order.Change as a trial. Prices that the caller sent are left out: the quote names the present ones. */
static const struct service_call *try_order (struct service_call *call, const struct order_quote_reply *reply)
{
    const struct order_quote_request *request = call->request;
    struct order_line *lines = order_copy_lines (call, request->lines, request->lines_count);
    for (size_t i = 0; i < request->lines_count; i++)
        lines[i].has_unit_price_minor = false;
    if (request->has_order) {
        struct order_change_request *change = service_alloc (call, sizeof *change);
        *change = (struct order_change_request){.order = request->order,
            .version = reply->version,
            .lines = lines,
            .lines_count = request->lines_count,
            .total_minor = reply->total_minor};
        struct service_call *trial = trial_begin (call, METHOD_NUMBER_ORDER_CHANGE, change);
        order_change_apply (trial);
        return trial;
    }
    struct order_place_request *place = service_alloc (call, sizeof *place);
    *place = (struct order_place_request){.order = id_make (call->time_ms, id_hash (&request->provider), UINT64_MAX),
        .provider = request->provider,
        .lines = lines,
        .lines_count = request->lines_count,
        .has_postcode = request->has_postcode,
        .postcode = request->postcode,
        .has_wanted_ms = request->has_wanted_ms,
        .wanted_ms = request->wanted_ms,
        .has_handover = request->has_handover,
        .handover = request->handover,
        .has_tip_minor = request->has_tip_minor,
        .tip_minor = request->tip_minor,
        .has_promotion_code = request->has_promotion_code,
        .promotion_code = request->promotion_code,
        /* A quote comes before the customer says who they are and where to bring the order, and does not depend on that. */
        .has_address = request->has_handover && request->handover == HANDOVER_DELIVERY,
        .address = BYTES_LITERAL ("-"),
        .has_table = request->has_handover && request->handover == HANDOVER_TABLE,
        .table = BYTES_LITERAL ("-"),
        .has_contact = rights_is_guest (call)};
    if (place->has_contact)
        place->contact = (struct contact){.has_name = true,
            .name = BYTES_LITERAL ("-"),
            .has_email = true,
            .email = BYTES_LITERAL ("guest@example.com")};
    struct service_call *trial = trial_begin (call, METHOD_NUMBER_ORDER_PLACE, place);
    order_place_apply (trial);
    return trial;
}

static void add_refusal (struct service_call *call, struct order_quote_reply *reply)
{
    const struct service_call *trial = try_order (call, reply);
    if (trial->damaged)
        service_damage (call);
    if (trial->reply->status == STATUS_OK)
        return;
    reply->orderable = false;
    reply->has_reason = reply->has_message = true;
    reply->reason = bytes_text (trial->reply->reason);
    reply->message = bytes_text (trial->reply->message);
}

static void quote (struct service_call *call)
{
    const struct order_quote_request *request = call->request;
    struct order order;
    struct order_exchange change;
    if (!open_order (call, request, &order))
        return;
    struct order_kitchen kitchen;
    (void) order_kitchen_load (call, &request->provider, &kitchen);
    struct order_timing timing =
        request->has_order ? order_timing_of_change (call, &kitchen, &order)
                           : order_timing_of (call, &kitchen, request->has_wanted_ms ? &request->wanted_ms : NULL);
    if (request->has_order)
        order_add_allergens (call, &order);
    order_compare (call, &order, request->lines, request->lines_count, &change);
    size_t count = change.added_count, kept = change.kept_count;
    struct order_line *lines = change.added;
    struct offer_head *heads = service_alloc (call, (count + 1) * sizeof *heads);
    if (kept + count > ORDER_LINES_COUNT_MAX) {
        order_refuse_lines (call);
        return;
    }
    if (count > 0 &&
        !order_read_lines (call, &request->provider, lines, count, &timing, request->handover, false, heads))
        return;
    struct order_quote_reply reply = {.lines = service_alloc (call, (kept + count) * sizeof *reply.lines),
        .lines_count = kept + count,
        .currency = request->has_order ? order.currency : bytes_of (heads[0].currency, sizeof heads[0].currency),
        .orderable = true,
        .has_difference_minor = request->has_order,
        .has_version = request->has_order,
        .version = order.version};
    struct order_portions returned = {0};
    struct order priced = order;
    priced.currency = reply.currency;
    order_set_lines (call, &priced, &change, heads);
    if (request->has_order ? !order_returned (call, &order, &change, &returned)
                           : !price_new_order (call, &kitchen.provider, timing.day, &priced))
        return;
    show_price (&priced, &reply);
    for (size_t i = 0; i < kept; i++)
        quote_kept (call, &change.kept[i], timing.day, &reply.lines[i]);
    for (size_t i = 0; i < count; i++)
        quote_line (
            call, returned, (struct order_portions){lines, heads, count}, i, timing.day, &reply.lines[kept + i]);
    for (size_t i = 0; i < kept + count; i++)
        reply.orderable = reply.orderable && reply.lines[i].orderable;
    reply.orderable = reply.orderable && reply.total_minor <= MINOR_UNITS_MAX;
    reply.difference_minor = (int64_t) reply.total_minor - (int64_t) order.total_minor;
    if (!request->has_order && !timing.chosen) {
        reply.opens_ms = order_kitchen_opens (&kitchen, call->time_ms);
        reply.has_opens_ms = reply.opens_ms > call->time_ms;
    }
    reply.has_decimals = true;
    reply.decimals = offer_decimals (reply.currency);
    add_refusal (call, &reply);
    reply.has_promised_ms = reply.orderable && !request->has_order && timing.has_promise;
    reply.promised_ms = timing.promised_ms;
    maitre_assert (!call->answered);
    service_reply_ok (call, &order_quote_reply_type, &reply);
}

void order_quote_read (struct service_call *call)
{
    const struct order_quote_request *request = call->request;
    quote (call);
    order_name_dish (call, request->lines, request->lines_count);
}
