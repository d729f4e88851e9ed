/* When shards are compared in the background. limits/compare_ms is divided into one slot for each shard, by the cluster's
 * clock, so the schedule needs no stored state and is the same whichever node leads. */
#include "node/upkeep/upkeep.h"

/* Later in the slot, a new leader would probably repeat what the previous one has done. */
#define SLOT_OPEN_MS 60000
#define REPAIR_AFTER_MS 2000

/* A shard that was never used has nothing to compare, and its log is to stay idle. */
static bool is_used (struct replica *replica)
{
    return replica != NULL && !replica->damaged && !replica->dead && services_log_time (&replica->state) != 0;
}

static void start_scheduled (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct comparer *comparer = &upkeep->comparer;
    uint32_t shards = core->config.shards + 1;
    uint64_t slot_ms = core->config.limits.compare_ms / shards + 1, slot = core->wall_median_ms / slot_ms;
    uint32_t shard = (uint32_t) (slot % shards);
    if (comparer->slot == 0) /* a node that has just started has other work */
        comparer->slot = slot;
    if (slot != comparer->slot && core->wall_median_ms % slot_ms < SLOT_OPEN_MS && is_used (core->replicas[shard]) &&
        compare_start (upkeep, shard))
        comparer->slot = slot;
}

/* A refill needs every voter, so the time counts only while all are running. Each attempt doubles the pause. */
static void start_repair (struct upkeep *upkeep, struct replica *replica)
{
    struct replica_compared *compared = &replica->compared;
    uint64_t now_ms = upkeep->core->now_ms;
    struct shard_status status;
    shard_status_get (replica->core, &status);
    if (!status.has_corrupt_voter || status.trust != SHARD_VERIFIED ||
        !shard_can_spare_corrupt_voter (replica->core, HEALTH_WATCH_LAG_ENTRIES)) {
        compared->repair_ms = 0;
    } else if (compared->repair_ms == 0) {
        compared->repair_pause_ms = REPAIR_AFTER_MS;
        compared->repair_ms = now_ms + REPAIR_AFTER_MS;
    } else if (now_ms >= compared->repair_ms && compare_start (upkeep, replica->shard)) {
        compared->repair_pause_ms *= compared->repair_pause_ms < COMPARE_AGAIN_MS / 2 ? 2 : 1;
        compared->repair_ms = now_ms + compared->repair_pause_ms;
    }
}

void compare_tick (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    compare_keeper_step (upkeep);
    if (core->rules < RULES_4 || core->draining)
        return;
    if (core->wall_median_ms != 0)
        start_scheduled (upkeep);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica != NULL && replica->leader_node == core->config.node)
            start_repair (upkeep, replica);
        if (replica != NULL && replica->compared.again_ms != 0 && replica->compared.again_ms <= core->now_ms)
            (void) compare_start (upkeep, shard);
    }
}
