/* What placement.c and placement_members.c share.
 *
 * Room: node/placement, internal.
 */
#ifndef MAITRED_LEGACY_PLACEMENT_PLACEMENT_INTERNAL_H
#define MAITRED_LEGACY_PLACEMENT_PLACEMENT_INTERNAL_H

#include "node/legacy/placement/placement.h"

/* The node's row, made where there is none, in a copy of the array: the old one is as large as it was decoded, and stays what it
 * was. NULL: no memory, or too many. */
struct placed_node *placement_node_own (struct placement *record, uint64_t node, struct arena *arena);

/* The folder is refused from now on. False: no memory. */
WARN_UNUSED bool placement_retire (struct placed_node *row, const struct id *folder, struct arena *arena);

/* Ends the change that is under way if its moves are done, and the number has a folder, or needs none any more. */
void placement_finish (struct placement *record);

/* Whether the node is on its way out, or was never heard of since it was invited. */
bool placement_leaves (const struct placement *record, uint64_t node);

#endif
