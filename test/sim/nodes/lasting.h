/* Faults that stay. The *core* is a set of nodes that are connected with each other and have a majority of every shard.
 * Anything may be wrong with the other nodes, and all disks may be slow or full. */
#ifndef MAITRED_TEST_SIM_NODES_LASTING_H
#define MAITRED_TEST_SIM_NODES_LASTING_H

#include "test/sim/nodes/history.h"

struct lasting_node {
    bool is_outside; /* of the core */
    bool is_dead;
    bool is_lossy; /* so much that every call through it is slow */
};

struct lasting {
    struct lasting_node nodes[FLEET_NODES_MAX + 1];
    uint64_t sync_us;              /* of the slowest disk in the core */
    bool has_full_disks;           /* in the core */
    uint64_t clock_wrong_since_us; /* or 0 */
};

extern struct lasting lasting;

/* Ends the random faults, chooses the core, and injects the faults that stay until faults_heal. */
void lasting_begin (void);
uint32_t lasting_core_node (void);                                            /* any */
bool lasting_is_cut (const struct fleet_node *a, const struct fleet_node *b); /* in either direction */

#endif
