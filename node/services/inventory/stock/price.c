#include "node/services/inventory/stock/price.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/schedule.h"
#include "schemas/runtime/assert.h"

#define WHOLE_RATE 10000 /* hundredths of a percent */

void price_list_open (struct service_call *call, const struct offer_head *head, struct price_list *list)
{
    *list = (struct price_list){.usual_minor = head->price_minor, .bucket_s = calendar_bucket_s (head)};
    list->phase_s = calendar_phase_s (head);
    if (!head->has_prices)
        return;
    struct offer *offer = service_alloc (call, sizeof *offer);
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    if (!service_load (call, &key, &offer_type, offer)) {
        service_damage (call); /* a head stands for an offer */
        return;
    }
    list->prices = offer->prices;
    list->count = offer->prices_count;
    list->days = days_reader_new (call, offer);
    if (!zone_on_clock (list->bucket_s))
        return;
    struct provider *provider = service_alloc (call, sizeof *provider);
    key = key_entity (TABLE_PROVIDER, &head->provider);
    if (!service_load (call, &key, &provider_type, provider))
        service_damage (call);
    else if (provider->has_zone)
        list->zone = &provider->zone;
}

/* The day on which the bucket begins. */
static uint64_t day_of (const struct price_list *list, uint64_t bucket)
{
    uint64_t start_s = bucket * list->bucket_s + list->phase_s;
    return zone_on_clock (list->bucket_s) ? zone_day (list->zone, (int64_t) start_s) : bucket;
}

/* The price at a local minute of the bucket. Lowers *lasts to the minutes until a price by the time of day begins or ends. */
static uint64_t price_at (const struct price_list *list, uint64_t bucket, uint64_t minute, uint64_t *lasts)
{
    meter_charge (list->count);
    for (size_t i = list->count; i-- > 0;) {
        const struct offer_price *price = &list->prices[i];
        if ((price->has_first && bucket < price->first) || (price->has_last && bucket > price->last))
            continue;
        struct weekly_period period = price_period (price);
        if (!price->has_from_minute) {
            if (!price->has_days || schedule_begins_on (&period, day_of (list, bucket)))
                return price->price_minor;
            continue;
        }
        bool applies = schedule_includes (&period, minute);
        uint64_t edge = (applies ? period.to_minute : period.from_minute) + SCHEDULE_DAY_MINUTES;
        *lasts = amount_min (*lasts, (edge - 1 - minute % SCHEDULE_DAY_MINUTES) % SCHEDULE_DAY_MINUTES + 1);
        if (applies)
            return price->price_minor;
    }
    return list->usual_minor;
}

uint64_t price_list_at (const struct price_list *list, uint64_t bucket)
{
    if (list->days != NULL) {
        struct offer_day day = days_get (list->days, day_of (list, bucket));
        if (day.has_price_minor)
            return day.price_minor;
    }
    if (list->count == 0)
        return list->usual_minor;
    uint64_t minutes = zone_on_clock (list->bucket_s) ? list->bucket_s / 60 : 1, sum = 0;
    uint64_t first = schedule_minute (list->zone, bucket * list->bucket_s + list->phase_s);
    for (uint64_t done = 0, lasts; done < minutes; done += lasts) {
        lasts = minutes - done;
        uint64_t price_minor = price_at (list, bucket, first + done, &lasts);
        sum += price_minor * lasts;
    }
    return (sum + minutes / 2) / amount_max (minutes, 1);
}

uint64_t price_tax_included (uint64_t amount_minor, uint64_t tax_rate)
{
    return (amount_minor * tax_rate + (WHOLE_RATE + tax_rate) / 2) / (WHOLE_RATE + tax_rate);
}

int64_t price_tax_signed (int64_t amount_minor, uint64_t tax_rate)
{
    uint64_t size = amount_minor < 0 ? 0 - (uint64_t) amount_minor : (uint64_t) amount_minor;
    uint64_t whole = WHOLE_RATE + tax_rate;
    int64_t tax_minor = (int64_t) (size / whole * tax_rate + price_tax_included (size % whole, tax_rate));
    return amount_minor < 0 ? -tax_minor : tax_minor;
}
