/* Ordered reading of one replica's state. */
#include <stdlib.h>

#include "node/store/state/state_scan.h"
#include "schemas/runtime/assert.h"

struct store_cursor {
    struct state_scan scan;
    bool checks; /* it reports a wrong sum; the others only report missing or extra rows */
};

static struct store_cursor *cursor_new (uint32_t shard, uint64_t replica, uint32_t generation, uint8_t first_kind)
{
    struct store_cursor *cursor = calloc (1, sizeof *cursor);
    if (cursor != NULL) {
        state_key_head (&cursor->scan.from, shard, replica, generation, first_kind);
        state_key_head (&cursor->scan.to, shard, replica, generation, STATE_KEY_KIND_END);
    }
    return cursor;
}

enum status store_cursor_open (struct store *store, uint32_t shard, uint64_t replica, uint32_t generation,
    struct bytes from, struct bytes to, bool reverse, struct store_cursor **out)
{
    bool whole = from.len == 0 && to.len == 0 && !reverse; /* then it counts */
    struct store_cursor *cursor =
        cursor_new (shard, replica, generation, whole ? STATE_KEY_KIND_APPLIED : STATE_KEY_KIND_DATA);
    if (cursor == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    struct state_scan *scan = &cursor->scan;
    scan->reverse = reverse;
    if (to.len > 0)
        state_key_head (&scan->to, shard, replica, generation, STATE_KEY_KIND_DATA);
    bool fits = state_key_set (&scan->from, from) && state_key_set (&scan->to, to);
    maitre_assert (fits);
    state_scan_open (scan, store, true);
    *out = cursor;
    return STATUS_OK;
}

enum status store_cursor_open_checking (
    struct store *store, uint32_t shard, uint64_t replica, uint32_t generation, struct store_cursor **out)
{
    struct store_cursor *cursor = cursor_new (shard, replica, generation, STATE_KEY_KIND_APPLIED);
    if (cursor == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    cursor->checks = true;
    state_scan_open (&cursor->scan, store, false);
    *out = cursor;
    return STATUS_OK;
}

enum status store_cursor_next (
    struct store_cursor *cursor, struct bytes *key, struct bytes *value, struct store_error *error)
{
    enum status status = state_scan_next (&cursor->scan, key, value, error);
    if (status == STATUS_OK && key->data[STATE_KEY_PREFIX_BYTES] == STATE_KEY_KIND_APPLIED)
        status = state_scan_next (&cursor->scan, key, value, error);
    if (status == STATUS_ABORTED && !cursor->checks)
        return cursor->scan.found.rows == cursor->scan.written.rows ? STATUS_NOT_FOUND : STATUS_DATA_LOSS;
    if (status != STATUS_OK)
        return status;
    maitre_assert (key->len >= STATE_KEY_HEAD_BYTES); /* the bounds are longer */
    *key = bytes_of (key->data + STATE_KEY_HEAD_BYTES, key->len - STATE_KEY_HEAD_BYTES);
    return STATUS_OK;
}

enum status store_cursor_skip (
    struct store_cursor *cursor, size_t bytes_max, uint64_t *bytes, struct store_error *error)
{
    struct bytes key, value;
    enum status status = STATUS_OK;
    *bytes = 0;
    while (*bytes < bytes_max && (status = store_cursor_next (cursor, &key, &value, error)) == STATUS_OK)
        *bytes += STATE_KEY_HEAD_BYTES + key.len + value.len;
    return status;
}

struct state_sum store_cursor_sum (const struct store_cursor *cursor)
{
    return cursor->scan.found;
}

void store_cursor_close (struct store_cursor **cursor_at)
{
    struct store_cursor *cursor = *cursor_at;
    if (cursor == NULL)
        return;
    state_scan_close (&cursor->scan);
    free (cursor);
    *cursor_at = NULL;
}
