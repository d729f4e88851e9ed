/* A follower frees its history (node/services/state.h) after each write-back, and loads it again when it begins to lead.
 * Until then the new leader reads old rows from the disk. A new booking needs none of them. */
#include "node/upkeep/upkeep.h"

#define VISITS_A_TURN 1024
#define SMALL_SHARE 16 /* a node that uses less than this part of its memory for state keeps everything */

static bool may_shed (const struct core *core, const struct replica *replica)
{
    return replica->leader_node != 0 && replica->leader_node != core->config.node && !replica->warming &&
           !replica->dead && !replica->damaged;
}

void shed_begin (struct upkeep *upkeep, struct replica *replica)
{
    if (upkeep->budget.used_bytes > upkeep->budget.max_bytes / SMALL_SHARE)
        upkeep->shedding = replica->shedding = true;
}

void shed_leader_changed (struct upkeep *upkeep, struct replica *replica)
{
    if (replica->leader_node == upkeep->core->config.node && table_warm_again (replica->table))
        upkeep->warming = replica->warming = true;
    shed_begin (upkeep, replica);
}

void shed_step (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    for (uint32_t shard = 0; upkeep->shedding && shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica == NULL || !replica->shedding)
            continue;
        replica->shedding = may_shed (core, replica) && !table_shed (replica->table, VISITS_A_TURN);
        return;
    }
    upkeep->shedding = false;
}
