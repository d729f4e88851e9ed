/* units.Assign and Lock: the desk chooses a stay's units. */
#include "node/services/inventory/unit_calls/unit_calls.h"

#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/units/load.h"

#define OFFERS_MAX 32 /* in whose units one reservation's stays are, or have been */

static bool is_own (struct service_call *call, const struct unit_stay *stay, struct offer_head *head)
{
    return offer_head_load (call, &stay->offer, head) && rights_may (call, &head->provider, RIGHT_BOOKINGS);
}

/* False after refusing. */
static bool open_reservation (struct service_call *call, const struct id *id, struct reservation *reservation)
{
    struct reserve_part part;
    if (!reserve_open_part (call, id, reservation, &part))
        return false;
    if (!reserve_has_right (call, reservation->items, reservation->items_count, RIGHT_BOOKINGS)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators choose rooms and tables; ask at the desk",
            "reservation");
        return false;
    }
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head;
        if (offer_head_load (call, &reservation->items[i].offer, &head) &&
            !unit_calls_plan_is_whole (call, &head.provider))
            return false;
    }
    if (reservation->state <= RESERVE_STATE_CONFIRMED)
        return true;
    reserve_refuse_state (call, reservation);
    return false;
}

static bool refuse_no_stay (struct service_call *call)
{
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_STAY",
        "the reservation has no such stay in a named room or table of yours; check its assignments", "stay");
    return false;
}

static void answer (struct service_call *call, const struct id *reservation, size_t moved)
{
    struct units_assign_reply reply = {.reservation = *reservation, .moved = moved};
    reply.assignments_count = reserve_units_assignments (call, reservation, false, &reply.assignments);
    service_reply_ok (call, &units_assign_reply_type, &reply);
}

/* ---- Assign */

struct assignment {
    struct reservation reservation;
    size_t index;           /* of the stay */
    struct offer_head sold; /* the stay's offer */
    struct offer_head head; /* the units' offer */
    struct units_set units;
    struct joined_tables named; /* these units, and tables of other offers */
};

static bool choose_stay (struct service_call *call, const struct unit_booking *booking, struct assignment *assignment)
{
    const struct units_assign_request *request = call->request;
    struct offer_head head;
    size_t found = 0;
    for (size_t i = 0; i < booking->stays_count; i++) {
        if ((request->has_stay && request->stay != i + 1) || booking->stays[i].companion ||
            !is_own (call, &booking->stays[i], &head))
            continue;
        assignment->index = i;
        assignment->sold = head;
        found++;
    }
    if (found == 0)
        return refuse_no_stay (call);
    if (found > 1)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "SEVERAL_STAYS",
            "the reservation has several rooms or tables; say which stay is meant", "stay");
    else if (booking->stays[assignment->index].left)
        reserve_refuse_stage (call, &assignment->reservation, RESERVE_STAGE_COMPLETED);
    return !call->answered;
}

static bool refuse_units (struct service_call *call, const char *message)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT", message, "units");
    return false;
}

/* With tables of several offers, the stay is in the offer that was sold, or else in the one with the largest tables. It has
 * companions in the others. */
static bool choose_units (struct service_call *call, struct assignment *assignment)
{
    const struct units_assign_request *request = call->request;
    const struct joined_tables *named = &assignment->named;
    if (!unit_calls_find_set (
            call, &assignment->sold.provider, request->units, request->units_count, "units", &assignment->named) ||
        !unit_calls_can_join (call, named, "units"))
        return false;
    for (size_t i = 0; i < named->tables_count; i++) {
        struct offer_head head;
        if (!hold_open_offer (call, &named->tables[i].offer, &head))
            return false;
        if (i == 0 || id_equal (&head.offer, &assignment->sold.offer) ||
            (!id_equal (&assignment->head.offer, &assignment->sold.offer) && head.people > assignment->head.people))
            assignment->head = head;
    }
    assignment->units = units_part_of (named, &assignment->head.offer);
    if (assignment->head.bucket_kind != assignment->sold.bucket_kind ||
        calendar_bucket_s (&assignment->head) != calendar_bucket_s (&assignment->sold) ||
        calendar_phase_s (&assignment->head) != calendar_phase_s (&assignment->sold))
        return refuse_units (call, "this unit is sold by other periods than the stay; choose one of a similar offer");
    return true;
}

/* The bucket from which a stay changes its units. The time that the guest has already spent stays where it was. */
static uint64_t moves_from (struct units_change *change, const struct unit_stay *stay)
{
    const struct unit_place *place = units_place_of (stay);
    struct units_board *board = units_board_of (change, &place->offer);
    uint64_t begin = place->since > stay->begin ? place->since : stay->begin;
    if (!stay->arrived)
        return begin;
    units_board_time (board);
    return board->now > begin && board->now < stay->end ? board->now : begin;
}

/* Whether the stay may go to another unit of this offer. False after refusing. */
static bool check_move (struct units_change *change, const struct unit_stay *stay, const struct id *offer)
{
    struct units_board *board = units_board_of (change, offer);
    const struct offer_head *head = &board->head;
    units_board_time (board);
    if (!id_equal (offer, &stay->offer) && !units_are_tables (head) && head->people > 0 && stay->people > head->people)
        service_refuse (change->call, STATUS_FAILED_PRECONDITION, "TOO_SMALL",
            "the unit's offer is for fewer people than the stay has; choose a unit of a larger type",
            &(struct refusal){.has_offer = true, .offer = *offer, .has_limit = true, .limit = head->people});
    else if (stay->arrived && head->bucket_kind == BUCKET_KIND_NIGHT && stay->end <= board->now &&
             units_place_of (stay)->numbers_count > 0)
        service_refuse_field (change->call, STATUS_FAILED_PRECONDITION, "PAST",
            "the guest has no night left to spend in another room; extend the stay first", "reservation");
    return !change->call->answered;
}

/* False after refusing. */
static bool move_stay (struct units_change *change, struct units_edit *edit, struct unit_stay *stay,
    const struct id *offer, const struct units_set *units)
{
    struct service_call *call = change->call;
    struct units_occupant present = units_occupant_of (&edit->reservation, stay, stay->places_count - 1);
    uint64_t from = moves_from (change, stay);
    bool same_offer = id_equal (offer, &units_place_of (stay)->offer);
    bool unchanged = same_offer && units_set_equal (units, &present.units);
    if (!unchanged && !check_move (change, stay, offer))
        return false;
    if (from > present.begin && !unchanged) {
        if (stay->places_count == UNIT_STAY_PLACES_COUNT_MAX) {
            struct refusal refusal = {.has_limit = true, .limit = UNIT_STAY_PLACES_COUNT_MAX};
            service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_UNITS",
                "a guest can change units at most five times during a stay; book the rest as a new stay", &refusal);
            return false;
        }
        stay->places[stay->places_count++] = (struct unit_place){.since = from};
    }
    units_place_of (stay)->offer = *offer;
    units_place_set (call, units_place_of (stay), units);
    edit->chosen = edit->chosen != NULL ? edit->chosen : units_place_of (stay);
    return true;
}

/* Only confirmed stock moves between offers. */
static bool check_upgrade (struct service_call *call, const struct reservation *reservation,
    const struct unit_stay *stay, const struct id *offer)
{
    if (id_equal (offer, &stay->offer) || reservation->state == RESERVE_STATE_CONFIRMED)
        return true;
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_CONFIRMED",
        "only a confirmed booking can be upgraded; confirm it first", "reservation");
    return false;
}

/* Gives the stay's present units to whoever has the chosen ones. False after refusing. */
static bool add_swap (struct units_change *change, const struct assignment *assignment)
{
    struct service_call *call = change->call;
    struct units_edit *edit = &change->edits[0];
    const struct unit_stay *stay = &edit->before.stays[assignment->index];
    struct units_occupant own = units_occupant_of (&edit->reservation, stay, stay->places_count - 1), other;
    struct reservation reservation;
    struct unit_booking booking;
    if (!units_occupant_next (
            call, &assignment->head.offer, assignment->units.numbers[0], moves_from (change, stay), &other) ||
        other.begin >= own.end || (other.flags & UNITS_FLAG_BLOCK) != 0 || own.units.count == 0 || stay->has_group)
        return true; /* there is nothing to exchange */
    if (!reserve_parts_decided (call, &other.reservation))
        return false;
    if (!reserve_load (call, &other.reservation, &reservation)) {
        service_damage (call);
        return false;
    }
    if (!id_equal (&other.reservation, &edit->reservation)) {
        units_booking_load (call, &other.reservation, &booking);
        edit = units_change_edit (change, &other.reservation, &booking);
    }
    for (size_t i = 0; i < edit->before.stays_count; i++) {
        const struct unit_stay *theirs = &edit->before.stays[i];
        struct units_occupant latest = units_occupant_of (&other.reservation, theirs, theirs->places_count - 1);
        if (theirs != stay && !theirs->left && !theirs->has_group && latest.end == other.end &&
            units_set_equal (&latest.units, &other.units) &&
            id_equal (&units_place_of (theirs)->offer, &assignment->head.offer))
            return check_upgrade (call, &reservation, theirs, &units_place_of (stay)->offer) &&
                   move_stay (change, edit, &edit->after.stays[i], &units_place_of (stay)->offer, &own.units);
    }
    return true;
}

static bool check_change (struct units_change *change)
{
    struct service_call *call = change->call;
    struct counter_plan *plan = counter_plan_new (call, &(struct id){{0}});
    struct counter_shortage shortage;
    units_change_plan_upgrades (change, plan);
    if (change->boards_count > OFFERS_MAX) {
        struct refusal refusal = {.has_limit = true, .limit = OFFERS_MAX};
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_UNITS",
            "the reservation has been upgraded to too many different offers; choose a unit of one of those", &refusal);
    } else if (load_plan_stock (plan, &shortage) != COUNTER_FITS && !PLANTED (UNCHECKED_ASSIGN)) {
        load_refuse (call, &shortage, NULL);
    } else if (!units_change_solve (change) && !call->damaged) {
        unit_calls_refuse_taken (call, &change->problem,
            "the unit is blocked then, or has a stay that is locked, has begun, or fits in no other unit; choose "
            "another unit, or swap the two stays");
    } else if (!call->damaged && !units_settle (change, false)) {
        units_refuse (call, &change->problem);
    }
    return !call->answered && !call->damaged;
}

void units_assign_apply (struct service_call *call)
{
    const struct units_assign_request *request = call->request;
    struct assignment assignment = {0};
    struct unit_booking booking;
    if (!open_reservation (call, &request->reservation, &assignment.reservation) ||
        !reserve_has_version (call, &assignment.reservation, request->has_version, request->version))
        return;
    units_booking_load (call, &request->reservation, &booking);
    if (!choose_stay (call, &booking, &assignment) || !choose_units (call, &assignment))
        return;
    units_booking_load (
        call, &request->reservation, &booking); /* expired holds may have let the waiting list move it */
    if (assignment.index >= booking.stays_count || booking.stays[assignment.index].companion) {
        (void) refuse_no_stay (call);
        return;
    }
    struct units_change *change = units_change_new (call);
    struct units_edit *edit = units_change_edit (change, &request->reservation, &booking);
    struct unit_stay *stay = &edit->after.stays[assignment.index];
    uint64_t begin = stay->begin, end = stay->end, from = moves_from (change, stay);
    stay->locked = !request->has_lock || request->lock;
    if (!check_upgrade (call, &assignment.reservation, stay, &assignment.head.offer) ||
        !move_stay (change, edit, stay, &assignment.head.offer, &assignment.units) ||
        (request->swap && !add_swap (change, &assignment)))
        return;
    units_join_set (change, edit, assignment.index, &assignment.named, from);
    if (!check_change (change))
        return;
    units_make_left_dirty (change);
    units_moves_log (change);
    size_t swapped = change->edits_count - 1,
           moved = inventory_move (call, &(struct inventory_change){.arrangement = change});
    unit_calls_publish (call, &assignment.head.offer, begin, end);
    answer (call, &request->reservation, swapped + moved);
}

/* ---- Lock */

void units_lock_apply (struct service_call *call)
{
    const struct units_lock_request *request = call->request;
    struct reservation reservation;
    struct unit_booking booking;
    struct offer_head head;
    uint64_t chosen[(UNIT_BOOKING_STAYS_COUNT_MAX + 63) / 64] = {0};
    size_t found = 0;
    if (!open_reservation (call, &request->reservation, &reservation))
        return;
    units_booking_load (call, &request->reservation, &booking);
    struct units_change *change = units_change_new (call);
    struct units_edit *edit = units_change_edit (change, &request->reservation, &booking);
    for (size_t i = 0; i < booking.stays_count; i++) {
        struct unit_stay *stay = &edit->after.stays[i];
        if ((request->has_stay && request->stay != i + 1) || stay->companion || !is_own (call, stay, &head) ||
            (!request->unlock && units_place_of (stay)->numbers_count == 0))
            continue;
        stay->locked = !request->unlock;
        chosen[i / 64] |= UINT64_C (1) << i % 64;
        found++;
        /* Without the lock, a search may succeed for stays on other dates too. */
        struct units_board *board = units_board_of (change, &units_place_of (stay)->offer);
        units_board_time (board);
        units_board_note_room (board, board->past_before, UINT64_MAX);
    }
    if (found == 0) {
        (void) refuse_no_stay (call);
        return;
    }
    (void) units_change_solve (change); /* every stay is put back where it was */
    size_t moved = inventory_move (call, &(struct inventory_change){.arrangement = change});
    for (size_t i = 0; i < booking.stays_count; i++)
        if ((chosen[i / 64] >> i % 64 & 1) != 0)
            unit_calls_publish (
                call, &units_place_of (&booking.stays[i])->offer, booking.stays[i].begin, booking.stays[i].end);
    answer (call, &request->reservation, moved);
}
