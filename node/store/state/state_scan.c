#include "node/store/state/state_scan.h"

#include "node/store/folder/sums.h"

static rocksdb_readoptions_t *read_options (const rocksdb_snapshot_t *snapshot)
{
    rocksdb_readoptions_t *read = rocksdb_readoptions_create ();
    rocksdb_readoptions_set_verify_checksums (read, 1);
    if (snapshot != NULL)
        rocksdb_readoptions_set_snapshot (read, snapshot);
    return read;
}

void state_scan_open (struct state_scan *scan, struct store *store, bool fill_cache)
{
    scan->store = store;
    scan->begun = false;
    atomic_fetch_add (&store->readers, 1);
    if (state_deleted_before (store, &scan->from)) {
        scan->snapshot = rocksdb_create_snapshot (store->state.db);
        scan->single = read_options (scan->snapshot);
    }
    scan->read = read_options (scan->snapshot);
    rocksdb_readoptions_set_fill_cache (scan->read, fill_cache);
    rocksdb_readoptions_set_ignore_range_deletions (scan->read, 1);
    rocksdb_readoptions_set_iterate_lower_bound (scan->read, (const char *) scan->from.data, scan->from.len);
    rocksdb_readoptions_set_iterate_upper_bound (scan->read, (const char *) scan->to.data, scan->to.len);
    scan->iterator = rocksdb_create_iterator (store->state.db, scan->read);
}

static void step (struct state_scan *scan)
{
    if (!scan->begun && scan->reverse)
        rocksdb_iter_seek_to_last (scan->iterator);
    else if (!scan->begun)
        rocksdb_iter_seek_to_first (scan->iterator);
    else if (scan->reverse)
        rocksdb_iter_prev (scan->iterator);
    else
        rocksdb_iter_next (scan->iterator);
    scan->begun = true;
}

/* Whether the row under the iterator is there for who looks at deleted ranges as well. */
static enum status look_up (struct state_scan *scan, struct store_error *error)
{
    size_t key_len, value_len;
    char *failed = NULL;
    const char *key = rocksdb_iter_key (scan->iterator, &key_len);
    char *value = rocksdb_get (scan->store->state.db, scan->single, key, key_len, &value_len, &failed);
    bool there = value != NULL;
    rocksdb_free (value);
    return failed != NULL ? database_fail (error, "state", failed) : there ? STATUS_OK : STATUS_NOT_FOUND;
}

static void add_to_sum (struct state_scan *scan, struct bytes key, struct bytes value)
{
    const struct state_key *from = &scan->from;
    uint64_t index, term;
    if (scan->whole && key.len >= STATE_KEY_HEAD_BYTES) {
        key = bytes_of (key.data + STATE_KEY_HEAD_BYTES, key.len - STATE_KEY_HEAD_BYTES);
        state_sum_add (&scan->found, state_row_hash (key, value));
    } else if (!scan->reverse && bytes_equal (key, state_key_bytes (from)) &&
               key.data[STATE_KEY_PREFIX_BYTES] == STATE_KEY_KIND_APPLIED) {
        scan->whole = true;
        scan->checked = store_state_parse_applied (from, value, &index, &term) == STATUS_OK &&
                        sums_get (scan->store, bytes_get_u32 (from->data), bytes_get_u64 (from->data + 4),
                            bytes_get_u32 (from->data + 12), index, &scan->written);
    }
}

enum status state_scan_next (struct state_scan *scan, struct bytes *key, struct bytes *value, struct store_error *error)
{
    enum status status = STATUS_NOT_FOUND;
    char *failed = NULL;
    if (!scan->begun || rocksdb_iter_valid (scan->iterator))
        step (scan);
    while (status == STATUS_NOT_FOUND && rocksdb_iter_valid (scan->iterator)) {
        status = scan->single == NULL ? STATUS_OK : look_up (scan, error);
        if (status == STATUS_NOT_FOUND)
            step (scan);
    }
    if (!rocksdb_iter_valid (scan->iterator)) {
        rocksdb_iter_get_error (scan->iterator, &failed);
        if (failed != NULL)
            return database_fail (error, "state", failed);
        status = scan->checked ? sums_compare (scan->written, scan->found, error) : STATUS_OK;
        return status == STATUS_OK ? STATUS_NOT_FOUND : status;
    }
    size_t len;
    const char *data = rocksdb_iter_key (scan->iterator, &len);
    *key = bytes_of (data, len);
    data = rocksdb_iter_value (scan->iterator, &len);
    *value = bytes_of (data, len);
    if (status == STATUS_OK)
        add_to_sum (scan, *key, *value);
    return status;
}

void state_scan_close (struct state_scan *scan)
{
    rocksdb_iter_destroy (scan->iterator);
    rocksdb_readoptions_destroy (scan->read);
    if (scan->single != NULL) {
        rocksdb_readoptions_destroy (scan->single);
        rocksdb_release_snapshot (scan->store->state.db, scan->snapshot);
    }
    atomic_fetch_sub (&scan->store->readers, 1);
}
