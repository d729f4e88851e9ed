#include "client/formats/date_show.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* " +0100" */
static void add_offset (long offset, char out[DATE_TEXT_SIZE])
{
    size_t used = strlen (out);
    long minutes = labs (offset) / 60;
    snprintf (out + used, DATE_TEXT_SIZE - used, " %c%02ld%02ld", offset < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

const char *date_show_day (uint64_t day, char out[DATE_TEXT_SIZE])
{
    return date_format ((int64_t) (day * ZONE_DAY_S), "%e %b %Y", out);
}

struct date date_at (const struct time_zone *zone, int64_t time)
{
    int64_t local = zone_local (zone, time), times[2];
    struct date date = {
        .day = (long) (local / ZONE_DAY_S), .hour = (int) (local % ZONE_DAY_S / 3600), .seconds = (int) (local % 3600)};
    if (zone_times (zone, local, times) > 1) {
        date.has_offset = true;
        date.offset = (long) zone_offset (zone, time);
    }
    return date;
}

static const char *show_time (const struct time_zone *zone, int64_t time, char out[DATE_TEXT_SIZE])
{
    struct date date = date_at (zone, time);
    const char *text = date_format (zone_local (zone, time), "%e %b %Y %H:%M", out);
    if (date.has_offset)
        add_offset (date.offset, out);
    return text;
}

const char *date_show_ms (const struct time_zone *zone, uint64_t ms, char out[DATE_TEXT_SIZE])
{
    return show_time (zone, (int64_t) (ms / 1000), out);
}

const char *date_show_bucket (
    const struct time_zone *zone, uint32_t bucket_s, uint64_t bucket, char out[DATE_TEXT_SIZE])
{
    return date_show_phased (zone, bucket_s, 0, bucket, out);
}

const char *date_show_phased (
    const struct time_zone *zone, uint32_t bucket_s, uint32_t phase_s, uint64_t bucket, char out[DATE_TEXT_SIZE])
{
    if (bucket_s == ZONE_DAY_S)
        return date_show_day (bucket, out);
    if (bucket_s > 0)
        return show_time (zone, (int64_t) (bucket * bucket_s + phase_s), out);
    snprintf (out, DATE_TEXT_SIZE, "slot %llu", (unsigned long long) bucket);
    return out;
}

const char *date_write (const struct date *date, char out[DATE_TEXT_SIZE])
{
    int64_t local = (int64_t) date->day * ZONE_DAY_S + (date->hour >= 0 ? date->hour * 3600 + date->seconds : 0);
    const char *text = date_format (local, date->hour < 0 ? "%Y-%m-%d" : "%Y-%m-%d %H:%M", out);
    if (date->hour >= 0 && date->has_offset)
        add_offset (date->offset, out);
    return text;
}

const char *date_bucket (
    const struct time_zone *zone, const struct date *date, uint32_t bucket_s, bool last, uint64_t *bucket)
{
    return date_phased_bucket (zone, date, bucket_s, 0, last, bucket);
}

uint64_t date_start_minute (const struct time_zone *zone, const struct date *date, uint32_t bucket_s)
{
    uint64_t time_s = 0;
    return date_bucket (zone, date, 1, false, &time_s) == NULL ? zone_start_minute (bucket_s, time_s) : 0;
}

const char *date_phased_bucket (const struct time_zone *zone, const struct date *date, uint32_t bucket_s,
    uint32_t phase_s, bool last, uint64_t *bucket)
{
    if (date->hour < 0) {
        *bucket = last ? zone_first_phased (zone, (uint64_t) date->day + 1, bucket_s, phase_s) - 1
                       : zone_first_phased (zone, (uint64_t) date->day, bucket_s, phase_s);
        return NULL;
    }
    if (bucket_s == ZONE_DAY_S)
        return "has an hour, but this is booked by the night";
    int64_t local = (int64_t) date->day * ZONE_DAY_S + date->hour * 3600 + date->seconds, times[2];
    unsigned count = date->has_offset ? 1 : zone_times (zone, local, times);
    if (date->has_offset)
        times[0] = local - date->offset;
    if (count == 0)
        return "does not exist: the clocks go forward then";
    if (count > 1)
        return "comes twice, as the clocks go back: write +0100 behind it, or how far ahead of UTC is meant";
    if (times[0] % bucket_s != phase_s && local % bucket_s == 0)
        return "is not the start of one of this offer's hours or slots, which are not aligned with local time";
    if (times[0] < 0 || times[0] % bucket_s != phase_s)
        return bucket_s == ZONE_HOUR_S ? "is no full hour: write one such as 2027-03-28T09"
                                       : "lies between two times that can be booked: take a quarter or half hour";
    *bucket = (uint64_t) times[0] / bucket_s;
    return NULL;
}
