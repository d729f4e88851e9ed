/* Times and buckets in ISO 8601, as the HTTP API and webhooks write them.
 *
 * Pure. Thread safety: no shared state.
 */
#ifndef MAITRED_SCHEMAS_ZONE_WHEN_WRITE_H
#define MAITRED_SCHEMAS_ZONE_WHEN_WRITE_H

#include "schemas/zone/zone.h"

#define WHEN_TEXT_SIZE 32

/* "2027-01-01T18:00:00Z", with milliseconds where there are any. Beyond the year 9999 the plain number. */
void when_write (uint64_t time_ms, char out[WHEN_TEXT_SIZE]);

/* A bucket that lasts bucket_s seconds (zone.h): a date, a time on the clocks of the zone (NULL: UTC), a number. */
void when_write_bucket (uint32_t bucket_s, const struct time_zone *zone, uint64_t bucket, char out[WHEN_TEXT_SIZE]);

/* The same for a bucket that has a phase (zone.h). */
void when_write_phased (
    uint32_t bucket_s, uint32_t phase_s, const struct time_zone *zone, uint64_t bucket, char out[WHEN_TEXT_SIZE]);

#endif
