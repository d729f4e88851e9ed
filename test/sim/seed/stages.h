/* The stages of a run: random faults, the recovery, the failure of a single node, and the check of all data. */
#ifndef MAITRED_TEST_SIM_SEED_STAGES_H
#define MAITRED_TEST_SIM_SEED_STAGES_H

void fleet_run (void);
/* After faults_heal: these wait for the recovery, and check all data. */
void fleet_recover (void);
void fleet_verify (void);

#endif
