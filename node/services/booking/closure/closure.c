#include "node/services/booking/closure/closure.h"

#include <stdlib.h>

#include "node/services/base/rights.h"
#include "node/services/base/trial/draft.h"
#include "node/services/booking/closure/closure_move.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/units/units_join.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/schedule.h"
#include "node/services/inventory/unit_calls/unit_calls.h"

#define OFFERS_MAX CLOSURE_REQUEST_OFFERS_COUNT_MAX
#define CHANGED_MAX 100
#define DAY_MS (ZONE_DAY_S * UINT64_C (1000))

struct affected {
    uint64_t start_s;
    struct id reservation;
};

struct closing {
    const struct closure_request *request;
    const struct time_zone *zone;
    struct resource_users users;
    struct id offers[OFFERS_MAX];
    struct id series[CHANGED_MAX]; /* of each changed booking; zero: none */
    size_t offers_count, count, changed;
    struct affected affected[SERVICE_PAGE_SCANNED_MAX];
    struct closure_scope scope;
    bool is_preview;
    bool acts; /* it is no preview, or one in a draft */
    struct closure_reply reply;
};

/* ---- the offers */

static bool is_among (const struct id *ids, size_t count, const struct id *id)
{
    for (size_t i = 0; i < count; i++)
        if (id_equal (&ids[i], id))
            return true;
    return false;
}

static enum service_row add_offer (struct service_call *call, void *argument, const struct id *id)
{
    struct closing *closing = argument;
    const struct closure_request *request = closing->request;
    struct offer_head head = offer_head_of (call, id);
    bool wanted = request->has_offers ? is_among (request->offers, request->offers_count, id)
                                      : (head.kind != OFFER_KIND_ROOM || request->all_offers) &&
                                            head.kind != OFFER_KIND_DISH && head.kind != OFFER_KIND_QUOTA;
    if (!wanted || calendar_bucket_s (&head) == 0)
        return SERVICE_ROW_SKIPPED;
    if (closing->offers_count == OFFERS_MAX)
        return SERVICE_ROW_FULL;
    closing->offers[closing->offers_count++] = *id;
    return SERVICE_ROW_SKIPPED;
}

/* False if there are too many. */
static bool add_dependent (struct closing *closing, const struct id *offer)
{
    if (is_among (closing->offers, closing->offers_count, offer))
        return true;
    if (closing->offers_count == OFFERS_MAX)
        return false;
    closing->offers[closing->offers_count++] = *offer;
    closing->reply.has_dependents = true;
    closing->reply.dependents_count++;
    return true;
}

/* Whether the user needs what is closed. The offers of a quota with a use are one thing, and close together. */
static bool depends_on (
    struct service_call *call, const struct resource_user *user, const struct resource_side *closed, bool is_named)
{
    const struct offer_head head = offer_head_of (call, &user->offer);
    const struct id host =
        taken_host (call, &closed->head).offer; /* courts stay open if only their members' offer is closed */
    return (taken_by_both (&head, &closed->head) != NULL && id_equal (&host, &closed->head.offer)) ||
           (is_named && closed->use.sessions_count == 0 && id_equal (&host, &closed->head.offer) &&
               resource_use_needs (call, &user->use, closed));
}

/* Adds the offers that cannot take place without a closed one. False if they are too many. */
static bool add_dependents (struct service_call *call, struct closing *closing)
{
    const struct closure_request *request = closing->request;
    size_t count = closing->offers_count;
    struct resource_users users;
    resource_users_load (call, &request->provider, &users);
    closing->users = users;
    closing->reply.dependents = closing->offers + count;
    for (size_t i = 0; i < count; i++) {
        struct resource_side closed = {
            offer_head_of (call, &closing->offers[i]), resource_use_of (&users, &closing->offers[i])};
        for (size_t k = 0; k < users.users_count; k++)
            if (depends_on (call, &users.users[k], &closed, request->has_offers) &&
                !add_dependent (closing, &users.users[k].offer))
                return false;
    }
    for (const struct quota_link *link = taken_quota_links (call, &request->provider); link != NULL;
         link = link->next) {
        const struct offer_head head = offer_head_of (call, &link->offer);
        if (is_among (closing->offers, count, &link->quota) && calendar_bucket_s (&head) > 0 &&
            !add_dependent (closing, &link->offer))
            return false;
    }
    return true;
}

/* Cuts the request's period out of the offer's closures, drops the past ones, and adds the new one. */
static void change_closures (struct service_call *call, const struct closure_request *request, struct offer *offer)
{
    struct offer_closure *list = service_alloc (call, (2 * offer->closures_count + 1) * sizeof *list);
    size_t count = 0;
    for (size_t i = 0; i < 2 * offer->closures_count; i++) {
        struct offer_closure piece = offer->closures[i / 2];
        if (i % 2 == 0)
            piece.ends_ms = amount_min (piece.ends_ms, request->starts_ms);
        else
            piece.starts_ms = amount_max (piece.starts_ms, request->ends_ms);
        if (piece.ends_ms > amount_max (piece.starts_ms, call->time_ms))
            list[count++] = piece;
    }
    if (!request->reopen)
        list[count++] = (struct offer_closure){.starts_ms = request->starts_ms,
            .ends_ms = request->ends_ms,
            .has_reason = request->has_reason,
            .reason = request->reason};
    offer->has_closures = count > 0;
    offer->closures = list;
    offer->closures_count = count;
}

/* False after refusing. */
static bool change_offers (struct service_call *call, const struct closing *closing, bool writes)
{
    for (size_t i = 0, mark = call->arena->used; i < closing->offers_count; i++, call->arena->used = mark) {
        struct offer offer;
        if (!catalog_offer_load (call, &closing->offers[i], &offer))
            continue;
        change_closures (call, closing->request, &offer);
        if (offer.closures_count > OFFER_CLOSURES_COUNT_MAX) {
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
                "an offer has at most 32 coming closures; open one again first", "offers");
            return false;
        }
        catalog_offer_touch (call, &offer);
        if (writes)
            catalog_offer_store (call, &offer);
    }
    return closure_change_orders (call, closing->request, writes);
}

/* False after refusing. */
static bool check_period (struct service_call *call, const struct closure_request *request)
{
    if (request->starts_ms >= request->ends_ms || request->ends_ms - request->starts_ms > 366 * DAY_MS ||
        request->ends_ms / DAY_MS >= DAY_NUMBER_MAX)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "a closure must end after it begins, within 366 days; correct it", "ends_ms");
    return !call->answered;
}

/* False after refusing. */
static bool open_offers (struct service_call *call, struct closing *closing)
{
    const struct closure_request *request = closing->request;
    struct key prefix = key_entity (TABLE_PROVIDER_OFFER, &request->provider);
    if (service_list (call, &(struct service_page){.limit = 1}, &prefix, false, add_offer, closing).len > 0 ||
        !add_dependents (call, closing))
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "TOO_MANY", "at most 64 offers are closed at once; name fewer", "offers");
    bool missing = closing->offers_count == 0 && !closure_stops_orders (request);
    for (size_t i = 0; i < request->offers_count; i++)
        missing = missing || !is_among (closing->offers, closing->offers_count, &request->offers[i]);
    if (missing && !call->answered)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_OFFER",
            "the provider has no such offer by the night, hour or timed slot; name the offers to close", "offers");
    return !call->answered && change_offers (call, closing, false);
}

/* ---- the bookings */

/* Whether the item has a unit of a closed offer, by an upgrade or as one of its joined tables. */
static bool borrows_unit (struct service_call *call, const struct closing *closing, const struct id *reservation,
    const struct reserve_item *item)
{
    size_t mark = call->arena->used;
    struct unit_booking booking;
    bool borrows = false;
    const struct id host = taken_host_of (call, &item->offer);
    units_booking_load (call, reservation, &booking);
    for (size_t i = 0; i < booking.stays_count && !borrows; i++) {
        const struct unit_stay *stay = &booking.stays[i];
        borrows = id_equal (&units_join_lead (&booking, stay)->offer, &host) && stay->begin < reserve_item_end (item) &&
                  item->first < stay->end &&
                  is_among (closing->offers, closing->offers_count, &stay->places[stay->places_count - 1].offer);
    }
    call->arena->used = mark;
    return borrows;
}

/* Whether the item keeps former hours of its offer that the closure overlaps. */
static bool keeps_closed_hours (struct service_call *call, const struct closing *closing, const struct id *reservation,
    const struct reserve_item *item)
{
    const struct offer_head head = offer_head_of (call, &item->offer);
    for (size_t i = 0; offer_is_by_day (&head) && i < closing->users.former_count; i++) {
        const struct former_use *former = &closing->users.former[i];
        for (struct resource_kept row = {0};
             taken_from (&head, &former->offer) && resource_kept_has_hours (former) &&
             resource_kept_next (call, former, (struct range){item->first, reserve_item_end (item)}, &row);)
            for (uint64_t day = row.buckets.begin; day < row.buckets.end && id_equal (&row.reservation, reservation);
                 day++)
                if (schedule_time_s (closing->zone, day, former->day_period.from_minute) * 1000 <
                        closing->request->ends_ms &&
                    closing->request->starts_ms <
                        schedule_time_s (closing->zone, day, former->day_period.to_minute) * 1000)
                    return true;
    }
    return false;
}

/* Whether all stays of the item have units of offers that stay open. */
static bool has_moved_out (struct service_call *call, const struct closing *closing, const struct id *reservation,
    const struct reserve_item *item)
{
    const size_t mark = call->arena->used;
    struct unit_booking booking;
    size_t stays = 0, closed = 0;
    units_booking_load (call, reservation, &booking);
    for (const struct unit_stay *stay = booking.stays; stay != NULL && stay < booking.stays + booking.stays_count;
         stay++)
        if (id_equal (&stay->offer, &item->offer) && stay->begin < reserve_item_end (item) && item->first < stay->end) {
            stays++;
            closed += is_among (closing->offers, closing->offers_count, &units_place_of (stay)->offer);
        }
    call->arena->used = mark;
    return stays > 0 && closed == 0;
}

/* When the item begins; UINT64_MAX if the closure does not concern it. */
static uint64_t start_within (
    struct service_call *call, const struct closing *closing, const struct reservation *booked, size_t i)
{
    const struct reserve_item *item = &booked->items[i];
    if (booked->state > RESERVE_STATE_CONFIRMED || reserve_stage_is_over (reserve_item_stage (booked, i)) ||
        !((is_among (closing->offers, closing->offers_count, &item->offer) &&
              !(closing->request->move && has_moved_out (call, closing, &booked->reservation, item))) ||
            borrows_unit (call, closing, &booked->reservation, item)))
        return UINT64_MAX;
    struct offer_head head = offer_head_of (call, &item->offer);
    struct offer offer = {0};
    if (head.bucket_kind == BUCKET_KIND_NIGHT)
        (void) catalog_offer_load (call, &item->offer, &offer);
    uint64_t step = offer.use.has_day_period ? 1 : reserve_item_count (item); /* its days have gaps between them */
    for (uint64_t at = item->first; at < reserve_item_end (item); at += step) {
        struct range seconds = schedule_booked (&offer, &head, closing->zone, (struct range){at, at + step});
        meter_add (2);
        if (seconds.begin * 1000 < closing->request->ends_ms && closing->request->starts_ms < seconds.end * 1000)
            return seconds.begin;
    }
    return keeps_closed_hours (call, closing, &booked->reservation, item) ? closing->request->starts_ms / 1000
                                                                          : UINT64_MAX;
}

static bool is_closed (struct service_call *call, const void *closing, const struct reservation *booked, size_t item)
{
    return start_within (call, closing, booked, item) != UINT64_MAX;
}

static enum service_row add_affected (struct service_call *call, void *argument, const struct id *id)
{
    struct closing *closing = argument;
    struct affected affected = {UINT64_MAX, *id};
    struct reservation booked;
    for (size_t i = 0, count = reserve_load (call, id, &booked) ? booked.items_count : 0; i < count; i++)
        affected.start_s = amount_min (affected.start_s, start_within (call, closing, &booked, i));
    if (affected.start_s != UINT64_MAX)
        closing->affected[closing->count++] = affected;
    return SERVICE_ROW_SKIPPED;
}

static int compare_starts (const void *left, const void *right)
{
    const struct affected *a = left, *b = right;
    return a->start_s != b->start_s ? (a->start_s > b->start_s) - (a->start_s < b->start_s)
                                    : id_compare (&a->reservation, &b->reservation);
}

/* False after refusing. */
static bool find_affected (struct service_call *call, struct closing *closing)
{
    const struct closure_request *request = closing->request;
    struct reserve_walk walk = {.page = &(struct service_page){0}, .visit = add_affected, .argument = closing};
    reserve_walk_days (call, &walk, &request->provider,
        schedule_minute (closing->zone, request->starts_ms / 1000) / SCHEDULE_DAY_MINUTES,
        schedule_minute (closing->zone, request->ends_ms / 1000) / SCHEDULE_DAY_MINUTES);
    if (!reserve_lookup_is_complete (call->state))
        service_refuse (call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING",
            "the existing reservations are still being indexed after the upgrade; try again in a minute", NULL);
    else if (walk.token.len > 0)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "there are too many bookings around this period; close it in shorter parts", "ends_ms");
    qsort (closing->affected, closing->count, sizeof *closing->affected, compare_starts);
    return !call->answered;
}

/* Fills the row, and lists the caller's items that remain. A request is answered as a whole. */
static void plan_booking (struct service_call *call, const struct closing *closing, const struct reservation *booked,
    struct closure_booking *row, struct reserve_move_request *rest)
{
    struct reserve_part part = reserve_part (call, booked, RIGHT_BOOKINGS);
    bool kept = part.whole && booked->has_parts; /* the caller would cancel the other providers too */
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct reserve_item *item = &booked->items[i];
        if (start_within (call, closing, booked, i) == UINT64_MAX) {
            if (reserve_has_item (part.items, i) && booked->stage != RESERVE_STAGE_REQUESTED)
                rest->items[rest->items_count++] = reserve_item_copy (booked->items, i);
            continue;
        }
        kept = kept || reserve_item_stage (booked, i) == RESERVE_STAGE_CHECKED_IN ||
               !is_among (closing->offers, closing->offers_count, &item->offer);
        if (row->count == 0)
            *row = (struct closure_booking){.reservation = booked->reservation,
                .offer = item->offer,
                .first = item->first,
                .count = reserve_item_count (item)};
    }
    row->outcome = kept                    ? CLOSURE_OUTCOME_KEPT
                   : rest->items_count > 0 ? CLOSURE_OUTCOME_SHORTENED
                                           : CLOSURE_OUTCOME_CANCELLED;
}

/* Moves the stays that fit elsewhere. Returns the position of the first of them, or SIZE_MAX. */
static size_t move_stays (struct service_call *call, const struct closing *closing, const struct id *reservation)
{
    struct unit_booking booking;
    size_t first = SIZE_MAX;
    units_booking_load (call, reservation, &booking);
    for (size_t i = 0; i < booking.stays_count; i++) {
        if (!closure_has_stay (call, &closing->scope, &booking.stays[i]))
            continue;
        if (!closure_move_stay (call, &closing->scope, reservation, i))
            break;
        first = amount_min (first, (size_t) (units_join_lead (&booking, &booking.stays[i]) - booking.stays));
        units_booking_load (call, reservation, &booking); /* joined tables may have gone */
    }
    return first;
}

/* `call` is a draft in the preview of a request that moves bookings. */
static void close_booking (struct service_call *call, struct closing *closing, const struct id *id)
{
    struct closure_reply *reply = &closing->reply;
    struct reserve_item items[RESERVATION_ITEMS_COUNT_MAX];
    struct reserve_move_request rest = {.items = items};
    struct closure_booking row = {0}, after = {0};
    struct reservation booked;
    size_t mark = call->arena->used, moved = SIZE_MAX;
    if (!reserve_load (call, id, &booked))
        return;
    plan_booking (call, closing, &booked, &row, &rest);
    call->follower = booked.has_series && is_among (closing->series, closing->changed, &booked.series) ? id : NULL;
    const size_t rows_max = closing->request->move ? CLOSURE_LONG_ROWS_MAX : CLOSURE_REPLY_BOOKINGS_COUNT_MAX;
    bool is_listed = reply->bookings_count < rows_max && row.count > 0; /* a hold may have expired */
    const bool is_later = closing->changed == CHANGED_MAX ||
                          (closing->is_preview && (!is_listed || (closing->acts && draft_is_full (call))));
    if (row.count > 0 && closing->request->move && !is_later)
        moved = move_stays (call, closing, id);
    if (moved != SIZE_MAX) {
        rest.items_count = 0;
        plan_booking (call, closing, &booked, &after, &rest);
        row.outcome = after.count > 0 ? after.outcome : CLOSURE_OUTCOME_MOVED;
    }
    if (row.count > 0 && is_later && (row.outcome != CLOSURE_OUTCOME_KEPT || closing->request->move)) {
        reply->remaining++;
        is_listed = false;
        row.outcome = 0;
    } else if (row.count > 0 && row.outcome != CLOSURE_OUTCOME_KEPT && closing->acts) {
        if (row.outcome == CLOSURE_OUTCOME_MOVED ||
            closure_give_up (call, closing->request, &booked, rest.items, rest.items_count, &row))
            closing->series[closing->changed++] =
                row.outcome == CLOSURE_OUTCOME_MOVED ? (struct id){{0}} : booked.series;
        else
            row.outcome = CLOSURE_OUTCOME_KEPT;
    }
    reply->kept += row.outcome == CLOSURE_OUTCOME_KEPT;
    call->arena->used = mark;
    if (row.outcome == CLOSURE_OUTCOME_MOVED)
        closure_report_move (call, &row, moved);
    if (is_listed)
        closure_add_row (call, closing->request, row, reply);
}

void closure_close (struct service_call *call)
{
    const struct closure_request *request = call->request;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_BOOKINGS) || !check_period (call, request))
        return;
    if (request->has_units) {
        closure_close_units (call);
        return;
    }
    struct closing *closing = service_zero (call, sizeof *closing);
    closing->request = closing->scope.request = request;
    closing->is_preview = call->index == 0;
    if (!open_offers (call, closing))
        return;
    closing->zone = closing->scope.zone = days_zone (call, &request->provider);
    closing->scope.offers = closing->offers;
    closing->scope.offers_count = closing->offers_count;
    if (!request->reopen && !find_affected (call, closing))
        return;
    if (!request->reopen && !closing->is_preview && !reserve_parts_are_decided (call, is_closed, closing))
        return;
    if (request->only_if_empty && closing->count > 0 && !closing->is_preview) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "IN_USE",
            "there is a booking in this period now; preview the closure again", NULL);
        return;
    }
    closure_find_candidates (call, &closing->scope);
    closing->reply.bookings = service_alloc (call, CLOSURE_REPLY_BOOKINGS_COUNT_MAX * sizeof *closing->reply.bookings);
    struct service_call *acting = closing->is_preview && request->move ? draft_begin (call) : call;
    closing->acts = !closing->is_preview || request->move;
    if (closing->acts)
        (void) change_offers (acting, closing, true);
    for (size_t i = 0; i < closing->count && !acting->damaged; i++)
        close_booking (acting, closing, &closing->affected[i].reservation);
    if (acting->damaged)
        service_damage (call);
    else
        service_reply_ok (call, &closure_reply_type, &closing->reply);
}
