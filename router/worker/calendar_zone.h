/* The time zones that one feed names: from tzdata, or else from the feed's VTIMEZONE (RFC 5545, 3.6.5).
 *
 * Module: router/worker; reads tzdata. Thread safety: one thread for each set of zones.
 *
 * Invariants
 *   1. A name has one struct calendar_zone, whether it is defined or not, so zones can be compared by address.
 *   2. Memory, file reads and work are bounded. Beyond a bound a zone has no offsets, and `overruns` grows.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_ZONE_H
#define MAITRED_ROUTER_WORKER_CALENDAR_ZONE_H

#include "router/worker/calendar_line.h"
#include "schemas/zone/zone.h"

#define CALENDAR_ZONES_MAX 1000
#define CALENDAR_ZONE_NAME_SIZE 65

struct calendar_zone;

struct calendar_zones {
    uint64_t overruns; /* how often a limit or a lack of memory has left a time without its zone */
    int64_t steps;     /* spent on the rules and lines of VTIMEZONEs */
    size_t eras_count, count, definitions_count;
    uint64_t hashes[CALENDAR_ZONES_MAX]; /* of the names */
    struct calendar_zone *zones[CALENDAR_ZONES_MAX];
    struct calendar_definition {
        uint64_t hash;
        struct calendar_lines lines;
    } definitions[CALENDAR_ZONES_MAX];
    bool lacks_definitions; /* the feed has more than fit */
};

void calendar_zones_init (struct calendar_zones *zones);
void calendar_zones_close (struct calendar_zones *zones);

/* Records the lines inside a VTIMEZONE, which must outlive the zones. Call it for all of them before finding a zone. */
void calendar_zones_define (struct calendar_zones *zones, struct calendar_lines lines);

/* The zone of the line's TZID, which `zones` owns. NULL if the line has none, or if there are too many. */
struct calendar_zone *calendar_zones_find (struct calendar_zones *zones, char *line);

/* The beginning of the zone's name. It may be any bytes. */
const char *calendar_zone_name (const struct calendar_zone *zone);

/* The zone's offsets for at least a year around that time. NULL if neither tzdata nor the feed defines them. */
const struct time_zone *calendar_zone_offsets (struct calendar_zone *zone, int64_t time_s);

#endif
