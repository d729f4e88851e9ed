#include "node/machine/entry.h"

#include <lz4.h>

#include "node/services/base/keys.h"
#include "schemas/generated/log.h"

#define HEADER_BYTES_MAX 256 /* without its lists */

static struct key part_key (uint64_t number)
{
    struct key key = key_table (TABLE_ENTRY_PART);
    key_u32 (&key, (uint32_t) number);
    return key;
}

/* ---- the leader */

static size_t add_entry (const struct log_entry *entry, struct buffer *out)
{
    size_t len = 0;
    enum status status = codec_encode (&log_entry_type, entry, out->data + out->len, out->size - out->len, &len);
    maitre_assert (status == STATUS_OK);
    out->len += len;
    return len;
}

/* Compresses the rows into `out`, and makes room for their entries behind them, so that nothing moves afterwards. */
static struct bytes compress (const struct log_entry *header, struct bytes rows, size_t part_bytes, struct buffer *out)
{
    maitre_assert (rows.len <= COMMAND_ROWS_BYTES_MAX);
    int bound = LZ4_compressBound ((int) rows.len);
    int len = LZ4_compress_default (
        (const char *) rows.data, (char *) buffer_reserve (out, (size_t) bound), (int) rows.len, bound);
    maitre_assert (len > 0);
    out->len = (size_t) len;
    (void) buffer_reserve (out, out->len + (out->len / part_bytes + 1) * HEADER_BYTES_MAX +
                                    header->causes_count * LOG_CAUSE_ENCODED_MAX +
                                    header->tasks_done_count * (1 + ID_SIZE));
    return bytes_of (out->data, out->len);
}

size_t entry_encode (const struct log_entry *header, struct bytes rows, size_t part_bytes, struct buffer *out,
    struct arena *arena, struct bytes **payloads)
{
    maitre_assert (out->len == 0 && part_bytes > 0 && part_bytes <= ENTRY_ROWS_BYTES_MAX);
    struct bytes left = compress (header, rows, part_bytes, out);
    size_t parts = (left.len - 1) / part_bytes;
    struct bytes *list = arena_alloc (arena, (parts + 1) * sizeof *list);
    maitre_assert (list != NULL);
    for (size_t i = 0; i <= parts; i++) {
        struct log_entry entry = *header;
        if (i < parts)
            entry = (struct log_entry){.kind = LOG_KIND_PART, .time_ms = header->time_ms, .term = header->term};
        entry.has_body = entry.has_prepared = false;
        entry.has_index = entry.has_term = entry.has_rows = true;
        entry.index = header->index + i;
        entry.has_part = i > 0;
        entry.part = i;
        entry.has_rows_bytes = i == parts;
        entry.rows_bytes = rows.len;
        entry.rows = bytes_of (left.data, i < parts ? part_bytes : left.len);
        left = bytes_of (left.data + entry.rows.len, left.len - entry.rows.len);
        list[i].data = out->data + out->len;
        list[i].len = add_entry (&entry, out);
    }
    *payloads = list;
    return parts + 1;
}

void entry_discard_parts (struct state *state)
{
    struct bytes value;
    for (uint64_t number = 0;; number++) {
        struct key key = part_key (number);
        if (!state_get (state, key_of (&key), &value))
            return;
        state_remove (state, key_of (&key));
    }
}

/* ---- every replica */

/* Moves the stored parts into `rows`. False if one is missing. */
static bool take_parts (struct state *state, uint64_t count, struct buffer *rows)
{
    struct bytes part;
    for (uint64_t number = 0; number < count; number++) {
        struct key key = part_key (number);
        if (!state_get (state, key_of (&key), &part) || rows->len > 2 * COMMAND_ROWS_BYTES_MAX)
            return false;
        buffer_append (rows, part);
        state_remove (state, key_of (&key));
    }
    return true;
}

static enum status apply_rows (
    struct state *state, const struct log_entry *last, struct arena *arena, struct buffer *spare)
{
    buffer_clear (spare);
    if (last->rows_bytes > COMMAND_ROWS_BYTES_MAX || !take_parts (state, last->part, spare))
        return STATUS_DATA_LOSS;
    buffer_append (spare, last->rows);
    uint8_t *rows = buffer_reserve (spare, last->rows_bytes);
    int len = LZ4_decompress_safe ((const char *) spare->data, (char *) rows, (int) spare->len, (int) last->rows_bytes);
    enum status status =
        len == (int) last->rows_bytes ? rows_apply (state, bytes_of (rows, last->rows_bytes), arena) : STATUS_DATA_LOSS;
    buffer_clear (spare);
    return status;
}

enum status entry_apply (struct state *state, const struct committed_entry *entry, uint64_t known, struct arena *arena,
    struct buffer *spare, struct entry_effects *effects)
{
    struct log_entry read;
    *effects = (struct entry_effects){0};
    if (codec_decode (&log_entry_type, entry->payload, CODEC_STRICT, arena, &read, NULL) != STATUS_OK ||
        !read.has_rows || read.index != entry->index || read.term != entry->term)
        return STATUS_DATA_LOSS;
    if (read.rules > known)
        return STATUS_UNIMPLEMENTED;
    if (read.kind == LOG_KIND_PART) {
        struct key key = part_key (read.part);
        state_put (state, key_of (&key), read.rows);
        return STATUS_OK;
    }
    *effects = (struct entry_effects){.news = read.news, .pays = read.pays, .stamped = read.time_ms != 0};
    effects->compares = read.kind == LOG_KIND_COMPARE;
    return apply_rows (state, &read, arena, spare);
}
