/* GET /v1/events: what differs from other routes.
 *
 * With `about`, a page is an ordinary call of events.Read. Without it, pages come from libmaitre's cluster feed. Either
 * can be sent as Server-Sent Events, page by page, for as long as the client listens.
 *
 * Each event's id is its cursor, so that a browser that reconnects says where it was (Last-Event-ID), to any gateway.
 * The next page is requested once the last one is on its way, so a slow client costs no more than one page. Any failure
 * ends the stream, and the browser learns the reason when it reconnects.
 *
 * The connection is suspended whenever a page or an offer is being fetched, so the exchange outlives those calls.
 */
#include <maitre_feed.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/exchange/calls.h"
#include "schemas/generated/common.h"
#include "schemas/generated/events.h"
#include "schemas/generated/methods.h"

#define EVENT_STREAM "text/event-stream"
#define WAIT_MS 15000     /* then a line without an event tells both sides that the other is there */
#define BLOCK_BYTES 16384 /* that libmicrohttpd takes at once */

struct stream {
    struct gateway *gateway;
    struct exchange *exchange; /* gone before free_stream */
    struct stream *previous, *next;
    struct events_read_request request;
    uint64_t kinds[EVENTS_READ_REQUEST_KINDS_COUNT_MAX];

    /* With `about`: */
    uint8_t cursor[EVENT_CURSOR_LEN_MAX];
    void *body; /* of the last page */
    size_t body_len;
    /* Without it: */
    struct maitre_cluster_feed *feed;
    const struct maitre_page *page; /* NULL while the feed reads */

    char *text; /* on its way out */
    size_t len, sent;
    /* Not NULL once the response has begun; libmicrohttpd then owns the stream. While a page is fetched, the exchange
     * has no response, so that one that appears there means a failed look-up. */
    struct MHD_Response *response;
    bool asking;
    bool over;
};

static bool is_feed (const struct exchange *exchange)
{
    return exchange->method->number == METHOD_NUMBER_EVENTS_READ;
}

static bool wants_stream (const struct exchange *exchange)
{
    const char *accepted = exchange_header (exchange, MHD_HTTP_HEADER_ACCEPT);
    return is_feed (exchange) && accepted != NULL && strstr (accepted, EVENT_STREAM) != NULL;
}

static void no_memory (struct exchange *exchange)
{
    problem_answer (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory");
}

/* ---- pages as JSON. NULL: failed. They are incomplete while context.wanted names offers. */

static json_t *not_understood (struct stream *stream)
{
    if (stream->response == NULL)
        problem_answer (stream->exchange, MHD_HTTP_BAD_GATEWAY, "BAD_REPLY", NULL,
            "a node's answer is not understood; is the node newer than this gateway?");
    return NULL;
}

static json_t *shard_page (struct stream *stream)
{
    struct exchange *exchange = stream->exchange;
    struct arena arena;
    struct events_read_reply page;
    arena_init (&arena, stream->gateway->room, stream->gateway->room_size);
    if (codec_decode (&events_read_reply_type, bytes_of (stream->body, stream->body_len), CODEC_LENIENT, &arena, &page,
            NULL) != STATUS_OK)
        return not_understood (stream);
    stream->request.has_cursor = true;
    stream->request.cursor = bytes_of (memcpy (stream->cursor, page.cursor.data, page.cursor.len), page.cursor.len);
    return fields_write (&exchange->context, exchange->route->reply, &page);
}

static json_t *cluster_page (struct stream *stream)
{
    const struct web_type *reply = stream->exchange->route->reply;
    const struct web_type *type = reply->fields[fields_named (reply, "events")].type;
    const struct maitre_page *page = stream->page;
    json_t *events = json_array ();
    for (size_t i = 0; i < page->events_count; i++) {
        struct arena arena;
        struct feed_event event;
        struct maitre_bytes encoded = page->events[i].encoded;
        arena_init (&arena, stream->gateway->room, stream->gateway->room_size);
        json_t *object = codec_decode (&feed_event_type, bytes_of (encoded.data, encoded.len), CODEC_LENIENT, &arena,
                             &event, NULL) == STATUS_OK
                             ? fields_write (&stream->exchange->context, type, &event)
                             : not_understood (stream);
        json_object_set_new (object, "cursor", json_string (page->events[i].cursor));
        if (json_array_append_new (events, object) != 0) {
            json_decref (events);
            return NULL;
        }
    }
    return json_pack ("{s:o, s:s, s:b}", "events", events, "cursor", page->cursor, "more", page->more);
}

/* ---- Server-Sent Events */

/* One event, or with data NULL only the position in the feed. */
static void write_event (FILE *out, const json_t *cursor, const json_t *kind, const json_t *data)
{
    char *text = data != NULL ? json_dumps (data, JSON_COMPACT) : NULL;
    fprintf (out, "id: %s\n", json_string_value (cursor));
    if (text != NULL)
        fprintf (out, "event: %s\ndata: %s\n", json_string_value (kind), text);
    fputc ('\n', out);
    budget_spend (text != NULL ? strlen (text) * BUDGET_PRINTED_BYTE : 0);
    free (text);
}

/* False without memory. */
static bool write_page (struct stream *stream, json_t *page)
{
    json_t *event;
    size_t index;
    free (stream->text);
    stream->text = NULL;
    stream->len = stream->sent = 0;
    FILE *out = page != NULL ? open_memstream (&stream->text, &stream->len) : NULL;
    if (out == NULL)
        return false;
    json_array_foreach (json_object_get (page, "events"), index, event)
    {
        json_t *cursor = json_incref (json_object_get (event, "cursor"));
        json_object_del (event, "cursor");
        write_event (out, cursor, json_object_get (event, "kind"), event);
        json_decref (cursor);
    }
    write_event (out, json_object_get (page, "cursor"), NULL, NULL);
    return fclose (out) == 0 && stream->text != NULL;
}

static void free_stream (void *user)
{
    struct stream *stream = user;
    struct gateway *gateway = stream->gateway;
    if (stream->previous != NULL)
        stream->previous->next = stream->next;
    else
        gateway->streams = stream->next;
    if (stream->next != NULL)
        stream->next->previous = stream->previous;
    gateway->streaming--;
    maitre_cluster_feed_close (&stream->feed);
    free (stream->body);
    free (stream->text);
    free (stream);
}

static void ask (struct stream *stream, uint32_t wait_ms);

static void ask_next (struct exchange *exchange)
{
    ask (exchange->stream, WAIT_MS);
}

static ssize_t read_stream (void *user, uint64_t position, char *buffer, size_t size)
{
    struct stream *stream = user;
    (void) position;
    if (stream->sent == stream->len && !stream->over && !stream->asking)
        work_run (stream->exchange, ask_next);
    bool idle = work_is_idle (stream->exchange);
    if (idle && stream->sent < stream->len) {
        size_t len = stream->len - stream->sent < size ? stream->len - stream->sent : size;
        memcpy (buffer, stream->text + stream->sent, len);
        stream->sent += len;
        return (ssize_t) len;
    }
    if (idle && stream->over && !stream->asking)
        return MHD_CONTENT_READER_END_OF_STREAM;
    stream->exchange->suspended = true;
    MHD_suspend_connection (stream->exchange->connection);
    return 0;
}

static void begin_response (struct stream *stream)
{
    struct exchange *exchange = stream->exchange;
    exchange->response =
        MHD_create_response_from_callback (MHD_SIZE_UNKNOWN, BLOCK_BYTES, read_stream, stream, free_stream);
    stream->response = exchange->response;
    exchange->code = MHD_HTTP_OK;
    answer_header (exchange, MHD_HTTP_HEADER_CONTENT_TYPE, EVENT_STREAM);
    answer_header (exchange, "X-Accel-Buffering", "no"); /* a proxy that gathers would hold events back */
}

/* ---- a page has arrived */

/* Answers the request with its first page, unless it has an error already. Frees the stream if that is all. */
static void answer_first (struct stream *stream, json_t *page)
{
    struct exchange *exchange = stream->exchange;
    if (page != NULL && wants_stream (exchange) && write_page (stream, page))
        begin_response (stream);
    else if (page != NULL && !wants_stream (exchange) && exchange->csv)
        csv_answer (exchange, json_object_get (page, "events"));
    else if (page != NULL && !wants_stream (exchange))
        answer_json (exchange, MHD_HTTP_OK, json_incref (page), "application/json");
    if (exchange->response == NULL)
        no_memory (exchange);
    answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
    if (stream->response == NULL) {
        exchange->stream = NULL;
        free_stream (stream);
    }
}

/* Takes the page over; NULL after a failure. */
static void deliver (struct stream *stream, json_t *page)
{
    struct exchange *exchange = stream->exchange;
    stream->asking = false;
    if (stream->response == NULL) {
        answer_first (stream, page);
    } else {
        if (stream->exchange->response != NULL)
            MHD_destroy_response (stream->exchange->response);
        stream->exchange->response = stream->response;
        stream->over = !write_page (stream, page) || stream->over;
    }
    json_decref (page);
    work_settle (exchange);
}

void events_continue (struct exchange *exchange)
{
    struct stream *stream = exchange->stream;
    if (exchange->response != NULL) {
        deliver (stream, NULL);
        return;
    }
    exchange->context.wanted_count = 0;
    exchange->context.now_ms = gateway_now_ms ();
    json_t *page = stream->feed != NULL ? cluster_page (stream) : shard_page (stream);
    if (page == NULL || exchange->context.wanted_count == 0) {
        exchange->context.known_count = 0; /* a stream must not remember offers for ever */
        deliver (stream, page);
        return;
    }
    json_decref (page);
    api_look_up (exchange); /* the dates of stock events depend on their offers */
    if (exchange->lookups == 0)
        deliver (stream, NULL);
}

static void take_body (struct stream *stream, const struct maitre_reply *reply)
{
    free (stream->body);
    stream->body = reply->status == MAITRE_OK ? malloc (reply->body.len) : NULL;
    stream->body_len = reply->body.len;
    if (stream->body == NULL) {
        deliver (stream, NULL);
        return;
    }
    memcpy (stream->body, reply->body.data, reply->body.len);
    events_continue (stream->exchange);
}

static void shard_answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct stream *stream = user;
    (void) client;
    (void) call;
    take_body (stream, reply);
}

/* cursor: where reading can continue, or NULL. */
static void refuse (struct exchange *exchange, const struct maitre_error *error, const char *cursor)
{
    struct maitre_reply reply = {.status = error->status,
        .reason = error->reason,
        .message = error->message,
        .retry_after_ms = error->retry_after_ms};
    if (error->status != MAITRE_OUT_OF_RANGE && error->status != MAITRE_INVALID_ARGUMENT) {
        problem_from (exchange, &reply);
        return;
    }
    bool bad_request = strcmp (error->reason, "BAD_REQUEST") == 0; /* from a node of an older release */
    json_t *problem = problem_new (exchange, MHD_HTTP_BAD_REQUEST, error->reason, error->message);
    if (!bad_request)
        json_object_set_new (problem, "field", json_string ("cursor"));
    if (cursor != NULL)
        json_object_set_new (problem, "cursor", json_string (cursor));
    answer_json (exchange, MHD_HTTP_BAD_REQUEST, problem, "application/problem+json");
}

static void cluster_answered (
    struct maitre_cluster_feed *feed, const struct maitre_page *page, const struct maitre_error *error, void *user)
{
    struct stream *stream = user;
    (void) feed;
    stream->page = page;
    if (error == NULL) {
        work_run (stream->exchange, events_continue);
        return;
    }
    if (stream->response == NULL)
        refuse (stream->exchange, error, page->cursor);
    deliver (stream, NULL);
}

/* ---- asking for a page */

static void ask (struct stream *stream, uint32_t wait_ms)
{
    uint8_t body[EVENTS_READ_REQUEST_ENCODED_MAX];
    size_t len;
    struct maitre_call_options options;
    stream->exchange->response = NULL;
    stream->asking = true;
    stream->page = NULL;
    if (stream->feed != NULL) {
        stream->gateway->counters.calls++;
        if (stream->gateway->closing ||
            maitre_cluster_feed_start (stream->feed, wait_ms, cluster_answered, stream) != MAITRE_OK)
            deliver (stream, NULL);
        return;
    }
    stream->request.has_wait_ms = true;
    stream->request.wait_ms = wait_ms;
    maitre_call_options_init (&options);
    options.token = stream->exchange->token;
    if (codec_encode (&events_read_request_type, &stream->request, body, sizeof body, &len) != STATUS_OK ||
        !calls_start (stream->exchange, "events.Read", bytes_of (body, len), &options, shard_answered, stream))
        deliver (stream, NULL);
}

/* ---- the request */

/* Reads the parameters into the stream. False after answering what is wrong with them. */
static bool take_request (struct stream *stream)
{
    struct exchange *exchange = stream->exchange;
    struct arena arena;
    struct codec_error why;
    uint8_t encoded[EVENTS_READ_REQUEST_ENCODED_MAX];
    size_t len;
    const char *field = exchange->context.field, *message = exchange->context.why;
    arena_init (&arena, stream->gateway->room, stream->gateway->room_size);
    if (fields_read (&exchange->context, exchange->route->request, exchange->input, &arena, &stream->request) ==
        STATUS_OK) {
        if (codec_encode_explained (&events_read_request_type, &stream->request, encoded, sizeof encoded, &len, &why) ==
            STATUS_OK) {
            for (size_t i = 0; i < stream->request.kinds_count; i++)
                stream->kinds[i] = stream->request.kinds[i];
            stream->request.kinds = stream->kinds;
            return true;
        }
        field = why.path;
        message = why.message;
    }
    problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", field[0] != '\0' ? field : NULL, "%s %s",
        field[0] != '\0' ? field : "the request", message);
    return false;
}

/* NULL after answering why not. */
static struct stream *new_stream (struct exchange *exchange)
{
    struct gateway *gateway = exchange->gateway;
    /* Others need connections, too. */
    if (gateway->draining || gateway->streaming + gateway->watching >= gateway->options.connections_max / 2) {
        problem_answer (exchange, MHD_HTTP_SERVICE_UNAVAILABLE, "TOO_MANY_READERS", NULL,
            "this gateway has too many readers of events; retry later, or at another gateway");
        answer_header (exchange, MHD_HTTP_HEADER_RETRY_AFTER, "5");
        return NULL;
    }
    struct stream *stream = calloc (1, sizeof *stream);
    if (stream == NULL) {
        no_memory (exchange);
        return NULL;
    }
    *stream = (struct stream){.gateway = gateway, .exchange = exchange, .next = gateway->streams};
    if (stream->next != NULL)
        stream->next->previous = stream;
    gateway->streams = stream;
    gateway->streaming++;
    if (!take_request (stream)) {
        free_stream (stream);
        return NULL;
    }
    return exchange->stream = stream;
}

static void open_cluster_feed (struct stream *stream, const char *cursor)
{
    const struct events_read_request *request = &stream->request;
    struct maitre *client = stream->gateway->client;
    struct maitre_cluster_feed_options options;
    maitre_cluster_feed_options_init (&options);
    options.cursor = cursor;
    options.token = stream->exchange->token;
    options.oldest = request->has_oldest && request->oldest;
    options.limit = request->has_limit ? (uint32_t) request->limit : 0;
    if (request->has_customer)
        memcpy (options.customer.b, request->customer.b, ID_SIZE);
    for (size_t i = 0; i < request->kinds_count; i++)
        options.kinds |= 1u << request->kinds[i];
    if (maitre_cluster_feed_open (client, &options, &stream->feed) == MAITRE_OK) {
        ask (stream, request->has_wait_ms ? (uint32_t) request->wait_ms : 0);
        return;
    }
    struct maitre_error error = *maitre_error (client);
    refuse (stream->exchange, &error, NULL);
    deliver (stream, NULL);
}

static void read_cluster_feed (struct exchange *exchange)
{
    json_t *cursor = json_incref (json_object_get (exchange->input, "cursor"));
    /* The other parameters are those of events.Read, which the cluster feed calls with an id of each shard. */
    json_object_del (exchange->input, "cursor");
    json_object_set_new (exchange->input, "about", json_string ("00000000000000000000000000000001"));
    if (cursor != NULL && !json_is_string (cursor))
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", "cursor", "cursor must be given only once");
    else if (new_stream (exchange) != NULL)
        open_cluster_feed (exchange->stream, json_string_value (cursor));
    json_decref (cursor);
}

bool events_input (struct exchange *exchange)
{
    json_t *input = exchange->input;
    const char *last = exchange_header (exchange, "Last-Event-ID");
    if (!is_feed (exchange))
        return false;
    if (wants_stream (exchange) && last != NULL && last[0] != '\0')
        json_object_set_new (input, "cursor", json_string (last));
    if (wants_stream (exchange))
        json_object_del (input, "wait_ms"); /* the first page says at once whether there is anything to listen to */
    if (json_object_get (input, "about") == NULL && json_object_get (input, "all") == NULL &&
        json_object_get (input, "visible") == NULL) {
        read_cluster_feed (exchange);
        return true;
    }
    if (json_object_get (input, "about") == NULL) {
        const char *name = json_object_get (input, "all") != NULL ? "all" : "visible";
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", name,
            "%s reads only the shard of the id in about; leave it out to read every event that you may see", name);
        return true;
    }
    /* A node of 0.6.0 sends `sold` only if the request names it. */
    exchange->added_kinds = json_object_get (input, "kinds") == NULL;
    if (exchange->added_kinds) {
        json_t *kinds = json_array ();
        for (size_t i = 0; i < feed_kind_enum.count; i++)
            json_array_append_new (kinds, json_string (feed_kind_enum.values[i].name));
        json_object_set_new (input, "kinds", kinds);
    }
    return false;
}

bool events_show (struct exchange *exchange, const struct maitre_reply *reply)
{
    /* During an upgrade, a node of an older release refuses the kinds that it does not know. */
    if (exchange->added_kinds && strcmp (reply->reason, "BAD_REQUEST") == 0) {
        exchange->added_kinds = false;
        json_object_del (exchange->input, "kinds");
        api_again (exchange);
        return true;
    }
    if (!wants_stream (exchange) || reply->status != MAITRE_OK)
        return false;
    if (new_stream (exchange) != NULL)
        take_body (exchange->stream, reply);
    return true;
}

void events_drain (struct gateway *gateway)
{
    for (struct stream *stream = gateway->streams, *next; stream != NULL; stream = next) {
        next = stream->next;
        if (stream->over)
            continue;
        stream->over = true;
        if (stream->asking && stream->feed == NULL) {
            calls_cancel (stream->exchange); /* the callbacks go on */
        } else if (stream->asking && stream->page == NULL) {
            maitre_cluster_feed_close (&stream->feed);
            if (stream->response == NULL)
                problem_answer (stream->exchange, MHD_HTTP_SERVICE_UNAVAILABLE, "DRAINING", NULL,
                    "this gateway is about to stop; continue from the same cursor at another one");
            deliver (stream, NULL);
        }
    }
}
