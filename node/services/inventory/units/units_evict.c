/* A local search for a crowded plan (iterative forward search). A stay without units takes those whose occupants cost
 * least to evict, and then these occupants do the same. A stay costs more each time it is evicted, so the search leaves
 * cycles. It finds long chains of moves far sooner than backtracking, but cannot prove that there is none. */
#include "node/services/inventory/units/units_board.h"

#define EVICTED_MAX 48 /* different stays */
#define IMPOSSIBLE UINT64_MAX

struct eviction {
    struct units_stay *first; /* the stay that needs units */
    uint32_t mark;            /* of the stays in `evicted` */
    size_t evicted_count, lifted_count;
    struct {
        struct units_stay *stay;
        struct units_set units; /* that it had */
    } evicted[EVICTED_MAX];
    struct units_stay *lifted[EVICTED_MAX + 1];
};

/* Stops adding at `enough`. */
static uint64_t cost_of (
    const struct eviction *self, const struct units_stay *stay, const struct units_set *units, uint64_t enough)
{
    uint64_t cost = 0;
    for (size_t i = 0; i < units->count; i++)
        for (uint64_t from = stay->now.begin; cost < enough;) {
            struct units_stay *other = units_board_first (stay->board, units->numbers[i], from, stay->now.end);
            if (other == NULL)
                break;
            if (other == self->first || !units_may_make_way (other, self->first))
                return IMPOSSIBLE;
            cost += 1 + (other->mark == self->mark ? other->evictions : 0);
            from = other->now.end;
        }
    return cost;
}

/* NULL if every candidate has an occupant that must stay. */
static const struct units_set *cheapest (
    const struct eviction *self, const struct units_stay *stay, const struct units_candidates *candidates)
{
    const struct units_set *best = NULL;
    uint64_t least = IMPOSSIBLE;
    for (size_t i = 0; i < candidates->count && least > 0; i++) {
        uint64_t cost = cost_of (self, stay, &candidates->list[i].units, least);
        if (cost < least) {
            least = cost;
            best = &candidates->list[i].units;
        }
    }
    return best;
}

static bool evict (struct eviction *self, struct units_stay *stay)
{
    if (stay->mark != self->mark) {
        if (self->evicted_count == EVICTED_MAX)
            return false;
        self->evicted[self->evicted_count].stay = stay;
        self->evicted[self->evicted_count++].units = stay->now.units;
        stay->mark = self->mark;
        stay->evictions = 0;
    }
    stay->evictions++;
    units_board_lift (stay);
    self->lifted[self->lifted_count++] = stay;
    return true;
}

static bool place (struct eviction *self, struct units_stay *stay, const struct units_candidates *candidates)
{
    const struct units_set *units = cheapest (self, stay, candidates);
    struct units_stay *other;
    if (units == NULL)
        return false;
    for (size_t i = 0; i < units->count; i++)
        while ((other = units_board_first (stay->board, units->numbers[i], stay->now.begin, stay->now.end)) != NULL)
            if (!evict (self, other))
                return false;
    units_board_put (stay, units);
    return true;
}

static void undo (struct eviction *self)
{
    units_board_lift (self->first);
    for (size_t i = 0; i < self->evicted_count; i++)
        units_board_lift (self->evicted[i].stay);
    for (size_t i = 0; i < self->evicted_count; i++)
        units_board_put (self->evicted[i].stay, &self->evicted[i].units);
}

bool units_evict (struct units_stay *stay, const struct units_candidates *candidates, size_t steps_end)
{
    struct units_change *change = stay->board->change;
    struct eviction self = {.first = stay, .mark = ++change->mark};
    bool placed = !units_is_exhausted (change, steps_end) && place (&self, stay, candidates);
    while (placed && self.lifted_count > 0) {
        struct units_stay *next = self.lifted[--self.lifted_count];
        bool walk_in = (next->now.flags & UNITS_FLAG_WALK_IN) != 0;
        placed = !units_is_exhausted (change, steps_end) &&
                 place (&self, next, units_candidates_of (next->board, next->now.people, walk_in));
    }
    if (!placed)
        undo (&self);
    return placed;
}
