/* The event feed: every change to a provider, an offer, a reservation or an order, in order and without gaps.
 *
 * Each shard has one feed, and the cluster feed merges them all. The library resumes reading automatically, including after a failover. Nodes keep no
 * state about readers.
 */
#ifndef MAITRE_FEED_H
#define MAITRE_FEED_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Later releases may add kinds. Skip an event whose kind you do not know. */
/* clang-format off */
enum maitre_event_kind MAITRE_OPEN {
    MAITRE_PROVIDER_CHANGED = 1,
    MAITRE_OFFER_CHANGED = 2,
    MAITRE_RESERVATION_CHANGED = 3,
    MAITRE_ORDER_CHANGED = 4,
    MAITRE_CONVERSATION_CHANGED = 5, /* new message or change of members; delivered to the members */
    MAITRE_STOCK_FREED = 6,          /* stock is free again in buckets `first` to `last`; visible to everyone */
    MAITRE_MEMBERS_CHANGED = 7,      /* a provider's staff has changed */
    MAITRE_WORK_CHANGED = 8,         /* maitre-worker has a new task, or a provider's webhooks have changed */
    MAITRE_PAYMENT_CHANGED = 9,
    MAITRE_STOCK_SOLD = 10 /* stock was taken in buckets `first` to `last`; visible to everyone */
};
/* clang-format on */

/* Returns the name that a kind has in the HTTP API, such as "reservation", or "unknown". */
MAITRE_API const char *maitre_event_kind_name (enum maitre_event_kind kind);

/* A flag for maitre_feed_options.kinds: the feed of an order or a reservation also has the events of its payments. */
#define MAITRE_WITH_PAYMENTS (1u << 31)

#define MAITRE_EVENT_PROVIDERS_MAX 32

/* A position in a feed. A program that saves it can resume there after a restart without missing an event. */
struct maitre_cursor {
    size_t len; /* 0: none */
    uint8_t data[64];
};

struct maitre_event {
    uint64_t seq, at_ms;
    enum maitre_event_kind kind;
    struct maitre_id entity; /* the object that changed; fetch it if `version` is newer than your copy */
    uint64_t version;
    uint32_t state;                     /* a maitre_reserve_state, maitre_order_state or maitred_offer_state */
    struct maitre_id customer;          /* zero: none */
    struct maitre_id actor, request_id; /* zero if the change was caused by an expiry */
    size_t providers_count;             /* if an event has more providers than fit, these are the first */
    struct maitre_id providers[MAITRE_EVENT_PROVIDERS_MAX];
    struct maitre_cursor cursor; /* the position just after this event */
    uint32_t first, last;        /* the range of buckets, for MAITRE_STOCK_FREED and MAITRE_STOCK_SOLD */
    uint32_t stage; /* of a reservation: a maitred_reserve_stage, which is more exact than `state`; otherwise 0 */
};

/* Selects the events to receive. Call maitre_feed_options_init, set either `about` or `shard`, then set any other
 * members that you need. */
struct maitre_feed_options {
    size_t size;            /* sizeof (struct maitre_feed_options) */
    struct maitre_id about; /* a provider (all its events), or one offer, reservation, order or conversation */
    uint32_t shard;         /* all events of this shard (from 1); for operators and API keys */
    /* If not zero, the feed has this customer's events instead, from the shard that `about` or `shard` selects. */
    struct maitre_id customer;
    uint32_t kinds;              /* bit mask of 1 << maitre_event_kind; 0: all kinds */
    bool oldest;                 /* without a cursor, start at the oldest retained event instead of now */
    struct maitre_cursor cursor; /* resume from this position */
};

static inline void maitre_feed_options_init (struct maitre_feed_options *options)
{
    memset (options, 0, sizeof *options);
    options->size = sizeof *options;
}

struct maitre_feed;

/* Creates a feed on the handle, which must outlive it. It does not block, and needs no connection. The feed has the
 * events of all writes that start later on this handle. On OK the caller must close *feed.
 * Returns INVALID_ARGUMENT unless exactly one of `about` and `shard` is set. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_feed_open (
    struct maitre *client, const struct maitre_feed_options *options, struct maitre_feed **feed);

/* Blocks until the next event, for at most timeout_ms (-1: no timeout). *event is valid until the next call on the
 * feed.
 * DEADLINE_EXCEEDED (reason NO_EVENT): no event arrived. Call it again. The error has `retryable` set if no node is
 * connected, the feed's latest read failed, or its first read has not been answered yet.
 * OUT_OF_RANGE (reason COMPACTED): events after the cursor have been deleted. Read the current state again; the next
 * call continues with the oldest retained event.
 * CANCELLED (reason INTERRUPTED): maitre_interrupt was called.
 * Other errors, such as PERMISSION_DENIED, repeat until their cause is removed. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_feed_next (
    struct maitre_feed *feed, int timeout_ms, const struct maitre_event **event);

/* For event loops: after maitre_feed_start, maitre_process runs the callback for every event until the feed is
 * closed. If event is NULL, *error describes a failure. The feed continues after COMPACTED and ends after any other
 * error. The callback may close the feed. */
typedef void maitre_event_fn (
    struct maitre_feed *feed, const struct maitre_event *event, const struct maitre_error *error, void *user);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_feed_start (
    struct maitre_feed *feed, maitre_event_fn *callback, void *user);

/* Stores the feed's position, which is after the last delivered event and after any events that the filter skipped.
 * len is 0 if the position is not known yet. */
MAITRE_API void maitre_feed_cursor (const struct maitre_feed *feed, struct maitre_cursor *cursor);

/* Closes the feed and sets *feed to NULL. NULL is allowed. */
MAITRE_API void maitre_feed_close (struct maitre_feed **feed);

/* ---- The cluster feed: every event that the caller may see, from all shards, under one cursor.
 *
 * The events of one object are in order. A cursor is text, and the same as in the HTTP API. */

struct maitre_cluster_feed_options {
    size_t size;               /* sizeof (struct maitre_cluster_feed_options) */
    const char *cursor;        /* resume from this position; NULL: start now */
    bool oldest;               /* without a cursor, start at the oldest retained event instead */
    uint32_t kinds;            /* bit mask of 1 << maitre_event_kind; 0: all kinds */
    struct maitre_id customer; /* if not zero, only this customer's events */
    uint32_t limit;            /* the most events in a page, at most 1000; 0: 100 */
    const char *token;         /* NULL: the handle's token. With another, "now" is when the first page is read */
};

static inline void maitre_cluster_feed_options_init (struct maitre_cluster_feed_options *options)
{
    memset (options, 0, sizeof *options);
    options->size = sizeof *options;
}

struct maitre_page_event {
    struct maitre_event event;   /* its own `cursor` is empty */
    const char *cursor;          /* the position of the cluster feed just after this event */
    uint32_t shard;              /* in which event.seq counts */
    struct maitre_bytes encoded; /* all fields, as the CBOR of a feed-event in schemas/events.cddl */
};

/* Belongs to the feed, and is valid until the next page is requested or the feed is closed. */
struct maitre_page {
    const struct maitre_page_event *events;
    size_t events_count;
    const char *cursor; /* the position after this page, even if it is empty */
    bool more;          /* further events may be ready */
};

struct maitre_cluster_feed;

/* Creates a feed on the handle, which must outlive it. The options are copied, and it starts as with maitre_feed_open.
 * On OK the caller must close *feed. Returns INVALID_ARGUMENT (reason BAD_CURSOR) for a text that is not such a cursor. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_cluster_feed_open (
    struct maitre *client, const struct maitre_cluster_feed_options *options, struct maitre_cluster_feed **feed);

/* Reads the next page. If there is no event, it waits for about wait_ms and then returns an empty page.
 * No error loses an event, so the function can be called again after any of them:
 * UNAVAILABLE, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED: a shard cannot be read now, and the others have no event.
 * OUT_OF_RANGE (reason COMPACTED): events after the cursor have been deleted. Read the current state again; the next
 * page starts at (*page)->cursor. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_cluster_feed_read (
    struct maitre_cluster_feed *feed, uint32_t wait_ms, const struct maitre_page **page);

/* The same for event loops. The callback runs once: from maitre_process, or before this function returns if the page
 * is ready. `error` is NULL on success. The callback may request the next page or close the feed. */
typedef void maitre_page_fn (
    struct maitre_cluster_feed *feed, const struct maitre_page *page, const struct maitre_error *error, void *user);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_cluster_feed_start (
    struct maitre_cluster_feed *feed, uint32_t wait_ms, maitre_page_fn *callback, void *user);

/* Closes the feed and sets *feed to NULL. NULL is allowed. A callback that is still due does not run. */
MAITRE_API void maitre_cluster_feed_close (struct maitre_cluster_feed **feed);

/* By default, a list of the caller's own reservations, orders or providers queries every shard. If `near` is true,
 * it queries only the shards that hold data of the caller. Changes made through this handle then appear in the list
 * immediately, and changes that others make for the caller appear a second later. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_lists_near (struct maitre *client, bool near);

#ifdef __cplusplus
}
#endif

#endif
