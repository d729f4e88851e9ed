/* order.Quote: what Place or Change would cost, and whether all of it is there. */
#include "node/services/order/order.h"

#include "node/services/address/address.h"
#include "node/services/trial/trial.h"
#include "schemas/runtime/assert.h"

static uint32_t free_units (struct service_call *call, const struct offer_head *head, uint64_t bucket)
{
    struct counter_bucket now;
    counter_read (call, head, (uint32_t) bucket, 1, &now);
    uint64_t taken = (uint64_t) now.held + now.confirmed;
    return taken >= now.total ? 0 : (uint32_t) (now.total - taken);
}

/* Units that all lines together want of one counter's bucket: an item may stand twice. */
static uint64_t demand (const struct order_line *lines, size_t count, const struct offer_head *heads,
    const struct id *counter, uint64_t bucket)
{
    maitre_assert (count <= ORDER_LINES_COUNT_MAX);
    uint64_t units = 0;
    for (size_t i = 0; i < count; i++)
        if (lines[i].bucket == bucket && (id_equal (&heads[i].offer, counter) || id_equal (&heads[i].quota, counter)))
            units += lines[i].quantity;
    return units;
}

static void quote_line (struct service_call *call, const struct order_line *lines, size_t count,
    const struct offer_head *heads, size_t i, struct order_quote_line *out)
{
    maitre_assert (i < count);
    maitre_assert (lines[i].has_bucket);
    const struct offer_head *head = &heads[i];
    const uint64_t bucket = lines[i].bucket;
    uint32_t available = free_units (call, head, bucket);
    bool fits = demand (lines, count, heads, &head->offer, bucket) <= available;
    struct offer_head quota;
    if (!id_is_zero (&head->quota) && offer_head_load (call, &head->quota, &quota)) {
        uint32_t left = offer_has_range (&quota, bucket, 1) ? free_units (call, &quota, bucket) : 0;
        fits = fits && demand (lines, count, heads, &quota.offer, bucket) <= left;
        available = left < available ? left : available;
    }
    maitre_assert (demand (lines, count, heads, &head->offer, bucket) >= lines[i].quantity);
    *out = (struct order_quote_line){.offer = head->offer,
        .quantity = lines[i].quantity,
        .unit_price_minor = head->price_minor,
        .line_minor = head->price_minor * lines[i].quantity,
        .has_options = lines[i].has_options,
        .options = lines[i].options,
        .options_count = lines[i].options_count,
        .available = available,
        .orderable = fits && order_is_for_sale (call, &lines[i], head)};
}

/* What the order has already costs what it did, and is there. */
static void quote_kept (const struct order_line *line, struct order_quote_line *out)
{
    *out = (struct order_quote_line){.offer = line->offer,
        .quantity = line->quantity,
        .unit_price_minor = line->unit_price_minor,
        .line_minor = line->unit_price_minor * line->quantity,
        .has_options = line->has_options,
        .options = line->options,
        .options_count = line->options_count,
        .available = (uint32_t) line->quantity,
        .orderable = true};
}

/* The order whose lines these replace. False after refusing. */
static bool open_order (struct service_call *call, const struct order_quote_request *request, struct order *order)
{
    unsigned parts;
    *order = (struct order){0};
    if (!request->has_order)
        return true;
    if (!order_open (call, &request->order, order, &parts))
        return false;
    if (id_equal (&order->provider, &request->provider))
        return true;
    service_refuse_field (
        call, STATUS_INVALID_ARGUMENT, "WRONG_PROVIDER", "the order is another provider's; quote it there", "provider");
    return false;
}

/* An order keeps the fee that it has. False after refusing. */
static bool quote_delivery (struct service_call *call, const struct order *order, struct order_quote_reply *reply)
{
    const struct order_quote_request *request = call->request;
    struct bytes postcode;
    reply->has_delivery_minor = request->has_order ? order->has_delivery_minor : request->has_postcode;
    reply->delivery_minor = order->delivery_minor;
    if (!request->has_order && request->has_postcode &&
        !address_deliver (call, &request->provider, request->postcode, &postcode, &reply->delivery_minor))
        return false;
    reply->total_minor = reply->has_delivery_minor ? reply->delivery_minor : 0;
    return true;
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
        .postcode = request->postcode};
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
    reply->has_reason = reply->has_message = call->rules >= RULES_3;
    reply->reason = bytes_text (trial->reply->reason);
    reply->message = bytes_text (trial->reply->message);
}

void order_quote_read (struct service_call *call)
{
    const struct order_quote_request *request = call->request;
    struct order order;
    struct order_exchange change;
    if (!open_order (call, request, &order))
        return;
    order_compare (call, &order, request->lines, request->lines_count, &change);
    size_t count = change.added_count, kept = change.kept_count;
    struct order_line *lines = change.added;
    struct offer_head *heads = service_alloc (call, (count + 1) * sizeof *heads);
    if (kept + count > ORDER_LINES_COUNT_MAX) {
        order_refuse_lines (call);
        return;
    }
    if (count > 0 && !order_read_lines (call, &request->provider, lines, count, false, heads))
        return;
    struct order_quote_reply reply = {.lines = service_alloc (call, (kept + count) * sizeof *reply.lines),
        .lines_count = kept + count,
        .currency = request->has_order ? order.currency : bytes_of (heads[0].currency, sizeof heads[0].currency),
        .orderable = true,
        .has_difference_minor = request->has_order,
        .has_version = request->has_order,
        .version = order.version};
    if (!quote_delivery (call, &order, &reply))
        return;
    for (size_t i = 0; i < kept; i++)
        quote_kept (&change.kept[i], &reply.lines[i]);
    for (size_t i = 0; i < count; i++)
        quote_line (call, lines, count, heads, i, &reply.lines[kept + i]);
    for (size_t i = 0; i < kept + count; i++) {
        reply.total_minor += reply.lines[i].line_minor;
        reply.orderable = reply.orderable && reply.lines[i].orderable;
    }
    reply.orderable = reply.orderable && reply.total_minor <= MINOR_UNITS_MAX;
    reply.difference_minor = (int64_t) reply.total_minor - (int64_t) order.total_minor;
    if (!request->has_order && call->rules >= RULES_2) {
        reply.opens_ms = order_opens (call, &request->provider, NULL);
        reply.has_opens_ms = reply.opens_ms > call->time_ms;
        reply.orderable = reply.orderable && !reply.has_opens_ms;
    }
    reply.has_decimals = call->rules >= RULES_3;
    reply.decimals = offer_decimals (reply.currency);
    add_refusal (call, &reply);
    maitre_assert (!call->answered);
    service_reply_ok (call, &order_quote_reply_type, &reply);
}
