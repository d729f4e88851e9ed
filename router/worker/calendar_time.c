#include "router/worker/calendar_time.h"

#include <libical/ical.h>
#include <string.h>
#include <strings.h>

#define ZONE_AHEAD_S_MAX 48600 /* the 24 hours below this cover the zones from Hawaii to New Zealand */

enum key_kind { KEY_DAY, KEY_LOCAL, KEY_INSTANT, KEY_KINDS };

/* A repeated local time is the first one. A skipped one has the offset before the gap (RFC 5545, 3.3.5). */
static struct calendar_time resolve (struct calendar_stamp written, struct calendar_zone *zone)
{
    if (written.is_date || written.is_utc || zone == NULL)
        return (struct calendar_time){.written = written, .has_instant = written.is_utc, .instant_s = written.local_s};
    const struct time_zone *offsets = calendar_zone_offsets (zone, written.local_s);
    int64_t times[2];
    if (zone_times (offsets, written.local_s, times) == 0)
        times[0] = written.local_s - zone_offset (offsets, written.local_s - CALENDAR_DAY_S);
    return (struct calendar_time){
        .written = written, .zone = zone, .has_instant = offsets != NULL, .instant_s = times[0]};
}

static struct calendar_time at_instant (const struct calendar_time *clock, int64_t instant_s)
{
    struct calendar_time time = *clock;
    const struct time_zone *offsets = clock->zone != NULL ? calendar_zone_offsets (clock->zone, instant_s) : NULL;
    time.written.local_s = zone_local (offsets, instant_s);
    time.instant_s = instant_s;
    return time;
}

struct calendar_form calendar_time_form (struct calendar_zones *zones, char *line)
{
    size_t len = 0;
    const char *type = calendar_line_parameter (line, "VALUE", &len);
    return (struct calendar_form){
        calendar_zones_find (zones, line), len == strlen ("DATE") && strncasecmp (type, "DATE", len) == 0};
}

bool calendar_time_read (const char *text, struct calendar_form form, struct calendar_time *time)
{
    struct calendar_stamp written;
    if (!calendar_line_stamp (text, &written) || written.overflows)
        return false;
    if (form.is_date && calendar_second_of_day (written.local_s) == 0) /* also if it is written as midnight */
        written = (struct calendar_stamp){.local_s = written.local_s, .is_date = true};
    *time = resolve (written, form.zone);
    return true;
}

bool calendar_duration_read (const char *text, struct calendar_duration *duration)
{
    if (text[text[0] == '+'] != 'P')
        return false;
    struct icaldurationtype length = icaldurationtype_from_string (text); /* which is negative if it is malformed */
    duration->days = (int64_t) length.weeks * 7 + length.days;
    duration->seconds = (int64_t) length.hours * 3600 + (int64_t) length.minutes * 60 + length.seconds;
    return !length.is_neg;
}

bool calendar_time_has_clock_of (const struct calendar_time *time, const struct calendar_time *clock)
{
    return time->zone == clock->zone && time->written.is_utc == clock->written.is_utc &&
           time->written.is_date == clock->written.is_date;
}

struct calendar_time calendar_time_at (const struct calendar_time *clock, int64_t local_s)
{
    struct calendar_stamp written = {.local_s = local_s,
        .is_date = clock->written.is_date && calendar_second_of_day (local_s) == 0,
        .is_utc = clock->written.is_utc};
    return resolve (written, clock->zone);
}

struct calendar_time calendar_time_convert (const struct calendar_time *time, const struct calendar_time *clock)
{
    return calendar_time_has_clock_of (time, clock) ? *time : at_instant (clock, time->instant_s);
}

struct calendar_time calendar_time_add (const struct calendar_time *time, struct calendar_duration duration)
{
    struct calendar_time sum = *time;
    if (duration.days != 0)
        sum = calendar_time_at (time, time->written.local_s + duration.days * CALENDAR_DAY_S);
    if (duration.seconds == 0)
        return sum;
    return sum.has_instant ? at_instant (&sum, sum.instant_s + duration.seconds)
                           : calendar_time_at (&sum, sum.written.local_s + duration.seconds);
}

int64_t calendar_time_day_key (int64_t day)
{
    return day * KEY_KINDS + KEY_DAY;
}

int64_t calendar_time_key (const struct calendar_time *time)
{
    if (time->written.is_date)
        return calendar_time_day_key (calendar_time_day (time));
    return time->has_instant ? time->instant_s * KEY_KINDS + KEY_INSTANT
                             : time->written.local_s * KEY_KINDS + KEY_LOCAL;
}

/* ---- times that refer to a series */

bool calendar_time_in_series (
    const struct calendar_time *start, const struct calendar_time *time, struct calendar_time *found)
{
    bool is_floating = !time->written.is_date && !time->written.is_utc && time->zone == NULL;
    if (calendar_time_has_clock_of (time, start))
        *found = *time;
    else if (time->has_instant && start->has_instant)
        *found = calendar_time_convert (time, start);
    else if (is_floating && start->zone != NULL)
        *found = calendar_time_at (start, time->written.local_s);
    else
        return false;
    return true;
}

/* All repetitions have one local time of day, so a time in UTC fits only one day. */
static int64_t guess_day (bool is_utc, int64_t second, const struct calendar_stamp *time)
{
    if (time->is_date || time->is_utc == is_utc)
        return calendar_day_of (time->local_s);
    int64_t slack_s = time->is_utc ? ZONE_AHEAD_S_MAX : CALENDAR_DAY_S - ZONE_AHEAD_S_MAX;
    return calendar_day_of (time->local_s + slack_s - second);
}

int64_t calendar_time_guess_day (const struct calendar_time *start, const struct calendar_stamp *time)
{
    return guess_day (start->written.is_utc, calendar_second_of_day (start->written.local_s), time);
}

struct calendar_time calendar_time_repetition (const struct calendar_time *start, const struct calendar_time *time)
{
    struct calendar_time found;
    if (calendar_time_in_series (start, time, &found))
        return found;
    int64_t days = calendar_time_guess_day (start, &time->written) - calendar_time_day (start);
    return calendar_time_at (start, start->written.local_s + days * CALENDAR_DAY_S);
}

int64_t calendar_time_until_day (const struct calendar_time *start, int64_t second, const struct calendar_stamp *until)
{
    if (until->is_date)
        return calendar_day_of (until->local_s);
    if (until->is_utc == start->written.is_utc)
        return calendar_day_of (until->local_s - second);
    if (until->is_utc && start->has_instant) {
        int64_t day = calendar_day_of (until->local_s) + 1; /* no clock is a day ahead of UTC, so this ends soon */
        while (calendar_time_at (start, day * CALENDAR_DAY_S + second).instant_s > until->local_s)
            day--;
        return day;
    }
    /* Without an offset, take UNTIL for the start of the last repetition, or for the last second of a local day. */
    if (calendar_second_of_day (until->local_s) % 60 == 59)
        return guess_day (false, CALENDAR_DAY_S - 1, until);
    return guess_day (start->written.is_utc, second, until);
}
