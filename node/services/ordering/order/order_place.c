/* order.Place: all of the lines, or nothing. */
#include "node/services/ordering/order/order.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/units/units.h"
#include "node/services/ordering/address/address.h"
#include "schemas/formats/money.h"
#include "schemas/runtime/assert.h"

#define PARTY_ORDERS_MAX 64

static bool check_header (struct service_call *call, const struct order_place_request *request)
{
    struct key provider = key_entity (TABLE_PROVIDER, &request->provider);
    struct order present;
    if (id_hash (&request->order) != id_hash (&request->provider)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT",
            "the order's id has not the placement hash of its provider; make the id with it", "order");
        return false;
    }
    if (request->has_customer && !id_equal (&request->customer, &call->principal.id) &&
        !rights_may (call, &request->provider, RIGHT_FOR_OTHERS)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_FOR_OTHERS",
            "only staff, operators and API keys order for others; leave the customer out", "customer");
        return false;
    }
    if (order_load (call, &request->order, &present)) {
        /* Whose it is not learns nothing of it. */
        bool tells = order_visible (order_parts (call, &present), &present);
        struct refusal refusal = {.has_field = true,
            .field = BYTES_LITERAL ("order"),
            .has_state = tells,
            .state = tells ? present.state : 0,
            .has_version = tells,
            .version = tells ? present.version : 0};
        service_refuse (call, STATUS_ALREADY_EXISTS, "EXISTS",
            "there is an order with this id; read it, or make a new id for a new order", &refusal);
        return false;
    }
    if (call->damaged || !ids_claim (call, &request->order, ID_KIND_ORDER) ||
        (request->has_customer && !ids_check_customer (call, &request->customer, &request->order)))
        return false;
    if (!service_exists (call, &provider)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return false;
    }
    maitre_assert (!call->answered);
    return true;
}

static bool takes_more_orders (struct service_call *call, const struct id *party)
{
    size_t orders = 0;
    for (struct key at = {.len = 0}; rows_next (call->state, key_entity (TABLE_PARTY_ORDER, party), &at);)
        orders++;
    return orders < PARTY_ORDERS_MAX;
}

/* What is ordered to a table for now is for the party that sits there. */
static void find_party (struct service_call *call, struct order *order)
{
    if (!order->has_party && order->has_table && !order->has_wanted_ms && call->rules >= RULES_6)
        order->has_party = units_party_at (call, &order->provider, order->table, &order->party) &&
                           takes_more_orders (call, &order->party);
}

/* False after refusing. */
static bool check_party (struct service_call *call, const struct order_place_request *request)
{
    const size_t mark = call->arena->used;
    struct reservation party;
    const bool is_there = rights_may (call, &request->provider, RIGHT_BOOKINGS) &&
                          reserve_load (call, &request->party, &party) && party.state == RESERVE_STATE_CONFIRMED &&
                          reserve_items_at (call, &party, &request->provider) != 0;
    call->arena->used = mark;
    if (!is_there)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_RESERVATION",
            "there is no such confirmed reservation at a provider of yours; check the id", "party");
    else if (!takes_more_orders (call, &request->party))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "a party has at most 64 orders; add the dishes to one of them", "party");
    return !call->answered;
}

/* The fee for bringing it there. False after refusing, also when the customer was shown another one. */
static bool read_delivery (struct service_call *call, const struct provider *provider,
    const struct order_place_request *request, struct order *order)
{
    if (request->has_postcode && !address_deliver (call, provider, request->postcode, order))
        return false;
    if (!request->has_delivery_minor || request->delivery_minor == order->delivery_minor)
        return true;
    service_refuse_field (call, STATUS_ABORTED, "PRICE_CHANGED",
        "bringing it there costs something else now; show the present fee, then order at it", "delivery_minor");
    return false;
}

/* False after refusing a total other than the one that the customer was shown. */
static bool is_expected (
    struct service_call *call, const struct order_place_request *request, const struct order *order)
{
    char code[4] = "", present[MONEY_TEXT_SIZE], shown[MONEY_TEXT_SIZE];
    if (!request->has_expected_total_minor || request->expected_total_minor == order->total_minor)
        return true;
    memcpy (code, order->currency.data, sizeof code - 1);
    struct refusal refusal = {.has_field = true,
        .field = BYTES_LITERAL ("expected_total_minor"),
        .has_total_minor = true,
        .total_minor = order->total_minor,
        .has_currency = true,
        .currency = order->currency};
    service_refuse (call, STATUS_ABORTED, "PRICE_CHANGED",
        service_text (call, "the total is now ", money_show (order->total_minor, code, present), ", not ",
            money_show (request->expected_total_minor, code, shown),
            "; show the new amount, and send that if the customer agrees", NULL),
        &refusal);
    return false;
}

/* Gives it its contact, and plans its metadata. False after refusing. */
static bool add_details (struct service_call *call, const struct order_place_request *request, struct order *order,
    struct contact_metadata *metadata)
{
    if (!contact_begin_order (call, request, order))
        return false;
    if (!request->has_metadata)
        return true;
    struct id party = contact_metadata_order_party (call, order);
    return contact_metadata_plan (
        call, &order->order, &party, request->metadata, request->metadata_count, true, metadata);
}

/* The time runs from when the kitchen would start, so an order for later does not expire while it is closed. */
static uint64_t accept_by (uint64_t start_ms, const struct offer_head *heads, size_t count)
{
    maitre_assert (count >= 1);
    maitre_assert (count <= ORDER_LINES_COUNT_MAX);
    uint64_t ttl_ms = 0;
    for (size_t i = 0; i < count; i++)
        if (heads[i].hold_ttl_ms != 0 && (ttl_ms == 0 || heads[i].hold_ttl_ms < ttl_ms))
            ttl_ms = heads[i].hold_ttl_ms;
    return ttl_ms == 0 ? 0 : start_ms + ttl_ms;
}

static void put_order (struct service_call *call, struct order *order)
{
    maitre_assert (order->keeps_stock);
    maitre_assert (order->history_count == 0);
    maitre_assert (order->version == 0);
    struct key customer = key_pair (TABLE_CUSTOMER_ORDER, &order->customer, &order->order);
    struct key provider = key_pair (TABLE_PROVIDER_ORDER, &order->provider, &order->order);
    order_change (call, order, ORDER_STATE_PLACED, &call->principal.id, bytes_of (NULL, 0));
    maitre_assert (order->version == 1);
    maitre_assert (order->state == ORDER_STATE_PLACED);
    order_store (call, order);
    order_due_add (call, order);
    service_mark (call, &customer);
    service_mark (call, &provider);
    if (order->has_party) {
        struct key party = key_pair (TABLE_PARTY_ORDER, &order->party, &order->order);
        service_mark (call, &party);
    }
}

static void place (struct service_call *call)
{
    const struct order_place_request *request = call->request;
    struct order_kitchen kitchen;
    if (!rights_may_buy (call) || !check_header (call, request) ||
        (request->has_party && !check_party (call, request)) ||
        !order_kitchen_load (call, &request->provider, &kitchen) ||
        !order_guest_may_have (call, &kitchen.provider, request->lines, request->lines_count))
        return;
    struct order_timing timing = order_timing_of (call, &kitchen, request->has_wanted_ms ? &request->wanted_ms : NULL);
    if (!order_timing_check (call, &kitchen, &timing))
        return;
    size_t count = request->lines_count;
    struct order_line *lines = order_copy_lines (call, request->lines, count);
    struct offer_head *heads = service_alloc (call, count * sizeof *heads);
    if (!order_read_lines (call, &request->provider, lines, count, &timing, order_handover_of (request), true, heads) ||
        !order_check_menu (call, lines, count, heads))
        return;
    struct order order = {.order = request->order,
        .provider = request->provider,
        .customer = request->has_customer ? request->customer : call->principal.id,
        .lines = lines,
        .lines_count = count,
        .currency = bytes_of (heads[0].currency, sizeof heads[0].currency),
        .created_ms = call->time_ms,
        .has_address = request->has_address,
        .address = request->address,
        .has_note = request->has_note,
        .note = request->note,
        .actor = call->principal.id,
        .keeps_stock = true,
        .has_party = request->has_party,
        .party = request->party,
        .has_promised_ms = timing.has_promise,
        .promised_ms = timing.promised_ms,
        .has_wanted_ms = request->has_wanted_ms,
        .wanted_ms = request->wanted_ms,
        .has_tip_minor = request->tip_minor > 0,
        .tip_minor = request->tip_minor,
        .prepaid = order_is_prepaid (call, &request->provider, heads, count)};
    order.has_prepaid = order.prepaid;
    struct contact_metadata metadata = {0};
    if (!order_set_handover (call, &kitchen.provider, request, &order) ||
        !read_delivery (call, &kitchen.provider, request, &order) || !add_details (call, request, &order, &metadata) ||
        !order_guest_admit (call, &kitchen.provider, &order))
        return;
    for (size_t i = 0; i < count; i++) {
        lines[i].has_unit_price_minor = true;
        lines[i].unit_price_minor = heads[i].price_minor;
    }
    order_price (&order);
    if ((request->has_promotion_code && !order_price_with_code (call, &order, request->promotion_code, timing.day)) ||
        !order_price_check_minimum (call, &order, NULL))
        return;
    struct order_portions none = {0}, taken = {lines, heads, count};
    if (!bill_check_total (call, order.total_minor, "lines") || !is_expected (call, request, &order) ||
        !order_move_stock (call, &order.customer, none, taken, timing.day) || call->damaged)
        return;
    order.accept_by_ms = accept_by (timing.start_ms, heads, count);
    order.has_accept_by_ms = order.accept_by_ms != 0;
    maitre_assert (id_hash (&order.order) == id_hash (&order.provider));
    maitre_assert (order.has_accept_by_ms == (order.accept_by_ms != 0));
    maitre_assert (!order.has_courier);
    find_party (call, &order);
    contact_metadata_commit (call, &metadata);
    order_board_add (call, &order, timing.day);
    put_order (call, &order);
    order_reply (call, &order);
}

void order_place_apply (struct service_call *call)
{
    const struct order_place_request *request = call->request;
    place (call);
    order_name_dish (call, request->lines, request->lines_count);
}
