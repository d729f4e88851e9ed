/* In a third of the seeds, budgets are so small that ordinary calls are queued and reads pause between entries. */
#ifndef MAITRED_TEST_SIM_SIM_BUDGETS_H
#define MAITRED_TEST_SIM_SIM_BUDGETS_H

#include "test/sim/sim_shard.h"

void sim_budgets_open (struct sim_shard *self, struct shard_config *config);
void sim_budgets_close (struct sim_shard *self); /* after the shard */
bool sim_budgets_are_due (const struct sim_shard *self);

/* Gives the queues some steps. A read must answer what it would have answered without a pause. */
void sim_budgets_run (struct sim_shard *self, uint64_t now_ms);

#endif
