#include "node/store/folder/sums.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

#define FILE_NAME "sums"
#define RECORD_BYTES ((size_t) 40)

static bool is_of (const struct registry_sum *sum, uint32_t generation, uint64_t index)
{
    return index > 0 && sum->index == index && sum->generation == generation;
}

void sums_set (
    struct store *store, uint32_t shard, uint64_t replica, uint64_t live_index, const struct registry_sum *next)
{
    pthread_mutex_lock (&store->lock);
    struct registry_record *record = registry_find (&store->registry, shard, replica);
    if (record != NULL) {
        if (is_of (&record->sums[0], record->generation, live_index))
            record->sums[1] = record->sums[0];
        record->sums[0] = *next;
    }
    pthread_mutex_unlock (&store->lock);
}

static void write_record (uint8_t *out, const struct registry_record *record, const struct registry_sum *sum)
{
    bytes_put_u32 (out, record->shard);
    bytes_put_u64 (out + 4, record->replica);
    bytes_put_u32 (out + 12, sum->generation);
    bytes_put_u64 (out + 16, sum->index);
    bytes_put_u64 (out + 24, sum->sum.rows);
    bytes_put_u64 (out + 32, sum->sum.hash);
}

enum status sums_save (struct store *store, struct store_error *error)
{
    pthread_mutex_lock (&store->lock);
    size_t len = 0;
    uint8_t *content = malloc (store->registry.count * REGISTRY_SUMS * RECORD_BYTES + 1);
    for (size_t i = 0; content != NULL && i < store->registry.count; i++) {
        const struct registry_record *record = store->registry.records[i];
        for (size_t slot = 0; slot < REGISTRY_SUMS && !record->removed; slot++) {
            if (record->sums[slot].index == 0)
                continue;
            write_record (content + len, record, &record->sums[slot]);
            len += RECORD_BYTES;
        }
    }
    pthread_mutex_unlock (&store->lock);
    if (content == NULL)
        return store_fail (error, STATUS_RESOURCE_EXHAUSTED, "out of memory");
    enum status status = store_file_put (store, FILE_NAME, bytes_of (content, len));
    const bool is_full = errno == ENOSPC || errno == EDQUOT;
    if (status != STATUS_OK)
        status = store_refused (error, "files/" FILE_NAME " cannot be written");
    free (content);
    return status != STATUS_OK && is_full ? STATUS_RESOURCE_EXHAUSTED : status;
}

void sums_load (struct store *store)
{
    uint8_t *content = NULL;
    size_t len = 0;
    if (store_file_get (store, FILE_NAME, &content, &len) != STATUS_OK)
        return;
    for (const uint8_t *at = content; len >= RECORD_BYTES; at += RECORD_BYTES, len -= RECORD_BYTES) {
        struct registry_record *record = registry_find (&store->registry, bytes_get_u32 (at), bytes_get_u64 (at + 4));
        if (record != NULL)
            record->sums[record->sums[0].index != 0] = (struct registry_sum){.generation = bytes_get_u32 (at + 12),
                .index = bytes_get_u64 (at + 16),
                .sum = {.rows = bytes_get_u64 (at + 24), .hash = bytes_get_u64 (at + 32)}};
    }
    free (content);
}

bool sums_get (
    struct store *store, uint32_t shard, uint64_t replica, uint32_t generation, uint64_t index, struct state_sum *sum)
{
    bool known = false;
    pthread_mutex_lock (&store->lock);
    const struct registry_record *record = registry_find (&store->registry, shard, replica);
    for (size_t slot = 0; record != NULL && slot < REGISTRY_SUMS && !known; slot++) {
        known = is_of (&record->sums[slot], generation, index);
        if (known)
            *sum = record->sums[slot].sum;
    }
    pthread_mutex_unlock (&store->lock);
    return known;
}

bool sums_have_later (struct store *store, uint32_t shard, uint64_t replica, uint32_t generation)
{
    bool found = false;
    pthread_mutex_lock (&store->lock);
    const struct registry_record *record = registry_find (&store->registry, shard, replica);
    for (size_t slot = 0; record != NULL && slot < REGISTRY_SUMS; slot++)
        found = found || (record->sums[slot].index > 0 && record->sums[slot].generation > generation);
    pthread_mutex_unlock (&store->lock);
    return found;
}

enum status sums_compare (struct state_sum written, struct state_sum found, struct store_error *error)
{
    if (written.rows != found.rows)
        return store_fail (error, STATUS_ABORTED, "state: %" PRIu64 " rows were written, and %" PRIu64 " are found",
            written.rows, found.rows);
    return written.hash == found.hash
               ? STATUS_OK
               : store_fail (error, STATUS_ABORTED, "state: the rows on the disk are not those that were written");
}
