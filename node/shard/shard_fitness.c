/* What a replica does while its own state, or that of its followers, is not fit to serve
 * (client/manual/contributors/design.md, "Wrong rows"). */
#include "node/shard/shard_internal.h"

enum raft_fitness shard_fitness (const struct shard *self)
{
    if (self->trust != SHARD_VERIFIED)
        return self->trust == SHARD_CORRUPT ? RAFT_CORRUPT : RAFT_UNCHECKED;
    return self->stalled_index != 0 ? RAFT_STALLED : RAFT_FIT;
}

static void count_voters (struct shard *self)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    self->voters = (struct shard_voters){0};
    for (uint32_t i = 0; i < members->count && self->status.role == RAFT_LEADER; i++) {
        struct raft_peer_status peer;
        if (!raft_peer_status (self->raft, members->members[i].replica, &peer))
            continue;
        if ((members->members[i].roles & RAFT_VOTER) == 0) {
            self->voters.sound_learners += peer.fitness != RAFT_CORRUPT;
            continue;
        }
        self->voters.all++;
        self->voters.stalled += peer.fitness == RAFT_STALLED;
        self->voters.corrupt += peer.fitness == RAFT_CORRUPT;
    }
}

bool shard_may_serve (const struct shard *self)
{
    /* If every replica has failed its check, none is better than this one, and the check itself may be at fault. */
    bool all_corrupt =
        self->voters.corrupt > 0 && self->voters.corrupt == self->voters.all && self->voters.sound_learners == 0;
    return self->stalled_index == 0 && (self->trust != SHARD_CORRUPT || all_corrupt);
}

bool shard_majority_stalled (const struct shard *self)
{
    return self->voters.stalled > 0 && 2 * (self->voters.all - self->voters.stalled) <= self->voters.all;
}

void shard_fitness_step (struct shard *self)
{
    raft_fitness_set (self->raft, shard_fitness (self));
    count_voters (self);
}

void shard_trust_set (struct shard *self, enum shard_trust trust)
{
    if (self->trust == SHARD_UNCHECKED && self->applied < self->committed)
        self->apply_due_ms = self->now_ms;
    self->trust = trust;
    shard_rules_look (self);
    raft_fitness_set (self->raft, shard_fitness (self));
}
