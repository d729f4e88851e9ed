/* A replica's part in a comparison: the leader logs a marker, and each replica that applies it hashes its state as of that
 * entry. node/upkeep/compare.h describes how the hashes are collected. */
#include "node/shard/shard_internal.h"
#include "schemas/generated/log.h"

#define SLICE_ROWS 256
#define SLICE_BYTES ((size_t) 128 * 1024)
#define SLICE_PAUSE_MS 1

void shard_compare_propose (struct shard *self)
{
    self->compare.proposed_index = 0;
    if (self->rules < RULES_4 || !shard_ready (self))
        return;
    uint8_t payload[64];
    size_t len = 0;
    struct log_entry entry = {.kind = LOG_KIND_COMPARE,
        .time_ms = log_time_stamp (&self->log_time, self->now_ms, self->wall_median_ms),
        .has_cut = true};
    enum status status = codec_encode (&log_entry_type, &entry, payload, sizeof payload, &len);
    maitre_assert (status == STATUS_OK);
    if (shard_propose (self, bytes_of (payload, len), NULL, NULL) == STATUS_OK)
        self->compare.proposed_index = self->status.last_index;
}

void shard_compare_begin (struct shard *self, uint64_t index)
{
    self->compare.index = index;
    self->compare.hashing = true;
    self->compare.next_ms = self->now_ms;
    self->compare.has_expected =
        self->expected_hash != NULL && self->expected_hash (self->state.context, &self->compare.expected);
    state_hash_begin (&self->compare.hash);
}

void shard_compare_row_changes (struct shard *self, struct bytes key)
{
    if (self->compare.hashing)
        state_hash_row_changes (&self->compare.hash, &self->state, key);
}

void shard_compare_step (struct shard *self)
{
    struct shard_compare *compare = &self->compare;
    if (!compare->hashing || self->now_ms < compare->next_ms)
        return;
    compare->hashing = !state_hash_step (&compare->hash, &self->state, SLICE_ROWS, SLICE_BYTES);
    compare->next_ms = self->now_ms + SLICE_PAUSE_MS;
    if (state_failed (&self->state)) {
        shard_compare_discard (self);
    } else if (!compare->hashing && compare->has_expected && compare->hash.sum != compare->expected) {
        self->found_corrupt = self->trust != SHARD_CORRUPT;
        shard_trust_set (self, SHARD_CORRUPT);
    }
}

void shard_compare_discard (struct shard *self)
{
    self->compare.index = 0;
    self->compare.hashing = false;
}

uint64_t shard_compare_proposed (const struct shard *self)
{
    return self->compare.proposed_index;
}

enum replica_hash_progress shard_compare_hash (const struct shard *self, uint64_t index, uint64_t *hash)
{
    if (self->applied < index)
        return self->stalled_index != 0 ? REPLICA_HASH_PROGRESS_NONE : REPLICA_HASH_PROGRESS_BEHIND;
    if (index == 0 || self->compare.index != index)
        return REPLICA_HASH_PROGRESS_NONE;
    if (self->compare.hashing)
        return REPLICA_HASH_PROGRESS_HASHING;
    *hash = self->compare.hash.sum;
    return REPLICA_HASH_PROGRESS_DONE;
}

const struct raft_configuration *shard_members (const struct shard *self)
{
    return raft_configuration (self->raft);
}
