#include "node/engine/observer.h"

#define SAMPLE_MS 1000

static struct observer_shard *shard_of (struct observer *observer, const struct replica *replica)
{
    struct observer_shard *shard = &observer->shards[replica->shard];
    if (shard->replica != replica->id)
        *shard = (struct observer_shard){.replica = replica->id};
    return shard;
}

void observer_message (
    struct observer *observer, const struct replica *replica, const struct raft_message *message, uint64_t now_ms)
{
    struct observer_shard *shard = shard_of (observer, replica);
    switch (message->type) {
    case RAFT_VOTE:
        shard->vote_term = message->term;
        if ((message->flags & RAFT_FLAG_TRANSFER) != 0)
            shard->handover_term = message->term;
        return;
    case RAFT_TIMEOUT_NOW:
        shard->handover_term = message->term + 1;
        break;
    case RAFT_APPEND:
    case RAFT_APPEND_REPLY:
    case RAFT_HEARTBEAT:
    case RAFT_HEARTBEAT_REPLY:
        break;
    default:
        return;
    }
    if (message->term == shard->term)
        shard->contact_ms = now_ms;
}

void observer_contact (struct observer *observer, const struct replica *replica, uint64_t now_ms)
{
    shard_of (observer, replica)->contact_ms = now_ms;
}

void observer_leader_changed (struct observer *observer, const struct core *core, const struct replica *replica)
{
    struct observer_shard *shard = shard_of (observer, replica);
    if (replica->leader_node == 0 || replica->leader_term == shard->term)
        return;
    if (replica->leader_node == core->config.node || replica->leader_term == shard->vote_term) {
        size_t at = observer->elections_count++ % OBSERVER_ELECTIONS;
        observer->elections[at].at_ms = core->now_ms;
        observer->elections[at].row = (struct shard_election){.shard = replica->shard,
            .term = replica->leader_term,
            .leader = replica->leader_node,
            .handover = replica->leader_term == shard->handover_term,
            .has_previous = shard->leader != 0,
            .previous = shard->leader,
            .has_pause_ms = shard->leader != 0,
            .pause_ms = core->now_ms - shard->contact_ms};
    }
    shard->leader = replica->leader_node;
    shard->term = replica->leader_term;
    shard->contact_ms = core->now_ms;
}

size_t observer_elections (
    const struct observer *observer, uint64_t now_ms, struct shard_election rows[OBSERVER_ELECTIONS])
{
    size_t count = 0;
    for (; count < observer->elections_count && count < OBSERVER_ELECTIONS; count++) {
        size_t at = (observer->elections_count - 1 - count) % OBSERVER_ELECTIONS;
        rows[count] = observer->elections[at].row;
        rows[count].age_ms = now_ms - observer->elections[at].at_ms;
    }
    return count;
}

static struct observer_sample sample (const struct core *core)
{
    const struct counters *counters = &core->counters;
    return (struct observer_sample){.at_ms = core->now_ms,
        .errors = counters->calls_unavailable + counters->calls_deadline + counters->calls_busy,
        .reads = counters->read_durations,
        .writes = counters->write_durations};
}

void observer_tick (struct observer *observer, const struct core *core)
{
    if (core->now_ms < observer->newer.at_ms + SAMPLE_MS)
        return;
    observer->older = observer->newer;
    observer->newer = sample (core);
}

/* The upper bound of the bucket that has the percentile. */
static uint64_t percentile_us (const struct histogram *histogram, uint64_t total, uint64_t percent)
{
    size_t bucket = 0;
    for (uint64_t seen = histogram->counts[0]; bucket + 1 < HISTOGRAM_BOUNDS && seen * 100 < total * percent;)
        seen += histogram->counts[++bucket];
    return histogram_bound_us (bucket);
}

/* Rounded up, so that a single call shows. */
static uint64_t per_second (uint64_t count, uint64_t window_ms)
{
    return window_ms == 0 ? 0 : (count * 1000 + window_ms - 1) / window_ms;
}

struct node_traffic observer_traffic (const struct observer *observer, const struct core *core)
{
    const struct observer_sample now = sample (core), *then = &observer->older;
    uint64_t window_ms = now.at_ms - (then->at_ms != 0 ? then->at_ms : core->started_ms), reads = 0, total = 0;
    struct histogram all = {.sum_us = 0};
    for (size_t i = 0; i <= HISTOGRAM_BOUNDS; i++) {
        all.counts[i] = now.reads.counts[i] - then->reads.counts[i];
        reads += all.counts[i];
        all.counts[i] += now.writes.counts[i] - then->writes.counts[i];
        total += all.counts[i];
    }
    return (struct node_traffic){.reads_per_s = per_second (reads, window_ms),
        .writes_per_s = per_second (total - reads, window_ms),
        .errors_per_s = per_second (now.errors - then->errors, window_ms),
        .has_p50_us = total > 0,
        .p50_us = percentile_us (&all, total, 50),
        .has_p99_us = total > 0,
        .p99_us = percentile_us (&all, total, 99)};
}
