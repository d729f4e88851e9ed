/* Resizing: shards gain, lose or regroup replicas while the members stay the same.
 *
 * Module: node/placement, pure. Thread safety: no shared state.
 *
 * An administrator sets the replication factor to three or five. With three, the system shard still gets five replicas
 * where there are five nodes, unless three of them would have to share one of three or more zones. The system shard's leader
 * asks for one step after the other, until every row has its width, and then until it is in its group, if there are
 * groups (placement_layout.h). When the groups are given up, one step moves one replica of each shard to another node.
 *
 * Invariants
 *   1. A step is an ordinary change in which a row gains, loses or exchanges one replica. A new factor takes back a
 *      step that changes widths. Any other new setting takes effect after the running step.
 *   2. Replicas are added only while all nodes are up.
 *   3. A resize never keeps a node from being replaced or removed.
 */
#ifndef MAITRED_NODE_PLACEMENT_PLACEMENT_RESIZE_H
#define MAITRED_NODE_PLACEMENT_PLACEMENT_RESIZE_H

#include "node/placement/placement_rows.h"

/* Sets the factor and the groups, if the request has them, and begins the next step. The epoch stays if there is nothing to do now. */
WARN_UNUSED enum placement_verdict placement_resize (struct placement *record,
    const struct set_replication_request *request, uint32_t shard_count, uint64_t time_ms, struct arena *arena);

/* How many replicas are still to be added, dropped or moved, including those of the running step. */
uint32_t placement_resize_left (const struct placement *record, uint32_t shard_count);

/* Gives a copy of a record with rows the form that it has after all steps. Such a record must not be stored. */
WARN_UNUSED bool placement_resize_foresee (struct placement *record, uint32_t shard_count, struct arena *arena);

/* For a record that placement_resize_foresee has changed: the replicas that are new since its running change began. */
uint32_t placement_resize_foreseen_moves (const struct placement *record, uint32_t shard_count);

#endif
