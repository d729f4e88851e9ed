/* The simulated operators. They do what the manual says, at random times and in the middle of faults. */
#ifndef MAITRED_TEST_SIM_WORKLOAD_OPERATOR_H
#define MAITRED_TEST_SIM_WORKLOAD_OPERATOR_H

#include "test/sim/workload/client.h"

/* ---- operator.c */
/* While simulation.chaos is set they begin work of the run's families. They always replace a lost data folder. */
void operator_start (void);
bool operator_is_busy (void);
/* For the driver: runs a task to its end. */
void operator_run (void (*task) (struct sim_client *client));
void operator_require_writes (struct sim_client *client);
/* The same, but only of the shards that have a voter on a running node. */
void operator_require_writes_with_voters (struct sim_client *client);
/* Compares all replicas, and decides between those that differ. */
void operator_repair (struct sim_client *client);
uint32_t operator_leader_of (uint32_t shard); /* any node, if it has none */

/* ---- operator_members.c */
bool operator_add_node (struct sim_client *client, uint32_t replaces); /* 0: an additional one */
void operator_change_members (struct sim_client *client);
void operator_replace_lost (struct sim_client *client, struct fleet_node *node);
void operator_change_keys (struct sim_client *client);

/* ---- operator_recovery.c. Pre: the cluster is healthy, and no other client will check anything again. */
void operator_recover (struct sim_client *client);

/* ---- operator_backup.c */
void operator_read_snapshot (struct sim_client *client);
void operator_require_backup (struct sim_client *client); /* of the shards in use */
void operator_archive (struct sim_client *client);
/* Makes a backup of the committed rows, and restores it to a data folder on another machine. */
void operator_restore (struct sim_client *client);

#endif
