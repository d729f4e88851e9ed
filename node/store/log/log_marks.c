/* The marks of the log (pack.h) into a batch. */
#include <stdlib.h>

#include "node/store/log/log_internal.h"
#include "schemas/runtime/planted.h"

static void put_mark (
    rocksdb_writebatch_t *batch, char kind, uint32_t shard, uint64_t replica, uint8_t *sealed, size_t fields_len)
{
    uint8_t key[PACK_MARK_KEY_BYTES];
    pack_mark_key (key, kind, shard, replica);
    size_t len = pack_seal (bytes_of (key, sizeof key), sealed, fields_len);
    rocksdb_writebatch_put (batch, (const char *) key, sizeof key, (const char *) sealed, len);
}

static void put_cut (rocksdb_writebatch_t *batch, const struct registry_change *change, uint8_t *scratch)
{
    bytes_put_u64 (scratch + 1, change->index);
    bytes_put_u64 (scratch + 9, change->index_term);
    if (change->config_len > 0)
        memcpy (scratch + 17, change->config, change->config_len);
    put_mark (batch, 'c', change->shard, change->replica, scratch, 16 + change->config_len);
}

static void delete_mark (rocksdb_writebatch_t *batch, char kind, const struct registry_change *change)
{
    uint8_t key[PACK_MARK_KEY_BYTES];
    pack_mark_key (key, kind, change->shard, change->replica);
    rocksdb_writebatch_delete (batch, (const char *) key, sizeof key);
}

void log_marks_put (rocksdb_writebatch_t *batch, const struct registry_change *change, uint8_t *scratch)
{
    switch (change->kind) {
    case REGISTRY_HARD_STATE:
        bytes_put_u64 (scratch + 1, change->term);
        bytes_put_u64 (scratch + 9, change->vote);
        put_mark (batch, 'h', change->shard, change->replica, scratch, 16);
        break;
    case REGISTRY_COMPACT:
        put_cut (batch, change, scratch);
        break;
    case REGISTRY_INSTALL:
        put_cut (batch, change, scratch);
        bytes_put_u32 (scratch + 1, change->generation);
        if (!PLANTED (STORE_GENERATION_STAYS))
            put_mark (batch, 'g', change->shard, change->replica, scratch, 4);
        break;
    case REGISTRY_REMOVE:
        delete_mark (batch, 'h', change);
        delete_mark (batch, 'c', change);
        delete_mark (batch, 'g', change);
        put_mark (batch, 'x', change->shard, change->replica, scratch, 0);
        break;
    case REGISTRY_APPEND:
    case REGISTRY_RESET:
        break; /* in the parts */
    }
}

void log_marks_put_first (rocksdb_writebatch_t *batch, uint64_t first)
{
    uint8_t sealed[1 + 8 + PACK_SUM_BYTES];
    bytes_put_u64 (sealed + 1, first);
    size_t len = pack_seal (BYTES_LITERAL ("m"), sealed, 8);
    rocksdb_writebatch_put (batch, "m", 1, (const char *) sealed, len);
}

static void put_record (rocksdb_writebatch_t *batch, const struct registry_record *record, uint8_t *scratch)
{
    struct registry_change change = {.shard = record->shard,
        .replica = record->replica,
        .term = record->term,
        .vote = record->vote,
        .index = record->compact_index,
        .index_term = record->compact_term,
        .config = record->config,
        .config_len = record->config_len,
        .generation = record->generation};
    change.kind = record->removed ? REGISTRY_REMOVE : record->generation > 0 ? REGISTRY_INSTALL : REGISTRY_COMPACT;
    log_marks_put (batch, &change, scratch);
    change.kind = REGISTRY_HARD_STATE;
    if (!record->removed)
        log_marks_put (batch, &change, scratch);
}

bool log_marks_put_all (rocksdb_writebatch_t *batch, const struct registry *registry, uint64_t first)
{
    uint8_t *scratch = malloc (LOG_MARK_BYTES + STORE_CONFIG_BYTES_MAX);
    if (scratch == NULL)
        return false;
    for (size_t i = 0; i < registry->count; i++)
        put_record (batch, registry->records[i], scratch);
    log_marks_put_first (batch, first);
    free (scratch);
    return true;
}
