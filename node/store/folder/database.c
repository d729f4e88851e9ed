#include "node/store/folder/store_internal.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "schemas/runtime/digits.h"

#define MIB ((size_t) 1024 * 1024)

/* What RocksDB's C API has no function for goes through its option text. */
bool database_set_by_text (struct database *database, const char *text)
{
    rocksdb_options_t *with = rocksdb_options_create ();
    char *failed = NULL;
    rocksdb_get_options_from_string (database->options, text, with, &failed);
    if (failed != NULL) {
        rocksdb_free (failed);
        rocksdb_options_destroy (with);
        return false;
    }
    rocksdb_options_destroy (database->options);
    database->options = with;
    return true;
}

int database_open_files (const struct store *store)
{
    return store->options.open_files_max == 0 ? 256 : store->options.open_files_max;
}

/* The threads that merge files give way to others, but not much: at nice 19 those who wait for a lock that one holds waited for
 * seconds on a busy machine, and at 5 it took a third of the bookings. RocksDB itself knows only 19, and threads inherit it from
 * whoever starts them. */
#define MERGE_NICE 10
/* One for each database, which merges one thing at a time: a merge of the state takes minutes, and a log that has to be merged and waits
 * so long holds up the turns. */
#define MERGE_THREADS 2

static void *start_merging (void *unused)
{
    (void) unused;
    int rc = setpriority (PRIO_PROCESS, 0, MERGE_NICE); /* of this thread alone, on Linux */
    (void) rc;
    rocksdb_env_t *env = rocksdb_create_default_env ();
    rocksdb_env_set_background_threads (env, MERGE_THREADS);
    rocksdb_env_destroy (env);
    return NULL;
}

/* All databases of a process share their threads. */
static void start_merging_once (void)
{
    pthread_t starter;
    if (pthread_create (&starter, NULL, start_merging, NULL) == 0)
        pthread_join (starter, NULL);
}

/* What both databases share. Recycled WAL files are never used: ignored in some modes, and in others they crash or hang
 * (client/manual/contributors/design.md); statistics and chatty logs cost disk that nobody reads. */
static bool set_common (struct store *store, struct database *database, bool create)
{
    database->options = rocksdb_options_create ();
    rocksdb_options_t *options = database->options;
    rocksdb_options_set_create_if_missing (options, create);
    rocksdb_options_set_error_if_exists (options, create);
    rocksdb_options_set_paranoid_checks (options, 1);
    rocksdb_options_set_bytes_per_sync (options, 256 * 1024);
    rocksdb_options_set_info_log_level (options, 2);
    rocksdb_options_set_max_log_file_size (options, MIB);
    rocksdb_options_set_keep_log_file_num (options, 2);
    rocksdb_options_set_stats_dump_period_sec (options, 0);
    rocksdb_options_set_stats_persist_period_sec (options, 0);
    rocksdb_options_set_max_manifest_file_size (options, 8 * MIB);
    rocksdb_options_set_max_open_files (options, database_open_files (store));
    /* Each part of the cache of open files rounds its share up: the default of 64 parts keeps 64 files, whatever the limit. */
    rocksdb_options_set_table_cache_numshardbits (options, database_open_files (store) < 256 ? 0 : 2);
    rocksdb_options_set_max_background_jobs (options, 2);
    /* One writer: nothing to gain from writers that spin or insert side by side. */
    rocksdb_options_set_allow_concurrent_memtable_write (options, 0);
    rocksdb_options_set_enable_write_thread_adaptive_yield (options, 0);
    static pthread_once_t merging = PTHREAD_ONCE_INIT;
    pthread_once (&merging, start_merging_once);
    database->env = rocksdb_create_default_env ();
    rocksdb_options_set_env (options, database->env);
    database->read = rocksdb_readoptions_create ();
    rocksdb_readoptions_set_verify_checksums (database->read, 1);
    database->write = rocksdb_writeoptions_create ();
    /* Reserved ahead, 70 MiB a log file, space is gone before anything is written: a disk with 60 MiB left met its end
     * inside RocksDB, whose assertions end the process there, although writes stop at disk_free_min. */
    return database_set_by_text (database, "avoid_flush_during_shutdown=true;allow_fallocate=false");
}

void database_limit (struct database *database, size_t bytes_per_s)
{
    database->limiter = rocksdb_ratelimiter_create ((int64_t) bytes_per_s, 50 * 1000, 10);
    rocksdb_options_set_ratelimiter (database->options, database->limiter);
}

enum status database_prepare (struct store *store, struct database *database, bool create, struct store_error *error)
{
    return set_common (store, database, create)
               ? STATUS_OK
               : store_fail (error, STATUS_INTERNAL, "this RocksDB lacks an option that maitred needs");
}

void database_set_table (struct database *database, size_t cache_bytes, size_t block_bytes, bool filter)
{
    rocksdb_block_based_table_options_t *table = rocksdb_block_based_options_create ();
    /* Few shards: a file's filter block must fit into one, or it is read again for every get. */
    rocksdb_lru_cache_options_t *lru = rocksdb_lru_cache_options_create ();
    rocksdb_lru_cache_options_set_capacity (lru, cache_bytes);
    rocksdb_lru_cache_options_set_num_shard_bits (lru, 2);
    database->cache = rocksdb_cache_create_lru_opts (lru);
    rocksdb_lru_cache_options_destroy (lru);
    rocksdb_block_based_options_set_block_cache (table, database->cache);
    rocksdb_block_based_options_set_block_size (table, block_bytes);
    rocksdb_block_based_options_set_format_version (table, 5);
    if (filter)
        rocksdb_block_based_options_set_filter_policy (table, rocksdb_filterpolicy_create_bloom_full (10));
    rocksdb_block_based_options_set_cache_index_and_filter_blocks (table, filter);
    rocksdb_block_based_options_set_pin_l0_filter_and_index_blocks_in_cache (table, filter);
    rocksdb_options_set_block_based_table_factory (database->options, table);
    rocksdb_block_based_options_destroy (table);
}

/* Another program has it open: somebody looks into it, or saves it. That passes, so a supervisor may start the node again. */
static enum status tell_holder (const char *dir, const char *what, struct store_error *error)
{
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    char holder[32] = "another program", *path = small_file_path (dir, "LOCK");
    int fd = path == NULL ? -1 : open (path, O_RDWR | O_CLOEXEC);
    if (fd >= 0 && fcntl (fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK && lock.l_pid > 0)
        snprintf (holder, sizeof holder, "process %ld", (long) lock.l_pid);
    if (fd >= 0)
        close (fd);
    free (path);
    return store_fail (
        error, STATUS_INTERNAL, "%s: %s holds %s/LOCK: end it and start again; nothing was changed", what, holder, dir);
}

enum status database_open (
    struct database *database, const char *dir, bool read_only, const char *what, struct store_error *error)
{
    char *failed = NULL;
    if (database_manifest_seems_recycled (dir))
        return store_fail (error, STATUS_DATA_LOSS, "%s: a record of its MANIFEST has a damaged type", what);
    database->db = read_only ? rocksdb_open_for_read_only (database->options, dir, 0, &failed)
                             : rocksdb_open (database->options, dir, &failed);
    if (failed == NULL)
        return STATUS_OK;
    database->db = NULL;
    if (strstr (failed, "While lock file") == NULL)
        return database_fail (error, what, failed);
    rocksdb_free (failed);
    return tell_holder (dir, what, error);
}

int database_level0_files (const struct database *database)
{
    char *value = rocksdb_property_value (database->db, "rocksdb.num-files-at-level0");
    uint64_t files = 0;
    const bool is_known = digits_parse (value, "", INT_MAX, &files);
    rocksdb_free (value);
    return is_known ? (int) files : 0;
}

enum status store_forget_ingest (struct store *store, struct store_error *error)
{
    DIR *folder = opendir (store->ingest_dir);
    if (folder == NULL)
        return store_refused (error, "cannot read %s", store->ingest_dir);
    struct dirent *item;
    while ((item = readdir (folder)) != NULL) {
        if (strcmp (item->d_name, ".") != 0 && strcmp (item->d_name, "..") != 0)
            unlinkat (dirfd (folder), item->d_name, 0);
    }
    closedir (folder);
    return STATUS_OK;
}

void database_close (struct database *database)
{
    if (database->db != NULL)
        rocksdb_close (database->db);
    if (database->read != NULL)
        rocksdb_readoptions_destroy (database->read);
    if (database->write != NULL)
        rocksdb_writeoptions_destroy (database->write);
    if (database->options != NULL)
        rocksdb_options_destroy (database->options);
    if (database->cache != NULL)
        rocksdb_cache_destroy (database->cache);
    if (database->limiter != NULL)
        rocksdb_ratelimiter_destroy (database->limiter);
    if (database->pace != NULL)
        rocksdb_compactionfilter_destroy (database->pace);
    if (database->env != NULL)
        rocksdb_env_destroy (database->env);
    *database = (struct database){0};
}
