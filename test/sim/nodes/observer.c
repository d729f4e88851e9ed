/* Stands between a node and its shards. It lowers their limits, and checks what they do against history.h. */
#include <stdlib.h>
#include <string.h>

#include "test/sim/nodes/history.h"
#include "test/support/reply_hash.h"
#include "node/engine/engine_internal.h"
#include "node/placement/placement_recover.h"
#include "node/shard/call_queue.h"
#include "node/shard/overlay.h"

#define SMALL_CHUNK_BYTES 2000
#define PAUSED_READS 64
#define SLICE_US 600 /* that a step of a long call may take, so that others come in between */

static struct observed_replica *observed (const struct shard *core)
{
    return node_running ()->replicas[shard_inside (core).number];
}

/* ---- snapshots */

static bool read_snapshot (void *context, void *snapshot, uint8_t *out, size_t size, size_t *len, bool *last)
{
    return snapshot_ops.next (context, snapshot, out, fleet.small_entries ? SMALL_CHUNK_BYTES : size, len, last);
}

static enum status store_chunk (void *context, uint32_t shard, struct bytes data)
{
    enum status status = snapshot_ops.chunk (context, shard, data);
    if (status == STATUS_INVALID_ARGUMENT && node_running ()->number != fleet.victim)
        sim_fail ("shard %u: the chunks of a sound snapshot do not fit together (R13)", shard);
    return status;
}

static enum status install_snapshot (
    void *context, uint32_t shard, uint64_t index, uint64_t term, const struct raft_configuration *members)
{
    struct observed_replica *self = node_running ()->replicas[shard];
    const struct history *history = history_of (shard);
    if (index < self->applied || index > history->committed)
        sim_fail ("shard %u: node %u has applied %" PRIu64 " and installs a snapshot at %" PRIu64 " (R13)", shard,
            self->node->number, self->applied, index);
    if (history->entries[index].members != 0 && history->entries[index].members != history_members_checksum (members))
        sim_fail ("shard %u: the snapshot at %" PRIu64 " has the members of another index (R7)", shard, index);
    struct history_replica *synced = history_replica (shard, self->replica->id);
    synced->kept = sim_min (synced->kept, index); /* later entries may contradict it */
    enum status status = snapshot_ops.finish (context, shard, index, term, members);
    if (status == STATUS_OK) {
        sim_trace ("node %u installs a snapshot of shard %u at %" PRIu64, self->node->number, shard, index);
        simulation.counts.restores++;
        self->applied = index;
        synced = history_replica (shard, self->replica->id); /* the list may have grown meanwhile */
        synced->index = sim_max (synced->index, index);
    }
    return status;
}

/* ---- the life of a replica */

SIMULATED (struct call_queue *, call_queue_new, const struct call_budgets *budgets)
{
    struct call_budgets small = {.first = 2 * METER_US};
    if (budgets == &call_budgets_read)
        small = (struct call_budgets){.first = 300, .slice = 500, .turn = 1500, .total = budgets->total};
    return call_queue_new (fleet.small_budgets ? &small : budgets);
}

static void lower_limits (struct shard_config *config)
{
    if (fleet.records_max != 0)
        config->services.records_max = config->services.events_max = fleet.records_max;
    config->services.message_ttl_ms = FLEET_MESSAGE_TTL_MS;
    if (fleet.always_busy)
        config->busy = &fleet.always_busy;
    if (fleet.small_queues) {
        config->calls_max = simulation.options.seed % 2 == 0 ? 8 : 32;
        config->waiting_bytes_max = sim_has (SIM_ALL_CALLS) ? 0 : (uint32_t) sim_between (200, 500);
        config->raft.reads_max = 4;
    }
    if (fleet.small_entries) {
        config->part_bytes = 300;
        config->apply_max = 3;
        config->raft.append_bytes_max = 20;
        config->raft.window_bytes_max = 2000;
        config->raft.window_entries_max = 8;
        config->raft.promote_lag_max = 5;
    }
}

SIMULATED (enum status, shard_new, const struct shard_config *given, uint64_t now_ms, struct shard **out)
{
    static struct shard_snapshot_ops watched_ops;
    struct shard_config config = *given;
    struct observed_replica *self = os_alloc (sizeof *self);
    *self = (struct observed_replica){.node = node_running (),
        .shard = config.raft.shard,
        .replica = config.state.context,
        .marked_suspect = config.raft.suspect};
    watched_ops = snapshot_ops;
    watched_ops.next = read_snapshot;
    watched_ops.chunk = store_chunk;
    watched_ops.finish = install_snapshot;
    config.snapshot_ops = &watched_ops;
    config.probe = failpoints_probe;
    config.probe_context = self;
    lower_limits (&config);
    history_of (self->shard)->services = config.services;
    history_of (self->shard)->services.rules_known = 0;
    history_of (self->shard)->services.recovery = NULL;
    enum status status = shard_new (&config, now_ms, out);
    if (status != STATUS_OK) {
        free (self);
        return status;
    }
    self->core = *out;
    self->applied = shard_inside (self->core).applied;
    self->node->replicas[self->shard] = self;
    raft_status (shard_inside (self->core).raft, &self->status);
    self->status.role = RAFT_FOLLOWER;
    observer_log_opened (self, &config);
    if (config.raft.suspect)
        damage_noticed (self->node);
    return status;
}

/* The history knows only what is applied, and every replica may be behind with that. */
static struct raft_configuration committed_members (uint32_t shard)
{
    struct raft_configuration members = history_of (shard)->members;
    uint64_t index = history_of (shard)->committed;
    FOR_EACH_NODE (node) {
        const struct observed_replica *replica = node->replicas[shard];
        if (replica == NULL || replica->status.commit <= index)
            continue;
        index = replica->status.commit;
        bool known = raft_configuration_at (shard_inside (replica->core).raft, index, &members);
        maitre_assert (known);
    }
    return members;
}

SIMULATED (void, shard_destroy, struct shard **core)
{
    if (*core == NULL)
        return;
    struct observed_replica *self = observed (*core);
    if (self->node->engine != NULL && self->node->number != fleet.victim) {
        const struct raft_configuration members = committed_members (self->shard);
        const struct raft_member *member = raft_configuration_find (&members, self->replica->id);
        if (self->replica->damaged && !self->has_stalled && history_matches (self))
            sim_fail ("shard %u: the sound replica of node %u is emptied", self->shard, self->node->number);
        if (!self->replica->damaged && member != NULL && (member->roles & RAFT_VOTER) &&
            !raft_configuration_joint (&members) &&
            !placement_set_has (history_placement ()->recovery.forced, self->shard))
            sim_fail ("shard %u: node %u drops a replica that still votes", self->shard, self->node->number);
    }
    self->node->replicas[self->shard] = NULL;
    shard_destroy (core);
    free (self);
}

/* ---- events */

static uint64_t reply_without_pause (uint32_t shard, struct read_input input)
{
    static uint64_t memory[SHARD_SCRATCH_BYTES / sizeof (uint64_t)];
    struct overlay writes;
    struct services_reply reply;
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    overlay_init (&writes, history_state (shard));
    machine_read (&input, &writes.state, &arena, &reply);
    overlay_close (&writes);
    return reply_hash (&reply);
}

/* A read that pauses must answer from the state in which it began. */
static void step_queued (struct observed_replica *self, const struct shard_event *event)
{
    static struct paused_read {
        uint64_t token, reply;
    } reads[FLEET_NODES_MAX + 1][PAUSED_READS];
    const struct call_queue *queue = self->node->engine->core.read_queue;
    const struct queued_call *call = event->queued;
    const struct method *method = call->call.method;
    struct paused_read *read = &reads[self->node - fleet.nodes][call->call.token % PAUSED_READS];
    bool is_read = queue->current == call, begins = call->read == NULL,
         is_known = !call->dropped && read->token == call->call.token;
    shard_step (self->core, event);
    os_sleep (sim_below (SLICE_US));
    if (!is_read || self->node->number == fleet.victim)
        return;
    if (begins)
        read->token = 0;
    if (begins && queue->current != NULL && call->read != NULL &&
        shard_inside (self->core).applied == history_of (self->shard)->committed)
        *read = (struct paused_read){call->call.token, reply_without_pause (self->shard, call->read->input)};
    if (!begins && is_known && queue->current == NULL && !queue->spare->failed &&
        reply_hash (&queue->spare->reply) != read->reply)
        sim_fail ("shard %u: %s has paused, and answers from a later state", self->shard, method->name);
}

SIMULATED (void, shard_step, struct shard *core, const struct shard_event *event)
{
    struct observed_replica *self = observed (core);
    if (event->type == SHARD_EVENT_RAFT && event->raft->type == RAFT_APPEND && self->shard == 1 &&
        fleet.deaf_nodes != 0 && (fleet.deaf_nodes >> self->node->number & 1) != 0)
        return;
    if (event->type == SHARD_EVENT_RAFT && self->shard == fleet.muted.shard &&
        event->raft->from == fleet.muted.replica && event->raft->term == fleet.muted.term)
        return;
    observer_calls_event (self, event);
    if (event->type == SHARD_EVENT_RAFT)
        observer_check_sender (event->raft);
    else if (event->type == SHARD_EVENT_PERSISTED)
        observer_log_persisted (self, event->persist_sequence);
    else if (event->type == SHARD_EVENT_FORCE)
        history_rewind (self);
    else if (event->type == SHARD_EVENT_COMPACT)
        observer_log_cut (self, event->compact_index);
    else if (event->type == SHARD_EVENT_DOUBT)
        damage_noticed (self->node);
    else if (event->type == SHARD_EVENT_TRUST && event->trust == SHARD_CORRUPT && self->node->number != fleet.victim &&
             history_matches (self))
        sim_fail ("shard %u: node %u calls its sound replica corrupt", self->shard, self->node->number);
    if (fleet.healed_us != 0)
        shard_lift_limit (core);
    if (fleet.small_budgets && self->node->engine != NULL)
        self->node->engine->core.read_queue->allowance = self->node->engine->core.write_queue->allowance = 0;
    if (event->type == SHARD_EVENT_QUEUED)
        step_queued (self, event);
    else if (event->type == SHARD_EVENT_SLEPT)
        observer_step_slept (self, event);
    else
        shard_step (core, event);
}

/* ---- the end of a turn */

static void check_effects (struct observed_replica *self, const struct shard_effects *effects)
{
    for (size_t i = 0; i < effects->failures_count; i++) {
        const struct guard_failure *cause = &effects->failures[i].cause;
        self->has_stalled = self->has_stalled || effects->failures[i].stage == SHARD_STAGE_APPLY;
        bool has_wrong_rows = self->node->number == fleet.victim && effects->failures[i].stage == SHARD_STAGE_APPLY &&
                              sim_has (SIM_WRONG_ROW);
        if (strcmp (cause->check, FAILPOINTS_INJECTED) != 0 && !has_wrong_rows)
            sim_fail ("shard %u: %s:%d: assertion failed: %s", self->shard, cause->file, cause->line, cause->check);
    }
    self->marked_suspect = (self->marked_suspect || effects->persist.suspect) && !effects->persist.suspect_cleared;
    if (self->status.suspect && !self->marked_suspect)
        sim_fail ("shard %u: the replica of node %u is suspect, and does not store that (R12)", self->shard,
            self->node->number);
    observer_log_writes (self, effects);
    if (self->status.anomalies > 0 && fleet.victim == 0)
        sim_fail ("shard %u: node %u gets a message that makes no sense to Raft", self->shard, self->node->number);
    const struct raft_configuration *members = shard_members (self->core);
    struct raft_peer_status peer;
    for (uint32_t i = 0; i < members->count && raft_rests (shard_inside (self->core).raft); i++)
        if (members->members[i].replica != self->replica->id &&
            raft_peer_status (shard_inside (self->core).raft, members->members[i].replica, &peer) &&
            peer.applied < self->status.commit)
            sim_fail ("shard %u rests while a follower is behind (G5)", self->shard);
}

static void observe_turn (struct observed_replica *self, const struct shard_effects *effects)
{
    struct raft_status before = self->status;
    raft_status (shard_inside (self->core).raft, &self->status);
    if (self->status.role == RAFT_LEADER && (before.role != RAFT_LEADER || before.term != self->status.term)) {
        history_elected (self);
        faults_elected (self->node);
    }
    fleet.role_changes += self->status.role != before.role;
    check_effects (self, effects);
    if (sim_chance (16))
        shard_check (self->core);
    while (self->applied < shard_inside (self->core).applied)
        history_applied (self, raft_entry (shard_inside (self->core).raft, ++self->applied));
    observer_calls_turn (self, effects);
    for (size_t i = 0; i < effects->replies_count && history_on_followed != NULL; i++) {
        const struct services_reply *reply = &effects->replies[i].reply;
        const struct call *call = call_find (&self->node->engine->calls, effects->replies[i].token);
        if (call != NULL && call->method->number == METHOD_NUMBER_TXN_FOLLOW && reply->status == STATUS_OK &&
            self->applied == history_of (self->shard)->committed)
            history_on_followed (self->shard, reply->body);
    }
    struct history *history = history_of (self->shard);
    history->has_diverged =
        history->has_diverged || (fleet.rows_differ && self->node->number == fleet.victim && !history_matches (self));
    bool may_differ = history->has_diverged ||
                      (self->replica->id < history->given_up_below && self->replica->id != history->survivor) ||
                      (self->node->number == fleet.victim && sim_has (SIM_WRONG_ROW));
    if (!history_matches (self) && !may_differ)
        sim_fail ("shard %u: node %u has other rows at %" PRIu64 " than were committed", self->shard,
            self->node->number, self->applied);
}

SIMULATED (
    void, shard_turn_end, struct shard *core, uint64_t now_ms, uint64_t wall_median_ms, struct shard_effects *effects)
{
    shard_turn_end (core, now_ms, wall_median_ms, effects);
    if (effects->fatal || node_running ()->is_given_up)
        return;
    struct os_process *owner = os_heap_use (NULL);
    struct meter own_meter = meter;
    observe_turn (observed (core), effects);
    observer_check_time (observed (core), now_ms, wall_median_ms);
    meter = own_meter;
    os_heap_use (owner);
}
