/* Reads a portal's iCalendar feed (RFC 5545) into the events of calendar.Sync.
 *
 * Module: router/worker; reads tzdata. Thread safety: no shared state. The bytes come from outside and may be anything.
 *
 * Invariants
 *   1. An event is listed, counted as skipped, or named in `error`. None is lost silently.
 *   2. A file that is not a whole calendar has an error and no events.
 *   3. Every event is within the bounds of the schema, and its texts are UTF-8.
 *
 * An event has the days that are written. Its start and its end each have
 *   - as a date: nothing else;
 *   - as a floating time, or in an unknown zone: the minute, but at midnight only if the other has an instant;
 *   - in a zone that tzdata or the feed defines: the minute and the instant;
 *   - in UTC: the instant, and the minute 0 if both are at midnight, which is how some portals write dates.
 *
 * The UID of a repetition is HASH/DAY. A further repetition of that series on the same day has HASH/DAY/NUMBER.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_FEED_H
#define MAITRED_ROUTER_WORKER_CALENDAR_FEED_H

#include <maitred.h>

#define CALENDAR_FEED_EVENTS_MAX 400
#define CALENDAR_FEED_BYTES_MAX ((size_t) 4 * 1024 * 1024)

struct calendar_feed {
    size_t count;
    uint64_t skipped;        /* events that are past, cancelled or superseded */
    char error[200];         /* the first problem; empty: none */
    uint32_t complete_until; /* if only the farthest repetitions are left out, a day before them in any zone; else 0 */
    struct maitred_portal_event events[CALENDAR_FEED_EVENTS_MAX];
    struct calendar_feed_texts {
        char zones[2][65]; /* the TZID of its start and end, or empty */
        char uid[201], summary[61], description[201];
    } texts[CALENDAR_FEED_EVENTS_MAX];
};

/* Fills *feed, whose events point into it. Events that ended before `first_day` (since 1970) are skipped. */
void calendar_feed_read (struct calendar_feed *feed, const char *text, size_t len, uint32_t first_day);

/* Removes the fields that cluster version 3 or 4 lacks. Only a time in UTC other than midnight keeps its instant. */
void calendar_feed_downgrade (struct calendar_feed *feed, int version);

#endif
