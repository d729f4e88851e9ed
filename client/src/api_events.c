/* The feed: one read after the other, each from where the last one ended.
 *
 * A read that finds nothing waits at the shard's leader. When that dies, the library sends the same read elsewhere, and its cursor
 * goes on where it was. So no node keeps anything about a reader, and no event is lost or given twice.
 */
#include <stdlib.h>

#include <maitre_feed.h>

#include "client/src/api_events.h"
#include "client/src/client.h"
#include "schemas/generated/events.h"
#include "schemas/runtime/feed_cursor.h"

#define WAIT_MS 10000   /* a reader that is idle asks so often */
#define PAUSE_MS_MIN 50 /* after a refusal for want of room, or a failed single attempt */
#define PAGE_EVENTS 100

struct maitre_feed {
    struct maitre *client;
    struct events_read_request request;
    uint64_t kinds[EVENTS_READ_REQUEST_KINDS_COUNT_MAX];
    struct client_origin origin;
    struct maitre_cursor cursor; /* of the next read */
    struct maitre_cursor given;  /* what the caller has */
    struct maitre_event events[PAGE_EVENTS];
    size_t events_count, events_at;
    uint64_t call; /* the read under way; 0: none */
    uint32_t pause_ms;
    bool reached; /* the latest read that ended was answered with a page */
    bool failed;  /* error says why, and has not been told */
    struct maitre_error error;
    maitre_event_fn *callback;
    void *user;
    bool inside, closed; /* a callback runs; it closed the feed */
};

void client_event_kinds_in (
    uint32_t mask, uint64_t kinds[EVENTS_READ_REQUEST_KINDS_COUNT_MAX], struct events_read_request *request)
{
    request->kinds = kinds;
    request->kinds_count = 0;
    for (uint64_t kind = 1; kind <= MAITRE_STOCK_SOLD; kind++)
        if ((mask >> kind & 1) != 0)
            kinds[request->kinds_count++] = kind;
    request->has_kinds = request->kinds_count > 0;
}

enum maitre_status maitre_feed_open (
    struct maitre *client, const struct maitre_feed_options *options, struct maitre_feed **out)
{
    if (out == NULL)
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "feed", "there is no place for the feed (NULL)");
    *out = NULL;
    if (options == NULL || CLIENT_OPTIONS_SIZE (options) < sizeof *options ||
        options->cursor.len > sizeof options->cursor.data ||
        maitre_id_is_zero (&options->about) != (options->shard > 0))
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "options",
            "a feed is about one thing or one shard; its options need their size, and a cursor must come from a feed");
    if ((options->kinds & ~(CLIENT_EVENT_KINDS | MAITRE_WITH_PAYMENTS)) != 0)
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "options", CLIENT_BAD_KINDS);
    struct maitre_feed *feed = calloc (1, sizeof *feed);
    if (feed == NULL)
        return client_refuse (client, MAITRE_RESOURCE_EXHAUSTED, "", "no memory for a feed");
    struct events_read_request *request = &feed->request;
    request->about = options->shard > 0 ? id_make (0, options->shard - 1, 1) : client_id_in (&options->about);
    request->has_customer = !maitre_id_is_zero (&options->customer);
    request->customer = client_id_in (&options->customer);
    request->has_all = request->all = options->shard > 0 && !request->has_customer;
    feed->client = client;
    feed->cursor = feed->given = options->cursor;
    feed->request.has_oldest = feed->request.oldest = options->oldest;
    feed->request.has_limit = true;
    feed->request.limit = PAGE_EVENTS;
    uint32_t kinds = options->kinds & CLIENT_EVENT_KINDS;
    request->has_payments = request->payments = (options->kinds & MAITRE_WITH_PAYMENTS) != 0;
    if (request->payments && kinds != 0)
        kinds |= 1u << MAITRE_PAYMENT_CHANGED;
    client_event_kinds_in (kinds, feed->kinds, request);
    bool starts_now = options->cursor.len == 0 && !options->oldest;
    enum maitre_status status = starts_now ? client_origin_init (&feed->origin, client, request) : MAITRE_OK;
    if (status == MAITRE_OK)
        *out = feed;
    else
        free (feed);
    return status;
}

/* ---- one page */

static void take_cursor (struct bytes in, struct maitre_cursor *out)
{
    out->len = in.len < sizeof out->data ? in.len : sizeof out->data;
    memcpy (out->data, in.data, out->len);
}

void client_event_out (const struct feed_event *in, struct maitre_event *out)
{
    *out = (struct maitre_event){.seq = in->seq,
        .at_ms = in->at_ms,
        /* A node of 0.6.0 sends `sold` to the reader of a whole shard as `work` with a range. */
        .kind = in->kind == FEED_KIND_WORK && in->has_first ? MAITRE_STOCK_SOLD : (enum maitre_event_kind) in->kind,
        .entity = client_id_out (&in->entity),
        .version = in->version,
        .first = (uint32_t) in->first,
        .last = (uint32_t) in->last,
        .stage = (uint32_t) (in->has_reservation_stage   ? in->reservation_stage
                             : in->has_reservation_state ? in->reservation_state
                                                         : 0),
        .state = (uint32_t) (in->has_reservation_state ? in->reservation_state
                             : in->has_order_state     ? in->order_state
                             : in->has_offer_state     ? in->offer_state
                                                       : 0)};
    if (in->has_customer)
        out->customer = client_id_out (&in->customer);
    if (in->has_actor)
        out->actor = client_id_out (&in->actor);
    if (in->has_request)
        out->request_id = client_id_out (&in->request);
    if (in->has_cursor)
        take_cursor (in->cursor, &out->cursor);
    for (size_t i = 0; i < in->providers_count && i < MAITRE_EVENT_PROVIDERS_MAX; i++)
        out->providers[out->providers_count++] = client_id_out (&in->providers[i]);
}

/* The first read has found the end of the feed. Goes back to where that was when the feed was opened. */
static void go_to_origin (struct maitre_feed *feed)
{
    struct feed_cursor at;
    if (feed_cursor_read (bytes_of (feed->cursor.data, feed->cursor.len), &at)) {
        at.next = client_origin_settle (&feed->origin, at.shard, at.next);
        feed_cursor_write (at, feed->cursor.data);
    }
    if (feed->origin.overtaken) {
        feed->failed = true;
        client_error (&feed->error, STATUS_OUT_OF_RANGE, "COMPACTED", CLIENT_ORIGIN_OVERTAKEN);
    }
    client_origin_close (&feed->origin);
}

static bool take_page (struct maitre_feed *feed, const struct maitre_reply *reply)
{
    void *decoded;
    feed->events_at = feed->events_count = 0;
    if (client_decode (&events_read_reply_type, reply->body, &decoded) != MAITRE_OK)
        return false;
    const struct events_read_reply *page = decoded;
    bool as_asked = page->events_count <= PAGE_EVENTS;
    for (size_t i = 0; as_asked && i < page->events_count; i++)
        client_event_out (&page->events[i], &feed->events[feed->events_count++]);
    if (as_asked)
        take_cursor (page->cursor, &feed->cursor);
    free (decoded);
    if (!as_asked)
        return false;
    if (!feed->request.has_cursor)
        go_to_origin (feed);
    return true;
}

static void fail (struct maitre_feed *feed, const struct maitre_reply *reply)
{
    struct refusal refusal;
    feed->failed = true;
    feed->error = (struct maitre_error){.status = reply->status, .retry_after_ms = reply->retry_after_ms};
    client_text (feed->error.reason, sizeof feed->error.reason, bytes_text (reply->reason));
    client_text (feed->error.message, sizeof feed->error.message, bytes_text (reply->message));
    if (strcmp (reply->reason, "COMPACTED") == 0 &&
        codec_decode (&refusal_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, NULL, &refusal,
            NULL) == STATUS_OK &&
        refusal.has_cursor)
        take_cursor (refusal.cursor, &feed->cursor);
}

/* What passes by itself is asked again: the cluster has no leader, or no room, for now. */
static bool passes (const struct maitre_reply *reply)
{
    return reply->status == MAITRE_UNAVAILABLE || reply->status == MAITRE_DEADLINE_EXCEEDED ||
           reply->status == MAITRE_RESOURCE_EXHAUSTED || strcmp (reply->reason, "IN_DOUBT") == 0;
}

static maitre_reply_fn answered;

/* A blocking reader must tell a quiet shard from an unavailable one, and a waiting read is silent in both cases. So it
 * waits only after an answer, and for one attempt; after a failure it reads without waiting. */
static enum maitre_status ask (struct maitre_feed *feed, bool blocking)
{
    struct events_read_request *request = &feed->request;
    request->has_cursor = feed->cursor.len > 0;
    request->cursor = bytes_of (feed->cursor.data, feed->cursor.len);
    /* Who does not know yet where he begins does not wait there: were the answer lost, what came meanwhile would be, too. */
    request->has_wait_ms = request->has_cursor && (feed->reached || !blocking);
    struct maitre_call_options options = {
        .size = sizeof options, .attempts_max = blocking && request->has_wait_ms ? 1 : 0};
    request->wait_ms = WAIT_MS;
    uint32_t pause_ms = feed->pause_ms;
    feed->pause_ms = 0;
    return client_invoke_later (
        feed->client, METHOD_NUMBER_EVENTS_READ, request, &options, pause_ms, answered, feed, &feed->call);
}

/* ---- event loops */

static bool tell (struct maitre_feed *feed, const struct maitre_event *event, const struct maitre_error *error)
{
    feed->inside = true;
    feed->callback (feed, event, error, feed->user);
    feed->inside = false;
    return !feed->closed;
}

/* Gives what there is and asks on; frees a feed that a callback has closed. */
static void deliver (struct maitre_feed *feed)
{
    bool open = true;
    while (open && feed->events_at < feed->events_count) {
        const struct maitre_event *event = &feed->events[feed->events_at++];
        feed->given = event->cursor;
        open = tell (feed, event, NULL);
    }
    bool over = feed->failed && strcmp (feed->error.reason, "COMPACTED") != 0;
    if (open && feed->failed) {
        feed->failed = false;
        open = tell (feed, NULL, &feed->error);
    }
    if (open && !over) {
        feed->given = feed->cursor;
        if (ask (feed, false) != MAITRE_OK)
            open = tell (feed, NULL, maitre_error (feed->client));
    }
    if (!open)
        free (feed);
}

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct maitre_feed *feed = user;
    (void) client;
    (void) call;
    feed->call = 0;
    if (feed->closed) {
        free (feed);
        return;
    }
    feed->events_at = feed->events_count = 0;
    feed->reached = reply->status == MAITRE_OK;
    if (reply->status == MAITRE_OK && !take_page (feed, reply))
        fail (feed, &(struct maitre_reply){.status = MAITRE_INTERNAL,
                        .reason = "BAD_REPLY",
                        .message = "the node's events are not understood; is the node newer than this library?"});
    else if (reply->status != MAITRE_OK && !passes (reply))
        fail (feed, reply);
    else if (reply->status == MAITRE_RESOURCE_EXHAUSTED || (!feed->reached && feed->callback == NULL))
        feed->pause_ms = reply->retry_after_ms > PAUSE_MS_MIN ? reply->retry_after_ms : PAUSE_MS_MIN;
    if (feed->callback != NULL)
        deliver (feed);
}

enum maitre_status maitre_feed_start (struct maitre_feed *feed, maitre_event_fn *callback, void *user)
{
    if (feed == NULL)
        return MAITRE_INVALID_ARGUMENT;
    if (callback == NULL || feed->callback != NULL)
        return client_refuse (
            feed->client, MAITRE_INVALID_ARGUMENT, "callback", "a feed is started once, with a callback");
    enum maitre_status status = feed->call == 0 ? ask (feed, false) : MAITRE_OK;
    if (status == MAITRE_OK) {
        feed->callback = callback;
        feed->user = user;
    }
    return status;
}

/* ---- blocking */

static enum maitre_status give (struct maitre_feed *feed, const struct maitre_event **event)
{
    *event = &feed->events[feed->events_at++];
    feed->given = (*event)->cursor;
    return MAITRE_OK;
}

/* Released programs expect the same status and reason whether or not a node has answered. */
static enum maitre_status time_out (struct maitre_feed *feed)
{
    uint32_t connected;
    maitre_nodes (feed->client, &connected);
    bool unanswered = connected == 0 || !feed->reached;
    client_error (&feed->client->error, STATUS_DEADLINE_EXCEEDED, "NO_EVENT", "%s; call it again to wait on",
        unanswered ? "no node answered, so there may be unread events" : "nothing has happened in this time");
    feed->client->error.retryable = unanswered;
    return MAITRE_DEADLINE_EXCEEDED;
}

static enum maitre_status next (struct maitre_feed *feed, uint64_t until_us, const struct maitre_event **event)
{
    for (;;) {
        if (feed->events_at < feed->events_count)
            return give (feed, event);
        if (feed->failed) {
            feed->failed = false;
            client_error_again (feed->client, &feed->error);
            return feed->error.status;
        }
        if (feed->call == 0) {
            feed->given = feed->cursor;
            enum maitre_status status = ask (feed, true);
            if (status != MAITRE_OK)
                return status;
        }
        uint64_t now_us = client_now_us (), left_ms = until_us > now_us ? (until_us - now_us + 999) / 1000 : 0;
        enum maitre_status waited = client_loop_wait (feed->client, left_ms > 1000 ? 1000 : (int) left_ms);
        if (waited != MAITRE_OK)
            return waited;
        if (left_ms == 0 && feed->call != 0)
            return time_out (feed);
    }
}

enum maitre_status maitre_feed_next (struct maitre_feed *feed, int timeout_ms, const struct maitre_event **event)
{
    if (feed == NULL || event == NULL)
        return MAITRE_INVALID_ARGUMENT;
    struct maitre *client = feed->client;
    *event = NULL;
    enum maitre_status status = client_enter (client, true);
    if (status != MAITRE_OK)
        return status;
    if (feed->callback != NULL)
        status = client_refuse (client, MAITRE_FAILED_PRECONDITION, "feed", "a feed that was started calls back");
    else
        status = next (feed, timeout_ms < 0 ? UINT64_MAX : client_now_us () + (uint64_t) timeout_ms * 1000, event);
    client_leave (client);
    return status;
}

void maitre_feed_cursor (const struct maitre_feed *feed, struct maitre_cursor *cursor)
{
    if (cursor != NULL)
        *cursor = feed != NULL ? feed->given : (struct maitre_cursor){0};
}

void maitre_feed_close (struct maitre_feed **self_p)
{
    struct maitre_feed *feed = self_p != NULL ? *self_p : NULL;
    if (feed == NULL)
        return;
    *self_p = NULL;
    feed->closed = true;
    client_origin_close (&feed->origin);
    /* `answered`, or the callback that runs now, frees it. */
    if (feed->call != 0 && maitre_cancel (feed->client, feed->call) == MAITRE_OK)
        return;
    if (!feed->inside)
        free (feed);
}
