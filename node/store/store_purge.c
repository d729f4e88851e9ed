#include "node/store/store_purge.h"

#include "node/store/folder/store_internal.h"

#define FORCE_OPTIMIZED 3 /* BottommostLevelCompaction: the last level is rewritten too, once */

static void compact (struct database *database, const uint8_t *from, const uint8_t *to, size_t len)
{
    rocksdb_compactoptions_t *options = rocksdb_compactoptions_create ();
    rocksdb_compactoptions_set_exclusive_manual_compaction (options, 0);
    rocksdb_compactoptions_set_bottommost_level_compaction (options, FORCE_OPTIMIZED);
    rocksdb_compact_range_opt (database->db, options, (const char *) from, len, (const char *) to, len);
    rocksdb_compactoptions_destroy (options);
}

void store_purge_state (struct store *store, uint32_t shard)
{
    uint8_t from[sizeof shard], to[sizeof shard];
    bytes_put_u32 (from, shard);
    bytes_put_u32 (to, shard + 1);
    compact (&store->state, from, to, sizeof from);
}

void store_purge_log (struct store *store)
{
    compact (&store->log, NULL, NULL, 0);
}

void store_purge_interrupt (struct store *store)
{
    rocksdb_disable_manual_compaction (store->state.db);
}
