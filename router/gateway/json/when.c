#include "router/gateway/json/when.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define LAST_S INT64_C (253402300799) /* of the year 9999 */

static void write_number (uint64_t number, char out[WHEN_TEXT_SIZE])
{
    snprintf (out, WHEN_TEXT_SIZE, "%" PRIu64, number);
}

void when_write (uint64_t time_ms, char out[WHEN_TEXT_SIZE])
{
    time_t seconds = (time_t) (time_ms / 1000);
    struct tm date;
    if (time_ms / 1000 > LAST_S || gmtime_r (&seconds, &date) == NULL) {
        write_number (time_ms, out);
        return;
    }
    size_t len = strftime (out, WHEN_TEXT_SIZE, "%Y-%m-%dT%H:%M:%S", &date);
    if (time_ms % 1000 != 0)
        len += (size_t) snprintf (out + len, WHEN_TEXT_SIZE - len, ".%03u", (unsigned) (time_ms % 1000));
    snprintf (out + len, WHEN_TEXT_SIZE - len, "Z");
}

/* Exactly `digits` digits. */
static bool take_number (const char **at, int digits, int *out)
{
    *out = 0;
    for (int i = 0; i < digits; i++) {
        if (**at < '0' || **at > '9')
            return false;
        *out = *out * 10 + (*(*at)++ - '0');
    }
    return true;
}

static bool take (const char **at, char c)
{
    bool there = **at == c;
    *at += there;
    return there;
}

/* A day of the calendar from 1970 on: timegm makes the 31st of April the 1st of May. */
static bool take_date (const char **at, int64_t *seconds)
{
    struct tm date = {0};
    if (!take_number (at, 4, &date.tm_year) || !take (at, '-') || !take_number (at, 2, &date.tm_mon) ||
        !take (at, '-') || !take_number (at, 2, &date.tm_mday))
        return false;
    date.tm_year -= 1900;
    date.tm_mon -= 1;
    struct tm same = date;
    *seconds = timegm (&same);
    return *seconds >= 0 && same.tm_mday == date.tm_mday && same.tm_mon == date.tm_mon;
}

static bool take_offset (const char **at, int *offset_s)
{
    int hours, minutes;
    *offset_s = 0;
    if (take (at, 'Z') || take (at, 'z'))
        return true;
    int sign = **at == '-' ? -1 : 1;
    if ((!take (at, '+') && !take (at, ' ') && !take (at, '-')) /* a query may have made a space of the plus */ ||
        !take_number (at, 2, &hours) || !take (at, ':') || !take_number (at, 2, &minutes) || hours > 23 || minutes > 59)
        return false;
    *offset_s = sign * (hours * 60 + minutes) * 60;
    return true;
}

bool when_read (const char *text, uint64_t *time_ms)
{
    const char *at = text;
    int64_t seconds;
    int hour, minute, second = 0, offset, milliseconds = 0;
    if (!take_date (&at, &seconds) || (!take (&at, 'T') && !take (&at, 't') && !take (&at, ' ')) ||
        !take_number (&at, 2, &hour) || !take (&at, ':') || !take_number (&at, 2, &minute))
        return false;
    if (take (&at, ':') && !take_number (&at, 2, &second))
        return false;
    if (take (&at, '.')) {
        int digits = 0;
        for (; *at >= '0' && *at <= '9'; at++, digits++)
            milliseconds = digits < 3 ? milliseconds * 10 + (*at - '0') : milliseconds;
        for (int i = digits; i < 3; i++)
            milliseconds *= 10;
        if (digits == 0)
            return false;
    }
    if (!take_offset (&at, &offset) || *at != '\0' || hour > 23 || minute > 59 || second > 59)
        return false;
    seconds += hour * ZONE_HOUR_S + minute * 60 + second - offset;
    if (seconds < 0)
        return false;
    *time_ms = (uint64_t) seconds * 1000 + (uint64_t) milliseconds;
    return true;
}

/* "2027-07-01T18:00:00+01:00" */
static void write_local (const struct time_zone *zone, uint64_t time_s, char out[WHEN_TEXT_SIZE])
{
    int64_t offset_s = zone_offset (zone, (int64_t) time_s);
    unsigned minutes = (unsigned) llabs (offset_s) / 60;
    when_write ((uint64_t) ((int64_t) time_s + offset_s) * 1000, out);
    size_t len = strlen (out) - 1; /* without its Z */
    snprintf (
        out + len, WHEN_TEXT_SIZE - len, "%c%02u:%02u", offset_s < 0 ? '-' : '+', minutes / 60 % 24, minutes % 60);
}

void when_write_bucket (uint32_t bucket_s, const struct time_zone *zone, uint64_t bucket, char out[WHEN_TEXT_SIZE])
{
    if (bucket_s == 0 || bucket > LAST_S / bucket_s) {
        write_number (bucket, out);
        return;
    }
    uint64_t time_s = bucket * bucket_s;
    if (bucket_s < ZONE_DAY_S && zone != NULL && time_s >= ZONE_DAY_S && time_s < LAST_S - ZONE_DAY_S) {
        write_local (zone, time_s, out);
        return;
    }
    when_write (time_s * 1000, out);
    if (bucket_s == ZONE_DAY_S)
        out[strlen ("2027-01-01")] = '\0';
}

static bool read_number (const char *text, uint64_t *out)
{
    size_t len = strspn (text, "0123456789");
    if (len == 0 || len > 12 || text[len] != '\0')
        return false;
    *out = strtoull (text, NULL, 10);
    return true;
}

const char *when_read_bucket (uint32_t bucket_s, const char *text, uint64_t *bucket)
{
    const char *at = text;
    int64_t seconds;
    uint64_t time_ms;
    if (read_number (text, bucket))
        return NULL;
    if (bucket_s == ZONE_DAY_S) {
        if (!take_date (&at, &seconds) || *at != '\0')
            return "must be a date such as 2027-01-31: this offer is for nights";
        *bucket = (uint64_t) seconds / ZONE_DAY_S;
        return NULL;
    }
    if (bucket_s == 0)
        return "must be a number: this offer counts neither nights nor hours";
    if (!when_read (text, &time_ms) || time_ms % (bucket_s * UINT64_C (1000)) != 0)
        return bucket_s == ZONE_HOUR_S
                   ? "must be a full hour such as 2027-01-31T18:00Z: this offer is for hours"
                   : "must be a time such as 2027-01-31T18:30Z, at which a slot of this offer begins";
    *bucket = time_ms / 1000 / bucket_s;
    return NULL;
}
