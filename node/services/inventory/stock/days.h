/* An offer's prices and restrictions by date, stored in pages of 32 days.
 *
 * Module: node/services/inventory/stock, pure; internal to the services. Ownership: a reader lives in the arena of its call.
 *
 * Invariants (catalog_days_recount)
 *   1. A page lists, in ascending order, only those of its days that have a value. A page without any is not stored.
 *   2. The offer's `set_days` names the first and last day that have a value. They span at most DAYS_SPAN_MAX days.
 */
#ifndef MAITRED_NODE_SERVICES_STOCK_DAYS_H
#define MAITRED_NODE_SERVICES_STOCK_DAYS_H

#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/days.h"

#define DAYS_PER_PAGE OFFER_DAYS_PAGE_DAYS_COUNT_MAX
#define DAYS_SPAN_MAX 3660

/* Reads the days of one offer. It keeps the last page that it read, so it must not be used after a write. */
struct days_reader;

/* NULL when the offer has no day with values. */
struct days_reader *days_reader_new (struct service_call *call, const struct offer *offer);

/* For a ticket of a class: the days of that class, whose closed ones apply to it too. Otherwise NULL. */
struct days_reader *days_reader_of_class (struct service_call *call, const struct offer *offer);

/* The values that were set for the day. The reader may be NULL. */
struct offer_day days_get (struct days_reader *reader, uint64_t day);

/* The same, with the policy's restrictions where the day has none of its own. */
struct offer_day days_effective (struct days_reader *reader, const struct policy *policy, uint64_t day);

bool days_has_values (const struct offer_day *day);

/* Loads all days of a page, including those without values. */
void days_page_load (
    struct service_call *call, const struct id *offer, uint64_t number, struct offer_day days[DAYS_PER_PAGE]);
void days_page_store (struct service_call *call, const struct id *offer, const struct offer_day days[DAYS_PER_PAGE]);

/* The day's bit in a set of weekdays. */
static inline uint64_t days_weekday (uint64_t day)
{
    return (uint64_t) WEEKDAY_MONDAY << (day + 3) % 7; /* day 0 was a Thursday */
}

/* The provider's time zone, in the arena; NULL for UTC. */
const struct time_zone *days_zone (struct service_call *call, const struct id *provider);

/* When the zone's clocks show this local time: the first time if they show it twice, and by the old offset if they skip
 * it. 0 if that is before 1970. */
uint64_t days_local_ms (const struct time_zone *zone, int64_t local_s);

#endif
