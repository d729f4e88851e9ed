/* What goes wrong in a run: what each family of faults does to Raft alone.
 *
 * Room: test/sim. Source: client/manual/contributors/simulation.md.
 */
#ifndef MAITRED_TEST_SIM_SIM_FAULT_H
#define MAITRED_TEST_SIM_SIM_FAULT_H

#include <stdint.h>

struct sim;
struct sim_node;

void sim_fault_draw (struct sim *sim);
void sim_fault_next (struct sim *sim);
void sim_fault_heal (struct sim *sim);
/* A node just won an election; and what may follow. */
void sim_fault_elected (struct sim *sim, struct sim_node *node);
void sim_fault_strike (struct sim *sim, struct sim_node *node);
/* The node dies now, in the middle of its duties, and comes back. */
void sim_fault_dies (struct sim *sim, struct sim_node *node);
/* A batch of the node is about to be synced: true when that fails, and the process with it. */
bool sim_fault_sync_fails (struct sim *sim, struct sim_node *node);
/* Whether another disk of the shard may lose synced data: never more than a minority. */
bool sim_fault_may_damage (struct sim *sim, uint32_t shard);

#endif
