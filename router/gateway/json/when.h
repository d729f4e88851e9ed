/* Times and buckets as people write them: ISO 8601, by what the offer counts.
 *
 * Room: router/gateway/json. Thread safety: no shared state. Source: RFC 3339 for times.
 */
#ifndef MAITRED_ROUTER_GATEWAY_WHEN_H
#define MAITRED_ROUTER_GATEWAY_WHEN_H

#include <stdbool.h>
#include <stdint.h>

#include "schemas/zone/zone.h"

#define WHEN_TEXT_SIZE 32

/* "2027-01-01T18:00:00Z", with milliseconds where there are any. Beyond the year 9999 the plain number. */
void when_write (uint64_t time_ms, char out[WHEN_TEXT_SIZE]);

/* Reads a time with its offset from UTC ("Z", "+01:00"); seconds may be left out. False: it is none, or before 1970. */
bool when_read (const char *text, uint64_t *time_ms);

/* A bucket that lasts bucket_s seconds (zone.h): a date, a time on the clocks of the zone (NULL: UTC), a number. */
void when_write_bucket (uint32_t bucket_s, const struct time_zone *zone, uint64_t bucket, char out[WHEN_TEXT_SIZE]);

/* Reads what when_write_bucket writes. NULL, or what the text must be, in words that follow the field's name. */
const char *when_read_bucket (uint32_t bucket_s, const char *text, uint64_t *bucket);

#endif
