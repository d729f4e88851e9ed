/* How many stays may be without a unit.
 *
 * The counters limit this where each stay takes one unit that anybody could have. They count a party at joined tables
 * once, a unit that another offer takes not at all, and a unit that is kept for walk-ins as if it were for sale. There the stays are counted.
 */
#include "node/services/inventory/units/units_board.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/units/units_join.h"
#include "schemas/runtime/assert.h"

#define ROWS_MAX 4096 /* of TABLE_UNIT_UNASSIGNED that one count reads */
#define STAY_BUCKETS_MAX ((uint64_t) RESERVATION_ITEMS_COUNT_MAX * COUNTER_RUN_BUCKETS_MAX)
#define BOOKING_STEPS 4

/* Buckets [first, end), and a number of stays for each. */
struct tally {
    uint64_t first, end;
    uint32_t *stays;
};

static void tally_add (const struct tally *tally, const struct units_occupant *stay, uint32_t count)
{
    for (uint64_t at = stay->begin > tally->first ? stay->begin : tally->first; at < stay->end && at < tally->end; at++)
        tally->stays[at - tally->first] += count;
}

static bool is_edited (const struct units_change *change, const struct id *reservation)
{
    for (size_t i = 0; i < change->edits_count; i++)
        if (id_equal (&change->edits[i].reservation, reservation))
            return true;
    return false;
}

/* One index row stands for all stays of a reservation that have the same dates and no unit. */
static uint32_t stays_of_row (struct units_board *board, const struct units_occupant *row)
{
    struct service_call *call = board->change->call;
    size_t mark = call->arena->used;
    struct unit_booking booking;
    uint32_t count = 0;
    units_booking_load (call, &row->reservation, &booking);
    for (size_t i = 0; i < booking.stays_count; i++)
        for (size_t k = 0; k < booking.stays[i].places_count; k++) {
            struct units_occupant place = units_occupant_of (&row->reservation, &booking.stays[i], k);
            count += place.units.count == 0 && place.begin == row->begin && place.end == row->end &&
                     id_equal (&booking.stays[i].places[k].offer, &board->head.offer);
        }
    board->change->steps += BOOKING_STEPS + booking.stays_count;
    call->arena->used = mark;
    return count;
}

bool units_count_unassigned (struct units_board *board, uint64_t first, size_t count, uint32_t *stays)
{
    struct units_change *change = board->change;
    struct tally tally = {first, first + count, stays};
    struct key cursor = {.len = 0};
    struct units_occupant row;
    maitre_assert (count <= UNITS_COUNTED_BUCKETS_MAX);
    memset (stays, 0, count * sizeof *stays);
    for (const struct units_stay *stay = board->stays; stay != NULL; stay = stay->next)
        if (stay->now.units.count == 0 && (stay->overbooked || (stay->place != NULL && stay->place->overbooked)))
            tally_add (&tally, &stay->now, 1);
    for (size_t seen = 0; units_unassigned_next (change->call, &board->head.offer, first, &cursor, &row) &&
                          row.end < tally.end + STAY_BUCKETS_MAX;
         seen++) {
        if (seen == ROWS_MAX || change->steps++ >= UNITS_CHANGE_STEPS_LAST)
            return false;
        if (row.begin < tally.end && !is_edited (change, &row.reservation))
            tally_add (&tally, &row, stays_of_row (board, &row));
    }
    return true;
}

/* With this stay, no bucket may have more stays without a unit than the overbooking. Units that are free in a bucket do
 * not add to that, because nothing would stop a later sale from taking them. */
static bool is_within_allowance (const struct units_stay *stay)
{
    struct units_board *board = stay->board;
    uint32_t others[UNITS_COUNTED_BUCKETS_MAX], allowed = board->head.overbooking;
    for (uint64_t first = stay->now.begin; first < stay->now.end; first += UNITS_COUNTED_BUCKETS_MAX) {
        uint64_t left = stay->now.end - first;
        size_t count = left < UNITS_COUNTED_BUCKETS_MAX ? (size_t) left : UNITS_COUNTED_BUCKETS_MAX;
        if (!units_count_unassigned (board, first, count, others))
            return false;
        for (size_t i = 0; i < count; i++)
            if (others[i] + units_board_roomless (board, first + i) >= allowed)
                return false;
    }
    return true;
}

bool units_overbook (struct units_stay *stay)
{
    struct units_board *board = stay->board;
    bool for_sale[UNITS_MAX], counters_suffice = !units_are_tables (&board->head) &&
                                                 (board->resources == NULL || PLANTED (THING_OVERBOOKED_HOUSE));
    if (board->head.overbooking == 0 || board->change->steps >= UNITS_CHANGE_STEPS_LAST)
        return false;
    for (size_t unit = 0; unit < board->layout.count; unit++) {
        const struct units_spec *spec = &board->layout.specs[unit];
        for_sale[unit] = !spec->removed && !spec->walk_in;
        counters_suffice = counters_suffice && (spec->removed || !spec->walk_in);
    }
    stay->overbooked = units_board_next_full (board, for_sale, stay->now.begin, stay->now.end) < stay->now.end &&
                       (counters_suffice || board->change->is_adoption || is_within_allowance (stay));
    return stay->overbooked;
}

bool units_fit_overbooking (struct service_call *call, const struct offer_head *head, struct counter_shortage *shortage)
{
    struct units_board *board = units_board_of (units_change_new (call), &head->offer);
    uint64_t now = units_past_before (call, &board->head);
    uint32_t stays[UNITS_COUNTED_BUCKETS_MAX];
    struct key cursor = {.len = 0};
    struct units_occupant row;
    while (board->resources != NULL && units_unassigned_next (call, &head->offer, now, &cursor, &row)) {
        uint64_t first = amount_max (row.begin, now),
                 count = amount_min (amount_less (row.end, first), UNITS_COUNTED_BUCKETS_MAX);
        bool is_counted = units_count_unassigned (board, first, count, stays);
        for (size_t i = 0; i < count; i++) {
            uint32_t room = head->overbooking;
            for (uint32_t unit = 0; unit < board->layout.count && room < stays[i]; unit++)
                room +=
                    !board->layout.specs[unit].removed && units_board_is_free (board, unit, first + i, first + i + 1);
            *shortage = (struct counter_shortage){COUNTER_SOLD_OUT, head->offer, (uint32_t) (first + i), 0, stays[i]};
            if (!is_counted || stays[i] > room)
                return false;
        }
    }
    return true;
}
