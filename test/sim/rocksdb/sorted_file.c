/* The model's sorted files: all values, an index with the keys, and a footer. A wrong value makes its whole block bad. */
#include <stdlib.h>
#include <string.h>

#include "node/store/log/sst_read.h"
#include "schemas/runtime/checksum.h"
#include "test/sim/rocksdb/model.h"

#define BLOCK_ROWS 8

/* In the index, before the key and the end of a range. */
struct head {
    uint64_t type, sequence, checksum, key_len, value_len;
};

struct footer {
    uint64_t index_len, checksum;
};

static void encode (const struct row_list *rows, struct buffer *index, struct buffer *values)
{
    for (size_t i = 0; i < rows->count; i++) {
        const struct row *row = &rows->items[i];
        struct head head = {row->type, row->sequence, checksum64 (0, row->value), row->key.len, row->value.len};
        if (row->type != ROW_DELETE_RANGE && i > 0 && bytes_equal (row[-1].key, row->key))
            continue; /* a snapshot keeps the runs that it needs */
        buffer_append (index, bytes_of (&head, sizeof head));
        buffer_append (index, row->key);
        buffer_append (values, row->value);
    }
}

struct inode *sorted_file_write (struct disk *disk, const char *path, const struct run *run)
{
    struct buffer file = {0}, index = {0};
    encode (&run->rows, &index, &file);
    encode (&run->ranges, &index, &index);
    struct footer footer = {index.len, checksum64 (0, bytes_of (index.data, index.len))};
    buffer_append (&file, bytes_of (index.data, index.len));
    buffer_append (&file, bytes_of (&footer, sizeof footer));
    struct inode *inode = disk_put (disk, path, bytes_of (file.data, file.len));
    buffer_close (&file);
    buffer_close (&index);
    return inode;
}

struct run *sorted_file_read (struct inode *inode, uint64_t ingested)
{
    struct footer footer;
    struct head head;
    if (inode == NULL || inode->content.len < sizeof footer)
        return NULL;
    const uint8_t *value = inode->content.data, *end = value + inode->content.len - sizeof footer;
    memcpy (&footer, end, sizeof footer);
    if (footer.index_len > (size_t) (end - value) ||
        checksum64 (0, bytes_of (end - footer.index_len, footer.index_len)) != footer.checksum)
        return NULL;
    struct run *run = run_new ();
    run->inode = inode;
    run->bytes = inode->content.len;
    run->ingested = ingested;
    run->index = sim_copy (end - footer.index_len, footer.index_len);
    for (const uint8_t *at = run->index; at < run->index + footer.index_len;) {
        memcpy (&head, at, sizeof head);
        struct row row = {.key = bytes_of (at + sizeof head, head.key_len),
            .type = (enum row_type) head.type,
            .sequence = ingested != 0 ? ingested : head.sequence,
            .checksum = head.checksum};
        at += sizeof head + head.key_len;
        const uint8_t **source = row.type == ROW_DELETE_RANGE ? &at : &value;
        row.value = bytes_of (*source, head.value_len);
        *source += head.value_len;
        row_list_add (row.type == ROW_DELETE_RANGE ? &run->ranges : &run->rows, row);
    }
    run->damages = inode->damages - 1;
    sorted_file_verify (run);
    return run;
}

void sorted_file_verify (struct run *run)
{
    if (run->inode == NULL || run->damages == run->inode->damages)
        return;
    run->damages = run->inode->damages;
    for (size_t i = 0; i < run->rows.count; i++) {
        if (checksum64 (0, run->rows.items[i].value) == run->rows.items[i].checksum)
            continue;
        size_t first = i - i % BLOCK_ROWS;
        for (size_t at = first; at < sim_min (first + BLOCK_ROWS, run->rows.count); at++)
            run->rows.items[at].bad = true;
    }
}

/* ---- the store's own reader */

SIMULATED (enum status, sst_read_file, const char *path, sst_read_visit *visit, void *argument, bool *damaged,
    struct store_error *error UNUSED)
{
    struct run *run = sorted_file_read (disk_find (file_disk (), NULL, path), 0);
    *damaged = run == NULL;
    for (size_t i = 0; run != NULL && i < run->rows.count; i++) {
        const struct row *row = &run->rows.items[i];
        if (row->type != ROW_PUT || visit (argument, &(struct sst_row){row->key, row->value, row->sequence}))
            continue;
        *damaged = true;
        i += BLOCK_ROWS - 1 - i % BLOCK_ROWS;
    }
    if (run != NULL)
        run_release (run);
    return STATUS_OK;
}

SIMULATED (bool, sst_read_ranges, const char *path, sst_read_range *visit, void *argument)
{
    struct run *run = sorted_file_read (disk_find (file_disk (), NULL, path), 0);
    if (run == NULL)
        return false;
    for (size_t i = 0; i < run->ranges.count; i++)
        visit (argument, run->ranges.items[i].key, run->ranges.items[i].value);
    run_release (run);
    return true;
}

/* ---- files for ingestion */

struct rocksdb_sstfilewriter_t {
    struct run *run;
    char *path;
    uint64_t bytes;
};

SIMULATED (rocksdb_sstfilewriter_t *, rocksdb_sstfilewriter_create, const rocksdb_envoptions_t *env UNUSED,
    const rocksdb_options_t *options UNUSED)
{
    return sim_copy (&(rocksdb_sstfilewriter_t){.run = run_new ()}, sizeof (rocksdb_sstfilewriter_t));
}

SIMULATED (void, rocksdb_sstfilewriter_open, rocksdb_sstfilewriter_t *writer, const char *path, char **error UNUSED)
{
    writer->path = sim_copy (path, strlen (path));
    disk_put (file_disk (), path, (struct bytes){0});
}

static void add (rocksdb_sstfilewriter_t *writer, struct row row, char **error)
{
    const struct row_list *rows = &writer->run->rows;
    if (rows->count > 0 && bytes_compare (rows->items[rows->count - 1].key, row.key) >= 0)
        model_error (error, "Invalid argument: Keys must be added in strict ascending order.");
    else
        run_insert (writer->run, row);
}

SIMULATED (void, rocksdb_sstfilewriter_put, rocksdb_sstfilewriter_t *writer, const char *key, size_t key_len,
    const char *value, size_t value_len, char **error)
{
    add (writer, (struct row){bytes_of (key, key_len), bytes_of (value, value_len), .type = ROW_PUT}, error);
}

SIMULATED (
    void, rocksdb_sstfilewriter_delete, rocksdb_sstfilewriter_t *writer, const char *key, size_t key_len, char **error)
{
    add (writer, (struct row){bytes_of (key, key_len), .type = ROW_DELETE}, error);
}

SIMULATED (void, rocksdb_sstfilewriter_finish, rocksdb_sstfilewriter_t *writer, char **error)
{
    if (writer->run->rows.count == 0) {
        model_error (error, "Invalid argument: Cannot create sst file with no entries");
    } else if (file_disk ()->full) {
        file_disk ()->errors++;
        model_error (error, "IO error: No space left on device: While appending to file");
    } else if (!disk_wait (file_disk ())) {
        model_error (error, "IO error: While fdatasync: Input/output error");
    } else {
        writer->bytes = sorted_file_write (file_disk (), writer->path, writer->run)->content.len;
    }
}

SIMULATED (void, rocksdb_sstfilewriter_file_size, rocksdb_sstfilewriter_t *writer, uint64_t *bytes)
{
    *bytes = writer->bytes;
}

SIMULATED (void, rocksdb_sstfilewriter_destroy, rocksdb_sstfilewriter_t *writer)
{
    run_release (writer->run);
    free (writer->path);
    free (writer);
}
