#include "node/store/log/log_internal.h"

#define MIB ((size_t) 1024 * 1024)
/* A full memtable goes to the disk beside the syncs of the log, which must not wait for it. More log than that no node writes for
 * minutes on end, which it would take to fill the other memtables. */
#define BACKGROUND_BYTES_PER_S (64 * MIB)
#define UNMERGED_LEAST 8 /* files */
#define UNMERGED_MOST 32

size_t log_memtable_bytes (const struct store *store)
{
    return store->options.log_memtable_bytes != 0 ? store->options.log_memtable_bytes : 64 * MIB;
}

enum status database_open_log_at (
    struct store *store, struct database *log, const char *dir, enum database_use use, struct store_error *error)
{
    enum status status = database_prepare (store, log, use == DATABASE_CREATE, error);
    if (status != STATUS_OK)
        return status;
    size_t memtable = log_memtable_bytes (store);
    rocksdb_options_set_write_buffer_size (log->options, memtable);
    rocksdb_options_set_max_write_buffer_number (log->options, 4);
    /* kAbsoluteConsistency: a torn tail was cut already, so whatever it still finds is damage. */
    rocksdb_options_set_wal_recovery_mode (log->options, rocksdb_absolute_consistency_recovery);
    rocksdb_options_set_compression (log->options, rocksdb_no_compression);
    /* Mostly files are deleted before there are so many (log_trim.c). */
    int unmerged = database_open_files (store) / 3;
    unmerged = unmerged < UNMERGED_LEAST ? UNMERGED_LEAST : unmerged > UNMERGED_MOST ? UNMERGED_MOST : unmerged;
#ifdef MAITRED_LOG_TRIM_BY_COMPACTION
    rocksdb_options_set_level0_file_num_compaction_trigger (log->options, UNMERGED_LEAST);
#else
    rocksdb_options_set_level0_file_num_compaction_trigger (log->options, unmerged);
#endif
    rocksdb_options_set_level0_slowdown_writes_trigger (log->options, unmerged * 5 / 2);
    rocksdb_options_set_level0_stop_writes_trigger (log->options, unmerged * 9 / 2);
    rocksdb_options_set_max_bytes_for_level_base (log->options, (uint64_t) UNMERGED_MOST * memtable);
    database_limit (log, BACKGROUND_BYTES_PER_S);
    database_set_table (log, 4 * MIB, 64 * 1024, false);
    rocksdb_readoptions_set_fill_cache (log->read, 0);
    rocksdb_readoptions_set_ignore_range_deletions (log->read, 1); /* state_scan.h; turns below 'm' are passed over */
    rocksdb_writeoptions_set_sync (log->write, 1);
    return database_open (log, dir, use == DATABASE_READ, "log database", error);
}

enum status database_open_log (struct store *store, bool create, struct store_error *error)
{
    enum database_use use = store->folder.read_only ? DATABASE_READ : create ? DATABASE_CREATE : DATABASE_WRITE;
    return database_open_log_at (store, &store->log, store->log_dir, use, error);
}
