#include "node/legacy/formats/zone.h"

#include "schemas/runtime/assert.h"

int64_t zone_offset (const struct time_zone *zone, int64_t time)
{
    if (zone == NULL)
        return 0;
    size_t low = 0, high = time >= 0 ? zone->changes_count : 0;
    while (low < high) { /* the changes ascend: zone_is_valid */
        size_t middle = low + (high - low) / 2;
        if (zone->changes[middle].at_s <= (uint64_t) time)
            low = middle + 1;
        else
            high = middle;
    }
    return low > 0 ? zone->changes[low - 1].offset_s : zone->offset_s;
}

uint64_t zone_day (const struct time_zone *zone, int64_t time)
{
    int64_t local = zone_local (zone, time);
    return local < 0 ? 0 : (uint64_t) local / ZONE_DAY_S;
}

unsigned zone_times (const struct time_zone *zone, int64_t local, int64_t times[2])
{
    /* The offsets of the day before and the day after: clocks change at most once between. */
    unsigned count = 0;
    for (int side = -1; side <= 1; side += 2) {
        int64_t time = local - zone_offset (zone, local + side * ZONE_DAY_S);
        if (zone_local (zone, time) == local && (count == 0 || times[0] != time))
            times[count++] = time;
    }
    if (count == 2 && times[0] > times[1]) {
        int64_t later = times[0];
        times[0] = times[1];
        times[1] = later;
    }
    return count;
}

uint64_t zone_first_bucket (const struct time_zone *zone, uint64_t day, uint32_t bucket_s)
{
    if (bucket_s == ZONE_DAY_S)
        return day;
    int64_t times[2], midnight = (int64_t) day * ZONE_DAY_S;
    /* Where clocks go forward at midnight, the day begins as the old time would have had it. */
    int64_t begin =
        zone_times (zone, midnight, times) > 0 ? times[0] : midnight - zone_offset (zone, midnight - ZONE_DAY_S);
    return begin < 0 ? 0 : ((uint64_t) begin + bucket_s - 1) / bucket_s;
}

uint64_t zone_first_phased (const struct time_zone *zone, uint64_t day, uint32_t bucket_s, uint32_t phase_s)
{
    maitre_assert (phase_s < bucket_s);
    return bucket_s == ZONE_DAY_S ? day : (zone_first_bucket (zone, day, 1) + bucket_s - 1 - phase_s) / bucket_s;
}

static bool is_offset (int64_t offset)
{
    return offset > -ZONE_DAY_S && offset < ZONE_DAY_S;
}

bool zone_is_valid (const struct time_zone *zone)
{
    static const char known[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+-_/";
    if (!is_offset (zone->offset_s))
        return false;
    for (size_t i = 0; i < zone->name.len; i++)
        if (memchr (known, zone->name.data[i], sizeof known - 1) == NULL)
            return false;
    for (size_t i = 0; i < zone->changes_count; i++)
        if (!is_offset (zone->changes[i].offset_s) || (i > 0 && zone->changes[i].at_s <= zone->changes[i - 1].at_s))
            return false;
    return true;
}
