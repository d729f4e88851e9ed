/* Opening a database, and everything that changes it. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "test/sim/rocksdb/model.h"

#define SYNC_FAILED "IO error: While fdatasync: Input/output error"

struct rocksdb_limits rocksdb_limits = {SIZE_MAX, SIZE_MAX};

void model_error (char **error, const char *text)
{
    if (text == NULL || error == NULL)
        return;
    free (*error);
    *error = sim_copy (text, strlen (text));
}

SIMULATED (void, rocksdb_free, void *memory)
{
    free (memory);
}

static void add_file (rocksdb_t *db, const struct run *run)
{
    char path[2 * DISK_PATH_SIZE];
    if (run->rows.count + run->ranges.count == 0)
        return;
    sorted_file_write (file_disk (), model_path (db, ++db->last_number, ".sst", path), run);
    manifest_add (db, db->last_number, 0);
}

static bool has_bad_block (const struct view *files)
{
    for (size_t i = 0; i < files->count; i++) {
        sorted_file_verify (files->runs[i]);
        for (size_t at = 0; at < files->runs[i]->rows.count; at++)
            if (files->runs[i]->rows.items[at].bad)
                return true;
    }
    return false;
}

/* Merges all files into one. */
static void compact (rocksdb_t *db)
{
    const struct view files = {db->view.runs + 1, db->view.count - 1, db->view.sequence};
    struct run merged = {0};
    if (has_bad_block (&files)) {
        db->failure = MODEL_BAD_BLOCK;
        return;
    }
    for (struct bytes key = {0}; view_step (&files, &key, false, false);) {
        const struct row *row = view_find (&files, key);
        if (row->type == ROW_PUT && !view_deletes (&files, row))
            row_list_add (&merged.rows, *row);
    }
    add_file (db, &merged);
    free (merged.rows.items);
    for (size_t i = 0; i < files.count; i++)
        manifest_remove (db, db->view.count - 1);
    manifest_save (db);
}

static void save_and_compact (rocksdb_t *db)
{
    manifest_save (db);
    if (db->compacts && db->view.count > sim_min ((size_t) db->options.compaction_files, rocksdb_limits.files))
        compact (db);
}

static void flush (rocksdb_t *db)
{
    char path[2 * DISK_PATH_SIZE];
    if (db->view.runs[0]->bytes == 0 && db->wal_descriptor != NULL)
        return;
    add_file (db, db->view.runs[0]);
    run_release (db->view.runs[0]);
    db->view.runs[0] = run_new ();
    if (db->wal_descriptor != NULL)
        os_descriptor_close (db->wal_descriptor);
    db->wal_number = ++db->last_number;
    db->wal = disk_put (file_disk (), model_path (db, db->wal_number, ".log", path), (struct bytes){0});
    db->wal_descriptor = file_open (db->wal, O_WRONLY);
    db->wal_offset = 0;
    save_and_compact (db);
}

/* ---- opening */

static const char *recover (rocksdb_t *db)
{
    char path[2 * DISK_PATH_SIZE], name[DISK_NAME_SIZE];
    struct disk *disk = file_disk ();
    if (disk_find (disk, NULL, model_path (db, 0, "CURRENT", path)) == NULL) {
        if (!db->options.create)
            return "Invalid argument: CURRENT: does not exist (create_if_missing is false)";
        struct inode *parent = disk_find_parent (disk, NULL, db->dir, name);
        if (disk_find (disk, parent, name) == NULL)
            disk_create (disk, parent, name, S_IFDIR | 0755);
        return NULL;
    }
    const char *failure =
        db->options.must_be_new ? "Invalid argument: exists (error_if_exists is true)" : manifest_load (db);
    const struct inode *wal =
        failure == NULL ? disk_find (disk, NULL, model_path (db, db->wal_number, ".log", path)) : NULL;
    uint64_t sequence = db->view.sequence;
    if (wal != NULL && !write_ahead_replay (db, wal) && !db->options.tolerates_torn_tail)
        return "Corruption: checksum mismatch";
    db->view.sequence = sim_max (db->view.sequence, sequence);
    return failure;
}

SIMULATED (void, rocksdb_close, rocksdb_t *db)
{
    if (db->iterators > 0 || db->writing != NULL)
        sim_fail ("%s closes %s while it is in use", os.process->name, db->dir);
    view_close (&db->view);
    if (db->wal_descriptor != NULL)
        os_descriptor_close (db->wal_descriptor);
    free (db);
}

SIMULATED (rocksdb_t *, rocksdb_open_for_read_only, const rocksdb_options_t *options, const char *dir,
    unsigned char refuses_wal UNUSED, char **error)
{
    rocksdb_t *db = sim_zeroed (sizeof *db);
    struct run *memtable = run_new ();
    *db = (rocksdb_t){.options = *options, .view = {sim_copy (&memtable, sizeof memtable), 1}, .compacts = true};
    snprintf (db->dir, sizeof db->dir, "%s", dir);
    const char *failure = recover (db);
    if (failure == NULL)
        return db;
    model_error (error, failure);
    simulated_rocksdb_close (db);
    return NULL;
}

SIMULATED (rocksdb_t *, rocksdb_open, const rocksdb_options_t *options, const char *dir, char **error)
{
    if (!disk_wait (file_disk ())) {
        model_error (error, SYNC_FAILED);
        return NULL;
    }
    rocksdb_t *db = simulated_rocksdb_open_for_read_only (options, dir, 0, error);
    if (db != NULL)
        flush (db);
    return db;
}

/* ---- writing */

static bool wait_for_disk (rocksdb_t *db)
{
    if (!disk_wait (file_disk ()))
        db->failure = SYNC_FAILED;
    return db->failure == NULL;
}

/* Locks the database for a change of its files. False: it takes no writes, and is not locked. */
static bool begin_change (rocksdb_t *db, char **error)
{
    os_lock (&db->writing);
    if (wait_for_disk (db))
        return true;
    model_error (error, db->failure);
    os_unlock (&db->writing);
    return false;
}

SIMULATED (void, rocksdb_write, rocksdb_t *db, const rocksdb_writeoptions_t *options, rocksdb_writebatch_t *batch,
    char **error)
{
    os_lock (&db->writing);
    if (db->failure == NULL &&
        db->view.runs[0]->bytes >= sim_min (db->options.memtable_bytes, rocksdb_limits.memtable_bytes))
        flush (db);
    batch_stamp (batch, db->view.sequence + 1);
    if (db->failure == NULL && !options->without_wal) {
        write_ahead_append (db, batch);
        if (options->sync && wait_for_disk (db))
            disk_persist (file_disk (), db->wal);
    }
    if (db->failure == NULL)
        batch_apply (db, bytes_of (batch->data.data, batch->data.len));
    model_error (error, db->failure);
    os_unlock (&db->writing);
}

SIMULATED (void, rocksdb_flush, rocksdb_t *db, const rocksdb_flushoptions_t *options UNUSED, char **error)
{
    if (!begin_change (db, error))
        return;
    flush (db);
    os_unlock (&db->writing);
}

SIMULATED (void, rocksdb_ingest_external_file, rocksdb_t *db, const char *const *paths, const size_t count,
    const rocksdb_ingestexternalfileoptions_t *options UNUSED, char **error)
{
    char path[2 * DISK_PATH_SIZE];
    os_lock (&db->mutex);
    const bool has_begun = begin_change (db, error);
    os_unlock (&db->mutex);
    if (!has_begun)
        return;
    flush (db);
    for (size_t i = 0; i < count; i++) {
        struct inode *file = disk_find (file_disk (), NULL, paths[i]);
        disk_place (file_disk (), model_path (db, ++db->last_number, ".sst", path), file);
        disk_place (file_disk (), paths[i], NULL);
        if (manifest_add (db, db->last_number, ++db->view.sequence) != NULL)
            sim_fail ("%s ingests %s, which is not a finished file", os.process->name, paths[i]);
    }
    save_and_compact (db);
    os_unlock (&db->writing);
}

SIMULATED (void, rocksdb_compact_range_opt, rocksdb_t *db, rocksdb_compactoptions_t *options UNUSED,
    const char *from UNUSED, size_t from_len UNUSED, const char *to UNUSED, size_t to_len UNUSED)
{
    if (!begin_change (db, NULL))
        return;
    flush (db);
    if (db->view.count > 2 || has_bad_block (&db->view))
        compact (db);
    os_unlock (&db->writing);
}

/* Newer releases of RocksDB do not declare it. */
void simulated_rocksdb_delete_file (rocksdb_t *db, const char *name);
void simulated_rocksdb_delete_file (rocksdb_t *db, const char *name)
{
    if (strcmp (db->view.runs[db->view.count - 1]->name, name) != 0) /* it deletes only the oldest */
        return;
    manifest_remove (db, db->view.count - 1);
    manifest_save (db);
}

/* RocksDB leaves the files of level 0 alone, so the caller cannot know which ones go. */
SIMULATED (void, rocksdb_delete_file_in_range, rocksdb_t *db, const char *from, size_t from_len, const char *to,
    size_t to_len, char **error)
{
    if (!begin_change (db, error))
        return;
    for (size_t i = db->view.count; i-- > 1;) {
        const struct run *run = db->view.runs[i];
        if (run->ranges.count == 0 && bytes_compare (bytes_of (from, from_len), run->rows.items[0].key) <= 0 &&
            bytes_compare (run->rows.items[run->rows.count - 1].key, bytes_of (to, to_len)) <= 0 && sim_chance (2))
            manifest_remove (db, i);
    }
    manifest_save (db);
    os_unlock (&db->writing);
}

SIMULATED (void, rocksdb_set_options, rocksdb_t *db, int count, const char *const keys[], const char *const values[],
    char **error UNUSED)
{
    maitre_assert (count == 1 && strcmp (keys[0], "disable_auto_compactions") == 0);
    db->compacts = strcmp (values[0], "true") != 0;
}
