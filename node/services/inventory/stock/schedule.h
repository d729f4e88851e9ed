/* Weekly periods on a provider's clocks, as opening hours, prices, shifts and sessions have them.
 *
 * Module: node/services/inventory/stock, pure; internal to the services. A local minute is counted since 1970 as if the
 * provider's clocks showed UTC.
 */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_STOCK_SCHEDULE_H
#define MAITRED_NODE_SERVICES_INVENTORY_STOCK_SCHEDULE_H

#include "node/services/inventory/stock/calendar.h"

#define SCHEDULE_DAY_MINUTES 1440

/* Seconds since 1970, or buckets. The end is not included. */
struct range {
    uint64_t begin, end;
};

static inline bool range_overlaps (struct range a, struct range b)
{
    return a.begin < b.end && b.begin < a.end;
}

static inline bool range_equal (struct range a, struct range b)
{
    return a.begin == b.begin && a.end == b.end;
}

static inline struct range range_common (struct range a, struct range b)
{
    return (struct range){a.begin > b.begin ? a.begin : b.begin, a.end < b.end ? a.end : b.end};
}

/* It ends after it begins, within a day, and its last day is not before its first. */
bool schedule_is_valid (const struct weekly_period *period);

bool schedule_begins_on (const struct weekly_period *period, uint64_t day);
bool schedule_includes (const struct weekly_period *period, uint64_t local_minute);

static inline uint64_t schedule_minute (const struct time_zone *zone, uint64_t time_s)
{
    int64_t local_s = zone_local (zone, (int64_t) time_s);
    return local_s > 0 ? (uint64_t) local_s / 60 : 0;
}

/* The second at which the clocks show so many minutes after the beginning of that day. */
uint64_t schedule_time_s (const struct time_zone *zone, uint64_t day, uint64_t minutes);

/* The hours or slots of the period on that day; empty if it has none. */
struct range schedule_buckets (
    const struct weekly_period *period, const struct offer_head *head, const struct time_zone *zone, uint64_t day);

/* The first session that begins in this bucket or later on its day. It begins at UINT64_MAX if there is none. */
struct range schedule_next_session (
    const struct resource_use *use, const struct offer_head *head, const struct time_zone *zone, uint64_t bucket);

/* The seconds that these buckets last. Nights count as their days of the calendar. */
struct range schedule_seconds (const struct offer_head *head, const struct time_zone *zone, struct range buckets);

/* The day of the calendar on which the bucket begins. */
uint64_t schedule_day (const struct offer_head *head, const struct time_zone *zone, uint64_t bucket);

/* The bucket that begins at this local time: the first if there are two. False if there is none. */
bool schedule_bucket_at (
    const struct offer_head *head, const struct time_zone *zone, int64_t local_s, uint64_t *bucket);

/* The bucket that begins so many days after `first`, at the same local time. False if there is none. */
bool schedule_postpone (
    const struct offer_head *head, const struct time_zone *zone, uint64_t first, uint64_t days, uint64_t *bucket);

/* The seconds that a booking of these buckets lasts, by the offer's day_period if it has one. */
struct range schedule_booked (
    const struct offer *offer, const struct offer_head *head, const struct time_zone *zone, struct range buckets);

/* One of the offer's closures that overlaps these seconds, or NULL. */
const struct offer_closure *schedule_closure (const struct offer *offer, struct range seconds);

#endif
