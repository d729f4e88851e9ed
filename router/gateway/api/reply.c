/* The answer of the cluster as a response: JSON or CSV, with what HTTP says in headers. */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/exchange/calls.h"
#include "router/gateway/exchange/resource.h"
#include "router/gateway/exchange/etag.h"
#include "schemas/generated/methods.h"

/* A copy, for the time after the callback. */
static bool keep (struct exchange *exchange, const struct maitre_reply *reply)
{
    if (exchange->kept == NULL)
        exchange->kept = calls_copy_reply (reply);
    return exchange->kept != NULL;
}

static void no_memory (struct exchange *exchange)
{
    problem_answer (
        exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory for the answer");
}

/* Where the next page is (RFC 8288): this address with another page_token. An empty token is the end. */
static void take_next (const struct exchange *exchange, json_t *body, char *link, size_t size)
{
    const char *token = json_string_value (json_object_get (body, "page_token"));
    link[0] = '\0';
    if (token == NULL)
        return;
    if (token[0] == '\0') {
        json_object_del (body, "page_token");
        return;
    }
    size_t path = strcspn (exchange->uri, "?"),
           used = (size_t) snprintf (link, size, "<%.*s?", (int) path, exchange->uri);
    for (const char *at = exchange->uri + path; *at != '\0' && used < size;) {
        size_t len = strcspn (++at, "&");
        if (len > 0 && strncmp (at, "page_token=", strlen ("page_token=")) != 0)
            used += (size_t) snprintf (link + used, size - used, "%.*s&", (int) len, at);
        at += len;
    }
    if (used < size)
        used += (size_t) snprintf (link + used, size - used, "page_token=%s>; rel=\"next\"", token);
    if (used >= size)
        link[0] = '\0'; /* the body has the token, too */
}

/* What an account sees is its own; what all see may be kept as long as it is asked for again each time. */
static void tell_caches (struct exchange *exchange)
{
    bool own = exchange->token[0] != '\0' || strcmp (exchange->route->verb, "GET") != 0 ||
               exchange->method->number == METHOD_NUMBER_CALENDAR_EXPORT;
    answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, own ? "no-store" : "no-cache");
}

static bool is_known (const struct exchange *exchange, const char *tag)
{
    const char *known = exchange_header (exchange, MHD_HTTP_HEADER_IF_NONE_MATCH);
    if (related_expands (exchange))
        return false; /* the tag does not cover the expanded objects */
    return strcmp (exchange->route->verb, "GET") == 0 && etag_is_listed (known, tag);
}

static void unchanged (struct exchange *exchange)
{
    answer_bytes (exchange, MHD_HTTP_NOT_MODIFIED, "application/json", "", 0);
    answer_header (exchange, MHD_HTTP_HEADER_ETAG, "%s", exchange->watch.tag);
}

void show_unchanged (struct exchange *exchange)
{
    unchanged (exchange);
    tell_caches (exchange);
}

/* Takes the body over. If `text` has data, it is the response, and the body has only the fields that headers repeat. */
static void show_body (struct exchange *exchange, const struct maitre_reply *reply, json_t *body, struct bytes text)
{
    const struct web_route *route = exchange->route;
    const json_t *version = json_object_get (body, "version");
    const char *id = json_string_value (json_object_get (body, "id"));
    char *tag = exchange->watch.tag, link[2048];
    tag[0] = '\0';
    if (json_is_integer (version))
        snprintf (tag, sizeof exchange->watch.tag, "\"%lld\"", (long long) json_integer_value (version));
    else if (strcmp (route->verb, "GET") == 0)
        snprintf (tag, sizeof exchange->watch.tag, "W/\"%016llx\"", (unsigned long long) exchange->watch.reply);
    if (is_known (exchange, tag)) {
        if (!watch_waits (exchange))
            unchanged (exchange);
        json_decref (body);
        return;
    }
    if (exchange->csv && json_object_get (body, "missing_shards") != NULL) {
        problem_answer (exchange, MHD_HTTP_SERVICE_UNAVAILABLE, "NO_LEADER", NULL,
            "a shard is unavailable, and a CSV file cannot show that it is incomplete; ask for JSON, or try again "
            "later");
        json_decref (body);
        return;
    }
    bool created = exchange->makes && exchange->method->class != METHOD_READ; /* a quote creates nothing */
    take_next (exchange, body, link, sizeof link);
    if (exchange->csv)
        csv_answer (exchange, json_object_get (body, route->result));
    else if (exchange->html || exchange->xml)
        print_answer (exchange, body);
    else if (exchange->ics)
        ics_answer (exchange, body);
    else if (text.data != NULL)
        answer_bytes (exchange, created ? MHD_HTTP_CREATED : MHD_HTTP_OK, "application/json", text.data, text.len);
    else
        answer_json (exchange, created ? MHD_HTTP_CREATED : MHD_HTTP_OK, json_incref (body), "application/json");
    if (tag[0] != '\0' && exchange->code < MHD_HTTP_BAD_REQUEST)
        answer_header (exchange, MHD_HTTP_HEADER_ETAG, "%s", tag);
    if (link[0] != '\0')
        answer_header (exchange, MHD_HTTP_HEADER_LINK, "%s", link);
    if (created && id != NULL)
        answer_header (exchange, MHD_HTTP_HEADER_LOCATION, "%s/%s", route->path, id);
    if (reply->replayed)
        answer_header (exchange, "Idempotency-Replayed", "true");
    json_decref (body);
}

/* A member of the reply that is a map is the whole answer; an array stays in it, beside the token of the next page. */
static json_t *unwrap (const struct exchange *exchange, json_t *body)
{
    const char *result = exchange->route->result;
    const struct codec_field *field = fields_find (exchange->method->reply, result, NULL);
    json_t *member = json_object_get (body, result);
    if (field == NULL)
        return body;
    if (field->array && member == NULL) /* a list of nothing */
        json_object_set_new (body, result, json_array ());
    if (field->array)
        return body;
    json_incref (member);
    json_decref (body);
    return member;
}

static void no_result (struct exchange *exchange)
{
    problem_answer (
        exchange, MHD_HTTP_NOT_FOUND, "NOT_FOUND", "id", "there is no such %s; check the id", exchange->route->result);
}

static bool is_unexpanded_json (const struct exchange *exchange)
{
    return !exchange->csv && !exchange->html && !exchange->xml && !exchange->ics && !related_expands (exchange);
}

/* Whether the response is the reply in JSON, with nothing added to it. */
static bool is_verbatim (const struct exchange *exchange)
{
    return is_unexpanded_json (exchange) && exchange->related.getter == NULL &&
           resource_paging (exchange->route) == RESOURCE_PAGING_NONE && !resource_is_report (exchange->route);
}

static void add_named (struct codec_field_set *set, const struct web_type *type, const char *name)
{
    uint32_t index = fields_named (type, name);
    if (index != UINT32_MAX)
        codec_field_set_add (set, index);
}

/* Writes the text straight from the decoded reply, which saves building a tree. */
static void show_verbatim (struct exchange *exchange, const struct maitre_reply *reply, uint8_t *value)
{
    const struct web_type *type = resource_type (exchange->route);
    const struct codec_field *result = fields_find (exchange->method->reply, exchange->route->result, NULL);
    struct writer out;
    if (result != NULL && !result->array && !fields_has (result, value)) {
        no_result (exchange);
        return;
    }
    if (result != NULL && !result->array)
        value += result->offset;
    else if (result != NULL && result->optional) /* an absent list is shown as an empty one */
        *(bool *) (value + result->has_offset) = true;
    struct codec_field_set in_head = {0}, without_token;
    add_named (&in_head, type, "page_token");
    for (size_t word = 0; word < CODEC_FIELDS_MAX / 64; word++)
        without_token.words[word] = ~in_head.words[word];
    add_named (&in_head, type, "id");
    add_named (&in_head, type, "version");
    json_t *head = fields_write_some (&exchange->context, type, value, &in_head);
    bool has_next = json_string_length (json_object_get (head, "page_token")) > 0;
    writer_init (&out, WRITER_TEXT);
    fields_write_to (&exchange->context, type, value, has_next ? NULL : &without_token, &out);
    if (head == NULL || out.failed)
        no_memory (exchange);
    else if (exchange->context.wanted_count == 0)
        show_body (exchange, reply, json_incref (head), writer_result_text (&out));
    json_decref (head);
    writer_close (&out);
}

static void show_ok (struct exchange *exchange, const struct maitre_reply *reply)
{
    const struct codec_type *type = exchange->method->reply;
    struct arena arena;
    arena_init (&arena, exchange->gateway->room, exchange->gateway->room_size);
    void *value = arena_alloc (&arena, type->size);
    if (codec_decode (type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, &arena, value, NULL) !=
        STATUS_OK) {
        problem_answer (exchange, MHD_HTTP_BAD_GATEWAY, "BAD_REPLY", NULL,
            "a node's answer is not understood; is the node newer than this gateway?");
        return;
    }
    budget_spend (reply->body.len * BUDGET_DECODED_BYTE);
    if (is_verbatim (exchange)) {
        show_verbatim (exchange, reply, value);
        return;
    }
    json_t *body = fields_write (&exchange->context, exchange->route->reply, value);
    if (exchange->context.wanted_count > 0) {
        json_decref (body);
        return;
    }
    body = unwrap (exchange, body);
    if (body == NULL) {
        no_result (exchange);
        return;
    }
    paging_output (exchange, body);
    if (!collect_output (exchange, body, reply->body.len)) {
        json_decref (body);
        return;
    }
    if ((exchange->related.getter != NULL || related_expands (exchange)) && !keep (exchange, reply))
        exchange->related.failed = true; /* the reply could not wait for further reads */
    struct writer text;
    writer_init (&text, WRITER_TEXT);
    bool needs_tree = !is_unexpanded_json (exchange) || json_object_get (body, "version") == NULL; /* for the ETag */
    if (related_output (exchange, body, needs_tree ? NULL : &text))
        show_body (exchange, reply, body, writer_result_text (&text));
    else
        json_decref (body);
    writer_close (&text);
}

void show_reply (struct exchange *exchange, const struct maitre_reply *reply)
{
    if (exchange->related.early && keep (exchange, reply))
        return; /* the end of that read shows the reply */
    if (exchange->related.early) {
        no_memory (exchange);
        return;
    }
    exchange->related.reading = false;
    exchange->context.wanted_count = 0;
    exchange->context.now_ms = gateway_now_ms ();
    if (reply->status == MAITRE_OK)
        show_ok (exchange, reply);
    else if (exchange->html && reply->status == MAITRE_UNIMPLEMENTED &&
             json_object_del (exchange->input, "with_logo") == 0)
        exchange->collected.goes_on = true; /* before cluster version 4, there is none */
    else
        problem_from (exchange, reply);
    if (reply->status != MAITRE_OK && reply->replayed && exchange->response != NULL)
        answer_header (exchange, "Idempotency-Replayed", "true");
    if (exchange->collected.goes_on) {
        exchange->collected.goes_on = false;
        api_again (exchange);
        return;
    }
    if (exchange->response != NULL)
        tell_caches (exchange);
    else if (exchange->watch.wake_us != 0 || exchange->lookups > 0)
        return; /* watch_tick goes on, or the last of the reads */
    else if (keep (exchange, reply))
        api_look_up (exchange);
    else
        no_memory (exchange);
    if (exchange->response == NULL && exchange->lookups == 0 && exchange->related.failed)
        show_reply (exchange, reply); /* no read could be started: answer without the additions */
}
