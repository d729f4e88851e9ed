/* What a unit of an offer costs in each bucket: seasons, weekends.
 *
 * Room: node/services/inventory/stock, pure; internal to the services. Ownership: what a list borrows lives in the arena of its call.
 */
#ifndef MAITRED_NODE_SERVICES_STOCK_PRICE_H
#define MAITRED_NODE_SERVICES_STOCK_PRICE_H

#include "node/services/inventory/stock/days.h"
#include "schemas/generated/catalog.h"

struct price_list {
    uint64_t usual_minor;
    uint32_t bucket_s, phase_s;       /* calendar.h */
    const struct offer_price *prices; /* the last that fits counts */
    size_t count;
    struct days_reader *days;           /* a day's own price comes first; NULL: there are none */
    const struct reservation *approved; /* whose prices for `offer` come before all others; or NULL */
    struct id offer;
    const struct time_zone *zone; /* whose weekdays they are; NULL: UTC's */
};

static inline struct weekly_period price_period (const struct offer_price *price)
{
    return (struct weekly_period){.has_days = price->has_days,
        .days = price->days,
        .from_minute = price->from_minute,
        .to_minute = price->to_minute};
}

void price_list_open (struct service_call *call, const struct offer_head *head, struct price_list *list);

/* Of one unit in that bucket. */
uint64_t price_list_at (const struct price_list *list, uint64_t bucket);

/* The tax in an amount that includes it, rounded to the nearest minor unit. The rate is in hundredths of a percent.
 * Precondition: the amount is at most MINOR_UNITS_MAX. */
uint64_t price_tax_included (uint64_t amount_minor, uint64_t tax_rate);

/* The same for any amount. That of a negative amount is the opposite of that of the positive one. */
int64_t price_tax_signed (int64_t amount_minor, uint64_t tax_rate);

#endif
