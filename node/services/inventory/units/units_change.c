/* Edits of reservations' stays: putting them on the boards, and writing the result. */
#include "node/services/inventory/units/units_board.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/units/units_join.h"
#include "schemas/runtime/assert.h"

#define OVERBOOKED_SEEN_MAX 4096 /* rows that one change looks at in an offer */
#define OVERBOOKED_TRIED_MAX 256
#define ROOMS_MAX 64 /* offers in which one change makes room */

struct units_edit *units_change_edit (
    struct units_change *change, const struct id *reservation, const struct unit_booking *before)
{
    maitre_assert (change->edits_count < UNITS_EDITS_MAX);
    struct units_edit *edit = &change->edits[change->edits_count++];
    *edit = (struct units_edit){
        .reservation = *reservation, .before = *before, .after = units_booking_copy (change->call, before)};
    return edit;
}

static bool place_equal (const struct unit_place *a, const struct unit_place *b)
{
    bool same = id_equal (&a->offer, &b->offer) && a->since == b->since && a->overbooked == b->overbooked &&
                a->numbers_count == b->numbers_count;
    for (size_t i = 0; same && i < a->numbers_count; i++)
        same = a->numbers[i] == b->numbers[i];
    return same;
}

static bool stay_equal (const struct unit_stay *a, const struct unit_stay *b)
{
    bool same = id_equal (&a->offer, &b->offer) && a->begin == b->begin && a->end == b->end && a->people == b->people &&
                a->arrived == b->arrived && a->left == b->left && a->locked == b->locked && a->walk_in == b->walk_in &&
                a->group == b->group && a->item == b->item && a->companion == b->companion &&
                a->places_count == b->places_count;
    for (size_t i = 0; same && i < a->places_count; i++)
        same = place_equal (&a->places[i], &b->places[i]);
    return same;
}

bool units_booking_equal (const struct unit_booking *a, const struct unit_booking *b)
{
    bool same = a->stays_count == b->stays_count;
    for (size_t i = 0; same && i < a->stays_count; i++)
        same = stay_equal (&a->stays[i], &b->stays[i]);
    return same;
}

/* Goes through the places of a booking that have buckets. It starts zeroed, apart from its first two fields. */
struct walk {
    const struct id *reservation;
    const struct unit_booking *booking;
    size_t stay_index, place_index;
    struct unit_stay *stay;
    struct unit_place *place;
    struct units_occupant occupant;
};

static bool walk_next (struct walk *walk)
{
    for (; walk->stay_index < walk->booking->stays_count; walk->stay_index++, walk->place_index = 0) {
        walk->stay = &walk->booking->stays[walk->stay_index];
        while (walk->place_index < walk->stay->places_count) {
            walk->place = &walk->stay->places[walk->place_index];
            walk->occupant = units_occupant_of (walk->reservation, walk->stay, walk->place_index++);
            if (walk->occupant.begin < walk->occupant.end)
                return true;
        }
    }
    return false;
}

/* ---- solving */

/* An edited stay that is not in its units yet. */
struct waiting {
    struct waiting *next;
    struct units_stay *stay;
    struct units_set required; /* empty: any candidate */
};

static void lift_before (struct units_change *change, const struct units_edit *edit)
{
    for (struct walk walk = {.reservation = &edit->reservation, .booking = &edit->before}; walk_next (&walk);) {
        struct units_board *board = units_board_of (change, &walk.place->offer);
        if (walk.occupant.units.count == 0)
            continue;
        units_board_lift (units_board_add_stored (board, &walk.occupant));
        units_board_note_room (board, walk.occupant.begin, walk.occupant.end);
    }
}

/* Whether the guest may be in these units already, although nobody has recorded a check-in. */
static bool has_begun_in (const struct units_edit *edit, struct units_board *board, const struct units_occupant *stay)
{
    units_board_time (board);
    for (struct walk walk = {.reservation = &edit->reservation, .booking = &edit->before};
         stay->begin < board->past_before && walk_next (&walk);)
        if (walk.occupant.begin < board->past_before && id_equal (&walk.place->offer, &board->head.offer) &&
            units_set_equal (&walk.occupant.units, &stay->units))
            return true;
    return false;
}

/* Puts the stays whose units are free, and appends the others to a list. Returns its new end. */
static struct waiting **put_after (struct units_change *change, const struct units_edit *edit, struct waiting **end)
{
    for (struct walk walk = {.reservation = &edit->reservation, .booking = &edit->after}; walk_next (&walk);) {
        const struct units_occupant *occupant = &walk.occupant;
        struct units_stay *stay = units_board_add (units_board_of (change, &walk.place->offer), occupant);
        stay->place = walk.place;
        stay->pinned = walk.place == edit->chosen;
        if (occupant->units.count > 0 &&
            units_board_are_free (stay->board, &occupant->units, occupant->begin, occupant->end)) {
            units_board_put (stay, &occupant->units);
            continue;
        }
        *end = units_change_alloc (change, sizeof **end);
        (*end)->stay = stay;
        if (occupant->units.count > 0 && (units_is_fixed (stay) || has_begun_in (edit, stay->board, occupant)))
            (*end)->required = occupant->units;
        end = &(*end)->next;
    }
    return end;
}

bool units_change_solve (struct units_change *change)
{
    struct waiting *first = NULL, **end = &first;
    uint64_t bucket;
    for (size_t i = 0; i < change->edits_count; i++)
        lift_before (change, &change->edits[i]);
    for (size_t i = 0; i < change->edits_count; i++)
        end = put_after (change, &change->edits[i], end);
    for (struct waiting *waiting = first; waiting != NULL; waiting = waiting->next)
        if (waiting->required.count > 0)
            (void) units_place (waiting->stay, &waiting->required);
    for (struct waiting *waiting = first; waiting != NULL; waiting = waiting->next)
        if (waiting->required.count == 0 && !waiting->stay->place->overbooked)
            (void) units_place (waiting->stay, NULL);
    for (struct waiting *waiting = first; waiting != NULL; waiting = waiting->next)
        if (waiting->required.count == 0 && waiting->stay->place->overbooked)
            (void) units_search (waiting->stay, NULL, &bucket);
    return resource_kept_fit (change) && load_borrowed_tables_fit (change) && !change->call->damaged;
}

/* ---- upgrades */

/* Moves the stock of the booking's upgraded stays: in the plan, or with NULL in the counters. */
static void move_stock (struct units_change *change, struct counter_plan *plan, const struct id *reservation,
    const struct unit_booking *booking, int sign)
{
    struct service_call *call = change->call;
    for (struct walk walk = {.reservation = reservation, .booking = booking}; walk_next (&walk);) {
        if (id_equal (&walk.place->offer, &walk.stay->offer))
            continue;
        uint64_t first = walk.occupant.begin, count = walk.occupant.end - first;
        for (int side = -1; side <= 1; side += 2) {
            const struct id *offer = side < 0 ? &walk.stay->offer : &walk.place->offer;
            const struct offer_head *head = &units_board_of (change, offer)->head;
            if (plan != NULL) {
                counter_plan_upgrade (plan, head, first, count, side * sign);
                continue;
            }
            counter_add_upgrades (call, head, first, count, side * sign);
            counter_publish (call, head, side * sign > 0, (uint32_t) first, (uint32_t) (first + count - 1));
        }
    }
}

static void move_all_stock (struct units_change *change, struct counter_plan *plan)
{
    for (size_t i = 0; i < change->edits_count; i++) {
        const struct units_edit *edit = &change->edits[i];
        move_stock (change, plan, &edit->reservation, &edit->before, -1);
        move_stock (change, plan, &edit->reservation, &edit->after, 1);
    }
}

void units_change_plan_upgrades (struct units_change *change, struct counter_plan *plan)
{
    move_all_stock (change, plan);
}

/* ---- writing */

static void index_unassigned (
    struct service_call *call, const struct id *reservation, const struct unit_booking *booking, bool present)
{
    for (struct walk walk = {.reservation = reservation, .booking = booking}; walk_next (&walk);) {
        if (walk.occupant.units.count > 0)
            continue;
        struct key key = units_unassigned_key (&walk.place->offer, &walk.occupant);
        if (present)
            service_mark (call, &key);
        else
            service_remove (call, &key);
    }
}

static void store_booking (struct service_call *call, const struct id *reservation, const struct unit_booking *booking)
{
    struct key key = key_entity (TABLE_UNIT_BOOKING, reservation);
    if (booking->stays_count == 0)
        service_remove (call, &key);
    else
        service_store (call, &key, &unit_booking_type, booking);
    index_unassigned (call, reservation, booking, true);
}

/* A stay of a reservation that is not edited, which the search has moved. */
static bool is_bystander (const struct units_stay *stay)
{
    if (stay->place != NULL || (stay->now.flags & UNITS_FLAG_BLOCK) != 0 ||
        units_set_equal (&stay->stored, &stay->now.units))
        return false;
    const struct units_change *change = stay->board->change;
    for (size_t i = 0; i < change->edits_count; i++)
        if (id_equal (&change->edits[i].reservation, &stay->now.reservation))
            return false;
    return true;
}

static struct unit_place *find_place (const struct units_stay *stay, const struct unit_booking *booking)
{
    for (struct walk walk = {.reservation = &stay->now.reservation, .booking = booking}; walk_next (&walk);)
        if (walk.occupant.end == stay->now.end && units_set_equal (&walk.occupant.units, &stay->stored) &&
            id_equal (&walk.place->offer, &stay->board->head.offer))
            return walk.place;
    return NULL;
}

/* Updates the record of this stay's reservation for all of its moved stays on the board, and marks them. All places are
 * found before one changes, because two of them may have exchanged their units. Returns their number. */
static size_t write_bystander (struct units_stay *first, uint32_t done)
{
    struct service_call *call = first->board->change->call;
    size_t mark = call->arena->used, count = 0;
    struct units_stay *own = NULL;
    struct unit_booking booking;
    units_booking_load (call, &first->now.reservation, &booking);
    for (struct units_stay *stay = first; stay != NULL; stay = stay->next) {
        if (!id_equal (&stay->now.reservation, &first->now.reservation) || !is_bystander (stay))
            continue;
        stay->mark = done;
        stay->place = find_place (stay, &booking);
        stay->chain_next = own;
        own = stay;
    }
    for (; own != NULL; own = own->chain_next, count++) {
        if (own->place != NULL)
            units_place_set (call, own->place, &own->now.units);
        else
            service_damage (call);
        own->place = NULL;
    }
    store_booking (call, &first->now.reservation, &booking);
    call->arena->used = mark;
    return count;
}

static void wake_waiting_list (struct units_board *board, const struct id *offer, void *user)
{
    (void) user;
    counter_freed (board->change->call, offer);
}

static size_t write_board (struct units_board *board)
{
    struct service_call *call = board->change->call;
    uint32_t done = ++board->change->mark;
    size_t moved = 0;
    units_board_write (board);
    for (struct units_stay *stay = board->stays; stay != NULL; stay = stay->next)
        if (is_bystander (stay)) /* an overbooked stay may fit where it was */
            units_board_note_room (board, stay->now.begin, stay->now.end);
    for (struct units_stay *stay = board->stays; stay != NULL; stay = stay->next)
        if (stay->place != NULL)
            units_place_set (call, stay->place, &stay->now.units);
        else if (stay->mark != done && is_bystander (stay))
            moved += write_bystander (stay, done);
    /* With overbooking, even a plain sale can let a waiting customer in: it may take the last free unit. */
    if (moved > 0 || board->freed_end > 0 || board->head.overbooking > 0)
        counter_freed (call, &board->head.offer);
    if (board->freed_end > 0 && units_are_tables (&board->head) && !id_is_zero (&board->head.quota))
        counter_freed_provider (call, &board->head.provider); /* the tables may have been lent */
    if (moved > 0 || board->freed_end > 0)
        units_tables_partners (board, wake_waiting_list, NULL);
    return moved;
}

static size_t write_change (struct units_change *change)
{
    size_t moved = 0;
    for (struct units_board *board = change->boards; board != NULL; board = board->next)
        moved += write_board (board);
    for (size_t i = 0; i < change->edits_count; i++) {
        const struct units_edit *edit = &change->edits[i];
        index_unassigned (change->call, &edit->reservation, &edit->before, false);
        store_booking (change->call, &edit->reservation, &edit->after);
    }
    return moved;
}

/* The search knows only the tables of one offer. Returns the steps that it took. */
static size_t join_overbooked (struct service_call *call, const struct id *reservation)
{
    size_t mark = call->arena->used, steps = 0;
    for (bool is_seated = true; is_seated && steps < UNITS_CHANGE_STEPS_MAX; call->arena->used = mark) {
        struct unit_booking booking;
        units_booking_load (call, reservation, &booking);
        struct units_change *change = units_change_new (call);
        (void) units_change_edit (change, reservation, &booking);
        is_seated = units_join_seat_overbooked (change) && units_change_solve (change) && units_settle (change, false);
        if (is_seated)
            (void) write_change (change);
        steps += change->steps;
    }
    return steps;
}

/* Returns the steps that it took. */
static size_t assign_overbooked (struct service_call *call, const struct id *reservation)
{
    size_t mark = call->arena->used;
    struct unit_booking booking;
    units_booking_load (call, reservation, &booking);
    struct units_change *change = units_change_new (call);
    bool improves = false, has_tables = false;
    (void) units_change_edit (change, reservation, &booking);
    (void) units_change_solve (change);
    for (struct units_board *board = change->boards; board != NULL; board = board->next) {
        units_board_time (board);
        has_tables = has_tables || units_are_tables (&board->head);
        for (const struct units_stay *stay = board->stays; stay != NULL;
             stay = stay->next) /* a guest who is due out has slept elsewhere */
            improves = improves || (stay->place != NULL && stay->place->overbooked && stay->now.units.count > 0 &&
                                       ((stay->now.flags & UNITS_FLAG_ARRIVED) == 0 || stay->now.end > board->now));
    }
    if (improves && units_settle (change, false))
        (void) write_change (change);
    size_t steps = change->steps;
    call->arena->used = mark;
    return steps + (has_tables ? join_overbooked (call, reservation) : 0);
}

void units_offer_room (struct service_call *call, const struct id *offer, uint64_t begin, uint64_t end)
{
    struct key cursor = {.len = 0};
    struct units_occupant stay;
    size_t tried = 0, steps = 0;
    const bool was_for_portal = call->for_portal;
    call->for_portal = was_for_portal && call->rules < RULES_6; /* claims stop these guests, whoever has made room */
    for (size_t seen = 0; seen < OVERBOOKED_SEEN_MAX && tried < OVERBOOKED_TRIED_MAX && !call->damaged &&
                          steps < UNITS_CHANGE_STEPS_MAX && units_unassigned_next (call, offer, begin, &cursor, &stay);
         seen++)
        if (stay.begin < end) {
            steps += assign_overbooked (call, &stay.reservation);
            tried++;
        }
    call->for_portal = was_for_portal;
}

/* Where overbooked stays may fit after a change. */
struct rooms {
    size_t count;
    struct room {
        struct id offer;
        uint64_t begin, end;
    } list[ROOMS_MAX];
};

/* Adds the buckets that the board has freed to those of the offer. */
static void add_room (struct units_board *board, const struct id *offer, void *user)
{
    struct rooms *rooms = user;
    for (struct room *room = rooms->list; room < rooms->list + rooms->count; room++)
        if (id_equal (&room->offer, offer)) {
            room->begin = amount_min (room->begin, board->freed_begin);
            room->end = amount_max (room->end, board->freed_end);
            return;
        }
    if (rooms->count < ROOMS_MAX)
        rooms->list[rooms->count++] = (struct room){*offer, board->freed_begin, board->freed_end};
}

size_t units_change_commit (struct units_change *change)
{
    struct service_call *call = change->call;
    struct rooms rooms;
    size_t moved = write_change (change);
    move_all_stock (change, NULL);
    rooms.count = 0;
    for (struct units_board *board = change->boards; board != NULL; board = board->next)
        if (board->freed_end > 0)
            add_room (board, &board->head.offer, &rooms);
    for (struct units_board *board = change->boards; board != NULL; board = board->next)
        if (board->freed_end > 0)
            units_tables_partners (board, add_room, &rooms);
    call->arena->used = (size_t) ((uint8_t *) change - call->arena->base); /* each search below needs as much memory */
    for (const struct room *room = rooms.list; room < rooms.list + rooms.count; room++)
        units_offer_room (call, &room->offer, room->begin, room->end);
    return moved;
}
