#include "node/services/messaging/sweep/sweep.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/messaging/events/events.h"
#include "node/services/messaging/work/work.h"
#include "schemas/runtime/feed_cursor.h"

#define HOUR_MS UINT64_C (3600000)
#define DAY_MS (24 * HOUR_MS)
#define AT_PROVIDER 1
#define AT_REST (AT_PROVIDER + ID_SIZE)

/* ---- a page of an index whose keys begin with a provider and end with a reservation */

struct sweep {
    struct key position; /* the next row is the first one at or after it */
    size_t key_len, value_len;
    struct key key; /* the present row; empty behind the last one */
    uint8_t value[RESERVE_LOOKUP_CHANGED_BYTES];
    struct id provider, reservation;
    bool damaged;
    struct work_sweep_reply reply;
};

/* Looks at the present row. It may move `position` further ahead. */
typedef void sweep_visit (struct service_call *call, struct sweep *sweep, void *argument);

static bool take_row (void *argument, struct bytes key, struct bytes value)
{
    struct sweep *sweep = argument;
    sweep->damaged = key.len != sweep->key_len || value.len != sweep->value_len;
    if (sweep->damaged)
        return false;
    key_bytes (&sweep->key, key);
    memcpy (sweep->value, value.data, value.len);
    memcpy (sweep->provider.b, key.data + AT_PROVIDER, ID_SIZE);
    memcpy (sweep->reservation.b, key.data + key.len - ID_SIZE, ID_SIZE);
    return false;
}

static void answer_page (
    struct service_call *call, struct sweep *sweep, enum table table, sweep_visit *visit, void *argument)
{
    const struct work_sweep_request *request = call->request;
    struct work_sweep_reply *reply = &sweep->reply;
    struct id *providers = service_alloc (call, WORK_SWEEP_REPLY_EVENTS_COUNT_MAX * sizeof *providers);
    struct key end = key_table (table);
    key_after_prefix (&end);
    sweep->position = key_table (table);
    key_bytes (&sweep->position, request->position);
    reply->events = service_alloc (call, WORK_SWEEP_REPLY_EVENTS_COUNT_MAX * sizeof *reply->events);
    for (size_t step = 0; step < SWEEP_STEPS_MAX && reply->events_count < WORK_SWEEP_REPLY_EVENTS_COUNT_MAX; step++) {
        sweep->key.len = 0;
        if (sweep->position.b[0] == table)
            state_scan (call->state, key_of (&sweep->position), key_of (&end), false, take_row, sweep);
        if (sweep->key.len == 0)
            break;
        size_t mark = call->arena->used;
        sweep->position = sweep->key;
        key_bytes (&sweep->position, BYTES_LITERAL ("\0"));
        providers[reply->events_count] = sweep->provider;
        visit (call, sweep, argument);
        call->arena->used = mark;
    }
    for (size_t i = 0; i < reply->events_count; i++) {
        reply->events[i].providers = &providers[i];
        reply->events[i].providers_count = 1;
    }
    reply->has_position = sweep->key.len > 0 && sweep->position.b[0] == table;
    reply->position = bytes_of (sweep->position.b + 1, sweep->position.len - 1);
    if (sweep->damaged)
        service_damage (call);
    if (!call->damaged)
        service_reply_ok (call, &work_sweep_reply_type, reply);
}

static bool load_reservation (struct service_call *call, const struct sweep *sweep, struct reservation *reservation)
{
    if (reserve_load (call, &sweep->reservation, reservation))
        return true;
    service_damage (call);
    return false;
}

static const struct reserve_event *last_change (const struct reservation *reservation)
{
    return &reservation->history[reservation->history_count - 1];
}

static struct feed_event *add_event (struct sweep *sweep, const struct reservation *reservation, uint64_t at_ms)
{
    struct feed_event *event = &sweep->reply.events[sweep->reply.events_count++];
    *event = (struct feed_event){.at_ms = at_ms,
        .kind = FEED_KIND_RESERVATION,
        .entity = reservation->reservation,
        .version = reservation->version,
        .has_reservation_state = true,
        .reservation_state = reservation->state,
        .has_reservation_stage = true,
        .reservation_stage = reservation->has_stage ? reservation->stage : reservation->state};
    return event;
}

/* ---- work.Reminders */

struct reminding {
    struct id provider; /* whose `ahead_ms` this is; zero at first, which is no provider's id */
    uint64_t ahead_ms;  /* 0: it sends no reminders */
};

static bool load_provider (struct service_call *call, const struct id *id, struct provider *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    return service_load (call, &key, &provider_type, provider);
}

static uint64_t item_start_ms (const struct provider *provider, const struct offer_head *head, uint64_t bucket)
{
    int64_t start_s = (int64_t) calendar_start_s (head, bucket);
    if (!zone_on_clock (calendar_bucket_s (head))) {
        start_s += ZONE_DAY_S / 2;
        start_s -= zone_offset (provider->has_zone ? &provider->zone : NULL, start_s);
    }
    return start_s > 0 ? (uint64_t) start_s * 1000 : 0;
}

/* When the guest is expected at the provider; UINT64_MAX if they are not. */
static uint64_t visit_start_ms (struct service_call *call, const struct reservation *reservation, const struct id *id)
{
    struct provider provider;
    struct offer_head head;
    uint64_t first_ms = UINT64_MAX;
    if (reservation->state != RESERVE_STATE_CONFIRMED || !load_provider (call, id, &provider))
        return UINT64_MAX;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        if (!offer_head_load (call, &item->offer, &head) || !id_equal (&head.provider, id) ||
            calendar_bucket_s (&head) == 0 ||
            (reservation->has_stage && reserve_item_stage (reservation, i) != RESERVE_STAGE_CONFIRMED))
            continue;
        uint64_t start_ms = item_start_ms (&provider, &head, item->first);
        first_ms = start_ms < first_ms ? start_ms : first_ms;
    }
    return first_ms;
}

static void remind (struct service_call *call, struct sweep *sweep, uint64_t ahead_ms)
{
    struct reservation reservation;
    if (!load_reservation (call, sweep, &reservation))
        return;
    uint64_t start_ms = visit_start_ms (call, &reservation, &sweep->provider);
    if (start_ms == UINT64_MAX || start_ms <= sweep->reply.until_ms || start_ms <= ahead_ms)
        return;
    uint64_t due_ms = start_ms - ahead_ms;
    if (due_ms <= sweep->reply.since_ms || due_ms > sweep->reply.until_ms ||
        due_ms <= last_change (&reservation)->at_ms)
        return;
    struct feed_event *event = add_event (sweep, &reservation, due_ms);
    if (reservation.has_whole)
        event->entity = reservation.whole; /* the one that the guest knows */
}

static void visit_days (struct service_call *call, struct sweep *sweep, void *argument)
{
    struct reminding *reminding = argument;
    if (!id_equal (&reminding->provider, &sweep->provider)) {
        struct provider provider;
        bool known = load_provider (call, &sweep->provider, &provider);
        uint64_t hours = !known                        ? 0
                         : provider.has_reminder_hours ? provider.reminder_hours
                                                       : SWEEP_REMINDER_HOURS_DEFAULT;
        *reminding = (struct reminding){sweep->provider, hours * HOUR_MS};
    }
    /* The first day of a row that matters lies in this range, in every time zone. */
    uint64_t today = sweep->reply.until_ms / DAY_MS, from = today > 1 ? today - 1 : 0;
    uint64_t to = today + reminding->ahead_ms / DAY_MS + 2;
    unsigned length_class = sweep->key.b[AT_REST];
    uint64_t last_day = bytes_get_u32 (sweep->key.b + AT_REST + 1), first_day = bytes_get_u32 (sweep->value);
    if (reminding->ahead_ms == 0 || length_class >= RESERVE_LOOKUP_CLASSES || from > DAY_NUMBER_MAX) {
        sweep->position = key_entity (TABLE_RESERVATION_DAYS, &sweep->provider);
        key_after_prefix (&sweep->position);
    } else if (last_day < from) {
        sweep->position = reserve_lookup_days_key (&sweep->provider, length_class, from);
    } else if (last_day > to + reserve_lookup_class_days (length_class)) {
        sweep->position = reserve_lookup_days_key (&sweep->provider, length_class + 1, from);
    } else if (first_day >= from && first_day <= to) {
        remind (call, sweep, reminding->ahead_ms);
    }
}

void sweep_reminders_read (struct service_call *call)
{
    const struct work_sweep_request *request = call->request;
    if (!work_is_worker (call))
        return;
    struct work_mark mark = work_load_mark (call);
    struct reminding reminding = {0};
    struct sweep sweep = {.key_len = AT_REST + 1 + 4 + ID_SIZE,
        .value_len = 4,
        .reply = {.until_ms = request->has_until_ms ? request->until_ms : call->time_ms,
            .has_since_ms = mark.has_reminded_ms,
            .since_ms = mark.reminded_ms}};
    answer_page (call, &sweep, TABLE_RESERVATION_DAYS, visit_days, &reminding);
}

/* ---- work.Missed */

static uint64_t stage_of (const struct reserve_event *change)
{
    return change->has_stage ? change->stage : change->state;
}

static void visit_changed (struct service_call *call, struct sweep *sweep, void *argument)
{
    uint64_t since_ms = sweep->reply.since_ms;
    uint64_t first_day = bytes_get_u32 (sweep->value + 1), last_day = bytes_get_u32 (sweep->value + 5);
    struct reservation reservation;
    (void) argument;
    if (bytes_get_u64 (sweep->key.b + AT_REST) < since_ms) {
        sweep->position = reserve_lookup_time_key (TABLE_RESERVATION_CHANGED, &sweep->provider, since_ms);
        return;
    }
    if ((first_day <= last_day && last_day < call->time_ms / DAY_MS) || !load_reservation (call, sweep, &reservation))
        return;
    const struct reserve_event *last = last_change (&reservation);
    if (last->at_ms < since_ms || last->at_ms > sweep->reply.until_ms)
        return;
    struct feed_event *event = add_event (sweep, &reservation, last->at_ms);
    event->has_customer = sweep->value[0] == 1;
    event->customer = reservation.customer;
    event->has_actor = !id_is_zero (&last->actor);
    event->actor = last->actor;
    for (size_t i = 0; i < reservation.history_count && reservation.history[i].at_ms < since_ms; i++) {
        event->has_previous_stage = true;
        event->previous_stage = stage_of (&reservation.history[i]);
    }
}

void sweep_missed_read (struct service_call *call)
{
    const struct work_sweep_request *request = call->request;
    struct service_meta meta;
    struct feed_cursor read;
    struct feed_event oldest;
    if (!work_is_worker (call))
        return;
    if (!outcomes_meta_load (call->state, &meta)) {
        service_damage (call);
        return;
    }
    struct work_mark mark = work_load_mark (call);
    bool lost = mark.has_cursor && feed_cursor_read (mark.cursor, &read) && read.cluster == call->config->cluster &&
                feed_cursor_stored (read.next) < meta.events_first;
    bool kept = meta.events_first <= meta.events_last && events_load (call, meta.events_first, &oldest);
    struct sweep sweep = {.key_len = AT_REST + 8 + ID_SIZE,
        .value_len = RESERVE_LOOKUP_CHANGED_BYTES,
        .reply = {.until_ms = request->has_until_ms ? request->until_ms
                              : kept                ? oldest.at_ms - 1
                                                    : call->time_ms,
            .has_since_ms = lost && mark.has_unread_ms,
            .since_ms = mark.unread_ms,
            .has_missed = true,
            .missed = lost ? meta.events_first - feed_cursor_stored (read.next) : 0}};
    if (sweep.reply.has_since_ms)
        answer_page (call, &sweep, TABLE_RESERVATION_CHANGED, visit_changed, NULL);
    else if (!call->damaged)
        service_reply_ok (call, &work_sweep_reply_type, &sweep.reply);
}
