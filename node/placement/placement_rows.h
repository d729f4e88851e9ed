/* Who holds which replica, once a node has joined or left: a row a shard, in the record of the system shard.
 *
 * Room: node/placement, pure. Ownership: rows are plain values; a record's bytes are copied before they are changed.
 * Thread safety: no shared state.
 *
 * A row names the replicas that its shard should have, the one that should lead first, and at most one that leaves as soon as
 * they are in. Until then that one counts: its node keeps it, and is listened to.
 *
 * A cluster that began with one node has as many copies as nodes, until there are all. An even number of voters is no better than
 * one less, and worse when one of them is gone: then the newest replica only learns. It stands last.
 *
 * Invariants (placement_rows_valid)
 *   1. A node stands in a row once. Every id was given out before, to that node alone.
 *   2. All rows have room for equally many replicas, and for no fewer than the replication factor.
 */
#ifndef MAITRED_NODE_PLACEMENT_PLACEMENT_ROWS_H
#define MAITRED_NODE_PLACEMENT_PLACEMENT_ROWS_H

#include "node/placement/placement.h"
#include "node/raft/raft.h"

#define PLACEMENT_REPLICAS_MAX 7
/* The replication factors between which a running cluster can change. */
#define PLACEMENT_FACTOR_LOW 3
#define PLACEMENT_FACTOR_HIGH 5

struct placement_slot {
    uint32_t node; /* 0: nobody */
    uint64_t replica;
};

struct placement_row {
    uint32_t count;
    struct placement_slot wanted[PLACEMENT_REPLICAS_MAX];
    struct placement_slot leaves;
};

/* Pre: record->has_rows, shard <= shard_count. */
void placement_row_get (
    const struct placement *record, uint32_t shard_count, uint32_t shard, struct placement_row *row);
/* Pre: record->rows is the caller's own copy. False: the id is too far from the first one for the record. */
WARN_UNUSED bool placement_row_put (
    struct placement *record, uint32_t shard_count, uint32_t shard, const struct placement_row *row);

/* How many of the row's replicas vote: the first ones. */
uint32_t placement_row_voters (const struct placement *record, uint32_t shard_count, const struct placement_row *row);
/* Puts the one last that only learns. placement_row_put does so, too. */
void placement_row_order (const struct placement *record, uint32_t shard_count, struct placement_row *row);
/* The members that the shard is to have. */
void placement_row_members (
    const struct placement *record, uint32_t shard_count, uint32_t shard, struct raft_configuration *members);

/* The nodes that vote in the shard for sure, and how many: while it moves those of before, the one that is being replaced among
 * them. */
uint32_t placement_row_certain (
    const struct placement *record, uint32_t shard_count, uint32_t shard, uint32_t nodes[PLACEMENT_REPLICAS_MAX]);

/* A copy of the rows in the arena, to be changed; NULL in rows.data without memory. */
struct bytes placement_rows_copy (const struct placement *record, struct arena *arena);
/* Room for rows of at most so many replicas; all empty. */
struct bytes placement_rows_new (uint32_t shard_count, uint32_t replication, struct arena *arena);
/* Whether the record can hold rows of so many replicas. */
bool placement_rows_fit (uint32_t shard_count, uint32_t slots);
/* Copies the rows into ones with room for so many replicas; the replication factor stays. False: no memory. */
WARN_UNUSED bool placement_rows_widen (
    struct placement *record, uint32_t shard_count, uint32_t slots, struct arena *arena);
uint32_t placement_replication (const struct placement *record, uint32_t shard_count);

bool placement_rows_valid (const struct placement *record, uint32_t shard_count);

/* The node's slot in a row, among those wanted or as the one that leaves; NULL: none. */
const struct placement_slot *placement_row_find (const struct placement_row *row, uint32_t node);

#endif
