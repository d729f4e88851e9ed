/* What offers count (nights, hours, slots), and the clocks of their providers, remembered: every date of a booking is read and written by it.
 *
 * Room: router/gateway/json. Ownership: heap object. Thread safety: none. A kind can change only while nothing of the offer is
 * held or booked, so that what is remembered for KINDS_GOOD_MS is wrong for nobody's booking. A provider's zone can change
 * at any time, so it is remembered only briefly.
 */
#ifndef MAITRED_ROUTER_GATEWAY_KINDS_H
#define MAITRED_ROUTER_GATEWAY_KINDS_H

#include <stdint.h>

#include "schemas/zone/zone.h"

#define KINDS_GOOD_MS 60000
#define KINDS_PROVIDER_GOOD_MS 1000

struct kind {
    struct id offer;              /* or provider, which has only a zone and an allowance */
    struct id provider;           /* of the offer */
    const struct time_zone *zone; /* of the provider; NULL: UTC */
    uint64_t until_ms;            /* good until then; 0: an empty place */
    uint32_t bucket_s;            /* how long a bucket lasts: zone.h */
    uint8_t start_minute;         /* of hours and slots: zone_phase_s */
    bool pool;                    /* it has no bucket but `first` */
    bool no_offer;                /* no offer has this id */
    uint32_t first;
    uint64_t guest_allowance; /* units a day of an offer, or waiting orders of a provider */
};

struct kinds;

struct kinds *kinds_new (void); /* NULL: no memory */
void kinds_destroy (struct kinds **kinds);

/* Borrowed until the next put; NULL: not known, or for too long. */
const struct kind *kinds_find (const struct kinds *kinds, const struct id *offer, uint64_t now_ms);
void kinds_put (struct kinds *kinds, const struct kind *kind);

/* A copy that stays as long as the kinds do; equal zones are one. NULL: there are too many, or no memory. */
const struct time_zone *kinds_zone (struct kinds *kinds, const struct time_zone *zone);
void kinds_forget (struct kinds *kinds, const struct id *offer);

#endif
