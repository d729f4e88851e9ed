/* Checks of the mechanisms that only save time or work, so that no other check would miss them. */
#ifndef MAITRED_TEST_SIM_SEED_MECHANISMS_H
#define MAITRED_TEST_SIM_SEED_MECHANISMS_H

#include "test/sim/workload/client.h"

/* Pre: the cluster is new, healthy and idle, has three voters for each shard or more, and probe_found has run. */
void mechanisms_run (void);

/* One of those checks. All disks suddenly need so long for a sync. Bookings must go on under the same leaders,
 * also while the cluster's secret is rotated. */
void mechanisms_slow_all_disks (struct sim_client *client, uint32_t shard, uint64_t sync_us);

/* Another. All machines lose power right after an API key is revoked, and return at different times. No node may let
 * that key write to the system shard. */
void mechanisms_revoke_and_restart (struct sim_client *client, uint64_t sync_us);

#endif
