/* Between memory and the state database: loading and writing back. */
#include "node/store/folder/small_file.h"
#include "node/store/folder/sums.h"
#include "node/store/state/store_state.h"
#include "node/store/table/table_internal.h"
#include "schemas/runtime/assert.h"

#define PREFETCH_AHEAD 8

enum status table_read_written (struct table *table, struct store_error *error)
{
    uint64_t term;
    enum status status = store_state_applied (
        table->store, table->shard, table->replica, table->generation, &table->written_index, &term, error);
    table->has_sum = table->written_index == 0 || sums_get (table->store, table->shard, table->replica,
                                                      table->generation, table->written_index, &table->sum);
    return status;
}

enum status table_load_all (struct table *table, struct store_error *error)
{
    maitre_assert (table->store != NULL);
    maitre_assert (tree_count (table->tree) == 0);
    enum status status = table_read_written (table, error);
    if (status != STATUS_OK)
        return status;
    struct store_cursor *cursor;
    status = store_cursor_open (table->store, table->shard, table->replica, table->generation, (struct bytes){0},
        (struct bytes){0}, false, &cursor);
    if (status != STATUS_OK)
        return store_fail (error, status, "out of memory");
    struct bytes key, value;
    while ((status = store_cursor_next (cursor, &key, &value, error)) == STATUS_OK) {
        if (table->budget != NULL && table->budget->used_bytes > table->budget->max_bytes) {
            table_holes_behind (table, key);
            break;
        }
        if (table_remember (table, key, value, true) == NULL) {
            status = store_fail (error, STATUS_RESOURCE_EXHAUSTED, "out of memory");
            break;
        }
    }
    store_cursor_close (&cursor);
    table->complete = status == STATUS_NOT_FOUND;
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

enum status table_write_back_begin (struct table *table, uint64_t applied_index, uint64_t applied_term)
{
    maitre_assert (table->store != NULL);
    if (table->writing)
        return STATUS_FAILED_PRECONDITION;
    maitre_assert (table->pending.entries == NULL);
    maitre_assert (applied_index >= table->written_index);
    table->batch = store_batch_new (table->shard, table->replica, table->generation, applied_index, applied_term);
    if (table->batch == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    if (table->has_sum)
        store_batch_set_sum (table->batch, table->sum);
    uint8_t ends[TABLE_ENDS_BYTES_MAX];
    size_t ends_len;
    if (table_ends_write (table, ends, &ends_len))
        store_batch_set_ends (table->batch, bytes_of (ends, ends_len));
    table->pending = table->dirty;
    table->dirty = (struct table_list){0};
    table->dirty_bytes = 0;
    table->epoch++;
    table->writing = true;
    table->writing_index = applied_index;
    return STATUS_OK;
}

bool table_entry_save (struct table *table, const struct tree_entry *entry)
{
    uint64_t hash;
    if (!table_entry_check (table, entry, &hash))
        return false;
    enum status status = table_entry_there (entry)
                             ? store_batch_put (table->batch, tree_key (entry), tree_value (entry))
                             : store_batch_remove (table->batch, tree_key (entry));
    store_batch_note_hash (table->batch, hash);
    table->failed = table->failed || status != STATUS_OK; /* the batch lacks a change: it must never be written */
    return status == STATUS_OK;
}

static bool copy_entry (struct table *table, struct tree_entry *entry)
{
    maitre_assert (entry->mark[0] == TABLE_DIRTY);
    if (entry->epoch == table->epoch)
        return true; /* table_touch has saved it */
    maitre_assert (entry->epoch + 1 == table->epoch);
    if (!table_entry_save (table, entry))
        return false;
    bool there = table_entry_there (entry);
    entry->mark[0] = TABLE_COPIED;
    if (!there && (entry->mark[1] & TABLE_BURIED) == 0) {
        entry->mark[1] |= TABLE_BURIED;
        table_list_add (table, &table->graves, entry);
    }
    return true;
}

bool table_write_back_step (struct table *table, size_t max, struct store_batch **batch)
{
    maitre_assert (table->writing);
    maitre_assert (table->batch != NULL);
    table_reap (table, max);
    struct table_list *pending = &table->pending;
    for (; max > 0 && table_list_first (pending) != NULL; max--) {
        if (pending->head + PREFETCH_AHEAD < pending->end) /* in the order of change, each entry is a cache miss */
            __builtin_prefetch (pending->entries[pending->head + PREFETCH_AHEAD]);
        if (!copy_entry (table, table_list_first (pending)))
            return false;
        table_list_pop (pending);
    }
    if (table_list_first (pending) != NULL || table->failed)
        return false;
    *batch = table->batch;
    table->batch = NULL;
    return true;
}

void table_write_back_done (struct table *table)
{
    maitre_assert (table->writing);
    maitre_assert (table->batch == NULL);
    table->writing = false;
    table->written_index = table->writing_index;
    table->durable = table->epoch - 1;
}

bool table_write_back_running (const struct table *table)
{
    return table->writing;
}
