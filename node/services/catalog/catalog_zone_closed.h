/* What a change of the time zone does to coming blocks and closures. Pure; internal to catalog_zone.c.
 *
 * Nights and days follow the zone, and so do their closures. Those of hours and slots, and their blocks, keep what the
 * bookings keep. */
#ifndef MAITRED_NODE_SERVICES_CATALOG_CATALOG_ZONE_CLOSED_H
#define MAITRED_NODE_SERVICES_CATALOG_CATALOG_ZONE_CLOSED_H

#include "node/services/base/service_call.h"
#include "schemas/generated/units.h"

struct zone_closed {
    const struct id *provider;
    const struct time_zone *before, *after;
    bool keeps_local_time;
    size_t left; /* blocks and closures that now show another local time */
    size_t count;
    struct zone_block {
        uint32_t unit;
        struct unit_block block; /* at its new time */
    } * blocks;
};

/* Before the bookings move: removes the blocks that will follow them. */
void catalog_zone_lift (struct service_call *draft, struct zone_closed *closed);

/* Afterwards: makes those blocks again, and moves the closures. It may refuse the draft. */
void catalog_zone_restore (struct service_call *draft, struct zone_closed *closed);

#endif
