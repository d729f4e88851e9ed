/* How far the replicas of a node that joins, leaves or stays have moved, in a line for people.
 *
 * Room: client/cli/cluster. Thread safety: nothing is shared.
 */
#ifndef MAITRE_NODE_MOVES_H
#define MAITRE_NODE_MOVES_H

#include "client/cli/base/cli.h"
#include "schemas/generated/cluster.h"

#define NODE_BYTES_SIZE 24
#define NODE_MOVES_SIZE 320
#define NODE_MOVES_ZONE_WARNING "warning: the cluster would no longer survive the loss of a whole zone"

/* "3.1 GiB" */
void node_bytes_write (uint64_t bytes, char out[NODE_BYTES_SIZE]);

/* "node 4: 31 of 49 replicas, 2.0 of 3.1 GiB, 16.0 MiB/s, 1 min left", or what it waits for. */
void node_moves_write (const struct cluster_node *node, char out[NODE_MOVES_SIZE]);

#endif
