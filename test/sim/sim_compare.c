/* Comparisons of replicas, in every fourth seed: leaders log markers while faults are injected, and all replicas that finish a
 * hash for a marker must have the same one. No replica could then be blamed. */
#include "test/sim/sim_shard.h"

#define MARKER_EVERY_MS 1500

void sim_compare_propose (struct sim_shard *self, uint64_t now_ms)
{
    const struct sim *sim = self->sim;
    if (sim->options.seed % 4 != 2 || sim->options.driver != NULL || sim->healed_us != 0 ||
        now_ms < self->marker_ms + MARKER_EVERY_MS || !shard_leads (self->core))
        return;
    self->marker_ms = now_ms;
    sim_shard_step (self->replica, (struct shard_event){.type = SHARD_EVENT_COMPARE}, now_ms);
}

void sim_compare_check (struct sim_shard *self)
{
    struct sim_marker seen = {.shard = self->replica->shard, .index = self->core->compare.index};
    if (shard_compare_hash (self->core, seen.index, &seen.hash) != REPLICA_HASH_PROGRESS_DONE)
        return;
    struct sim_marker *known = &self->sim->markers[(seen.index * 31 + seen.shard) % SIM_MARKERS];
    if (known->shard == seen.shard && known->index == seen.index && known->hash != seen.hash)
        sim_fail (self->sim, "shard %u: node %u has another hash than its peers at the marker %lu", seen.shard,
            self->replica->node->index, (unsigned long) seen.index);
    *known = seen;
}
