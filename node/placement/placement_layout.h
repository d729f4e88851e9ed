/* Placement on groups: which nodes should hold each shard. The system shard belongs to no group.
 *
 * Module: node/placement, pure. A function of the record alone, so it is not stored. Thread safety: no shared state.
 * Source: Thaler and Ravishankar 1998 (rendezvous hashing); Mirrokni, Thorup, Zadimoghaddam 2018 (bounded loads).
 *
 * Each group has a quota of shards. A shard stays with the group that has most of its replicas while that quota lasts.
 * Otherwise it goes to the group with the highest hash that has room.
 *
 * Invariants
 *   1. A move towards the layout leaves each shard with its group, and brings it one replica nearer.
 *   2. A row that is all in its group changes by one replica at most, to span more zones or to even out the load.
 *      Because of 1 and 2, moving ends.
 */
#ifndef MAITRED_NODE_PLACEMENT_PLACEMENT_LAYOUT_H
#define MAITRED_NODE_PLACEMENT_PLACEMENT_LAYOUT_H

#include "node/placement/placement_groups.h"

#define PLACEMENT_LAYOUT_SHARDS_MAX 4096

struct placement_layout {
    struct placement_home {
        uint8_t group, count, nodes[PLACEMENT_FACTOR_HIGH];
        bool arrived; /* its row is all in its group */
    } homes[PLACEMENT_LAYOUT_SHARDS_MAX + 1];
};

/* Pre: record->has_groups. */
void placement_layout_plan (const struct placement *record, uint32_t shard_count, struct placement_layout *layout);

/* The layout of a new cluster, with each shard's preferred leader first. Pre: placement_groups_fit. False: no memory. */
WARN_UNUSED bool placement_layout_first (
    const struct first_placement *first, uint32_t shard_count, struct arena *arena, struct placement_layout *layout);

bool placement_layout_has (const struct placement_layout *layout, uint32_t shard, uint32_t node);

/* The replicas that have to move, apart from those by which a row has to get wider. Pre: record->has_groups. */
uint32_t placement_layout_distance (const struct placement *record, uint32_t shard_count);

/* The same on every machine. */
uint64_t placement_layout_hash (uint32_t shard, uint32_t other);

#endif
