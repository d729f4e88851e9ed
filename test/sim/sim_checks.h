/* The fault family "checks": a check in a service fails, at a random point of a random command. */
#ifndef MAITRED_TEST_SIM_SIM_CHECKS_H
#define MAITRED_TEST_SIM_SIM_CHECKS_H

#include "test/sim/sim_shard.h"

void sim_checks_draw (struct sim *sim);

/* shard_config.probe; the context is a struct sim_shard. */
void sim_checks_probe (void *context, enum shard_stage stage);

/* Fails the run if a check failed that the simulator did not inject. */
void sim_checks_review (struct sim_shard *self, const struct shard_effects *effects);

#endif
