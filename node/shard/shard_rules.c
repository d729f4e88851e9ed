/* The shard's number of rules (node/services/rules.h): followed as entries are applied, raised by the leader. */
#include "node/shard/shard_internal.h"

void shard_rules_look (struct shard *self)
{
    self->rules = services_rules (&self->state);
    if (self->trust == SHARD_VERIFIED && self->rules > machine_version_known (&self->services))
        shard_fail (self, SHARD_NEWER_RELEASE);
}

void shard_rules_set (struct shard *self, uint64_t rules)
{
    self->rules_wanted = rules;
}

void shard_rules_step (struct shard *self)
{
    /* Whoever leads a shard for the first time of all begins with the raise: no call comes in front of it. */
    bool first = self->ready_index == 1 && self->applied == 0;
    uint64_t wanted = first && self->founding_rules > self->rules_wanted ? self->founding_rules : self->rules_wanted;
    if (self->rules == 0 || self->rules >= wanted || self->status.role != RAFT_LEADER || self->status.transferring ||
        self->raise_index != 0 || (!first && self->applied < self->ready_index))
        return;
    uint8_t payload[32];
    size_t len = 0;
    enum status status = services_encode_raise (wanted, payload, sizeof payload, &len);
    maitre_assert (status == STATUS_OK);
    if (shard_propose (self, bytes_of (payload, len), NULL, NULL) != STATUS_OK)
        return; /* not the leader any more, or the log is full: the next turn */
    self->raise_index = self->status.last_index;
    if (first)
        self->ready_index = self->raise_index;
}
