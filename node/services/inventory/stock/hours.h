/* When a provider takes orders and has guests, on its own clocks.
 *
 * Room: node/services/inventory/stock, pure; internal to the services. Ownership: what is borrowed lives in the arena of the call.
 *
 * A day that an exception covers has the exception's hours instead of the weekly ones. A period that goes on after
 * midnight belongs to the day on which it begins.
 */
#ifndef MAITRED_NODE_SERVICES_STOCK_HOURS_H
#define MAITRED_NODE_SERVICES_STOCK_HOURS_H

#include "node/services/inventory/stock/counter.h"
#include "schemas/generated/catalog.h"

struct hours {
    const struct opening *opening; /* NULL: at any time */
    const struct time_zone *zone;  /* NULL: UTC */
    uint32_t bucket_s, phase_s;    /* of the offer */
    bool includes_last_orders;     /* it is still open in the minute of last orders, if that is before closing */
    bool until_closing;            /* a booking must also end by closing time */
};

void hours_of_provider (const struct provider *provider, struct hours *hours);

/* The first time from then on at which it is open; UINT64_MAX: none. */
uint64_t hours_next_ms (const struct hours *hours, uint64_t time_ms);

/* A business day begins at midnight, unless the hours of the day before go on or menu.day_start_minute is later. */
uint64_t hours_business_day (const struct provider *provider, uint64_t time_ms);

/* The day that the desk's lists show by default. A hotel's nights follow the calendar, however long its bar is open. */
uint64_t hours_today (const struct provider *provider, uint64_t time_ms);

/* The first hour or slot that begins on that business day or later. */
uint64_t hours_first_of_day (const struct provider *provider, uint64_t day, uint32_t bucket_s, uint32_t phase_s);

/* The hours that an offer is bound to: those of its provider, if its slots are so many minutes long. An offer that is sold
 * by the hour is bound by the exceptions only. The offer's policy.opening_hours overrides both. */
void hours_open (struct service_call *call, const struct offer_head *head, struct hours *hours);

/* The first bucket from `from` on in which a customer's booking of `count` buckets may begin; UINT64_MAX: none. */
uint64_t hours_first (const struct hours *hours, uint64_t from, uint64_t count);

/* Whether a customer's booking may begin in this bucket. */
bool hours_is_open (const struct hours *hours, uint64_t bucket);

/* True when it may not, and an exception covers the bucket's day. */
bool hours_is_closed_by_date (const struct hours *hours, uint64_t bucket);

/* Whether an exception or the weekly hours close the whole day. */
bool hours_closes_date (const struct opening *opening, uint64_t day);

/* Whether a provider's record may have these exceptions. */
bool hours_has_valid_exceptions (const struct opening *opening);

/* As counter_search, for a run that begins while all of them are open. */
bool hours_search (struct service_call *call, const struct counter_demand *demands, size_t demands_count,
    const struct counter_own *own, size_t own_count, uint32_t from, uint32_t count, uint32_t *found);

#endif
