/* The feed against the entities: whatever has changed since the oldest event that is kept is in it, once, and in order. */
#include "node/services/messaging/events/events.h"

#include <stdlib.h>

#include "node/services/base/ids.h"
#include "node/services/base/outcomes/outcomes.h"
#include "schemas/generated/message.h"
#include "schemas/generated/pay.h"
#include "schemas/runtime/assert.h"

struct change {
    struct id entity;
    uint64_t kind, version, state;
};

struct feed {
    struct change *changes; /* by entity, kind and version */
    size_t count;
    uint64_t since_ms; /* what has changed later is in the feed */
};

/* Things of several kinds may share an id in old data (base/ids.h); each has versions of its own. */
static int compare_thing (const struct change *change, const struct id *entity, uint64_t kind)
{
    int order = id_compare (&change->entity, entity);
    return order != 0 ? order : (change->kind > kind) - (change->kind < kind);
}

static int compare (const void *a, const void *b)
{
    const struct change *x = a, *y = b;
    int order = compare_thing (x, &y->entity, y->kind);
    return order != 0 ? order : (x->version > y->version) - (x->version < y->version);
}

static uint64_t state_of (const struct feed_event *event)
{
    return event->has_offer_state         ? event->offer_state
           : event->has_reservation_state ? event->reservation_state
           : event->has_order_state       ? event->order_state
           : event->has_payment_state     ? event->payment_state
                                          : 0;
}

static bool count_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    ++*(uint64_t *) argument;
    return true;
}

static uint64_t rows (struct state *state)
{
    uint64_t count = 0;
    struct key from = key_table (TABLE_EVENT), to = from;
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, count_visit, &count);
    return count;
}

/* All events in order; false after reporting what is wrong with them. */
static bool gather (struct service_call *call, struct recount *recount, struct feed *feed)
{
    const struct service_meta *meta = call->meta;
    uint64_t last_ms = 0;
    if (meta->events_first < 1 || meta->events_first > meta->events_last + 1 ||
        rows (call->state) != meta->events_last + 1 - meta->events_first) {
        recount_drift (recount, "the number of events differs from the bookkeeping row", NULL);
        return false;
    }
    feed->changes = malloc ((meta->events_last + 2 - meta->events_first) * sizeof *feed->changes);
    maitre_assert (feed->changes != NULL);
    for (uint64_t seq = meta->events_first; seq <= meta->events_last; seq++) {
        struct feed_event event;
        size_t mark = call->arena->used;
        bool sound = events_load (call, seq, &event) && event.seq == seq && event.at_ms >= last_ms;
        if (!sound) {
            recount_drift (recount, "an event is missing, or not in its place", NULL);
            return false;
        }
        if (seq == meta->events_first)
            feed->since_ms = event.at_ms;
        last_ms = event.at_ms;
        if (event.kind != FEED_KIND_STOCK && event.kind != FEED_KIND_SOLD && event.kind != FEED_KIND_MEMBERS &&
            event.kind != FEED_KIND_WORK)
            feed->changes[feed->count++] = (struct change){event.entity, event.kind, event.version, state_of (&event)};
        call->arena->used = mark;
    }
    return true;
}

static void check_order (struct service_call *call, struct recount *recount, const struct feed *feed)
{
    for (size_t i = 1; i < feed->count; i++) {
        const struct change *before = &feed->changes[i - 1], *change = &feed->changes[i];
        if (!id_equal (&before->entity, &change->entity))
            continue;
        if (before->kind != change->kind && !ids_is_shared (call, &change->entity))
            recount_drift (recount, "events of two kinds name the same id", &change->entity);
        else if (before->kind == change->kind && change->version != before->version + 1)
            recount_drift (recount, "a change is not in the feed, or twice", &change->entity);
    }
}

/* The newest event of the entity says what is stored. */
static void check_newest (struct recount *recount, const struct feed *feed, const struct id *id, enum feed_kind kind,
    uint64_t version, uint64_t state, uint64_t changed_ms)
{
    size_t low = 0, high = feed->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (compare_thing (&feed->changes[middle], id, kind) <= 0)
            low = middle + 1;
        else
            high = middle;
    }
    const struct change *newest = low > 0 ? &feed->changes[low - 1] : NULL;
    if (newest != NULL && compare_thing (newest, id, kind) == 0) {
        if (newest->version != version || newest->state != state)
            recount_drift (recount, "the last event of a thing differs from it", id);
    } else if (feed->count > 0 && changed_ms > feed->since_ms) {
        recount_drift (recount, "a change is not in the feed", id);
    }
}

struct scan {
    struct service_call *call;
    struct recount *recount;
    const struct feed *feed;
};

static bool provider_visit (void *argument, struct bytes key, struct bytes value)
{
    struct scan *scan = argument;
    struct provider row;
    size_t mark = scan->call->arena->used;
    (void) key;
    if (service_read_value (scan->call, value, &provider_type, &row))
        check_newest (scan->recount, scan->feed, &row.provider, FEED_KIND_PROVIDER, row.version, 0, row.updated_ms);
    scan->call->arena->used = mark;
    return true;
}

static bool offer_visit (void *argument, struct bytes key, struct bytes value)
{
    struct scan *scan = argument;
    struct offer row;
    size_t mark = scan->call->arena->used;
    (void) key;
    if (service_read_value (scan->call, value, &offer_type, &row))
        check_newest (scan->recount, scan->feed, &row.offer, FEED_KIND_OFFER, row.version, row.state, row.updated_ms);
    scan->call->arena->used = mark;
    return true;
}

static bool reservation_visit (void *argument, struct bytes key, struct bytes value)
{
    struct scan *scan = argument;
    struct reservation row;
    size_t mark = scan->call->arena->used;
    (void) key;
    if (service_read_value (scan->call, value, &reservation_type, &row) && row.history_count > 0)
        check_newest (scan->recount, scan->feed, &row.reservation, FEED_KIND_RESERVATION, row.version, row.state,
            row.history[row.history_count - 1].at_ms);
    scan->call->arena->used = mark;
    return true;
}

static bool order_visit (void *argument, struct bytes key, struct bytes value)
{
    struct scan *scan = argument;
    struct order row;
    size_t mark = scan->call->arena->used;
    (void) key;
    if (service_read_value (scan->call, value, &order_type, &row) && row.history_count > 0)
        check_newest (scan->recount, scan->feed, &row.order, FEED_KIND_ORDER, row.version, row.state,
            row.history[row.history_count - 1].at_ms);
    scan->call->arena->used = mark;
    return true;
}

static bool conversation_visit (void *argument, struct bytes key, struct bytes value)
{
    struct scan *scan = argument;
    struct conversation row;
    size_t mark = scan->call->arena->used;
    (void) key;
    if (service_read_value (scan->call, value, &conversation_type, &row))
        check_newest (
            scan->recount, scan->feed, &row.conversation, FEED_KIND_CONVERSATION, row.version, 0, row.changed_ms);
    scan->call->arena->used = mark;
    return true;
}

static bool payment_visit (void *argument, struct bytes key, struct bytes value)
{
    struct scan *scan = argument;
    struct payment row;
    size_t mark = scan->call->arena->used;
    (void) key;
    if (service_read_value (scan->call, value, &payment_type, &row))
        check_newest (
            scan->recount, scan->feed, &row.payment, FEED_KIND_PAYMENT, row.version, row.state, row.created_ms);
    scan->call->arena->used = mark;
    return true;
}

static void scan_table (struct scan *scan, enum table table, state_visit *visit)
{
    struct key from = key_table (table), to = from;
    key_after_prefix (&to);
    state_scan (scan->call->state, key_of (&from), key_of (&to), false, visit, scan);
}

void events_recount (struct service_call *call, struct recount *recount)
{
    struct feed feed = {0};
    struct scan scan = {.call = call, .recount = recount, .feed = &feed};
    if (gather (call, recount, &feed)) {
        if (feed.count > 0)
            qsort (feed.changes, feed.count, sizeof *feed.changes, compare);
        check_order (call, recount, &feed);
        scan_table (&scan, TABLE_PROVIDER, provider_visit);
        scan_table (&scan, TABLE_OFFER, offer_visit);
        scan_table (&scan, TABLE_RESERVATION, reservation_visit);
        scan_table (&scan, TABLE_ORDER, order_visit);
        scan_table (&scan, TABLE_CONVERSATION, conversation_visit);
        scan_table (&scan, TABLE_PAYMENT, payment_visit);
    }
    free (feed.changes);
}
