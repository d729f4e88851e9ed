/* What a replica does while its own state, or that of its followers, is not fit to serve
 * (client/manual/contributors/design.md, "Wrong rows"). */
#include "node/shard/shard_internal.h"

static enum raft_fitness own_fitness (const struct shard *self)
{
    if (self->trust != SHARD_VERIFIED)
        return self->trust == SHARD_CORRUPT ? RAFT_CORRUPT : RAFT_UNCHECKED;
    return self->stalled_index != 0 ? RAFT_STALLED : RAFT_FIT;
}

static bool voter_status (const struct shard *self, const struct raft_member *member, struct raft_peer_status *peer)
{
    return (member->roles & RAFT_VOTER) != 0 && raft_peer_status (self->raft, member->replica, peer);
}

static void count_voters (struct shard *self)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    self->voters = (struct shard_voters){0};
    for (uint32_t i = 0; i < members->count && self->status.role == RAFT_LEADER; i++) {
        struct raft_peer_status peer;
        if (!voter_status (self, &members->members[i], &peer))
            continue;
        self->voters.all++;
        self->voters.stalled += peer.fitness == RAFT_STALLED;
        self->voters.corrupt += peer.fitness == RAFT_CORRUPT;
    }
}

bool shard_may_serve (const struct shard *self)
{
    /* If every voter has failed its check, none is better than this one, and the check itself may be at fault. */
    bool all_corrupt = self->voters.corrupt > 0 && self->voters.corrupt == self->voters.all;
    return self->stalled_index == 0 && (self->trust != SHARD_CORRUPT || all_corrupt);
}

bool shard_majority_stalled (const struct shard *self)
{
    return self->voters.stalled > 0 && 2 * (self->voters.all - self->voters.stalled) <= self->voters.all;
}

/* A peer that has not reported what it has applied has not reported its fitness either. */
static void hand_over (struct shard *self)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    for (uint32_t i = 0; i < members->count && !self->status.transferring; i++) {
        const struct raft_member *member = &members->members[i];
        struct raft_peer_status peer;
        if (member->replica == self->replica || !voter_status (self, member, &peer) || peer.applied == 0 ||
            peer.applied < self->stalled_index)
            continue;
        enum status status =
            shard_raft_step (self, &(struct raft_event){.type = RAFT_TRANSFER, .replica = member->replica});
        (void) status; /* Raft refuses a peer that is not fit */
    }
}

void shard_fitness_step (struct shard *self)
{
    raft_fitness_set (self->raft, own_fitness (self));
    count_voters (self);
    if (self->status.role == RAFT_LEADER && own_fitness (self) != RAFT_FIT)
        hand_over (self);
}

void shard_trust_set (struct shard *self, enum shard_trust trust)
{
    if (self->trust == SHARD_UNCHECKED && self->applied < self->committed)
        self->apply_due_ms = self->now_ms;
    self->trust = trust;
    shard_rules_look (self);
    raft_fitness_set (self->raft, own_fitness (self));
}
