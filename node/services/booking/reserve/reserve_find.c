/* What a desk asks its list for: who comes, stays or leaves on a day, and whom a word means. */
#include "node/services/booking/reserve/reserve_find.h"

#include "node/services/accounts/contact/contact_find.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/stock/schedule.h"
#include "schemas/runtime/assert.h"

static bool refuse_filter (struct service_call *call, const char *field, const char *message)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_FILTER", message, field);
    return false;
}

static bool check_filters (struct service_call *call, const struct reserve_list_request *request)
{
    bool range = request->has_first_day || request->has_last_day;
    const char *range_field = request->has_first_day ? "first_day" : "last_day";
    if (request->all_providers && request->has_provider)
        return refuse_filter (call, "all_providers", "a list is of one provider or of all; leave one of them out");
    if (range && request->has_day)
        return refuse_filter (call, "day", "a list is of one day or of a range of days; leave one of them out");
    /* A reservation does not know the calendars of its items in other shards. */
    if (!request->has_provider && (range || (request->has_day && !request->has_guests)))
        return refuse_filter (
            call, range ? range_field : "day", "days are those of a provider's calendar; name the provider");
    if (request->all_providers && request->has_guests)
        return refuse_filter (call, "guests", "arrivals and departures are those of one provider; name the provider");
    if (request->has_first_day && request->has_last_day && request->first_day > request->last_day) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "the last day is before the first day; exchange them", "last_day");
        return false;
    }
    return true;
}

bool reserve_find_open (
    struct service_call *call, const struct reserve_list_request *request, struct reserve_find *find)
{
    bool range = request->has_first_day || request->has_last_day;
    *find = (struct reserve_find){.request = request, .by_days = range || request->has_day || request->has_guests};
    if (!check_filters (call, request))
        return false;
    if (!find->by_days)
        return true;
    struct key key = key_entity (TABLE_PROVIDER, &request->provider);
    if (request->has_provider && !service_load (call, &key, &provider_type, &find->provider))
        find->provider = (struct provider){0};
    if (range) {
        find->first_day = request->has_first_day ? request->first_day : 0;
        find->last_day = request->has_last_day ? request->last_day : DAY_NUMBER_MAX;
    } else {
        find->first_day = request->has_day ? request->day : hours_today (&find->provider, call->time_ms);
        find->last_day = find->first_day;
    }
    return true;
}

/* The time that a guest spends on one item: up to the check-out, if that was early. */
struct visit {
    struct id provider;
    uint32_t bucket_s;
    uint64_t begin, end; /* buckets; the end is not included */
    uint64_t first_day, last_day;
};

/* False for what has no date, is of another provider than the list, or is in another shard, where its offer is. */
static bool visit_of (struct service_call *call, const struct reserve_find *find, const struct reservation *row,
    const struct reserve_item *item, struct visit *visit)
{
    struct offer_head head;
    if (!service_is_local (call, &item->offer))
        return false;
    if (!offer_head_load (call, &item->offer, &head)) {
        service_damage (call); /* offers are never deleted */
        return false;
    }
    uint64_t end = item->first + reserve_item_taken (row, item);
    *visit = (struct visit){head.provider, calendar_bucket_s (&head), item->first, end, item->first, end};
    if (zone_on_clock (visit->bucket_s)) {
        visit->first_day = hours_business_day (&find->provider, calendar_start_s (&head, item->first) * 1000);
        visit->last_day = end > item->first
                              ? hours_business_day (&find->provider, calendar_start_s (&head, end) * 1000 - 1)
                              : visit->first_day;
        if (head.kind == OFFER_KIND_TABLE &&
            hours_first_of_day (&find->provider, visit->last_day, 60, 0) * 60 >
                schedule_time_s (find->provider.has_zone ? &find->provider.zone : NULL, visit->last_day, 0))
            visit->last_day = visit->first_day; /* the last guests may sit beyond closing time */
    }
    return visit->bucket_s > 0 && (!find->request->has_provider || id_equal (&head.provider, &find->request->provider));
}

static bool is_in_range (const struct reserve_find *find, uint64_t day)
{
    return day >= find->first_day && day <= find->last_day;
}

/* Where one item ends as another one of the same provider begins, the guest changes rooms and stays. */
static bool visit_fits (const struct reserve_find *find, const struct visit *visits, size_t count, size_t i)
{
    const struct visit *visit = &visits[i];
    bool arrives = true, leaves = true, is_first = true;
    for (size_t k = 0; k < count; k++) {
        const struct visit *other = &visits[k];
        if (other->begin == other->end || !id_equal (&other->provider, &visit->provider))
            continue;
        is_first = is_first && other->first_day >= visit->first_day;
        arrives = arrives && (other->bucket_s != visit->bucket_s || other->end != visit->begin);
        leaves = leaves && (other->bucket_s != visit->bucket_s || other->begin != visit->end);
    }
    if (visit->begin == visit->end && !is_first)
        return false; /* the guest left before it began */
    if (!find->request->has_guests)
        return visit->first_day <= find->last_day && visit->last_day >= find->first_day;
    if (find->request->guests == RESERVE_GUESTS_ARRIVING)
        return arrives && is_in_range (find, visit->first_day);
    bool overnight = visit->first_day < visit->last_day;
    if (find->request->guests == RESERVE_GUESTS_LEAVING)
        return leaves && (overnight || !zone_on_clock (visit->bucket_s)) && is_in_range (find, visit->last_day);
    uint64_t from = visit->first_day + 1 > find->first_day ? visit->first_day + 1 : find->first_day;
    return from <= find->last_day && from < visit->last_day + (leaves ? 0 : 1);
}

static bool fits_days (struct service_call *call, const struct reserve_find *find, const struct reservation *row)
{
    struct visit visits[RESERVATION_ITEMS_COUNT_MAX];
    size_t count = 0;
    if (find->request->has_guests && row->state != RESERVE_STATE_CONFIRMED)
        return false;
    for (size_t i = 0; i < row->items_count; i++)
        count += visit_of (call, find, row, &row->items[i], &visits[count]);
    for (size_t i = 0; i < count; i++)
        if (visit_fits (find, visits, count, i))
            return true;
    return false;
}

bool reserve_find_is_in_house (const struct reservation *row)
{
    bool checked_in = row->stage == RESERVE_STAGE_CHECKED_IN;
    for (size_t i = 0; row->has_stages && i < row->stages_count; i++)
        checked_in = checked_in || row->stages[i] == RESERVE_STAGE_CHECKED_IN;
    return checked_in;
}

static bool is_in_room (struct service_call *call, const struct reservation *row, struct bytes name)
{
    struct reservation shown = *row;
    if (reserve_find_is_in_house (row))
        reserve_units_show (call, &shown);
    for (size_t i = 0; i < shown.assignments_count; i++)
        for (size_t k = 0; k < shown.assignments[i].units_count; k++)
            if (bytes_equal (shown.assignments[i].units[k], name))
                return true;
    return false;
}

bool reserve_find_fits (struct service_call *call, const struct reserve_find *find, const struct reservation *row)
{
    const struct reserve_list_request *request = find->request;
    if (request->has_changed_since && reserve_lookup_changed_ms (row) < request->changed_since)
        return false;
    if (request->has_find && !contact_find_matches (call, row, request->find) && !is_in_room (call, row, request->find))
        return false;
    return !find->by_days || fits_days (call, find, row);
}
