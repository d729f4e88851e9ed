/* What snapshots brought, and a start left on the disk, comes into memory a slice a turn: all at once it would keep the node's other
 * shards from their heartbeats for seconds. In which order: node/store/table/table_warm.c. */
#include "node/upkeep/upkeep.h"

#define KEYS_A_TURN 512
#define PAUSE 1       /* times as long as a slice took: a log is applied, too ... */
#define PAUSE_BUSY 32 /* ... and while there are calls, which do not need it, and wait for each slice */
#define QUIET_MS 100  /* without a call or an entry: the node is not busy */

/* In turns; NULL: all state is in memory, or as much as there is room for. */
static struct replica *next_warming (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    for (uint32_t i = 0; i <= core->config.shards; i++) {
        struct replica *replica = core->replicas[(upkeep->warm_next + i) % (core->config.shards + 1)];
        if (replica == NULL || !replica->warming)
            continue;
        upkeep->warm_next = replica->shard + 1;
        return replica;
    }
    return NULL;
}

void warm_step (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    if (!upkeep->warming || core->now_us < upkeep->warm_us)
        return;
    struct replica *replica = next_warming (upkeep);
    if (replica == NULL) {
        upkeep->warming = false;
        event_log (EVENT_LOG_INFO, "state is in memory", event_log_u64 ("bytes", upkeep->budget.used_bytes));
        return;
    }
    uint64_t begun_us = clock_us ();
    replica->warming = !replica->dead && !table_warm_step (replica->table, KEYS_A_TURN);
    if (!replica->warming)
        shed_begin (upkeep, replica);
    uint64_t ended_us = clock_us ();
    upkeep->warm_us =
        ended_us + (core->now_ms >= core->worked_ms + QUIET_MS ? PAUSE : PAUSE_BUSY) * (ended_us - begun_us);
}
