/* An export while it is made. Pure; internal to portal_nights.c and portal_nights_blocks.c. */
#ifndef MAITRED_NODE_SERVICES_PORTAL_PORTAL_NIGHTS_H
#define MAITRED_NODE_SERVICES_PORTAL_PORTAL_NIGHTS_H

#include "node/services/inventory/portal/portal.h"
#include "node/services/inventory/units/load.h"

enum night_state { NIGHT_OPEN, NIGHT_CLOSED, NIGHT_RESERVED };

/* One page of nights. */
struct nights_page {
    struct range nights;
    uint32_t own[COUNTER_PAGE_BUCKETS]; /* the bookings that the portal itself has sold */
    enum night_state states[COUNTER_PAGE_BUCKETS];
};

static inline void nights_count (
    const struct calendar_nights *nights, uint64_t base, uint32_t counts[COUNTER_PAGE_BUCKETS])
{
    for (uint64_t night = nights->begin > base ? nights->begin : base;
         night < nights->end && night < base + COUNTER_PAGE_BUCKETS; night++)
        counts[night - base]++;
}

/* ---- portal_nights_blocks.c: before cluster version 6 */

/* `shown` has the nights that the portal's own feed shows as taken. The result is in the arena. */
struct nights_blocks *nights_blocks_open (const struct portal *portal, struct night_set shown);

/* Sets the states from what is sold, blocked and awaited. */
void nights_blocks_judge (const struct nights_blocks *work, struct nights_page *page);

#endif
