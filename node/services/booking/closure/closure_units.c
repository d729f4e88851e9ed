/* Closes single rooms, tables or courts: it blocks them, and moves or gives up the stays that are in the way. A preview does
 * the same in a draft that is discarded. */
#include "node/services/booking/closure/closure_move.h"

#include "node/services/base/trial/draft.h"
#include "node/services/booking/closure/closure.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/unit_calls/unit_calls.h"

#define UNITS_CLOSED_MAX CLOSURE_REQUEST_UNITS_COUNT_MAX
#define ROWS_MAX CLOSURE_LONG_ROWS_MAX
#define BLOCK_STAYS_MAX 50 /* that one block may have to move */
#define COUNTED_MAX 1000   /* remaining stays that one reply counts */

struct blocking {
    struct closure_scope scope;
    struct closed_unit units[UNITS_CLOSED_MAX];
    struct bytes still_open[UNITS_CLOSED_MAX];
    struct affected {
        struct closure_booking row; /* its outcome is 0 until it is given up or kept */
        size_t stay;
    } affected[ROWS_MAX];
    size_t count;
    bool is_preview;
    struct closure_reply reply;
};

static struct affected *find_affected (struct blocking *blocking, const struct id *reservation)
{
    meter_charge (blocking->count);
    for (size_t i = 0; i < blocking->count; i++)
        if (id_equal (&blocking->affected[i].row.reservation, reservation))
            return &blocking->affected[i];
    return NULL;
}

/* The position of the stay that the occupant is the latest place of; SIZE_MAX if the guest has left that place. */
static size_t stay_of (
    const struct unit_booking *booking, const struct closed_unit *unit, const struct units_occupant *occupant)
{
    for (size_t i = 0; i < booking->stays_count; i++)
        if (!booking->stays[i].left && booking->stays[i].end == occupant->end &&
            units_stay_is_in (&booking->stays[i], &unit->offer, unit->number))
            return i;
    return SIZE_MAX;
}

/* Notes the occupant's booking. NULL if it is a block, or its guest has left the unit. */
static struct affected *note (struct service_call *call, struct blocking *blocking, const struct closed_unit *unit,
    const struct units_occupant *occupant)
{
    const size_t mark = call->arena->used;
    struct unit_booking booking = {0};
    if ((occupant->flags & UNITS_FLAG_BLOCK) == 0)
        units_booking_load (call, &occupant->reservation, &booking);
    const size_t i = stay_of (&booking, unit, occupant);
    struct affected *affected = i != SIZE_MAX ? find_affected (blocking, &occupant->reservation) : NULL;
    if (i != SIZE_MAX && affected == NULL) {
        const struct unit_stay *stay = units_join_lead (&booking, &booking.stays[i]);
        affected = &blocking->affected[blocking->count++];
        *affected = (struct affected){{.reservation = occupant->reservation,
                                          .offer = stay->offer,
                                          .first = stay->begin,
                                          .count = amount_min (stay->end - stay->begin, COUNTER_RUN_BUCKETS_MAX)},
            (size_t) (stay - booking.stays)};
    }
    call->arena->used = mark;
    return affected;
}

/* The caller's items less one unit for each night or slot of the stay. False if the desk has to decide. */
static bool items_without (struct service_call *call, const struct reservation *booked, const struct unit_stay *stay,
    struct reserve_item *rest, size_t *count)
{
    const struct reserve_part part = reserve_part (call, booked, RIGHT_BOOKINGS);
    uint32_t lost = 0;
    for (uint64_t at = stay->begin; at < stay->end;) {
        size_t found = SIZE_MAX;
        for (size_t i = 0; i < booked->items_count; i++)
            if (reserve_units_in (&booked->items[i], 1, &stay->offer, at) > 0 &&
                (found == SIZE_MAX || reserve_item_number (booked->items, i) == stay->item))
                found = i;
        if (found == SIZE_MAX)
            return false;
        lost |= UINT32_C (1) << found;
        at = reserve_item_end (&booked->items[found]);
    }
    *count = 0;
    for (size_t i = 0; i < booked->items_count && booked->stage != RESERVE_STAGE_REQUESTED; i++) {
        struct reserve_item item = reserve_item_copy (booked->items, i);
        item.has_quantity = true;
        item.quantity = reserve_item_quantity (&booked->items[i]) - reserve_has_item (lost, i);
        if (reserve_has_item (part.items, i) && item.quantity > 0)
            rest[(*count)++] = item;
    }
    return !stay->arrived && !(part.whole && booked->has_parts);
}

/* Takes the occupant out of the unit, or marks its booking as kept. */
static void evict (struct service_call *call, struct blocking *blocking, const struct closed_unit *unit,
    const struct units_occupant *occupant)
{
    struct closure_booking *row = &find_affected (blocking, &occupant->reservation)->row;
    const size_t mark = call->arena->used;
    struct reserve_item rest[RESERVATION_ITEMS_COUNT_MAX];
    struct unit_booking booking;
    struct reservation booked;
    size_t count = 0;
    if (!blocking->is_preview && !reserve_parts_decided (call, &occupant->reservation))
        return;
    units_booking_load (call, &occupant->reservation, &booking);
    const size_t i = stay_of (&booking, unit, occupant);
    if (!closure_move_stay (call, &blocking->scope, &occupant->reservation, i)) {
        const bool is_given_up =
            reserve_load (call, &occupant->reservation, &booked) &&
            items_without (call, &booked, units_join_lead (&booking, &booking.stays[i]), rest, &count) &&
            closure_give_up (call, blocking->scope.request, &booked, rest, count, row);
        row->outcome = !is_given_up ? CLOSURE_OUTCOME_KEPT
                       : count > 0  ? CLOSURE_OUTCOME_SHORTENED
                                    : CLOSURE_OUTCOME_CANCELLED;
    }
    call->arena->used = mark;
}

/* The first part of `left` that one block can cover. It ends at another block, or at a stay that remains. */
static struct range next_gap (
    struct service_call *call, struct blocking *blocking, const struct closed_unit *unit, struct range left)
{
    struct range gap = left;
    struct units_occupant occupant;
    size_t stays = 0;
    for (uint64_t from = left.begin;
         units_occupant_next (call, &unit->offer, unit->number, from, &occupant) && occupant.begin < left.end;
         from = occupant.end) {
        const bool has_room = stays < BLOCK_STAYS_MAX && blocking->count < ROWS_MAX;
        const struct affected *affected = has_room ? note (call, blocking, unit, &occupant) : NULL;
        if (affected != NULL && affected->row.outcome != CLOSURE_OUTCOME_KEPT) {
            stays++;
        } else if (occupant.begin > gap.begin || !has_room) {
            gap.end = amount_max (occupant.begin, gap.begin);
            break;
        } else {
            gap.begin = amount_min (occupant.end, gap.end);
        }
    }
    gap.end = amount_min (gap.end, gap.begin + COUNTER_SET_BUCKETS_MAX);
    return gap;
}

/* The stay in the gap that is most likely in the block's way. */
static bool find_obstacle (struct service_call *call, const struct closed_unit *unit, struct range gap,
    const struct services_reply *refused, struct units_occupant *occupant)
{
    struct refusal refusal = {0};
    if (codec_decode (&refusal_type, refused->body, CODEC_STRICT, call->arena, &refusal, NULL) != STATUS_OK)
        return false;
    const uint64_t bucket = amount_max (gap.begin, refusal.bucket);
    if (strcmp (refused->reason, "BELOW_COMMITTED") == 0)
        return units_occupant_next (call, &unit->offer, unit->number, bucket, occupant) && occupant->begin <= bucket;
    return strcmp (refused->reason, "UNIT_TAKEN") == 0 &&
           ((units_occupant_next (call, &unit->offer, unit->number, bucket, occupant) && occupant->begin < gap.end) ||
               (units_occupant_next (call, &unit->offer, unit->number, gap.begin, occupant) &&
                   occupant->begin < gap.end));
}

static void count_remaining (
    struct service_call *call, struct blocking *blocking, const struct closed_unit *unit, struct range left)
{
    struct units_occupant occupant;
    size_t count = 0;
    for (; blocking->reply.remaining + count < COUNTED_MAX &&
           units_occupant_next (call, &unit->offer, unit->number, left.begin, &occupant) && occupant.begin < left.end;
         left.begin = occupant.end)
        count++;
    blocking->reply.remaining += amount_max (count, 1);
}

/* False if a part of the period stays on sale or in use. */
static bool block_unit (struct service_call *draft, struct blocking *blocking, size_t index)
{
    const struct closure_request *request = blocking->scope.request;
    const struct closed_unit *unit = &blocking->units[index];
    const struct offer_head head = offer_head_of (draft, &unit->offer);
    struct range left = closure_buckets (draft, &blocking->scope, &head);
    bool is_closed = true;
    left.begin = amount_max (left.begin, units_past_before (draft, &head));
    for (size_t mark = draft->arena->used; left.begin < left.end && !draft->answered && !draft->damaged;
         draft->arena->used = draft->answered ? draft->arena->used : mark) {
        if (draft_is_full (draft) || blocking->count == ROWS_MAX) {
            count_remaining (draft, blocking, unit, left);
            break;
        }
        const struct range gap = next_gap (draft, blocking, unit, left);
        struct units_occupant obstacle;
        left.begin = gap.begin;
        if (gap.begin == gap.end)
            continue;
        const struct services_reply reply = draft_run (draft, METHOD_NUMBER_UNITS_BLOCK, units_block_apply,
            &(struct units_block_request){.offer = unit->offer,
                .unit = request->units[index],
                .first = gap.begin,
                .has_count = true,
                .count = gap.end - gap.begin,
                .reason = request->reason.len > 0 ? request->reason : BYTES_LITERAL ("Closed")});
        if (reply.status != STATUS_OK && find_obstacle (draft, unit, gap, &reply, &obstacle) &&
            find_affected (blocking, &obstacle.reservation) != NULL) {
            evict (draft, blocking, unit, &obstacle);
        } else {
            is_closed = is_closed && reply.status == STATUS_OK;
            left.begin = gap.end;
        }
    }
    return is_closed;
}

static bool has_kept (struct service_call *call, struct blocking *blocking, const struct closed_unit *unit)
{
    struct closure_scope *one = service_clone (call, &blocking->scope, 1, 0, sizeof *one);
    bool found = false;
    one->units = unit;
    one->units_count = 1;
    for (size_t i = 0, mark = call->arena->used; i < blocking->count && !found; i++, call->arena->used = mark) {
        struct unit_booking booking = {0};
        if (blocking->affected[i].row.outcome == CLOSURE_OUTCOME_KEPT)
            units_booking_load (call, &blocking->affected[i].row.reservation, &booking);
        for (size_t k = 0; k < booking.stays_count; k++)
            found = found || closure_has_stay (call, one, &booking.stays[k]);
    }
    return found;
}

/* A stay that is still in its unit was not reached, or no block could be made around it. */
static void list_bookings (struct service_call *draft, struct blocking *blocking)
{
    struct closure_reply *reply = &blocking->reply;
    reply->bookings = service_alloc (draft, blocking->count * sizeof *reply->bookings);
    for (struct affected *affected = blocking->affected; affected < blocking->affected + blocking->count; affected++) {
        const size_t mark = draft->arena->used;
        struct unit_booking booking;
        units_booking_load (draft, &affected->row.reservation, &booking);
        const bool is_there = affected->stay < booking.stays_count &&
                              closure_has_stay (draft, &blocking->scope, &booking.stays[affected->stay]);
        draft->arena->used = mark;
        if (affected->row.outcome == 0 && is_there && reply->remaining > 0)
            continue;
        if (affected->row.outcome == 0 && is_there)
            affected->row.outcome = CLOSURE_OUTCOME_KEPT;
        else if (affected->row.outcome == 0)
            closure_report_move (draft, &affected->row, affected->stay);
        reply->kept += affected->row.outcome == CLOSURE_OUTCOME_KEPT;
        closure_add_row (draft, blocking->scope.request, affected->row, reply);
    }
}

/* False after refusing. */
static bool open_units (struct service_call *call, struct blocking *blocking)
{
    const struct closure_request *request = call->request;
    if (request->has_offers || request->all_offers || request->reopen)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "close either units or offers, and open a unit again by removing its block", "units");
    for (size_t i = 0; i < request->units_count && !call->answered; i++) {
        struct unit unit;
        if (unit_calls_find (call, &request->provider, request->units[i], "units", &unit, &blocking->units[i].number))
            blocking->units[i].offer = unit.offer;
    }
    blocking->scope.request = request;
    blocking->scope.zone = days_zone (call, &request->provider);
    blocking->scope.units = blocking->units;
    blocking->scope.units_count = request->units_count;
    return !call->answered;
}

void closure_close_units (struct service_call *call)
{
    const struct closure_request *request = call->request;
    struct blocking *blocking = service_zero (call, sizeof *blocking);
    struct closure_reply *reply = &blocking->reply;
    if (!open_units (call, blocking))
        return;
    blocking->is_preview = call->index == 0;
    closure_find_candidates (call, &blocking->scope);
    struct service_call *draft = draft_begin (call);
    reply->still_open = blocking->still_open;
    for (size_t i = 0; i < request->units_count && !draft->answered && !draft->damaged; i++) {
        const size_t mark = call->arena->used;
        if (!block_unit (draft, blocking, i) || has_kept (draft, blocking, &blocking->units[i]))
            reply->still_open[reply->still_open_count++] = request->units[i];
        call->arena->used = draft->answered ? call->arena->used : mark;
    }
    reply->has_still_open = reply->still_open_count > 0;
    if (!draft->answered && request->only_if_empty && blocking->count > 0 && !blocking->is_preview)
        service_refuse (draft, STATUS_FAILED_PRECONDITION, "IN_USE",
            "there is a booking in this period now; preview the closure again", NULL);
    if (!draft->answered && !draft->damaged) {
        list_bookings (draft, blocking);
        service_reply_ok (draft, &closure_reply_type, reply);
    }
    draft_end (call, draft);
}
