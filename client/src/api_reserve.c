/* Reservations: plain C structs to and from the schema's.
 */
#include <maitre_quote.h>
#include <stdlib.h>

#include "client/src/client.h"

static void items_in (const struct maitre_item *items, size_t count, struct reserve_item *out)
{
    for (size_t i = 0; i < count; i++)
        out[i] = (struct reserve_item){.offer = client_id_in (&items[i].offer),
            .first = items[i].first,
            .has_count = items[i].count > 1,
            .count = items[i].count,
            .has_quantity = items[i].quantity > 1,
            .quantity = items[i].quantity};
}

static void item_out (const struct reserve_item *item, struct maitre_item *out)
{
    *out = (struct maitre_item){.offer = client_id_out (&item->offer),
        .first = (uint32_t) item->first,
        .count = item->has_count ? (uint32_t) item->count : 1,
        .quantity = item->has_quantity ? (uint32_t) item->quantity : 1};
}

static bool fit (const struct maitre_item *items, size_t count)
{
    return items != NULL && count >= 1 && count <= MAITRE_ITEMS_MAX;
}

static enum maitre_status do_not_fit (struct maitre *client)
{
    return client_refuse (
        client, MAITRE_INVALID_ARGUMENT, "items", "a reservation has 1 to %d items; split it", MAITRE_ITEMS_MAX);
}

static void result_out (const struct reserve_reply *in, bool replayed, struct maitre_reserved *out)
{
    *out = (struct maitre_reserved){.reservation = client_id_out (&in->reservation),
        .state = (enum maitre_reserve_state) in->state,
        .version = in->version,
        .total_minor = in->has_total_minor ? in->total_minor : 0,
        .hold_expires_ms = in->has_hold_expires_ms ? in->hold_expires_ms : 0,
        .fee_minor = in->has_fee_minor ? in->fee_minor : 0,
        .replayed = replayed};
    client_text (out->currency, sizeof out->currency, in->has_currency ? in->currency : bytes_of (NULL, 0));
}

/* A write about reservations whose answer is a reserve_reply. */
static enum maitre_status write_call (struct maitre *client, uint32_t method_number, const void *request,
    const struct maitre_call_options *options, struct maitre_reserved *result)
{
    struct maitre_reply *reply = NULL;
    struct reserve_reply value;
    enum maitre_status status = client_invoke (client, method_number, request, options, &reply, &value);
    if (status == MAITRE_OK && result != NULL)
        result_out (&value, reply->replayed, result);
    maitre_reply_destroy (&reply);
    return status;
}

/* Fills *out, whose items are the caller's. */
static enum maitre_status create_in (struct maitre *client, const struct maitre_reserve *request,
    struct reserve_item items[MAITRE_ITEMS_MAX], struct reserve_create_request *out)
{
    if (request == NULL || !fit (request->items, request->items_count))
        return do_not_fit (client);
    enum maitre_status status = client_fields_note (client, "maitre_reserve", request->note);
    if (status != MAITRE_OK)
        return status;
    items_in (request->items, request->items_count, items);
    struct maitre_id reservation = maitre_id_is_zero (&request->reservation)
                                       ? maitre_id_beside (client, &request->items[0].offer)
                                       : request->reservation;
    *out = (struct reserve_create_request){.reservation = client_id_in (&reservation),
        .mode = request->mode,
        .items = items,
        .items_count = request->items_count,
        .has_customer = !maitre_id_is_zero (&request->customer),
        .customer = client_id_in (&request->customer),
        .has_hold_ttl_ms = request->hold_ttl_ms != 0,
        .hold_ttl_ms = request->hold_ttl_ms,
        .has_note = request->note.len > 0,
        .note = bytes_of (request->note.data, request->note.len)};
    return MAITRE_OK;
}

enum maitre_status maitre_reserve_create (
    struct maitre *client, const struct maitre_reserve *request, struct maitre_reserved *result)
{
    struct reserve_item items[MAITRE_ITEMS_MAX];
    struct reserve_create_request create;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    enum maitre_status status = create_in (client, request, items, &create);
    if (status == MAITRE_OK)
        options.request_id = request->request_id;
    return status == MAITRE_OK ? write_call (client, METHOD_NUMBER_RESERVE_CREATE, &create, &options, result) : status;
}

enum maitre_status maitre_reserve_create_start (struct maitre *client, const struct maitre_reserve *request,
    const struct maitre_call_options *options, maitre_reply_fn *answer, void *user, uint64_t *call)
{
    struct reserve_item items[MAITRE_ITEMS_MAX];
    struct reserve_create_request create;
    struct maitre_call_options with_id;
    enum maitre_status status = create_in (client, request, items, &create);
    if (status != MAITRE_OK)
        return status;
    if (!maitre_id_is_zero (&request->request_id)) {
        with_id = client_options (options);
        with_id.request_id = request->request_id;
        options = &with_id;
    }
    return client_invoke_start (client, METHOD_NUMBER_RESERVE_CREATE, &create, options, answer, user, call);
}

enum maitre_status maitre_reserve_result (const struct maitre_reply *reply, struct maitre_reserved *result)
{
    struct reserve_reply value;
    if (reply == NULL || result == NULL || reply->status != MAITRE_OK ||
        codec_decode (&reserve_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, NULL, &value,
            NULL) != STATUS_OK)
        return MAITRE_INTERNAL;
    result_out (&value, reply->replayed, result);
    return MAITRE_OK;
}

enum maitre_status maitre_reserve_confirm (struct maitre *client, const struct maitre_id *reservation,
    const struct maitre_item *items, size_t items_count, struct maitre_reserved *result)
{
    struct reserve_item in[MAITRE_ITEMS_MAX];
    struct reserve_confirm_request request = {.reservation = client_id_in (reservation)};
    if (items != NULL) {
        if (!fit (items, items_count))
            return do_not_fit (client);
        items_in (items, items_count, in);
        request.has_items = true;
        request.items = in;
        request.items_count = items_count;
    }
    return write_call (client, METHOD_NUMBER_RESERVE_CONFIRM, &request, NULL, result);
}

enum maitre_status maitre_reserve_release (
    struct maitre *client, const struct maitre_id *reservation, struct maitre_reserved *result)
{
    struct reserve_release_request request = {.reservation = client_id_in (reservation)};
    return write_call (client, METHOD_NUMBER_RESERVE_RELEASE, &request, NULL, result);
}

enum maitre_status maitre_reserve_cancel (
    struct maitre *client, const struct maitre_id *reservation, struct maitre_reserved *result)
{
    struct reserve_cancel_request request = {.reservation = client_id_in (reservation)};
    return write_call (client, METHOD_NUMBER_RESERVE_CANCEL, &request, NULL, result);
}

enum maitre_status maitre_reserve_move (struct maitre *client, const struct maitre_id *reservation,
    const struct maitre_item *items, size_t items_count, struct maitre_reserved *result)
{
    struct reserve_item in[MAITRE_ITEMS_MAX];
    if (!fit (items, items_count))
        return do_not_fit (client);
    items_in (items, items_count, in);
    struct reserve_move_request request = {
        .reservation = client_id_in (reservation), .items = in, .items_count = items_count};
    return write_call (client, METHOD_NUMBER_RESERVE_MOVE, &request, NULL, result);
}

/* ---- quotes */

union quoted_request {
    struct reserve_create_request create;
    struct reserve_move_request move;
    struct reserve_cancel_request cancel;
};

/* A quote, and the call that accepts it. */
struct quote {
    struct maitre_quote shown; /* first, so that a pointer to it is a pointer to the whole */
    uint32_t method;
    union quoted_request request;
    struct maitre_id request_id;
    struct reserve_item items[MAITRE_ITEMS_MAX];
    uint8_t note[MAITRE_NOTE_MAX];
    struct maitre_quote_line lines[RESERVE_QUOTE_REPLY_LINES_COUNT_MAX];
    struct maitre_cancel_period periods[RESERVE_QUOTE_REPLY_CANCELLATION_COUNT_MAX];
};

/* Returns NULL, with the status in *status, on failure. */
static struct quote *quote_new (
    struct maitre *client, uint32_t method, struct maitre_quote **out, enum maitre_status *status)
{
    if (out == NULL) {
        *status =
            client_refuse (client, MAITRE_INVALID_ARGUMENT, "quote", "the pointer for the quote is NULL; pass one");
        return NULL;
    }
    *out = NULL;
    struct quote *quote = calloc (1, sizeof *quote);
    if (quote == NULL)
        *status =
            client_refuse (client, MAITRE_RESOURCE_EXHAUSTED, "quote", "there is no memory for a quote; free some");
    else
        quote->method = method;
    return quote;
}

static void quote_out (const struct reserve_quote_reply *in, struct quote *out)
{
    out->shown = (struct maitre_quote){.total_minor = in->total_minor,
        .tax_minor = in->tax_minor,
        .fee_minor = in->fee_minor,
        .has_due = in->has_due_minor,
        .due_minor = in->has_due_minor ? in->due_minor : 0,
        .prepay_minor = in->prepay_minor,
        .decimals = (uint32_t) in->decimals,
        .lines = out->lines,
        .lines_count = in->lines_count,
        .cancellation = out->periods,
        .cancellation_count = in->cancellation_count};
    client_text (out->shown.currency, sizeof out->shown.currency, in->currency);
    for (size_t i = 0; i < in->lines_count; i++) {
        const struct reserve_line *line = &in->lines[i];
        out->lines[i] = (struct maitre_quote_line){.kind = (enum maitre_line_kind) line->kind,
            .item = {.offer = client_id_out (&line->offer),
                .first = (uint32_t) line->first,
                .count = (uint32_t) line->count,
                .quantity = (uint32_t) line->quantity},
            .unit_price_minor = line->unit_price_minor,
            .amount_minor = line->amount_minor,
            .tax_rate = (uint32_t) line->tax_rate};
        client_text (out->lines[i].name, sizeof out->lines[i].name, line->name);
    }
    for (size_t i = 0; i < in->cancellation_count; i++)
        out->periods[i] = (struct maitre_cancel_period){.fee_minor = in->cancellation[i].fee_minor,
            .ends_ms = in->cancellation[i].has_ends_ms ? in->cancellation[i].ends_ms : 0};
}

/* Sends the quote's request, unless `status` is a failure already. Passes the quote to *out, or frees it. */
static enum maitre_status quote_call (
    struct maitre *client, enum maitre_status status, uint32_t method, struct quote *quote, struct maitre_quote **out)
{
    struct maitre_reply *reply = NULL;
    struct reserve_quote_reply value;
    if (status == MAITRE_OK)
        status = client_invoke (client, method, &quote->request, NULL, &reply, &value);
    if (status == MAITRE_OK) {
        quote_out (&value, quote);
        *out = &quote->shown;
    } else {
        free (quote);
    }
    maitre_reply_destroy (&reply);
    return status;
}

enum maitre_status maitre_quote_create (
    struct maitre *client, const struct maitre_reserve *request, struct maitre_quote **quote)
{
    enum maitre_status status = MAITRE_OK;
    struct quote *made = quote_new (client, METHOD_NUMBER_RESERVE_CREATE, quote, &status);
    if (made == NULL)
        return status;
    struct reserve_create_request *create = &made->request.create;
    status = create_in (client, request, made->items, create);
    if (status == MAITRE_OK)
        made->request_id = request->request_id;
    if (create->has_note && create->note.data != NULL && create->note.len <= sizeof made->note) /* or it is refused */
        create->note.data = memcpy (made->note, create->note.data, create->note.len);
    return quote_call (client, status, METHOD_NUMBER_RESERVE_QUOTE, made, quote);
}

enum maitre_status maitre_quote_move (struct maitre *client, const struct maitre_id *reservation,
    const struct maitre_item *items, size_t items_count, struct maitre_quote **quote)
{
    enum maitre_status status = MAITRE_OK;
    struct quote *made = quote_new (client, METHOD_NUMBER_RESERVE_MOVE, quote, &status);
    if (made == NULL)
        return status;
    if (fit (items, items_count))
        items_in (items, items_count, made->items);
    else
        status = do_not_fit (client);
    made->request.move = (struct reserve_move_request){
        .reservation = client_id_in (reservation), .items = made->items, .items_count = items_count};
    return quote_call (client, status, METHOD_NUMBER_RESERVE_QUOTE_MOVE, made, quote);
}

enum maitre_status maitre_quote_cancel (
    struct maitre *client, const struct maitre_id *reservation, struct maitre_quote **quote)
{
    enum maitre_status status = MAITRE_OK;
    struct quote *made = quote_new (client, METHOD_NUMBER_RESERVE_CANCEL, quote, &status);
    if (made == NULL)
        return status;
    made->request.cancel = (struct reserve_cancel_request){.reservation = client_id_in (reservation)};
    return quote_call (client, status, METHOD_NUMBER_RESERVE_QUOTE_CANCEL, made, quote);
}

enum maitre_status maitre_quote_accept (
    struct maitre *client, const struct maitre_quote *quote, struct maitre_reserved *result)
{
    if (quote == NULL)
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "quote", "the quote is NULL; get one first");
    const struct quote *whole = (const struct quote *) quote;
    union quoted_request request = whole->request;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.request_id = whole->request_id;
    if (whole->method == METHOD_NUMBER_RESERVE_CREATE) {
        request.create.has_expected_total_minor = true;
        request.create.expected_total_minor = quote->total_minor;
    } else if (whole->method == METHOD_NUMBER_RESERVE_MOVE) {
        request.move.has_expected_total_minor = request.move.has_expected_fee_minor = true;
        request.move.expected_total_minor = quote->total_minor;
        request.move.expected_fee_minor = quote->fee_minor;
    } else {
        request.cancel.has_expected_fee_minor = true;
        request.cancel.expected_fee_minor = quote->fee_minor;
    }
    return write_call (client, whole->method, &request, &options, result);
}

void maitre_quote_destroy (struct maitre_quote **quote)
{
    if (quote == NULL)
        return;
    free (*quote);
    *quote = NULL;
}

/* ---- reading a reservation */

static void reservation_out (const struct reservation *in, struct maitre_reservation *out)
{
    memset (out, 0, sizeof *out);
    out->reservation = client_id_out (&in->reservation);
    out->customer = client_id_out (&in->customer);
    out->actor = client_id_out (&in->actor);
    out->state = (enum maitre_reserve_state) in->state;
    out->version = in->version;
    out->created_ms = in->created_ms;
    out->total_minor = in->total_minor;
    out->fee_minor = in->has_fee_minor ? in->fee_minor : 0;
    out->hold_expires_ms = in->has_hold_expires_ms ? in->hold_expires_ms : 0;
    client_text (out->currency, sizeof out->currency, in->currency);
    /* The codec's bounds are these arrays' bounds. */
    static_assert (RESERVATION_ITEMS_COUNT_MAX == MAITRE_ITEMS_MAX && RESERVATION_HISTORY_COUNT_MAX == 16, "bounds");
    for (size_t i = 0; i < in->items_count; i++)
        item_out (&in->items[i], &out->items[out->items_count++]);
    for (size_t i = 0; i < in->history_count; i++)
        out->history[out->history_count++] = (struct maitre_reserve_event){.at_ms = in->history[i].at_ms,
            .state = (enum maitre_reserve_state) in->history[i].state,
            .actor = client_id_out (&in->history[i].actor)};
    if (in->has_note && in->note.len <= sizeof out->note) {
        memcpy (out->note, in->note.data, in->note.len);
        out->note_len = in->note.len;
    }
}

enum maitre_status maitre_reserve_get (
    struct maitre *client, const struct maitre_id *reservation, struct maitre_reservation *result)
{
    struct reserve_get_request request = {.reservation = client_id_in (reservation)};
    struct reserve_get_reply value;
    struct maitre_reply *reply = NULL;
    enum maitre_status status = client_invoke (client, METHOD_NUMBER_RESERVE_GET, &request, NULL, &reply, &value);
    if (status == MAITRE_OK && result != NULL)
        reservation_out (&value.reservation, result);
    maitre_reply_destroy (&reply);
    return status;
}
