/* A model of RocksDB's C interface on the simulated disk. ../conformance/rocksdb.c compares it with the library.
 *
 * A database is a memtable and a list of sorted files. The write-ahead files have RocksDB's format, because the store
 * reads them itself. The sorted files have a format of their own, so sorted_file.c also stands in for the store's
 * sst_read.c.
 *
 * Invariants
 *  1. Only a write to the write-ahead file can be torn. Flushes, ingestions and compactions are atomic and durable.
 *  2. A read that needs a bad block fails. There is no cache that could hide it.
 *  3. After a failed sync, or a compaction that met a bad block, every write fails.
 */
#ifndef MAITRED_TEST_SIM_ROCKSDB_MODEL_H
#define MAITRED_TEST_SIM_ROCKSDB_MODEL_H

#include <rocksdb/c.h>

#include "node/machine/buffer.h"
#include "test/sim/os/os.h"

#define MODEL_BAD_BLOCK "Corruption: block checksum mismatch"

enum row_type { ROW_DELETE = 0, ROW_PUT = 1, ROW_DELETE_RANGE = 15 }; /* as in a write batch */

struct row {
    struct bytes key, value; /* the value of a range is its end */
    uint64_t sequence;
    uint64_t checksum; /* of the value, in a file */
    enum row_type type;
    bool bad; /* its block is */
};

struct row_list {
    struct row *items;
    size_t count, size;
};

/* A sorted run: the memtable, or a file. */
struct run {
    uint32_t references;
    struct row_list rows; /* by key, and the newest first */
    struct row_list ranges;
    size_t bytes;
    /* of a file */
    struct inode *inode;
    struct os_descriptor *descriptor;
    uint8_t *index;
    uint64_t number, damages;
    uint64_t ingested; /* the sequence number of all its rows; 0: they have their own */
    char name[32];
};

/* What a reader sees. The first run is the memtable, and the files follow from the newest to the oldest. */
struct view {
    struct run **runs;
    size_t count;
    uint64_t sequence;
};

struct rocksdb_options_t {
    bool create, must_be_new, tolerates_torn_tail;
    size_t memtable_bytes;
    int compaction_files;
};

struct rocksdb_readoptions_t {
    const struct view *snapshot;
    struct bytes lower, upper;
    bool ignores_ranges;
};

struct rocksdb_writeoptions_t {
    bool sync, without_wal;
};

struct rocksdb_writebatch_t {
    struct buffer data; /* in RocksDB's format */
};

struct rocksdb_t {
    struct rocksdb_options_t options;
    char dir[DISK_PATH_SIZE];
    struct view view;
    void *writing; /* a mutex */
    void *mutex;   /* RocksDB's own: an ingest holds it over a sync, and a property needs it */
    struct inode *wal;
    struct os_descriptor *wal_descriptor; /* NULL: the database is read-only */
    size_t wal_offset;
    uint64_t wal_number, last_number;
    uint32_t iterators;
    bool compacts;
    const char *failure;
};

/* A seed may lower these, so that flushes and compactions happen in a short run. */
extern struct rocksdb_limits {
    size_t memtable_bytes, files;
} rocksdb_limits;

void model_error (char **error, const char *text);

/* ---- run.c */
struct run *run_new (void);
void run_release (struct run *run);
void run_insert (struct run *run, struct row row); /* copies it */
void row_list_add (struct row_list *list, struct row row);
struct view view_copy (const struct view *view);
void view_close (struct view *view);
/* The newest row of that key, also a deletion; NULL: none. */
const struct row *view_find (const struct view *view, struct bytes key);
bool view_deletes (const struct view *view, const struct row *row); /* by a range */
/* The nearest key above or below; from either end if key.data is NULL. False: there is none. */
bool view_step (const struct view *view, struct bytes *key, bool backwards, bool inclusive);

/* ---- sorted_file.c */
struct inode *sorted_file_write (struct disk *disk, const char *path, const struct run *run);
/* NULL: its index is corrupt. The inode must outlive the run, unless the run is given a descriptor. */
struct run *sorted_file_read (struct inode *inode, uint64_t ingested);
void sorted_file_verify (struct run *run);

/* ---- write_ahead.c */
void batch_apply (rocksdb_t *db, struct bytes batch);
void write_ahead_append (rocksdb_t *db, rocksdb_writebatch_t *batch);
void batch_stamp (rocksdb_writebatch_t *batch, uint64_t sequence);
/* Applies the batches up to the first damage. False: there is some. */
bool write_ahead_replay (rocksdb_t *db, const struct inode *file);

/* ---- manifest.c */
const char *model_path (const rocksdb_t *db, uint64_t number, const char *ending, char path[2 * DISK_PATH_SIZE]);
/* Opens a sorted file as the newest one. Returns NULL, or RocksDB's words for the failure. */
const char *manifest_add (rocksdb_t *db, uint64_t number, uint64_t ingested);
void manifest_remove (rocksdb_t *db, size_t position);
const char *manifest_load (rocksdb_t *db);
/* Also deletes the files that it does not list. */
void manifest_save (rocksdb_t *db);

#endif
