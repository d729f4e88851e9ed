/* The calls of the first release. They keep working, and <maitre.h> includes this header, but new programs use
 * <maitred.h>: these structs cannot grow, so they lack stages, contacts, rate plans and everything else that came later.
 * In particular, a reservation on the waiting list has the state "released" here.
 *
 * client/manual/developers/library.md lists the replacement of each function. Unless stated otherwise, the functions
 * block, return the
 * status of the reply, and leave the details of a failure in maitre_error ().
 */
#ifndef MAITRE_LEGACY_H
#define MAITRE_LEGACY_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#endif

/* ---- catalogue */

struct maitre_provider {
    struct maitre_id provider; /* from maitre_id_provider */
    enum maitre_provider_kind kind;
    const char *name;
    const char *description; /* NULL: none */
    const char *group;       /* the group given to maitre_id_provider; NULL: none */
    uint64_t version;        /* the version to replace; 0: create a new one */
};
struct maitre_offer {
    struct maitre_id offer; /* from maitre_id_beside (client, &provider) */
    struct maitre_id provider;
    enum maitre_offer_kind kind;
    const char *name;
    const char *description;             /* NULL: none */
    uint64_t price_minor;                /* the price of one unit in one bucket */
    const char *currency;                /* ISO 4217 */
    enum maitre_bucket_kind bucket_kind; /* 0: slots */
    uint32_t first_bucket, last_bucket;  /* inclusive */
    uint32_t capacity;                   /* units in each bucket */
    uint32_t customer_limit;             /* the most units that one customer may hold or book; 0: no limit */
    uint64_t hold_ttl_ms;                /* how long a hold lasts; 0: ten minutes */
    uint64_t version;                    /* the version to replace; 0: create a new one */
};

/* These functions create or update a provider or an offer. If version is not NULL, it receives the new version.
 * An update keeps the fields that these structs do not have.
 * They return ABORTED with the reason STALE_VERSION if the version to replace is not the current one. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_put_provider (
    struct maitre *client, const struct maitre_provider *provider, uint64_t *version);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_put_offer (
    struct maitre *client, const struct maitre_offer *offer, uint64_t *version);

/* Finds the earliest run of `count` consecutive buckets, at or after `first`, in which every offer has `quantity`
 * units free. It takes 1 to 8 offers of one placement group. A count or quantity of 0 means 1. *found is false if
 * there is no such run. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_find_common (struct maitre *client,
    const struct maitre_id *offers, size_t offers_count, uint32_t first, uint32_t count, uint32_t quantity, bool *found,
    uint32_t *bucket);

/* ---- reservations */

#define MAITRE_ITEMS_MAX 16
#define MAITRE_NOTE_MAX 4096

struct maitre_item {
    struct maitre_id offer;
    uint32_t first;    /* the first bucket */
    uint32_t count;    /* consecutive buckets; 0: 1 */
    uint32_t quantity; /* units in each bucket; 0: 1 */
};
struct maitre_reserve {
    struct maitre_id reservation; /* from maitre_id_beside (client, &items[0].offer); zero: generated */
    enum maitre_mode mode;
    const struct maitre_item *items;
    size_t items_count;          /* 1 to MAITRE_ITEMS_MAX, all or nothing */
    struct maitre_id customer;   /* zero: the caller */
    uint64_t hold_ttl_ms;        /* how long a hold lasts; 0: the offer's setting */
    struct maitre_bytes note;    /* empty: none */
    struct maitre_id request_id; /* zero: generated */
};
struct maitre_reserved {
    struct maitre_id reservation;
    enum maitre_reserve_state state;
    uint64_t version;
    uint64_t total_minor;
    char currency[4];
    uint64_t hold_expires_ms; /* 0 unless the reservation is a hold */
    uint64_t fee_minor;
    bool replayed;
};
struct maitre_reserve_event {
    uint64_t at_ms;
    enum maitre_reserve_state state;
    struct maitre_id actor;
};
struct maitre_reservation {
    struct maitre_id reservation, customer, actor;
    enum maitre_reserve_state state;
    uint64_t version, created_ms, total_minor, fee_minor, hold_expires_ms;
    char currency[4];
    size_t items_count, history_count, note_len;
    struct maitre_item items[MAITRE_ITEMS_MAX];
    struct maitre_reserve_event history[16];
    uint8_t note[MAITRE_NOTE_MAX];
};

/* Holds or books all the items atomically. Returns FAILED_PRECONDITION with a reason such as SOLD_OUT (see
 * maitre_next_free), CLOSED or USER_LIMIT. In all functions below, `result` may be NULL. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_reserve_create (
    struct maitre *client, const struct maitre_reserve *request, struct maitre_reserved *result);
/* Confirms a hold. If items is NULL, it confirms all of it. Otherwise it confirms those items and releases the rest. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_reserve_confirm (struct maitre *client,
    const struct maitre_id *reservation, const struct maitre_item *items, size_t items_count,
    struct maitre_reserved *result);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_reserve_release (
    struct maitre *client, const struct maitre_id *reservation, struct maitre_reserved *result);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_reserve_cancel (
    struct maitre *client, const struct maitre_id *reservation, struct maitre_reserved *result);
/* Replaces the items of a reservation atomically. On failure the reservation keeps its old items. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_reserve_move (struct maitre *client,
    const struct maitre_id *reservation, const struct maitre_item *items, size_t items_count,
    struct maitre_reserved *result);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_reserve_get (
    struct maitre *client, const struct maitre_id *reservation, struct maitre_reservation *result);

/* The non-blocking form of maitre_reserve_create; see maitre_start. Decode the reply with maitre_reserve_result. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_reserve_create_start (struct maitre *client,
    const struct maitre_reserve *request, const struct maitre_call_options *options, maitre_reply_fn *answer,
    void *user, uint64_t *call);
/* Decodes the OK reply to a reservation write. Returns INTERNAL if the body is not such a reply. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_reserve_result (
    const struct maitre_reply *reply, struct maitre_reserved *result);

/* ---- orders */

#define MAITRE_LINES_MAX 64

struct maitre_line {
    struct maitre_id offer;
    uint32_t quantity;   /* 0: 1 */
    bool has_unit_price; /* refuse with PRICE_CHANGED unless unit_price_minor is the current price */
    uint64_t unit_price_minor;
};
struct maitre_order_request {
    struct maitre_id order; /* from maitre_id_beside (client, &provider); zero: generated */
    struct maitre_id provider;
    const struct maitre_line *lines;
    size_t lines_count;          /* 1 to MAITRE_LINES_MAX, all or nothing */
    struct maitre_id customer;   /* zero: the caller */
    const char *address;         /* NULL: none */
    const char *note;            /* NULL: none */
    struct maitre_id request_id; /* zero: generated */
};
struct maitre_ordered {
    struct maitre_id order;
    enum maitre_order_state state;
    uint64_t version;
    uint64_t total_minor;
    char currency[4];
    bool replayed;
};
struct maitre_order_history {
    uint64_t at_ms;
    enum maitre_order_state state;
    struct maitre_id actor;
    char note[201];
};
struct maitre_order {
    struct maitre_id order, provider, customer, courier, actor;
    enum maitre_order_state state;
    uint64_t version, created_ms, total_minor;
    char currency[4];
    char address[301];
    char note[501];
    size_t lines_count, history_count;
    struct maitre_line lines[MAITRE_LINES_MAX];
    struct maitre_order_history history[24];
};

MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_order_place (
    struct maitre *client, const struct maitre_order_request *request, struct maitre_ordered *result);
/* Applies an event to an order. Unless version is 0, it returns ABORTED if that is not the order's current version. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_order_advance (struct maitre *client,
    const struct maitre_id *order, enum maitre_order_event event, uint64_t version, struct maitre_ordered *result);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_order_get (
    struct maitre *client, const struct maitre_id *order, struct maitre_order *result);

/* These functions return the name of a state, such as "confirmed" or "in_transit", or "unknown" for other values. */
MAITRE_API const char *maitre_reserve_state_name (enum maitre_reserve_state state);
MAITRE_API const char *maitre_order_state_name (enum maitre_order_state state);

#ifdef __cplusplus
}
#endif

#endif
