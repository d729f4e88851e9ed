/* Where log time stands among an offer's nights, hours or shorter steps, and what of them is past.
 *
 * Room: node/services/inventory/stock, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_STOCK_CALENDAR_H
#define MAITRED_NODE_SERVICES_STOCK_CALENDAR_H

#include "node/services/inventory/stock/offer.h"
#include "schemas/zone/zone.h"

/* How long each of its buckets lasts; 0: they have no place in time. */
static inline uint32_t calendar_bucket_s (const struct offer_head *head)
{
    return zone_bucket_s (head->bucket_kind, head->slot_minutes);
}

/* How long after a multiple of their length the offer's hours or slots begin (zone_phase_s). */
static inline uint32_t calendar_phase_s (const struct offer_head *head)
{
    unsigned quarters = (head->features & (OFFER_STARTS_15_LATER | OFFER_STARTS_30_LATER)) / OFFER_STARTS_15_LATER;
    return zone_phase_s (calendar_bucket_s (head), quarters * UINT64_C (15));
}

/* When an hour or slot begins, in seconds since 1970. For a night it is the start of that day in UTC. */
static inline uint64_t calendar_start_s (const struct offer_head *head, uint64_t bucket)
{
    return bucket * calendar_bucket_s (head) + calendar_phase_s (head);
}

/* The hour or slot that includes this second. Precondition: the offer is sold by the hour or in timed slots. */
static inline uint64_t calendar_slot_at (const struct offer_head *head, uint64_t time_s)
{
    uint32_t phase_s = calendar_phase_s (head), bucket_s = calendar_bucket_s (head);
    return time_s > phase_s && bucket_s > 0 ? (time_s - phase_s) / bucket_s : 0;
}

/* The offer's bucket in which that time is: nights count in the provider's time zone, shorter ones in UTC's. Precondition: its buckets
 * have a place in time. */
uint64_t calendar_bucket (struct service_call *call, const struct offer_head *head, uint64_t time_ms);

/* The first bucket from `from` on that the caller may take: nights and hours that are past are sold by the provider's side alone,
 * unless the offer's policy says sell_past. */
uint64_t calendar_first_open (struct service_call *call, const struct offer_head *head, uint64_t from);

/* True when the offer's buckets become past: they have a place in time, and its policy does not say sell_past. */
bool calendar_has_past (struct service_call *call, const struct offer_head *head);

#define CALENDAR_DAY_TEXT_SIZE 32

/* "2027-03-14", in `out`. */
const char *calendar_day_text (uint64_t day, char out[CALENDAR_DAY_TEXT_SIZE]);

/* For an offer that is about to be stored. Is all of it past, then it numbers its buckets in its own way and sells them; `present` is the
 * stored offer with the same buckets, which goes on as it is (a season that is over stays one), or NULL. */
void calendar_keep_past (struct service_call *call, struct offer *offer, const struct offer *present);

#endif
