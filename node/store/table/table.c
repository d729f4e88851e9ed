#include "node/store/table/table.h"

#include <stdlib.h>
#include <string.h>

#include "node/store/state/store_state.h"
#include "node/store/table/table_internal.h"
#include "schemas/runtime/assert.h"

#define LIST_SIZE_FIRST 64

void table_list_add (struct table *table, struct table_list *list, struct tree_entry *entry)
{
    if (list->end == list->size && list->head > list->size / 2) {
        list->end -= list->head;
        memmove (list->entries, list->entries + list->head, list->end * sizeof (struct tree_entry *));
        list->head = 0;
    }
    if (list->end == list->size) {
        size_t size = list->size == 0 ? LIST_SIZE_FIRST : 2 * list->size;
        struct tree_entry **entries = realloc (list->entries, size * sizeof (struct tree_entry *));
        if (entries == NULL) {
            table->failed = true;
            return;
        }
        list->entries = entries;
        list->size = size;
    }
    list->entries[list->end++] = entry;
}

void table_list_pop (struct table_list *list)
{
    maitre_assert (list->head < list->end);
    if (++list->head < list->end)
        return;
    free (list->entries);
    *list = (struct table_list){0};
}

void table_count_bytes (struct table *table)
{
    size_t bytes = tree_bytes (table->tree);
    if (table->budget != NULL)
        table->budget->used_bytes += bytes - table->counted_bytes; /* wraps and comes back when it shrank */
    table->counted_bytes = bytes;
}

bool table_entry_clean (const struct table *table, const struct tree_entry *entry)
{
    if (entry->mark[0] == TABLE_COPIED)
        return entry->epoch <= table->durable;
    return entry->mark[0] == TABLE_CLEAN;
}

void table_forget (struct table *table, struct tree_entry *entry)
{
    bool gone = tree_remove (table->tree, tree_key (entry));
    maitre_assert (gone);
    table->changes++;
}

void table_fail (struct table *table, enum status status)
{
    table->failed = true;
    table->damaged = table->damaged || status == STATUS_DATA_LOSS;
}

void table_reap (struct table *table, size_t max)
{
    for (struct tree_entry *entry; max > 0 && (entry = table_list_first (&table->graves)) != NULL; max--) {
        bool grave = entry->mark[0] == TABLE_COPIED && !table_entry_there (entry);
        if (grave && entry->epoch > table->durable)
            break;
        table_list_pop (&table->graves);
        entry->mark[1] = (uint8_t) (entry->mark[1] & ~TABLE_BURIED);
        if (grave)
            table_forget (table, entry);
    }
    table_count_bytes (table);
}

void table_touch (struct table *table, struct tree_entry *entry)
{
    if (entry->mark[0] == TABLE_DIRTY && entry->epoch == table->epoch)
        return;
    if (entry->mark[0] == TABLE_DIRTY) {
        maitre_assert (table->batch != NULL);
        (void) table_entry_save (table, entry);
    }
    entry->mark[0] = TABLE_DIRTY;
    entry->epoch = table->epoch;
    if (table->store != NULL)
        table_list_add (table, &table->dirty, entry);
}

struct tree_entry *table_remember (struct table *table, struct bytes key, struct bytes value, bool there)
{
    bool made;
    struct tree_entry *entry = tree_insert (table->tree, key, value.len, &made);
    if (entry == NULL || !tree_set_value (table->tree, entry, value)) {
        table->failed = true;
        return NULL;
    }
    maitre_assert (made);
    table->bulk_in_tree = table->bulk_in_tree || table_is_bulk (key);
    entry->mark[0] = TABLE_CLEAN;
    entry->mark[1] = there ? TABLE_WARM : TABLE_WARM | TABLE_TOMBSTONE;
    (void) table_entry_seal (entry);
    table->changes++;
    table_count_bytes (table);
    return entry;
}

struct tree_entry *table_ask (struct table *table, struct bytes key)
{
    uint8_t *value;
    size_t value_len;
    meter_add (TABLE_STORE_SEEK_WORK);
    enum status status =
        store_state_get (table->store, table->shard, table->replica, table->generation, key, &value, &value_len);
    if (status == STATUS_NOT_FOUND) /* a table that will soon be complete needs no such marks */
        return table->warming ? NULL : table_remember (table, key, (struct bytes){0}, false);
    if (status != STATUS_OK) {
        table_fail (table, status);
        return NULL;
    }
    struct tree_entry *entry = table_remember (table, key, bytes_of (value, value_len), true);
    free (value);
    return entry;
}

/* Reads a bulk row from the store without adding it to the tree. */
static bool get_bulk (struct table *table, struct bytes key, struct bytes *value)
{
    uint8_t *read = NULL;
    size_t len = 0;
    meter_add (TABLE_STORE_SEEK_WORK);
    enum status status =
        store_state_get (table->store, table->shard, table->replica, table->generation, key, &read, &len);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND)
        table_fail (table, status);
    if (status != STATUS_OK)
        return false;
    free (table->bulk_value);
    table->bulk_value = read;
    *value = bytes_of (read, len);
    return true;
}

static bool get (void *context, struct bytes key, struct bytes *value)
{
    struct table *table = context;
    struct tree_cursor place;
    struct tree_entry *entry = tree_find_place (table->tree, key, &place);
    if (entry != NULL ? !table_entry_check (table, entry, NULL) : !table_place_check (table, place, key))
        return false;
    if (entry == NULL && !table->failed && table_may_lack (table, key)) {
        if (table_is_bulk (key))
            return get_bulk (table, key, value);
        entry = table_ask (table, key);
    }
    if (entry == NULL)
        return false;
    entry->mark[1] |= TABLE_WARM;
    if (!table_entry_there (entry))
        return false;
    *value = tree_value (entry);
    return true;
}

/* The sum needs the row that a change replaces, also if only the store has it. */
static void recall (struct table *table, struct bytes key)
{
    if (table->has_sum && !table->failed && table_may_lack (table, key) && tree_find (table->tree, key) == NULL)
        (void) table_ask (table, key);
}

/* Takes an entry that is about to change out of the sum. False if it is corrupt. */
static bool subtract (struct table *table, const struct tree_entry *entry)
{
    uint64_t hash;
    if (!table_entry_check (table, entry, &hash))
        return false;
    if (table_entry_there (entry))
        state_sum_subtract (&table->sum, hash);
    return true;
}

static void put (void *context, struct bytes key, struct bytes value)
{
    struct table *table = context;
    maitre_assert (key.len <= STATE_KEY_BYTES_MAX);
    maitre_assert (value.len <= STATE_VALUE_BYTES_MAX);
    recall (table, key);
    bool made;
    struct tree_entry *entry = tree_insert (table->tree, key, value.len, &made);
    if (entry == NULL) {
        table->failed = true;
        return;
    }
    if (!made && !subtract (table, entry))
        return;
    table->changes += made;
    table->bulk_in_tree = table->bulk_in_tree || table_is_bulk (key);
    table_touch (table, entry); /* saves the old version, if a write-back wants it, before it goes */
    if (!tree_set_value (table->tree, entry, value))
        table->failed = true;
    entry->mark[1] = (entry->mark[1] & TABLE_BURIED) | TABLE_WARM;
    state_sum_add (&table->sum, table_entry_seal (entry));
    table->dirty_bytes += key.len + value.len;
    table_count_bytes (table);
}

static void discard (void *context, struct bytes key)
{
    struct table *table = context;
    maitre_assert (key.len <= STATE_KEY_BYTES_MAX);
    recall (table, key);
    struct tree_entry *entry = tree_find (table->tree, key);
    if (entry == NULL ? table->has_sum || !table_may_lack (table, key) : !subtract (table, entry))
        return;
    if (entry == NULL)
        entry = table_remember (table, key, (struct bytes){0}, false); /* the store may have it */
    else if (!table_entry_there (entry))
        return; /* known not to be there, or on its way out */
    if (entry == NULL)
        return;
    if (table->store == NULL) { /* nobody has to be told: no tombstone */
        table_forget (table, entry);
        table_count_bytes (table);
        return;
    }
    table_touch (table, entry);
    bool kept = tree_set_value (table->tree, entry, (struct bytes){0});
    maitre_assert (kept);
    entry->mark[1] |= TABLE_WARM | TABLE_TOMBSTONE;
    (void) table_entry_seal (entry);
    table->dirty_bytes += key.len;
    table_count_bytes (table);
}

static bool failed (void *context)
{
    return ((const struct table *) context)->failed;
}

static const struct state_ops ops = {.get = get, .scan = table_scan, .put = put, .remove = discard, .failed = failed};

struct table *table_new (struct store *store, struct table_budget *budget, uint32_t shard, uint64_t replica,
    uint32_t generation, bool complete)
{
    maitre_assert (store != NULL || complete);
    struct table *table = calloc (1, sizeof *table);
    struct tree *tree = tree_new ();
    if (table == NULL || tree == NULL) {
        free (table);
        tree_destroy (&tree);
        return NULL;
    }
    *table = (struct table){.store = store,
        .budget = budget,
        .shard = shard,
        .generation = generation,
        .replica = replica,
        .tree = tree,
        .complete = complete,
        .has_sum = complete,
        .epoch = 1};
    table->state = (struct state){.ops = &ops, .context = table};
    table_count_bytes (table);
    return table;
}

void table_destroy (struct table **table_at)
{
    struct table *table = *table_at;
    if (table == NULL)
        return;
    if (table->budget != NULL)
        table->budget->used_bytes -= table->counted_bytes;
    store_batch_destroy (&table->batch);
    tree_destroy (&table->tree);
    free (table->dirty.entries);
    free (table->pending.entries);
    free (table->graves.entries);
    free (table->holes);
    free (table->bulk_value);
    free (table);
    *table_at = NULL;
}

struct state *table_state (struct table *table)
{
    return &table->state;
}

bool table_complete (const struct table *table)
{
    return table->complete;
}

bool table_sum (const struct table *table, struct state_sum *sum)
{
    *sum = table->sum;
    return table->has_sum;
}

void table_set_sum (struct table *table, struct state_sum sum)
{
    table->sum = sum;
    table->has_sum = true;
}

bool table_memory_corrupt (const struct table *table)
{
    return table->memory_corrupt;
}

bool table_failed (const struct table *table)
{
    return table->failed;
}

bool table_damaged (const struct table *table)
{
    return table->damaged;
}

size_t table_entries (const struct table *table)
{
    return tree_count (table->tree);
}

size_t table_bytes (const struct table *table)
{
    return tree_bytes (table->tree);
}

size_t table_dirty_bytes (const struct table *table)
{
    return table->dirty_bytes;
}

uint64_t table_written_index (const struct table *table)
{
    return table->written_index;
}

/* How many entries each list must have. */
struct listed {
    size_t dirty, pending, graves;
};

static void check_entry (const struct table *table, const struct tree_entry *entry, struct listed *listed)
{
    bool buried = (entry->mark[1] & TABLE_BURIED) != 0;
    maitre_assert (entry->mark[0] <= TABLE_COPIED);
    maitre_assert (table_entry_there (entry) || entry->value_len == 0);
    listed->graves += buried;
    if (entry->mark[0] == TABLE_DIRTY) {
        maitre_assert (entry->epoch == table->epoch || (table->writing && entry->epoch + 1 == table->epoch));
        listed->dirty += entry->epoch == table->epoch && table->store != NULL;
        listed->pending += entry->epoch != table->epoch;
    } else if (entry->mark[0] == TABLE_COPIED) {
        maitre_assert (entry->epoch < table->epoch);
        maitre_assert (buried || table_entry_there (entry));
    }
}

static void check_lists (const struct table *table, struct listed listed)
{
    maitre_assert (table->dirty.end - table->dirty.head == listed.dirty);
    for (size_t i = table->dirty.head; i < table->dirty.end; i++)
        maitre_assert (
            table->dirty.entries[i]->mark[0] == TABLE_DIRTY && table->dirty.entries[i]->epoch == table->epoch);
    for (size_t i = table->pending.head; i < table->pending.end; i++) {
        maitre_assert (table->pending.entries[i]->mark[0] == TABLE_DIRTY);
        listed.pending -= table->pending.entries[i]->epoch != table->epoch;
    }
    maitre_assert (listed.pending == 0);
    maitre_assert (table->graves.end - table->graves.head == listed.graves);
    for (size_t i = table->graves.head; i < table->graves.end; i++)
        maitre_assert ((table->graves.entries[i]->mark[1] & TABLE_BURIED) != 0);
}

void table_check (struct table *table)
{
    tree_check (table->tree);
    maitre_assert (table->counted_bytes == tree_bytes (table->tree));
    struct listed listed = {0};
    struct state_sum sum = {0};
    struct tree_cursor cursor;
    tree_seek (table->tree, (struct bytes){0}, &cursor);
    for (struct tree_entry *entry = tree_next (&cursor); entry != NULL; entry = tree_next (&cursor)) {
        check_entry (table, entry, &listed);
        if (table_entry_there (entry))
            state_sum_add (&sum, state_row_hash (tree_key (entry), tree_value (entry)));
    }
    if (table->complete && table->has_sum && !table->failed)
        maitre_assert (sum.rows == table->sum.rows && sum.hash == table->sum.hash);
    if (!table->failed) /* then a list may lack an entry */
        check_lists (table, listed);
}
