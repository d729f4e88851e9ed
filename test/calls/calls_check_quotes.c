/* Invariant 7 of calls.h: a quote says what the call that follows it does. */
#include <stdlib.h>

#include "node/services/rules.h"
#include "test/calls/calls.h"

static void *decode_reply (struct calls_world *world, const struct calls_call *call)
{
    void *value = calls_zero (&world->step_arena, call->method->reply->size);
    enum status status =
        codec_decode (call->method->reply, call->reply.body, CODEC_STRICT, &world->step_arena, value, NULL);
    maitre_assert (status == STATUS_OK);
    return value;
}

static bool is_upgraded (struct calls_world *world)
{
    for (size_t i = 1; i <= CALLS_SHARDS; i++)
        if (services_rules (&world->shards[i].rows) < RULES_3)
            return false;
    return true;
}

/* order.Quote has no customer and no delivery fee to compare, and ignores the prices in the lines. */
static struct order_quote_request *order_quote_of (struct calls_world *world, const struct order_place_request *place)
{
    for (size_t i = 0; i < place->lines_count; i++)
        if (place->lines[i].has_unit_price_minor)
            return NULL;
    if (place->has_customer || place->has_delivery_minor || place->has_expected_total_minor)
        return NULL;
    if (!place->has_handover && (place->has_address || place->has_table))
        return NULL; /* they decide the handover, and a quote has neither */
    struct order_quote_request *quote = calls_zero (&world->step_arena, sizeof *quote);
    *quote = (struct order_quote_request){.provider = place->provider,
        .lines = place->lines,
        .lines_count = place->lines_count,
        .has_postcode = place->has_postcode,
        .postcode = place->postcode,
        .has_tip_minor = place->has_tip_minor,
        .tip_minor = place->tip_minor,
        .has_promotion_code = place->has_promotion_code,
        .promotion_code = place->promotion_code,
        .has_wanted_ms = place->has_wanted_ms,
        .wanted_ms = place->wanted_ms,
        .has_handover = place->has_handover,
        .handover = place->handover};
    return quote;
}

/* False when the call has no quote. A request id that was used before may be answered from its record. */
static bool quote_of (struct calls_world *world, const struct calls_call *call, struct calls_call *quote)
{
    uint32_t number = call->method->number;
    uint32_t method = number == METHOD_NUMBER_RESERVE_CREATE   ? METHOD_NUMBER_RESERVE_QUOTE
                      : number == METHOD_NUMBER_RESERVE_MOVE   ? METHOD_NUMBER_RESERVE_QUOTE_MOVE
                      : number == METHOD_NUMBER_RESERVE_CANCEL ? METHOD_NUMBER_RESERVE_QUOTE_CANCEL
                      : number == METHOD_NUMBER_ORDER_PLACE    ? METHOD_NUMBER_ORDER_QUOTE
                                                               : 0;
    if (method == 0 || !id_is_zero (&call->request_id) || call->caller->principal.kind == PRINCIPAL_KIND_ANONYMOUS ||
        !is_upgraded (world) || !calls_chance (world, 40))
        return false;
    *quote = (struct calls_call){.method = method_by_number (method),
        .caller = call->caller,
        .request = method == METHOD_NUMBER_ORDER_QUOTE ? order_quote_of (world, call->request) : call->request};
    return quote->request != NULL;
}

/* An order without an account needs a contact, and its quote has none. */
static bool lacks_contact (const struct calls_call *call)
{
    const struct contact *contact = &((const struct order_place_request *) call->request)->contact;
    return call->caller->principal.kind == PRINCIPAL_KIND_GUEST && calls_name_in (call->reply.reason, "BAD_REQUEST") &&
           !(contact->has_name && (contact->has_email || contact->has_telephone));
}

static void check_order (struct calls_world *world, const struct calls_call *quote, const struct calls_call *call)
{
    const struct order_place_request *request = call->request;
    /* Refusals of the id, the contact, the metadata, the address and the party, which the request for a quote does not have. */
    static const char not_quoted[] =
        "EXISTS WRONG_PLACEMENT BAD_EMAIL BAD_LANGUAGE BAD_METADATA BAD_HANDOVER TERMS_CHANGED UPGRADE_PENDING";
    if (quote->reply.status != STATUS_OK) {
        if (call->reply.status == STATUS_OK)
            calls_fail ("an order is placed whose quote was refused", &request->order);
        return;
    }
    const struct order_quote_reply *quoted = decode_reply (world, quote);
    if (call->reply.status == STATUS_OK) {
        const struct order_reply *placed = decode_reply (world, call);
        if (quoted->has_reason || quoted->total_minor != placed->total_minor)
            calls_fail ("an order differs from its quote", &request->order);
    } else if (quoted->orderable && !calls_name_in (call->reply.reason, not_quoted) && !lacks_contact (call) &&
               !(request->has_party && calls_name_in (call->reply.reason, "NO_RESERVATION"))) {
        calls_fail ("an order is refused although its quote said orderable", &request->order);
    }
}

static void check_sums (const struct reserve_quote_reply *quoted, const struct id *id)
{
    uint64_t lines = 0, taxed = 0, tax = 0;
    for (size_t i = 0; i < quoted->lines_count; i++)
        lines += (uint64_t) quoted->lines[i].amount_minor;
    for (size_t i = 0; i < quoted->taxes_count; i++) {
        taxed += quoted->taxes[i].amount_minor;
        tax += quoted->taxes[i].tax_minor;
    }
    if (lines != quoted->total_minor || taxed != quoted->total_minor || tax != quoted->tax_minor)
        calls_fail ("the lines or taxes of a quote do not add up to its total", id);
}

static uint64_t stored_fee (struct calls_world *world, const struct id *id)
{
    const struct reservation *stored = calls_load (world, TABLE_RESERVATION, id);
    uint64_t fee = stored != NULL && stored->has_fee_minor ? stored->fee_minor : 0;
    for (size_t i = 0; stored != NULL && i < stored->fees_count; i++)
        fee -= stored->fees[i].cause == FEE_CAUSE_CHARGE ? stored->fees[i].fee_minor : 0;
    return fee;
}

static bool is_same_refusal (const struct services_reply *a, const struct services_reply *b)
{
    return a->status == b->status && strcmp (a->reason, b->reason) == 0 && strcmp (a->message, b->message) == 0 &&
           bytes_equal (a->body, b->body);
}

/* A refusal that names an item and an offer means the same one. */
static void check_blame (struct calls_world *world, const struct calls_call *call, const struct id *id)
{
    const struct reserve_create_request *create = call->request;
    const struct reserve_move_request *move = call->request;
    const bool moves = call->method->request == &reserve_move_request_type;
    const struct reserve_item *items = moves ? move->items : create->items;
    struct refusal refusal;
    if (codec_decode (&refusal_type, call->reply.body, CODEC_STRICT, &world->step_arena, &refusal, NULL) != STATUS_OK ||
        !refusal.has_offer || refusal.field.len <= strlen ("items[") ||
        memcmp (refusal.field.data, "items[", strlen ("items[")) != 0 ||
        services_rules (&calls_shard_of (world, id)->state) < RULES_6)
        return;
    const size_t i = strtoul ((const char *) refusal.field.data + strlen ("items["), NULL, 10);
    if (i >= (moves ? move->items_count : create->items_count) || !id_equal (&items[i].offer, &refusal.offer))
        calls_fail ("a refusal names another item than that of its offer", id);
}

static void check_reservation (struct calls_world *world, const struct calls_call *quote, const struct calls_call *call,
    const struct id *id, uint64_t fee_before)
{
    if (calls_name_in (call->reply.reason, "PART_FAILED GIVE_WAY") && call->reply.status != STATUS_OK)
        return; /* the leader was lost, or would try again */
    /* A shard's NOT_PAID, which such a quote skips, can also change which of two other faults is named. */
    if (call->method->request == &reserve_move_request_type &&
        ((const struct reserve_move_request *) call->request)->as_if_paid &&
        (strcmp (call->reply.reason, "NOT_PAID") == 0 ||
            (call->reply.status != STATUS_OK && quote->reply.status != STATUS_OK)))
        return;
    if (quote->reply.status != STATUS_OK || call->reply.status != STATUS_OK) {
        if (!is_same_refusal (&quote->reply, &call->reply))
            calls_fail ("a call and its quote are not refused alike", id);
        check_blame (world, call, id);
        return;
    }
    const struct reserve_quote_reply *quoted = decode_reply (world, quote);
    const struct reserve_reply *done = decode_reply (world, call);
    const struct reservation *stored = calls_load (world, TABLE_RESERVATION, id);
    check_sums (quoted, id);
    uint64_t fee_after = stored_fee (world, id); /* a move drops the fee for nights that are used after all */
    if (quoted->fee_minor != (fee_after > fee_before ? fee_after - fee_before : 0))
        calls_fail ("a call charges another fee than its quote said", id);
    /* A provider's desk is quoted only its own items. */
    if (!id_equal (&stored->customer, &call->caller->principal.id) && !calls_is_operator (call->caller))
        return;
    bool cancels = call->method->number == METHOD_NUMBER_RESERVE_CANCEL;
    if (quoted->stage != done->stage || quoted->total_minor != (cancels ? 0 : done->total_minor) ||
        !bytes_equal (quoted->currency, done->currency) || quoted->decimals != done->decimals ||
        quoted->has_due_minor != done->has_due_minor || quoted->due_minor != done->due_minor)
        calls_fail ("a reservation differs from its quote", id);
    if (!cancels)
        calls_check_periods (world, call, id, quoted);
    if (!cancels)
        calls_check_quoted_lines (world, call, id, quoted);
}

void calls_send_quoted (struct calls_world *world, struct calls_call *call)
{
    struct calls_call quote;
    if (!quote_of (world, call, &quote)) {
        calls_send (world, call);
        return;
    }
    calls_send (world, &quote);
    if (call->method->number == METHOD_NUMBER_ORDER_PLACE) {
        calls_send (world, call);
        check_order (world, &quote, call);
        return;
    }
    const struct codec_field *field = codec_field_by_name (call->method->request, BYTES_LITERAL ("reservation"));
    const struct id *id = (const struct id *) ((const uint8_t *) call->request + field->offset);
    uint64_t fee_before = stored_fee (world, id);
    calls_send (world, call);
    check_reservation (world, &quote, call, id, fee_before);
}
