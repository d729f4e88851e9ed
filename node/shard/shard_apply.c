/* Committed entries into the state, and the entries that a leader proposes for itself. */
#include "node/shard/shard_internal.h"
#include "schemas/generated/log.h"
#include "schemas/runtime/assert.h"

/* The entry may have been acknowledged, so it is never skipped: this replica waits, and runs it again later. */
static void stall (struct shard *self, uint64_t index)
{
    if (self->stalled_index != index)
        shard_guard_report (self, SHARD_STAGE_APPLY, NULL, index);
    self->stalled_index = index;
    self->stalled_cause = self->cause;
    self->apply_due_ms = self->now_ms + STALLED_RETRY_MS;
}

/* log-entry's time is read where it is applied: the services keep it in the state. True: the entry bears one. */
static bool apply_one (struct shard *self, const struct raft_entry *entry)
{
    maitre_assert (entry->index == self->applied + 1);
    maitre_assert (entry->term <= self->status.term);
    if (entry->type != RAFT_ENTRY_COMMAND) {
        shard_calls_applied (self, entry->index, entry->term);
        return false;
    }
    if (raft_entry_checksum (self->shard, entry) != entry->checksum) {
        self->memory_corrupt = true;
        shard_fail (self, "a log entry has changed in memory");
        return false;
    }
    struct entry_effects effects = {0};
    enum status status = shard_guard_apply (self, entry, &effects);
    if (state_failed (&self->state)) {
        shard_fail (self, "the state database could not be read");
        return false;
    }
    if (status == STATUS_INTERNAL || status == STATUS_ABORTED) {
        stall (self, entry->index);
        self->stalled_by_patch = status == STATUS_ABORTED;
        return false;
    }
    self->stalled_index = 0;
    if (status == STATUS_UNIMPLEMENTED) {
        shard_fail (self, SHARD_NEWER_RELEASE);
        return false;
    }
    if (status != STATUS_OK) {
        shard_fail (self, "a committed log entry cannot be understood: it is damaged, or a newer version wrote it");
        return false;
    }
    overlay_commit (&self->writes);
    if (state_failed (&self->state)) {
        shard_fail (self, "the state database could not be read");
        return false;
    }
    maitre_assert (self->scratch->used <= self->scratch->size);
    self->txns.news = self->txns.news || effects.news;
    self->waits.may_have_turns = self->waits.may_have_turns || effects.news;
    if (effects.pays && self->now_ms < self->pays.next_ms)
        self->pays.next_ms = self->now_ms;
    if (effects.compares)
        shard_compare_begin (self, entry->index);
    shard_calls_applied (self, entry->index, entry->term);
    return effects.stamped;
}

static void apply_some (struct shard *self, uint64_t most)
{
    bool live = false; /* only a stamp tells the time: neither a no-op nor a raise warms a cold clock */
    maitre_assert (most > 0);
    uint64_t last = self->committed - self->applied > most ? self->applied + most : self->committed;
    self->apply_credit = 0;
    self->apply_latest_ms = 0;
    self->apply_due_ms = last < self->committed ? self->now_ms + 1 : UINT64_MAX;
    if (self->applied == last)
        return;
    while (self->applied < last && !self->fatal) {
        uint64_t index = self->applied + 1;
        const struct raft_entry *entry = raft_entry (self->raft, index);
        maitre_assert (entry != NULL);
        maitre_assert (entry->index == index);
        uint64_t mark = meter.used;
        bool stamped = apply_one (self, entry);
        shard_budget_written (self, NULL, meter.used - mark);
        if (self->stalled_index != 0)
            break;
        live = live || (stamped && index > self->live_after);
        self->applied = index;
    }
    overlay_drop (&self->pending, self->applied);
    if (self->housekeeping_index != 0 && self->applied >= self->housekeeping_index)
        self->housekeeping_index = 0;
    if (self->raise_index != 0 && self->applied >= self->raise_index)
        self->raise_index = 0;
    if (!self->fatal)
        shard_rules_look (self);
    log_time_applied (&self->log_time, services_log_time (&self->state), self->now_ms, live);
    maitre_assert (self->fatal || self->stalled_index != 0 || self->applied == last);
}

void shard_apply_all (struct shard *self)
{
    if (self->trust == SHARD_UNCHECKED)
        return;
    apply_some (self, UINT64_MAX);
    maitre_assert (self->fatal || self->stalled_index != 0 || self->applied == self->committed);
}

/* A follower keeps pace with new entries, and shares one allowance for its backlog with the node's other followers. A node
 * that has restarted has a backlog in every shard, and would otherwise answer only a few times a second meanwhile. */
static void apply_following (struct shard *self)
{
    uint64_t backlog = self->committed - self->applied, most = backlog < self->apply_max ? backlog : self->apply_max;
    if (self->catch_up != NULL && most > self->apply_credit) {
        uint64_t extra = most - self->apply_credit < *self->catch_up ? most - self->apply_credit : *self->catch_up;
        *self->catch_up -= (uint32_t) extra;
        most = self->apply_credit + extra;
    }
    if (most > 0)
        apply_some (self, most);
    else
        self->apply_due_ms = self->now_ms + 1;
}

void shard_apply_committed (struct shard *self)
{
    uint64_t first = self->raft_effects.apply_first, last = self->raft_effects.apply_last;
    if (first != 0 && last >= first) {
        maitre_assert (first == self->committed + 1);
        maitre_assert (last <= self->status.commit);
        if (self->applied == self->committed)
            self->apply_latest_ms = self->now_ms + APPLY_LATEST_MS;
        if (self->now_ms + APPLY_LATER_MS <= self->apply_latest_ms)
            self->apply_due_ms = self->now_ms + APPLY_LATER_MS;
        self->committed = last;
        self->apply_credit += last - first + 1;
        if (self->apply_credit > self->apply_max)
            self->apply_credit = self->apply_max;
    }
    if (self->applied == self->committed)
        return;
    maitre_assert (self->applied < self->committed);
    if (self->trust == SHARD_UNCHECKED) {
        self->apply_due_ms = self->now_ms + STALLED_RETRY_MS;
        return;
    }
    if (self->apply_due_ms == UINT64_MAX)
        self->apply_due_ms = self->now_ms + APPLY_LATER_MS;
    if (self->stalled_index != 0 && self->now_ms < self->apply_due_ms)
        return;
    bool leads = self->status.role == RAFT_LEADER;
    if ((leads && self->applied >= self->ready_index) || self->shard == 0)
        shard_apply_all (self);
    else if (leads)
        apply_some (self, self->apply_max * APPLY_LEADER_TIMES);
    else if (self->committed - self->applied >= APPLY_TOGETHER || self->now_ms >= self->apply_due_ms ||
             self->now_ms < self->searched_until_ms)
        apply_following (self);
}

/* A replica that has started anew learns the time from the first entry that it did not find in its log, and so does one
 * that hears this leader for the first time. Without one it would have to believe the wall clocks once it leads. */
static void note_restarts (struct shard *self)
{
    maitre_assert (self->status.role == RAFT_LEADER);
    const struct raft_configuration *members = raft_configuration (self->raft);
    uint64_t lives = 0;
    for (uint32_t i = 0; i < members->count; i++) {
        struct raft_peer_status peer;
        if (raft_peer_status (self->raft, members->members[i].replica, &peer))
            lives += peer.life;
    }
    if (lives != self->lives) {
        self->lives = lives;
        self->stamp_wanted = true;
        self->stamp_beyond = self->status.last_index;
    } else if (self->status.last_index > self->stamp_beyond) {
        self->stamp_wanted = false;
    }
}

/* When the log needs an entry for the time alone. A replica that was away anchors its clock at the last entry it is sent:
 * one from hours ago would leave it hours behind once it leads. A shard that was never used has nothing that ages. */
static uint64_t stamp_due_ms (struct shard *self, bool wanted)
{
    uint64_t last_ms = services_log_time (&self->state);
    if (last_ms == 0 || (self->deferred.kinds & (1U << LOG_KIND_EXPIRE)) != 0)
        return UINT64_MAX;
    return wanted ? 0
                  : last_ms + STAMP_AFTER_MS - last_ms % (STAMP_AFTER_MS / 2); /* so that idle shards share a sync */
}

struct timer {
    struct shard *self;
    uint64_t time_ms;
    uint8_t command[RULE_SET_TIMER_BYTES_MAX];
    size_t len;
};

static void find_deadline (void *argument)
{
    struct timer *timer = argument;
    struct shard *self = timer->self;
    timer->time_ms =
        machine_rules (&self->writes.state)->next_deadline (&self->services, &self->writes.state, &self->deferred);
}

static void find_entry (void *argument)
{
    struct timer *timer = argument;
    struct shard *self = timer->self;
    struct state *state = &self->writes.state;
    timer->len = machine_rules (state)->timer (&self->services, state, &self->deferred, timer->time_ms, timer->command);
}

static void defer_entry (void *argument)
{
    struct timer *timer = argument;
    struct state *state = &timer->self->writes.state;
    machine_rules (state)->defer (state, bytes_of (timer->command, timer->len), &timer->self->deferred);
}

static void propose_timer (struct shard *self, uint64_t time_ms)
{
    struct timer timer = {.self = self, .time_ms = time_ms};
    if (!shard_guard_task (self, find_entry, &timer)) {
        self->housekeeping_next_ms = self->now_ms + HOUSEKEEPING_IDLE_MS;
        return;
    }
    enum status status = shard_propose (self, bytes_of (timer.command, timer.len), NULL, NULL);
    if (status == STATUS_ABORTED) {
        (void) shard_guard_task (self, defer_entry, &timer);
        if (self->deferred_until_ms == 0)
            self->deferred_until_ms = self->now_ms + DEFERRED_RETRY_MS;
    }
    if (status != STATUS_OK)
        return; /* not the leader any more, or the log is full: the next check */
    self->housekeeping_index = self->status.last_index;
    maitre_assert (self->housekeeping_index > self->applied);
    maitre_assert (self->housekeeping_index > self->ready_index);
    self->stamp_wanted = false;
}

void shard_housekeeping (struct shard *self)
{
    if (self->status.role != RAFT_LEADER || self->now_ms < self->housekeeping_next_ms)
        return;
    self->housekeeping_next_ms = self->now_ms + HOUSEKEEPING_CHECK_MS;
    if (self->housekeeping_index != 0 || !shard_ready (self))
        return;
    bool wanted = self->stamp_wanted;
    note_restarts (self);
    if (self->stamp_wanted && !wanted)
        return; /* the next check is early enough, and most logs will have gone on by then */
    uint64_t log_now_ms = log_time_now (&self->log_time, self->now_ms, self->wall_median_ms);
    if (self->now_ms >= self->deferred_until_ms) {
        self->deferred = (struct services_deferred){0};
        self->deferred_until_ms = 0;
    }
    struct timer next = {.self = self, .time_ms = UINT64_MAX};
    (void) shard_guard_task (self, find_deadline, &next);
    uint64_t due_ms = next.time_ms;
    uint64_t stamp_ms = stamp_due_ms (self, self->stamp_wanted);
    if (stamp_ms < due_ms)
        due_ms = stamp_ms;
    if (due_ms > log_now_ms) { /* log time runs at most a tenth faster than ours */
        self->settled_ms = log_now_ms;
        uint64_t wait_ms = (due_ms - log_now_ms) / 11 * 10;
        if (wait_ms >= HOUSEKEEPING_IDLE_MS)
            self->housekeeping_next_ms = shard_next_check_ms (self, HOUSEKEEPING_IDLE_MS);
        else if (wait_ms > HOUSEKEEPING_CHECK_MS)
            self->housekeeping_next_ms = self->now_ms + wait_ms;
        return;
    }
    uint64_t time_ms = log_time_stamp (&self->log_time, self->now_ms, self->wall_median_ms);
    maitre_assert (time_ms >= log_now_ms);
    propose_timer (self, time_ms);
}
