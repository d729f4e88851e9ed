/* A machine that was suspended. Its monotonic clock stood still, and every timer with it, so that nothing is due at once. Log time
 * alone counts what passed (shard/log_time.h), and what the others' clocks said before is no longer true. */
#include "node/members/membership.h"

#define SLEEP_MS_MIN 1000

void suspension_watch (struct membership *membership)
{
    struct core *core = membership->core;
    const uint64_t suspended_ms = clock_suspended_ms (), awake_ms = membership->watched_ms,
                   awake_wall_ms = membership->watched_wall_ms;
    const bool has_slept = suspended_ms >= membership->suspended_ms + SLEEP_MS_MIN;
    membership->watched_ms = core->now_ms;
    membership->watched_wall_ms = !has_slept && core->wall_median_ms != 0 ? core->wall_median_ms : clock_wall_ms ();
    if (!has_slept)
        return;
    struct shard_event event = {
        .type = SHARD_EVENT_SLEPT, .slept_ms = suspended_ms - membership->suspended_ms, .awake_ms = awake_ms};
    event.expected_ms = awake_wall_ms + (core->now_ms - awake_ms) + event.slept_ms;
    event_log (EVENT_LOG_WARN, "the machine was suspended", event_log_u64 ("for_ms", event.slept_ms));
    membership->suspended_ms = suspended_ms;
    membership->woke_ms = core->now_ms;
    membership->wall_checked_ms = membership->gossip_next_ms = 0;
    gossip_driver_tick (membership);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        if (core->replicas[shard] != NULL)
            replica_step (core, core->replicas[shard], &event);
    }
}
