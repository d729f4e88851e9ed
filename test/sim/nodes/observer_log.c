/* What each replica has synced, against what it tells others, finds after a restart, and cuts from its log. */
#include "node/engine/engine_internal.h"
#include "test/sim/nodes/history.h"

void observer_log_opened (const struct observed_replica *self, const struct shard_config *config)
{
    struct history_replica *synced = history_replica (self->shard, config->raft.replica);
    const struct raft_stored *stored = config->stored;
    bool was_emptied = config->raft.suspect && self->replica->generation > 0;
    if (synced->node != 0 && synced->node != self->node->number)
        sim_fail ("shard %u: replica id %" PRIu64 " is given out for the second time", self->shard, synced->id);
    if (self->node->number != fleet.victim &&
        (stored->term < synced->term ||
            (stored->term == synced->term && synced->vote != 0 && stored->vote != synced->vote) ||
            (self->status.last_index < synced->kept && !was_emptied)))
        sim_fail ("shard %u: node %u starts without a term, vote or entry that it had synced", self->shard,
            self->node->number);
    /* After a crash of the process alone, it also finds what was not synced. Opening the log syncs that. */
    *synced = (struct history_replica){synced->id, self->node->number, sim_max (synced->term, stored->term),
        sim_max (synced->index, self->status.persisted_index), stored->vote, self->status.persisted_index};
}

void observer_log_writes (struct observed_replica *self, const struct shard_effects *effects)
{
    size_t at = effects->persist.sequence % SIM_COUNT (self->writing);
    if (self->replica->log_keep.archived_ms == 0)
        self->unarchived = self->replica->written;
    self->archived_ms = sim_max (self->archived_ms, self->replica->log_keep.archived_ms);
    if (effects->persist.sequence == 0)
        return;
    if (effects->persist.sequence - self->synced_sequence > SIM_COUNT (self->writing))
        sim_fail ("shard %u: node %u has more unsynced batches than the observer can record", self->shard,
            self->node->number);
    struct history_replica *synced = history_replica (self->shard, self->replica->id);
    uint64_t kept = effects->persist.truncate ? effects->persist.first_index - 1 : self->status.last_index;
    synced->kept = sim_min (synced->kept, kept);
    for (uint64_t sequence = self->synced_sequence + 1; sequence < effects->persist.sequence; sequence++) {
        uint64_t *earlier = &self->writing[sequence % SIM_COUNT (self->writing)].kept;
        *earlier = sim_min (*earlier, kept);
    }
    self->writing[at].term = self->status.term;
    self->writing[at].vote = self->status.vote;
    self->writing[at].index = self->writing[at].kept = self->status.last_index;
}

void observer_log_synced (const struct fleet_node *node)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        for (struct observed_replica *self = node->replicas[shard];
             self != NULL && self->synced_sequence < self->replica->sealed;) {
            struct history_replica *synced = history_replica (shard, self->replica->id);
            size_t at = ++self->synced_sequence % SIM_COUNT (self->writing);
            synced->term = sim_max (synced->term, self->writing[at].term);
            synced->index = sim_max (synced->index, self->writing[at].index);
            synced->vote = self->writing[at].vote;
            synced->kept = self->writing[at].kept;
        }
}

void observer_log_persisted (const struct observed_replica *self, uint64_t sequence)
{
    if (sequence > self->synced_sequence)
        sim_fail ("shard %u: node %u counts a batch that it has not synced (R2)", self->shard, self->node->number);
}

void observer_check_sender (const struct raft_message *message)
{
    const struct history_replica *sender = history_replica (message->shard, message->from);
    uint64_t vote = message->type == RAFT_VOTE ? message->from : message->to;
    if ((message->flags & RAFT_FLAG_REJECT) != 0 || fleet.nodes[sender->node].is_given_up) /* its log is not observed */
        return;
    if ((message->type == RAFT_VOTE || message->type == RAFT_VOTE_REPLY) &&
        (message->term > sender->term ||
            (message->term == sender->term && vote != sender->vote && sender->node != fleet.victim)))
        sim_fail ("shard %u: node %" PRIu64 " gives a vote that it has not synced (R1)", message->shard, sender->node);
    if (message->type == RAFT_APPEND_REPLY && message->index > sender->index)
        sim_fail ("shard %u: node %" PRIu64 " acknowledges an entry that it has not synced (R2)", message->shard,
            sender->node);
}

/* Lack of room, a purge, a repair and a wrong clock all outrank the archive. */
void observer_log_cut (struct observed_replica *self, uint64_t index)
{
    bool has_reason = fleet.limits.flush_bytes != 0 || fleet.limits.purge_ms != 0 || fleet.victim != 0 ||
                      sim_has (SIM_CHECKS | SIM_CLOCK | SIM_CLOCKS);
    uint64_t archived_ms = self->replica->log_keep.archived_ms;
    if (!has_reason && archived_ms != 0 && index > self->unarchived &&
        history_of (self->shard)->entries[index].log_time_ms > sim_max (archived_ms, self->archived_ms))
        sim_fail (
            "shard %u: node %u cuts entry %" PRIu64 " before it is archived", self->shard, self->node->number, index);
}
