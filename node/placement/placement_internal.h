/* What placement.c and placement_members.c share.
 *
 * Room: node/placement, internal.
 */
#ifndef MAITRED_NODE_PLACEMENT_PLACEMENT_INTERNAL_H
#define MAITRED_NODE_PLACEMENT_PLACEMENT_INTERNAL_H

#include "node/placement/placement.h"

/* The node's row, made where there is none, in a copy of the array: the old one is as large as it was decoded, and stays what it
 * was. NULL: no memory, or too many. */
struct placed_node *placement_node_own (struct placement *record, uint64_t node, struct arena *arena);

/* The folder is refused from now on. False: no memory. */
WARN_UNUSED bool placement_retire (struct placed_node *row, const struct id *folder, struct arena *arena);

/* Ends the change that is under way if its moves are done, and the number has a folder, or needs none any more. */
void placement_finish (struct placement *record);

/* Whether the node is on its way out, or was never heard of since it was invited. */
bool placement_leaves (const struct placement *record, uint64_t node);

/* The node whose join or removal the running replacement has interrupted; 0: none. */
uint64_t placement_interrupted (const struct placement *record);

/* Makes the rows and the members the record's own copy. Without rows, they are taken from `first`. */
WARN_UNUSED enum placement_verdict placement_take_rows (struct placement *record, bool has_first,
    const struct first_placement *first, uint32_t shard_count, struct arena *arena);

/* Begins the change whose new replicas have the ids from `first` on. False: no memory. */
WARN_UNUSED bool placement_run (struct placement *record, uint64_t node, uint64_t first, uint32_t shard_count,
    uint64_t time_ms, struct arena *arena);

/* The change that has just begun takes over the unfinished moves of the one that it interrupts. */
void placement_inherit (struct placement *record, const struct placement *before, uint8_t *phases);

#endif
