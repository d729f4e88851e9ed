/* catalog.SetDays and catalog.GetDays: an offer's prices and restrictions by date. */
#include "node/services/catalog/catalog.h"

#include <stdlib.h>

#include "node/services/base/changes/changes.h"
#include "node/services/base/rights.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/pricing/pricing.h"
#include "schemas/runtime/merge.h"

#define GET_DAYS_DEFAULT 31
#define NO_DAYS ((struct day_span){.first_day = UINT64_MAX})

static bool refuse_range (struct service_call *call, const char *message, const char *field)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE", message, field);
    return false;
}

/* False after refusing. */
static bool check_range (struct service_call *call, const struct offer *offer, struct day_span range)
{
    if (zone_bucket_s (offer->bucket_kind, offer->slot_minutes) == 0)
        return refuse_range (
            call, "this offer has no dates; choose one that is sold by the night, the hour or timed slots", "offer");
    return range.first_day <= range.last_day ||
           refuse_range (call, "the last day must not come before the first; correct it", "last_day");
}

static void widen (struct day_span *span, uint64_t day)
{
    span->first_day = day < span->first_day ? day : span->first_day;
    span->last_day = day > span->last_day ? day : span->last_day;
}

/* ---- SetDays */

struct change {
    const struct set_days_request *request;
    struct day_span range;
    struct offer_day given;
    const struct change_record *undone; /* whose days get their earlier prices; or NULL */
};

static int compare_day (const void *day, const void *change)
{
    uint64_t a = *(const uint64_t *) day, b = ((const struct day_price_change *) change)->day;
    return (a > b) - (a < b);
}

static void apply_change (const struct change *change, struct offer_day *day)
{
    const struct set_days_request *request = change->request;
    if (day->day < change->range.first_day || day->day > change->range.last_day ||
        (request->has_weekdays && (request->weekdays & days_weekday (day->day)) == 0))
        return;
    const struct day_price_change *old =
        change->undone == NULL
            ? NULL
            : bsearch (&day->day, change->undone->days, change->undone->days_count, sizeof *old, compare_day);
    if (old != NULL) {
        day->has_price_minor = old->has_before_minor;
        day->price_minor = old->before_minor;
    }
    if (request->reset)
        *day = (struct offer_day){.day = day->day};
    for (size_t i = 0; i < request->clear_count; i++)
        (void) merge_remove (&offer_day_type, day, request->clear[i]);
    (void) merge_fields (&offer_day_type, day, &set_days_request_type, request);
    day->has_closed = day->has_closed && day->closed;
    day->has_closed_to_arrival = day->has_closed_to_arrival && day->closed_to_arrival;
}

/* Staff open and close days, as they open and pause offers. Everything else needs the owner. */
static bool only_opens_or_closes (const struct change *change)
{
    const struct set_days_request *request = change->request;
    struct offer_day rest = change->given;
    rest.has_closed = rest.has_closed_to_arrival = false;
    for (size_t i = 0; i < request->clear_count; i++)
        if (!bytes_equal (request->clear[i], BYTES_LITERAL ("closed")) &&
            !bytes_equal (request->clear[i], BYTES_LITERAL ("closed_to_arrival")))
            return false;
    return !request->reset && !days_has_values (&rest);
}

/* False after refusing. */
static bool check_change (struct service_call *call, const struct offer *offer, const struct change *change)
{
    const struct set_days_request *request = change->request;
    for (size_t i = 0; i < request->clear_count; i++) {
        struct offer_day day = {0};
        if (merge_remove (&offer_day_type, &day, request->clear[i]))
            continue;
        service_refuse (call, STATUS_INVALID_ARGUMENT, "NOT_REMOVABLE",
            "a day has no such value; name one such as price_minor or min_stay",
            &(struct refusal){.has_field = true, .field = request->clear[i]});
        return false;
    }
    if (!only_opens_or_closes (change) && !rights_may (call, &offer->provider, RIGHT_MANAGE))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "staff may only open and close days; ask the provider's owner to change prices, stays and notice", "offer");
    else if (offer->kind != OFFER_KIND_DISH && !rights_may (call, &offer->provider, RIGHT_BOOKINGS))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "the kitchen opens and closes days of dishes only; ask the provider's owner or staff", "offer");
    else if (request->has_currency && !bytes_equal (request->currency, offer->currency))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the offer is sold in another currency; give the price in that one", "currency");
    else if (!days_has_values (&change->given) && request->clear_count == 0 && !request->reset)
        service_refuse (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "the request changes nothing; give a price or a restriction, or name one to clear", NULL);
    return !call->answered && check_range (call, offer, change->range) &&
           (!request->has_price_minor || pricing_offer_check_day (call, offer, request->price_minor));
}

static bool refuse_span (struct service_call *call)
{
    struct refusal refusal = {
        .has_field = true, .field = BYTES_LITERAL ("last_day"), .has_limit = true, .limit = DAYS_SPAN_MAX};
    service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
        "an offer's days with prices or restrictions must lie within 3660 days; check the years, or reset the oldest "
        "days first",
        &refusal);
    return false;
}

/* Limits the range to the days that can change, and finds the offer's span after the change. False after refusing. */
static bool plan_change (
    struct service_call *call, const struct offer *offer, struct change *change, struct day_span *after)
{
    struct day_span scanned = offer->has_set_days ? offer->set_days : NO_DAYS;
    struct offer_day empty = change->given, *days = service_alloc (call, DAYS_PER_PAGE * sizeof *days);
    empty.has_closed = empty.closed;
    empty.has_closed_to_arrival = empty.closed_to_arrival;
    if (days_has_values (&empty)) {
        widen (&scanned, change->range.first_day);
        widen (&scanned, change->range.last_day);
    }
    *after = NO_DAYS;
    if (scanned.first_day <= scanned.last_day && scanned.last_day - scanned.first_day >= DAYS_SPAN_MAX)
        return refuse_span (call);
    if (change->range.first_day < scanned.first_day)
        change->range.first_day = scanned.first_day;
    if (change->range.last_day > scanned.last_day)
        change->range.last_day = scanned.last_day;
    for (uint64_t page = scanned.first_day / DAYS_PER_PAGE; page <= scanned.last_day / DAYS_PER_PAGE; page++) {
        days_page_load (call, &offer->offer, page, days);
        for (size_t i = 0; i < DAYS_PER_PAGE; i++) {
            apply_change (change, &days[i]);
            if (days[i].has_min_stay && days[i].has_max_stay && days[i].min_stay > days[i].max_stay)
                return refuse_range (call, "a day's minimum stay would be longer than its maximum stay; change both",
                    change->given.has_min_stay ? "min_stay" : "max_stay");
            if (days_has_values (&days[i]))
                widen (after, days[i].day);
        }
    }
    return !call->damaged;
}

static void set_days (struct service_call *call, struct offer *offer, struct change *change)
{
    struct day_span after;
    if (!plan_change (call, offer, change, &after))
        return;
    struct offer_day *days = service_alloc (call, DAYS_PER_PAGE * sizeof *days);
    struct change_record record = {.kind = CHANGE_KIND_DAY_PRICES,
        .subject = offer->offer,
        .currency = offer->currency,
        .has_days = true,
        .days = service_alloc (call, DAYS_SPAN_MAX * sizeof *record.days)};
    for (uint64_t page = change->range.first_day / DAYS_PER_PAGE; page <= change->range.last_day / DAYS_PER_PAGE;
         page++) {
        days_page_load (call, &offer->offer, page, days);
        for (struct offer_day *day = days; day < days + DAYS_PER_PAGE; day++) {
            const struct offer_day old = *day;
            apply_change (change, day);
            if (old.has_price_minor != day->has_price_minor || old.price_minor != day->price_minor)
                record.days[record.days_count++] = (struct day_price_change){.day = day->day,
                    .has_before_minor = old.has_price_minor,
                    .before_minor = old.price_minor,
                    .has_after_minor = day->has_price_minor,
                    .after_minor = day->price_minor};
        }
        days_page_store (call, &offer->offer, days);
    }
    if (record.days_count > 0)
        changes_add (call, &offer->provider, record);
    offer->has_set_days = after.first_day <= after.last_day;
    offer->set_days = offer->has_set_days ? after : (struct day_span){0};
    catalog_offer_touch (call, offer);
    catalog_offer_store (call, offer);
    catalog_answer (call, &offer->offer, offer->version);
}

void catalog_set_days_apply (struct service_call *call)
{
    const struct set_days_request *request = call->request;
    struct change change = {.request = request,
        .range = {request->first_day, request->has_last_day ? request->last_day : request->first_day}};
    struct offer offer;
    (void) merge_fields (&offer_day_type, &change.given, &set_days_request_type, request);
    if (catalog_offer_open (call, &request->offer, request->has_version ? request->version : 0, &offer) &&
        check_change (call, &offer, &change))
        set_days (call, &offer, &change);
}

void catalog_restore_days_apply (struct service_call *call)
{
    const struct change_record *undone = call->request;
    struct change change = {.request = &(struct set_days_request){.offer = undone->subject},
        .range = {undone->days[0].day, undone->days[undone->days_count - 1].day},
        .undone = undone};
    struct offer offer;
    if (!catalog_offer_open (call, &undone->subject, 0, &offer) || !check_range (call, &offer, change.range))
        return;
    for (const struct day_price_change *day = undone->days; day < undone->days + undone->days_count; day++) {
        if (day->has_before_minor && !pricing_offer_check_day (call, &offer, day->before_minor))
            return;
        change.given.has_price_minor = change.given.has_price_minor || day->has_before_minor;
    }
    set_days (call, &offer, &change);
}

bool catalog_days_keep (struct service_call *call, const struct offer *present, struct offer *offer)
{
    offer->has_set_days = present->has_set_days;
    offer->set_days = present->set_days;
    if (!present->has_set_days)
        return true;
    if (zone_bucket_s (offer->bucket_kind, offer->slot_minutes) !=
        zone_bucket_s (present->bucket_kind, present->slot_minutes))
        return refuse_range (call,
            "the offer's prices and restrictions by date depend on whether it is sold by night, hour or slot; reset "
            "its days first",
            "bucket_kind");
    if (bytes_equal (offer->currency, present->currency))
        return true;
    struct days_reader *reader = days_reader_new (call, present);
    for (uint64_t day = present->set_days.first_day; day <= present->set_days.last_day; day++) {
        if (days_get (reader, day).price_minor == 0)
            continue;
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "some of the offer's days have a price in the old currency; clear these prices first", "currency");
        return false;
    }
    return true;
}

/* ---- GetDays */

/* False after refusing. */
static bool open_days (struct service_call *call, struct offer *offer, struct day_span *range)
{
    const struct get_days_request *request = call->request;
    *range = (struct day_span){request->first_day, request->first_day + GET_DAYS_DEFAULT - 1};
    if (request->has_last_day || range->last_day > DAY_NUMBER_MAX)
        range->last_day = request->has_last_day ? request->last_day : DAY_NUMBER_MAX;
    if (!catalog_offer_load (call, &request->offer, offer)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", "offer");
        return false;
    }
    if (!check_range (call, offer, *range))
        return false;
    if (range->last_day - range->first_day < GET_DAYS_REPLY_DAYS_COUNT_MAX)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
        "one answer has at most 732 days; ask for the rest in another call", "last_day");
    return false;
}

void catalog_get_days_read (struct service_call *call)
{
    struct offer offer;
    struct offer_head head;
    struct day_span range;
    struct price_list prices;
    if (!open_days (call, &offer, &range))
        return;
    offer_head_make (&offer, &head);
    price_list_open (call, &head, &prices);
    struct days_reader *reader = days_reader_new (call, &offer);
    struct get_days_reply reply = {.days_count = range.last_day - range.first_day + 1,
        .currency = offer.currency,
        .decimals = offer_decimals (offer.currency)};
    reply.days = service_alloc (call, reply.days_count * sizeof *reply.days);
    for (size_t i = 0; i < reply.days_count; i++) {
        struct offer_day_row *row = &reply.days[i];
        row->own = days_get (reader, range.first_day + i);
        row->has_own = days_has_values (&row->own);
        row->effective = days_effective (reader, &offer.policy, row->own.day);
        if (head.bucket_kind != BUCKET_KIND_NIGHT)
            continue;
        row->effective.has_price_minor = true;
        row->effective.price_minor = price_list_at (&prices, row->own.day);
    }
    service_reply_ok (call, &get_days_reply_type, &reply);
}

/* ---- services_check */

struct page_scan {
    struct service_call *call;
    struct day_span span;
    bool ordered;
};

static bool visit_page (void *argument, struct bytes key, struct bytes value)
{
    struct page_scan *scan = argument;
    size_t mark = scan->call->arena->used;
    struct offer_days_page page;
    if (key.len != 1 + ID_SIZE + 4 || !service_read_value (scan->call, value, &offer_days_page_type, &page))
        return scan->ordered = false;
    for (size_t i = 0; i < page.days_count; i++) {
        const struct offer_day *day = &page.days[i];
        scan->ordered = scan->ordered && days_has_values (day) && (i == 0 || day[-1].day < day->day) &&
                        day->day / DAYS_PER_PAGE == bytes_get_u32 (key.data + 1 + ID_SIZE);
        widen (&scan->span, day->day);
    }
    scan->call->arena->used = mark;
    return true;
}

void catalog_days_recount (struct service_call *call, struct recount *recount, const struct offer *offer)
{
    struct page_scan scan = {.call = call, .span = NO_DAYS, .ordered = true};
    struct day_span stored = offer->has_set_days ? offer->set_days : NO_DAYS;
    struct key from = key_entity (TABLE_OFFER_DAYS, &offer->offer), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, visit_page, &scan);
    if (!scan.ordered || scan.span.first_day != stored.first_day || scan.span.last_day != stored.last_day)
        recount_drift (recount, "the days of an offer differ from what the offer says of them", &offer->offer);
}
