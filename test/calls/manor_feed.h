/* A portal's events as iCalendar text, and what the worker's reader makes of that. */
#ifndef MAITRED_TEST_CALLS_MANOR_FEED_H
#define MAITRED_TEST_CALLS_MANOR_FEED_H

#include <stddef.h>
#include <stdint.h>

#define MANOR_EVENTS 3
#define MANOR_FEED_EVENTS 16 /* with echoes */

/* SHOWN_TAKEN is a guest, closed dates or an echo, at a portal that does not say which. */
enum manor_meaning { NO_EVENT, RESERVED, TENTATIVE, BLOCKED, SHOWN_TAKEN };

struct manor_event {
    enum manor_meaning meaning;
    unsigned number;    /* its UID, and its description */
    int64_t first, end; /* nights; with `is_timed`, hours since 1970 */
    bool is_timed;
    bool has_moved;
    bool hides_guest; /* a timed one has the title of SHOWN_TAKEN */
    unsigned style;   /* the zone in which its times are written */
    uint64_t
        unclear; /* bits, from its first night on: our export was closed when it appeared, so it looks like an echo */
};

/* The fields of a portal-event, without the types of the client library. */
struct manor_parsed {
    char uid[32], summary[24], description[24];
    uint64_t arrival, departure, start_ms, end_ms, start_minute, end_minute;
    bool has_start_ms, has_end_ms, has_start_minute, has_end_minute, tentative;
};

/* Returns the number of events. */
size_t manor_feed_read (
    const struct manor_event events[MANOR_FEED_EVENTS], struct manor_parsed parsed[MANOR_FEED_EVENTS]);

#endif
