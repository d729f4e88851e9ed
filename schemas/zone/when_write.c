#include "schemas/zone/when_write.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/formats/date.h"

#define LAST_S INT64_C (253402300799) /* of the year 9999 */

static void write_number (uint64_t number, char out[WHEN_TEXT_SIZE])
{
    snprintf (out, WHEN_TEXT_SIZE, "%" PRIu64, number);
}

void when_write (uint64_t time_ms, char out[WHEN_TEXT_SIZE])
{
    if (time_ms == UINT64_MAX) /* never */
        time_ms = LAST_S * 1000;
    if (time_ms / 1000 > LAST_S) {
        write_number (time_ms, out);
        return;
    }
    size_t len = strlen (date_format ((int64_t) (time_ms / 1000), "%Y-%m-%dT%H:%M:%S", out));
    if (time_ms % 1000 != 0)
        len += (size_t) snprintf (out + len, WHEN_TEXT_SIZE - len, ".%03u", (unsigned) (time_ms % 1000));
    snprintf (out + len, WHEN_TEXT_SIZE - len, "Z");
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
    when_write (time_s * 1000, out);
    if (bucket_s == ZONE_DAY_S)
        out[strlen ("2027-01-01")] = '\0';
}
