/* The lines of an iCalendar feed (RFC 5545, 3.1), and the dates and times that are written in them.
 *
 * Module: router/worker, pure. Thread safety: no shared state. The bytes come from outside and may be anything.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_LINE_H
#define MAITRED_ROUTER_WORKER_CALENDAR_LINE_H

#include <stddef.h>
#include <stdint.h>

#define CALENDAR_LINE_SIZE 16384 /* of an unfolded line; the rest of a longer one is not read */
#define CALENDAR_DAY_S 86400

/* A part of a feed. Reading a line advances `at`. */
struct calendar_lines {
    const char *at, *end;
};

/* A date or a time as it is written. */
struct calendar_stamp {
    int64_t local_s; /* since 1970, counted as if it were UTC */
    bool is_date, is_utc;
    bool overflows; /* its month has no such day, so it counts into the next month */
};

/* Reads one unfolded line without the white space at its end. False if there is none left. */
bool calendar_line_next (struct calendar_lines *lines, char line[CALENDAR_LINE_SIZE]);

/* The same, but skips nested components, such as the alarms of an event. */
bool calendar_line_next_property (struct calendar_lines *lines, char line[CALENDAR_LINE_SIZE]);

bool calendar_line_begins (const char *line); /* a component */
bool calendar_line_ends (const char *line);
bool calendar_line_has_name (const char *line, const char *name);

/* The value of a line that holds times, a number or a rule. It points into the line. */
char *calendar_line_value (char *line);

/* The value of the parameter without its quotes, which is *len bytes of the line; NULL if there is none. */
const char *calendar_line_parameter (char *line, const char *name, size_t *len);

/* False if the text is neither a date nor a time. */
bool calendar_line_stamp (const char *text, struct calendar_stamp *stamp);

/* The day since 1970 that contains this second, also before 1970. */
static inline int64_t calendar_day_of (int64_t time_s)
{
    return time_s / CALENDAR_DAY_S - (time_s % CALENDAR_DAY_S < 0);
}

static inline int64_t calendar_second_of_day (int64_t time_s)
{
    return time_s - calendar_day_of (time_s) * CALENDAR_DAY_S;
}

#endif
