/* What a response has beyond the reply of its call: the whole object after a write, and the offers and providers that
 * `expand` asks for.
 *
 * These take further reads, which are kept in exchange->related as they arrive. After each round of reads, show_reply
 * builds the response again from the start. A write has already succeeded by then, so if a read fails, the response
 * is the write's own reply and not an error.
 *
 * A new booking, order or payment is asked for together with the write, under the same request id. The leader then
 * answers the read right after the write (client/manual/developers/protocol.md, "Request ids"). Nothing relies on that:
 * an object
 * that is found has been created, and one that is not found is read again after the write's reply.
 */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/exchange/calls.h"
#include "router/gateway/exchange/resource.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/methods.h"

#define ROUND_MAX 64 /* reads that one request has under way */
#define REPLIES_BYTES_MAX ((size_t) 8 * 1024 * 1024)

/* One read of an object by its id. */
struct related_read {
    struct exchange *exchange;
    char id[ID_TEXT_LEN + 1];
};

/* ---- the request */

static enum MHD_Result take_expand (void *user, enum MHD_ValueKind kind, const char *name, const char *value)
{
    struct exchange *exchange = user;
    (void) kind;
    if (strcmp (name, "expand") != 0)
        return MHD_YES;
    const char *at = value != NULL ? value : "";
    do {
        struct bytes word = bytes_of (at, strcspn (at, ","));
        if (bytes_equal (word, BYTES_LITERAL ("offer"))) {
            exchange->related.offers = true;
        } else if (bytes_equal (word, BYTES_LITERAL ("provider"))) {
            exchange->related.providers = true;
        } else {
            problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", "expand",
                "expand must be offer, provider, or both separated by a comma");
            return MHD_NO;
        }
        at += word.len;
    } while (*at++ != '\0');
    return MHD_YES;
}

bool related_expands (const struct exchange *exchange)
{
    return exchange->related.offers || exchange->related.providers;
}

bool related_input (struct exchange *exchange)
{
    const char *prefer = exchange_header (exchange, "Prefer");
    if (prefer == NULL || strstr (prefer, "return=minimal") == NULL)
        exchange->related.getter = resource_written (exchange->route);
    if (exchange->ics) { /* the file of a reservation has the names of its offers and providers */
        exchange->related.offers = exchange->related.providers = exchange->method->number == METHOD_NUMBER_RESERVE_GET;
        return true;
    }
    MHD_get_connection_values (exchange->connection, MHD_GET_ARGUMENT_KIND, take_expand, exchange);
    if (exchange->response != NULL)
        return false;
    if (!related_expands (exchange))
        return true;
    if (exchange->csv || exchange->html || exchange->xml || !resource_expands (exchange->route)) {
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", "expand",
            "expand does not apply to this response; leave it out");
        return false;
    }
    if (strcmp (exchange->route->verb, "GET") == 0 || strcmp (exchange->route->verb, "DELETE") == 0)
        json_object_del (exchange->input, "expand");
    return true;
}

/* ---- reads */

bool related_give_up (struct exchange *exchange)
{
    if (!exchange->related.reading || exchange->method->class != METHOD_WRITE)
        return false;
    exchange->related.failed = true;
    return true;
}

static void arrived (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct related_read *read = user;
    struct exchange *exchange = read->exchange;
    (void) client;
    (void) call;
    exchange->related.bytes += reply->body.len;
    if (exchange->related.bytes > REPLIES_BYTES_MAX && !related_give_up (exchange)) {
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", "expand",
            "the objects to expand are too large for one response; choose a smaller page_size, or leave expand out");
    } else if (reply->status == MAITRE_OK) {
        if (json_object_set_new (
                exchange->related.replies, read->id, json_stringn_nocheck (reply->body.data, reply->body.len)) != 0)
            exchange->related.failed = true;
    } else if (reply->status != MAITRE_NOT_FOUND && !related_give_up (exchange)) {
        struct maitre_reply failure = *reply;
        failure.body.len = 0; /* it is about another request than the caller's */
        exchange->context.wanted_count = 0;
        problem_from (exchange, &failure);
    }
    free (read);
    if (--exchange->lookups > 0)
        return;
    if (exchange->response == NULL)
        show_reply (exchange, &exchange->kept->reply);
}

static void arrived_early (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct related_read *read = user;
    struct exchange *exchange = read->exchange;
    (void) client;
    (void) call;
    if (reply->status == MAITRE_OK)
        exchange->related.replies =
            json_pack ("{s:o}", read->id, json_stringn_nocheck (reply->body.data, reply->body.len));
    free (read);
    exchange->related.early = false;
    if (exchange->kept == NULL)
        return; /* the write's reply is still to come */
    show_reply (exchange, &exchange->kept->reply);
}

/* The request of each route that gets an object has its id as the only required field. */
static bool start_read (struct exchange *exchange, const struct web_route *getter, const char *id, bool early)
{
    const struct codec_type *type = getter->request->codec;
    struct maitre_call_options options;
    struct arena arena;
    size_t len;
    arena_init (&arena, exchange->gateway->room, exchange->gateway->room_size);
    uint8_t *request = arena_alloc (&arena, type->size), *body = arena_alloc (&arena, (size_t) type->encoded_max);
    memset (request, 0, type->size);
    void *field = request + type->fields[fields_named (getter->request, "id")].offset;
    struct related_read *read = calloc (1, sizeof *read);
    maitre_call_options_init (&options);
    /* Expansions are read as anybody sees them, because the token of a guest's link allows few calls. */
    options.token = getter == exchange->related.getter ? exchange->token : "";
    options.traceparent = exchange->traceparent[0] != '\0' ? exchange->traceparent : NULL;
    if (early)
        memcpy (options.request_id.b, exchange->request_id.b, ID_SIZE);
    if (read != NULL) {
        read->exchange = exchange;
        snprintf (read->id, sizeof read->id, "%s", id);
    }
    if (read == NULL || id_parse (bytes_text (id), field) != STATUS_OK ||
        codec_encode (type, request, body, (size_t) type->encoded_max, &len) != STATUS_OK ||
        !calls_start (exchange, method_by_number (getter->method)->name, bytes_of (body, len), &options,
            early ? arrived_early : arrived, read)) {
        free (read);
        return false;
    }
    exchange->related.early = early;
    exchange->lookups += !early;
    return true;
}

void related_read_early (struct exchange *exchange, const void *request)
{
    const struct web_route *route = exchange->route;
    char id[ID_TEXT_LEN + 1];
    if (exchange->ticket.waited)
        return; /* most requests of a rush are refused, and leave nothing to read */
    if (exchange->related.getter == NULL ||
        (route->method != METHOD_NUMBER_RESERVE_CREATE && route->method != METHOD_NUMBER_ORDER_PLACE &&
            route->method != METHOD_NUMBER_PAY_CREATE))
        return;
    id_format (fields_at (request, fields_find (route->request->codec, route->made, NULL)->offset), id);
    (void) start_read (exchange, exchange->related.getter, id, true);
}

/* The encoded reply. NULL if the object does not exist, or if it still has to be read. */
static const json_t *reply_of (struct exchange *exchange, const struct web_route *getter, const char *id)
{
    const json_t *reply = json_object_get (exchange->related.replies, id);
    if (reply == NULL && exchange->lookups < ROUND_MAX && !exchange->related.failed &&
        (json_object_set_new (exchange->related.replies, id, json_null ()) != 0 ||
            !start_read (exchange, getter, id, false)))
        exchange->related.failed = true;
    return json_is_string (reply) ? reply : NULL;
}

/* The same, decoded into the gateway's room. */
static const void *value_of (struct exchange *exchange, const struct web_route *getter, const char *id)
{
    const json_t *reply = reply_of (exchange, getter, id);
    if (reply == NULL || exchange->gone)
        return NULL;
    budget_spend (json_string_length (reply) * BUDGET_DECODED_BYTE);
    struct arena arena;
    arena_init (&arena, exchange->gateway->room, exchange->gateway->room_size);
    void *value = arena_alloc (&arena, getter->reply->codec->size);
    if (codec_decode (getter->reply->codec, bytes_of (json_string_value (reply), json_string_length (reply)),
            CODEC_LENIENT, &arena, value, NULL) != STATUS_OK) {
        exchange->related.failed = true;
        return NULL;
    }
    return value;
}

/* The same as its GET route shows it. */
static json_t *object_of (struct exchange *exchange, const struct web_route *getter, const char *id)
{
    const void *value = value_of (exchange, getter, id);
    json_t *whole = value != NULL ? fields_write (&exchange->context, getter->reply, value) : NULL;
    json_t *object = json_incref (json_object_get (whole, getter->result));
    json_decref (whole);
    return object;
}

/* ---- the response */

struct expansion {
    struct exchange *exchange;
    const struct web_route *offer_getter, *provider_getter;
    json_t *offers, *providers; /* their keys are the ids of those that have been read */
};

static void expand_id (struct expansion *expansion, bool offer, const char *id)
{
    json_t *found = offer ? expansion->offers : expansion->providers;
    if (id == NULL || json_object_get (found, id) != NULL || (!offer && !expansion->exchange->related.providers))
        return;
    if (reply_of (expansion->exchange, offer ? expansion->offer_getter : expansion->provider_getter, id) != NULL)
        json_object_set_new (found, id, json_null ());
}

/* A reservation names its providers only through its offers. */
static void expand_providers_of_offers (struct expansion *expansion)
{
    for (void *at = json_object_iter (expansion->offers); at != NULL;
         at = json_object_iter_next (expansion->offers, at)) {
        const struct catalog_get_reply *found =
            value_of (expansion->exchange, expansion->offer_getter, json_object_iter_key (at));
        char id[ID_TEXT_LEN + 1];
        if (found == NULL || !found->has_offer)
            continue;
        id_format (&found->offer.provider, id);
        expand_id (expansion, false, id);
    }
}

static json_t *fill_objects (struct exchange *exchange, const struct web_route *getter, json_t *ids)
{
    json_t *objects = json_object ();
    for (void *at = json_object_iter (ids); at != NULL; at = json_object_iter_next (ids, at))
        json_object_set_new (
            objects, json_object_iter_key (at), object_of (exchange, getter, json_object_iter_key (at)));
    return objects;
}

static void expand_object (struct expansion *expansion, const struct web_type *type, const json_t *object)
{
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const struct codec_field *field = &type->codec->fields[i];
        const struct web_field *web = &type->fields[i];
        const json_t *value = json_object_get (object, web->name);
        size_t count = json_is_array (value) ? json_array_size (value) : value != NULL;
        budget_spend (BUDGET_ALLOCATION * (count + 1));
        bool offer = resource_is_offer (field, web);
        for (size_t k = 0; k < count; k++) {
            const json_t *element = json_is_array (value) ? json_array_get (value, k) : value;
            if (offer || resource_is_provider (field, web))
                expand_id (expansion, offer, json_string_value (element));
            else if (web->type != NULL && web->form == WEB_PLAIN)
                expand_object (expansion, web->type, element);
        }
    }
}

static void add_expanded (struct exchange *exchange, json_t *body)
{
    const struct related *related = &exchange->related;
    struct expansion expansion = {exchange, resource_getter ("/v1/offers/{id}"), resource_getter ("/v1/providers/{id}"),
        json_object (), json_object ()};
    json_t *expanded = json_object ();
    expand_object (&expansion, resource_type (exchange->route), body);
    if (related->getter != NULL)
        expand_object (&expansion, resource_type (related->getter), body);
    /* Each stage waits for all reads of the one before, so that no object is converted again in every round. */
    if (related->providers && exchange->lookups == 0)
        expand_providers_of_offers (&expansion);
    if (related->offers && exchange->lookups == 0)
        json_object_set_new (expanded, "offers", fill_objects (exchange, expansion.offer_getter, expansion.offers));
    if (related->providers && exchange->lookups == 0)
        json_object_set_new (
            expanded, "providers", fill_objects (exchange, expansion.provider_getter, expansion.providers));
    if (!related->failed)
        json_object_set (body, "expanded", expanded);
    json_decref (expanded);
    json_decref (expansion.offers);
    json_decref (expansion.providers);
}

/* The write's own fields win: a retry must report the same outcome, even if the object has changed since. */
static void add_whole (struct exchange *exchange, json_t *body)
{
    const char *id = json_string_value (json_object_get (body, "id"));
    json_t *object = id != NULL ? object_of (exchange, exchange->related.getter, id) : NULL;
    if (object != NULL)
        json_object_update_missing (body, object);
    json_decref (object);
}

/* The same as a text, which saves building the object's tree. */
static void write_whole (struct exchange *exchange, json_t *body, struct writer *text)
{
    const struct web_route *getter = exchange->related.getter;
    const struct web_type *type = resource_type (getter);
    const struct codec_field *result = fields_find (getter->reply->codec, getter->result, NULL);
    const char *id = json_string_value (json_object_get (body, "id"));
    const void *value = id != NULL ? value_of (exchange, getter, id) : NULL;
    struct codec_field_set missing = {0};
    if (value == NULL || result->array || !fields_has (result, value))
        return;
    const void *object = fields_at (value, result->offset);
    for (uint32_t i = 0; i < type->codec->field_count; i++)
        if (json_object_getn (body, type->fields[i].name, type->fields[i].name_len) == NULL)
            codec_field_set_add (&missing, i);
    writer_json (text, body);
    writer_continue_object (text);
    fields_write_to (&exchange->context, type, object, &missing, text);
}

bool related_output (struct exchange *exchange, json_t *body, struct writer *text)
{
    struct related *related = &exchange->related;
    if (related->getter == NULL && !related_expands (exchange))
        return true;
    if (related->replies == NULL)
        related->replies = json_object ();
    related->reading = true;
    if (related->getter != NULL && !related->failed && text != NULL)
        write_whole (exchange, body, text);
    else if (related->getter != NULL && !related->failed)
        add_whole (exchange, body);
    if (related_expands (exchange) && !related->failed)
        add_expanded (exchange, body);
    if (exchange->lookups > 0 || exchange->context.wanted_count > 0)
        return false;
    if (related->failed && !related_give_up (exchange)) {
        problem_answer (exchange, MHD_HTTP_SERVICE_UNAVAILABLE, "NODE_BUSY", NULL,
            "the offers and providers to expand cannot be read now; try again");
        answer_header (exchange, MHD_HTTP_HEADER_RETRY_AFTER, "1");
        return false;
    }
    return true;
}
