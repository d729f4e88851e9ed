#include "node/health/leadership.h"

#define BALANCE_SYNC_MS 100 /* a handover stops writes for several syncs, which balance alone is not worth */

/* The best that the leader and the candidates offer, each among those that pass the comparisons before it. */
struct best {
    enum leadership_obstacle obstacle;
    uint64_t delay_ms;
    uint32_t broken_links;
};

static uint64_t delay_ms (const struct leadership_node *node)
{
    return (uint64_t) node->sync_ms + node->network_ms;
}

bool leadership_is_quick (uint64_t delay_ms, uint64_t least_ms)
{
    return delay_ms <= 2 * least_ms + LEADERSHIP_NOISE_MS;
}

/* Between this and leadership_is_quick, a node neither loses nor gains a leadership. */
static bool is_slow (const struct leadership_node *node, const struct best *best)
{
    return delay_ms (node) > 3 * (best->delay_ms + LEADERSHIP_NOISE_MS / 2);
}

bool leadership_is_troubled (const struct leadership_node *node)
{
    return node->obstacle != LEADERSHIP_NO_OBSTACLE || node->broken_links > 0 ||
           !leadership_is_quick (delay_ms (node), 0);
}

struct leadership_node leadership_disk_of (const struct leadership_node *node)
{
    return (struct leadership_node){.obstacle = node->is_full ? LEADERSHIP_DISK_FULL : LEADERSHIP_NO_OBSTACLE,
        .sync_ms = node->sync_ms >= BALANCE_SYNC_MS ? node->sync_ms : 0,
        .is_full = node->is_full};
}

static bool is_among (const struct leadership_node *node, const struct best *best)
{
    return node->obstacle == best->obstacle && leadership_is_quick (delay_ms (node), best->delay_ms) &&
           node->broken_links <= best->broken_links;
}

static struct best find_best (
    const struct leadership_node *leader, const struct leadership_candidate *candidates, size_t count)
{
    struct best best = {leader->obstacle, delay_ms (leader), UINT32_MAX};
    for (size_t i = 0; i < count; i++) {
        const struct leadership_node *node = candidates[i].node;
        if (node->obstacle < best.obstacle || (node->obstacle == best.obstacle && delay_ms (node) < best.delay_ms))
            best = (struct best){node->obstacle, delay_ms (node), UINT32_MAX};
    }
    if (leader->obstacle == best.obstacle && !is_slow (leader, &best))
        best.broken_links = leader->broken_links;
    for (size_t i = 0; i < count; i++)
        if (is_among (candidates[i].node, &best))
            best.broken_links = candidates[i].node->broken_links;
    return best;
}

struct leadership_choice leadership_choose (
    const struct leadership_node *leader, const struct leadership_candidate *candidates, size_t count)
{
    const struct best best = find_best (leader, candidates, count);
    const struct leadership_candidate *first = NULL;
    for (size_t i = 0; i < count; i++) {
        const struct leadership_candidate *next = &candidates[i];
        if (is_among (next->node, &best) &&
            (first == NULL || next->lag < first->lag || (next->lag == first->lag && next->rank < first->rank)))
            first = next;
    }
    if (first == NULL)
        return (struct leadership_choice){LEADERSHIP_STAYS, NULL};
    if (leader->obstacle > best.obstacle || (leader->disk_hangs && is_slow (leader, &best)))
        return (struct leadership_choice){LEADERSHIP_URGENT, first};
    if (is_slow (leader, &best) || leader->broken_links > best.broken_links)
        return (struct leadership_choice){LEADERSHIP_BETTER, first};
    return first->rank == 0 && first->node->sync_ms < BALANCE_SYNC_MS
               ? (struct leadership_choice){LEADERSHIP_PREFERRED, first}
               : (struct leadership_choice){LEADERSHIP_STAYS, NULL};
}
