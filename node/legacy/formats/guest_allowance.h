/* An offer's daily allowance for guests without an account, as schemas/catalog.cddl defines it. The nodes enforce it,
 * and gateways divide it between visitors.
 *
 * Pure. It decides the replies to log entries, so a change needs a new cluster version.
 */
#ifndef MAITRED_LEGACY_ZONE_GUEST_ALLOWANCE_H
#define MAITRED_LEGACY_ZONE_GUEST_ALLOWANCE_H

#include "node/legacy/schemas/catalog.h"
#include "node/legacy/formats/zone.h"

#define GUEST_ALLOWANCE_UNITS_LEAST 100
#define GUEST_ALLOWANCE_NIGHTS 31
#define GUEST_ALLOWANCE_DAYS_OF_SLOTS 7

static inline uint64_t guest_allowance (const struct policy *policy, uint64_t bucket_s, uint64_t capacity)
{
    if (policy->has_guest_daily_units)
        return policy->guest_daily_units;
    uint64_t buckets = GUEST_ALLOWANCE_NIGHTS;
    if (bucket_s > 0 && bucket_s < ZONE_DAY_S)
        buckets = (uint64_t) GUEST_ALLOWANCE_DAYS_OF_SLOTS * ZONE_DAY_S / bucket_s;
    uint64_t units = buckets * capacity;
    return units > GUEST_ALLOWANCE_UNITS_LEAST ? units : GUEST_ALLOWANCE_UNITS_LEAST;
}

#endif
