#include "schemas/zone/when_write.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LAST_S INT64_C (253402300799) /* of the year 9999 */
#define DAYS_BEFORE_1970 719468       /* since 1 March of the year 0 */
#define DAYS_IN_400_YEARS 146097
#define DAYS_IN_4_YEARS 1461
#define DAYS_IN_5_MONTHS 153 /* from March, and again from August */

static void write_number (uint64_t number, char out[WHEN_TEXT_SIZE])
{
    snprintf (out, WHEN_TEXT_SIZE, "%" PRIu64, number);
}

/* Two digits and the character that follows them. */
static char *write_pair (unsigned number, char follows, char *out)
{
    out[0] = (char) ('0' + number / 10);
    out[1] = (char) ('0' + number % 10);
    out[2] = follows;
    return out + 3;
}

/* "2027-07-01" and the character that follows it, in a tenth of the time that gmtime and strftime take. The years of
 * the calculation begin in March, so that a leap day is the last day of its year, of its four years and of its 400. */
static char *write_day (uint32_t days_since_1970, char follows, char *out)
{
    uint32_t days = days_since_1970 + DAYS_BEFORE_1970;
    uint32_t centuries = (4 * days + 3) / DAYS_IN_400_YEARS;
    days -= centuries * DAYS_IN_400_YEARS / 4;
    uint32_t years = (4 * days + 3) / DAYS_IN_4_YEARS;
    days -= years * DAYS_IN_4_YEARS / 4;
    uint32_t months = (5 * days + 2) / DAYS_IN_5_MONTHS;
    days -= (months * DAYS_IN_5_MONTHS + 2) / 5;
    uint32_t year = 100 * centuries + years + (months >= 10);
    write_pair (year / 100, '\0', out);
    out = write_pair (year % 100, '-', out + 2);
    out = write_pair ((months + 2) % 12 + 1, '-', out);
    return write_pair (days + 1, follows, out);
}

void when_write (uint64_t time_ms, char out[WHEN_TEXT_SIZE])
{
    if (time_ms == UINT64_MAX) /* never */
        time_ms = LAST_S * 1000;
    if (time_ms / 1000 > LAST_S) {
        write_number (time_ms, out);
        return;
    }
    unsigned seconds = (unsigned) (time_ms / 1000 % ZONE_DAY_S), milliseconds = (unsigned) (time_ms % 1000);
    char *at = write_day ((uint32_t) (time_ms / 1000 / ZONE_DAY_S), 'T', out);
    at = write_pair (seconds / 3600, ':', at);
    at = write_pair (seconds / 60 % 60, ':', at);
    at = write_pair (seconds % 60, milliseconds != 0 ? '.' : 'Z', at);
    if (milliseconds != 0) {
        *at++ = (char) ('0' + milliseconds / 100);
        at = write_pair (milliseconds % 100, 'Z', at);
    }
    *at = '\0';
}

/* "2027-07-01T18:00:00+01:00" */
static void write_local (const struct time_zone *zone, uint64_t time_s, char out[WHEN_TEXT_SIZE])
{
    int64_t offset_s = zone_offset (zone, (int64_t) time_s);
    unsigned minutes = (unsigned) llabs (offset_s) / 60;
    when_write ((uint64_t) ((int64_t) time_s + offset_s) * 1000, out);
    char *at = out + strlen (out) - 1; /* its Z */
    *at++ = offset_s < 0 ? '-' : '+';
    write_pair (minutes % 60, '\0', write_pair (minutes / 60 % 24, ':', at));
}

void when_write_bucket (uint32_t bucket_s, const struct time_zone *zone, uint64_t bucket, char out[WHEN_TEXT_SIZE])
{
    when_write_phased (bucket_s, 0, zone, bucket, out);
}

void when_write_phased (
    uint32_t bucket_s, uint32_t phase_s, const struct time_zone *zone, uint64_t bucket, char out[WHEN_TEXT_SIZE])
{
    if (bucket_s == 0 || bucket > LAST_S / bucket_s) {
        write_number (bucket, out);
        return;
    }
    uint64_t time_s = bucket * bucket_s + phase_s;
    if (bucket_s < ZONE_DAY_S && zone != NULL && time_s >= ZONE_DAY_S && time_s < LAST_S - ZONE_DAY_S) {
        write_local (zone, time_s, out);
        return;
    }
    if (bucket_s == ZONE_DAY_S)
        write_day ((uint32_t) bucket, '\0', out);
    else
        when_write (time_s * 1000, out);
}
