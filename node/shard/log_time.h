/* Log time: the one clock that holds and records age by. A leader stamps entries with it; everyone else only reads it there.
 *
 * Room: node/shard, pure. Owned by one shard.
 *
 * A stamp is the last log time plus the leader's own *monotonic* time since it made or applied that entry, suspensions included
 * (log_time_slept), slewed by at most 10 % towards the median of the members' wall clocks. A leader anchors at its own stamps, not at their application: anchoring there would lose
 * the commit latency with every entry, and a busy shard's time would nearly stand still.
 *
 * Invariants
 *   1. Stamps never go back, and never fall below an applied entry's time (client/manual/contributors/design.md X4).
 *   2. Outside a cold start a stamp is at most 1.1 times the monotonic time since the last one ahead of it: no wall clock can push it.
 *   3. It steps forward only at a cold start (this process has applied no entry since it started) or when a caller bears the
 *      median out (log_time_called), and at most to the median of a majority of the nodes' clocks: a leader that hears no
 *      majority for LOG_TIME_PATIENCE_MS goes on without a step.
 *
 * A virtual machine that is paused knows nothing of it: all its clocks stand still, and later somebody sets the wall clock. From
 * the inside that is a wall clock that was set wrong. So wall clocks alone never make time step, be it all of them: it takes the
 * clock of a caller, which has no part in the cluster, to say the same.
 */
#ifndef MAITRED_NODE_SHARD_LOG_TIME_H
#define MAITRED_NODE_SHARD_LOG_TIME_H

#include <stdint.h>

#define LOG_TIME_OFF_MS 60000                   /* further than this from the median: the status says so */
#define LOG_TIME_PATIENCE_MS 2000               /* a cold leader waits so long for a median */
#define LOG_TIME_PAUSE_MS_MAX (7 * 86400000ull) /* beyond it the clocks are taken to be wrong */

struct log_time {
    uint64_t last_ms;               /* newest stamp made or applied */
    uint64_t anchor_mono_ms;        /* when that was, on this node's monotonic clock */
    uint64_t slew_credit_ms;        /* monotonic time since the anchor moved that has not been used for slewing */
    uint64_t waiting_since_ms;      /* a cold leader without a median, 0: not */
    uint64_t step_ms, step_mono_ms; /* the last step forward, and when it was */
    uint64_t stale_until_ms;        /* after a suspension: until then, an entry may have been stamped before it */
    bool cold;
};

/* recovered_ms: log time of the last entry applied before this process started, 0 in a new shard. */
void log_time_init (struct log_time *self, uint64_t recovered_ms, uint64_t mono_ms);

/* An entry was applied. live: it came here as soon as it was stamped, so the time since then is short. */
void log_time_applied (struct log_time *self, uint64_t time_ms, uint64_t mono_ms, bool live);

/* The present log time, without stamping. wall_median_ms 0: not known, no slew and no step. */
uint64_t log_time_now (const struct log_time *self, uint64_t mono_ms, uint64_t wall_median_ms);

/* Stamps: as log_time_now, and anchors there. Pre: this replica leads. */
uint64_t log_time_stamp (struct log_time *self, uint64_t mono_ms, uint64_t wall_median_ms);

/* A cold clock needs the median before its first stamp. */
bool log_time_ready (const struct log_time *self, uint64_t wall_median_ms);

/* Once a turn. A cold leader that nobody tells the time ends its cold start without a step: holds live a little longer then,
 * and none dies early. A shard that has no time at all yet waits on. */
void log_time_wait (struct log_time *self, uint64_t mono_ms, uint64_t wall_median_ms, bool leads);

/* The part of a suspension that log time lacks. One in the middle of a loop iteration is noticed only in the next, and by then
 * log time may have stepped to the other clocks. awake_mono_ms is when the last iteration began. */
uint64_t log_time_missed (const struct log_time *self, uint64_t slept_ms, uint64_t awake_mono_ms);

/* The machine was suspended for that long: its monotonic clock stood still. */
void log_time_slept (struct log_time *self, uint64_t slept_ms);

/* The node has noticed a suspension. A step in the last iteration may also have come before it: log time then lags behind
 * expected_ms, which is the time of day when that iteration began, plus all that has passed since. */
void log_time_wake (
    struct log_time *self, uint64_t mono_ms, uint64_t slept_ms, uint64_t awake_mono_ms, uint64_t expected_ms);

/* A caller's clock says caller_ms, before its call is stamped. If log time would refuse that (it is more than ahead_ms_max ahead)
 * and the median would not, this machine stood still without knowing: the next stamp steps to the median. False: it would refuse
 * that, and the median is not known just now. */
bool log_time_called (
    struct log_time *self, uint64_t caller_ms, uint64_t ahead_ms_max, uint64_t mono_ms, uint64_t wall_median_ms);

bool log_time_off (const struct log_time *self, uint64_t mono_ms, uint64_t wall_median_ms);

#endif
