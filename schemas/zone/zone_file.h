/* Time zones from the machine's zone files (RFC 9636, tzdata), for whoever puts one into a provider's record.
 *
 * Room: schemas/zone; reads files, so that no pure room may call it.
 */
#ifndef MAITRED_SCHEMAS_ZONE_ZONE_FILE_H
#define MAITRED_SCHEMAS_ZONE_ZONE_FILE_H

#include "schemas/zone/zone.h"

/* Room for the zone: its changes borrow from it. */
struct zone_room {
    char name[65];
    struct zone_change changes[TIME_ZONE_CHANGES_COUNT_MAX];
};

/* Reads the zone of that name ("Europe/London"), with its changes from ten years before `now` (seconds since 1970) to twenty after. NULL, or why not
 * in words that follow the name. */
const char *zone_file_read (const char *name, int64_t now, struct zone_room *room, struct time_zone *zone);
/* The same from another folder than the system's. */
const char *zone_file_read_in (
    const char *folder, const char *name, int64_t now, struct zone_room *room, struct time_zone *zone);

#endif
