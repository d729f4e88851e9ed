/* What the store's owner needs to know of the log under a shard. */
#include "node/shard/shard_internal.h"

bool shard_log_point (const struct shard *self, uint64_t index, uint64_t *term, struct raft_configuration *members)
{
    maitre_assert (index <= self->status.last_index);
    *term = raft_term_at (self->raft, index);
    return *term != 0 && raft_configuration_at (self->raft, index, members);
}

const struct raft_entry *shard_log_entry (const struct shard *self, uint64_t index)
{
    return index <= self->applied ? raft_entry (self->raft, index) : NULL;
}

uint64_t shard_log_term (const struct shard *self, uint64_t index)
{
    return index <= self->applied ? raft_term_at (self->raft, index) : 0;
}

uint64_t shard_log_last_time_ms (struct shard *self)
{
    for (uint64_t index = self->status.last_index; index > self->applied; index--) {
        const struct raft_entry *entry = raft_entry (self->raft, index);
        struct log_entry header;
        arena_reset (self->scratch);
        if (entry->type == RAFT_ENTRY_COMMAND && entry_describe (entry->payload, self->scratch, &header) &&
            header.time_ms != 0)
            return header.time_ms;
    }
    return services_log_time (&self->state);
}

bool shard_restore_resets (const struct shard *self, uint64_t index, uint64_t term)
{
    return raft_restore_resets (self->raft, index, term);
}

uint64_t shard_log_bytes (const struct shard *self, uint64_t index)
{
    return raft_bytes_behind (self->raft, index);
}

uint64_t shard_log_cut (const struct shard *self, struct shard_log_keep *keep, uint64_t written, uint64_t bytes_max,
    uint64_t round_ms, uint64_t now_ms)
{
    bool archived = keep->archived_ms == 0 || keep->archived_ms > keep->next_time_ms;
    if (now_ms >= keep->rolled_ms + round_ms && archived) {
        keep->next_time_ms = log_time_now (&self->log_time, self->now_ms, self->wall_median_ms);
        keep->from = keep->next;
        keep->next = written;
        keep->rolled_ms = now_ms;
    }
    maitre_assert (keep->from <= keep->next);
    uint64_t before = raft_index_before (self->raft, bytes_max);
    uint64_t cut = keep->from > before ? keep->from : before;
    return cut < written ? cut : written;
}

static bool voter_lacks_entries (const struct shard *self, const struct raft_peer_status *peer, uint64_t entries)
{
    return peer->link_down || peer->snapshotting || peer->match + entries < self->status.last_index;
}

static bool voter_is_behind (const struct shard *self, const struct raft_member *member, uint64_t entries)
{
    struct raft_peer_status peer;
    if (self->status.role != RAFT_LEADER || member->replica == self->replica || (member->roles & RAFT_VOTER) == 0)
        return false;
    return !raft_peer_status (self->raft, member->replica, &peer) || voter_lacks_entries (self, &peer, entries) ||
           (peer.applied != 0 && peer.applied + BALANCE_APPLY_LAG < self->status.commit);
}

uint32_t shard_voters_behind (const struct shard *self, uint64_t entries)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    uint32_t behind = 0;
    for (uint32_t i = 0; i < members->count; i++)
        behind += voter_is_behind (self, &members->members[i], entries);
    return behind;
}

bool shard_other_voters_keep_up (const struct shard *self, uint64_t entries, uint64_t replica)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    for (uint32_t i = 0; i < members->count; i++) {
        const struct raft_member *member = &members->members[i];
        struct raft_peer_status peer;
        if (member->replica == replica || !voter_is_behind (self, member, entries))
            continue;
        if (!raft_peer_status (self->raft, member->replica, &peer) || voter_lacks_entries (self, &peer, entries) ||
            (peer.fitness != RAFT_STALLED && peer.fitness != RAFT_CORRUPT))
            return false;
    }
    return true;
}

bool shard_can_spare_corrupt_voter (const struct shard *self, uint64_t entries)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    for (uint32_t i = 0; i < members->count; i++) {
        const uint64_t replica = members->members[i].replica;
        struct raft_peer_status peer;
        if (replica != self->replica && raft_peer_status (self->raft, replica, &peer) && peer.fitness == RAFT_CORRUPT &&
            !peer.link_down && shard_other_voters_keep_up (self, entries, replica))
            return true;
    }
    return false;
}

void shard_mark_voters_behind (const struct shard *self, uint64_t entries, bool *by_node, uint32_t node_max)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    for (uint32_t i = 0; i < members->count; i++)
        if (members->members[i].node <= node_max && voter_is_behind (self, &members->members[i], entries))
            by_node[members->members[i].node] = true;
}

struct shard_progress shard_progress_of (const struct shard *self, uint64_t replica)
{
    const struct raft_member *member = raft_configuration_find (raft_configuration (self->raft), replica);
    struct raft_peer_status peer = {.match = self->status.commit};
    bool known = replica == self->replica || (raft_peer_status (self->raft, replica, &peer) && peer.match > 0);
    return (struct shard_progress){.votes = member != NULL && (member->roles & (RAFT_VOTER | RAFT_VOTER_OLD)) != 0,
        .has_lag = known,
        .lag = peer.match < self->status.commit ? self->status.commit - peer.match : 0};
}
