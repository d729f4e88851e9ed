/* Made by maitred_codegen from schemas/events.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_EVENTS_H
#define MAITRED_SCHEMAS_GENERATED_EVENTS_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/reserve.h"


enum feed_kind {
    FEED_KIND_PROVIDER = 1,
    FEED_KIND_OFFER = 2,
    FEED_KIND_RESERVATION = 3,
    FEED_KIND_ORDER = 4,
    FEED_KIND_CONVERSATION = 5,
    FEED_KIND_STOCK = 6,
    FEED_KIND_MEMBERS = 7,
    FEED_KIND_WORK = 8,
    FEED_KIND_PAYMENT = 9,
    FEED_KIND_SOLD = 10,
};
extern const struct codec_enum feed_kind_enum;

enum payment_alert {
    PAYMENT_ALERT_REFUND_FAILED = 1,
    PAYMENT_ALERT_DISPUTED = 2,
};
extern const struct codec_enum payment_alert_enum;

struct feed_event {
    uint64_t seq; /* the event's number in its shard, from 1 and without gaps */
    uint64_t at_ms; /* log time */
    uint64_t kind; /* enum feed_kind */
    struct id entity; /* the object that changed */
    uint64_t version; /* its version after the change */
    bool has_offer_state;
    uint64_t offer_state; /* enum offer_state; its state after the change; the field depends on the kind of event */
    bool has_reservation_state;
    uint64_t reservation_state; /* enum reserve_state */
    bool has_order_state;
    uint64_t order_state; /* enum order_state */
    struct id *providers; /* 0..32; the providers concerned, including any that a booking was moved away from */
    size_t providers_count;
    bool has_customer;
    struct id customer;
    bool has_actor;
    struct id actor; /* absent if the change was caused by an expiry */
    bool has_request;
    struct id request; /* the actor's request id */
    bool has_cursor;
    struct bytes cursor; /* in replies only: the position after this event */
    bool has_first;
    uint64_t first; /* for stock and sold events: the range of buckets whose availability changed */
    bool has_last;
    uint64_t last;
    bool has_reservation_stage;
    uint64_t reservation_stage; /* enum reserve_stage; more detailed than its state */
    bool has_payment_state;
    uint64_t payment_state; /* enum pay_state */
    bool has_receipt;
    uint64_t receipt; /* for payment events: the number of the receipt that was issued */
    bool has_details_only;
    bool details_only; /* only the contact, metadata or posted charges of the reservation or order changed */
    bool has_previous_stage;
    uint64_t previous_stage; /* enum reserve_stage; the reservation's stage before the change; absent if it is new */
    bool has_same_items;
    bool same_items; /* the reservation kept its stage, and its items, extras and price are as before */
    bool has_new_email;
    bool new_email; /* with details_only: the reservation's contact has another e-mail address */
    bool has_alert;
    uint64_t alert; /* enum payment_alert; for payment events: why the provider should look at the payment */
    bool has_with_series;
    bool with_series; /* one call changed several bookings of a series, and this is not the earliest of them */
};
#define FEED_EVENT_PROVIDERS_COUNT_MAX 32
#define FEED_EVENT_ENCODED_MAX 775
#define FEED_EVENT_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type feed_event_type;

struct events_read_request {
    struct id about; /* the events of this provider, offer, reservation, order or conversation; over HTTP, omit it for all events that you may see */
    bool has_all;
    bool all; /* instead, all events of its shard; for operators and API keys */
    bool has_customer;
    struct id customer; /* instead, this customer's events in its shard */
    bool has_kinds;
    uint64_t *kinds; /* 1..16; enum feed_kind; default: all */
    size_t kinds_count;
    bool has_cursor;
    struct bytes cursor; /* resume from this position; default: start now */
    bool has_oldest;
    bool oldest; /* without a cursor: start at the oldest retained event */
    bool has_limit;
    uint64_t limit; /* the most events to return; default 100 */
    bool has_wait_ms;
    uint64_t wait_ms; /* how long to wait for the first event (long polling); default 0 */
    bool has_visible;
    bool visible; /* instead of the events of `about`, all events of its shard that the caller may see */
};
#define EVENTS_READ_REQUEST_KINDS_COUNT_MAX 16
#define EVENTS_READ_REQUEST_ENCODED_MAX 137
#define EVENTS_READ_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type events_read_request_type;

struct events_read_reply {
    struct feed_event *events; /* 0..1000 */
    size_t events_count;
    struct bytes cursor; /* the position after these events and after any that the filter skipped */
    bool has_more;
    bool more; /* with `visible`, or over HTTP without `about`: further events may be ready */
};
#define EVENTS_READ_REPLY_EVENTS_COUNT_MAX 1000
#define EVENTS_READ_REPLY_ENCODED_MAX 775075
#define EVENTS_READ_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct feed_event) + ARENA_ALIGNMENT \
    + 1000 * FEED_EVENT_ARENA_MAX)
extern const struct codec_type events_read_reply_type;

/* Where somebody has bookings, orders, deliveries or providers: his own shard knows (node/services/accounts/places), and a list of his asks there
 * and not everywhere. The shards that have something tell it, again and again until it is heard. */
struct events_tell_request {
    struct id to; /* any id of the shard that is told */
    uint64_t shard; /* that has something */
    struct id *principals; /* 1..128; of them */
    size_t principals_count;
};
#define EVENTS_TELL_REQUEST_PRINCIPALS_COUNT_MAX 128
#define EVENTS_TELL_REQUEST_ENCODED_MAX 2202
#define EVENTS_TELL_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 128 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type events_tell_request_type;

struct events_tell_reply {
    uint64_t news; /* how many were not known to */
};
#define EVENTS_TELL_REPLY_ENCODED_MAX 11
#define EVENTS_TELL_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type events_tell_reply_type;

struct events_places_request {
    struct id principal;
};
#define EVENTS_PLACES_REQUEST_ENCODED_MAX 19
#define EVENTS_PLACES_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type events_places_request_type;

struct events_places_reply {
    uint64_t *shards; /* 0..4096; that have something of his, his own left out */
    size_t shards_count;
    bool told; /* this shard has told everybody of whom it has something */
};
#define EVENTS_PLACES_REPLY_SHARDS_COUNT_MAX 4096
#define EVENTS_PLACES_REPLY_ENCODED_MAX 12295
#define EVENTS_PLACES_REPLY_ARENA_MAX (UINT64_C (0) \
    + 4096 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type events_places_reply_type;

#endif
