/* Calendars of portals, on the hotel of desk_rig.h. Days are counted from `today`. Include it after cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_PORTAL_RIG_H
#define MAITRED_TEST_SUPPORT_PORTAL_RIG_H

#include "schemas/generated/calendar.h"
#include "test/support/units_rig.h"

#define KEY "0123456789abcdefghijklmnopqrstuv"
#define BOOKED "Reserved"
#define CLOSED "CLOSED - Not available"
#define BLOCKED "Airbnb (Not available)"

static struct id cottage; /* one unit without a name; `room` has the rooms A and B */

static inline int portal_setup (void **state)
{
    (void) state;
    setup_under (RULES_NEWEST, 2);
    cottage = nights (&hotel, 1);
    return add_units (&room, "AB") != STATUS_OK;
}

static inline struct calendar_add_request calendar_of (const struct id *offer, const char *unit)
{
    static char url[64];
    snprintf (url, sizeof url, "https://portal.test/%llu.ics", (unsigned long long) w->serial);
    return (struct calendar_add_request){.calendar = world_id (w),
        .provider = hotel,
        .name = BYTES_LITERAL ("Portal"),
        .has_offer = offer != NULL,
        .offer = offer != NULL ? *offer : (struct id){{0}},
        .has_unit = unit != NULL,
        .unit = bytes_text (unit != NULL ? unit : ""),
        .has_url = offer != NULL,
        .url = bytes_text (offer != NULL ? url : ""),
        .has_key = true,
        .key = BYTES_LITERAL (KEY)};
}

static inline struct id connect_portal (const struct id *offer, const char *unit)
{
    struct calendar_add_request request = calendar_of (offer, unit);
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_ADD, &admin, &request), STATUS_OK);
    return request.calendar;
}

/* Valid until the next reply. */
static inline struct calendar read_calendar (const struct principal *who, const struct id *id)
{
    struct calendar_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_CALENDAR_GET, who, &(struct calendar_request){*id}), STATUS_OK);
    world_reply (w, &calendar_reply_type, &reply);
    return reply.calendar;
}

static inline struct portal_event event (const char *uid, const char *summary, int arrival, int departure)
{
    return (struct portal_event){.has_uid = uid != NULL,
        .uid = bytes_text (uid != NULL ? uid : ""),
        .has_summary = true,
        .summary = bytes_text (summary),
        .arrival = (uint64_t) ((int64_t) today + arrival),
        .departure = (uint64_t) ((int64_t) today + departure)};
}

/* Reports a feed as the worker does, and adds up the replies. */
static inline struct calendar_sync_reply report_feed (const struct id *id, struct calendar_sync_request request)
{
    struct calendar_sync_reply sum = {0}, reply;
    request.calendar = *id;
    request.revision = read_calendar (&admin, id).revision;
    do {
        assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_SYNC, &admin, &request), STATUS_OK);
        world_reply (w, &calendar_sync_reply_type, &reply);
        sum = (struct calendar_sync_reply){
            sum.booked + reply.booked, sum.moved + reply.moved, sum.cancelled + reply.cancelled, reply.conflicts};
        request.has_resume = request.resume = reply.more;
    } while (reply.more);
    return sum;
}

/* A whole feed, which also has an event in the past. */
static inline struct calendar_sync_reply import (const struct id *id, struct portal_event *events, size_t count)
{
    return report_feed (id, (struct calendar_sync_request){.has_events = true,
                                .events = events,
                                .events_count = count,
                                .has_skipped = true,
                                .skipped = 1,
                                .has_notify = true,
                                .notify = true});
}

#define IMPORT(id, ...)                                                                                                \
    import (id, (struct portal_event[]){__VA_ARGS__},                                                                  \
        sizeof ((struct portal_event[]){__VA_ARGS__}) / sizeof (struct portal_event))

#define assert_changes(call, wanted_booked, wanted_moved, wanted_cancelled, wanted_conflicts)                          \
    do {                                                                                                               \
        struct calendar_sync_reply changes = call;                                                                     \
        assert_int_equal (changes.booked, wanted_booked);                                                              \
        assert_int_equal (changes.moved, wanted_moved);                                                                \
        assert_int_equal (changes.cancelled, wanted_cancelled);                                                        \
        assert_int_equal (changes.conflicts, wanted_conflicts);                                                        \
    } while (0)

/* The free units of the first ten nights, as digits. */
static inline const char *free_nights (const struct id *offer)
{
    static char digits[11];
    for (uint64_t i = 0; i < 10; i++)
        digits[i] = (char) ('0' + world_bucket (w, offer, today + i).free);
    return digits;
}

/* The confirmed booking of the hotel that begins on this day. */
static inline struct id booking_from (int arrival)
{
    struct reserve_list_request request = {
        .has_provider = true, .provider = hotel, .has_state = true, .state = RESERVE_STATE_CONFIRMED};
    struct reserve_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, &desk, &request), STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &reply);
    for (size_t i = 0; i < reply.reservations_count; i++)
        if ((int64_t) reply.reservations[i].items->first == (int64_t) today + arrival)
            return reply.reservations[i].reservation;
    fail ();
    return (struct id){{0}};
}

static inline struct calendar_export_reply read_export (const struct id *id)
{
    struct calendar_export_request request = {.calendar = *id, .key = BYTES_LITERAL (KEY)};
    struct calendar_export_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_CALENDAR_EXPORT, &(struct principal){0}, &request), STATUS_OK);
    world_reply (w, &calendar_export_reply_type, &reply);
    return reply;
}

/* The events after the placeholder, as "R1-3 N5-6": reserved or not available, from and to. */
static inline const char *exported (const struct id *calendar)
{
    static char text[200];
    struct calendar_export_reply reply = read_export (calendar);
    size_t used = 0;
    text[0] = '\0';
    assert_true (reply.events[0].departure < today - 1000);
    for (size_t i = 1; i < reply.events_count; i++)
        used += (size_t) snprintf (text + used, sizeof text - used, "%s%c%d-%d", i > 1 ? " " : "",
            reply.events[i].summary.data[0], (int) (reply.events[i].arrival - today),
            (int) (reply.events[i].departure - today));
    return text;
}

static inline struct calendar_conflict only_conflict (void)
{
    struct calendar_conflicts_request request = {.provider = hotel};
    struct calendar_conflicts_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_CALENDAR_CONFLICTS, &desk, &request), STATUS_OK);
    world_reply (w, &calendar_conflicts_reply_type, &reply);
    assert_int_equal (reply.conflicts_count, 1);
    return reply.conflicts[0];
}

#endif
