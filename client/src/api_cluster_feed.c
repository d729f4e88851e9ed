/* The cluster feed: reads the feed of every shard and merges the events into pages.
 *
 * Invariants
 *   1. `position` is just after the events that the caller has received. A shard without queued events is at the place
 *      from which its next read starts.
 *   2. A shard has at most one read in flight, and reads start only while the caller waits for a page. A read may
 *      outlast its page; its events then wait in the queue.
 *   3. No page is made before every shard has a position.
 *
 * A node keeps a waiting read until its time is over, even if the feed has been closed. A shard's wait therefore starts
 * short and doubles, so that a program that opens a feed for each page leaves few reads behind.
 */
#include <stdlib.h>

#include <maitre_feed.h>

#include "client/src/api_events.h"
#include "client/src/client.h"
#include "client/src/cluster_cursor.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/events.h"
#include "schemas/runtime/feed_cursor.h"

#define EVENTS_KEY 1 /* of the list in an events-read-reply */
#define LIMIT_DEFAULT 100
#define LIMIT_MAX 1000
#define CURSOR_POSITIONS_MAX 256000 /* in the cursors of one page, which bounds its size with very many shards */
#define WAIT_MS_MIN 50
#define WAIT_MS_MAX 10000
#define PAUSE_MS 100        /* before a shard that has failed is read again */
#define CATCH_UP_US 1000000 /* how long a page waits for shards that have more to read */

struct source {
    struct maitre_cluster_feed *feed;
    uint64_t call;   /* the read in flight; 0: none */
    uint64_t next;   /* where the next read starts; 0: not known yet */
    uint64_t oldest; /* after COMPACTED, where reading can continue; otherwise 0 */
    uint32_t queued, limit, wait_ms;
    bool answered; /* at least once since the feed was opened */
    bool pending;  /* it must be read before an empty page is made */
    bool more;     /* its last reply did not reach the end of its feed */
    bool failing;  /* its last read failed for a reason that passes */
};

struct queued_event {
    uint64_t at_ms, seq;
    uint32_t shard_index;
    struct maitre_bytes encoded; /* owned */
};

struct maitre_cluster_feed {
    struct maitre *client;
    struct events_read_request request;
    uint64_t kinds[EVENTS_READ_REQUEST_KINDS_COUNT_MAX];
    char *token;
    uint32_t limit;

    struct client_origin origin;
    struct cluster_cursor position;
    struct source *sources; /* NULL until the number of shards is known */
    uint64_t ring_call;
    uint32_t calls; /* in flight */
    struct queued_event *queue;
    size_t queue_count, queue_size;

    maitre_page_fn *callback; /* not NULL while the caller waits for a page */
    void *user;
    uint64_t asked_us, until_us;
    struct maitre_page page;
    struct maitre_error error;   /* status OK: none; otherwise it is reported next */
    struct maitre_error trouble; /* why a shard was last `failing` */
    bool advancing, closed;
};

static void set_error (struct maitre_error *error, const struct maitre_reply *reply)
{
    *error = (struct maitre_error){
        .status = reply->status, .retryable = reply->retryable, .retry_after_ms = reply->retry_after_ms};
    client_text (error->reason, sizeof error->reason, bytes_text (reply->reason));
    client_text (error->message, sizeof error->message, bytes_text (reply->message));
}

static void fail (struct maitre_cluster_feed *feed, enum maitre_status status, const char *reason, const char *message)
{
    set_error (&feed->error, &(struct maitre_reply){.status = status, .reason = reason, .message = message});
}

static void fail_without_memory (struct maitre_cluster_feed *feed)
{
    fail (feed, MAITRE_RESOURCE_EXHAUSTED, "NO_MEMORY", "there is no memory for the events; use a smaller limit");
}

static void fail_unreadable (struct maitre_cluster_feed *feed)
{
    fail (feed, MAITRE_INTERNAL, "BAD_REPLY", "a node's reply cannot be read; is the node newer than this library?");
}

static void free_const (const void *memory)
{
    free ((void *) (uintptr_t) memory);
}

static void clear_page (struct maitre_page *page)
{
    for (size_t i = 0; i < page->events_count; i++) {
        free_const (page->events[i].cursor);
        free_const (page->events[i].encoded.data);
    }
    free_const (page->events);
    free_const (page->cursor);
    *page = (struct maitre_page){0};
}

static void destroy (struct maitre_cluster_feed *feed)
{
    clear_page (&feed->page);
    for (size_t i = 0; i < feed->queue_count; i++)
        free_const (feed->queue[i].encoded.data);
    free (feed->queue);
    free (feed->sources);
    free (feed->position.next);
    free (feed->token);
    free (feed);
}

/* ---- replies */

static void advance (struct maitre_cluster_feed *feed);

static bool enqueue (
    struct maitre_cluster_feed *feed, uint32_t shard_index, const struct feed_event *event, struct bytes encoded)
{
    if (feed->queue_count == feed->queue_size) {
        size_t size = 2 * feed->queue_size + LIMIT_DEFAULT;
        struct queued_event *queue = realloc (feed->queue, size * sizeof *queue);
        if (queue == NULL)
            return false;
        feed->queue = queue;
        feed->queue_size = size;
    }
    void *copy = malloc (encoded.len);
    if (copy == NULL)
        return false;
    feed->queue[feed->queue_count++] = (struct queued_event){.at_ms = event->at_ms,
        .seq = event->seq,
        .shard_index = shard_index,
        .encoded = {memcpy (copy, encoded.data, encoded.len), encoded.len}};
    return true;
}

static void take_events (
    struct source *source, const struct events_read_reply *reply, struct bytes body, const struct feed_cursor *end)
{
    struct maitre_cluster_feed *feed = source->feed;
    uint32_t index = (uint32_t) (source - feed->sources);
    uint64_t next = source->next == 0 ? client_origin_settle (&feed->origin, index + 1, end->next) : end->next;
    feed->position.cluster = end->cluster;
    if (source->queued == 0)
        feed->position.next[index] = reply->events_count > 0 ? reply->events[0].seq : next;
    source->next = next;
    source->more = (reply->has_more && reply->more) || next < end->next;
    struct bytes rest = codec_list_begin (body, EVENTS_KEY);
    for (size_t i = 0; i < reply->events_count; i++, source->queued++) {
        struct bytes encoded = codec_list_next (&rest);
        if (encoded.len == 0 || !enqueue (feed, index, &reply->events[i], encoded)) {
            source->next = reply->events[i].seq;
            source->more = true;
            (encoded.len == 0 ? fail_unreadable : fail_without_memory) (feed);
            break;
        }
    }
    if (source->more)
        source->limit = 4 * source->limit < feed->limit ? 4 * source->limit : feed->limit;
    if (reply->events_count > 0 || source->wait_ms == 0)
        source->wait_ms = WAIT_MS_MIN;
    else
        source->wait_ms = 2 * source->wait_ms < WAIT_MS_MAX ? 2 * source->wait_ms : WAIT_MS_MAX;
}

static void take_success (struct source *source, const struct maitre_reply *reply)
{
    void *decoded;
    struct feed_cursor end;
    enum maitre_status status = client_decode (&events_read_reply_type, reply->body, &decoded);
    const struct events_read_reply *page = decoded;
    if (status == MAITRE_RESOURCE_EXHAUSTED)
        fail_without_memory (source->feed);
    else if (status != MAITRE_OK || page->events_count > LIMIT_MAX || !feed_cursor_read (page->cursor, &end))
        fail_unreadable (source->feed);
    else
        take_events (source, page, bytes_of (reply->body.data, reply->body.len), &end);
    free (decoded);
}

static void take_refusal (struct source *source, const struct maitre_reply *reply)
{
    struct refusal refusal;
    struct feed_cursor oldest;
    source->failing = reply->status == MAITRE_UNAVAILABLE || reply->status == MAITRE_DEADLINE_EXCEEDED ||
                      reply->status == MAITRE_RESOURCE_EXHAUSTED;
    if (source->failing)
        set_error (&source->feed->trouble, reply);
    else if (strcmp (reply->reason, "COMPACTED") == 0 &&
             codec_decode (&refusal_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, NULL, &refusal,
                 NULL) == STATUS_OK &&
             refusal.has_cursor && feed_cursor_read (refusal.cursor, &oldest))
        source->oldest = oldest.next;
    else
        set_error (&source->feed->error, reply);
}

static void read_answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct source *source = user;
    struct maitre_cluster_feed *feed = source->feed;
    (void) client;
    (void) call;
    feed->calls--;
    source->call = 0;
    source->answered = true;
    source->pending = source->failing = source->more = false;
    if (!feed->closed && reply->status == MAITRE_OK)
        take_success (source, reply);
    else if (!feed->closed)
        take_refusal (source, reply);
    advance (feed);
}

static void make_sources (struct maitre_cluster_feed *feed, uint32_t count)
{
    struct cluster_cursor *position = &feed->position;
    if (position->next != NULL && position->shard_count != count) {
        fail (feed, MAITRE_INVALID_ARGUMENT, "OTHER_CLUSTER", "this cursor is of another cluster; begin without one");
        return;
    }
    position->shard_count = count;
    if (position->next == NULL)
        position->next = calloc (count, sizeof *position->next);
    feed->sources = position->next != NULL ? calloc (count, sizeof *feed->sources) : NULL;
    if (feed->sources == NULL) {
        fail_without_memory (feed);
        return;
    }
    if (feed->limit > CURSOR_POSITIONS_MAX / count)
        feed->limit = CURSOR_POSITIONS_MAX / count;
    for (uint32_t i = 0; i < count; i++)
        feed->sources[i] = (struct source){
            .feed = feed, .pending = true, .next = position->next[i], .limit = (feed->limit - 1) / count + 1};
}

static void ring_answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct maitre_cluster_feed *feed = user;
    void *ring = NULL;
    (void) client;
    (void) call;
    feed->calls--;
    feed->ring_call = 0;
    if (reply->status != MAITRE_OK)
        set_error (&feed->error, reply);
    else if (client_decode (&ring_reply_type, reply->body, &ring) != MAITRE_OK)
        fail_unreadable (feed);
    else
        make_sources (feed, (uint32_t) ((const struct ring_reply *) ring)->shard_count);
    free (ring);
    advance (feed);
}

/* ---- reads */

static void start_call (struct maitre_cluster_feed *feed, uint32_t method, const void *request, uint32_t pause_ms,
    maitre_reply_fn *answered, void *user, uint64_t *call)
{
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.token = feed->token;
    if (client_invoke_later (feed->client, method, request, &options, pause_ms, answered, user, call) == MAITRE_OK)
        feed->calls++;
    else
        feed->error = *maitre_error (feed->client);
}

static void start_read (struct maitre_cluster_feed *feed, uint32_t index)
{
    struct source *source = &feed->sources[index];
    struct events_read_request request = feed->request;
    uint8_t cursor[FEED_CURSOR_BYTES];
    uint64_t now_us = client_now_us (), left_ms = feed->until_us > now_us ? (feed->until_us - now_us) / 1000 + 1 : 0;
    request.about = id_make (0, index, 1);
    request.limit = source->limit;
    request.has_cursor = source->next != 0;
    request.cursor = feed_cursor_write (
        (struct feed_cursor){.shard = index + 1, .cluster = feed->position.cluster, .next = source->next}, cursor);
    request.wait_ms = source->more ? 0 : left_ms < source->wait_ms ? left_ms : source->wait_ms;
    start_call (feed, METHOD_NUMBER_EVENTS_READ, &request, source->failing ? PAUSE_MS : 0, read_answered, source,
        &source->call);
}

/* What the shards have reported. */
struct survey {
    uint32_t unanswered, pending, unplaced, more, failing, compacted;
};

static struct survey survey_of (const struct maitre_cluster_feed *feed)
{
    struct survey survey = {0};
    for (uint32_t i = 0; i < feed->position.shard_count; i++) {
        const struct source *source = &feed->sources[i];
        survey.unanswered += !source->answered;
        survey.pending += source->pending;
        survey.unplaced += source->next == 0;
        survey.more += source->more;
        survey.failing += source->failing;
        survey.compacted += source->oldest != 0 && source->queued == 0;
    }
    return survey;
}

static void start_reads (struct maitre_cluster_feed *feed, bool waits)
{
    /* One shard is asked first, so that a bad token or cursor costs one call. */
    uint32_t count = feed->sources[0].answered ? feed->position.shard_count : 1;
    for (uint32_t i = 0; i < count && feed->error.status == MAITRE_OK; i++) {
        const struct source *source = &feed->sources[i];
        bool due = source->pending || waits || (source->more && feed->queue_count < feed->limit);
        if (due && source->call == 0 && source->oldest == 0)
            start_read (feed, i);
    }
}

/* ---- pages */

/* Oldest first. Times never go back within a shard, so this keeps each shard's order. */
static int compare_events (const void *a, const void *b)
{
    const struct queued_event *x = a, *y = b;
    if (x->at_ms != y->at_ms)
        return x->at_ms < y->at_ms ? -1 : 1;
    if (x->shard_index != y->shard_index)
        return x->shard_index < y->shard_index ? -1 : 1;
    return (x->seq > y->seq) - (x->seq < y->seq);
}

/* Gives the queued event to the caller and moves the position past it. False without memory. */
static bool hand_over (
    struct maitre_cluster_feed *feed, const struct queued_event *queued, struct maitre_page_event *out)
{
    struct source *source = &feed->sources[queued->shard_index];
    uint64_t *next = &feed->position.next[queued->shard_index], before = *next;
    void *event;
    if (client_decode (&feed_event_type, queued->encoded, &event) != MAITRE_OK)
        return false;
    client_event_out (event, &out->event);
    out->event.cursor = (struct maitre_cursor){0};
    free (event);
    *next = source->queued == 1 ? source->next : queued->seq + 1;
    out->cursor = cluster_cursor_write (&feed->position);
    if (out->cursor == NULL) {
        *next = before;
        return false;
    }
    source->queued--;
    out->shard = queued->shard_index + 1;
    out->encoded = queued->encoded;
    return true;
}

static void make_page (struct maitre_cluster_feed *feed, const struct survey *survey)
{
    size_t count = feed->queue_count < feed->limit ? feed->queue_count : feed->limit, made = 0;
    struct maitre_page_event *events = calloc (count + 1, sizeof *events);
    if (events != NULL && count > 0) {
        qsort (feed->queue, feed->queue_count, sizeof *feed->queue, compare_events);
        while (made < count && hand_over (feed, &feed->queue[made], &events[made]))
            made++;
        feed->queue_count -= made;
        memmove (feed->queue, feed->queue + made, feed->queue_count * sizeof *feed->queue);
    }
    feed->page = (struct maitre_page){.events = events,
        .events_count = made,
        .cursor = cluster_cursor_write (&feed->position),
        .more = feed->queue_count > 0 || survey->more > 0 || survey->failing > 0};
    if (feed->page.cursor == NULL || made < count)
        fail_without_memory (feed);
}

/* Skips what the shards have dropped, and reports that once. */
static void report_compacted (struct maitre_cluster_feed *feed)
{
    for (uint32_t i = 0; i < feed->position.shard_count; i++) {
        struct source *source = &feed->sources[i];
        if (source->oldest == 0 || source->queued > 0)
            continue;
        feed->position.next[i] = source->next = source->oldest;
        source->oldest = 0;
        source->more = true;
    }
    feed->page.cursor = cluster_cursor_write (&feed->position);
    fail (feed, MAITRE_OUT_OF_RANGE, "COMPACTED",
        "events after this cursor have been dropped; read the current state again, then continue from the cursor that "
        "comes with this error");
}

/* Makes the page or the error that is due. Otherwise it starts the reads that are needed, and returns false. */
static bool conclude (struct maitre_cluster_feed *feed)
{
    if (feed->error.status != MAITRE_OK)
        return true;
    if (feed->sources == NULL && feed->ring_call == 0 && feed->client->map.shard_count != 0)
        make_sources (feed, feed->client->map.shard_count);
    else if (feed->sources == NULL && feed->ring_call == 0)
        start_call (
            feed, METHOD_NUMBER_CLUSTER_RING, &(struct ring_request){0}, 0, ring_answered, feed, &feed->ring_call);
    if (feed->error.status != MAITRE_OK || feed->sources == NULL)
        return feed->error.status != MAITRE_OK;

    struct survey survey = survey_of (feed);
    uint64_t now_us = client_now_us ();
    bool placed = survey.unanswered == 0 && survey.unplaced == 0, empty = feed->queue_count == 0;
    bool caught_up = survey.more == 0 || now_us >= feed->asked_us + CATCH_UP_US;
    bool waits = placed && empty && now_us < feed->until_us, over = survey.pending == 0 && !waits;
    if (placed && survey.compacted > 0) {
        report_compacted (feed);
    } else if (placed && feed->origin.overtaken) {
        feed->origin.overtaken = false;
        feed->page.cursor = cluster_cursor_write (&feed->position);
        fail (feed, MAITRE_OUT_OF_RANGE, "COMPACTED", CLIENT_ORIGIN_OVERTAKEN);
    } else if (placed && (feed->queue_count >= feed->limit || (!empty && caught_up))) {
        make_page (feed, &survey);
    } else if (over && survey.failing > 0 && (empty || !placed)) {
        feed->error = feed->trouble;
    } else if (placed && over && caught_up) {
        make_page (feed, &survey);
    } else {
        start_reads (feed, waits);
        return feed->error.status != MAITRE_OK;
    }
    return true;
}

/* Runs the callback when its page is due, and frees a closed feed. A callback may ask for the next page or close the
 * feed; the loop below then continues, so that the stack does not grow. */
static void advance (struct maitre_cluster_feed *feed)
{
    if (feed->advancing)
        return;
    feed->advancing = true;
    while (!feed->closed && feed->callback != NULL && conclude (feed)) {
        maitre_page_fn *callback = feed->callback;
        struct maitre_error error = feed->error;
        feed->callback = NULL;
        feed->error.status = MAITRE_OK;
        callback (feed, &feed->page, error.status != MAITRE_OK ? &error : NULL, feed->user);
    }
    feed->advancing = false;
    if (feed->closed && feed->calls == 0)
        destroy (feed);
}

/* ---- the interface */

enum maitre_status maitre_cluster_feed_open (
    struct maitre *client, const struct maitre_cluster_feed_options *options, struct maitre_cluster_feed **out)
{
    if (out == NULL)
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "feed", "there is no place for the feed (NULL)");
    *out = NULL;
    if (client == NULL || options == NULL || CLIENT_OPTIONS_SIZE (options) < sizeof *options ||
        options->limit > LIMIT_MAX)
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "options",
            "a feed needs a handle, and options with their size and a limit of at most 1000");
    if ((options->kinds & ~CLIENT_EVENT_KINDS) != 0)
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "options", CLIENT_BAD_KINDS);
    struct maitre_cluster_feed *feed = calloc (1, sizeof *feed);
    if (feed == NULL || (options->token != NULL && (feed->token = strdup (options->token)) == NULL)) {
        free (feed);
        return client_refuse (client, MAITRE_RESOURCE_EXHAUSTED, "", "no memory for a feed");
    }
    if (options->cursor != NULL && !cluster_cursor_read (options->cursor, &feed->position)) {
        destroy (feed);
        return (enum maitre_status) client_error (&client->error, STATUS_INVALID_ARGUMENT, "BAD_CURSOR",
            "this is not a cursor of the feed of all shards; use one that this feed returned, or none");
    }
    feed->client = client;
    feed->limit = options->limit != 0 ? options->limit : LIMIT_DEFAULT;
    feed->request = (struct events_read_request){.has_visible = true,
        .visible = true,
        .has_customer = !maitre_id_is_zero (&options->customer),
        .customer = client_id_in (&options->customer),
        .has_oldest = options->oldest,
        .oldest = options->oldest,
        .has_limit = true,
        .has_wait_ms = true};
    client_event_kinds_in (options->kinds, feed->kinds, &feed->request);
    /* A handle that serves many users must not hold back everybody's writes for the feed of one. */
    bool starts_now = options->cursor == NULL && !options->oldest && options->token == NULL;
    enum maitre_status status = starts_now ? client_origin_init (&feed->origin, client, &feed->request) : MAITRE_OK;
    if (status == MAITRE_OK)
        *out = feed;
    else
        destroy (feed);
    return status;
}

enum maitre_status maitre_cluster_feed_start (
    struct maitre_cluster_feed *feed, uint32_t wait_ms, maitre_page_fn *callback, void *user)
{
    if (feed == NULL)
        return MAITRE_INVALID_ARGUMENT;
    if (callback == NULL || feed->callback != NULL)
        return client_refuse (feed->client, MAITRE_INVALID_ARGUMENT, "callback",
            "a page needs a callback, and the previous page must have arrived");
    clear_page (&feed->page);
    feed->callback = callback;
    feed->user = user;
    feed->asked_us = client_now_us ();
    feed->until_us = feed->asked_us + (uint64_t) wait_ms * 1000;
    for (uint32_t i = 0; feed->sources != NULL && i < feed->position.shard_count; i++)
        feed->sources[i].pending = feed->sources[i].call == 0 || !feed->sources[i].answered;
    advance (feed);
    return MAITRE_OK;
}

struct blocking_read {
    bool done;
    struct maitre_error error;
};

static void page_arrived (
    struct maitre_cluster_feed *feed, const struct maitre_page *page, const struct maitre_error *error, void *user)
{
    struct blocking_read *read = user;
    (void) feed;
    (void) page;
    read->done = true;
    if (error != NULL)
        read->error = *error;
}

enum maitre_status maitre_cluster_feed_read (
    struct maitre_cluster_feed *feed, uint32_t wait_ms, const struct maitre_page **page)
{
    if (feed == NULL || page == NULL)
        return MAITRE_INVALID_ARGUMENT;
    struct blocking_read read = {0};
    *page = &feed->page;
    enum maitre_status status = client_enter (feed->client, true);
    if (status != MAITRE_OK)
        return status;
    status = maitre_cluster_feed_start (feed, wait_ms, page_arrived, &read);
    while (status == MAITRE_OK && !read.done) {
        status = client_loop_wait (feed->client, -1);
        if (status != MAITRE_OK)
            feed->callback = NULL;
    }
    if (read.error.status != MAITRE_OK) {
        client_error_again (feed->client, &read.error);
        status = read.error.status;
    }
    client_leave (feed->client);
    return status;
}

void maitre_cluster_feed_close (struct maitre_cluster_feed **self_p)
{
    struct maitre_cluster_feed *feed = self_p != NULL ? *self_p : NULL;
    if (feed == NULL)
        return;
    *self_p = NULL;
    client_origin_close (&feed->origin);
    bool in_callback = feed->advancing;
    feed->closed = feed->advancing = true; /* the cancelled calls must not free it yet */
    if (feed->ring_call != 0)
        maitre_cancel (feed->client, feed->ring_call);
    for (uint32_t i = 0; feed->sources != NULL && i < feed->position.shard_count; i++)
        if (feed->sources[i].call != 0)
            maitre_cancel (feed->client, feed->sources[i].call);
    feed->advancing = in_callback;
    advance (feed);
}
