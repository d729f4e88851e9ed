/* maitre_earliest: look, take, watch, move.
 *
 * The feeds only say that it is worth looking again. Looking asks where all offers are free, and taking decides: so a word too many
 * costs a question, and one that comes while it looks is not lost, since it looks once more.
 */
#include <maitre_earliest.h>
#include <maitre_feed.h>

#include "client/src/client.h"

#define OFFERS_MAX (sizeof ((struct maitre_earliest_wish *) 0)->offers / sizeof (struct maitre_id))
#define PAUSE_MS 1000      /* after trouble */
#define LOOK_MS_MAX 300000 /* it looks so often even if nobody says anything */

struct watch {
    struct maitre *client;
    struct maitre_earliest_wish *wanted;
    maitre_earliest_fn *news;
    void *user;
    struct maitre_feed *feeds[OFFERS_MAX], *own; /* own: of the reservation */
    bool started[OFFERS_MAX];                    /* the feed has told where it begins */
    bool look, enough, booked, full, trouble;
    enum maitre_status status;
};

static void on_event (
    struct maitre_feed *feed, const struct maitre_event *event, const struct maitre_error *error, void *user)
{
    struct watch *watch = user;
    (void) feed;
    (void) error;
    watch->look = watch->look || event == NULL || event->kind != MAITRE_STOCK_FREED || !watch->booked ||
                  event->first < watch->wanted->bucket;
}

/* True to go on. */
static bool tell (struct watch *watch, enum maitre_earliest_step step, uint32_t before)
{
    struct maitre_earliest_news news = {
        .step = step, .reservation = watch->wanted->reservation, .bucket = watch->wanted->bucket, .before = before};
    watch->enough = watch->enough || (watch->news != NULL && !watch->news (&news, watch->user));
    return !watch->enough;
}

static void make_items (const struct maitre_earliest_wish *wanted, uint32_t bucket, struct reserve_item *items)
{
    for (size_t i = 0; i < wanted->offers_count; i++)
        items[i] = (struct reserve_item){.offer = client_id_in (&wanted->offers[i]),
            .first = bucket,
            .has_count = wanted->count > 1,
            .count = wanted->count,
            .has_quantity = wanted->quantity > 1,
            .quantity = wanted->quantity};
}

/* ---- what a refusal means */

static bool is_reason (struct watch *watch, const char *reason)
{
    return strcmp (maitre_error (watch->client)->reason, reason) == 0;
}

/* False: it ends, with watch->status. */
static bool bear (struct watch *watch, enum maitre_status status)
{
    switch (status) {
    case MAITRE_UNAVAILABLE:
    case MAITRE_DEADLINE_EXCEEDED:
    case MAITRE_RESOURCE_EXHAUSTED:
    case MAITRE_ABORTED:
        if (!watch->trouble && !tell (watch, MAITRE_EARLIEST_TROUBLE, 0))
            return false;
        watch->trouble = watch->look = true;
        return true;
    default:
        watch->status = status;
        return false;
    }
}

/* Sends a write. If its outcome is not known, that is settled before anything else is tried. */
static enum maitre_status write_settled (struct watch *watch, uint32_t method_number, const void *request)
{
    enum maitre_status status = client_invoke (watch->client, method_number, request, NULL, NULL, NULL);
    const struct maitre_error *error = maitre_error (watch->client);
    if (status == MAITRE_OK || !error->maybe_applied)
        return status;
    struct outcome_request question = {.request_id = client_id_in (&error->request_id)};
    struct outcome_reply outcome;
    struct maitre_reply *reply = NULL;
    status = client_invoke (watch->client, METHOD_NUMBER_CALL_OUTCOME, &question, NULL, &reply, &outcome);
    if (status == MAITRE_OK)
        status = outcome.state == OUTCOME_STATE_APPLIED ? (enum maitre_status) outcome.status : MAITRE_UNAVAILABLE;
    maitre_reply_destroy (&reply);
    return status;
}

/* ---- the reservation */

static void watch_own (struct watch *watch)
{
    struct maitre_feed_options options;
    maitre_feed_close (&watch->own);
    maitre_feed_options_init (&options);
    options.about = watch->wanted->reservation;
    if (maitre_feed_open (watch->client, &options, &watch->own) == MAITRE_OK &&
        maitre_feed_start (watch->own, on_event, watch) != MAITRE_OK)
        maitre_feed_close (&watch->own);
}

/* Whether the reservation still has all offers at one place, which is then wanted->bucket. */
static bool is_whole (
    const struct maitre_earliest_wish *wanted, const struct reservation *reservation, uint32_t *bucket)
{
    bool whole = (reservation->state == RESERVE_STATE_CONFIRMED || reservation->state == RESERVE_STATE_HELD) &&
                 reservation->items_count == wanted->offers_count;
    for (size_t i = 0; i < wanted->offers_count && whole; i++) {
        bool there = false;
        for (size_t j = 0; j < reservation->items_count; j++)
            there =
                there || (memcmp (&reservation->items[j].offer, &wanted->offers[i], sizeof wanted->offers[i]) == 0 &&
                             reservation->items[j].first == reservation->items[0].first);
        whole = there;
    }
    *bucket = reservation->items_count > 0 ? (uint32_t) reservation->items[0].first : 0;
    return whole;
}

/* What is booked at this moment. False: it ends. */
static bool check_own (struct watch *watch)
{
    struct maitre_earliest_wish *wanted = watch->wanted;
    if (maitre_id_is_zero (&wanted->reservation))
        return true;
    struct reserve_get_request request = {.reservation = client_id_in (&wanted->reservation)};
    struct reserve_get_reply now;
    struct maitre_reply *reply = NULL;
    enum maitre_status status = client_invoke (watch->client, METHOD_NUMBER_RESERVE_GET, &request, NULL, &reply, &now);
    bool whole = status == MAITRE_OK && is_whole (wanted, &now.reservation, &wanted->bucket);
    bool confirmed = status == MAITRE_OK && now.reservation.state == RESERVE_STATE_CONFIRMED;
    maitre_reply_destroy (&reply);
    if (status != MAITRE_OK && status != MAITRE_NOT_FOUND)
        return bear (watch, status);
    bool had = watch->booked;
    watch->booked = whole;
    if (watch->booked && !had)
        return tell (watch, MAITRE_EARLIEST_TAKEN, 0);
    if (watch->booked)
        return true;
    /* One without the other is worth nothing. */
    if (confirmed)
        status = write_settled (
            watch, METHOD_NUMBER_RESERVE_CANCEL, &(struct reserve_cancel_request){.reservation = request.reservation});
    if (status != MAITRE_OK && status != MAITRE_NOT_FOUND && status != MAITRE_FAILED_PRECONDITION)
        return bear (watch, status);
    bool go_on = !had || tell (watch, MAITRE_EARLIEST_LOST, 0);
    wanted->reservation = (struct maitre_id){{0}};
    maitre_feed_close (&watch->own);
    return go_on;
}

/* ---- looking */

static bool take (struct watch *watch, uint32_t bucket)
{
    struct maitre_earliest_wish *wanted = watch->wanted;
    struct reserve_item items[OFFERS_MAX];
    uint32_t before = wanted->bucket;
    enum maitre_status status;
    make_items (wanted, bucket, items);
    if (watch->booked) {
        struct reserve_move_request request = {
            .reservation = client_id_in (&wanted->reservation), .items = items, .items_count = wanted->offers_count};
        status = write_settled (watch, METHOD_NUMBER_RESERVE_MOVE, &request);
    } else {
        struct maitre_id reservation = maitre_id_beside (watch->client, &wanted->offers[0]);
        struct reserve_create_request request = {.reservation = client_id_in (&reservation),
            .mode = RESERVE_MODE_BOOK,
            .items = items,
            .items_count = wanted->offers_count,
            .has_note = wanted->note.len > 0,
            .note = bytes_of (wanted->note.data, wanted->note.len)};
        status = write_settled (watch, METHOD_NUMBER_RESERVE_CREATE, &request);
        if (status == MAITRE_OK)
            wanted->reservation = reservation;
    }
    if (status == MAITRE_FAILED_PRECONDITION && is_reason (watch, "SOLD_OUT")) {
        watch->look = true; /* somebody was faster */
        return true;
    }
    if (status != MAITRE_OK)
        return bear (watch, status);
    wanted->bucket = bucket;
    if (watch->booked)
        return tell (watch, MAITRE_EARLIEST_MOVED, before);
    watch->booked = true;
    watch_own (watch);
    return tell (watch, MAITRE_EARLIEST_TAKEN, 0);
}

static enum maitre_status find_common (struct watch *watch, bool *found, uint32_t *bucket)
{
    const struct maitre_earliest_wish *wanted = watch->wanted;
    struct id offers[OFFERS_MAX];
    for (size_t i = 0; i < wanted->offers_count; i++)
        offers[i] = client_id_in (&wanted->offers[i]);
    struct avail_find_common_request request = {.offers = offers,
        .offers_count = wanted->offers_count,
        .has_first = true,
        .first = wanted->first,
        .has_count = wanted->count > 1,
        .count = wanted->count,
        .has_quantity = wanted->quantity > 1,
        .quantity = wanted->quantity};
    struct avail_find_common_reply value;
    struct maitre_reply *reply = NULL;
    enum maitre_status status =
        client_invoke (watch->client, METHOD_NUMBER_AVAIL_FIND_COMMON, &request, NULL, &reply, &value);
    *found = status == MAITRE_OK && value.found && value.has_first;
    *bucket = *found ? (uint32_t) value.first : 0;
    maitre_reply_destroy (&reply);
    return status;
}

/* False: it ends. */
static bool look (struct watch *watch)
{
    struct maitre_earliest_wish *wanted = watch->wanted;
    uint32_t bucket = 0;
    bool found = false;
    watch->look = watch->trouble = false;
    if (!check_own (watch))
        return false;
    if (watch->trouble)
        return true;
    enum maitre_status status = find_common (watch, &found, &bucket);
    if (status != MAITRE_OK)
        return bear (watch, status);
    bool full = !found && !watch->booked;
    if (full && !watch->full && !tell (watch, MAITRE_EARLIEST_FULL, 0))
        return false;
    watch->full = full;
    if (found && (!watch->booked || bucket < wanted->bucket))
        return take (watch, bucket);
    return true;
}

/* What happened before a feed has told where it begins is found by looking once more. */
static void note_starts (struct watch *watch)
{
    struct maitre_cursor cursor;
    for (size_t i = 0; i < watch->wanted->offers_count; i++) {
        maitre_feed_cursor (watch->feeds[i], &cursor);
        watch->look = watch->look || (cursor.len > 0 && !watch->started[i]);
        watch->started[i] = cursor.len > 0;
    }
}

static enum maitre_status open_feeds (struct watch *watch)
{
    struct maitre_feed_options options;
    enum maitre_status status = MAITRE_OK;
    maitre_feed_options_init (&options);
    options.kinds = 1u << MAITRE_STOCK_FREED | 1u << MAITRE_OFFER_CHANGED;
    for (size_t i = 0; i < watch->wanted->offers_count && status == MAITRE_OK; i++) {
        options.about = watch->wanted->offers[i];
        status = maitre_feed_open (watch->client, &options, &watch->feeds[i]);
        if (status == MAITRE_OK)
            status = maitre_feed_start (watch->feeds[i], on_event, watch);
    }
    return status;
}

static enum maitre_status run (struct watch *watch, int timeout_ms)
{
    uint64_t begun_us = client_now_us (), looked_us = begun_us;
    while (true) {
        if (watch->look && !look (watch))
            return watch->enough ? MAITRE_OK : watch->status;
        if (watch->booked && watch->wanted->bucket <= watch->wanted->first)
            return MAITRE_OK; /* nothing earlier can come */
        uint64_t now_us = client_now_us (), over_us = begun_us + (uint64_t) timeout_ms * 1000;
        if (timeout_ms >= 0 && now_us >= over_us)
            return (enum maitre_status) client_refuse (
                watch->client, MAITRE_DEADLINE_EXCEEDED, "", "the time is over; what is booked stays");
        uint64_t left_ms = timeout_ms >= 0 ? (over_us - now_us) / 1000 + 1 : PAUSE_MS;
        int wait_ms = left_ms < PAUSE_MS ? (int) left_ms : PAUSE_MS;
        if (watch->trouble)
            zmq_poll (NULL, 0, wait_ms);
        enum maitre_status status = client_loop_wait (watch->client, watch->look ? 0 : wait_ms);
        if (status != MAITRE_OK)
            return status;
        note_starts (watch);
        if (watch->look)
            looked_us = now_us;
        watch->look = watch->look || now_us > looked_us + (uint64_t) LOOK_MS_MAX * 1000;
    }
}

enum maitre_status maitre_earliest (
    struct maitre *client, struct maitre_earliest_wish *wanted, int timeout_ms, maitre_earliest_fn *news, void *user)
{
    if (wanted == NULL || wanted->size < sizeof *wanted || wanted->offers_count < 1 ||
        wanted->offers_count > OFFERS_MAX)
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "wanted",
            "what is wanted needs its size, and 1 to %d offers", (int) OFFERS_MAX);
    struct watch watch = {.client = client, .wanted = wanted, .news = news, .user = user, .look = true};
    enum maitre_status status = client_fields_note (client, "maitre_earliest_wish", wanted->note);
    if (status == MAITRE_OK)
        status = open_feeds (&watch);
    if (status == MAITRE_OK)
        status = run (&watch, timeout_ms);
    struct maitre_error why = *maitre_error (client);
    for (size_t i = 0; i < OFFERS_MAX; i++)
        maitre_feed_close (&watch.feeds[i]);
    maitre_feed_close (&watch.own);
    if (status != MAITRE_OK)
        client_error_again (client, &why);
    return status;
}
