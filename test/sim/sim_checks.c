/* Reads, trials and the leader's own work fail once. A committed entry fails for a while, on one replica or on all of them,
 * and then applies again, as it would after a corrected release. The usual oracles judge the result: replicas agree, nothing
 * acknowledged is lost, and the counters equal a recount. */
#include "test/sim/sim_checks.h"

#include "test/sim/sim_fault.h"

#define INJECTED "injected by the simulator"
#define FAIL_ONE_IN 400   /* accesses to the state */
#define STALL_ONE_IN 3000 /* accesses by committed entries */
#define STALL_US_MAX (1500 * 1000)

void sim_checks_draw (struct sim *sim)
{
    if (!sim->options.families_set && sim->options.services && sim->options.seed % 7 == 3)
        sim->families |= SIM_CHECKS;
}

static bool entry_fails (struct sim_shard *self)
{
    struct sim *sim = self->sim;
    struct sim_failing_entry *failing = &sim->failing_entry;
    uint64_t index = self->core->applied + 1;
    if (sim->time_us >= failing->until_us && sim_chance (sim, STALL_ONE_IN))
        *failing = (struct sim_failing_entry){.shard = self->replica->shard,
            .index = index,
            .replica = sim_chance (sim, 2) ? self->replica->replica : 0,
            .until_us = sim->time_us + sim_between (sim, 1, STALL_US_MAX)};
    return sim->time_us < failing->until_us && failing->shard == self->replica->shard && failing->index == index &&
           (failing->replica == 0 || failing->replica == self->replica->replica);
}

void sim_checks_probe (void *context, enum shard_stage stage)
{
    struct sim_shard *self = context;
    struct sim *sim = self->sim;
    if (!sim->chaos || !(stage == SHARD_STAGE_APPLY ? entry_fails (self) : sim_chance (sim, FAIL_ONE_IN)))
        return;
    sim_fault_count (sim, SIM_CHECKS);
    maitre_assert_failed (INJECTED, __FILE__, __LINE__);
}

void sim_checks_review (struct sim_shard *self, const struct shard_effects *effects)
{
    for (size_t i = 0; i < effects->failures_count; i++) {
        const struct shard_failure *failure = &effects->failures[i];
        if (strcmp (failure->cause.check, INJECTED) != 0)
            sim_fail (self->sim, "shard %u: %s:%d: assertion failed: %s", self->replica->shard, failure->cause.file,
                failure->cause.line, failure->cause.check);
        sim_trace (self->sim, "%u.%u: a check fails in stage %u, entry %lu", self->replica->node->index,
            self->replica->shard, (unsigned) failure->stage, (unsigned long) failure->index);
    }
}
