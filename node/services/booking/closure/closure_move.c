#include "node/services/booking/closure/closure_move.h"

#include "node/services/base/trial/draft.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/unit_calls/unit_calls.h"

#define ATTEMPTS_MAX 4   /* free units that are tried for one stay */
#define EXAMINED_MAX 500 /* units that are looked at for one stay */

static bool is_closed (const struct closure_scope *scope, const struct id *offer, uint64_t number)
{
    for (size_t i = 0; i < scope->offers_count; i++)
        if (id_equal (&scope->offers[i], offer))
            return true;
    for (size_t i = 0; i < scope->units_count; i++)
        if (scope->units[i].number == number && id_equal (&scope->units[i].offer, offer))
            return true;
    return false;
}

static enum service_row add_candidate (struct service_call *call, void *argument, const struct id *id)
{
    struct closure_scope *scope = argument;
    const struct offer_head head = offer_head_of (call, id);
    if (head.state != OFFER_STATE_OPEN || !units_offer_has_some (call, &head) || is_closed (scope, id, UINT64_MAX))
        return SERVICE_ROW_SKIPPED;
    if (scope->candidates_count == CLOSURE_CANDIDATES_MAX)
        return SERVICE_ROW_FULL;
    size_t at = scope->candidates_count++;
    for (; at > 0 && offer_head_of (call, &scope->candidates[at - 1]).price_minor > head.price_minor; at--)
        scope->candidates[at] = scope->candidates[at - 1];
    scope->candidates[at] = *id;
    return SERVICE_ROW_SKIPPED;
}

void closure_find_candidates (struct service_call *call, struct closure_scope *scope)
{
    const struct key prefix = key_entity (TABLE_PROVIDER_OFFER, &scope->request->provider);
    if (scope->request->move)
        (void) service_list (call, &(struct service_page){.limit = 1}, &prefix, false, add_candidate, scope);
}

struct range closure_buckets (
    struct service_call *call, const struct closure_scope *scope, const struct offer_head *head)
{
    const uint64_t first_ms = scope->request->starts_ms, last_ms = scope->request->ends_ms - 1;
    if (head->bucket_kind == BUCKET_KIND_NIGHT)
        return (struct range){schedule_minute (scope->zone, first_ms / 1000) / SCHEDULE_DAY_MINUTES,
            schedule_minute (scope->zone, last_ms / 1000) / SCHEDULE_DAY_MINUTES + 1};
    if (calendar_bucket_s (head) == 0)
        return (struct range){0};
    return (struct range){calendar_bucket (call, head, first_ms), calendar_bucket (call, head, last_ms) + 1};
}

bool closure_has_stay (struct service_call *call, const struct closure_scope *scope, const struct unit_stay *stay)
{
    const struct unit_place *place = units_place_of (stay);
    const struct offer_head head = offer_head_of (call, &place->offer);
    bool is_there = is_closed (scope, &place->offer, UINT64_MAX);
    for (size_t i = 0; i < place->numbers_count; i++)
        is_there = is_there || is_closed (scope, &place->offer, place->numbers[i]);
    return is_there && !stay->left &&
           range_overlaps (
               (struct range){amount_max (stay->begin, place->since), stay->end}, closure_buckets (call, scope, &head));
}

/* A table only has to seat the party. */
static bool is_as_good (struct service_call *call, const struct closure_scope *scope, const struct offer_head *sold,
    const struct offer_head *head, struct range buckets)
{
    const size_t mark = call->arena->used;
    struct offer offer;
    const bool is_good = head->kind == sold->kind && head->bucket_kind == sold->bucket_kind &&
                         calendar_bucket_s (head) == calendar_bucket_s (sold) &&
                         (head->kind == OFFER_KIND_TABLE || head->price_minor >= sold->price_minor) &&
                         catalog_offer_load (call, &head->offer, &offer) &&
                         schedule_closure (&offer, schedule_booked (&offer, head, scope->zone, buckets)) == NULL;
    call->arena->used = mark;
    return is_good;
}

struct search {
    const struct closure_scope *scope;
    struct units_assign_request request;
    struct range buckets;
    uint64_t people;
    size_t attempts, examined;
};

static bool try_offer (struct service_call *call, struct search *search, const struct offer_head *head)
{
    struct units_layout layout;
    units_layout_load (call, &head->offer, 0, &layout);
    for (uint32_t number = 0;
         number < layout.count && search->attempts < ATTEMPTS_MAX && search->examined < EXAMINED_MAX; number++) {
        const struct units_spec *spec = &layout.specs[number];
        const uint64_t seats = spec->most_people > 0 ? spec->most_people : head->people;
        struct units_occupant next;
        struct unit unit;
        if (spec->removed || (seats > 0 && seats < search->people) || is_closed (search->scope, &head->offer, number))
            continue;
        search->examined++;
        if ((units_occupant_next (call, &head->offer, number, search->buckets.begin, &next) &&
                next.begin < search->buckets.end) ||
            !units_load (call, &head->offer, number, &unit))
            continue;
        search->attempts++;
        search->request.units = &unit.name;
        if (draft_run (call, METHOD_NUMBER_UNITS_ASSIGN, units_assign_apply, &search->request).status == STATUS_OK)
            return true;
    }
    return false;
}

bool closure_move_stay (
    struct service_call *call, const struct closure_scope *scope, const struct id *reservation, size_t i)
{
    const size_t mark = call->arena->used;
    struct unit_booking booking;
    units_booking_load (call, reservation, &booking);
    const struct unit_stay *stay = units_join_lead (&booking, &booking.stays[i]);
    const struct offer_head sold = offer_head_of (call, &stay->offer);
    struct search search = {.scope = scope,
        .request = {.reservation = *reservation,
            .units_count = 1,
            .has_stay = true,
            .stay = (uint64_t) (stay - booking.stays) + 1,
            .has_lock = true,
            .lock = stay->locked},
        .buckets = {stay->arrived ? amount_max (stay->begin, units_past_before (call, &sold)) : stay->begin, stay->end},
        .people = stay->people};
    bool is_moved = try_offer (call, &search, &sold);
    for (size_t k = 0; k < scope->candidates_count && !is_moved; k++) {
        const struct offer_head head = offer_head_of (call, &scope->candidates[k]);
        is_moved = !id_equal (&head.offer, &sold.offer) && is_as_good (call, scope, &sold, &head, search.buckets) &&
                   try_offer (call, &search, &head);
    }
    call->arena->used = mark;
    return is_moved;
}

void closure_report_move (struct service_call *call, struct closure_booking *row, size_t i)
{
    uint8_t *name = service_alloc (call, UNIT_NAME_LEN_MAX);
    const size_t mark = call->arena->used;
    struct unit_booking booking;
    struct reservation booked;
    struct unit unit;
    units_booking_load (call, &row->reservation, &booking);
    const struct unit_place *place = i < booking.stays_count ? units_place_of (&booking.stays[i]) : NULL;
    row->outcome = CLOSURE_OUTCOME_MOVED;
    row->has_moved_to = place != NULL && place->numbers_count > 0 &&
                        units_load (call, &place->offer, (uint32_t) place->numbers[0], &unit);
    if (row->has_moved_to)
        row->moved_to = bytes_of (memcpy (name, unit.name.data, unit.name.len), unit.name.len);
    const uint8_t kind = offer_head_of (call, &row->offer).kind;
    if (place != NULL && booking.stays[i].locked && kind != OFFER_KIND_ROOM && kind != OFFER_KIND_TABLE &&
        reserve_load (call, &row->reservation, &booked) && booked.state == RESERVE_STATE_CONFIRMED) {
        call->resends = call->replaces_unit = true;
        reserve_store_update (call, &booked);
        call->resends = call->replaces_unit = false;
    }
    call->arena->used = mark;
}

static struct services_reply end_items (struct service_call *call, const struct closure_request *request,
    const struct reservation *booked, struct reserve_item *rest, size_t count)
{
    const bool has_reason = request->reason.len > 0 && call->rules >= RULES_6;
    if (count > 0)
        return draft_run (call, METHOD_NUMBER_RESERVE_MOVE, reserve_move_apply,
            &(struct reserve_move_request){.reservation = booked->reservation,
                .items = rest,
                .items_count = count,
                .has_waive_fee = true,
                .waive_fee = true});
    if (booked->state == RESERVE_STATE_HELD)
        return draft_run (call, METHOD_NUMBER_RESERVE_RELEASE, reserve_release_apply,
            &(struct reserve_release_request){.reservation = booked->reservation});
    return draft_run (call, METHOD_NUMBER_RESERVE_CANCEL, reserve_cancel_apply,
        &(struct reserve_cancel_request){.reservation = booked->reservation,
            .has_waive_fee = true,
            .waive_fee = true,
            .has_reason = has_reason,
            .reason = has_reason ? request->reason : (struct bytes){0}});
}

bool closure_give_up (struct service_call *call, const struct closure_request *request,
    const struct reservation *booked, struct reserve_item *rest, size_t count, struct closure_booking *row)
{
    const bool tells_refund = request->move || request->has_units;
    const uint64_t before = tells_refund ? reserve_refunding (call, &booked->reservation, false) : 0;
    if (end_items (call, request, booked, rest, count).status != STATUS_OK)
        return false;
    if (tells_refund)
        row->refund_minor += amount_less (reserve_refunding (call, &booked->reservation, false), before);
    return true;
}

static bool has_email (struct service_call *call, const struct id *reservation)
{
    const size_t mark = call->arena->used;
    struct reservation booked;
    const bool is_given = reserve_load (call, reservation, &booked) && booked.contact.email.len + booked.email.len > 0;
    call->arena->used = mark;
    return is_given;
}

void closure_add_row (struct service_call *call, const struct closure_request *request, struct closure_booking row,
    struct closure_reply *reply)
{
    row.has_no_email = row.no_email = (request->move || request->has_units) && !has_email (call, &row.reservation);
    row.guest = reserve_guest_name (call, &row.reservation, &request->provider);
    row.has_guest = row.guest.len > 0;
    row.reference = reserve_reference (call, &row.reservation);
    row.has_refund_minor = row.has_currency = row.refund_minor > 0;
    if (row.has_currency) {
        const struct offer_head head = offer_head_of (call, &row.offer);
        row.currency = bytes_of (service_clone (call, head.currency, 1, 0, sizeof head.currency), sizeof head.currency);
    }
    reply->bookings[reply->bookings_count++] = row;
}
