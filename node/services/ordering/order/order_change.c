/* order.Change: other lines, while nothing is cooked yet. What stays costs what it did, what is new costs what the menu says now. */
#include "node/services/ordering/order/order.h"

#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/hold.h"
#include "schemas/runtime/assert.h"

#define CHANGES_MAX 12      /* entries of a history that leave room for the rest of an order's way */
#define QUANTITY_MAX 100000 /* of one line, as in the schema */

static_assert (CHANGES_MAX + 10 <= ORDER_HISTORY_COUNT_MAX, "no way of order_table.c is longer");

/* ---- what stays and what is new */

static bool is_same (const struct order_line *line, const struct order_line *present)
{
    if (!id_equal (&line->offer, &present->offer) || (line->has_bucket && line->bucket != present->bucket) ||
        line->options_count != present->options_count)
        return false;
    for (size_t i = 0; i < line->options_count; i++)
        if (!bytes_equal (line->options[i], present->options[i]))
            return false;
    return true;
}

void order_compare (struct service_call *call, const struct order *order, const struct order_line *lines, size_t count,
    struct order_exchange *change)
{
    *change = (struct order_exchange){.kept = service_alloc (call, (order->lines_count + 1) * sizeof *lines),
        .added = service_alloc (call, count * sizeof *lines),
        .dropped = service_alloc (call, (order->lines_count + 1) * sizeof *change->dropped)};
    for (size_t i = 0; i < order->lines_count; i++)
        change->dropped[i] = order->lines[i].quantity;
    for (size_t i = 0; i < count; i++) {
        struct order_line line = lines[i];
        for (size_t j = 0; j < order->lines_count && line.quantity > 0; j++) {
            uint64_t same = line.quantity < change->dropped[j] ? line.quantity : change->dropped[j];
            if (!is_same (&line, &order->lines[j]))
                continue;
            change->dropped[j] -= same;
            line.quantity -= same;
        }
        if (line.quantity > 0)
            change->added[change->added_count++] = line;
    }
    for (size_t i = 0; i < order->lines_count; i++) {
        if (change->dropped[i] == order->lines[i].quantity)
            continue;
        struct order_line *kept = &change->kept[change->kept_count++];
        *kept = order->lines[i];
        kept->quantity -= change->dropped[i];
        kept->refunded = amount_min (kept->refunded, kept->quantity); /* such a change is quoted, but refused */
    }
}

void order_refuse_lines (struct service_call *call)
{
    struct refusal refusal = {.has_limit = true, .limit = ORDER_LINES_COUNT_MAX};
    service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
        "the order would have too many lines, those that keep their old price included; place another one", &refusal);
}

/* ---- Change */

static void refuse (
    struct service_call *call, const struct order *order, enum status status, const char *reason, const char *message)
{
    struct refusal refusal = {.has_state = true, .state = order->state, .has_version = true, .version = order->version};
    service_refuse (call, status, reason, message, &refusal);
}

/* The customer until somebody has accepted it, the provider's side until it is cooked. */
static bool may_change (struct service_call *call, const struct order *order, unsigned parts)
{
    const struct order_change_request *request = call->request;
    bool placed = order->state == ORDER_STATE_PLACED, accepted = order->state == ORDER_STATE_ACCEPTED;
    unsigned provider = parts & (ORDER_PART_PROVIDER | ORDER_PART_OPERATOR);
    if ((parts & ~(unsigned) (ORDER_PART_COURIER | ORDER_PART_ANY_COURIER)) == 0)
        refuse (call, order, STATUS_PERMISSION_DENIED, "WRONG_ROLE",
            "a courier does not change what is ordered; ask the customer or the provider");
    else if (!placed && !(accepted && provider != 0))
        refuse (call, order, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            accepted ? "the order is accepted: ask the provider to change it" : "it is too late to change the order");
    else if (order->has_refunded_minor)
        refuse (call, order, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "a dish of this order was refunded, so its lines are final; place another order");
    else if (request->version != order->version)
        refuse (call, order, STATUS_ABORTED, "STALE_VERSION",
            "the order has changed since you read it; read it again, then decide");
    else if (order->history_count >= CHANGES_MAX)
        refuse (call, order, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_CHANGES",
            "the order was changed too often; leave it as it is, or cancel it and place another one");
    return !call->answered;
}

bool order_returned (struct service_call *call, const struct order *order, const struct order_exchange *change,
    struct order_portions *returned)
{
    struct offer_head *dropped = service_alloc (call, order->lines_count * sizeof *dropped);
    *returned = (struct order_portions){service_alloc (call, order->lines_count * sizeof *order->lines), dropped, 0};
    for (size_t i = 0; i < order->lines_count; i++) {
        const struct id *offer = &order->lines[i].offer;
        struct offer_head *head = &dropped[returned->count];
        bool quotes = call->method->number == METHOD_NUMBER_ORDER_QUOTE; /* a read cannot expire holds */
        if (!(quotes ? offer_head_load (call, offer, head) : hold_open_offer (call, offer, head))) {
            service_damage (call); /* offers are never deleted */
            return false;
        }
        if (change->dropped[i] == 0 || PLANTED (CHANGE_KEEPS_STOCK))
            continue;
        returned->lines[returned->count] = order->lines[i];
        returned->lines[returned->count++].quantity = change->dropped[i];
    }
    return true;
}

/* Gives back what was dropped and takes what is new, all or nothing. The new lines are the last of `changed`. */
static bool exchange_stock (struct service_call *call, const struct order *order, const struct order_exchange *change,
    struct order *changed, const struct offer_head *heads, uint64_t day)
{
    struct order_portions returned, taken = {changed->lines + change->kept_count, heads, change->added_count};
    return order_returned (call, order, change, &returned) &&
           order_move_stock (call, &order->customer, returned, taken, day);
}

void order_set_lines (
    struct service_call *call, struct order *order, const struct order_exchange *change, const struct offer_head *heads)
{
    size_t count = change->kept_count + change->added_count;
    struct order_line *lines = service_alloc (call, count * sizeof *lines);
    memcpy (lines, change->kept, change->kept_count * sizeof *lines);
    for (size_t i = 0; i < change->added_count; i++) {
        lines[change->kept_count + i] = change->added[i];
        lines[change->kept_count + i].has_unit_price_minor = true;
        lines[change->kept_count + i].unit_price_minor = heads[i].price_minor;
    }
    order->lines = lines;
    order->lines_count = count;
    order_price (order);
}

/* Whether two lines of an order differ in nothing but their quantity. */
static bool is_sold_alike (const struct order_line *a, const struct order_line *b)
{
    return is_same (a, b) && a->unit_price_minor == b->unit_price_minor && bytes_equal (a->name, b->name) &&
           a->has_tax_rate == b->has_tax_rate && a->tax_rate == b->tax_rate && a->has_allergens == b->has_allergens &&
           a->allergens == b->allergens && a->allergens_incomplete == b->allergens_incomplete &&
           a->has_stock_day == b->has_stock_day && (!a->has_stock_day || a->stock_day == b->stock_day) &&
           a->has_quota_day == b->has_quota_day && (!a->has_quota_day || a->quota_day == b->quota_day);
}

/* Adds each new line to a kept one that was sold alike, if there is one. */
static void merge_lines (struct order *order, size_t kept_count)
{
    size_t count = kept_count;
    for (size_t i = kept_count; i < order->lines_count; i++) {
        const struct order_line *line = &order->lines[i];
        size_t at = 0;
        while (at < kept_count &&
               !(is_sold_alike (line, &order->lines[at]) && line->quantity + order->lines[at].quantity <= QUANTITY_MAX))
            at++;
        if (at < kept_count)
            order->lines[at].quantity += line->quantity;
        else
            order->lines[count++] = *line;
    }
    order->lines_count = count;
}

/* Nobody pays what he has not seen. */
static bool is_agreed (
    struct service_call *call, const struct order *order, const struct order *changed, unsigned parts)
{
    const struct order_change_request *request = call->request;
    if (changed->total_minor != request->total_minor && !PLANTED (CHANGE_UNSEEN))
        refuse (call, order, STATUS_ABORTED, "PRICE_CHANGED",
            "this costs something else by now; quote it again, and show the new total");
    else if (changed->total_minor > order->total_minor && (parts & ORDER_PART_CUSTOMER) == 0)
        refuse (call, order, STATUS_PERMISSION_DENIED, "DEARER",
            "only the customer can raise the total, until the order is accepted; place another order for further "
            "dishes");
    return !call->answered;
}

static void change_lines (struct service_call *call)
{
    const struct order_change_request *request = call->request;
    struct order_exchange change;
    struct order order;
    unsigned parts;
    if (!order_open (call, &request->order, &order, &parts))
        return;
    if (order.state == ORDER_STATE_PLACED && order.has_accept_by_ms && order.accept_by_ms <= call->time_ms)
        order_expire (call, &order);
    if (call->damaged || !may_change (call, &order, parts))
        return;
    struct order_kitchen kitchen;
    (void) order_kitchen_load (call, &order.provider, &kitchen);
    struct order_timing timing = order_timing_of_change (call, &kitchen, &order);
    order_compare (call, &order, request->lines, request->lines_count, &change);
    if (change.added_count > 0 && !order_guest_may_have (call, &kitchen.provider, request->lines, request->lines_count))
        return;
    struct offer_head *heads = service_alloc (call, (change.added_count + 1) * sizeof *heads);
    if (change.kept_count + change.added_count > ORDER_LINES_COUNT_MAX) {
        order_refuse_lines (call);
        return;
    }
    if (change.added_count > 0 && (!order_read_lines (call, &order.provider, change.added, change.added_count, &timing,
                                       order.handover, true, heads) ||
                                      !order_check_menu (call, change.added, change.added_count, heads)))
        return;
    if (change.added_count > 0 &&
        !bytes_equal (order.currency, bytes_of (heads[0].currency, sizeof heads[0].currency))) {
        refuse (call, &order, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "what is new is priced in another currency; place another order for it");
        return;
    }
    if (change.added_count > 0 && !order_timing_check (call, &kitchen, &timing))
        return;
    struct order changed = order;
    order_set_lines (call, &changed, &change, heads);
    changed.prepaid = order.prepaid || order_is_prepaid (call, &order.provider, heads, change.added_count);
    changed.has_prepaid = changed.prepaid;
    if (!bill_check_total (call, changed.total_minor, "lines") || !is_agreed (call, &order, &changed, parts) ||
        !order_price_check_minimum (call, &changed, &order) ||
        !exchange_stock (call, &order, &change, &changed, heads, timing.day))
        return;
    merge_lines (&changed, change.kept_count);
    order_price (&changed); /* merged lines have one share of the discount */
    order_change_total (call, &changed);
    order_store (call, &changed);
    order_reply (call, &changed);
}

void order_change_apply (struct service_call *call)
{
    const struct order_change_request *request = call->request;
    change_lines (call);
    order_name_dish (call, request->lines, request->lines_count);
}
