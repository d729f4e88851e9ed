/* What the manor's portals sell and show. */
#include "test/calls/manor.h"

#include <stdio.h>

#include "schemas/generated/calendar.h"

#define READ_NIGHTS 64  /* of our export; all later ones are closed, because no offer has them */
#define FEED_NIGHTS 400 /* how far a portal's own feed reaches */
#define CLOSURE_NIGHTS 120

static void read_export (struct manor *manor, struct manor_portal *portal)
{
    const struct calendar_export_reply *export = laws_must (manor->world, manor->owner, METHOD_NUMBER_CALENDAR_EXPORT,
        &(struct calendar_export_request){.calendar = portal->calendar, .key = BYTES_LITERAL (MANOR_KEY)});
    portal->read_day = manor_today (manor);
    portal->closed = 0;
    for (size_t i = 0; i < export->events_count; i++)
        for (uint64_t k = 0, night = (uint64_t) portal->read_day; k < READ_NIGHTS; k++, night++)
            portal->closed |= (uint64_t) (export->events[i].arrival <= night && night < export->events[i].departure)
                              << k;
}

bool manor_shows_night (const struct manor_portal *portal, int64_t night)
{
    const int64_t ahead = night - portal->read_day;
    bool shows = portal->read_day > 0 && ahead >= 0 && (ahead >= READ_NIGHTS || (portal->closed >> ahead & 1) != 0);
    for (const struct manor_event *event = portal->events; event < portal->events + MANOR_EVENTS; event++)
        shows = shows || (event->meaning != NO_EVENT && event->first <= night && night < event->end);
    return shows;
}

/* The UID of a run is made of its dates. */
static void join_nights (const struct manor *manor, const struct manor_portal *portal, struct manor_event *runs)
{
    size_t count = 0;
    for (int64_t night = manor_today (manor); night < manor_today (manor) + FEED_NIGHTS; night++) {
        if (!manor_shows_night (portal, night))
            continue;
        if (count == 0 || runs[count - 1].end < night)
            runs[count++] = (struct manor_event){SHOWN_TAKEN, .first = night};
        runs[count - 1].end = night + 1;
        runs[count - 1].number = (unsigned) (runs[count - 1].first * 1000 + night % 1000);
    }
}

static void fetch (struct manor *manor, const struct manor_portal *portal)
{
    struct manor_parsed parsed[MANOR_FEED_EVENTS];
    struct portal_event events[MANOR_FEED_EVENTS];
    struct manor_event feed[MANOR_FEED_EVENTS] = {{NO_EVENT}};
    if (portal->joins)
        join_nights (manor, portal, feed);
    else
        memcpy (feed, portal->events, sizeof portal->events);
    const struct calendar_reply *shown = laws_must (manor->world, manor->owner, METHOD_NUMBER_CALENDAR_GET,
        &(struct calendar_request){.calendar = portal->calendar});
    struct calendar_sync_request sync = {.calendar = portal->calendar,
        .revision = shown->calendar.revision,
        .has_events = true,
        .events = events,
        .events_count = manor_feed_read (feed, parsed),
        .has_skipped = true,
        .skipped = 1};
    for (size_t i = 0; i < sync.events_count; i++) {
        const struct manor_parsed *one = &parsed[i];
        events[i] = (struct portal_event){.has_uid = true,
            .uid = bytes_text (one->uid),
            .has_summary = true,
            .summary = bytes_text (one->summary),
            .has_description = !portal->joins,
            .description = bytes_text (one->description),
            .arrival = one->arrival,
            .departure = one->departure,
            .has_start_ms = one->has_start_ms,
            .start_ms = one->start_ms,
            .has_end_ms = one->has_end_ms,
            .end_ms = one->end_ms,
            .has_start_minute = one->has_start_minute,
            .start_minute = one->start_minute,
            .has_end_minute = one->has_end_minute,
            .end_minute = one->end_minute,
            .has_tentative = one->tentative,
            .tentative = one->tentative};
    }
    const struct calls_person worker = {"worker", {manor->provider, PRINCIPAL_KIND_API_KEY, ROLE_OPERATOR}};
    (void) laws_must (manor->world, &worker, METHOD_NUMBER_CALENDAR_SYNC, &sync);
}

static void connect_portal (struct manor *manor, struct manor_portal *portal)
{
    char url[40];
    portal->calendar = calls_new_id (manor->world, id_hash (&manor->provider));
    (void) snprintf (url, sizeof url, "https://portal.test/%u", ++manor->events);
    (void) laws_must (manor->world, manor->owner, METHOD_NUMBER_CALENDAR_ADD,
        &(struct calendar_add_request){.calendar = portal->calendar,
            .provider = manor->provider,
            .name = BYTES_LITERAL ("Portal"),
            .has_offer = true,
            .offer = manor->offers[portal->offer],
            .has_unit = portal->room > 0,
            .unit = portal->room == 1 ? BYTES_LITERAL ("1") : BYTES_LITERAL ("2"),
            .has_url = true,
            .url = bytes_text (url),
            .has_key = true,
            .key = BYTES_LITERAL (MANOR_KEY)});
    fetch (manor, portal);
}

/* A portal knows nothing of the others. It sells a listing of one room once, and others twice. */
static bool has_room (const struct manor_portal *portal, const struct manor_event *event)
{
    const int64_t margin = event->is_timed ? 48 : 0;
    int others = 0;
    for (const struct manor_event *other = portal->events; other < portal->events + MANOR_EVENTS; other++)
        others += other != event && other->meaning != NO_EVENT && other->first < event->end + margin &&
                  event->first < other->end + margin;
    return others < (portal->room > 0 || portal->offer == SINGLE || portal->offer >= SUITE ? 1 : 2);
}

/* An event goes, is confirmed, gets other dates, or is replaced by another guest's. One that has begun stays. */
static void change_feed (struct manor *manor, struct manor_portal *portal)
{
    struct manor_event *event = &portal->events[manor_draw (manor, MANOR_EVENTS)];
    const struct manor_event old = *event;
    const int64_t choice = manor_draw (manor, 6), day = manor_today (manor) + 1 + manor_draw (manor, MANOR_NIGHTS - 1);
    const int64_t now = old.is_timed ? manor_hour (manor) + 24 : manor_today (manor);
    const bool is_timed = portal->offer == DAY,
               is_over = old.meaning == NO_EVENT || old.end + (is_timed ? 72 : 0) <= now;
    if (!is_over && old.first <= now) {
        fetch (manor, portal);
        return;
    }
    if (!is_over && choice < 2) {
        event->meaning = old.meaning == TENTATIVE && choice == 0 ? RESERVED : NO_EVENT;
    } else {
        if (is_over || choice < 4) {
            event->meaning = NO_EVENT;
            if (!manor_is_upgraded (manor)) /* cluster version 5 would leave the old note on the booking */
                fetch (manor, portal);
            *event = (struct manor_event){
                manor_draw (manor, 2) == 0 ? RESERVED : RESERVED + manor_draw (manor, 3), ++manor->events};
        }
        event->has_moved = event->number == old.number;
        event->is_timed = is_timed;
        event->hides_guest = is_timed && event->number % 3 == 0 && manor_is_upgraded (manor);
        event->style = (unsigned) manor_draw (manor, 3);
        event->first = is_timed ? 24 * day + manor_draw (manor, 24) - manor->offset_h : day;
        event->end = event->first + 1 + manor_draw (manor, is_timed ? 6 : 3);
        if (portal->joins) {
            struct manor_portal reader = *portal;
            read_export (manor, &reader);
            event->unclear = reader.closed >> (event->first - reader.read_day);
            event->meaning = SHOWN_TAKEN;
            event->end += manor_draw (manor, 8) == 0 ? CLOSURE_NIGHTS : 0;
        }
        if (!has_room (portal, event))
            event->meaning = NO_EVENT;
    }
    fetch (manor, portal);
}

void manor_portal_step (struct manor *manor, enum manor_offer offer)
{
    struct manor_portal *portal = &manor->portals[manor_draw (manor, MANOR_PORTALS)];
    if (id_is_zero (&portal->calendar)) {
        *portal = (struct manor_portal){.offer = offer >= HOUR ? DAY : offer, .is_connected = true};
        portal->room = offer == DOUBLE && manor_draw (manor, 2) == 0 ? 1 + (unsigned) manor_draw (manor, 2) : 0;
        portal->joins = (portal->room > 0 || offer == SINGLE || offer == SUITE || offer == WHOLE_HOUSE) &&
                        manor_draw (manor, 3) == 0;
        portal->echoes = portal->joins && manor_draw (manor, 2) == 0;
        connect_portal (manor, portal);
    } else if (portal->is_connected && manor_draw (manor, 40) == 0 && manor_is_upgraded (manor)) {
        const struct calendar_reply *shown = laws_must (manor->world, manor->owner, METHOD_NUMBER_CALENDAR_GET,
            &(struct calendar_request){.calendar = portal->calendar});
        (void) laws_must (manor->world, manor->owner, METHOD_NUMBER_CALENDAR_REMOVE,
            &(struct calendar_request){.calendar = portal->calendar});
        portal->is_connected = false;
        for (struct manor_event *event = portal->events; event < portal->events + MANOR_EVENTS; event++)
            if (event->meaning != RESERVED || shown->calendar.conflicts > 0) /* booked events keep their times */
                event->meaning = NO_EVENT;
    } else if (portal->is_connected) {
        if (portal->echoes && manor_draw (manor, 2) == 0)
            read_export (manor, portal);
        change_feed (manor, portal);
    }
}

void manor_fetch_all (struct manor *manor)
{
    for (const struct manor_portal *portal = manor->portals; portal < manor->portals + MANOR_PORTALS; portal++)
        if (portal->is_connected)
            fetch (manor, portal);
}

void manor_reconnect (struct manor *manor, struct manor_portal *portal)
{
    (void) laws_must (manor->world, manor->owner, METHOD_NUMBER_CALENDAR_REMOVE,
        &(struct calendar_request){.calendar = portal->calendar});
    connect_portal (manor, portal);
}
