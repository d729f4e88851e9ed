/* Between two entries, a replica's log time passes as its own clock does, whatever wall clocks and elections do (X4, X5).
 *
 * It may be slewed by a tenth of the time since the last entry; this check allows a quarter. It may step forward once,
 * to the true time or a client's at most, after the machines have stood still or a clock was wrong.
 */
#include "node/services/base/outcomes/outcomes.h"
#include "node/shard/shard_internal.h"
#include "test/sim/nodes/lasting.h"

#define SLACK_MS 250
#define ESTIMATE_MS 1250 /* by which a node may overestimate the other clocks */

static uint64_t callers_ahead_ms;

void observer_note_caller (uint64_t time_ms)
{
    if (time_ms > os_true_wall_ms () + callers_ahead_ms)
        callers_ahead_ms = time_ms - os_true_wall_ms ();
}

void observer_step_slept (struct observed_replica *replica, const struct shard_event *event)
{
    const struct log_time *log_time = &replica->core->log_time;
    uint64_t before_ms = log_time_now (log_time, event->now_ms, 0);
    const bool has_stepped = log_time->step_ms > 0 && log_time->step_mono_ms >= event->awake_ms;
    shard_step (replica->core, event);
    const uint64_t after_ms = log_time_now (log_time, event->now_ms, 0);
    replica->slept_ms += has_stepped ? after_ms - before_ms : event->slept_ms;
    if (log_time->last_ms != 0 && !replica->core->fatal &&
        after_ms + (has_stepped ? log_time->step_ms : 0) < before_ms + event->slept_ms)
        sim_fail ("shard %u: a suspension is missing from the log time of node %u (X5)", replica->shard,
            replica->node->number);
}

void observer_check_time (struct observed_replica *replica, uint64_t now_ms, uint64_t wall_median_ms)
{
    const struct log_time *log_time = &replica->core->log_time;
    const struct observed_time before = replica->time,
                               now = {.known = !log_time->cold && wall_median_ms != 0,
                                   .applied = replica->applied,
                                   .clock_ms = now_ms,
                                   .anchor_ms = log_time->anchor_mono_ms,
                                   .slept_ms = replica->slept_ms,
                                   .log_time_ms = log_time_now (log_time, now_ms, wall_median_ms)};
    replica->time = now;
    if (!before.known || !now.known || before.applied != now.applied)
        return;
    uint64_t expected_ms = before.log_time_ms + now_ms - before.clock_ms + now.slept_ms - before.slept_ms;
    uint64_t slack_ms = SLACK_MS + (now_ms - sim_min (now_ms, before.anchor_ms)) / 4;
    const bool had_wrong_clock = sim_has (SIM_CLOCK | SIM_CLOCKS) || lasting.clock_wrong_since_us != 0;
    bool may_step = (os.frozen_ms + os.suspended_ms != 0 || had_wrong_clock) &&
                    now.log_time_ms <= os_true_wall_ms () + callers_ahead_ms +
                                           (sim_has (SIM_CLOCKS) ? OUTCOMES_AHEAD_MS_MAX : ESTIMATE_MS);
    if (now.log_time_ms > expected_ms + slack_ms && !may_step)
        sim_fail ("shard %u: log time jumps %" PRIu64 " ms ahead on node %u (X4)", replica->shard,
            now.log_time_ms - expected_ms, replica->node->number);
    if (now.log_time_ms + slack_ms < expected_ms)
        sim_fail ("shard %u: %" PRIu64 " ms of log time are lost on node %u (X5)", replica->shard,
            expected_ms - now.log_time_ms, replica->node->number);
}
