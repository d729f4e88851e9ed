/* Log time as one replica reads it: it passes as the replica's own clock does, whatever walls and elections say (X4, X5).
 *
 * Slewing may take a tenth of the time since the last stamp, either way, and its credit: a quarter and some is allowed here.
 * A replica that has heard of no time since its start steps once, and an entry from a leader that is ahead takes everybody
 * along: neither is looked at. After a pause that it does not know of, or slept through before it knew any time, or a start
 * while the median was set back, it steps once more, to the true time at most, or to what a caller with the true time takes
 * for it. One slow clock sets the median back if only two are known, because the earlier one counts.
 */
#include "node/services/base/outcomes/outcomes.h"
#include "test/sim/sim_engine.h"

#define SLACK_MS 250
#define WALLS_MS 1250 /* healthy wall clocks are up to a second ahead */

void sim_promise_time (struct sim_shard *self, uint64_t now_ms, uint64_t wall_median_ms)
{
    const struct log_time *log_time = &self->core->log_time;
    struct sim_time_seen before = self->time_seen;
    struct sim_time_seen *seen = &self->time_seen;
    *seen = (struct sim_time_seen){.warm = !log_time->cold && wall_median_ms != 0,
        .applied = self->core->applied,
        .mono_ms = now_ms,
        .anchor_ms = log_time->anchor_mono_ms,
        .suspended_ms = self->replica->node->engine->suspended_ms,
        .time_ms = log_time_now (log_time, now_ms, wall_median_ms)};
    if (!before.warm || !seen->warm || before.applied != seen->applied || now_ms < before.mono_ms)
        return;
    uint64_t elapsed_ms = now_ms - before.mono_ms + seen->suspended_ms - before.suspended_ms;
    uint64_t since_ms = now_ms > before.anchor_ms ? now_ms - before.anchor_ms : 0;
    uint64_t expected_ms = before.time_ms + elapsed_ms, slack_ms = SLACK_MS + since_ms / 4;
    uint64_t ahead_ms = self->sim->families & SIM_CLOCKS ? OUTCOMES_AHEAD_MS_MAX : WALLS_MS;
    bool unknown = self->sim->paused_ms != 0 || self->replica->node->engine->missed_ms != 0;
    bool steps = (unknown || (self->sim->families & (SIM_CLOCK | SIM_CLOCKS))) &&
                 seen->time_ms <= sim_shard_wall_ms (self->sim) + ahead_ms;
    if (seen->time_ms > expected_ms + slack_ms && !steps)
        sim_fail (self->sim, "shard %u: log time jumps %lu ms ahead on replica %lu (X4)", self->replica->shard,
            (unsigned long) (seen->time_ms - expected_ms), (unsigned long) self->replica->replica);
    if (seen->time_ms + slack_ms < expected_ms)
        sim_fail (self->sim, "shard %u: %lu ms of log time are lost on replica %lu (X5)", self->replica->shard,
            (unsigned long) (expected_ms - seen->time_ms), (unsigned long) self->replica->replica);
}
