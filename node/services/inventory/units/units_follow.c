/* From the items of a reservation to its stays. A stay that the changed items still need keeps its units and its lock. */
#include "node/services/inventory/units/units_board.h"

#include "node/services/base/rights.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/units_join.h"
#include "schemas/runtime/assert.h"

#define UNMATCHED SIZE_MAX

static_assert (2 * UNITS_STAYS_MAX <= UNIT_BOOKING_STAYS_COUNT_MAX, "a prepared move keeps the old and the new stays");

/* ---- the stays that items need */

static bool has_offer (const struct unit_booking *booking, const struct id *offer)
{
    for (size_t i = 0; i < booking->stays_count; i++)
        if (id_equal (&booking->stays[i].offer, offer))
            return true;
    return false;
}

/* Adds one of the item's stays, or extends one that ends where it begins. False when there are too many. */
static bool add_stay (struct unit_booking *needed, uint64_t *booked_ends, const struct units_item *item, uint32_t n)
{
    uint64_t people = item->people / item->quantity + (n < item->people % item->quantity);
    if (people == 0 && item->people > 0) /* 0 would mean that the size is unknown */
        people = 1;
    size_t at = 0;
    while (at < needed->stays_count &&
           (booked_ends[at] != item->begin || !id_equal (&needed->stays[at].offer, &item->offer) ||
               needed->stays[at].left != item->left || (needed->stays[at].end < item->begin && item->taken > 0)))
        at++;
    if (at == UNITS_STAYS_MAX)
        return false;
    struct unit_stay *stay = &needed->stays[at];
    if (at == needed->stays_count) {
        needed->stays_count++;
        *stay = (struct unit_stay){.offer = item->offer,
            .begin = item->begin,
            .end = item->begin,
            .arrived = item->arrived,
            .left = item->left,
            .has_item = true,
            .item = item->number};
    }
    booked_ends[at] = item->end;
    stay->end += item->taken;
    stay->people = people > stay->people ? people : stay->people;
    return true;
}

/* An item that had ended when the offer got its units still counts if a later one may continue its stay. */
static bool all_ended_before_units (
    struct units_change *change, const struct units_item *items, size_t count, const struct id *offer)
{
    uint64_t first = units_first_bucket (change->call, &units_board_of (change, offer)->head);
    for (size_t i = 0; i < count; i++)
        if (id_equal (&items[i].offer, offer) && items[i].end >= first)
            return false;
    return true;
}

/* False when there are too many; *needed then has the first ones. It has room for a prepared move. */
static bool list_needed (struct units_change *change, const struct units_item *items, size_t count,
    const struct unit_booking *stored, struct unit_booking *needed)
{
    uint64_t booked_ends[UNITS_STAYS_MAX];
    uint32_t done = 0;
    *needed = (struct unit_booking){
        .stays = service_alloc (change->call, UNIT_BOOKING_STAYS_COUNT_MAX * sizeof *needed->stays)};
    for (size_t round = 0; round < count; round++) {
        size_t earliest = count;
        for (size_t i = 0; i < count; i++)
            if ((done >> i & 1) == 0 &&
                (earliest == count || items[i].begin < items[earliest].begin ||
                    (items[i].begin == items[earliest].begin && items[i].number < items[earliest].number)))
                earliest = i;
        done |= UINT32_C (1) << earliest;
        const struct units_item *item = &items[earliest];
        if (all_ended_before_units (change, items, count, &item->offer) && !has_offer (stored, &item->offer))
            continue;
        for (uint32_t n = 0; n < item->quantity; n++)
            if (!add_stay (needed, booked_ends, item, n))
                return false;
    }
    return true;
}

/* ---- which stay is which */

enum likeness { SAME_DATES, SAME_BEGINNING, WITHIN, OVERLAPPING, BOTH_ARRIVED, LIKENESSES };

static bool is_like (const struct unit_stay *stay, const struct unit_stay *old, enum likeness likeness)
{
    if (old->companion || !id_equal (&stay->offer, &old->offer))
        return false;
    switch (likeness) {
    case SAME_DATES:
        return stay->begin == old->begin && stay->end == old->end;
    case SAME_BEGINNING:
        return stay->begin == old->begin;
    case WITHIN:
        return stay->begin >= old->begin && stay->end <= old->end;
    case OVERLAPPING:
        return stay->begin < old->end && old->begin < stay->end;
    case BOTH_ARRIVED:
        return stay->arrived && old->arrived;
    case LIKENESSES:
        break;
    }
    return false;
}

/* Which of several equally like stays to keep. */
static unsigned preference (const struct unit_stay *stay, const struct unit_stay *old)
{
    bool has_unit = old->places_count > 0 && units_place_of (old)->numbers_count > 0;
    return (stay->arrived == old->arrived && stay->left == old->left ? 16U : 0) + (stay->end <= old->end ? 8U : 0) +
           (stay->people == old->people ? 4U : 0) + (old->locked || units_is_upgraded (old) ? 2U : 0) + has_unit;
}

static void match_like (const struct unit_booking *stays, const struct unit_booking *old, enum likeness likeness,
    bool same_item, size_t *successors, bool *continues)
{
    for (size_t i = 0; i < stays->stays_count; i++) {
        const struct unit_stay *stay = &stays->stays[i];
        size_t best = UNMATCHED;
        for (size_t k = 0; k < old->stays_count && !continues[i]; k++)
            if (successors[k] == UNMATCHED && (!same_item || stay->item == old->stays[k].item) &&
                is_like (stay, &old->stays[k], likeness) &&
                (best == UNMATCHED || preference (stay, &old->stays[k]) > preference (stay, &old->stays[best])))
                best = k;
        if (best == UNMATCHED)
            continue;
        successors[best] = i;
        continues[i] = true;
    }
}

/* Sets successors[k] to the index of the stay that continues old stay k, and continues[i] for each such stay. A stay
 * follows its item. But if nobody has said which rooms are given up, the best ones are kept. */
static void match (const struct unit_booking *stays, const struct unit_booking *old, bool is_chosen, size_t *successors,
    bool *continues)
{
    size_t sold = 0;
    memset (continues, 0, stays->stays_count * sizeof *continues);
    for (size_t k = 0; k < old->stays_count; k++) {
        successors[k] = UNMATCHED;
        sold += !old->stays[k].companion;
    }
    for (enum likeness likeness = SAME_DATES; likeness < LIKENESSES; likeness++)
        if (is_chosen || (likeness == SAME_DATES && stays->stays_count >= sold))
            match_like (stays, old, likeness, true, successors, continues);
    for (enum likeness likeness = SAME_DATES; likeness < LIKENESSES; likeness++)
        match_like (stays, old, likeness, false, successors, continues);
}

/* Until another shard decides, a stay keeps its units for both its old and its new dates. */
static void add_prepared (struct unit_booking *needed, const struct unit_booking *prepared)
{
    size_t successors[UNITS_STAYS_MAX];
    bool continues[UNITS_STAYS_MAX];
    match (prepared, needed, false, successors, continues);
    for (size_t k = 0; k < needed->stays_count; k++) {
        if (successors[k] == UNMATCHED)
            continue;
        struct unit_stay *stay = &needed->stays[k];
        const struct unit_stay *next = &prepared->stays[successors[k]];
        stay->begin = next->begin < stay->begin ? next->begin : stay->begin;
        stay->end = next->end > stay->end ? next->end : stay->end;
        stay->people = next->people > stay->people ? next->people : stay->people;
    }
    for (size_t i = 0; i < prepared->stays_count; i++)
        if (!continues[i])
            needed->stays[needed->stays_count++] = prepared->stays[i];
}

/* ---- the edit */

static void note_problem (struct units_change *change, enum units_verdict verdict, const struct unit_stay *stay)
{
    if (change->problem.verdict == UNITS_FITS)
        change->problem = (struct units_problem){.verdict = verdict, .offer = stay->offer, .bucket = stay->begin};
}

/* Drops the places that the stay no longer reaches. After a check-out they are kept, because it can be undone. */
static void trim_places (struct unit_stay *stay)
{
    while (!stay->left && stay->places_count > 1 && units_place_of (stay)->since >= stay->end)
        stay->places_count--;
    while (stay->places_count > 1 && stay->places[1].since <= stay->begin) {
        stay->places++;
        stay->places_count--;
        stay->places[0].since = 0;
    }
}

static bool has_removed_unit (const struct units_board *board, const struct unit_place *place)
{
    for (size_t i = 0; i < place->numbers_count; i++)
        if (place->numbers[i] >= board->layout.count || board->layout.specs[place->numbers[i]].removed)
            return true;
    return false;
}

/* Only the desk can put another bed into a room that the stay must keep, and nobody can exceed the `people` of the offer
 * that it was upgraded to. Tables have their own rule in units_join_continue. */
static bool has_outgrown (struct units_board *board, const struct unit_stay *stay)
{
    const struct unit_place *place = units_place_of (stay);
    if (units_are_tables (&board->head))
        return false;
    if (!id_equal (&place->offer, &stay->offer) && board->head.people > 0 && stay->people > board->head.people)
        return true;
    if ((!stay->locked && !stay->arrived) || place->numbers_count != 1 || place->numbers[0] >= board->layout.count)
        return false;
    uint64_t most = board->layout.specs[place->numbers[0]].most_people;
    return most > 0 && stay->people > most && !rights_may (board->change->call, &board->head.provider, RIGHT_BOOKINGS);
}

/* A customer's smaller party chooses again instead of keeping tables of several offers. A part cannot: it shrinks only
 * after the other shards have decided, when nothing can be refused any more. */
static void release_joined_tables (
    struct units_change *change, const struct units_demand *demand, struct unit_stay *stay)
{
    struct unit_place *place = units_place_of (stay);
    if (!stay->has_group || stay->locked || stay->arrived || demand->is_part ||
        rights_may (change->call, &units_board_of (change, &place->offer)->head.provider, RIGHT_BOOKINGS))
        return;
    place->numbers_count = 0;
    stay->has_group = false;
    stay->group = 0;
}

/* Gives `stay`, a copy of the stored one, the dates, party and stage that are needed now. */
static void continue_stay (struct units_change *change, const struct units_demand *demand, struct unit_stay *stay,
    const struct unit_stay *needed)
{
    bool longer = needed->begin < stay->begin || needed->end > stay->end, larger = needed->people > stay->people;
    if (needed->people < stay->people)
        release_joined_tables (change, demand, stay);
    stay->begin = needed->begin;
    stay->end = needed->end;
    stay->people = needed->people;
    stay->arrived = needed->arrived;
    stay->left = needed->left;
    stay->has_item = stay->has_item || change->call->index != 0; /* the recount accepts an older stay without it */
    stay->item = stay->has_item ? needed->item : 0;
    trim_places (stay);
    if (!longer && !larger)
        return;
    struct unit_place *place = units_place_of (stay);
    struct units_board *board = units_board_of (change, &place->offer);
    struct units_set units = units_occupant_of (&(struct id){{0}}, stay, stay->places_count - 1).units;
    bool fixed = stay->locked || stay->arrived;
    place->overbooked = false;
    if (larger && has_outgrown (board, stay))
        note_problem (change, UNITS_OUTGROWN, stay);
    if (longer && has_removed_unit (board, place) && fixed)
        note_problem (change, UNITS_FIXED_IS_USED, stay);
    if ((longer && has_removed_unit (board, place)) ||
        (larger && !fixed &&
            !units_candidates_have (units_candidates_of (board, (uint32_t) stay->people, stay->walk_in), &units)))
        place->numbers_count = 0;
    if (longer && units_is_upgraded (stay) && !rights_may (change->call, &board->head.provider, RIGHT_BOOKINGS))
        note_problem (change, UNITS_UPGRADED, stay);
}

static bool uses_unit (const struct unit_booking *booking, const struct unit_stay *stay, const struct unit_place *place)
{
    for (size_t i = 0; i < booking->stays_count; i++) {
        const struct unit_stay *other = &booking->stays[i];
        const struct unit_place *theirs = units_place_of (other);
        if (other->begin < stay->end && stay->begin < other->end && id_equal (&theirs->offer, &place->offer) &&
            theirs->numbers_count > 0 && theirs->numbers[0] == place->numbers[0])
            return true;
    }
    return false;
}

/* A guest in the house stays in their unit when the desk rewrites the items, say to charge for an upgrade. */
static void inherit_unit (const struct units_edit *edit, struct unit_stay *stay)
{
    for (size_t k = 0; stay->arrived && k < edit->before.stays_count; k++) {
        const struct unit_stay *old = &edit->before.stays[k];
        const struct unit_place *place = units_place_of (old);
        if (old->begin < stay->end && stay->begin < old->end && stay->begin >= place->since &&
            id_equal (&place->offer, &stay->offer) && place->numbers_count > 0 &&
            !uses_unit (&edit->after, stay, place)) {
            stay->places->numbers = place->numbers;
            stay->places->numbers_count = place->numbers_count;
            return;
        }
    }
}

static void begin_stay (
    struct units_change *change, struct units_edit *edit, const struct units_demand *demand, struct unit_stay stay)
{
    struct units_board *board = units_board_of (change, &stay.offer);
    if (stay.begin == stay.end || stay.end < units_first_bucket (change->call, &board->head))
        return;
    stay.walk_in = demand->is_direct && units_is_walk_in (board, stay.begin);
    stay.places = service_zero (change->call, sizeof *stay.places);
    stay.places->offer = stay.offer;
    stay.places_count = 1;
    inherit_unit (edit, &stay);
    edit->after.stays[edit->after.stays_count++] = stay;
}

/* The counters hold the old and the new items of a prepared move, but not an upgrade for each. */
static void check_prepared_upgrades (
    struct units_change *change, const struct unit_booking *stored, const struct unit_booking *prepared)
{
    for (size_t k = 0; k < stored->stays_count; k++) {
        size_t i = 0;
        while (i < prepared->stays_count && !is_like (&prepared->stays[i], &stored->stays[k], SAME_DATES))
            i++;
        if (i == prepared->stays_count && units_is_upgraded (&stored->stays[k]))
            note_problem (change, UNITS_UPGRADED, &stored->stays[k]);
    }
}

/* The stay is locked to the unit that the caller has chosen. */
static void take_choice (struct units_change *change, struct unit_stay *stay)
{
    const struct units_set *choice = &change->demand->choice;
    if (!units_candidates_have (
            units_candidates_of (units_board_of (change, &stay->offer), (uint32_t) stay->people, stay->walk_in),
            choice))
        note_problem (change, UNITS_CHOICE_TAKEN, stay);
    stay->locked = true;
    stay->places_count = 1;
    stay->places->offer = stay->offer;
    units_place_set (change->call, stay->places, choice);
}

/* Returns a change with one edit. Stays that continue keep their order, and so their numbers. */
struct units_change *units_edit_for (struct service_call *call, const struct units_demand *demand)
{
    struct units_change *change = units_change_new (call);
    struct unit_booking stored = {0}, needed, prepared = {0};
    size_t successors[UNIT_BOOKING_STAYS_COUNT_MAX];
    bool continues[UNIT_BOOKING_STAYS_COUNT_MAX];
    change->demand = demand;
    change->is_adoption = demand->is_adopted;
    change->is_counted = demand->is_counted;
    if (!demand->is_new)
        units_booking_load (call, &demand->reservation, &stored);
    bool complete = list_needed (change, demand->items, demand->count, &stored, &needed);
    if (demand->is_prepared) {
        complete = list_needed (change, demand->prepared, demand->prepared_count, &stored, &prepared) && complete;
        check_prepared_upgrades (change, &stored, &prepared);
        add_prepared (&needed, &prepared);
    }
    if (!complete)
        change->problem = (struct units_problem){.verdict = UNITS_TOO_MANY};
    match (&needed, &stored, demand->is_chosen, successors, continues);
    struct units_edit *edit = units_change_edit (change, &demand->reservation, &stored);
    struct unit_stay *copies = edit->after.stays;
    edit->after = (struct unit_booking){.stays = service_alloc (call, needed.stays_count * sizeof *copies)};
    for (size_t k = 0; k < stored.stays_count; k++) {
        if (successors[k] == UNMATCHED)
            continue;
        units_join_continue (change, &copies[k], &needed.stays[successors[k]]);
        continue_stay (change, demand, &copies[k], &needed.stays[successors[k]]);
        edit->after.stays[edit->after.stays_count++] = copies[k];
    }
    for (size_t i = 0; i < needed.stays_count; i++)
        if (!continues[i])
            begin_stay (change, edit, demand, needed.stays[i]);
    if (demand->choice.count > 0 && edit->after.stays_count == 1)
        take_choice (change, edit->after.stays);
    units_join_carry (change, edit);
    return change;
}

static bool is_idle (const struct units_change *change)
{
    return units_booking_equal (&change->edits[0].before, &change->edits[0].after);
}

bool units_check (struct service_call *call, const struct units_demand *demand, struct units_problem *problem)
{
    size_t mark = call->arena->used;
    struct units_change *change = units_join_edit_for (call, demand);
    if (change->problem.verdict == UNITS_FITS && !is_idle (change) && units_change_solve (change))
        (void) units_settle (change, true);
    *problem = change->problem;
    if (demand->choice.count > 0 && problem->verdict == UNITS_FIXED_IS_USED)
        problem->verdict = UNITS_CHOICE_TAKEN;
    call->arena->used = mark;
    return problem->verdict == UNITS_FITS && !call->damaged;
}

void units_plan_upgrades (struct service_call *call, struct counter_plan *plan, const struct units_demand *demand)
{
    size_t mark = call->arena->used;
    struct unit_booking stored;
    bool upgraded = false;
    units_booking_load (call, &demand->reservation, &stored);
    for (size_t i = 0; i < stored.stays_count; i++)
        upgraded = upgraded || units_is_upgraded (&stored.stays[i]);
    call->arena->used = mark;
    if (upgraded)
        units_change_plan_upgrades (units_edit_for (call, demand), plan);
}

bool units_are_current (struct service_call *call, const struct units_demand *demand)
{
    size_t mark = call->arena->used;
    bool current = is_idle (units_edit_for (call, demand));
    call->arena->used = mark;
    return current;
}

/* ---- following */

/* Since units_check, the counters have moved. A portal's block may now want what they have released, but comes second. */
void units_follow (struct service_call *call, const struct units_demand *demand)
{
    size_t mark = call->arena->used;
    struct units_change *change = units_join_edit_for (call, demand);
    if (!is_idle (change)) {
        if (!units_change_solve (change) && change->boards != NULL &&
            claims_exist (call, &change->boards->head.provider)) {
            call->arena->used = mark;
            call->ignores_blocks = true;
            change = units_join_edit_for (call, demand);
            (void) units_change_solve (change);
        }
        (void) units_settle (change, true);
        call->ignores_blocks = false;
        units_make_left_dirty (change);
        (void) units_change_commit (change);
    }
    call->arena->used = mark;
}

static void refuse_occupied (struct service_call *call, const struct units_problem *problem)
{
    char name[UNIT_NAME_LEN_MAX + 1] = "";
    struct unit unit;
    if (problem->unit >= UNITS_MAX) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "UNIT_OCCUPIED",
            "another guest in these rooms has not checked out; check that guest out first",
            &(struct refusal){.has_offer = true, .offer = problem->offer});
        return;
    }
    if (!units_load (call, &problem->offer, problem->unit, &unit))
        return;
    memcpy (name, unit.name.data, unit.name.len);
    service_refuse (call, STATUS_FAILED_PRECONDITION, "UNIT_OCCUPIED",
        service_text (call, "another guest in room ", name,
            problem->verdict == UNITS_OCCUPIED
                ? " has not checked out; check that guest out first, or assign another room"
                : " has checked in since; move that guest to another room first, or undo their check-in",
            NULL, NULL, NULL),
        &(struct refusal){.has_offer = true, .offer = problem->offer});
}

void units_refuse (struct service_call *call, const struct units_problem *problem)
{
    struct refusal refusal = {.has_offer = true, .offer = problem->offer};
    struct counter_shortage shortage = {
        .verdict = COUNTER_SOLD_OUT, .offer = problem->offer, .bucket = (uint32_t) problem->bucket};
    switch (problem->verdict) {
    case UNITS_FITS:
        break;
    case UNITS_RESOURCE_TAKEN:
    case UNITS_CHOICE_TAKEN:
    case UNITS_NONE_FREE:
    case UNITS_FIXED_IS_USED:
        if (load_in_doubt (call, &shortage))
            break;
        refusal.has_bucket = true;
        refusal.bucket = problem->bucket;
        refusal.has_field = problem->verdict == UNITS_CHOICE_TAKEN ||
                            (problem->verdict == UNITS_FIXED_IS_USED && call->method != NULL &&
                                call->method->request == &reserve_move_request_type);
        refusal.field = BYTES_LITERAL ("unit"); /* other units may be free */
        service_refuse (call, STATUS_FAILED_PRECONDITION, "SOLD_OUT",
            problem->verdict == UNITS_RESOURCE_TAKEN
                ? "that time is taken, or too close to another booking; choose another time"
            : problem->verdict == UNITS_CHOICE_TAKEN
                ? "the chosen court or room is not available then; choose another one, or another time"
            : problem->verdict == UNITS_NONE_FREE
                ? "no single room or table is free for the whole stay; choose another time, or a shorter stay"
                : "the stay must keep its room or table, which is not free for that time; the provider can unlock it "
                  "or assign another one",
            &refusal);
        break;
    case UNITS_NONE_FITS:
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_SMALL",
            "no room or table of this offer is for a party of that size; choose another offer, or ask the provider",
            &refusal);
        break;
    case UNITS_OUTGROWN:
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_SMALL",
            "the stay must keep its room, which is too small for that party; the provider can assign another one",
            &refusal);
        break;
    case UNITS_OCCUPIED:
    case UNITS_REOCCUPIED:
        refuse_occupied (call, problem);
        break;
    case UNITS_UPGRADED:
        service_refuse (call, STATUS_FAILED_PRECONDITION, "UPGRADED",
            "the provider has upgraded this stay for its present dates; ask the provider to change them", &refusal);
        break;
    case UNITS_TOO_MANY:
        refusal = (struct refusal){
            .has_field = true, .field = BYTES_LITERAL ("items"), .has_limit = true, .limit = UNITS_STAYS_MAX};
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY_UNITS",
            "one reservation can have at most 100 named rooms or tables; make several reservations", &refusal);
        break;
    }
}
