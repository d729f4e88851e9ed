/* Stays at joined tables: their companions, and the choice of a combination across offers. */
#include "node/services/inventory/units/units_join.h"

#include "node/services/base/rights.h"
#include "node/services/inventory/stock/schedule.h"
#include "schemas/runtime/assert.h"

#define NO_STAY SIZE_MAX
#define TRIAL_STEPS_MAX (UNITS_CHANGE_STEPS_MAX / 4) /* of all the combinations that are tried for one change */

/* ---- companions */

const struct unit_stay *units_join_lead (const struct unit_booking *booking, const struct unit_stay *stay)
{
    for (size_t i = 0; stay->companion && i < booking->stays_count; i++)
        if (!booking->stays[i].companion && booking->stays[i].group == stay->group)
            return &booking->stays[i];
    return stay;
}

static void leave_group (struct unit_stay *stay)
{
    stay->has_group = false;
    stay->group = 0;
}

static void note_problem (struct units_change *change, enum units_verdict verdict, const struct unit_stay *stay)
{
    if (change->problem.verdict == UNITS_FITS)
        change->problem = (struct units_problem){.verdict = verdict, .offer = stay->offer, .bucket = stay->begin};
}

/* A party that has shrunk keeps only one of its tables if that is enough. */
static void keep_one_table (struct units_board *board, struct unit_stay *stay, uint32_t people)
{
    struct unit_place *place = units_place_of (stay);
    for (size_t i = 0; i < place->numbers_count && people > 0; i++) {
        if (!units_table_suits (board, (uint32_t) place->numbers[i], people, stay->walk_in))
            continue;
        place->numbers += i;
        place->numbers_count = 1;
        leave_group (stay);
        return;
    }
}

void units_join_continue (struct units_change *change, struct unit_stay *stay, const struct unit_stay *needed)
{
    struct unit_place *place = units_place_of (stay);
    bool longer = needed->begin < stay->begin || needed->end > stay->end, larger = needed->people > stay->people;
    if (!longer && needed->people == stay->people)
        return;
    struct units_board *board = units_board_of (change, &place->offer);
    if (!units_are_tables (&board->head))
        return;
    units_board_time (board);
    bool has_begun = stay->begin < board->past_before && needed->begin < board->past_before;
    if (stay->locked || stay->arrived) {
        /* Only the host can add chairs. */
        if (larger && place->numbers_count > 0 && !rights_may (change->call, &board->head.provider, RIGHT_BOOKINGS) &&
            !units_table_suits (board, (uint32_t) place->numbers[0], (uint32_t) needed->people, true))
            note_problem (change, UNITS_FIXED_IS_USED, stay);
    } else if (stay->has_group && ((longer && !has_begun) || larger)) {
        place->numbers_count = 0;
        leave_group (stay);
    } else if (needed->people < stay->people) {
        keep_one_table (board, stay, (uint32_t) needed->people);
    }
}

/* Returns a new last stay; NULL, with a problem, when the record is full. Precondition: the array has room. */
static struct unit_stay *append (
    struct units_change *change, struct unit_booking *booking, const struct unit_stay *lead)
{
    if (booking->stays_count < UNIT_BOOKING_STAYS_COUNT_MAX)
        return &booking->stays[booking->stays_count++];
    note_problem (change, UNITS_TOO_MANY, lead);
    return NULL;
}

static void make_room (struct service_call *call, struct unit_booking *booking, size_t more)
{
    struct unit_stay *stays = service_alloc (call, (booking->stays_count + more) * sizeof *stays);
    if (booking->stays_count > 0)
        memcpy (stays, booking->stays, booking->stays_count * sizeof *stays);
    booking->stays = stays;
}

static void follow_lead (struct unit_stay *companion, const struct unit_stay *lead)
{
    companion->end = lead->end > companion->begin ? lead->end : companion->begin;
    companion->arrived = lead->arrived;
    companion->left = lead->left;
}

void units_join_carry (struct units_change *change, struct units_edit *edit)
{
    const struct unit_booking *before = &edit->before;
    if (before->stays_count == 0 || !before->stays[before->stays_count - 1].companion)
        return;
    make_room (change->call, &edit->after, before->stays_count);
    for (size_t i = 0; i < before->stays_count; i++) {
        const struct unit_stay *old = &before->stays[i], *lead = units_join_lead (&edit->after, old);
        struct unit_stay *companion = lead != old ? append (change, &edit->after, lead) : NULL;
        if (companion == NULL)
            continue;
        *companion = *old;
        companion->places =
            memcpy (service_alloc (change->call, sizeof *old->places), old->places, sizeof *old->places);
        /* A table that was joined during the meal does not reach back to its beginning. */
        if (old->begin == units_join_lead (before, old)->begin || old->begin < lead->begin)
            companion->begin = lead->begin;
        follow_lead (companion, lead);
    }
}

static uint64_t unused_group (const struct unit_booking *booking)
{
    uint64_t group = 1;
    for (size_t i = 0; i < booking->stays_count;)
        if (booking->stays[i].group == group) {
            group++;
            i = 0;
        } else {
            i++;
        }
    return group;
}

void units_join_set (struct units_change *change, struct units_edit *edit, size_t index,
    const struct joined_tables *tables, uint64_t from)
{
    struct unit_booking *booking = &edit->after;
    size_t kept = 0;
    make_room (change->call, booking, UNITS_SET_MAX);
    struct unit_stay *lead = &booking->stays[index];
    for (size_t i = 0; i < booking->stays_count; i++)
        if (!booking->stays[i].companion || booking->stays[i].group != lead->group)
            booking->stays[kept++] = booking->stays[i];
    booking->stays_count = kept;
    leave_group (lead);
    uint64_t group = unused_group (booking);
    for (size_t i = 0; i < tables->tables_count; i++) {
        const struct id *offer = &tables->tables[i].offer;
        if (id_equal (offer, &units_place_of (lead)->offer) ||
            (i > 0 && id_equal (offer, &tables->tables[i - 1].offer)))
            continue;
        struct unit_stay *companion = append (change, booking, lead);
        if (companion == NULL)
            return;
        struct units_set part = units_part_of (tables, offer);
        lead->has_group = true;
        lead->group = group;
        *companion = (struct unit_stay){.offer = *offer,
            .begin = from,
            .places = service_zero (change->call, sizeof *companion->places),
            .places_count = 1,
            .has_group = true,
            .group = group,
            .has_companion = true,
            .companion = true};
        companion->places->offer = *offer;
        units_place_set (change->call, companion->places, &part);
        follow_lead (companion, lead);
    }
}

/* ---- choosing */

/* The largest party that needs a table, or NO_STAY. */
static size_t find_unseated (struct units_change *change)
{
    const struct unit_booking *booking = &change->edits[0].after;
    size_t found = NO_STAY;
    for (size_t i = 0; i < booking->stays_count; i++) {
        const struct unit_stay *stay = &booking->stays[i];
        const struct unit_place *place = units_place_of (stay);
        if (place->numbers_count == 0 && !place->overbooked && stay->people > 0 && stay->places_count == 1 &&
            stay->begin < stay->end && (found == NO_STAY || stay->people > booking->stays[found].people) &&
            units_are_tables (&units_board_of (change, &place->offer)->head))
            found = i;
    }
    return found;
}

static void seat_at (struct units_change *change, size_t index, const struct joined_tables *tables)
{
    struct units_edit *edit = &change->edits[0];
    struct unit_place *place = units_place_of (&edit->after.stays[index]);
    struct units_set part = units_part_of (tables, &place->offer);
    maitre_assert (part.count > 0);
    units_place_set (change->call, place, &part);
    edit->chosen = place;
    units_join_set (change, edit, index, tables, edit->after.stays[index].begin);
}

static bool is_closed (struct service_call *call, const struct offer_head *head, const struct unit_stay *stay)
{
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer offer;
    bool closed = (head->features & OFFER_HAS_RESTRICTIONS) != 0 && service_load (call, &key, &offer_type, &offer) &&
                  schedule_closure (&offer,
                      (struct range){calendar_start_s (head, stay->begin), calendar_start_s (head, stay->end)}) != NULL;
    call->arena->used = mark;
    return closed;
}

/* Tables are lent only while their offer has some for sale, so that a capacity of 0 closes them. */
static bool is_on_sale (struct units_change *change, const struct joined_tables *tables, const struct unit_stay *stay)
{
    for (size_t i = 0; i < tables->tables_count; i++) {
        const struct offer_head *head = &units_board_of (change, &tables->tables[i].offer)->head;
        if (!offer_has_range (head, stay->begin, stay->end - stay->begin) ||
            (!id_equal (&head->offer, &stay->offer) && is_closed (change->call, head, stay)))
            return false;
        for (uint64_t at = stay->begin; at < stay->end; at += COUNTER_PAGE_BUCKETS) {
            struct counter_bucket buckets[COUNTER_PAGE_BUCKETS];
            uint32_t count = (uint32_t) (stay->end - at < COUNTER_PAGE_BUCKETS ? stay->end - at : COUNTER_PAGE_BUCKETS);
            counter_read (change->call, head, (uint32_t) at, count, buckets);
            for (uint32_t k = 0; k < count; k++)
                if (buckets[k].total <= head->overbooking)
                    return false;
        }
    }
    return true;
}

/* The combinations across offers that suit the stay, by their positions in the provider's list. */
struct options {
    size_t stay, count;
    uint8_t positions[JOINED_LIST_COMBINATIONS_COUNT_MAX];
};

static struct units_board *board_of_stay (struct units_change *change, size_t index)
{
    return units_board_of (change, &units_place_of (&change->edits[0].after.stays[index])->offer);
}

static const struct joined_tables *option_at (struct units_change *change, const struct options *options, size_t i)
{
    return &units_combinations_of (board_of_stay (change, options->stay))->combinations[options->positions[i]];
}

static void list_options (struct units_change *change, struct options *options)
{
    const struct unit_stay *stay = &change->edits[0].after.stays[options->stay];
    struct units_board *board = board_of_stay (change, options->stay);
    const struct joined_list *list = units_combinations_of (board);
    options->count = 0;
    for (size_t i = 0; i < list->combinations_count; i++) {
        const struct joined_tables *combination = &list->combinations[i];
        if (units_part_of (combination, &board->head.offer).count < combination->tables_count &&
            units_combination_suits (board, combination, (uint32_t) stay->people, stay->walk_in) &&
            is_on_sale (change, combination, stay))
            options->positions[options->count++] = (uint8_t) i;
    }
}

/* The rank of the candidate that a solved change has given the stay. */
static uint32_t rank_found (struct units_change *change, size_t index)
{
    const struct unit_stay *stay = &change->edits[0].after.stays[index];
    struct units_board *board = board_of_stay (change, index);
    const struct units_candidates *candidates = units_candidates_of (board, (uint32_t) stay->people, stay->walk_in);
    for (const struct units_stay *placed = board->stays; placed != NULL; placed = placed->next)
        for (size_t i = 0; placed->place == units_place_of (stay) && i < candidates->count; i++)
            if (units_set_equal (&candidates->list[i].units, &placed->now.units))
                return candidates->list[i].rank;
    return UNITS_RANK_NO_TABLE;
}

static uint32_t rank_of_option (const struct joined_tables *combination)
{
    return units_table_rank (combination->most_people, combination->tables_count, false);
}

/* Solves `change`, the first of several trials, and frees it. Returns the option that is better than all candidates of
 * the stay's own offer, or options->count. *rank is that of the best choice. */
static size_t choose (
    struct units_change *change, const struct units_demand *demand, const struct options *options, uint32_t *rank)
{
    struct service_call *call = change->call;
    size_t mark = (size_t) ((uint8_t *) change - call->arena->base), chosen = options->count;
    *rank = units_change_solve (change) ? rank_found (change, options->stay) : UINT32_MAX;
    for (size_t i = 0, steps = 0; i < options->count && chosen == options->count && steps < TRIAL_STEPS_MAX; i++) {
        call->arena->used = mark;
        change = units_edit_for (call, demand);
        const struct joined_tables *combination = option_at (change, options, i);
        uint32_t own_rank = rank_of_option (combination);
        if (own_rank >= *rank)
            break;
        seat_at (change, options->stay, combination);
        if (units_change_solve (change)) {
            chosen = i;
            *rank = own_rank;
        }
        steps += change->steps;
    }
    call->arena->used = mark;
    return chosen;
}

/* The first stay that needs a unit of the offer that the wish names, or NO_STAY. */
static size_t find_wishing (const struct units_change *change, const struct units_wish *wish)
{
    const struct unit_booking *booking = &change->edits[0].after;
    for (size_t i = 0; i < booking->stays_count; i++) {
        const struct unit_stay *stay = &booking->stays[i];
        if (stay->places_count == 1 && stay->places->numbers_count == 0 && stay->begin < stay->end &&
            id_equal (&stay->places->offer, &wish->tables.tables[0].offer))
            return i;
    }
    return NO_STAY;
}

struct units_change *units_join_edit_for (struct service_call *call, const struct units_demand *demand)
{
    struct units_change *change = units_edit_for (call, demand);
    struct options options = {.stay = find_unseated (change)};
    bool wishes = call->wish != NULL && id_equal (&call->wish->reservation, &demand->reservation);
    uint32_t rank;
    if (wishes && options.stay == NO_STAY)
        options.stay = find_wishing (change, call->wish);
    if (options.stay == NO_STAY)
        return change;
    if (wishes) {
        seat_at (change, options.stay, &call->wish->tables);
        return change;
    }
    list_options (change, &options);
    if (options.count == 0)
        return change;
    size_t chosen = choose (change, demand, &options, &rank);
    change = units_edit_for (call, demand);
    if (chosen < options.count)
        seat_at (change, options.stay, option_at (change, &options, chosen));
    return change;
}

static bool are_free (struct units_change *change, const struct unit_stay *stay, const struct joined_tables *tables)
{
    for (size_t i = 0; i < tables->tables_count; i++)
        if (!units_board_is_free (units_board_of (change, &tables->tables[i].offer),
                (uint32_t) tables->tables[i].number, stay->begin, stay->end))
            return false;
    return true;
}

bool units_join_seat_overbooked (struct units_change *change)
{
    const struct unit_booking *booking = &change->edits[0].after;
    for (struct options options = {.stay = 0}; options.stay < booking->stays_count; options.stay++) {
        const struct unit_stay *stay = &booking->stays[options.stay];
        if (!stay->places->overbooked || stay->people == 0 || stay->places_count != 1 || stay->begin >= stay->end)
            continue;
        struct units_board *board = board_of_stay (change, options.stay);
        units_board_time (board);
        if (!units_are_tables (&board->head) || (stay->arrived && stay->end <= board->now))
            continue;
        list_options (change, &options);
        for (size_t i = 0; i < options.count; i++)
            if (are_free (change, stay, option_at (change, &options, i))) {
                seat_at (change, options.stay, option_at (change, &options, i));
                return true;
            }
    }
    return false;
}

uint32_t units_join_rank (struct service_call *call, const struct units_demand *demand)
{
    size_t mark = call->arena->used;
    struct units_change *change = units_edit_for (call, demand);
    struct options options = {.stay = find_unseated (change)};
    uint32_t rank = UNITS_RANK_NO_TABLE;
    if (options.stay != NO_STAY) {
        list_options (change, &options);
        (void) choose (change, demand, &options, &rank);
    }
    call->arena->used = mark;
    return rank;
}

/* ---- the same result for a read, without the searches that cannot change it */

static bool may_fit (struct units_change *change, const struct unit_stay *stay, const struct joined_tables *tables)
{
    for (size_t i = 0; i < tables->tables_count; i++) {
        const struct id *offer = &tables->tables[i].offer;
        if (!units_may_spare (
                units_board_of (change, offer), stay->begin, stay->end, units_part_of (tables, offer).count))
            return false;
    }
    return true;
}

/* Solves a change of its own: at these tables, or with NULL at the candidates of the stay's offer. */
static uint32_t try_tables (struct service_call *call, const struct units_demand *demand, size_t index,
    const struct joined_tables *tables, size_t *steps)
{
    size_t mark = call->arena->used;
    struct units_change *change = units_edit_for (call, demand);
    (void) units_combinations_of (board_of_stay (change, index));
    if (tables != NULL)
        seat_at (change, index, tables);
    uint32_t rank = !units_change_solve (change) ? UINT32_MAX
                    : tables != NULL             ? rank_of_option (tables)
                                                 : rank_found (change, index);
    *steps += tables != NULL ? change->steps : 0;
    call->arena->used = mark;
    return rank;
}

static bool option_fits (struct units_change *change, const struct units_demand *demand, const struct options *options,
    size_t i, struct units_failures *failures, size_t *steps)
{
    const struct unit_stay *stay = &change->edits[0].after.stays[options->stay];
    struct units_failure trial = {.begin = stay->begin, .end = stay->end, .position = options->positions[i]};
    for (size_t k = 0; failures != NULL && k < failures->count; k++) {
        const struct units_failure *known = &failures->list[k];
        if (known->begin == trial.begin && known->end == trial.end && known->position == trial.position) {
            *steps += known->steps;
            return false;
        }
    }
    if (try_tables (change->call, demand, options->stay, option_at (change, options, i), &trial.steps) != UINT32_MAX)
        return true;
    if (failures != NULL && failures->count < UNITS_FAILURES_MAX)
        failures->list[failures->count++] = trial;
    *steps += trial.steps;
    return false;
}

static uint32_t predict (struct units_change *change, const struct units_demand *demand, size_t index, uint32_t below,
    struct units_failures *failures)
{
    const struct unit_stay *stay = &change->edits[0].after.stays[index];
    struct units_board *board = board_of_stay (change, index);
    const struct units_candidates *own = units_candidates_of (board, (uint32_t) stay->people, stay->walk_in);
    struct options options = {.stay = index};
    list_options (change, &options);
    /* A hopeless option before a promising one is still tried, because its steps count towards the limit. */
    while (options.count > 0 && (rank_of_option (option_at (change, &options, options.count - 1)) >= below ||
                                    !may_fit (change, stay, option_at (change, &options, options.count - 1))))
        options.count--;
    bool own_is_open = own->count > 0 && own->list[0].rank < below &&
                       units_may_spare (board, stay->begin, stay->end, units_candidates_fewest (own));
    uint32_t rank = UINT32_MAX;
    for (size_t i = 0, steps = 0;; i++) {
        const struct joined_tables *tables =
            i < options.count && steps < TRIAL_STEPS_MAX ? option_at (change, &options, i) : NULL;
        if (own_is_open && (tables == NULL || own->list[0].rank <= rank_of_option (tables))) {
            rank = try_tables (change->call, demand, index, NULL, &steps);
            own_is_open = false;
        }
        if (tables == NULL || rank_of_option (tables) >= rank)
            return rank;
        if (option_fits (change, demand, &options, i, failures, &steps))
            return rank_of_option (tables);
    }
}

uint32_t units_join_predict (
    struct service_call *call, const struct units_demand *demand, uint32_t below, struct units_failures *failures)
{
    size_t mark = call->arena->used;
    struct units_change *change = units_edit_for (call, demand);
    size_t index = find_unseated (change);
    uint32_t rank = index != NO_STAY ? predict (change, demand, index, below, failures) : UNITS_RANK_NO_TABLE;
    call->arena->used = mark;
    return rank;
}
