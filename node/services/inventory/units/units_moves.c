/* The log of the desk's changes of room or table. It is a row of its own, because it outlasts a cancellation, which the
 * stays do not, and because moving a guest changes no version of the reservation. */
#include "node/services/inventory/units/units_board.h"

#include "node/services/base/rights.h"

static void load_log (struct service_call *call, const struct id *reservation, struct unit_move_log *log)
{
    struct key key = key_entity (TABLE_UNIT_MOVES, reservation);
    if (!service_load (call, &key, &unit_move_log_type, log))
        *log = (struct unit_move_log){0};
}

/* The names of the stay's present units, with the tables of other offers that are joined to them. */
static size_t list_names (
    struct service_call *call, const struct unit_booking *booking, const struct unit_stay *stay, struct bytes **names)
{
    size_t count = 0;
    *names = service_alloc (call, UNITS_SET_MAX * sizeof **names);
    for (size_t i = 0; i < booking->stays_count; i++) {
        const struct unit_stay *member = &booking->stays[i];
        const struct unit_place *place = units_place_of (member);
        if (member != stay && !(stay->has_group && member->companion && member->group == stay->group))
            continue;
        for (size_t k = 0; k < place->numbers_count && count < UNITS_SET_MAX; k++) {
            struct unit unit;
            if (units_load (call, &place->offer, (uint32_t) place->numbers[k], &unit))
                (*names)[count++] = unit.name;
        }
    }
    return count;
}

static bool changes_units (const struct unit_move *move)
{
    bool same = move->old_units_count == move->new_units_count;
    for (size_t i = 0; same && i < move->new_units_count; i++)
        same = bytes_equal (move->old_units[i], move->new_units[i]);
    return !same && move->new_units_count > 0;
}

static void append (struct service_call *call, const struct id *reservation, const struct unit_move *move)
{
    struct key key = key_entity (TABLE_UNIT_MOVES, reservation);
    struct unit_move moves[UNIT_MOVE_LOG_MOVES_COUNT_MAX];
    struct unit_move_log log;
    size_t count = 0;
    load_log (call, reservation, &log);
    for (size_t i = log.moves_count == UNIT_MOVE_LOG_MOVES_COUNT_MAX ? 1 : 0; i < log.moves_count; i++)
        moves[count++] = log.moves[i];
    moves[count++] = *move;
    if (!call->damaged)
        service_store (call, &key, &unit_move_log_type, &(struct unit_move_log){.moves = moves, .moves_count = count});
}

/* The first stay from *index on that was sold, or NULL. Companions come and go as tables are joined. */
static const struct unit_stay *next_sold (const struct unit_booking *booking, size_t *index)
{
    while (*index < booking->stays_count && booking->stays[*index].companion)
        ++*index;
    return *index < booking->stays_count ? &booking->stays[(*index)++] : NULL;
}

void units_moves_log (struct units_change *change)
{
    struct service_call *call = change->call;
    size_t mark = call->arena->used;
    for (const struct units_edit *edit = change->edits; edit < change->edits + change->edits_count; edit++)
        for (size_t i = 0, k = 0;; call->arena->used = mark) {
            const struct unit_stay *old = next_sold (&edit->before, &i), *stay = next_sold (&edit->after, &k);
            if (old == NULL || stay == NULL)
                break;
            struct unit_move move = {.at_ms = call->time_ms, .offer = stay->offer};
            move.old_units_count = list_names (call, &edit->before, old, &move.old_units);
            move.new_units_count = list_names (call, &edit->after, stay, &move.new_units);
            if (changes_units (&move))
                append (call, &edit->reservation, &move);
        }
}

size_t units_moves_read (struct service_call *call, const struct id *reservation, struct unit_move **moves)
{
    struct unit_move_log log;
    size_t count = 0;
    load_log (call, reservation, &log);
    for (size_t i = 0; i < log.moves_count; i++) {
        struct offer_head head;
        if (offer_head_load (call, &log.moves[i].offer, &head) && rights_may (call, &head.provider, RIGHT_BOOKINGS))
            log.moves[count++] = log.moves[i];
    }
    *moves = log.moves;
    return count;
}
