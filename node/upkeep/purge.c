/* Removes erased data from the disk. A quiet node would keep old log entries and old versions of rows for ever. Once in
 * purge_ms, therefore:
 *   1. flush.c writes back every replica and cuts its log, until no turn from before the purge is left.
 *   2. The scrubber's thread rewrites the state shard by shard, and then the log.
 *   3. The time at which it began is stored. A purge that is interrupted begins again.
 */
#include <stdlib.h>

#include "node/upkeep/upkeep.h"

#define PURGED_FILE "purged"
#define HOURS 168 /* in the default period; the waits below shrink with a shorter one */

/* 0: never. */
static uint64_t read_last_ms (const struct core *core)
{
    uint8_t *content;
    size_t len;
    if (store_file_get (core->store, PURGED_FILE, &content, &len) != STATUS_OK)
        return 0;
    uint64_t last_ms = len == sizeof last_ms ? bytes_get_u64 (content) : 0;
    free (content);
    return last_ms;
}

static bool is_due (const struct upkeep *upkeep)
{
    uint64_t last_ms = upkeep->purge.last_wall_ms, now_ms = clock_wall_ms ();
    return last_ms == 0 || now_ms < last_ms || now_ms - last_ms >= upkeep->core->config.limits.purge_ms;
}

void purge_tick (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct purge *purge = &upkeep->purge;
    struct store_log_usage usage;
    uint64_t hour_ms = core->config.limits.purge_ms / HOURS;
    if (purge->check_ms == 0) { /* not during a start, and not on all nodes at once */
        purge->check_ms = core->now_ms + hour_ms * (1 + core->config.node % 3);
        purge->last_wall_ms = read_last_ms (core);
    }
    if (upkeep->mending != MEND_NONE || upkeep->log_damaged)
        purge->step = PURGE_IDLE;
    if (core->now_ms < purge->check_ms || core->draining || core->disk_full)
        return;
    purge->check_ms = core->now_ms + hour_ms / 60;
    store_log_usage (core->store, &usage);
    if (purge->step == PURGE_IDLE && is_due (upkeep))
        *purge = (struct purge){.step = PURGE_CUTTING,
            .check_ms = purge->check_ms,
            .last_wall_ms = purge->last_wall_ms,
            .begun_wall_ms = clock_wall_ms (),
            .turn = usage.turn_last};
    if (purge->step != PURGE_CUTTING)
        return;
    purge->overdue = clock_wall_ms () > purge->begun_wall_ms + 12 * hour_ms;
    if (usage.turn_first > purge->turn)
        purge->step = PURGE_REWRITING;
    else
        store_turn_collect (core->collecting);
}

bool purge_next_job (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct purge *purge = &upkeep->purge;
    uint8_t begun[sizeof purge->begun_wall_ms];
    if (purge->step != PURGE_REWRITING || core->disk_full)
        return false;
    if (purge->next <= core->config.shards + 1) {
        upkeep->scrubber.begins = false;
        upkeep->scrubber.log = purge->next > core->config.shards;
        upkeep->scrubber.shard = purge->next++;
        return true;
    }
    purge->step = PURGE_IDLE;
    bytes_put_u64 (begun, purge->begun_wall_ms);
    purge->last_wall_ms = purge->begun_wall_ms;
    file_writer_note (&core->files, PURGED_FILE, bytes_of (begun, sizeof begun));
    event_log (EVENT_LOG_INFO, "erased data is purged from the files");
    return false;
}
