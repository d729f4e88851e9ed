/* Write batches and write-ahead files, in RocksDB's formats (node/store/log/wal.h). */
#include <stdlib.h>
#include <string.h>

#include "node/store/log/crc32c.h"
#include "test/sim/rocksdb/model.h"

#define BLOCK_BYTES 32768
#define RECORD_HEAD_BYTES 7
#define BATCH_HEAD_BYTES 12 /* the first sequence number, and the number of rows */

enum record_type { FULL = 1, FIRST, MIDDLE, LAST };

static uint64_t get_little (const uint8_t *data, size_t len)
{
    uint64_t value = 0;
    while (len-- > 0)
        value = value << 8 | data[len];
    return value;
}

static void put_little (uint8_t *data, size_t len, uint64_t value)
{
    for (size_t i = 0; i < len; i++)
        data[i] = (uint8_t) (value >> 8 * i);
}

/* ---- batches */

SIMULATED (void, rocksdb_writebatch_clear, rocksdb_writebatch_t *batch)
{
    batch->data.len = 0;
    buffer_append (&batch->data, bytes_of ((uint8_t[BATCH_HEAD_BYTES]){0}, BATCH_HEAD_BYTES));
}

SIMULATED (rocksdb_writebatch_t *, rocksdb_writebatch_create, void)
{
    rocksdb_writebatch_t *batch = sim_zeroed (sizeof *batch);
    simulated_rocksdb_writebatch_clear (batch);
    return batch;
}

SIMULATED (void, rocksdb_writebatch_destroy, rocksdb_writebatch_t *batch)
{
    buffer_close (&batch->data);
    free (batch);
}

static void add_byte (struct buffer *out, size_t byte)
{
    buffer_append (out, bytes_of (&(uint8_t){(uint8_t) byte}, 1));
}

static void add_slice (struct buffer *out, struct bytes slice)
{
    size_t len = slice.len;
    for (; len >= 0x80; len >>= 7)
        add_byte (out, len | 0x80);
    add_byte (out, len);
    buffer_append (out, slice);
}

static struct bytes take_slice (const uint8_t **at)
{
    size_t len = 0;
    for (unsigned shift = 0; shift == 0 || (*at)[-1] >= 0x80; shift += 7)
        len |= (size_t) (*(*at)++ & 0x7f) << shift;
    *at += len;
    return bytes_of (*at - len, len);
}

static void add_row (rocksdb_writebatch_t *batch, enum row_type type, struct bytes key, struct bytes value)
{
    put_little (batch->data.data + 8, 4, get_little (batch->data.data + 8, 4) + 1);
    add_byte (&batch->data, type);
    add_slice (&batch->data, key);
    if (type != ROW_DELETE)
        add_slice (&batch->data, value);
}

SIMULATED (void, rocksdb_writebatch_put, rocksdb_writebatch_t *batch, const char *key, size_t key_len,
    const char *value, size_t value_len)
{
    add_row (batch, ROW_PUT, bytes_of (key, key_len), bytes_of (value, value_len));
}

SIMULATED (void, rocksdb_writebatch_delete, rocksdb_writebatch_t *batch, const char *key, size_t key_len)
{
    add_row (batch, ROW_DELETE, bytes_of (key, key_len), (struct bytes){0});
}

SIMULATED (void, rocksdb_writebatch_delete_range, rocksdb_writebatch_t *batch, const char *from, size_t from_len,
    const char *to, size_t to_len)
{
    add_row (batch, ROW_DELETE_RANGE, bytes_of (from, from_len), bytes_of (to, to_len));
}

void batch_stamp (rocksdb_writebatch_t *batch, uint64_t sequence)
{
    put_little (batch->data.data, 8, sequence);
}

void batch_apply (rocksdb_t *db, struct bytes batch)
{
    db->view.sequence = get_little (batch.data, 8) - 1;
    for (const uint8_t *at = batch.data + BATCH_HEAD_BYTES; at < batch.data + batch.len;) {
        struct row row = {.type = *at++, .sequence = ++db->view.sequence};
        row.key = take_slice (&at);
        if (row.type != ROW_DELETE)
            row.value = take_slice (&at);
        run_insert (db->view.runs[0], row);
    }
}

/* ---- files */

static uint32_t masked_checksum (const uint8_t *record, size_t payload_len)
{
    static struct crc32c crc;
    if (crc.table[0][1] == 0)
        crc32c_init (&crc);
    uint32_t sum = crc32c_of (&crc, bytes_of (record + RECORD_HEAD_BYTES - 1, payload_len + 1));
    return (sum >> 15 | sum << 17) + UINT32_C (0xa282ead8);
}

void write_ahead_append (rocksdb_t *db, rocksdb_writebatch_t *batch)
{
    static uint8_t record[BLOCK_BYTES];
    bool first = true;
    for (size_t at = 0; at < batch->data.len; first = false) {
        size_t room = BLOCK_BYTES - db->wal_offset % BLOCK_BYTES;
        if (room < RECORD_HEAD_BYTES) {
            db->wal_offset += room;
            room = BLOCK_BYTES;
        }
        size_t len = sim_min (batch->data.len - at, room - RECORD_HEAD_BYTES);
        memcpy (record + RECORD_HEAD_BYTES, batch->data.data + at, len);
        at += len;
        record[6] = at == batch->data.len ? (first ? FULL : LAST) : (first ? FIRST : MIDDLE);
        put_little (record + 4, 2, len);
        put_little (record, 4, masked_checksum (record, len));
        disk_write (db->wal, db->wal_offset, bytes_of (record, RECORD_HEAD_BYTES + len));
        db->wal_offset += RECORD_HEAD_BYTES + len;
    }
}

bool write_ahead_replay (rocksdb_t *db, const struct inode *file)
{
    struct buffer batch = {0};
    bool open = false;
    size_t at = 0;
    while (at + RECORD_HEAD_BYTES <= file->content.len) {
        const uint8_t *record = file->content.data + at;
        size_t room = sim_min (BLOCK_BYTES - at % BLOCK_BYTES, file->content.len - at),
               len = get_little (record + 4, 2);
        if (room < RECORD_HEAD_BYTES ||
            (len == 0 && record[6] == 0 && !open)) { /* RocksDB skips the rest of the block */
            at += room;
            continue;
        }
        if (RECORD_HEAD_BYTES + len > room || get_little (record, 4) != masked_checksum (record, len) ||
            open != (record[6] >= MIDDLE))
            break;
        buffer_append (&batch, bytes_of (record + RECORD_HEAD_BYTES, len));
        open = record[6] == FIRST || record[6] == MIDDLE;
        if (!open) {
            batch_apply (db, bytes_of (batch.data, batch.len));
            batch.len = 0;
        }
        at += RECORD_HEAD_BYTES + len;
    }
    buffer_close (&batch);
    return at == file->content.len && !open;
}
