#include "node/services/inventory/stock/days.h"

#include "schemas/zone/zone.h"

struct days_reader {
    struct service_call *call;
    struct id offer;
    struct day_span span;
    uint64_t number; /* of the page in `days`; UINT64_MAX: none yet */
    struct offer_day days[DAYS_PER_PAGE];
};

static struct key page_key (const struct id *offer, uint64_t number)
{
    struct key key = key_entity (TABLE_OFFER_DAYS, offer);
    key_u32 (&key, (uint32_t) number);
    return key;
}

bool days_has_values (const struct offer_day *day)
{
    return day->has_price_minor || day->has_closed || day->has_closed_to_arrival || day->has_min_stay ||
           day->has_max_stay || day->has_min_notice_minutes || day->has_max_notice_days;
}

void days_page_load (
    struct service_call *call, const struct id *offer, uint64_t number, struct offer_day days[DAYS_PER_PAGE])
{
    size_t mark = call->arena->used;
    struct key key = page_key (offer, number);
    struct offer_days_page page;
    for (uint64_t i = 0; i < DAYS_PER_PAGE; i++)
        days[i] = (struct offer_day){.day = number * DAYS_PER_PAGE + i};
    size_t count = service_load (call, &key, &offer_days_page_type, &page) ? page.days_count : 0;
    for (size_t i = 0; i < count; i++)
        if (page.days[i].day / DAYS_PER_PAGE == number)
            days[page.days[i].day % DAYS_PER_PAGE] = page.days[i];
        else
            service_damage (call);
    call->arena->used = mark;
}

void days_page_store (struct service_call *call, const struct id *offer, const struct offer_day days[DAYS_PER_PAGE])
{
    size_t mark = call->arena->used;
    struct key key = page_key (offer, days[0].day / DAYS_PER_PAGE);
    struct offer_days_page page = {.days = service_alloc (call, DAYS_PER_PAGE * sizeof *page.days)};
    for (size_t i = 0; i < DAYS_PER_PAGE; i++)
        if (days_has_values (&days[i]))
            page.days[page.days_count++] = days[i];
    if (page.days_count > 0)
        service_store (call, &key, &offer_days_page_type, &page);
    else if (service_exists (call, &key))
        service_remove (call, &key);
    call->arena->used = mark;
}

struct days_reader *days_reader_new (struct service_call *call, const struct offer *offer)
{
    if (!offer->has_set_days)
        return NULL;
    struct days_reader *reader = service_alloc (call, sizeof *reader);
    reader->call = call;
    reader->offer = offer->offer;
    reader->span = offer->set_days;
    reader->number = UINT64_MAX;
    return reader;
}

struct days_reader *days_reader_of_class (struct service_call *call, const struct offer *offer)
{
    struct key key = key_entity (TABLE_OFFER, &offer->quota);
    struct offer quota;
    bool is_ticket = offer->has_quota && offer->use.sessions_count > 0;
    return is_ticket && service_load (call, &key, &offer_type, &quota) ? days_reader_new (call, &quota) : NULL;
}

struct offer_day days_get (struct days_reader *reader, uint64_t day)
{
    if (reader == NULL || day < reader->span.first_day || day > reader->span.last_day)
        return (struct offer_day){.day = day};
    if (reader->number != day / DAYS_PER_PAGE) {
        reader->number = day / DAYS_PER_PAGE;
        days_page_load (reader->call, &reader->offer, reader->number, reader->days);
    }
    return reader->days[day % DAYS_PER_PAGE];
}

static void inherit (bool *has, uint64_t *value, bool policy_has, uint64_t policy_value)
{
    if (*has || !policy_has)
        return;
    *has = true;
    *value = policy_value;
}

struct offer_day days_effective (struct days_reader *reader, const struct policy *policy, uint64_t day)
{
    struct offer_day values = days_get (reader, day);
    inherit (&values.has_min_stay, &values.min_stay, policy->has_least_buckets, policy->least_buckets);
    inherit (&values.has_max_stay, &values.max_stay, policy->has_max_stay, policy->max_stay);
    inherit (&values.has_min_notice_minutes, &values.min_notice_minutes, policy->has_min_notice_minutes,
        policy->min_notice_minutes);
    inherit (
        &values.has_max_notice_days, &values.max_notice_days, policy->has_max_notice_days, policy->max_notice_days);
    return values;
}

const struct time_zone *days_zone (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, provider);
    struct provider *stored = service_alloc (call, sizeof *stored);
    if (service_load (call, &key, &provider_type, stored))
        return stored->has_zone ? &stored->zone : NULL;
    service_damage (call); /* providers are never deleted */
    return NULL;
}

uint64_t days_local_ms (const struct time_zone *zone, int64_t local_s)
{
    int64_t times[2];
    int64_t time_s =
        zone_times (zone, local_s, times) > 0 ? times[0] : local_s - zone_offset (zone, local_s - ZONE_DAY_S);
    return time_s > 0 ? (uint64_t) time_s * 1000 : 0;
}
