/* A change to the assignment of units, worked out in memory and then written or forgotten.
 *
 * Module: node/services/inventory/units, pure; internal to the services. Ownership: a change lives in the arena of its call.
 *
 * A change has a board for each offer that it touches. A board shows the stored assignment with the change's moves
 * applied, and loads bitmaps and stays only when they are looked at.
 *
 * Invariants
 *   1. Nothing is written before units_change_commit, so a read may use a change.
 *   2. The work of a change is bounded in steps and bytes, never in time: all replicas reach the same result.
 */
#ifndef MAITRED_NODE_SERVICES_UNITS_UNITS_BOARD_H
#define MAITRED_NODE_SERVICES_UNITS_UNITS_BOARD_H

#include "node/services/inventory/units/units.h"

#define UNITS_CHANGE_STEPS_MAX 400000
#define UNITS_CHANGE_STEPS_LAST                                                                                        \
    ((size_t) 2 * UNITS_CHANGE_STEPS_MAX)            /* up to here, a stay may still take a free unit */
#define UNITS_CHANGE_BYTES_MAX ((size_t) 768 * 1024) /* room for about 4,000 moved stays */
#define UNITS_CACHED_PAGES 32
#define UNITS_EDITS_MAX 2 /* a swap changes two reservations */

/* An occupant on a board. */
struct units_stay {
    struct units_occupant now; /* without units while it is lifted */
    struct units_set stored;   /* the units that its rows have */
    struct units_board *board;
    struct units_stay *next;       /* of the board */
    struct units_stay *chain_next; /* for the search */
    struct unit_place *place;      /* of an edited reservation, which gets the result; otherwise NULL */
    uint32_t mark;                 /* for the search */
    uint16_t evictions;            /* for the search */
    bool pinned;                   /* staff have just chosen its units */
    bool overbooked;               /* the change has accepted that it has no unit */
};

/* ---- units_candidates.c */

struct units_candidate {
    uint32_t rank; /* lower is better; the search chooses among equals */
    struct units_set units;
};

/* Where a party may be put automatically, in order of preference. */
struct units_candidates {
    struct units_candidates *next; /* of the board */
    uint32_t people;
    bool walk_in;
    uint32_t mark; /* for the search */
    size_t count;
    struct units_candidate *list;
    bool *alone; /* for each unit: it is a candidate by itself */
};

/* The list is made once for each board and party. */
struct units_candidates *units_candidates_of (struct units_board *board, uint32_t people, bool walk_in);

/* The fewest units that a candidate has; UNITS_SET_MAX if there is none. */
size_t units_candidates_fewest (const struct units_candidates *candidates);

bool units_candidates_have (const struct units_candidates *candidates, const struct units_set *units);

/* Whether a stay that the caller books in one step, from this bucket on, may get a unit that is kept for walk-ins. */
bool units_is_walk_in (struct units_board *board, uint64_t begin);

/* ---- units_board.c */

struct units_board {
    struct units_change *change;
    struct units_board *next;
    struct offer_head head;
    struct units_layout layout;
    unsigned index; /* within the change */
    struct units_stay *stays;
    struct units_link **links; /* for each unit: the stays in memory that have been in it */
    struct units_candidates *candidates;
    struct joined_list *combinations; /* units_join.h */
    struct resources *resources;      /* NULL: no other offer takes its units, and it has no buffers */
    bool is_shared;                   /* rivals or claims may take its units */
    bool moves_nobody;                /* no stay makes way for another */
    bool knows_time;
    uint64_t now, past_before;       /* buckets; see units_board_time */
    uint64_t freed_begin, freed_end; /* where the change may have made room */
};

struct units_page {
    const struct units_board *board;
    uint32_t number;
    uint32_t masks[UNITS_MAX];
    uint32_t
        *lent; /* of a shared board: the bits of `masks` that rivals, buffers and claims take. They are not stored */
    uint32_t roomless[COUNTER_PAGE_BUCKETS]; /* of a shared board: units_board_roomless */
};

/* The stays of one reservation before and after the change. */
struct units_edit {
    struct id reservation;
    struct unit_booking before, after;
    const struct unit_place *chosen; /* in `after`: staff have chosen its units; or NULL */
};

struct units_change {
    struct service_call *call;
    const struct units_demand *demand; /* that it follows, or NULL */
    struct units_board *boards;
    unsigned boards_count;
    struct units_page *pages[UNITS_CACHED_PAGES];
    struct units_edit edits[UNITS_EDITS_MAX];
    size_t edits_count;
    struct units_move *spare_moves; /* for the search */
    uint64_t *untils;               /* for units_board_all_free_until */
    bool is_adoption;               /* the stays were sold before their offer had units */
    bool is_counted;                /* the counters have its demand already */
    uint32_t mark;
    size_t steps, bytes;
    struct units_problem problem; /* the first one */
};

struct units_change *units_change_new (struct service_call *call);

/* Zeroed memory that counts towards the change's limit. */
void *units_change_alloc (struct units_change *change, size_t size);

struct units_board *units_board_of (struct units_change *change, const struct id *offer);

/* Sets `now` (0 without a calendar) and `past_before`. */
void units_board_time (struct units_board *board);

/* Whether the unit has no occupant in [begin, end). */
bool units_board_is_free (struct units_board *board, uint32_t unit, uint64_t begin, uint64_t end);
bool units_board_are_free (struct units_board *board, const struct units_set *units, uint64_t begin, uint64_t end);

/* The first occupied bucket of the unit in [begin, end), or `end`. */
uint64_t units_board_free_until (struct units_board *board, uint32_t unit, uint64_t begin, uint64_t end);

/* The same for each of the board's units, valid until the next such call. Asking unit by unit would load the bitmaps of
 * a long stay again for each unit, because they do not all fit in the cache. */
const uint64_t *units_board_all_free_until (struct units_board *board, uint64_t begin, uint64_t end);

/* The first bucket in [begin, end) in which all the marked units are occupied, or `end`. */
uint64_t units_board_next_full (struct units_board *board, const bool *marked, uint64_t begin, uint64_t end);

/* The first occupant of the unit in [begin, end), or NULL. */
struct units_stay *units_board_first (struct units_board *board, uint32_t unit, uint64_t begin, uint64_t end);

/* Adds a stay that has no rows yet and is in no unit. */
struct units_stay *units_board_add (struct units_board *board, const struct units_occupant *occupant);

/* Adds a stored occupant that nothing has looked at yet. */
struct units_stay *units_board_add_stored (struct units_board *board, const struct units_occupant *occupant);

/* Takes the stay out of its units. */
void units_board_lift (struct units_stay *stay);

/* Precondition: the stay is lifted, and the units are free. */
void units_board_put (struct units_stay *stay, const struct units_set *units);

/* The portals' guests for whom no unit is left, on a night on which rivals have some. */
uint32_t units_board_roomless (struct units_board *board, uint64_t bucket);

/* Notes that overbooked stays may fit in these buckets now. */
void units_board_note_room (struct units_board *board, uint64_t begin, uint64_t end);

/* Writes the board's occupant rows and bitmaps. */
void units_board_write (struct units_board *board);

bool units_set_equal (const struct units_set *a, const struct units_set *b);

static inline struct units_set units_set_of (uint32_t unit)
{
    return (struct units_set){.count = 1, .numbers = {(uint16_t) unit}};
}

/* ---- units_search.c */

/* Whether the stay must keep its units: a block, a lock, or a guest who has arrived. */
bool units_is_fixed (struct units_stay *stay);

/* Whether the search may move `other` for the sake of `stay`. */
bool units_may_make_way (struct units_stay *other, const struct units_stay *stay);

static inline bool units_is_exhausted (const struct units_change *change, size_t steps_end)
{
    return change->steps >= steps_end || change->bytes >= UNITS_CHANGE_BYTES_MAX || change->call->damaged;
}

/* False if no arrangement of the board's stays leaves so many units free in each bucket of [begin, end). It adds steps
 * to the change, so a change that is going to be solved must not be asked. */
bool units_may_spare (struct units_board *board, uint64_t begin, uint64_t end, size_t units);

/* Puts a lifted stay into `required`, or with NULL into one of its candidates, and moves other stays where needed. If
 * that fails, the board is unchanged and *bucket is where the units are short. */
bool units_search (struct units_stay *stay, const struct units_set *required, uint64_t *bucket);

/* The same, but an offer that is overbooked may leave this stay, or those in the way of `required`, without a unit. A
 * failure is noted in the change's problem. */
bool units_place (struct units_stay *stay, const struct units_set *required);

/* ---- units_evict.c */

/* Puts a lifted stay into one of the candidates before the change has `steps_end` steps, or leaves the board unchanged. */
bool units_evict (struct units_stay *stay, const struct units_candidates *candidates, size_t steps_end);

/* ---- units_overbooking.c */

#define UNITS_COUNTED_BUCKETS_MAX 1024

/* Counts the stays without a unit in each of `count` buckets, at most UNITS_COUNTED_BUCKETS_MAX. False if there are too
 * many to count. */
bool units_count_unassigned (struct units_board *board, uint64_t first, size_t count, uint32_t *stays);

/* Whether the offer's overbooking covers this lifted stay. If so, the stay counts against it from now on. */
bool units_overbook (struct units_stay *stay);

/* ---- units_follow.c */

/* A change with one edit, which gives the reservation the stays of the demand. */
struct units_change *units_edit_for (struct service_call *call, const struct units_demand *demand);

/* ---- units_settle.c */

/* After units_change_solve: checks that no guest moves into an occupied room. With `may_move`, unlocked guests who move in
 * get rooms that are vacant and if possible clean, and parties that have shrunk get units of their size. False if the
 * change has a problem. */
bool units_settle (struct units_change *change, bool may_move);

/* Before units_change_commit: marks the rooms that guests leave as dirty. Tables and courts have no condition. */
void units_make_left_dirty (struct units_change *change);

/* ---- units_change.c */

/* Adds an edit. The caller changes `after`, a copy of `before`: a place without units gets some, and a place with units
 * keeps them if it can or must. */
struct units_edit *units_change_edit (
    struct units_change *change, const struct id *reservation, const struct unit_booking *before);

/* Puts the edited stays on their boards. False if the change has a problem. */
bool units_change_solve (struct units_change *change);

/* Lets the plan count how the edits change the upgrades. */
void units_change_plan_upgrades (struct units_change *change, struct counter_plan *plan);

/* Writes the change, and then gives units to overbooked stays where it has made room. Returns the number of stays of
 * other reservations that the change itself has moved. It frees the change and all later allocations of the call. */
size_t units_change_commit (struct units_change *change);

/* Gives units to the offer's overbooked stays that have a bucket in [begin, end), as far as they fit. */
void units_offer_room (struct service_call *call, const struct id *offer, uint64_t begin, uint64_t end);

bool units_booking_equal (const struct unit_booking *a, const struct unit_booking *b);

#endif
