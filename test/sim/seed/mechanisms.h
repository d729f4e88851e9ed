/* Checks of the mechanisms that only save time or work, so that no other check would miss them. */
#ifndef MAITRED_TEST_SIM_SEED_MECHANISMS_H
#define MAITRED_TEST_SIM_SEED_MECHANISMS_H

/* Pre: the cluster is new, healthy and idle, has three voters for each shard or more, and probe_found has run. */
void mechanisms_run (void);

#endif
