/* Nodes that join and leave: the production record, committed in order as the system shard's log does it, and each node's own view
 * of it, which may be old. Around the pure functions it does what node/members and node/upkeep/settle.c do.
 *
 * What must be true: a replica id is made once, in one folder; a node drops no replica that its shard still counts on; every change
 * comes to its end, whoever dies meanwhile and whoever changes his mind, and then every copy is filled and belongs to its shard; who
 * has stopped for good does not come back; of two nodes the first goes on without the second.
 */
#ifndef MAITRED_TEST_SIM_SIM_ROSTER_H
#define MAITRED_TEST_SIM_SIM_ROSTER_H

#include "node/placement/placement_absence.h"
#include "node/placement/placement_rows.h"
#include "test/sim/sim_engine.h"

void sim_roster_draw (struct sim *sim);
void sim_roster_found (struct sim *sim);
void sim_roster_close (struct sim *sim);
/* The next step of everything, in place of the script of sim_admin.c. */
void sim_roster_next (struct sim *sim);
/* A node starts, its replicas are not opened yet: what a crash left half done is finished. */
void sim_roster_started (struct sim *sim, struct sim_node *node);
/* The shard has the members that the record says, and every node holds what it should. */
bool sim_roster_settled (const struct sim *sim, const struct sim_replica *leader);
/* How many replicas of the shard vote when no change is under way. */
uint32_t sim_roster_voters (const struct sim *sim, uint32_t shard);
/* After everything has healed: a cluster of two goes on without the second node. */
void sim_roster_second_gone (struct sim *sim);
/* The record as the node knows it. */
const struct placement *sim_roster_seen (const struct sim *sim, const struct sim_node *node);

/* sim_resize.c */
bool sim_roster_resizes (const struct sim *sim); /* whether this seed does */
/* May resize, or interrupt the running change. True: the record has changed. */
bool sim_roster_resize (
    struct sim *sim, struct placement *record, const struct first_placement *first, struct arena *arena);

/* sim_replace.c */
enum placement_verdict sim_roster_replace (
    struct sim *sim, struct placement *record, uint32_t node, struct arena *arena);
bool sim_roster_is_retired (const struct placement *record, uint32_t node, const struct id *folder);

#endif
