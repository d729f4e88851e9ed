/* Which units a party may get automatically, and which of them are preferred. The search knows no other rule about
 * sizes or walk-ins. Staff may assign any unit. */
#include "node/services/inventory/units/units_board.h"

#include <stdlib.h>

#include "node/services/base/rights.h"
#include "node/services/inventory/units/units_join.h"

#define UNIT_WORK 12
#define SORTED_UNIT_WORK 80
#define RANK_SIZE_UNKNOWN (UNIT_PEOPLE_MAX + 1)

static bool suits (const struct units_spec *spec, uint32_t people, bool walk_in)
{
    if (spec->removed || (spec->walk_in && !walk_in))
        return false;
    return people == 0 || (people >= spec->least_people && (spec->most_people == 0 || people <= spec->most_people));
}

/* The smallest unit comes first. */
static uint32_t rank_of (const struct units_spec *spec)
{
    return spec->most_people > 0 ? spec->most_people : RANK_SIZE_UNKNOWN;
}

/* A total order, so that every replica sorts alike. */
static int compare (const void *left, const void *right)
{
    const struct units_candidate *a = left, *b = right;
    if (a->rank != b->rank)
        return a->rank < b->rank ? -1 : 1;
    for (size_t i = 0; i < a->units.count && i < b->units.count; i++)
        if (a->units.numbers[i] != b->units.numbers[i])
            return a->units.numbers[i] - b->units.numbers[i];
    return a->units.count - b->units.count;
}

static void sort (struct units_candidates *candidates)
{
    for (size_t i = 1; i < candidates->count; i++)
        if (compare (&candidates->list[i - 1], &candidates->list[i]) > 0) {
            meter_charge (candidates->count * SORTED_UNIT_WORK);
            qsort (candidates->list, candidates->count, sizeof *candidates->list, compare);
            return;
        }
}

struct units_candidates *units_candidates_of (struct units_board *board, uint32_t people, bool walk_in)
{
    struct units_candidates *candidates = board->candidates;
    while (candidates != NULL && (candidates->people != people || candidates->walk_in != walk_in))
        candidates = candidates->next;
    if (candidates != NULL)
        return candidates;
    size_t count = board->layout.count;
    meter_charge (count * UNIT_WORK);
    candidates = units_change_alloc (board->change, sizeof *candidates);
    *candidates = (struct units_candidates){.next = board->candidates, .people = people, .walk_in = walk_in};
    candidates->alone = units_change_alloc (board->change, count * sizeof *candidates->alone);
    board->candidates = candidates;
    if (units_are_tables (&board->head)) {
        units_table_candidates (board, candidates);
        sort (candidates);
        return candidates;
    }
    candidates->list = units_change_alloc (board->change, count * sizeof *candidates->list);
    for (uint32_t unit = 0; unit < count; unit++) {
        const struct units_spec *spec = &board->layout.specs[unit];
        candidates->alone[unit] = suits (spec, people, walk_in);
        if (candidates->alone[unit])
            candidates->list[candidates->count++] = (struct units_candidate){rank_of (spec), units_set_of (unit)};
    }
    sort (candidates);
    return candidates;
}

size_t units_candidates_fewest (const struct units_candidates *candidates)
{
    size_t fewest = UNITS_SET_MAX;
    for (size_t i = 0; i < candidates->count && fewest > 1; i++)
        fewest = candidates->list[i].units.count < fewest ? candidates->list[i].units.count : fewest;
    return fewest;
}

bool units_candidates_have (const struct units_candidates *candidates, const struct units_set *units)
{
    for (size_t i = 0; i < candidates->count; i++)
        if (units_set_equal (&candidates->list[i].units, units))
            return true;
    return false;
}

/* The desk books it, and it begins now. */
bool units_is_walk_in (struct units_board *board, uint64_t begin)
{
    bool has_kept = false;
    for (size_t i = 0; i < board->layout.count; i++)
        has_kept = has_kept || board->layout.specs[i].walk_in;
    if (!has_kept || !rights_may (board->change->call, &board->head.provider, RIGHT_BOOKINGS))
        return false;
    units_board_time (board);
    return !board->knows_time || begin <= board->now;
}
