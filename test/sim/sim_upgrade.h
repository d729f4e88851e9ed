/* Nodes of two releases side by side.
 *
 * Room: test/sim. An older release is this one, limited to cluster version 1 or 3, and says so in gossip.
 */
#ifndef MAITRED_TEST_SIM_SIM_UPGRADE_H
#define MAITRED_TEST_SIM_SIM_UPGRADE_H

#include "test/sim/sim_engine.h"

/* Which release each node begins with. */
void sim_upgrade_found (struct sim *sim);
uint64_t sim_upgrade_founding (const struct sim *sim, const struct sim_node *node); /* shard_config.founding_rules */
void sim_upgrade_started (struct sim_node *node);
uint64_t sim_upgrade_version (const struct sim_node *node); /* what it announces */
void sim_upgrade_draw (struct sim *sim);
/* Now and then a node stops, and comes back with the other release. */
void sim_upgrade_perhaps (struct sim *sim);
/* Every node but one runs this release at its next start, and the upgrade is not held any more. */
void sim_upgrade_finish (struct sim *sim, uint32_t stays_dead);
/* A replica goes by these rules after a turn. */
void sim_upgrade_learnt (struct sim *sim, const struct sim_replica *replica, uint64_t rules);
void sim_upgrade_tick (struct sim_engine *engine, uint64_t now_ms);
/* False: the shard has yet to take the newest rules. */
bool sim_upgrade_settled (const struct sim *sim, const struct sim_replica *leader);

#endif
