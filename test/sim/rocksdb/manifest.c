/* The list of a database's files. The file CURRENT holds all of it, as numbers under a checksum. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/runtime/checksum.h"
#include "test/sim/rocksdb/model.h"

struct manifest {
    uint64_t checksum, sequence, wal_number, last_number;
    struct {
        uint64_t number, ingested;
    } files[]; /* the oldest first */
};

const char *model_path (const rocksdb_t *db, uint64_t number, const char *ending, char path[2 * DISK_PATH_SIZE])
{
    snprintf (path, 2 * DISK_PATH_SIZE, "%s/%.*" PRIu64 "%s", db->dir, number == 0 ? 0 : 6, number, ending);
    return path;
}

const char *manifest_add (rocksdb_t *db, uint64_t number, uint64_t ingested)
{
    char path[2 * DISK_PATH_SIZE];
    struct view *view = &db->view;
    struct inode *inode = disk_find (file_disk (), NULL, model_path (db, number, ".sst", path));
    struct run *run = sorted_file_read (inode, ingested);
    if (run == NULL)
        return inode == NULL ? "Corruption: IO error: No such file or directory: While open a file for random read"
                             : MODEL_BAD_BLOCK;
    run->descriptor = file_open (inode, O_RDONLY);
    run->number = number;
    snprintf (run->name, sizeof run->name, "%s", strrchr (path, '/'));
    sim_grow (&view->runs, &(size_t){0}, view->count, sizeof *view->runs);
    memmove (view->runs + 2, view->runs + 1, (view->count++ - 1) * sizeof *view->runs);
    view->runs[1] = run;
    return NULL;
}

void manifest_remove (rocksdb_t *db, size_t position)
{
    struct view *view = &db->view;
    run_release (view->runs[position]);
    memmove (view->runs + position, view->runs + position + 1, (--view->count - position) * sizeof *view->runs);
}

static uint64_t checksum_of (const struct manifest *manifest, size_t len)
{
    return checksum64 (0, bytes_of (&manifest->sequence, len - sizeof manifest->checksum));
}

const char *manifest_load (rocksdb_t *db)
{
    char path[2 * DISK_PATH_SIZE];
    const struct disk_content *content = &disk_find (file_disk (), NULL, model_path (db, 0, "CURRENT", path))->content;
    const struct manifest *manifest = (const struct manifest *) content->data;
    const char *failure = NULL;
    if (content->len < sizeof *manifest || manifest->checksum != checksum_of (manifest, content->len))
        return "Corruption: checksum mismatch in the MANIFEST";
    db->view.sequence = manifest->sequence;
    db->wal_number = manifest->wal_number;
    db->last_number = manifest->last_number;
    for (size_t i = 0; i < (content->len - sizeof *manifest) / sizeof *manifest->files && failure == NULL; i++)
        failure = manifest_add (db, manifest->files[i].number, manifest->files[i].ingested);
    return failure;
}

static void delete_unlisted (const rocksdb_t *db)
{
    struct inode *directory = disk_find (file_disk (), NULL, db->dir);
    for (size_t i = directory->entries_count; i-- > 0;) {
        struct disk_entry entry = directory->entries[i];
        uint64_t number = strtoull (entry.name, NULL, 10);
        bool listed = number == 0 || number == db->wal_number;
        for (size_t at = 1; at < db->view.count; at++)
            listed = listed || db->view.runs[at]->number == number;
        if (!listed)
            disk_link (file_disk (), directory, entry.name, NULL, false);
    }
}

void manifest_save (rocksdb_t *db)
{
    char path[2 * DISK_PATH_SIZE];
    struct manifest *manifest;
    size_t files = db->view.count - 1, len = sizeof *manifest + files * sizeof *manifest->files;
    manifest = sim_zeroed (len);
    *manifest = (struct manifest){0, db->view.sequence, db->wal_number, db->last_number};
    for (size_t i = 0; i < files; i++) {
        manifest->files[i].number = db->view.runs[files - i]->number;
        manifest->files[i].ingested = db->view.runs[files - i]->ingested;
    }
    manifest->checksum = checksum_of (manifest, len);
    disk_put (file_disk (), model_path (db, 0, "CURRENT", path), bytes_of (manifest, len));
    free (manifest);
    delete_unlisted (db);
}

/* ---- what the interface says of the files */

struct rocksdb_livefiles_t {
    struct view view;
};

SIMULATED (const rocksdb_livefiles_t *, rocksdb_livefiles, rocksdb_t *db)
{
    return sim_copy (&(rocksdb_livefiles_t){view_copy (&db->view)}, sizeof (rocksdb_livefiles_t));
}

SIMULATED (int, rocksdb_livefiles_count, const rocksdb_livefiles_t *files)
{
    return (int) files->view.count - 1;
}

SIMULATED (const char *, rocksdb_livefiles_name, const rocksdb_livefiles_t *files, int index)
{
    return files->view.runs[index + 1]->name;
}

SIMULATED (const char *, rocksdb_livefiles_smallestkey, const rocksdb_livefiles_t *files, int index, size_t *len)
{
    const struct run *run = files->view.runs[index + 1];
    struct bytes key = run->rows.count > 0 ? run->rows.items[0].key : run->ranges.items[0].key;
    *len = key.len;
    return (const char *) key.data;
}

SIMULATED (void, rocksdb_livefiles_destroy, const rocksdb_livefiles_t *files)
{
    view_close ((struct view *) &files->view);
    free ((void *) files);
}

SIMULATED (char *, rocksdb_property_value, rocksdb_t *db, const char *name)
{
    char text[24];
    maitre_assert (strcmp (name, "rocksdb.num-files-at-level0") == 0);
    os_lock (&db->mutex);
    os_unlock (&db->mutex);
    return sim_copy (text, (size_t) snprintf (text, sizeof text, "%zu", db->view.count - 1));
}

SIMULATED (int, rocksdb_property_int, rocksdb_t *db, const char *name, uint64_t *value)
{
    maitre_assert (strcmp (name, "rocksdb.live-sst-files-size") == 0);
    os_lock (&db->mutex);
    os_unlock (&db->mutex);
    *value = 0;
    for (size_t i = 1; i < db->view.count; i++)
        *value += db->view.runs[i]->bytes;
    return 0;
}
