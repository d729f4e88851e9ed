/* What follows once every stay of an edit has its units: a guest who moves in gets a room that is ready, a party that has
 * shrunk gets a unit of its size, and the rooms that guests leave become dirty. */
#include "node/services/inventory/units/units_board.h"

#include "node/services/base/rights.h"
#include "node/services/inventory/units/resource.h"

#define SEARCHES_MAX 32 /* rooms of one condition that are tried for one guest by moving other stays */

/* The best comes first. */
enum condition { CLEAN, DIRTY, OCCUPIED };

static void note_problem (const struct units_stay *stay, enum units_verdict verdict)
{
    struct units_change *change = stay->board->change;
    if (change->problem.verdict == UNITS_FITS)
        change->problem = (struct units_problem){.verdict = verdict,
            .offer = stay->board->head.offer,
            .bucket = stay->now.begin,
            .unit = stay->now.units.numbers[0]};
}

/* Moves the stay into `required`, or with NULL into one of its candidates. If that fails, nothing changes. */
static bool try_move (struct units_stay *stay, const struct units_set *required)
{
    struct units_set present = stay->now.units;
    uint64_t bucket;
    units_board_lift (stay);
    if (!units_search (stay, required, &bucket)) {
        units_board_put (stay, &present);
        return false;
    }
    units_board_note_room (stay->board, stay->now.begin, stay->now.end);
    return true;
}

static struct units_candidates *candidates_of (const struct units_stay *stay)
{
    return units_candidates_of (stay->board, stay->now.people, (stay->now.flags & UNITS_FLAG_WALK_IN) != 0);
}

/* ---- moving in */

static enum condition condition_left (struct units_board *board, const struct id *besides, uint32_t unit)
{
    struct units_last_guest last = units_last_guest (board->change->call, &board->head.offer, unit, board->now);
    board->change->steps += last.steps;
    if (resource_guests_find (board->resources, unit, board->now, besides) != NULL ||
        units_has_early_guest (board->change->call, &board->head.offer, unit, board->now, besides))
        return OCCUPIED;
    if (!last.is_due || id_equal (&last.stay.reservation, besides))
        return CLEAN;
    return !last.goes_on ? OCCUPIED : last.stay.end < board->now ? CLEAN : DIRTY;
}

/* Whether tonight's guest, of another reservation, has checked in to the room. */
static bool is_taken_tonight (const struct units_stay *stay, uint32_t unit)
{
    struct units_board *board = stay->board;
    struct service_call *call = board->change->call;
    size_t mark = call->arena->used;
    struct units_occupant next;
    struct unit_booking booking = {0};
    bool taken = false;
    if (units_occupant_next (call, &board->head.offer, unit, board->now, &next) && next.begin <= board->now &&
        (next.flags & UNITS_FLAG_ARRIVED) != 0 && !id_equal (&next.reservation, &stay->now.reservation))
        units_booking_load (call, &next.reservation, &booking);
    board->change->steps += booking.stays_count;
    for (size_t i = 0; i < booking.stays_count; i++)
        taken = taken || (!booking.stays[i].left && units_stay_is_in (&booking.stays[i], &board->head.offer, unit));
    call->arena->used = mark;
    return taken;
}

static enum condition condition_of (const struct units_stay *stay, uint32_t unit)
{
    struct units_board *board = stay->board;
    struct service_call *call = board->change->call;
    size_t mark = call->arena->used;

    struct unit record;
    board->change->steps++;
    if (stay->now.end == board->now) /* a guest who is due out needs no clean room */
        return is_taken_tonight (stay, unit) || condition_left (board, &stay->now.reservation, unit) == OCCUPIED ||
                       resource_guests_find (board->resources, unit, board->now, &stay->now.reservation) != NULL
                   ? OCCUPIED
                   : CLEAN;
    enum condition condition = condition_left (board, &stay->now.reservation, unit);
    if (condition == CLEAN && units_load (call, &board->head.offer, unit, &record) && record.dirty)
        condition = DIRTY;
    call->arena->used = mark;
    return condition;
}

/* Whether the guests have not checked out, and have no room for tonight. */
static bool is_due_out (const struct unit_booking *booking, uint64_t now)
{
    for (size_t i = 0; i < booking->stays_count; i++)
        if (booking->stays[i].left || (booking->stays[i].begin <= now && booking->stays[i].end > now))
            return false;
    return true;
}

/* Whether the edit gives a guest the key to this room today. A stay that ended before today is only recorded. */
static bool moves_in (const struct units_edit *edit, struct units_stay *stay)
{
    struct units_board *board = stay->board;
    if ((stay->now.flags & UNITS_FLAG_ARRIVED) == 0 || board->head.bucket_kind != BUCKET_KIND_NIGHT ||
        stay->now.units.count != 1)
        return false;
    units_board_time (board);
    bool had_arrived = false;
    for (size_t i = 0; i < edit->before.stays_count; i++) {
        const struct unit_stay *old = &edit->before.stays[i];
        if (old->arrived && units_stay_is_in (old, &board->head.offer, stay->now.units.numbers[0]))
            return false;
        had_arrived = had_arrived || old->arrived;
    }
    if (stay->now.end == board->now)
        return !had_arrived && is_due_out (&edit->after, board->now);
    return stay->now.begin <= board->now && stay->now.end > board->now;
}

static bool is_exhausted (const struct units_change *change)
{
    return change->steps >= UNITS_CHANGE_STEPS_MAX || change->bytes >= UNITS_CHANGE_BYTES_MAX || change->call->damaged;
}

/* Tries either the rooms that are free for the whole stay, or those that other stays would have to give up. */
static bool move_to_room (struct units_stay *stay, enum condition wanted, bool any_size, bool displacing)
{
    struct units_board *board = stay->board;
    const struct units_candidates *candidates = candidates_of (stay);
    const struct units_spec *specs = board->layout.specs;
    size_t searches = 0;
    for (size_t i = 0; i < candidates->count && searches < SEARCHES_MAX && !is_exhausted (board->change); i++) {
        struct units_set room = candidates->list[i].units;
        uint32_t unit = room.numbers[0];
        if (room.count != 1 ||
            (!any_size && specs[unit].most_people != specs[stay->now.units.numbers[0]].most_people) ||
            units_board_is_free (board, unit, stay->now.begin, stay->now.end) == displacing ||
            condition_of (stay, unit) != wanted)
            continue;
        struct units_stay *other = units_board_first (board, unit, stay->now.begin, stay->now.end);
        if (other != NULL && units_is_fixed (other))
            continue;
        if (try_move (stay, &room))
            return true;
        searches++;
    }
    return false;
}

static bool was_in_house (const struct units_edit *edit)
{
    for (size_t i = 0; i < edit->before.stays_count; i++)
        if (edit->before.stays[i].arrived)
            return true;
    return false;
}

/* A room of another size is given only in place of an occupied one: a larger party may need it later. A guest who is
 * checked in a day late may be in the room already, and so changes it only if somebody else is. */
static void move_in (const struct units_edit *edit, struct units_stay *stay, bool may_move)
{
    enum condition present = condition_of (stay, stay->now.units.numbers[0]);
    if (present == DIRTY && stay->now.begin < stay->board->now && !was_in_house (edit))
        return;
    for (enum condition wanted = CLEAN; may_move && wanted < present; wanted++)
        if (move_to_room (stay, wanted, present == OCCUPIED, false) ||
            move_to_room (stay, wanted, present == OCCUPIED, true))
            return;
    if (present == OCCUPIED)
        note_problem (stay, UNITS_OCCUPIED);
}

/* ---- sitting down */

/* Whether the edit checks a party in to a table or court. */
static bool sits_down (const struct units_edit *edit, struct units_stay *stay)
{
    if ((stay->now.flags & UNITS_FLAG_ARRIVED) == 0 || !zone_on_clock (calendar_bucket_s (&stay->board->head)))
        return false;
    for (size_t i = 0; i < edit->before.stays_count; i++)
        if (edit->before.stays[i].arrived && edit->before.stays[i].begin < stay->now.end &&
            stay->now.begin < edit->before.stays[i].end)
            return false;
    return stay->now.end > units_seating_hours (stay->board->change->call, &stay->board->head).begin;
}

static bool are_vacant (const struct units_stay *stay, const struct units_set *units)
{
    stay->board->change->steps += units->count;
    return units_overstayer (stay->board->change->call, &stay->board->head, units, &stay->now.reservation) == NULL;
}

/* Many hosts check nobody out, so a party that has not left refuses nothing. */
static void sit_at_vacant (struct units_stay *stay)
{
    const struct units_candidates *candidates = candidates_of (stay);
    if (are_vacant (stay, &stay->now.units))
        return;
    for (size_t i = 0, searches = 0;
         i < candidates->count && searches < SEARCHES_MAX && !is_exhausted (stay->board->change); i++) {
        const struct units_set units = candidates->list[i].units;
        const struct units_stay *other =
            units_board_first (stay->board, units.numbers[0], stay->now.begin, stay->now.end);
        if ((other != NULL && other != stay && (other->now.flags & ~UNITS_FLAG_WALK_IN) != 0) ||
            !are_vacant (stay, &units))
            continue;
        if (try_move (stay, &units))
            return;
        searches++;
    }
}

/* ---- undoing a check-out */

/* Whether a guest of another reservation is checked in to the room. */
static bool has_other_guest (struct units_board *board, const struct id *reservation, uint32_t unit)
{
    struct service_call *call = board->change->call;
    size_t mark = call->arena->used;
    struct units_occupant other;
    bool found = condition_left (board, reservation, unit) == OCCUPIED;
    if (units_occupant_next (call, &board->head.offer, unit, board->now, &other) && other.begin <= board->now &&
        (other.flags & UNITS_FLAG_ARRIVED) != 0 && !id_equal (&other.reservation, reservation)) {
        struct unit_booking booking;
        units_booking_load (call, &other.reservation, &booking);
        for (size_t i = 0; i < booking.stays_count; i++)
            found = found || (!booking.stays[i].left && units_stay_is_in (&booking.stays[i], &board->head.offer, unit));
    }
    call->arena->used = mark;
    return found;
}

/* Whether the guests of this stay are back in its room. They are not if the reservation
 * went on in other rooms of the provider. */
static bool returns (struct units_change *change, const struct units_edit *edit, const struct unit_stay *stay)
{
    const struct unit_place *place = units_place_of (stay);
    bool had_left = false;
    for (size_t i = 0; stay->arrived && !stay->left && place->numbers_count == 1 && i < edit->before.stays_count; i++)
        had_left = had_left || (edit->before.stays[i].left &&
                                   units_stay_is_in (&edit->before.stays[i], &place->offer, place->numbers[0]));
    struct units_board *board = had_left ? units_board_of (change, &place->offer) : NULL;
    if (board == NULL || board->head.bucket_kind != BUCKET_KIND_NIGHT)
        return false;
    units_board_time (board);
    if (stay->end > board->now)
        return stay->begin <= board->now;
    for (size_t i = 0; i < edit->after.stays_count; i++) {
        struct offer_head head;
        if (edit->after.stays[i].end > stay->end &&
            offer_head_load (change->call, &edit->after.stays[i].offer, &head) &&
            head.bucket_kind == BUCKET_KIND_NIGHT && id_equal (&head.provider, &board->head.provider))
            return false;
    }
    return true;
}

static void check_returns (struct units_change *change, const struct units_edit *edit)
{
    for (size_t i = 0; i < edit->after.stays_count && change->problem.verdict == UNITS_FITS; i++) {
        const struct unit_stay *stay = &edit->after.stays[i];
        const struct unit_place *place = units_place_of (stay);
        if (returns (change, edit, stay) &&
            has_other_guest (units_board_of (change, &place->offer), &edit->reservation, (uint32_t) place->numbers[0]))
            change->problem = (struct units_problem){.verdict = UNITS_REOCCUPIED,
                .offer = place->offer,
                .bucket = stay->begin,
                .unit = (uint32_t) place->numbers[0]};
    }
}

/* ---- a smaller party */

static bool has_shrunk (const struct units_edit *edit, const struct units_stay *stay)
{
    for (size_t i = 0; i < edit->before.stays_count; i++) {
        const struct unit_stay *old = &edit->before.stays[i];
        if (old->people > stay->now.people && old->begin < stay->now.end && stay->now.begin < old->end &&
            units_stay_is_in (old, &stay->board->head.offer, stay->now.units.numbers[0]))
            return true;
    }
    return false;
}

/* Where no unit of its size is free, only the desk may leave the party where it is. One that has begun stays. */
static void fit_smaller_party (struct units_stay *stay)
{
    const struct units_candidates *candidates = candidates_of (stay);
    units_board_time (stay->board);
    if (stay->now.begin >= stay->board->past_before && !units_candidates_have (candidates, &stay->now.units) &&
        !try_move (stay, NULL) && !rights_may (stay->board->change->call, &stay->board->head.provider, RIGHT_BOOKINGS))
        note_problem (stay, candidates->count > 0 ? UNITS_NONE_FREE : UNITS_NONE_FITS);
}

bool units_settle (struct units_change *change, bool may_move)
{
    for (struct units_board *board = change->boards; board != NULL; board = board->next)
        for (struct units_stay *stay = board->stays; stay != NULL; stay = stay->next) {
            if (stay->place == NULL || stay->now.units.count == 0)
                continue;
            const struct units_edit *edit = &change->edits[0];
            if (!id_equal (&edit->reservation, &stay->now.reservation))
                edit++;
            if (moves_in (edit, stay) && !PLANTED (UNCHECKED_CHECK_IN))
                move_in (edit, stay, may_move && !stay->pinned && (stay->now.flags & UNITS_FLAG_FIXED) == 0);
            else if (may_move && !stay->pinned && (stay->now.flags & UNITS_FLAG_FIXED) == 0 && sits_down (edit, stay))
                sit_at_vacant (stay);
            else if (may_move && has_shrunk (edit, stay) && !units_is_fixed (stay))
                fit_smaller_party (stay);
        }
    check_returns (change, &change->edits[0]);
    return change->problem.verdict == UNITS_FITS && !change->call->damaged;
}

/* ---- moving out */

static bool keeps_room (const struct units_edit *edit, const struct unit_stay *old, uint64_t now)
{
    const struct unit_place *place = units_place_of (old);
    for (size_t i = 0; i < edit->after.stays_count; i++) {
        const struct unit_stay *stay = &edit->after.stays[i];
        if (!stay->left && stay->begin <= now && (stay->end > now || stay->end >= old->end) &&
            units_stay_is_in (stay, &place->offer, place->numbers[0]))
            return true;
    }
    return false;
}

/* A check-out can come long after the guest has left one of the reservation's rooms. */
static bool has_next_guest (struct units_board *board, const struct unit_stay *old, uint32_t unit)
{
    struct units_occupant next;
    return board->knows_time && old->end <= board->now &&
           units_occupant_next (board->change->call, &board->head.offer, unit, board->now, &next) &&
           next.begin <= board->now && (next.flags & UNITS_FLAG_ARRIVED) != 0;
}

static void leave_room (struct units_change *change, const struct units_edit *edit, const struct unit_stay *old)
{
    const struct unit_place *place = units_place_of (old);
    struct units_board *board = units_board_of (change, &place->offer);
    if (board->head.kind != OFFER_KIND_ROOM && board->head.bucket_kind != BUCKET_KIND_NIGHT)
        return;
    units_board_time (board);
    uint64_t now = board->knows_time ? board->now : old->begin;
    /* A guest who leaves early has never been in the rooms that were to follow. */
    if (old->begin > now || keeps_room (edit, old, now))
        return;
    for (size_t i = 0; i < place->numbers_count; i++) {
        uint32_t number = (uint32_t) place->numbers[i];
        struct unit unit;
        if (has_next_guest (board, old, number) || !units_load (change->call, &place->offer, number, &unit))
            continue;
        unit.has_dirty = unit.dirty = true;
        units_store (change->call, number, &unit);
    }
}

void units_make_left_dirty (struct units_change *change)
{
    for (const struct units_edit *edit = change->edits; edit < change->edits + change->edits_count; edit++)
        for (size_t i = 0; i < edit->before.stays_count; i++) {
            const struct unit_stay *old = &edit->before.stays[i];
            if (old->arrived && !old->left && units_place_of (old)->numbers_count > 0)
                leave_room (change, edit, old);
        }
}
