#include <limits.h>

#include "node/store/state/state_internal.h"
#include "node/store/state/state_pace.h"

#define MIB ((size_t) 1024 * 1024)
#define MERGED_BYTES_PER_S_MAX (20 * MIB) /* on the disk that also syncs the log; state_pace.h sets the usual rate */
#define UNMERGED_BYTES (512 * MIB)
#define UNMERGED_MOST 48 /* files: who reads a range opens all of them */

bool database_unbounded (const struct database *database)
{
    const rocksdb_livefiles_t *files = rocksdb_livefiles (database->db);
    bool any = false;
    for (int i = 0; i < rocksdb_livefiles_count (files) && !any; i++) {
        size_t len;
        rocksdb_livefiles_smallestkey (files, i, &len);
        any = len == 0;
    }
    rocksdb_livefiles_destroy (files);
    return any;
}

enum status database_open_state (struct store *store, bool create, struct store_error *error)
{
    struct database *state = &store->state;
    enum status status = database_prepare (store, state, create, error);
    if (status != STATUS_OK)
        return status;
    size_t cache = store->options.state_cache_bytes != 0 ? store->options.state_cache_bytes : 64 * MIB;
    rocksdb_options_set_write_buffer_size (state->options, 4 * MIB); /* range deletions alone pass through it */
    rocksdb_options_set_compression (state->options, rocksdb_lz4_compression);
    rocksdb_options_set_target_file_size_base (state->options, 32 * MIB);
    /* Every write-back leaves a file for some shards (shards_a_file). A dozen of the same are merged at once: each time all older
     * rows of these shards are written again. RocksDB never holds a write-back up for it; flush.c paces them. */
    int unmerged = database_open_files (store) / 3;
    rocksdb_options_set_level0_file_num_compaction_trigger (
        state->options, unmerged < UNMERGED_MOST ? unmerged : UNMERGED_MOST);
    rocksdb_options_set_level0_slowdown_writes_trigger (state->options, INT_MAX);
    rocksdb_options_set_level0_stop_writes_trigger (state->options, INT_MAX);
    rocksdb_options_set_soft_pending_compaction_bytes_limit (state->options, 0);
    rocksdb_options_set_hard_pending_compaction_bytes_limit (state->options, 0);
    database_limit (state, MERGED_BYTES_PER_S_MAX);
    rocksdb_options_set_level_compaction_dynamic_level_bytes (state->options, 1);
    rocksdb_options_set_max_bytes_for_level_base (state->options, UNMERGED_BYTES);
    /* With a compaction filter, RocksDB would otherwise rewrite every file once a month. */
    if (!database_set_by_text (state, "compaction_pri=kOldestSmallestSeqFirst;periodic_compaction_seconds=0"))
        return store_fail (error, STATUS_INTERNAL, "this RocksDB lacks an option that maitred needs");
    state_pace_init (store);
    database_set_table (state, cache, 8 * 1024, true);
    rocksdb_writeoptions_disable_WAL (state->write, 1);
    status = database_open (state, store->state_dir, store->folder.read_only, "state database", error);
    /* A node ended before it could take that file out again, or files that came in with it stand there without it. */
    if (status == STATUS_OK && database_unbounded (state))
        return store_fail (error, STATUS_DATA_LOSS,
            "state database: the disk did not let it read a file that it was given, so its keys cannot be found");
    if (status != STATUS_OK)
        return status;
    state_deleted_read (store);
    state_pace_update (store);
    return STATUS_OK;
}
