/* Who gives what to whom when a node joins or leaves: as few replicas as can be move, and all nodes hold and lead alike.
 *
 * Room: node/placement, pure. A function of the record alone, so the system shard computes it when it applies the entry.
 * Thread safety: no shared state.
 *
 * Invariants
 *   1. A row gives away one replica at most in one change, and never before the last one that left it is out.
 *   2. Zones first: as few replicas of a row as possible share a zone, so five stand in three zones as 2, 2 and 1.
 *   3. With groups, a change makes only the moves that concern its node. Later steps make the rest (placement_resize.h).
 */
#ifndef MAITRED_NODE_PLACEMENT_PLACEMENT_SPREAD_H
#define MAITRED_NODE_PLACEMENT_PLACEMENT_SPREAD_H

#include "node/placement/placement_layout.h"

/* New replicas get ids from `first` on. *used: how many ids that were at most. The record's rows are changed in place: they
 * are a copy. False: an id is too far from the first one for the record. */
struct placement_spread {
    struct placement *record;
    uint32_t shard_count;
    uint64_t first;
    const uint64_t *down; /* nodes that get a replica last, and lose one first */
    size_t down_count;
    struct placement_layout *layout; /* NULL without groups */
};

/* Before a spread: adapts the record's groups, if it has any, and makes the spread follow them. False: no memory. */
WARN_UNUSED bool placement_spread_follow_groups (struct placement_spread *spread, struct arena *arena);

/* What the node is to hold, given its share. Where nodes were missing for whole rows, it gets a replica of each. */
WARN_UNUSED bool placement_spread_in (const struct placement_spread *spread, uint32_t node);
/* What the node was to give away and still has stays with it, and it gets its share of the rest. Pre: the record's running change
 * is its removal. */
WARN_UNUSED bool placement_spread_back (const struct placement_spread *spread, uint32_t node);
/* What the node holds goes to the others; a row that all of them are in already gets narrower. Pre: somebody is left. */
WARN_UNUSED bool placement_spread_out (const struct placement_spread *spread, uint32_t node);

/* Each row gains or loses one replica on its way to its width. None gains one while a node is down. */
WARN_UNUSED bool placement_spread_resize (const struct placement_spread *spread, uint32_t system_width);

/* Each row exchanges one replica at most: towards its group, or without groups for one on any other node. */
WARN_UNUSED bool placement_spread_regroup (const struct placement_spread *spread);

/* For a recovery. `load` has the number of replicas by node. A refill widens the row up to `wanted` replicas, as far as
 * there are nodes, with up to PLACEMENT_REPLICAS_MAX new ids for each shard. */
void placement_spread_load (const struct placement_spread *spread, uint32_t load[PLACEMENT_MEMBERS_COUNT_MAX + 1]);
void placement_spread_refill (const struct placement_spread *spread, uint32_t load[PLACEMENT_MEMBERS_COUNT_MAX + 1],
    uint32_t shard, uint32_t wanted, struct placement_row *row);
/* Chooses the preferred leaders of all rows anew. */
WARN_UNUSED bool placement_spread_leaders (const struct placement_spread *spread);

/* Ids that one change may use. */
#define PLACEMENT_SPREAD_IDS(shard_count) (2 * ((uint64_t) (shard_count) + 1))

#endif
