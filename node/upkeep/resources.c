/* Disk and memory that run short, so that writes have to wait outside. */
#include "node/upkeep/upkeep.h"
#include "schemas/runtime/planted.h"

#define DISK_CHECK_MS 1000
#define GIB (UINT64_C (1024) * 1024 * 1024)
#define FLOOR_SHARE 64    /* of the free-space limit, which for this counts as 2 GiB at most */
#define SNAPSHOT_SHARE 16 /* of the space above that floor */
#define LOG_MEMORY_BYTES (UINT64_C (512) * 1024 * 1024) /* or ... */
#define LOG_MEMORY_FACTOR 8                             /* ... times flush_bytes, if that is less */
#define BACKLOG_SHARE 2                                 /* of that limit, and in addition to it */

void disk_watch (struct core *core)
{
    if (core->now_ms < core->disk_checked_ms + DISK_CHECK_MS)
        return;
    core->disk_checked_ms = core->now_ms;
    uint64_t free_bytes, total_bytes;
    if (store_disk_free (core->store, &free_bytes, &total_bytes) != STATUS_OK)
        return;
    uint64_t least = core->config.limits.disk_free_min_bytes;
    if (least == 0)
        least = total_bytes / 20 < 2 * GIB ? total_bytes / 20 : 2 * GIB;
    core->room_bytes = free_bytes > least ? free_bytes - least : 0;
    core->disk_low = free_bytes / 3 < least;
    const uint64_t floor_bytes = (least < 2 * GIB ? least : 2 * GIB) / FLOOR_SHARE;
    core->disk_exhausted = free_bytes < floor_bytes;
    core->snapshot_room_bytes = core->disk_exhausted ? 0 : (free_bytes - floor_bytes) / SNAPSHOT_SHARE;
    bool full = core->disk_full ? free_bytes < 2 * least : free_bytes < least;
    if (full != core->disk_full) {
        event_log (full ? EVENT_LOG_ERROR : EVENT_LOG_INFO,
            full ? "the disk is nearly full: writes are refused and leaderships handed over; make room"
                 : "there is room on the disk again",
            event_log_u64 ("free_bytes", free_bytes), event_log_u64 ("least_bytes", least));
        core->disk_full = full;
    }
}

/* A leader keeps entries for a follower that is receiving a snapshot, but that follower must not stop its writes.
 * Returns how many bytes were freed. */
static uint64_t free_kept_logs (struct core *core)
{
    uint64_t freed = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        struct shard_status before, after;
        if (replica == NULL || replica->holds_backlog)
            continue;
        shard_status_get (replica->core, &before);
        if (before.snapshot_index >= replica->compacted)
            continue;
        replica_step (
            core, replica, &(struct shard_event){.type = SHARD_EVENT_FREE_LOG, .compact_index = replica->compacted});
        shard_status_get (replica->core, &after);
        freed += before.log_bytes - after.log_bytes;
    }
    return freed;
}

/* The log is cut behind the write-back, and only what was written back can leave memory: when that falls behind, new
 * writes wait outside (P7). No write-back can cut the log of a replica that applies nothing, so such logs have a limit of
 * their own. */
void memory_watch (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    uint64_t log_bytes = 0, backlog_bytes = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        struct shard_status status;
        if (replica == NULL)
            continue;
        shard_status_get (replica->core, &status);
        replica->holds_backlog =
            (status.stalled_index != 0 && !PLANTED (NODE_STALL_FILLS_MEMORY)) || status.trust == SHARD_UNCHECKED;
        *(replica->holds_backlog ? &backlog_bytes : &log_bytes) += status.log_bytes;
    }
    uint64_t log_max = LOG_MEMORY_FACTOR * core->config.limits.flush_bytes;
    log_max = log_max < LOG_MEMORY_BYTES ? log_max : LOG_MEMORY_BYTES;
    bool backlog_full = backlog_bytes > log_max / BACKLOG_SHARE;
    if (backlog_full && !core->backlog_full)
        event_log (EVENT_LOG_WARN, "replicas that apply no log entries accept no more of them",
            event_log_u64 ("log_bytes", backlog_bytes));
    core->backlog_full = backlog_full;
    if (log_bytes > log_max)
        log_bytes -= free_kept_logs (core);
    bool full = log_bytes > log_max || upkeep->budget.used_bytes > upkeep->budget.max_bytes / 2 * 3;
    if (full != core->memory_full)
        event_log (EVENT_LOG_WARN, full ? "memory is full: writes wait for the write-back" : "there is memory again",
            event_log_u64 ("log_bytes", log_bytes), event_log_u64 ("state_bytes", upkeep->budget.used_bytes));
    core->memory_full = full;
}
