/* What the files of maitred_sim_case share. */
#ifndef MAITRED_TEST_SIM_CASES_CASES_H
#define MAITRED_TEST_SIM_CASES_CASES_H

#include "test/sim/nodes/fleet.h"

#define PATIENCE_US (60 * SIM_SECOND)

/* ---- main.c */
void found (uint32_t nodes, uint32_t replication);
void await (bool (*holds) (const struct fleet_node *), const struct fleet_node *node, const char *what);
void await_health (void);

/* ---- slow_disks.c */
void slow_purge (void);
void slow_together (void);
void slow_write_back (void);
void slow_members (void);
void secret_power_cut (void);
void secret_spreads (void);
void revoked_restart (void);

#endif
