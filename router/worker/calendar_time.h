/* A time of a feed: as it is written, and as an instant if its zone is known.
 *
 * Module: router/worker; reads tzdata through calendar_zone.h. Thread safety: that of the zones.
 *
 * A "clock" is a way to write times: as dates, floating, in UTC, or in one zone.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_TIME_H
#define MAITRED_ROUTER_WORKER_CALENDAR_TIME_H

#include "router/worker/calendar_zone.h"

struct calendar_time {
    struct calendar_stamp written;
    struct calendar_zone *zone; /* NULL for a date, a floating time and a time in UTC */
    bool has_instant;           /* it is in UTC, or in a zone that tzdata or the feed defines */
    int64_t instant_s;
};

/* A DURATION. Days follow the clock, and seconds are exact (RFC 5545, 3.3.6). */
struct calendar_duration {
    int64_t days, seconds;
};

/* What the parameters of a line say about its times. */
struct calendar_form {
    struct calendar_zone *zone; /* NULL: no TZID */
    bool is_date;               /* VALUE=DATE */
};

struct calendar_form calendar_time_form (struct calendar_zones *zones, char *line);

/* False if the text is no valid date or time. */
bool calendar_time_read (const char *text, struct calendar_form form, struct calendar_time *time);

/* False if the text is no duration, or a negative one. */
bool calendar_duration_read (const char *text, struct calendar_duration *duration);

static inline int64_t calendar_time_day (const struct calendar_time *time)
{
    return calendar_day_of (time->written.local_s);
}

bool calendar_time_has_clock_of (const struct calendar_time *time, const struct calendar_time *clock);

/* The time at which the clock of `clock` shows `local_s`. */
struct calendar_time calendar_time_at (const struct calendar_time *clock, int64_t local_s);

/* The same instant on another clock. Both times must have an instant. */
struct calendar_time calendar_time_convert (const struct calendar_time *time, const struct calendar_time *clock);

struct calendar_time calendar_time_add (const struct calendar_time *time, struct calendar_duration duration);

/* A number that is equal for equal times. Dates, instants and local times never share one. */
int64_t calendar_time_key (const struct calendar_time *time);
int64_t calendar_time_day_key (int64_t day);

/* ---- times that refer to a series, whose DTSTART is `start` */

/* Writes `time` on the clock of the series. False if that takes a guess, or if only one of them is a date. */
bool calendar_time_in_series (
    const struct calendar_time *start, const struct calendar_time *time, struct calendar_time *found);

/* The repetition that `time` names: exactly if possible, and otherwise that of the likeliest day. */
struct calendar_time calendar_time_repetition (const struct calendar_time *start, const struct calendar_time *time);

/* The likeliest day of the repetition that `time` names, without regard to the offsets of any zone. */
int64_t calendar_time_guess_day (const struct calendar_time *start, const struct calendar_stamp *time);

/* The last day on which a repetition at this second of the day is not after UNTIL. */
int64_t calendar_time_until_day (const struct calendar_time *start, int64_t second, const struct calendar_stamp *until);

#endif
