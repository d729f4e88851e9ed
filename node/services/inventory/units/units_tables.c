/* Which tables and combinations suit a party, and how many tables are really free. */
#include "node/services/inventory/units/units_join.h"

#include "node/services/base/rights.h"
#include "node/services/inventory/stock/calendar.h"

void units_combinations_load (struct service_call *call, const struct id *provider, struct joined_list *list)
{
    struct key key = key_entity (TABLE_COMBINATIONS, provider);
    if (!service_load (call, &key, &joined_list_type, list))
        *list = (struct joined_list){0};
}

const struct joined_list *units_combinations_of (struct units_board *board)
{
    struct service_call *call = board->change->call;
    for (const struct units_board *other = board->change->boards; other != NULL; other = other->next)
        if (other->combinations != NULL && id_equal (&other->head.provider, &board->head.provider))
            return other->combinations;
    size_t mark = call->arena->used;
    board->combinations = service_alloc (call, sizeof *board->combinations);
    units_combinations_load (call, &board->head.provider, board->combinations);
    board->change->bytes += call->arena->used - mark;
    return board->combinations;
}

struct units_set units_part_of (const struct joined_tables *combination, const struct id *offer)
{
    struct units_set part = {0};
    meter_charge (4 * combination->tables_count);
    for (size_t i = 0; i < combination->tables_count; i++)
        if (id_equal (&combination->tables[i].offer, offer))
            part.numbers[part.count++] = (uint16_t) combination->tables[i].number;
    return part;
}

static bool is_for_sale (const struct units_board *board, uint64_t unit, bool walk_in)
{
    return unit < board->layout.count && !board->layout.specs[unit].removed &&
           (walk_in || !board->layout.specs[unit].walk_in);
}

/* The other offer may have changed since the combination was listed. */
static bool can_lend (const struct offer_head *head, const struct offer_head *other)
{
    return other->state == OFFER_STATE_OPEN && other->kind == OFFER_KIND_TABLE &&
           calendar_bucket_s (other) == calendar_bucket_s (head) && calendar_phase_s (other) == calendar_phase_s (head);
}

bool units_combination_suits (
    struct units_board *board, const struct joined_tables *combination, uint32_t people, bool walk_in)
{
    if (people < combination->least_people || people > combination->most_people ||
        units_part_of (combination, &board->head.offer).count == 0)
        return false;
    for (size_t i = 0; i < combination->tables_count; i++) {
        const struct units_board *theirs = units_board_of (board->change, &combination->tables[i].offer);
        if (!is_for_sale (theirs, combination->tables[i].number, walk_in) ||
            (theirs != board && !can_lend (&board->head, &theirs->head)))
            return false;
    }
    return true;
}

/* 0: unknown. */
static uint32_t seats_of (const struct units_board *board, uint32_t unit)
{
    uint32_t most = board->layout.specs[unit].most_people;
    return most > 0 ? most : board->head.people;
}

bool units_table_suits (const struct units_board *board, uint32_t unit, uint32_t people, bool walk_in)
{
    if (!is_for_sale (board, unit, walk_in))
        return false;
    uint32_t seats = seats_of (board, unit);
    return people == 0 || (people >= board->layout.specs[unit].least_people && (seats == 0 || people <= seats));
}

/* A party of unknown size counts as full, as it does for pacing. If no table is for that size, the nearest one counts. */
static uint32_t assumed_party (const struct units_board *board, bool walk_in)
{
    uint32_t full = board->head.people > 0 ? board->head.people : 1, party = full, least_distance = UINT32_MAX;
    for (uint32_t unit = 0; unit < board->layout.count; unit++) {
        uint32_t least = board->layout.specs[unit].least_people, seats = seats_of (board, unit);
        uint32_t nearest = full < least ? least : seats > 0 && full > seats ? seats : full;
        uint32_t distance = nearest > full ? nearest - full : full - nearest;
        if (distance < least_distance && units_table_suits (board, unit, nearest, walk_in)) {
            least_distance = distance;
            party = nearest;
        }
    }
    return party;
}

void units_table_candidates (struct units_board *board, struct units_candidates *candidates)
{
    const struct joined_list *list = units_combinations_of (board);
    uint32_t party = candidates->people > 0 ? candidates->people : assumed_party (board, candidates->walk_in);
    candidates->list =
        units_change_alloc (board->change, (board->layout.count + list->combinations_count) * sizeof *candidates->list);
    for (uint32_t unit = 0; unit < board->layout.count; unit++) {
        candidates->alone[unit] = units_table_suits (board, unit, party, candidates->walk_in);
        if (candidates->alone[unit])
            candidates->list[candidates->count++] = (struct units_candidate){
                units_table_rank (seats_of (board, unit), 1, board->layout.specs[unit].walk_in), units_set_of (unit)};
    }
    for (size_t i = 0; i < list->combinations_count; i++) {
        const struct joined_tables *combination = &list->combinations[i];
        struct units_set part = units_part_of (combination, &board->head.offer);
        if (part.count == combination->tables_count &&
            units_combination_suits (board, combination, candidates->people, candidates->walk_in))
            candidates->list[candidates->count++] =
                (struct units_candidate){units_table_rank (combination->most_people, part.count, false), part};
    }
}

bool units_tables_seat (struct service_call *call, const struct offer_head *head, uint64_t people)
{
    size_t mark = call->arena->used;
    struct units_board *board = units_board_of (units_change_new (call), &head->offer);
    /* After its last table was removed, an offer is sold by its own size and capacity. */
    bool seats = board->layout.since_ms == UINT64_MAX && (head->people == 0 || people <= head->people);
    for (uint32_t unit = 0; unit < board->layout.count && !seats; unit++)
        seats = units_table_suits (board, unit, (uint32_t) people, true);
    for (size_t i = 0; !seats && i < units_combinations_of (board)->combinations_count; i++)
        seats =
            units_combination_suits (board, &units_combinations_of (board)->combinations[i], (uint32_t) people, true);
    call->arena->used = mark;
    return seats;
}

void units_tables_left (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count, uint32_t *left)
{
    size_t mark = call->arena->used;
    struct units_board *board = units_board_of (units_change_new (call), &head->offer);
    bool is_desk = rights_may (call, &head->provider, RIGHT_BOOKINGS);
    uint32_t unassigned[UNITS_COUNTED_BUCKETS_MAX];
    bool may_overbook = false;
    for (uint64_t i = 0; i < count && board->layout.since_ms != UINT64_MAX; i++) {
        size_t at = i % UNITS_COUNTED_BUCKETS_MAX;
        if (at == 0 && head->overbooking > 0)
            may_overbook = units_count_unassigned (board, first + i,
                count - i < UNITS_COUNTED_BUCKETS_MAX ? count - i : UNITS_COUNTED_BUCKETS_MAX, unassigned);
        uint32_t tables = may_overbook && unassigned[at] < head->overbooking ? head->overbooking - unassigned[at] : 0;
        for (uint32_t unit = 0; unit < board->layout.count && tables < left[i]; unit++)
            tables += is_for_sale (board, unit, is_desk) && units_board_is_free (board, unit, first + i, first + i + 1);
        left[i] = tables < left[i] ? tables : left[i];
    }
    call->arena->used = mark;
}

static bool spans_offers (const struct joined_tables *combination, const struct id *offer)
{
    size_t own = units_part_of (combination, offer).count;
    return own > 0 && own < combination->tables_count;
}

bool units_tables_span_offers (struct service_call *call, const struct offer_head *head)
{
    size_t mark = call->arena->used;
    struct joined_list list = {0};
    bool spans = false;
    if (units_are_tables (head))
        units_combinations_load (call, &head->provider, &list);
    for (size_t i = 0; i < list.combinations_count; i++)
        spans = spans || spans_offers (&list.combinations[i], &head->offer);
    call->arena->used = mark;
    return spans;
}

void units_tables_partners (struct units_board *board,
    void (*visit) (struct units_board *board, const struct id *partner, void *user), void *user)
{
    if (!units_are_tables (&board->head))
        return;
    const struct joined_list *list = units_combinations_of (board);
    for (size_t i = 0; i < list->combinations_count; i++) {
        const struct joined_tables *combination = &list->combinations[i];
        for (size_t k = 0; k < combination->tables_count && spans_offers (combination, &board->head.offer); k++)
            if (!id_equal (&combination->tables[k].offer, &board->head.offer))
                visit (board, &combination->tables[k].offer, user);
    }
}
