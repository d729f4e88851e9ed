/* GET /v1/events as Server-Sent Events: the feed, read page by page, for as long as somebody listens.
 *
 * Each event's id is its cursor, so that a browser that comes back says where it was (Last-Event-ID), to any gateway. The next page is
 * asked for once the last one is on its way: who listens slowly reads slowly, and costs no more than one page. Whatever fails ends the
 * answer, and the browser hears why when it comes back.
 */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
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
    uint8_t cursor[EVENT_CURSOR_LEN_MAX];
    char *text; /* on its way out */
    size_t len, sent;
    uint64_t call; /* the next page is under way */
    bool suspended;
    bool asking;
    bool over;
};

static bool wants_stream (const struct exchange *exchange)
{
    const char *accepted = exchange_header (exchange, MHD_HTTP_HEADER_ACCEPT);
    return exchange->method->number == METHOD_NUMBER_EVENTS_READ && accepted != NULL &&
           strstr (accepted, EVENT_STREAM) != NULL;
}

void events_input (struct exchange *exchange)
{
    const char *last = exchange_header (exchange, "Last-Event-ID");
    if (!wants_stream (exchange))
        return;
    if (last != NULL && last[0] != '\0')
        json_object_set_new (exchange->input, "cursor", json_string (last));
    json_object_del (
        exchange->input, "wait_ms"); /* the first page says at once whether there is anything to listen to */
}

/* ---- what is written */

/* One event, or with data NULL only the place in the feed. */
static void write_event (FILE *out, const json_t *cursor, const json_t *kind, const json_t *data)
{
    char *text = data != NULL ? json_dumps (data, JSON_COMPACT) : NULL;
    fprintf (out, "id: %s\n", json_string_value (cursor));
    if (text != NULL)
        fprintf (out, "event: %s\ndata: %s\n", json_string_value (kind), text);
    fputc ('\n', out);
    free (text);
}

/* False without memory. */
static bool write_page (struct stream *stream, const struct events_read_reply *reply)
{
    struct exchange *exchange = stream->exchange;
    json_t *page = fields_write (&exchange->context, exchange->route->reply, reply), *event;
    size_t index;
    free (stream->text);
    stream->text = NULL;
    stream->len = stream->sent = 0;
    FILE *out = page != NULL ? open_memstream (&stream->text, &stream->len) : NULL;
    if (out == NULL) {
        json_decref (page);
        return false;
    }
    json_array_foreach (json_object_get (page, "events"), index, event)
    {
        json_t *cursor = json_incref (json_object_get (event, "cursor"));
        json_object_del (event, "cursor");
        write_event (out, cursor, json_object_get (event, "kind"), event);
        json_decref (cursor);
    }
    write_event (out, json_object_get (page, "cursor"), NULL, NULL);
    json_decref (page);
    stream->request.has_cursor = true;
    stream->request.cursor = bytes_of (stream->cursor, reply->cursor.len);
    memcpy (stream->cursor, reply->cursor.data, reply->cursor.len);
    return fclose (out) == 0 && stream->text != NULL;
}

/* ---- the next page */

static void go_on (struct stream *stream)
{
    if (stream->suspended)
        MHD_resume_connection (stream->exchange->connection);
    stream->suspended = false;
}

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    struct stream *stream = exchange->stream;
    struct arena arena;
    struct events_read_reply page;
    (void) client;
    (void) call;
    arena_init (&arena, exchange->gateway->room, exchange->gateway->room_size);
    stream->asking = false;
    if (reply->status != MAITRE_OK ||
        codec_decode (&events_read_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, &arena,
            &page, NULL) != STATUS_OK ||
        !write_page (stream, &page))
        stream->over = true;
    go_on (stream);
}

static void ask (struct stream *stream)
{
    struct exchange *exchange = stream->exchange;
    uint8_t body[EVENTS_READ_REQUEST_ENCODED_MAX];
    size_t len;
    stream->request.has_wait_ms = true;
    stream->request.wait_ms = WAIT_MS;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.token = exchange->token;
    exchange->gateway->counters.calls++;
    stream->asking = codec_encode (&events_read_request_type, &stream->request, body, sizeof body, &len) == STATUS_OK &&
                     maitre_start (exchange->gateway->client, "events.Read", (struct maitre_bytes){body, len}, &options,
                         answered, exchange, &stream->call) == MAITRE_OK;
    stream->over = stream->over || !stream->asking;
}

static ssize_t read_stream (void *user, uint64_t position, char *buffer, size_t size)
{
    struct stream *stream = user;
    (void) position;
    if (stream->sent < stream->len) {
        size_t len = stream->len - stream->sent < size ? stream->len - stream->sent : size;
        memcpy (buffer, stream->text + stream->sent, len);
        stream->sent += len;
        return (ssize_t) len;
    }
    if (!stream->over && !stream->asking)
        ask (stream);
    if (stream->over)
        return MHD_CONTENT_READER_END_OF_STREAM;
    stream->suspended = true;
    MHD_suspend_connection (stream->exchange->connection);
    return 0;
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
    free (stream->text);
    free (stream);
}

/* ---- the first page */

static struct stream *open_stream (struct exchange *exchange)
{
    struct gateway *gateway = exchange->gateway;
    struct stream *stream = calloc (1, sizeof *stream);
    if (stream == NULL)
        return NULL;
    stream->gateway = gateway;
    stream->exchange = exchange;
    exchange->response =
        MHD_create_response_from_callback (MHD_SIZE_UNKNOWN, BLOCK_BYTES, read_stream, stream, free_stream);
    if (exchange->response == NULL) {
        free (stream);
        return NULL;
    }
    stream->next = gateway->streams;
    if (stream->next != NULL)
        stream->next->previous = stream;
    gateway->streams = exchange->stream = stream;
    gateway->streaming++;
    exchange->code = MHD_HTTP_OK;
    answer_header (exchange, MHD_HTTP_HEADER_CONTENT_TYPE, EVENT_STREAM);
    answer_header (exchange, "X-Accel-Buffering", "no"); /* a proxy that gathers would hold events back */
    return stream;
}

/* What was asked for, again: the arena of the first time is gone. */
static bool take_request (struct stream *stream)
{
    struct exchange *exchange = stream->exchange;
    struct arena arena;
    uint64_t memory[1024];
    arena_init (&arena, memory, sizeof memory);
    if (fields_read (&exchange->context, exchange->route->request, exchange->input, &arena, &stream->request) !=
        STATUS_OK)
        return false;
    if (stream->request.kinds_count > 0)
        memcpy (stream->kinds, stream->request.kinds, stream->request.kinds_count * sizeof *stream->kinds);
    stream->request.kinds = stream->kinds;
    return true;
}

bool events_show (struct exchange *exchange, const void *reply)
{
    struct gateway *gateway = exchange->gateway;
    if (!wants_stream (exchange))
        return false;
    /* Others need connections, too. */
    if (gateway->draining || gateway->streaming + gateway->watching >= gateway->options.connections_max / 2) {
        problem_answer (exchange, MHD_HTTP_SERVICE_UNAVAILABLE, "TOO_MANY_READERS", NULL,
            "as many listen here as may; ask another gateway, or read page by page");
        answer_header (exchange, MHD_HTTP_HEADER_RETRY_AFTER, "5");
        return true;
    }
    struct stream *stream = open_stream (exchange);
    if (stream == NULL)
        problem_answer (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory");
    else if (!take_request (stream) || !write_page (stream, reply))
        stream->over = true;
    return true;
}

void events_drain (struct gateway *gateway)
{
    for (struct stream *stream = gateway->streams; stream != NULL; stream = stream->next) {
        if (stream->over)
            continue;
        stream->over = true;
        if (stream->asking)
            maitre_cancel (gateway->client, stream->call); /* `answered` goes on */
    }
}
