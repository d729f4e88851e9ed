/* What clocks show in a provider's time zone, by the offsets that its record keeps.
 *
 * Room: schemas/zone, pure. Thread safety: no state. A NULL zone is UTC. Times are seconds since 1970 in UTC; a local time is what a clock
 * there shows, counted as if it were UTC.
 */
#ifndef MAITRED_LEGACY_ZONE_ZONE_H
#define MAITRED_LEGACY_ZONE_ZONE_H

#include "node/legacy/schemas/catalog.h"

#define ZONE_DAY_S 86400
#define ZONE_HOUR_S 3600

/* How long a bucket of an offer lasts, 0: it has no place in time. A night is a day of the provider's calendar; shorter ones are counted
 * since 1970 in UTC. `slot_minutes` is the offer's, 0: it does not say. */
static inline uint32_t zone_bucket_s (uint64_t bucket_kind, uint64_t slot_minutes)
{
    return bucket_kind == BUCKET_KIND_NIGHT  ? ZONE_DAY_S
           : bucket_kind == BUCKET_KIND_HOUR ? ZONE_HOUR_S
           : bucket_kind == BUCKET_KIND_SLOT ? (uint32_t) slot_minutes * 60
                                             : 0;
}

/* Whether people read the beginning of such a bucket on a clock, not in a calendar. */
static inline bool zone_on_clock (uint32_t bucket_s)
{
    return bucket_s > 0 && bucket_s < ZONE_DAY_S;
}

/* How many seconds after a multiple of their length an offer's hours or slots begin: bucket n begins at
 * n * bucket_s + phase_s. `start_minute` is the offer's. */
static inline uint32_t zone_phase_s (uint32_t bucket_s, uint64_t start_minute)
{
    return zone_on_clock (bucket_s) ? (uint32_t) (start_minute % 60 * 60 % bucket_s) : 0;
}

/* Seconds ahead of UTC at that time. */
int64_t zone_offset (const struct time_zone *zone, int64_t time);

static inline int64_t zone_local (const struct time_zone *zone, int64_t time)
{
    return time + zone_offset (zone, time);
}

/* Days since 1970-01-01 in the zone's calendar. Precondition: it is not before that day. */
uint64_t zone_day (const struct time_zone *zone, int64_t time);

/* The times at which clocks show this, the earlier first: none in the hour that spring leaves out, two in the one that autumn repeats. */
unsigned zone_times (const struct time_zone *zone, int64_t local, int64_t times[2]);

/* The first bucket of so many seconds that begins on that day or later. Precondition: bucket_s is not 0. */
uint64_t zone_first_bucket (const struct time_zone *zone, uint64_t day, uint32_t bucket_s);

/* The same for buckets that have a phase. */
uint64_t zone_first_phased (const struct time_zone *zone, uint64_t day, uint32_t bucket_s, uint32_t phase_s);

/* Whether a record may hold it: changes ascend, no clock is a day off, and the name has no strange characters. */
bool zone_is_valid (const struct time_zone *zone);

#endif
