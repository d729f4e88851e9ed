/* Calendars in the generator: requests that name real ones, feeds that resemble the last one, and what a feed may not do. */
#include <stdio.h>

#include "schemas/generated/calendar.h"
#include "schemas/generated/units.h"
#include "test/calls/calls.h"

#define KEY "0123456789abcdefghijklmnopqrstuv"
#define EVENTS_MAX 12

struct pick {
    struct calls_world *world;
    uint64_t seen;
    struct bytes value;
};

static bool pick_visit (void *argument, struct bytes key, struct bytes value)
{
    struct pick *pick = argument;
    (void) key;
    if (calls_below (pick->world, ++pick->seen) == 0)
        pick->value = value;
    return true;
}

/* A random record of the table, from any shard; NULL when there is none. */
static void *pick_row (struct calls_world *world, enum table table, const struct codec_type *type)
{
    struct pick pick = {.world = world};
    struct key from = key_table (table), to = from;
    key_after_prefix (&to);
    for (size_t i = 1; i <= CALLS_SHARDS; i++)
        state_scan (&world->shards[i].rows, key_of (&from), key_of (&to), false, pick_visit, &pick);
    return calls_decode (world, type, pick.value);
}

static struct bytes new_url (struct calls_world *world)
{
    char *url = calls_zero (&world->step_arena, 40);
    snprintf (url, 40, "https://portal.test/%u", (unsigned) calls_below (world, 50));
    return bytes_text (url);
}

static void aim_at_room (struct calls_world *world, struct calendar_add_request *request)
{
    const struct unit *unit = calls_chance (world, 50) ? pick_row (world, TABLE_UNIT, &unit_type) : NULL;
    const struct offer *offer = unit != NULL ? calls_load (world, TABLE_OFFER, &unit->offer) : NULL;
    for (int tries = 0; tries < 8 && (offer == NULL || offer->bucket_kind != BUCKET_KIND_NIGHT); tries++) {
        offer = pick_row (world, TABLE_OFFER, &offer_type);
        unit = NULL;
    }
    if (offer == NULL)
        return;
    request->provider = offer->provider;
    request->calendar = calls_new_id (world, id_hash (&offer->provider));
    request->has_offer = request->has_url = calls_chance (world, 85);
    request->offer = offer->offer;
    request->url = new_url (world);
    request->has_unit = request->has_offer && unit != NULL;
    if (request->has_unit)
        request->unit = bytes_of (arena_copy (&world->step_arena, unit->name.data, unit->name.len), unit->name.len);
    request->has_key = true;
    request->key = BYTES_LITERAL (KEY);
}

void calls_add_calendars (struct calls_world *world, const struct calls_person *caller)
{
    for (int i = 0; i < 4; i++) {
        struct calendar_add_request request = {.name = BYTES_LITERAL ("Portal")};
        struct calls_call call = {
            .method = method_by_number (METHOD_NUMBER_CALENDAR_ADD), .caller = caller, .request = &request};
        aim_at_room (world, &request);
        calls_send (world, &call);
    }
}

/* Most stored stays again, some of them changed, and a few new events. */
static void draw_feed (
    struct calls_world *world, const struct calendar_import *import, struct calendar_sync_request *request)
{
    static const char *const uids[] = {"a", "b", "c", "d", "e", "f", "g", "h"};
    uint64_t today = world->now_ms / CALLS_DAY_MS;
    size_t known = import != NULL ? import->stays_count : 0, count = known + calls_below (world, 4);
    request->has_error = request->has_error && calls_chance (world, 20);
    request->complete_until = today + calls_below (world, 9);
    bool closed = calls_chance (world, 40);
    request->has_events = true;
    request->events = calls_zero (&world->step_arena, EVENTS_MAX * sizeof *request->events);
    request->events_count = 0;
    for (size_t i = 0; i < count && request->events_count < EVENTS_MAX; i++) {
        bool old = i < known;
        uint64_t arrival =
            old && calls_chance (world, 80) ? import->stays[i].arrival : today - 1 + calls_below (world, 9);
        bool same = old && arrival == import->stays[i].arrival && calls_chance (world, 80);
        if (old && calls_chance (world, 15))
            continue;
        request->events[request->events_count++] = (struct portal_event){.has_uid = calls_chance (world, 90),
            .uid = bytes_text (uids[old ? i % CALLS_COUNT (uids) : calls_below (world, CALLS_COUNT (uids))]),
            .has_summary = closed || (!old && calls_chance (world, 40)),
            .summary = bytes_text (closed ? "CLOSED - Not available" : "Not available"),
            .has_tentative = calls_chance (world, 5),
            .tentative = true,
            .has_transparent = calls_chance (world, 5),
            .transparent = true,
            .arrival = arrival,
            .departure = same ? import->stays[i].departure : arrival + calls_below (world, 5)};
        struct portal_event *event = &request->events[request->events_count - 1];
        event->has_start_minute = event->has_end_minute = (arrival + count) % 4 == 0;
        event->start_minute = event->has_start_minute ? arrival * 420 % 1440 : 0;
        event->end_minute = event->has_end_minute ? (event->departure + i) * 660 % 1440 : 0;
    }
}

static void aim_at_calendar (struct calls_world *world, const struct calls_call *call, const struct calendar *calendar)
{
    struct key key = key_entity (TABLE_CALENDAR_IMPORT, &calendar->calendar);
    const struct calendar_import *import =
        calls_decode (world, &calendar_import_type, calls_row (calls_shard_of (world, &calendar->calendar), key));
    struct calendar_update_request *update = call->request;
    struct calendar_export_request *export = call->request;
    struct calendar_sync_request *sync = call->request;
    *(struct id *) call->request = calendar->calendar; /* the first field of these requests */
    switch (call->method->number) {
    case METHOD_NUMBER_CALENDAR_UPDATE:
        update->url = calls_chance (world, 30) ? BYTES_LITERAL ("") : new_url (world);
        update->key = BYTES_LITERAL (KEY);
        break;
    case METHOD_NUMBER_CALENDAR_EXPORT:
        export->key = BYTES_LITERAL (KEY);
        break;
    case METHOD_NUMBER_CALENDAR_SYNC:
        sync->revision = calendar->revision;
        draw_feed (world, import, sync);
        break;
    case METHOD_NUMBER_CALENDAR_DISMISS:
        for (size_t i = 0; import != NULL && i < import->stays_count; i++)
            if (import->stays[i].has_conflict)
                ((struct calendar_dismiss_request *) call->request)->number = import->stays[i].number;
        break;
    default:
        break;
    }
}

void calls_aim_at_calendars (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject)
{
    uint32_t method = call->method->number;
    if (strncmp (call->method->name, "calendar.", strlen ("calendar.")) != 0 || method == METHOD_NUMBER_CALENDAR_LIST ||
        calls_chance (world, 10))
        return;
    if (method == METHOD_NUMBER_CALENDAR_ADD) {
        aim_at_room (world, call->request);
        subject->provider = ((const struct calendar_add_request *) call->request)->provider;
        return;
    }
    const struct calendar *calendar = pick_row (world, TABLE_CALENDAR, &calendar_type);
    for (int tries = 0;
         method == METHOD_NUMBER_CALENDAR_DISMISS && tries < 8 && calendar != NULL && calendar->conflicts == 0; tries++)
        calendar = pick_row (world, TABLE_CALENDAR, &calendar_type);
    if (calendar == NULL)
        return;
    subject->provider = calendar->provider;
    if (method == METHOD_NUMBER_CALENDAR_CONFLICTS)
        ((struct calendar_conflicts_request *) call->request)->provider = calendar->provider;
    else
        aim_at_calendar (world, call, calendar);
}

/* Whether an earlier feed had already dropped the booking's stay. */
static bool was_gone (struct calls_shard *shard, const struct id *calendar, const struct id *reservation)
{
    const struct calendar_import *import = calls_decode (
        shard->world, &calendar_import_type, calls_row_before (shard, key_entity (TABLE_CALENDAR_IMPORT, calendar)));
    for (size_t i = 0; import != NULL && i < import->stays_count; i++)
        if (id_equal (&import->stays[i].reservation, reservation))
            return import->stays[i].gone;
    return false;
}

void calls_check_calendars (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    if (change->key.data[0] != TABLE_RESERVATION || world->cause == NULL ||
        world->cause->method->number != METHOD_NUMBER_CALENDAR_SYNC)
        return;
    const struct calendar_sync_request *sync = world->cause->request;
    const struct reservation *before = calls_decode (world, &reservation_type, change->before),
                             *after = calls_decode (world, &reservation_type, change->after);
    const struct calendar *calendar =
        calls_decode (world, &calendar_type, calls_row_before (shard, key_entity (TABLE_CALENDAR, &sync->calendar)));
    if (before == NULL)
        calls_add_favour (world, &after->reservation, &calendar->provider);
    if (before == NULL && (!after->imported || !id_equal (&after->calendar, &sync->calendar)))
        calls_fail ("a portal's booking is not marked as imported from its calendar", &after->reservation);
    if (before == NULL || before->state != RESERVE_STATE_CONFIRMED)
        return;
    if (!id_equal (&after->calendar, &sync->calendar))
        calls_fail ("a feed changes a booking that is not its own", &after->reservation);
    if (after->fee_minor > before->fee_minor)
        calls_fail ("a feed causes a fee", &after->reservation);
    if (after->state != before->state && before->stage != RESERVE_STAGE_CONFIRMED)
        calls_fail ("a feed cancels a stay that has begun", &after->reservation);
    bool blank = sync->events_count == 0 && sync->skipped == 0 && !calendar->accept_empty &&
                 !(sync->has_error && sync->has_complete_until);
    if (after->state != before->state && blank && !was_gone (shard, &sync->calendar, &after->reservation))
        calls_fail ("an empty feed or a failed fetch cancels a booking", &after->reservation);
}
