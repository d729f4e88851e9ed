/* Finds units for one stay, in four steps of rising cost.
 *
 *   1. A candidate that is free for the whole stay.
 *   2. A proof that some bucket cannot serve the stay, however its guests are arranged.
 *   3. Chain swaps. Unit A is free until bucket t, and unit B is free at t. The stays of A and B from t on are exchanged
 *      up to the first moment at which no stay of either continues, so A becomes free at t. This moves only stays that
 *      begin after the new one. With units that are all alike and no locks or blocks, it always succeeds.
 *   4. A backtracking search: put the stay somewhere, and find new units for those that it displaces. Each stay is decided
 *      once, so it finds every arrangement unless it reaches a limit. It tries few moves first. If a short run
 *      decides nothing, the local search of units_evict.c gets a turn before the long one.
 */
#include "node/services/inventory/units/units_board.h"

#include "node/services/inventory/units/units_join.h"
#include "schemas/runtime/assert.h"

#define CHAIN_STARTS_MAX 8    /* units that step 3 tries to clear */
#define CHAIN_PARTNERS_MAX 32 /* units that it tries to swap with at one bucket */
#define SHORT_SEARCH_STEPS_MAX 500
#define EVICTION_STEPS_MAX 10000
#define SEARCH_STEPS_MAX 40000
#define SEARCH_MOVES_MAX 48

/* For undoing chain swaps. */
struct units_move {
    struct units_move *next;
    struct units_stay *stay;
    uint32_t unit; /* where it was */
};

struct search {
    struct units_change *change;
    struct units_board *board;
    struct units_stay *stay;
    struct units_candidates *candidates; /* of the stay */
    struct units_move *moves;            /* the latest first */
    size_t steps_end;
    uint32_t decided; /* the mark of stays that step 4 has placed */
    bool cut_off;     /* step 4 has left out something for needing more moves */
    struct units_stay *pending[SEARCH_MOVES_MAX + 1];
};

bool units_is_fixed (struct units_stay *stay)
{
    if (stay->pinned || (stay->now.flags & (UNITS_FLAG_FIXED | UNITS_FLAG_BLOCK)) != 0)
        return true;
    if ((stay->now.flags & UNITS_FLAG_ARRIVED) == 0)
        return false;
    /* A check-in covers the whole reservation, also a second room that the guest will move into next week. */
    units_board_time (stay->board);
    return stay->board->head.bucket_kind != BUCKET_KIND_NIGHT || stay->now.begin <= stay->board->now;
}

/* A stay that has begun may be in its unit although nobody has recorded a check-in, unless the units are new. */
bool units_may_make_way (struct units_stay *other, const struct units_stay *stay)
{
    if (other->board->moves_nobody || units_is_fixed (other))
        return false;
    if (other->board->change->is_adoption && other->now.begin >= stay->now.begin)
        return true;
    units_board_time (other->board);
    return other->now.begin >= other->board->past_before;
}

static bool can_move (const struct search *search, struct units_stay *other)
{
    return units_may_make_way (other, search->stay);
}

static bool is_exhausted (const struct search *search)
{
    return units_is_exhausted (search->change, search->steps_end);
}

static struct units_candidates *candidates_of (const struct search *search, const struct units_stay *stay)
{
    if (stay == search->stay && search->candidates != NULL)
        return search->candidates;
    return units_candidates_of (search->board, stay->now.people, (stay->now.flags & UNITS_FLAG_WALK_IN) != 0);
}

/* ---- step 1 */

static bool are_free_until (const uint64_t *untils, const struct units_set *units, uint64_t end)
{
    for (size_t i = 0; i < units->count; i++)
        if (untils[units->numbers[i]] < end)
            return false;
    return true;
}

/* Adds `side` to the units that are occupied in this bucket. */
static void mark_neighbours (struct units_board *board, uint64_t bucket, uint8_t side, uint8_t *sides)
{
    const uint64_t *untils = units_board_all_free_until (board, bucket, bucket + 1);
    for (size_t unit = 0; unit < board->layout.count; unit++)
        sides[unit] |= untils[unit] == bucket ? side : 0;
}

/* Among the best free candidates, one whose neighbours adjoin the stay: that leaves the longest gaps for later sales. */
static const struct units_set *find_free (const struct search *search)
{
    const struct units_candidate *best = NULL;
    uint64_t begin = search->stay->now.begin, end = search->stay->now.end;
    uint8_t sides[UNITS_MAX] = {0};
    int best_score = -1;
    if (begin > 0)
        mark_neighbours (search->board, begin - 1, 1, sides);
    if (end <= UINT32_MAX)
        mark_neighbours (search->board, end, 2, sides);
    const uint64_t *untils = units_board_all_free_until (search->board, begin, end);
    for (size_t i = 0; i < search->candidates->count && best_score < 2; i++) {
        const struct units_candidate *candidate = &search->candidates->list[i];
        unsigned adjoins = 0;
        if (best != NULL && candidate->rank > best->rank)
            break;
        if (!are_free_until (untils, &candidate->units, end))
            continue;
        for (size_t k = 0; k < candidate->units.count; k++)
            adjoins |= sides[candidate->units.numbers[k]];
        int score = __builtin_popcount (adjoins);
        if (score > best_score) {
            best = candidate;
            best_score = score;
        }
    }
    return best != NULL ? &best->units : NULL;
}

/* ---- step 2 */

static bool has_free_unit (struct units_board *board, uint64_t bucket)
{
    board->change->steps += board->layout.count / 128;
    for (uint32_t unit = 0; unit < board->layout.count; unit++)
        if (!board->layout.specs[unit].removed && units_board_is_free (board, unit, bucket, bucket + 1))
            return true;
    return false;
}

static bool reaches_free_unit (const struct search *search, const struct units_candidates *candidates, uint64_t bucket)
{
    for (size_t i = 0; i < candidates->count; i++)
        for (size_t k = 0; k < candidates->list[i].units.count; k++)
            if (units_board_is_free (search->board, candidates->list[i].units.numbers[k], bucket, bucket + 1))
                return true;
    return false;
}

/* Whether guests could make way for each other in this bucket until one of them takes a free unit. A party at several
 * tables might also make room by taking fewer. */
static bool may_make_room (
    const struct search *search, struct units_candidates *candidates, uint64_t bucket, uint32_t mark)
{
    candidates->mark = mark;
    search->change->steps += candidates->count / 128;
    if (reaches_free_unit (search, candidates, bucket))
        return true;
    for (size_t i = 0; i < candidates->count && !is_exhausted (search); i++)
        for (size_t k = 0; k < candidates->list[i].units.count; k++) {
            struct units_stay *other =
                units_board_first (search->board, candidates->list[i].units.numbers[k], bucket, bucket + 1);
            if (other == NULL || !can_move (search, other))
                continue;
            struct units_candidates *theirs = candidates_of (search, other);
            if (other->now.units.count > 1 || (theirs->mark != mark && may_make_room (search, theirs, bucket, mark)))
                return true;
        }
    return false;
}

static bool find_full_bucket (const struct search *search, uint64_t *bucket)
{
    bool joins = search->board->head.kind == OFFER_KIND_TABLE; /* for others, loading every guest would be in vain */
    const bool *alone = search->candidates->alone;
    uint64_t end = search->stay->now.end;
    for (uint64_t at = units_board_next_full (search->board, alone, search->stay->now.begin, end);
         at < end && !is_exhausted (search); at = units_board_next_full (search->board, alone, at + 1, end))
        if ((!joins && !has_free_unit (search->board, at)) ||
            !may_make_room (search, search->candidates, at, ++search->change->mark)) {
            *bucket = at;
            return true;
        }
    return false;
}

/* The free units, and those that parties at several tables could give up. Stops counting at `enough`. */
static size_t count_spare (const struct search *search, uint64_t bucket, size_t enough)
{
    struct units_board *board = search->board;
    const uint64_t *untils = units_board_all_free_until (board, bucket, bucket + 1);
    size_t spare = 0;
    for (uint32_t unit = 0; unit < board->layout.count; unit++)
        spare += untils[unit] > bucket && !board->layout.specs[unit].removed;
    for (uint32_t unit = 0; unit < board->layout.count && spare < enough; unit++) {
        if (is_exhausted (search))
            return enough;
        struct units_stay *stay = units_board_first (board, unit, bucket, bucket + 1);
        if (stay == NULL || stay->now.units.count == 1 || stay->now.units.numbers[0] != unit ||
            !can_move (search, stay))
            continue;
        size_t fewest = units_candidates_fewest (candidates_of (search, stay));
        spare += fewest < stay->now.units.count ? stay->now.units.count - fewest : 0;
    }
    return spare;
}

bool units_may_spare (struct units_board *board, uint64_t begin, uint64_t end, size_t units)
{
    const struct search search = {.change = board->change, .board = board, .steps_end = UNITS_CHANGE_STEPS_MAX};
    for (uint64_t bucket = begin; bucket < end && board->head.overbooking == 0; bucket++)
        if (count_spare (&search, bucket, units) < units)
            return false;
    return true;
}

/* ---- step 3 */

/* Collects the stays of two units that overlap `first`, or each other from there. False if one cannot change over. */
static bool collect_chain (const struct search *search, struct units_stay *first, uint32_t a, uint32_t b)
{
    uint32_t mark = ++search->change->mark;
    struct units_stay *last = first;
    first->mark = mark;
    first->chain_next = NULL;
    for (struct units_stay *stay = first; stay != NULL; stay = stay->chain_next) {
        uint32_t other = stay->now.units.numbers[0] == a ? b : a;
        if (is_exhausted (search) || stay->now.units.count != 1 || !can_move (search, stay) ||
            !candidates_of (search, stay)->alone[other])
            return false;
        for (struct units_stay *next = units_board_first (search->board, other, stay->now.begin, stay->now.end);
             next != NULL; next = units_board_first (search->board, other, next->now.end, stay->now.end)) {
            if (next->mark == mark)
                continue;
            next->mark = mark;
            next->chain_next = NULL;
            last->chain_next = next;
            last = next;
        }
    }
    return true;
}

static void swap_chain (struct search *search, struct units_stay *first, uint32_t a, uint32_t b)
{
    const struct units_move *earlier = search->moves;
    for (struct units_stay *stay = first; stay != NULL; stay = stay->chain_next) {
        struct units_move *move = search->change->spare_moves;
        if (move != NULL)
            search->change->spare_moves = move->next;
        else
            move = units_change_alloc (search->change, sizeof *move);
        *move = (struct units_move){.next = search->moves, .stay = stay, .unit = stay->now.units.numbers[0]};
        search->moves = move;
        units_board_lift (stay);
    }
    for (const struct units_move *move = search->moves; move != earlier; move = move->next) {
        struct units_set other = units_set_of (move->unit == a ? b : a);
        units_board_put (move->stay, &other);
    }
}

/* The oldest move of a stay says where it was at first. */
static void end_swaps (struct search *search, bool undo)
{
    for (struct units_move *move = search->moves; undo && move != NULL; move = move->next) {
        units_board_lift (move->stay);
        move->stay->now.units.numbers[0] = (uint16_t) move->unit;
    }
    while (search->moves != NULL) {
        struct units_move *move = search->moves;
        if (move->stay->now.units.count == 0) {
            struct units_set first = units_set_of (move->stay->now.units.numbers[0]);
            units_board_put (move->stay, &first);
        }
        search->moves = move->next;
        move->next = search->change->spare_moves;
        search->change->spare_moves = move;
    }
}

/* Goes through units by how long they stay free from a bucket on, the longest first. */
struct ranking {
    const bool *allowed;
    uint64_t begin, end;
    uint64_t until; /* of the present unit: it is free in [begin, until) */
    uint32_t unit;
};

static bool ranking_next (struct units_board *board, struct ranking *ranking)
{
    struct ranking best = *ranking;
    const uint64_t *untils = units_board_all_free_until (board, ranking->begin, ranking->end);
    bool found = false;
    for (uint32_t unit = 0; unit < board->layout.count; unit++) {
        if (!ranking->allowed[unit])
            continue;
        uint64_t until = untils[unit];
        bool is_later = until < ranking->until || (until == ranking->until && unit > ranking->unit);
        if (is_later && (!found || until > best.until)) {
            best.until = until;
            best.unit = unit;
            found = true;
        }
    }
    board->change->steps += 1 + board->layout.count / 16;
    *ranking = best;
    return found;
}

/* Moves `occupant` out of `unit`, by a swap with a unit that is free in this bucket. */
static bool swap_out (struct search *search, struct units_stay *occupant, uint32_t unit, uint64_t bucket)
{
    struct ranking partners = {
        .allowed = candidates_of (search, occupant)->alone, .begin = bucket, .until = UINT64_MAX};
    partners.end = occupant->now.end > search->stay->now.end ? occupant->now.end : search->stay->now.end;
    for (int tries = 0; tries < CHAIN_PARTNERS_MAX && !is_exhausted (search); tries++) {
        if (!ranking_next (search->board, &partners) || partners.until == bucket)
            break;
        if (collect_chain (search, occupant, unit, partners.unit)) {
            swap_chain (search, occupant, unit, partners.unit);
            return true;
        }
    }
    return false;
}

static bool clear_unit (struct search *search, uint32_t unit)
{
    uint64_t begin = search->stay->now.begin, end = search->stay->now.end;
    for (struct units_stay *occupant; (occupant = units_board_first (search->board, unit, begin, end)) != NULL;) {
        uint64_t bucket = occupant->now.begin > begin ? occupant->now.begin : begin;
        if (!can_move (search, occupant) || !swap_out (search, occupant, unit, bucket))
            return false;
        begin = bucket + 1;
    }
    return true;
}

static bool place_by_swaps (struct search *search)
{
    const struct units_occupant *stay = &search->stay->now;
    struct ranking starts = {
        .allowed = search->candidates->alone, .begin = stay->begin, .end = stay->end, .until = UINT64_MAX};
    for (int tries = 0; tries < CHAIN_STARTS_MAX && !is_exhausted (search); tries++) {
        if (!ranking_next (search->board, &starts))
            break;
        bool cleared = clear_unit (search, starts.unit);
        end_swaps (search, !cleared);
        if (cleared) {
            struct units_set units = units_set_of (starts.unit);
            units_board_put (search->stay, &units);
            return true;
        }
    }
    return false;
}

/* ---- step 4 */

/* Lists the occupants that are in the way of the stay in these units. False if one must stay, or there are too many. */
static bool find_displaced (struct search *search, const struct units_stay *stay, const struct units_set *units,
    size_t most, struct units_stay **displaced, size_t *count)
{
    *count = 0;
    for (size_t i = 0; i < units->count; i++) {
        uint32_t unit = units->numbers[i];
        for (struct units_stay *other = units_board_first (search->board, unit, stay->now.begin, stay->now.end);
             other != NULL; other = units_board_first (search->board, unit, other->now.end, stay->now.end)) {
            size_t at = 0;
            while (at < *count && displaced[at] != other)
                at++;
            if (other->mark == search->decided || !can_move (search, other))
                return false;
            if (at == most) {
                search->cut_off = true;
                return false;
            }
            displaced[at] = other;
            *count += at == *count;
        }
    }
    return true;
}

static bool place_pending (struct search *search, size_t pending, size_t moves_left);

/* Puts the last pending stay into these units, and goes on with the rest and those that it displaces. */
static bool try_units (struct search *search, size_t pending, size_t moves_left, const struct units_set *units)
{
    struct units_stay *stay = search->pending[pending - 1], *displaced[SEARCH_MOVES_MAX];
    struct units_set before[SEARCH_MOVES_MAX];
    size_t count;
    if (!find_displaced (search, stay, units, moves_left, displaced, &count))
        return false;
    for (size_t i = 0; i < count; i++) {
        before[i] = displaced[i]->now.units;
        units_board_lift (displaced[i]);
        search->pending[pending - 1 + i] = displaced[i];
    }
    units_board_put (stay, units);
    stay->mark = search->decided;
    if (place_pending (search, pending - 1 + count, moves_left - count))
        return true;
    stay->mark = 0;
    units_board_lift (stay);
    for (size_t i = 0; i < count; i++)
        units_board_put (displaced[i], &before[i]);
    search->pending[pending - 1] = stay;
    return false;
}

static size_t count_free (struct search *search, const struct units_stay *stay, size_t enough)
{
    const struct units_candidates *candidates = candidates_of (search, stay);
    const uint64_t *untils = units_board_all_free_until (search->board, stay->now.begin, stay->now.end);
    size_t count = 0;
    for (size_t i = 0; i < candidates->count && count < enough; i++)
        count += are_free_until (untils, &candidates->list[i].units, stay->now.end);
    search->change->steps += 1 + candidates->count / 16;
    return count;
}

static void exchange_pending (struct search *search, size_t a, size_t b)
{
    struct units_stay *stay = search->pending[a];
    search->pending[a] = search->pending[b];
    search->pending[b] = stay;
}

/* The stay with the fewest free candidates goes first, so that a dead end is found before the easy choices multiply. */
static bool place_pending (struct search *search, size_t pending, size_t moves_left)
{
    size_t hardest = 0, fewest = SIZE_MAX;
    if (pending == 0)
        return true;
    for (size_t i = 0; i < pending && fewest > 0; i++) {
        size_t count = count_free (search, search->pending[i], fewest);
        hardest = count < fewest ? i : hardest;
        fewest = count < fewest ? count : fewest;
    }
    exchange_pending (search, hardest, pending - 1);
    const struct units_stay *stay = search->pending[pending - 1];
    const struct units_candidates *candidates = candidates_of (search, stay);
    search->cut_off = search->cut_off || moves_left == 0;
    for (int displaces = fewest == 0; displaces <= (moves_left > 0); displaces++)
        for (size_t i = 0; i < candidates->count && !is_exhausted (search); i++) {
            const struct units_set *units = &candidates->list[i].units;
            if (units_board_are_free (search->board, units, stay->now.begin, stay->now.end) == (displaces == 0) &&
                try_units (search, pending, moves_left, units))
                return true;
        }
    exchange_pending (search, hardest, pending - 1);
    return false;
}

static size_t steps_end_after (const struct units_change *change, size_t steps)
{
    return change->steps + steps < UNITS_CHANGE_STEPS_MAX ? change->steps + steps : UNITS_CHANGE_STEPS_MAX;
}

static bool backtrack (struct search *search, size_t steps)
{
    static const uint8_t limits[] = {1, 2, 3, 4, 6, 8, 12, 16, 24, SEARCH_MOVES_MAX};
    search->steps_end = steps_end_after (search->change, steps);
    search->decided = ++search->change->mark;
    search->cut_off = true;
    for (size_t i = 0; i < sizeof limits && search->cut_off && !is_exhausted (search); i++) {
        search->cut_off = false;
        search->pending[0] = search->stay;
        if (place_pending (search, 1, limits[i]))
            return true;
    }
    return false;
}

static bool place_by_search (struct search *search)
{
    if (backtrack (search, SHORT_SEARCH_STEPS_MAX))
        return true;
    if (!is_exhausted (search))
        return false; /* it has tried everything */
    return units_evict (search->stay, search->candidates, steps_end_after (search->change, EVICTION_STEPS_MAX)) ||
           backtrack (search, SEARCH_STEPS_MAX);
}

/* ---- all steps */

static struct units_candidates *only_candidate (struct units_board *board, const struct units_set *units)
{
    struct units_candidates *only = units_change_alloc (board->change, sizeof *only);
    only->count = 1;
    only->list = units_change_alloc (board->change, sizeof *only->list);
    only->list->units = *units;
    only->alone = units_change_alloc (board->change, board->layout.count * sizeof *only->alone);
    only->alone[units->numbers[0]] = units->count == 1;
    return only;
}

bool units_search (struct units_stay *stay, const struct units_set *required, uint64_t *bucket)
{
    struct search search = {
        .change = stay->board->change, .board = stay->board, .stay = stay, .steps_end = UNITS_CHANGE_STEPS_MAX};
    maitre_assert (stay->now.units.count == 0);
    search.candidates = required != NULL ? only_candidate (stay->board, required) : candidates_of (&search, stay);
    *bucket = stay->now.begin;
    if (search.change->steps >= UNITS_CHANGE_STEPS_LAST)
        return false;
    const struct units_set *units = find_free (&search);
    if (units != NULL) {
        units_board_put (stay, units);
        return true;
    }
    return !find_full_bucket (&search, bucket) && (place_by_swaps (&search) || place_by_search (&search));
}

/* Takes the units from the stays that have them. Those that find no others must be overbooked. */
static bool take_from_others (struct units_stay *stay, const struct units_set *required)
{
    struct search search = {.change = stay->board->change, .board = stay->board, .stay = stay};
    struct units_stay *displaced[SEARCH_MOVES_MAX];
    uint64_t bucket;
    size_t count;
    search.decided = ++search.change->mark;
    if (!find_displaced (&search, stay, required, SEARCH_MOVES_MAX, displaced, &count))
        return false;
    for (size_t i = 0; i < count; i++) {
        units_board_note_room (stay->board, displaced[i]->now.begin, displaced[i]->now.end);
        units_board_lift (displaced[i]);
    }
    units_board_put (stay, required);
    bool allowed = true;
    for (size_t i = 0; i < count; i++)
        allowed = (units_search (displaced[i], NULL, &bucket) || units_overbook (displaced[i])) && allowed;
    return allowed;
}

bool units_place (struct units_stay *stay, const struct units_set *required)
{
    struct units_board *board = stay->board;
    struct units_problem problem = {.verdict = UNITS_FIXED_IS_USED, .offer = board->head.offer};
    if (units_search (stay, required, &problem.bucket))
        return true;
    if (required == NULL) {
        bool walk_in = (stay->now.flags & UNITS_FLAG_WALK_IN) != 0;
        bool has_size = units_are_tables (&board->head)
                            ? units_tables_seat (board->change->call, &board->head, stay->now.people)
                            : units_candidates_of (board, stay->now.people, true)->count > 0;
        if (units_candidates_of (board, stay->now.people, walk_in)->count > 0 && units_overbook (stay))
            return true;
        problem.verdict = has_size ? UNITS_NONE_FREE : UNITS_NONE_FITS;
    } else if (board->head.overbooking > 0 && take_from_others (stay, required)) {
        return true;
    }
    if (board->change->problem.verdict == UNITS_FITS)
        board->change->problem = problem;
    return false;
}
