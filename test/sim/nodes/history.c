#include "test/sim/nodes/history.h"

#include "node/engine/engine_internal.h"
#include "node/machine/entry.h"

/* Monotonic clocks drift, and a node's estimate of the others' clocks may be a minute old. */
#define LOG_TIME_SLACK_MS 10000

void (*history_on_commit) (uint32_t shard, const struct committed_entry *entry);
void (*history_on_followed) (uint32_t shard, struct bytes reply);

static struct history histories[FLEET_SHARDS_MAX];

static struct history *owner_of (void *map)
{
    return (struct history *) ((char *) map - offsetof (struct history, map));
}

static void remove_row (void *map, struct bytes key)
{
    struct bytes value;
    if (state_map_get (map, key, &value))
        state_sum_subtract (&owner_of (map)->sum, state_row_hash (key, value));
    state_map_remove (map, key);
}

static void put_row (void *map, struct bytes key, struct bytes value)
{
    struct bytes old;
    if (state_map_get (map, key, &old))
        state_sum_subtract (&owner_of (map)->sum, state_row_hash (key, old));
    state_sum_add (&owner_of (map)->sum, state_row_hash (key, value));
    state_map_put (map, key, value);
}

struct history *history_of (uint32_t shard)
{
    static const struct state_ops ops = {
        .get = state_map_get, .scan = state_map_scan, .put = put_row, .remove = remove_row, .failed = state_map_failed};
    struct history *self = &histories[shard];
    if (self->entries == NULL) {
        struct os_process *owner = os_heap_use (NULL);
        self->entries = sim_zeroed (sizeof *self->entries);
        state_map_init (&self->map);
        self->state = (struct state){.ops = &ops, .context = &self->map};
        os_heap_use (owner);
    }
    return self;
}

struct state *history_state (uint32_t shard)
{
    return &history_of (shard)->state;
}

struct services_config history_services (uint32_t shard)
{
    return history_of (shard)->services;
}

uint64_t history_time_ms (uint32_t shard)
{
    const struct history *self = history_of (shard);
    return self->log_time_ms + os_true_wall_ms () - self->stamped_wall_ms;
}

struct observed_replica *history_leader (uint32_t shard)
{
    struct observed_replica *leader = NULL;
    FOR_EACH_NODE (node) {
        struct observed_replica *replica = node->replicas[shard];
        if (replica != NULL && replica->status.role == RAFT_LEADER && !replica->replica->dead &&
            (leader == NULL || replica->status.term > leader->status.term))
            leader = replica;
    }
    return leader;
}

struct history_replica *history_replica (uint32_t shard, uint64_t id)
{
    struct history *self = history_of (shard);
    for (size_t i = 0; i < self->replicas_count; i++)
        if (self->replicas[i].id == id)
            return &self->replicas[i];
    os_grow (&self->replicas, &self->replicas_size, self->replicas_count, sizeof *self->replicas);
    self->replicas[self->replicas_count] = (struct history_replica){.id = id};
    return &self->replicas[self->replicas_count++];
}

void history_elected (const struct observed_replica *leader)
{
    struct history *self = history_of (leader->shard);
    const struct raft_status *status = &leader->status;
    simulation.counts.elections++;
    sim_trace ("node %u leads shard %u in term %" PRIu64, leader->node->number, leader->shard, status->term);
    for (size_t i = 0; i < self->terms_count; i++)
        if (self->terms[i] == status->term)
            sim_fail ("shard %u: two leaders in term %" PRIu64, leader->shard, status->term);
    sim_grow (&self->terms, &self->terms_size, self->terms_count, sizeof *self->terms);
    self->terms[self->terms_count++] = status->term;
    for (uint64_t index = status->snapshot_index + 1; index <= self->committed; index++)
        if (self->entries[index].seen_in_term < status->term &&
            raft_term_at (shard_inside (leader->core).raft, index) != self->entries[index].term)
            sim_fail ("shard %u: the leader of term %" PRIu64 " lacks committed entry %" PRIu64, leader->shard,
                status->term, index);
}

uint64_t history_members_checksum (const struct raft_configuration *members)
{
    uint8_t bytes[RAFT_CONFIGURATION_BYTES_MAX];
    return checksum64 (0, bytes_of (bytes, raft_configuration_encode (members, bytes)));
}

static void check_log_time (uint32_t shard, struct history *self)
{
    uint64_t time_ms = services_log_time (&self->state);
    if (time_ms < self->log_time_ms)
        sim_fail ("shard %u: log time goes back by %" PRIu64 " ms", shard, self->log_time_ms - time_ms);
    if (time_ms > os_true_wall_ms () + LOG_TIME_SLACK_MS && !sim_has (SIM_CLOCKS))
        sim_fail ("shard %u: log time is %" PRIu64 " ms ahead, although most clocks are right", shard,
            time_ms - os_true_wall_ms ());
    if (time_ms > self->log_time_ms)
        self->stamped_wall_ms = os_true_wall_ms ();
    self->log_time_ms = time_ms;
}

static void apply_command (uint32_t shard, struct history *self, const struct committed_entry *entry)
{
    static uint64_t memory[SHARD_SCRATCH_BYTES / sizeof (uint64_t)];
    static struct buffer spare;
    struct arena arena;
    struct log_entry header;
    arena_init (&arena, memory, sizeof memory);
    if (entry_describe (entry->payload, &arena, &header) && header.has_method)
        sim_trace (
            "shard %u commits %s at %" PRIu64, shard, method_by_number ((uint32_t) header.method)->name, entry->index);
    arena_reset (&arena);
    if (machine_apply (&self->services, &self->state, entry, &arena, &spare, &(struct entry_effects){0}) != STATUS_OK)
        sim_fail ("shard %u: committed entry %" PRIu64 " does not apply to the committed state", shard, entry->index);
    check_log_time (shard, self);
    if (shard == 0)
        history_system_changed ();
    if (history_on_commit != NULL)
        history_on_commit (shard, entry);
}

void history_applied (const struct observed_replica *replica, const struct raft_entry *entry)
{
    struct history *self = history_of (replica->shard);
    simulation.counts.applied++;
    if (entry->index <= self->committed) {
        if (self->entries[entry->index].checksum != entry->checksum)
            sim_fail ("shard %u: node %u applies another entry at %" PRIu64, replica->shard, replica->node->number,
                entry->index);
        return;
    }
    maitre_assert (entry->index == self->committed + 1);
    uint64_t members = self->entries[self->committed].members;
    if (entry->type == RAFT_ENTRY_COMMAND)
        apply_command (replica->shard, self, &(struct committed_entry){entry->index, entry->term, entry->payload});
    if (entry->index == 1 || entry->type == RAFT_ENTRY_CONFIGURATION) {
        bool known = raft_configuration_at (shard_inside (replica->core).raft, entry->index, &self->members);
        maitre_assert (known);
        members = self->members.count > 0 ? history_members_checksum (&self->members) : 0;
    }
    sim_grow (&self->entries, &self->entries_size, ++self->committed, sizeof *self->entries);
    self->entries[self->committed] = (struct history_entry){
        entry->term, entry->checksum, replica->status.term, self->sum, members, self->log_time_ms};
    if (entry->type == RAFT_ENTRY_COMMAND && sim_has (SIM_RECOVERY))
        self->entries[self->committed].command =
            bytes_of (sim_copy (entry->payload.data, entry->payload.len), entry->payload.len);
    simulation.hash ^= entry->checksum;
}

static uint64_t committed_prefix (const struct observed_replica *replica)
{
    const struct history *self = history_of (replica->shard);
    uint64_t index = replica->applied;
    while (index < self->committed &&
           raft_term_at (shard_inside (replica->core).raft, index + 1) == self->entries[index + 1].term)
        index++;
    return index;
}

void history_rewind (const struct observed_replica *survivor)
{
    struct history *self = history_of (survivor->shard);
    uint64_t kept = committed_prefix (survivor);
    const uint8_t recovery = survivor->node->engine->core.recovery.number;
    const struct raft_configuration *members = shard_members (survivor->core);
    for (uint32_t i = 0; i < members->count; i++) {
        const struct fleet_node *node = &fleet.nodes[members->members[i].node];
        if (placement_member_state (history_placement (), node->number) != STANDING_LEFT && node->engine != NULL &&
            node->engine->core.recovery.number < recovery)
            sim_fail (
                "shard %u is recovered while node %u would still follow the lost nodes", survivor->shard, node->number);
    }
    /* What a lost node has helped to commit since then, before anybody knew of the recovery, cannot be in its plan. */
    const uint64_t planned = self->committed_at_return != 0 ? self->committed_at_return : UINT64_MAX;
    self->survivor = survivor->replica->id;
    self->given_up_below = planned < self->committed ? history_placement ()->recovery.first_replica : 0;
    self->committed_at_return = 0;
    FOR_EACH_NODE (node)
        if (kept < planned && !node->is_given_up && node->replicas[survivor->shard] != NULL &&
            committed_prefix (node->replicas[survivor->shard]) > kept)
            sim_fail ("shard %u is recovered from node %u, although node %u has more", survivor->shard,
                survivor->node->number, node->number);
    sim_trace ("shard %u loses %" PRIu64 " committed entries", survivor->shard, self->committed - kept);
    struct os_process *owner = os_heap_use (NULL);
    state_map_close (&self->map);
    state_map_init (&self->map);
    self->sum = (struct state_sum){0};
    self->log_time_ms = 0;
    self->committed = kept;
    for (uint64_t index = 1; index <= kept; index++)
        if (self->entries[index].command.len > 0)
            apply_command (survivor->shard, self,
                &(struct committed_entry){index, self->entries[index].term, self->entries[index].command});
    os_heap_use (owner);
}

bool history_matches (const struct observed_replica *replica)
{
    struct state_sum sum;
    return !table_sum (replica->replica->table, &sum) ||
           sum.hash == history_of (replica->shard)->entries[replica->applied].sum.hash;
}
