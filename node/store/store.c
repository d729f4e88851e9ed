#include "node/store/log/log_internal.h"
#include "node/store/state/state_internal.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include "node/failpoint/failpoint.h"
#include "node/store/log/wal.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/planted.h"

static bool make_sub_dir (const char *dir)
{
    return mkdir (dir, 0700) == 0 || errno == EEXIST;
}

/* Tells a torn tail from rot before RocksDB sees the files, cuts the former, and takes out the latter: it would refuse, or
 * worse, not notice. The suspect mark goes first (invariant 5). */
static enum status mend_log (struct store *store, struct store_error *error)
{
    struct wal_report report;
    enum status status = wal_trim (store->log_dir, error);
    if (status == STATUS_OK)
        status = wal_inspect (store->log_dir, &report, error);
    if (status != STATUS_OK || report.condition == WAL_WHOLE)
        return status;
    char reason[160];
    if (report.condition == WAL_ROT) {
        snprintf (reason, sizeof reason,
            "synced turns rotted: log/%06" PRIu64 ".log is damaged behind byte %" PRIu64 " of %" PRIu64, report.file,
            report.offset, report.size);
        return store_hole_salvage (store, reason, error);
    }
    snprintf (reason, sizeof reason, "a torn tail was cut: log/%06" PRIu64 ".log from byte %" PRIu64 " of %" PRIu64,
        report.file, report.offset, report.size);
    status = PLANTED (STORE_SUSPECT_UNMARKED) ? STATUS_OK : folder_suspect_set (&store->folder, reason, error);
    return status == STATUS_OK ? wal_cut (store->log_dir, &report, error) : status;
}

static enum status make_dirs (struct store *store, struct store_error *error)
{
    const char *dir = store->folder.dir;
    store->log_dir = small_file_path (dir, "log");
    store->state_dir = small_file_path (dir, "state");
    store->ingest_dir = small_file_path (dir, "ingest");
    store->files_dir = small_file_path (dir, "files");
    if (store->log_dir == NULL || store->state_dir == NULL || store->ingest_dir == NULL || store->files_dir == NULL)
        return store_fail (error, STATUS_RESOURCE_EXHAUSTED, "out of memory");
    if (!make_sub_dir (store->ingest_dir) || !make_sub_dir (store->files_dir))
        return store_refused (error, "cannot make folders in %s", dir);
    enum status status = small_file_sync_dir (dir);
    return status == STATUS_OK ? status : store_refused (error, "cannot sync the folder %s", dir);
}

/* Without its state the log alone cannot tell what the replicas hold (store_replica.damage): they are filled by peers. */
static enum status open_state (struct store *store, struct store_error *error)
{
    bool there = small_file_exists (store->state_dir, "CURRENT");
    enum status status = there ? database_open_state (store, false, error)
                               : store_fail (error, STATUS_DATA_LOSS, "%s lost its state database", store->folder.dir);
    if (status != STATUS_DATA_LOSS || !store->options.state_from_others)
        return status;
    database_close (&store->state);
    status = folder_set_state_aside (&store->folder, error);
    return status == STATUS_OK ? database_open_state (store, true, error) : status;
}

/* The log as its index lists it, which must be all that there is. */
static enum status open_listed (struct store *store, struct store_error *error)
{
    struct store_error unasked;
    enum status status = log_unlisted_keep (store, error);
    if (status == STATUS_OK)
        status = database_open_log (store, false, error);
    if (status == STATUS_OK)
        status = log_unlisted_check (store, error);
    if (status == STATUS_DATA_LOSS) {
        database_close (&store->log);
        enum status restored = log_unlisted_restore (store, &unasked);
        if (restored != STATUS_OK) {
            *error = unasked;
            return restored;
        }
    }
    return status == STATUS_OK ? log_unlisted_forget (store, error) : status;
}

/* A log that is not there, or does not open, or of which a running node met a damaged block, is made anew. */
static enum status open_log (struct store *store, bool create, struct store_error *error)
{
    bool there = create || small_file_exists (store->log_dir, "CURRENT");
    bool asked = false;
    enum status status = create ? STATUS_OK : store_rebuild_asked (store, &asked, error);
    if (status != STATUS_OK)
        return status;
    status = STATUS_DATA_LOSS;
    if (there && !asked)
        status = create ? database_open_log (store, true, error) : open_listed (store, error);
    else if (!there)
        store_fail (error, status, "%s lost its log database, or the index of it", store->folder.dir);
    if (status != STATUS_DATA_LOSS || create)
        return status;
    status = store_rebuild (store, asked && there ? STORE_REBUILD_WHOLE : STORE_REBUILD_LEFT, error);
    return status == STATUS_DATA_LOSS ? store_rebuild (store, STORE_REBUILD_EMPTY, error) : status;
}

static void ask_alone (struct store *store)
{
    uint8_t *content = NULL;
    size_t len = 0;
    enum status status = store_file_get (store, STORE_ALONE_FILE, &content, &len);
    free (content);
    if (status != STATUS_NOT_FOUND)
        store->options.state_from_others =
            status == STATUS_OK && len == 0 && (store->options.state_from_others || store->options.may_grow);
}

static enum status open_databases (struct store *store, bool *created, struct store_error *error)
{
    *created = !store->folder.ready;
    if (*created) {
        enum status status = folder_set_aside (&store->folder, error);
        if (status != STATUS_OK)
            return status;
        folder_mark (&store->folder, 0);
    } else if (store_mend_undo (store, error) != STATUS_OK || store_rebuild_settle (store, error) != STATUS_OK) {
        return STATUS_INTERNAL;
    }
    enum status status = mend_log (store, error);
    if (status == STATUS_OK)
        status = open_log (store, *created, error);
    if (status == STATUS_OK)
        status = *created ? database_open_state (store, true, error) : open_state (store, error);
    if (status == STATUS_OK && *created)
        status = folder_set_ready (&store->folder, true, false, error);
    return status;
}

enum status store_open (
    const char *dir, const struct store_options *options, struct store **out, bool *created, struct store_error *error)
{
    struct store *store = calloc (1, sizeof *store);
    struct store_error unasked;
    error = error != NULL ? error : &unasked;
    error->text[0] = '\0';
    if (store == NULL)
        return store_fail (error, STATUS_RESOURCE_EXHAUSTED, "out of memory");
    store->options = *options;
    if (store->options.turn_bytes_max == 0)
        store->options.turn_bytes_max = 64 * 1024 * 1024;
    pthread_mutex_init (&store->lock, NULL);
    pthread_mutex_init (&store->sweeping, NULL);
    pthread_mutex_init (&store->ingesting, NULL);
    enum status status = folder_open (&store->folder, dir, options, error);
    bool made = false;
    if (status == STATUS_OK)
        status = make_dirs (store, error);
    if (status == STATUS_OK)
        status = store_place_check (store, error);
    if (status == STATUS_OK)
        ask_alone (store);
    if (status == STATUS_OK)
        status = open_databases (store, &made, error);
    if (status == STATUS_OK)
        status = store_forget_ingest (store, error);
    if (status != STATUS_OK) {
        maitre_assert (error->text[0] != '\0'); /* they are all that the operator gets */
        store_close (&store);
        return status;
    }
    if (created != NULL)
        *created = made;
    *out = store;
    return STATUS_OK;
}

void store_close (struct store **store_at)
{
    struct store *store = *store_at;
    if (store == NULL)
        return;
    maitre_assert (atomic_load (&store->readers) == 0); /* RocksDB aborts on a live iterator */
    if (store->recovered && !atomic_load (&store->failed))
        folder_mark (&store->folder, store->turn_last);
    database_close (&store->log);
    database_close (&store->state);
    folder_close (&store->folder);
    registry_close (&store->registry);
    state_deleted_close (store);
    pthread_mutex_destroy (&store->lock);
    pthread_mutex_destroy (&store->sweeping);
    pthread_mutex_destroy (&store->ingesting);
    free (store->turn_bytes);
    store_hole_forget (store);
    free (store->log_dir);
    free (store->state_dir);
    free (store->ingest_dir);
    free (store->files_dir);
    free (store);
    *store_at = NULL;
}

uint32_t store_format (const struct store *store)
{
    return store->folder.format;
}

enum status store_format_set (struct store *store, uint32_t format)
{
    return format <= store->folder.format ? STATUS_OK : folder_set_format (&store->folder, format);
}

enum status store_log_recover (struct store *store, const struct store_recovery *recovery, struct store_error *error)
{
    return log_recover (store, recovery, store_state_applied, error);
}

const struct store_identity *store_identity (const struct store *store)
{
    return &store->folder.identity;
}

bool store_suspect (const struct store *store, const char **reason)
{
    if (reason != NULL)
        *reason = store->folder.reason;
    return store->folder.suspect;
}

enum status store_suspect_set (struct store *store, const char *reason)
{
    return folder_suspect_set (&store->folder, reason, NULL);
}

enum status store_suspect_clear (struct store *store)
{
    maitre_assert (!atomic_load (&store->failed));
    return folder_suspect_clear (&store->folder);
}

void store_heard_put (struct store *store, const uint64_t *turns, size_t count)
{
    folder_heard_put (&store->folder, turns, count);
}

bool store_heard_get (const struct store *store, uint64_t *turns, size_t count)
{
    return folder_heard_get (&store->folder, turns, count);
}

uint64_t store_turn_last (struct store *store)
{
    pthread_mutex_lock (&store->lock);
    uint64_t turn = store->turn_last;
    pthread_mutex_unlock (&store->lock);
    return turn;
}

enum status store_disk_free (const struct store *store, uint64_t *free_bytes, uint64_t *total_bytes)
{
    struct statvfs stat_buffer;
    if (statvfs (store->folder.dir, &stat_buffer) != 0)
        return STATUS_INTERNAL;
    *free_bytes = (uint64_t) stat_buffer.f_bavail * stat_buffer.f_frsize;
    *total_bytes = (uint64_t) stat_buffer.f_blocks * stat_buffer.f_frsize;
    return STATUS_OK;
}

uint64_t store_held_bytes (struct store *store)
{
    if (pthread_mutex_trylock (&store->ingesting) == 0) {
        uint64_t bytes = 0;
        int unknown = rocksdb_property_int (store->state.db, "rocksdb.live-sst-files-size", &bytes);
        store->held_bytes = unknown != 0 ? 0 : bytes;
        pthread_mutex_unlock (&store->ingesting);
    }
    return store->held_bytes;
}

void store_stats (struct store *store, struct store_stats *stats)
{
    if (pthread_mutex_trylock (&store->ingesting) == 0) {
        store->level0_files = (uint64_t) database_level0_files (&store->state);
        pthread_mutex_unlock (&store->ingesting);
    }
    const int level0 = (int) store->level0_files;
    pthread_mutex_lock (&store->lock);
    *stats = store->stats;
    stats->turn_last = store->turn_last;
    pthread_mutex_unlock (&store->lock);
    stats->state_level0_files = (uint64_t) level0;
    stats->merging_lags = level0 >= database_open_files (store) * 2 / 3;
    stats->failed = atomic_load (&store->failed);
}
