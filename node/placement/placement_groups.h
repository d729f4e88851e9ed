/* Placement on groups: which nodes form a group. A shard has all its replicas in one group (placement_layout.h).
 *
 * Module: node/placement, pure. Thread safety: no shared state.
 * Source: Cidon et al. 2013, "Copysets".
 *
 * Invariants, after placement_groups_arrange
 *   1. Every node that stays is in one group, and no other node is.
 *   2. Each group can hold a row, with no more replicas in one zone than the cluster's zones make necessary.
 *   3. There are as many groups as 2 allows. The remaining nodes enlarge groups.
 *   4. A node changes its group only if 2 or 3 needs it.
 */
#ifndef MAITRED_NODE_PLACEMENT_PLACEMENT_GROUPS_H
#define MAITRED_NODE_PLACEMENT_PLACEMENT_GROUPS_H

#include "node/placement/placement_rows.h"

#define PLACEMENT_GROUP_MAX UINT8_MAX

/* The nodes that stay, by their numbers. */
struct placement_grouping {
    uint32_t nodes;
    uint32_t width, zone_width;                     /* the replicas of a row, and the most of them in one zone */
    uint8_t zones[PLACEMENT_MEMBERS_COUNT_MAX + 1]; /* the first node of its zone; 0 if the node does not stay */
    uint8_t groups[PLACEMENT_MEMBERS_COUNT_MAX + 1];
};

void placement_grouping_of (const struct placement *record, uint32_t shard_count, struct placement_grouping *grouping);

/* In proportion to the rows that the group can hold if none of its nodes holds more than a given number. */
uint32_t placement_grouping_capacity (const struct placement_grouping *grouping, uint32_t group);

/* Adapts the record's groups, if it has any, to its members and its replication factor. False: no memory. */
WARN_UNUSED bool placement_groups_arrange (struct placement *record, uint32_t shard_count, struct arena *arena);

/* Whether a cluster with these settings can have groups. */
bool placement_groups_fit (uint32_t shard_count, uint32_t replication);
#define PLACEMENT_GROUPS_NEED "groups need three or five replicas and at most 3332 shards"

/* 0: none. */
static inline uint32_t placement_group_of (const struct placement *record, uint32_t node)
{
    return node >= 1 && node <= record->groups.len ? record->groups.data[node - 1] : 0;
}

#endif
