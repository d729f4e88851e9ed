/* Times and buckets as people write them: ISO 8601, by what the offer counts.
 *
 * Room: router/gateway/json. Thread safety: no shared state. Source: RFC 3339 for times.
 */
#ifndef MAITRED_ROUTER_GATEWAY_WHEN_H
#define MAITRED_ROUTER_GATEWAY_WHEN_H

#include <stdint.h>

#include "schemas/zone/when_write.h"

/* Reads a time with its offset from UTC ("Z", "+01:00"); seconds may be left out. False: it is none, or before 1970. */
bool when_read (const char *text, uint64_t *time_ms);

/* Reads what when_write_phased writes. NULL, or what the text must be, in words that follow the field's name. */
const char *when_read_bucket (uint32_t bucket_s, uint64_t start_minute, const char *text, uint64_t *bucket);

#endif
