#include "node/shard/shard.h"

#include <stdlib.h>

#include "node/shard/shard_internal.h"

#define LIVE_MS 1000 /* from a stamp to its application, at most, for the stamp to tell the time */

void shard_fail (struct shard *self, const char *reason)
{
    if (self->fatal)
        return;
    self->fatal = true;
    self->fatal_reason = reason;
    shard_queued_drop (self); /* it takes no more steps */
}

/* ---- Raft ---- */

static void leadership_gained (struct shard *self)
{
    maitre_assert (self->status.role == RAFT_LEADER);
    maitre_assert (self->status.term > 0);
    self->ready_index = self->status.last_index; /* the no-op: nothing can be behind it yet */
    maitre_assert (self->ready_index >= self->committed);
    self->leader_since_ms = self->now_ms;
    shard_leadership_gained (self);
    self->housekeeping_index = 0; /* X5: what an earlier term proposed is fenced by that term */
    self->housekeeping_next_ms = self->now_ms;
    self->raise_index = 0;
    self->parts_discarded = false;
    self->lives = 0;
    self->txns.news = true; /* as far as he knows, nobody has heard anything */
    shard_pay_begin (self);
    shard_waiting_begin (self);
    self->stamp_wanted = false;
    self->voters = (struct shard_voters){0};
    if (PLANTED (X5_ELECTION_RESETS_TIME))
        self->log_time.anchor_mono_ms = self->now_ms;
}

enum status shard_raft_step (struct shard *self, struct raft_event *event)
{
    bool led = self->status.role == RAFT_LEADER;
    uint64_t term = self->status.term, commit = self->status.commit;
    event->now_ms = self->now_ms;
    enum status status = raft_step (self->raft, event, &self->raft_effects);
    raft_status (self->raft, &self->status);
    maitre_assert (self->status.term >= term);
    maitre_assert (self->status.commit >= commit);
    bool leads = self->status.role == RAFT_LEADER;
    if (led && (!leads || self->status.term != term)) {
        shard_calls_leadership_lost (self);
        shard_readers_leadership_lost (self);
        shard_places_close (self);
        overlay_drop (&self->pending, PLANTED (ROWS_OUTLIVE_LEADER) ? 0 : UINT64_MAX);
    }
    if (leads && (!led || self->status.term != term))
        leadership_gained (self);
    return status;
}

/* For events that may be refused without consequence: Raft counts what it does not understand. */
static void raft_tell (struct shard *self, struct raft_event event)
{
    enum status status = shard_raft_step (self, &event);
    (void) status;
}

/* ---- life ---- */

enum status shard_new (const struct shard_config *config, uint64_t now_ms, struct shard **out)
{
    maitre_assert (config->scratch->size >= SHARD_SCRATCH_BYTES);
    maitre_assert (config->snapshot_ops != NULL);
    maitre_assert (config->services.shard == config->raft.shard);
    *out = NULL;
    struct shard *self = calloc (1, sizeof *self);
    if (self == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    enum status status = raft_new (&config->raft, config->stored, now_ms, &self->raft);
    if (status != STATUS_OK) {
        free (self);
        return status;
    }
    self->services = config->services;
    self->state = config->state;
    shard_guard_init (self, config);
    self->scratch = config->scratch;
    self->replica = config->raft.replica;
    self->shard = config->raft.shard;
    self->snapshot_ops = config->snapshot_ops;
    self->snapshot_context = config->snapshot_context;
    self->calls_max = config->calls_max != 0 ? config->calls_max : SHARD_CALLS_MAX;
    self->waiting_bytes_max = config->waiting_bytes_max != 0 ? config->waiting_bytes_max : SHARD_WAITING_BYTES_MAX;
    self->apply_max = config->apply_max != 0 ? config->apply_max : APPLY_MAX;
    self->part_bytes = config->part_bytes != 0 ? config->part_bytes : ENTRY_ROWS_BYTES_MAX;
    self->catch_up = config->catch_up;
    self->busy = self->shard != 0 ? config->busy : NULL; /* every node goes by the system shard */
    self->read_queue = config->read_queue;
    self->write_queue = config->write_queue;
    self->find_index = config->find_index;
    self->view = config->view;
    self->shares = config->shares;
    self->waiting_deadline_ms = self->readers.until_ms = self->txns.again_ms = self->places.next_ms = UINT64_MAX;
    self->now_ms = now_ms;
    raft_effects_init (&self->raft_effects);
    output_init (&self->output);
    raft_status (self->raft, &self->status);
    self->committed = self->applied = self->applied_told = self->status.applied;
    self->apply_due_ms = UINT64_MAX;
    self->live_after = self->status.last_index;
    self->snapshot_counter = config->raft.life << 20; /* distinct from an earlier life's transfers */
    log_time_init (&self->log_time, services_log_time (&self->state), now_ms);
    maitre_assert (self->calls_max >= 1);
    self->founding_rules = config->founding_rules;
    self->expected_hash = config->expected_hash;
    shard_trust_set (self, config->trust);
    *out = self;
    return STATUS_OK;
}

void shard_destroy (struct shard **self_p)
{
    struct shard *self = *self_p;
    if (self == NULL)
        return;
    shard_snapshot_send_close (self);
    if (self->in.active)
        self->snapshot_ops->abort (self->snapshot_context, self->shard);
    shard_txn_close (self); /* of the calls that wait */
    shard_calls_close (self);
    shard_readers_close (self);
    shard_places_close (self);
    shard_search_close (self);
    shard_guard_close (self);
    shard_queued_drop (self);
    free (self->slow);
    free (self->replies);
    free (self->jobs);
    free (self->ledger);
    free (self->chunks);
    free (self->acks);
    output_close (&self->output);
    raft_effects_close (&self->raft_effects);
    raft_destroy (&self->raft);
    free (self);
    *self_p = NULL;
}

/* ---- a turn ---- */

/* What has been in the log for longer than LIVE_MS was stamped some time ago, whenever it is committed. */
static void age_log (struct shard *self)
{
    if (self->now_ms < self->aged_ms + LIVE_MS)
        return;
    uint64_t old = self->now_ms < self->aged_ms + 2 * LIVE_MS ? self->aged_index : self->status.last_index;
    self->live_after = old > self->live_after ? old : self->live_after;
    self->aged_index = self->status.last_index;
    self->aged_ms = self->now_ms;
}

/* What was committed, or came from an earlier leader, before it came here was stamped some time ago. */
static void note_old (struct shard *self, const struct raft_message *append)
{
    uint64_t old = append->commit > self->status.last_index ? append->commit : 0;
    for (uint32_t i = 0; i < append->count; i++)
        if (append->entries[i].term < append->term && append->entries[i].index > old)
            old = append->entries[i].index;
    self->live_after = old > self->live_after ? old : self->live_after;
}

/* Forgets the last turn's effects, which the caller has carried out. */
static void turn_open (struct shard *self)
{
    if (self->turn_open)
        return;
    self->turn_open = true;
    age_log (self);
    if (self->services.recovery != NULL && self->services.recovery->number != self->recovery) {
        self->recovery = self->services.recovery->number;
        self->housekeeping_next_ms = self->now_ms;
        shard_places_close (self); /* it tells everybody again */
    }
    raft_effects_reset (&self->raft_effects);
    output_reset (&self->output);
    self->replies_count = self->jobs_count = self->asks_count = self->chunks_count = self->acks_count = 0;
    self->failures_count = self->slow_count = 0;
    self->unsent_write.index = 0;
    if (self->applied_told < self->applied) {
        self->applied_told = self->applied;
        raft_tell (self, (struct raft_event){.type = RAFT_APPLIED, .index = self->applied});
    }
    maitre_assert (self->applied_told == self->applied);
    maitre_assert (self->raft_effects.reads_count == 0);
}

static void transfer (struct shard *self, uint32_t node)
{
    struct raft_event event = {.type = RAFT_TRANSFER};
    if (node != 0) {
        const struct raft_configuration *members = raft_configuration (self->raft);
        for (uint32_t i = 0; i < members->count; i++) {
            if (members->members[i].node == node && (members->members[i].roles & RAFT_VOTER) != 0)
                event.replica = members->members[i].replica;
        }
        if (event.replica == 0 || event.replica == self->replica)
            return;
    }
    maitre_assert (event.replica != self->replica);
    raft_tell (self, event);
}

static void compact (struct shard *self, uint64_t index, uint64_t kept_bytes)
{
    if (index > self->applied_told)
        index = self->applied_told;
    uint64_t floor = shard_snapshot_floor (self); /* else the log no longer reaches to where the snapshot ends */
    if (index > floor && self->status.log_bytes < kept_bytes)
        index = floor;
    maitre_assert (index <= self->applied);
    raft_compact (self->raft, index);
    raft_status (self->raft, &self->status);
    maitre_assert (self->status.snapshot_index <= self->applied_told);
}

void shard_step (struct shard *self, const struct shard_event *event)
{
    if (self->fatal)
        return;
    self->now_ms = event->now_ms > self->now_ms ? event->now_ms : self->now_ms;
    self->wall_median_ms = event->wall_median_ms;
    turn_open (self);
    maitre_assert (self->now_ms >= event->now_ms);
    switch (event->type) {
    case SHARD_EVENT_TICK:
        raft_tell (self, (struct raft_event){.type = RAFT_TICK});
        break;
    case SHARD_EVENT_RAFT:
        if (event->raft->type == RAFT_APPEND)
            note_old (self, event->raft);
        raft_tell (self, (struct raft_event){.type = RAFT_RECEIVE, .message = event->raft});
        break;
    case SHARD_EVENT_SNAPSHOT_CHUNK:
        shard_snapshot_receive (self, event->chunk);
        break;
    case SHARD_EVENT_SNAPSHOT_ACK:
        shard_snapshot_acked (self, event->ack);
        break;
    case SHARD_EVENT_CALL:
        shard_calls_start (self, &event->call);
        break;
    case SHARD_EVENT_PERSISTED:
        raft_tell (self, (struct raft_event){.type = RAFT_PERSISTED, .sequence = event->persist_sequence});
        break;
    case SHARD_EVENT_LINK:
        raft_tell (self, (struct raft_event){.type = RAFT_LINK, .node = event->link.node, .up = event->link.up});
        break;
    case SHARD_EVENT_TRANSFER:
        transfer (self, event->transfer_node);
        break;
    case SHARD_EVENT_COMPACT:
        compact (self, event->compact_index, SNAPSHOT_LOG_BYTES_KEPT);
        break;
    case SHARD_EVENT_FREE_LOG:
        compact (self, event->compact_index, 0);
        break;
    case SHARD_EVENT_SLEPT:
        log_time_wake (&self->log_time, self->now_ms, event->slept_ms, event->awake_ms, event->expected_ms);
        self->housekeeping_next_ms = self->pays.next_ms = self->now_ms; /* deadlines have passed meanwhile */
        self->live_after = self->status.last_index > self->live_after ? self->status.last_index : self->live_after;
        break;
    case SHARD_EVENT_DOUBT:
        raft_tell (self, (struct raft_event){.type = RAFT_DOUBT, .sequence = event->life});
        break;
    case SHARD_EVENT_ANSWERED:
        if (event->answered.token >> 56 == SHARD_ASK_PLACES)
            shard_places_answered (self, event);
        else if (event->answered.token >> 56 == SHARD_ASK_PAY)
            shard_pay_answered (self, event);
        else if (event->answered.token >> 56 == SHARD_ASK_LOOK)
            shard_waiting_answered (self, event);
        else
            shard_txn_answered (self, event);
        break;
    case SHARD_EVENT_QUEUED:
        shard_budget_step (self, event->queued);
        break;
    case SHARD_EVENT_COMPARE:
        shard_compare_propose (self);
        break;
    case SHARD_EVENT_TRUST:
        shard_trust_set (self, event->trust);
        break;
    case SHARD_EVENT_FORCE:
        shard_members_force (self, event->force.term, event->force.node);
        break;
    case SHARD_EVENT_PLACE:
        shard_members_want (self, event->members);
        break;
    }
}

static void fill_persist (struct shard *self, struct shard_effects *effects)
{
    const struct raft_effects *from = &self->raft_effects;
    effects->persist.sequence = from->persist.sequence;
    effects->persist.hard_state = from->persist.hard_state;
    effects->persist.term = from->persist.term;
    effects->persist.vote = from->persist.vote;
    effects->persist.commit = from->persist.commit;
    effects->persist.reset = from->persist.reset;
    effects->persist.reset_index = from->persist.reset_index;
    effects->persist.reset_term = from->persist.reset_term;
    effects->persist.suspect = from->became_suspect && !PLANTED (R12_MARK_NOT_KEPT);
    effects->persist.suspect_cleared = from->suspect_cleared;
    if (!from->persist.entries)
        return;
    effects->persist.truncate = true;
    effects->persist.first_index = from->persist.first;
    maitre_assert (effects->persist.first_index > 0);
    maitre_assert (effects->persist.sequence != 0);
    if (from->persist.last >= from->persist.first) {
        effects->persist.entries = raft_entry (self->raft, from->persist.first);
        effects->persist.entries_count = from->persist.last - from->persist.first + 1;
        maitre_assert (effects->persist.entries != NULL);
        maitre_assert (effects->persist.entries[0].index == from->persist.first);
        maitre_assert (from->persist.last <= self->status.last_index);
    }
}

static void fill_leader (struct shard *self, struct shard_effects *effects)
{
    maitre_assert (self->status.term >= self->told_leader_term);
    effects->leader_node = self->status.leader_node;
    effects->leader_term = self->status.term;
    effects->leader_changed =
        self->status.leader_node != self->told_leader_node || self->status.term != self->told_leader_term;
    self->told_leader_node = self->status.leader_node;
    self->told_leader_term = self->status.term;
}

void shard_turn_end (struct shard *self, uint64_t now_ms, uint64_t wall_median_ms, struct shard_effects *effects)
{
    *effects = (struct shard_effects){0};
    self->now_ms = now_ms > self->now_ms ? now_ms : self->now_ms;
    self->wall_median_ms = wall_median_ms;
    uint64_t applied_before = self->applied;
    if (!self->fatal) {
        turn_open (self);
        shard_fitness_step (self);
        shard_calls_expire (self);
        log_time_wait (&self->log_time, self->now_ms, self->wall_median_ms, self->status.role == RAFT_LEADER);
        shard_rules_step (self);
        shard_calls_release_ready (self);
        shard_housekeeping (self);
        shard_txn_step (self);
        shard_places_step (self);
        shard_leadership_step (self);
        shard_members_step (self);
        shard_snapshot_receive_expire (self);
        shard_snapshot_pump (self);
    }
    if (!self->fatal) {
        /* The last Raft step of the turn: from here on the log stays where the effects point to. */
        raft_tell (self, (struct raft_event){.type = RAFT_TURN_END, .busy = shard_is_busy (self)});
        shard_apply_committed (self);
    }
    if (!self->fatal) {
        for (size_t i = 0; i < self->raft_effects.reads_count; i++)
            shard_calls_read_result (self, &self->raft_effects.reads[i]);
        shard_calls_serve_reads (self);
        shard_readers_wake (self);
        shard_readers_expire (self);
        shard_budget_turn_end (self);
        shard_compare_step (self);
        shard_txn_tell (self);
        shard_pay_step (self);
        shard_waiting_step (self);
        if (self->applied > applied_before)
            shard_places_look (self);
        for (size_t i = 0; i < self->raft_effects.snapshots_count; i++)
            shard_snapshot_begin (self, self->raft_effects.snapshots[i].replica, self->raft_effects.snapshots[i].node);
        if (state_failed (&self->state))
            shard_fail (self, "the state database could not be read");
    }
    maitre_assert (self->applied >= applied_before);
    maitre_assert (self->applied <= self->committed);
    self->turn_open = false;
    if (self->fatal) {
        effects->fatal = true;
        effects->fatal_reason = self->fatal_reason;
        effects->memory_corrupt = self->memory_corrupt;
        return;
    }
    maitre_assert (self->replies_count <= self->replies_size);
    maitre_assert (self->sending <= RAFT_MEMBERS_MAX);
    fill_persist (self, effects);
    effects->send_now = self->raft_effects.send_now;
    effects->send_now_count = self->raft_effects.send_now_count;
    effects->send_after_persist = self->raft_effects.send_after_persist;
    effects->send_after_persist_count = self->raft_effects.send_after_count;
    effects->after_sequence = self->raft_effects.after_sequence;
    effects->replies = self->replies;
    effects->replies_count = self->replies_count;
    effects->jobs = self->jobs;
    effects->jobs_count = self->jobs_count;
    effects->asks = self->asks;
    effects->asks_count = self->asks_count;
    effects->failures = self->failures;
    effects->failures_count = self->failures_count;
    effects->slow = self->slow;
    effects->slow_count = self->slow_count;
    effects->chunks = self->chunks;
    effects->chunks_count = self->chunks_count;
    effects->acks = self->acks;
    effects->acks_count = self->acks_count;
    effects->applied_changed = self->applied != applied_before;
    effects->rules = self->trust == SHARD_VERIFIED ? self->rules : 0;
    effects->found_corrupt = self->found_corrupt;
    self->found_corrupt = false;
    fill_leader (self, effects);
}

/* ---- looking in ---- */

static uint64_t earlier (uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

uint64_t shard_deadline_ms (const struct shard *self)
{
    uint64_t deadline_ms = earlier (raft_deadline_ms (self->raft), self->waiting_deadline_ms);
    deadline_ms = earlier (deadline_ms, self->apply_due_ms);
    deadline_ms = earlier (deadline_ms, self->readers.until_ms);
    if (self->compare.hashing)
        deadline_ms = earlier (deadline_ms, self->compare.next_ms);
    if (self->status.role == RAFT_LEADER) { /* whose heartbeats also time its balance */
        deadline_ms = earlier (deadline_ms, self->housekeeping_next_ms);
        deadline_ms = earlier (deadline_ms, self->txns.again_ms);
        deadline_ms = earlier (deadline_ms, self->places.next_ms);
        deadline_ms = earlier (deadline_ms, self->pays.next_ms);
        if (self->waits.has_turns)
            deadline_ms = earlier (deadline_ms, self->waits.next_ms);
        deadline_ms = earlier (deadline_ms, shard_snapshot_resend_ms (self));
        /* A leader becomes ready at the end of a turn, when it is too late to propose the writes that waited for that. */
        if (self->ready_first != 0 && shard_ready (self))
            deadline_ms = earlier (deadline_ms, self->now_ms + 1);
    }
    return deadline_ms;
}

enum raft_pulse shard_pulse_for (const struct shard *self, uint32_t node)
{
    return self->fatal || self->rules < RULES_4 ? RAFT_PULSE_NONE : raft_pulse_for (self->raft, node);
}

bool shard_pulse_from (
    struct shard *self, uint32_t node, enum raft_pulse pulse, uint64_t now_ms, uint64_t wall_median_ms)
{
    bool is_busy = self->status.role == RAFT_LEADER && /* with work that its heartbeats time */
                   (self->rules < RULES_4 || !shard_ready (self) ||
                       (self->target.count > 0 && self->placing != PLACEMENT_PHASE_DONE));
    self->now_ms = now_ms > self->now_ms ? now_ms : self->now_ms;
    self->wall_median_ms = wall_median_ms;
    return !self->fatal && raft_pulse_from (self->raft, node, is_busy ? RAFT_PULSE_NONE : pulse, self->now_ms);
}

bool shard_leads (const struct shard *self)
{
    return self->status.role == RAFT_LEADER && self->status.read_ready;
}

/* Another shard has yet to acknowledge a notification (shard_txn.c). */
static bool is_notifying (const struct shard *self)
{
    bool open = self->txns.news;
    for (size_t i = 0; i < self->txns.targets_count && !open; i++)
        open = self->txns.targets[i].token != 0 || self->txns.targets[i].again_ms > self->now_ms;
    return open;
}

void shard_status_get (const struct shard *self, struct shard_status *status)
{
    maitre_assert (self->applied <= self->status.commit);
    maitre_assert (self->status.commit <= self->status.last_index);
    const struct raft_member *member = raft_configuration_find (raft_configuration (self->raft), self->replica);
    *status = (struct shard_status){.shard = self->shard,
        .replica = self->replica,
        .role = self->status.role,
        .term = self->status.term,
        .last_term = self->status.last_term,
        .snapshot_index = self->status.snapshot_index,
        .last_index = self->status.last_index,
        .commit_index = self->status.commit,
        .applied_index = PLANTED (R14_INDEX_AHEAD_OF_STATE) ? self->status.commit : self->applied,
        .leader_node = self->status.leader_node,
        .log_time_ms = log_time_now (&self->log_time, self->now_ms, self->wall_median_ms),
        .settled_ms = self->status.role == RAFT_LEADER && !is_notifying (self) ? self->settled_ms : 0,
        .rules = self->rules,
        .log_bytes = self->status.log_bytes,
        .log_time_off = log_time_off (&self->log_time, self->now_ms, self->wall_median_ms),
        .suspect = self->status.suspect,
        .sending_snapshot = shard_snapshot_sending (self),
        .votes = member != NULL && (member->roles & (RAFT_VOTER | RAFT_VOTER_OLD)) != 0,
        .alone = raft_configuration_alone (raft_configuration (self->raft), self->replica),
        .placing = self->placing,
        .calls = shard_calls_count (self),
        .stalled_index = self->stalled_index,
        .stalled_cause = self->stalled_cause,
        .stalled_by_patch = self->stalled_index != 0 && self->stalled_by_patch,
        .trust = self->trust,
        .blocked = self->status.role == RAFT_LEADER &&
                   (self->trust == SHARD_UNCHECKED || !shard_may_serve (self) || shard_majority_stalled (self)),
        .has_corrupt_voter = self->status.role == RAFT_LEADER && self->voters.corrupt > 0};
}

void shard_check (const struct shard *self)
{
    raft_check (self->raft);
    shard_calls_check (self);
    shard_readers_check (self);
    uint32_t sending = 0;
    for (size_t i = 0; i < RAFT_MEMBERS_MAX; i++) {
        const struct snapshot_out *out = &self->out[i];
        sending += out->replica != 0;
        maitre_assert (out->acked <= out->next);
        maitre_assert (out->next - out->acked <= SNAPSHOT_WINDOW_CHUNKS);
        maitre_assert (out->replica != 0 || out->source == NULL);
    }
    maitre_assert (sending == self->sending);
    maitre_assert (self->applied_told <= self->applied);
    maitre_assert (self->applied <= self->committed);
    maitre_assert (self->committed <= self->status.commit);
    maitre_assert (self->applied == self->committed || self->apply_due_ms != UINT64_MAX);
    maitre_assert (self->status.role == RAFT_LEADER || self->proposed_count == 0);
    maitre_assert (self->status.role == RAFT_LEADER || self->pending.count == 0);
}
