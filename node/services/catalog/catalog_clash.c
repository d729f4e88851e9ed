/* Whether what is booked already agrees with an offer's new resources, buffers or sessions. */
#include "node/services/catalog/catalog_use.h"

#include <stdlib.h>

#include "node/services/base/trial/draft.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/stock/days.h"

#define SESSION_DAYS 400 /* for which sessions are compared */
#define TIMES_MAX ((size_t) 2 * CATALOG_USE_RESERVATIONS_MAX)

static enum service_row add_prepared (struct service_call *call, void *argument, const struct id *id)
{
    struct reserve_ids *list = argument;
    (void) call;
    list->ids[list->count++] = *id;
    return SERVICE_ROW_SKIPPED;
}

bool catalog_clash_list (
    struct service_call *call, const struct id *provider, const char *field, struct reserve_ids *coming)
{
    struct key prepared = key_table (TABLE_PREPARED);
    if (!reserve_lookup_coming (call, provider, CATALOG_USE_RESERVATIONS_MAX, field, coming))
        return false;
    coming->ids = service_clone (call, coming->ids, coming->count, SERVICE_PAGE_SCANNED_MAX, sizeof *coming->ids);
    (void) service_list (call, &(struct service_page){.limit = 1}, &prepared, false, add_prepared, coming);
    return true;
}

void catalog_clash_demand (struct service_call *call, const struct id *reservation, struct units_demand *demand)
{
    size_t mark = call->arena->used;
    struct reservation stored;
    if (!reserve_load (call, reservation, &stored))
        stored = (struct reservation){.reservation = *reservation, .has_whole = true};
    (void) reserve_units_demand (call, &stored, demand);
    call->arena->used = mark;
}

/* ---- the check */

struct booked_time {
    struct range buckets;
    const struct id *reservation;
};

struct check {
    const struct catalog_use *plan;
    struct resources *resources;
    uint64_t now, clash;       /* buckets; the earliest clash so far, or UINT64_MAX */
    struct booked_time *times; /* of the items in the offer's stock, if they have to be compared with each other */
    size_t count;
    struct resource_blame blame; /* for that clash */
};

static void check_buckets (struct check *check, uint32_t unit, struct range buckets)
{
    buckets = (struct range){amount_max (buckets.begin, check->now), amount_min (buckets.end, check->clash)};
    uint64_t taken = resources_first_taken (check->resources, unit, buckets);
    if (taken >= buckets.end)
        return;
    check->clash = taken;
    check->blame = resources_blame (check->resources, unit, taken);
}

static void check_stays (struct check *check, const struct id *reservation)
{
    struct unit_booking booking;
    units_booking_load (check->resources->call, reservation, &booking);
    for (size_t s = 0; s < booking.stays_count; s++)
        for (size_t p = 0; p < booking.stays[s].places_count; p++) {
            struct units_occupant stay = units_occupant_of (reservation, &booking.stays[s], p);
            for (size_t i = 0; i <= stay.units.count &&
                               id_equal (&booking.stays[s].places[p].offer, &check->resources->own.head.offer);
                 i++)
                check_buckets (check, i < stay.units.count ? stay.units.numbers[i] : RESOURCE_WHOLE,
                    (struct range){stay.begin, stay.end});
        }
}

/* New resources must also be free in the hours that the sale keeps. */
static void check_kept_hours (struct check *check, const struct id *reservation, struct range days)
{
    const struct catalog_use *plan = check->plan;
    struct resource_side *own = &check->resources->own;
    const struct resource_use present = own->use;
    if (plan == NULL || plan->bookings_follow || !offer_is_by_day (&own->head))
        return;
    own->use.has_day_period = true;
    own->use.day_period = resource_kept_hours (check->resources->call, reservation, &own->head.offer, days);
    if (own->use.day_period.to_minute == 0 && plan->keeps &&
        resource_kept_has_hours (&plan->users.former[plan->users.former_count - 1]))
        own->use.day_period = plan->users.former[plan->users.former_count - 1].day_period;
    own->use.before_minutes = own->use.after_minutes = 0;
    if (own->use.day_period.to_minute > 0)
        check_buckets (check, RESOURCE_WHOLE, days);
    own->use = present;
}

/* They must be free at the times of a portal's event too, which count as the hours of its first day. */
static void check_event (void *argument, const struct claims *owner, const struct claim *event)
{
    struct check *check = argument;
    struct range day;
    struct resources *usual = check->resources, timed = resources_at_times (usual, event->seconds, &day);
    (void) owner;
    if (id_is_zero (&event->reservation))
        return;
    timed.demand = &(struct units_demand){.reservation = event->reservation};
    check->resources = &timed;
    check_buckets (check, RESOURCE_WHOLE, day);
    check->resources = usual;
}

static void check_reservation (struct service_call *call, struct check *check, const struct id *id)
{
    size_t mark = call->arena->used;
    struct units_demand demand;
    catalog_clash_demand (call, id, &demand);
    check->resources->demand = &demand;
    for (size_t i = 0; i < demand.count + demand.prepared_count; i++) {
        const struct units_item *item = i < demand.count ? &demand.items[i] : &demand.prepared[i - demand.count];
        struct range buckets = {item->begin, item->begin + item->taken};
        const struct offer_head head = offer_head_of (call, &item->offer);
        if (!taken_from (&head, &check->resources->own.head.offer) || item->taken == 0)
            continue;
        if (id_equal (&item->offer, &check->resources->own.head.offer))
            check_buckets (check, RESOURCE_WHOLE, buckets);
        check_kept_hours (check, id, buckets);
        if (check->times != NULL && check->count++ < TIMES_MAX)
            check->times[check->count - 1] = (struct booked_time){buckets, id};
    }
    check_stays (check, id);
    check->resources->demand = NULL;
    call->arena->used = mark;
}

static int compare_times (const void *left, const void *right)
{
    const struct booked_time *a = left, *b = right;
    return (a->buckets.begin > b->buckets.begin) - (a->buckets.begin < b->buckets.begin);
}

/* The offer's own items may not be indexed yet. */
static void check_distances (struct check *check)
{
    qsort (check->times, check->count, sizeof *check->times, compare_times);
    for (size_t i = 1, latest = 0; i < check->count; i++) {
        const struct booked_time *before = &check->times[latest], *time = &check->times[i];
        if (time->buckets.end > check->now && time->buckets.begin < check->clash &&
            !id_equal (before->reservation, time->reservation) &&
            range_overlaps (
                resources_kept_by (check->resources, &check->resources->own, before->buckets), time->buckets)) {
            check->clash = time->buckets.begin;
            check->blame = (struct resource_blame){
                check->resources->own.head.provider, 2, {*before->reservation, *time->reservation}};
        }
        latest = time->buckets.end > before->buckets.end ? i : latest;
    }
}

static void check_sessions (struct service_call *call, struct check *check, const struct offer *offer)
{
    const struct time_zone *zone = check->resources->zone;
    uint64_t today = schedule_day (&check->resources->own.head, zone, amount_max (check->now, offer->first_bucket));
    for (size_t i = 0; i < offer->use.sessions_count; i++)
        for (uint64_t day = 0; day < SESSION_DAYS; day++)
            check_buckets (check, RESOURCE_WHOLE,
                resource_session (call, offer, zone, i, amount_max (today, offer->use.sessions[i].first_day) + day));
}

bool catalog_clash_check (struct service_call *call, const struct offer *offer, const struct catalog_use *plan,
    const struct reserve_ids *coming, bool with_sessions)
{
    size_t mark = call->arena->used;
    struct offer_head head;
    offer_head_make (offer, &head);
    struct service_call *draft = draft_begin (call); /* in which the offers have their new heads */
    draft->recent_head = NULL;
    offer_head_store (draft, &head);
    for (const struct quota_link *links = plan != NULL ? plan->links : NULL; links != NULL && offer->has_use;
         links = links->next) {
        if (!id_equal (&links->quota, &offer->offer))
            continue;
        struct offer_head heir = offer_head_of (draft, &links->offer);
        heir.features |= OFFER_HAS_USE;
        offer_head_store (draft, &heir);
    }
    struct check check = {.plan = plan,
        .resources = resources_open (draft, &head, offer->has_use ? &offer->use : &(struct resource_use){0}),
        .clash = UINT64_MAX};
    if (check.resources != NULL) {
        check.resources->claims.kinds = CLAIM_TIMES; /* a portal's guest without a booking is a conflict already */
        check.now = calendar_bucket (draft, &head, call->time_ms);
        if (head.bucket_kind == BUCKET_KIND_NIGHT && check.now > 0 &&
            schedule_time_s (check.resources->zone, check.now - 1,
                resource_day_period (&check.resources->own).to_minute) > call->time_ms / 1000)
            check.now--; /* yesterday's night or hire is not over */
        if (resource_use_separates (&check.resources->own.use) && offer->units == 0)
            check.times = service_alloc (call, TIMES_MAX * sizeof *check.times);
        for (size_t i = 0; i < coming->count; i++)
            check_reservation (draft, &check, &coming->ids[i]);
        if (plan != NULL && offer_is_by_day (&head))
            claims_each (draft, &head, &check.resources->claims, check_event, &check);
        if (check.times != NULL && check.count <= TIMES_MAX)
            check_distances (&check);
        if (with_sessions)
            check_sessions (draft, &check, offer);
    }
    call->damaged = draft->damaged;
    call->arena->used = mark;
    if (check.count > TIMES_MAX)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "the offer has too many future bookings to check them for this change; try again when it has fewer", "use");
    else if (check.clash != UINT64_MAX)
        catalog_refuse_sold (call, "RESOURCE_CLASH",
            "two bookings or sessions would then need the same resource at once, buffers included; move or cancel one "
            "of them first",
            (struct refusal){.has_field = true,
                .field = BYTES_LITERAL ("use"),
                .has_offer = true,
                .offer = offer->offer,
                .has_bucket = true,
                .bucket = check.clash},
            &check.blame);
    return !call->answered && !call->damaged;
}

/* 1 if these buckets are a session, -1 if they only overlap one, and otherwise 0. */
static int match_session (struct service_call *call, const struct offer *offer, struct range buckets)
{
    struct offer_head head;
    offer_head_make (offer, &head);
    const struct time_zone *zone = days_zone (call, &offer->provider);
    for (uint64_t first = schedule_day (&head, zone, buckets.begin), day = amount_less (first, 1); day <= first + 1;
         day++)
        for (size_t i = 0; i < offer->use.sessions_count; i++) {
            const struct range session = schedule_buckets (&offer->use.sessions[i], &head, zone, day);
            if (range_overlaps (session, buckets))
                return session.begin == buckets.begin && session.end == buckets.end ? 1 : -1;
        }
    return 0;
}

bool catalog_clash_check_tickets (
    struct service_call *call, const struct offer *offer, const struct offer *present, const struct reserve_ids *coming)
{
    for (size_t i = 0, mark = call->arena->used;
         i < coming->count && offer->use.sessions_count > 0 && present->use.sessions_count > 0;
         i++, call->arena->used = mark) {
        struct units_demand demand;
        catalog_clash_demand (call, &coming->ids[i], &demand);
        for (size_t k = 0; k < demand.count; k++) {
            const struct offer_head head = offer_head_of (call, &demand.items[k].offer);
            const struct range buckets = {demand.items[k].begin, demand.items[k].end};
            if (!taken_from (&head, &offer->offer) || buckets.end <= units_past_before (call, &head) ||
                match_session (call, offer, buckets) >= 0 || match_session (call, present, buckets) <= 0)
                continue;
            catalog_refuse_sold (call, "RESOURCE_CLASH",
                "a new session would overlap one that is sold; let the new times begin on a later day, or set "
                "bookings_follow and move those bookings",
                (struct refusal){.has_field = true,
                    .field = BYTES_LITERAL ("use"),
                    .has_offer = true,
                    .offer = offer->offer,
                    .has_bucket = true,
                    .bucket = buckets.begin},
                NULL);
            return false;
        }
    }
    return true;
}
