/* Tables that a party takes together: the combinations that the owner lists, and those that the host makes.
 *
 * Module: node/services/inventory/units, pure; internal to the services. Ownership: what is loaded lives in the call's arena.
 *
 * A combination within one offer is a candidate like any table, and the search may choose it. A stay is on one board,
 * so a combination across offers is several stays: the party's own in the offer that was sold, and a companion in each
 * other offer. The counters count the party once, in the offer that was sold.
 *
 * Invariants
 *   1. A stay and its companions have the same `group`, which no other stay of the reservation has. Others have none.
 *   2. Companions come after all other stays. They have no guests of their own, and end when their stay does.
 *   3. The search moves no stay that has a group.
 */
#ifndef MAITRED_NODE_SERVICES_UNITS_UNITS_JOIN_H
#define MAITRED_NODE_SERVICES_UNITS_UNITS_JOIN_H

#include "node/services/inventory/units/units_board.h"
#include "schemas/generated/tables.h"

#define UNITS_SEATS_UNKNOWN (UNIT_PEOPLE_MAX + 1)
#define UNITS_RANK_NO_TABLE (UINT32_MAX - 1) /* overbooked */

/* The tables, or the one room, that a new stay of this reservation must get in this call. */
struct units_wish {
    struct id reservation;
    struct joined_tables tables;
};

static inline bool units_are_tables (const struct offer_head *head)
{
    return head->kind == OFFER_KIND_TABLE && (head->features & OFFER_HAS_UNITS) != 0;
}

/* Lower is better: the fewest seats, then the fewest tables, then tables that are kept for walk-ins. */
static inline uint32_t units_table_rank (uint64_t seats, size_t tables, bool kept)
{
    return (uint32_t) (((seats > 0 ? seats : UNITS_SEATS_UNKNOWN) * (UNITS_SET_MAX + 1) + tables) * 2 + !kept);
}

/* ---- units_tables.c */

/* A provider without combinations has an empty list. It may name tables that have been removed since. */
void units_combinations_load (struct service_call *call, const struct id *provider, struct joined_list *list);

/* The provider's combinations, loaded once for each board. */
const struct joined_list *units_combinations_of (struct units_board *board);

/* The tables of a combination that belong to this offer. */
struct units_set units_part_of (const struct joined_tables *combination, const struct id *offer);

/* Whether the party may get the combination as a stay of the board's offer, when its tables are free. */
bool units_combination_suits (
    struct units_board *board, const struct joined_tables *combination, uint32_t people, bool walk_in);

/* Whether the party may get this table by itself. */
bool units_table_suits (const struct units_board *board, uint32_t unit, uint32_t people, bool walk_in);

/* Fills the list of a board of tables, unsorted. */
void units_table_candidates (struct units_board *board, struct units_candidates *candidates);

/* Whether some table of the offer, or some combination with one, is for a party of this size. */
bool units_tables_seat (struct service_call *call, const struct offer_head *head, uint64_t people);

/* Lowers each of left[] to the free tables that the caller could get, plus the overbooking that is not used yet. */
void units_tables_left (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count, uint32_t *left);

/* Whether one of the offer's tables is in a combination with a table of another offer. */
bool units_tables_span_offers (struct service_call *call, const struct offer_head *head);

/* Calls `visit` for each table of another offer that is in a combination with one of the board's. */
void units_tables_partners (struct units_board *board,
    void (*visit) (struct units_board *board, const struct id *partner, void *user), void *user);

/* ---- units_seats.c */

/* The guests of the stay for whom its room or tables have no place; 0 also if a size is not known. */
uint64_t units_seats_missing (
    struct service_call *call, const struct unit_booking *booking, const struct unit_stay *stay);

/* ---- units_join.c */

/* The stay that a companion belongs to; any other stay is its own. */
const struct unit_stay *units_join_lead (const struct unit_booking *booking, const struct unit_stay *stay);

/* Before a stay gets the dates and party of `needed`: gives up tables that it no longer needs or must choose again. */
void units_join_continue (struct units_change *change, struct unit_stay *stay, const struct unit_stay *needed);

/* Adds to an edit the companions of the stays that still have a group. */
void units_join_carry (struct units_change *change, struct units_edit *edit);

/* Replaces the companions of stay `index` by the tables that are not of the offer of its latest place, from this bucket
 * on. It moves the edit's stays in memory, but not their places. */
void units_join_set (struct units_change *change, struct units_edit *edit, size_t index,
    const struct joined_tables *tables, uint64_t from);

/* As units_edit_for, with a combination across offers where that is the best choice, or the host's. Not yet solved. */
struct units_change *units_join_edit_for (struct service_call *call, const struct units_demand *demand);

/* Before units_change_solve: gives one overbooked party of the first edit a combination across offers that is free.
 * False if there is none. */
bool units_join_seat_overbooked (struct units_change *change);

/* The rank of the tables that a new reservation with a single stay would get. Precondition: it fits. */
uint32_t units_join_rank (struct service_call *call, const struct units_demand *demand);

#define UNITS_FAILURES_MAX 256

/* The combinations of one provider that could not be cleared for a period. Each of their offers would repeat that
 * search. It starts zeroed. */
struct units_failures {
    size_t count;
    struct units_failure {
        uint64_t begin, end, position;
        size_t steps;
    } list[UNITS_FAILURES_MAX];
};

/* The same rank for a read, if the stay fits and the rank is less than `below`. Otherwise `below` or more. `failures`
 * may be NULL. */
uint32_t units_join_predict (
    struct service_call *call, const struct units_demand *demand, uint32_t below, struct units_failures *failures);

#endif
