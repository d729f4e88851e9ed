/* A table that comes into memory while it is used: what a snapshot brought, or a start found, is served at once, however much it is.
 *
 * Each first byte of a key is a table of the services. Most of those are small, and housekeeping looks through them all the time; of
 * the large ones the last rows are wanted, for ids grow with time. So passes over all of them bring the last keys of each, every
 * pass more of them, until all is in the tree or the budget is used up. What is lacking meanwhile the holes tell.
 *
 * Right because of invariants 1 and 3: what the store does not have as it should be is in the tree, as a change or a mark. So a
 * key that the tree does not hold is as the store says at that moment, and each step asks anew.
 */
#include "node/store/folder/ends.h"
#include "node/store/folder/small_file.h"
#include "node/store/state/store_state.h"
#include "node/store/table/table_internal.h"
#include "schemas/runtime/assert.h"

#define QUOTA_FIRST 32
#define QUOTA_FACTOR 4
#define STEP_AT_START 4096

static void go_to (struct table *table, uint8_t first)
{
    table->warm_first = first;
    table->warm_len = 0;
    table->warm_left = table->warm_quota;
}

void table_warm_begin (struct table *table)
{
    maitre_assert (table->store != NULL && !table->complete);
    maitre_assert (tree_count (table->tree) == 0);
    table->warming = table_holes_all (table);
    table->warm_quota = QUOTA_FIRST;
    go_to (table, UINT8_MAX);
}

bool table_warm_again (struct table *table)
{
    if (!table->has_shed || table->holes == NULL)
        return false;
    table->has_shed = false;
    table->warming = true;
    table->warm_quota = QUOTA_FIRST;
    go_to (table, UINT8_MAX);
    return true;
}

static bool is_wanted (const struct table *table, unsigned first)
{
    return table->holes[first].there && !(first == STATE_BULK_TAG && table->bulk_in_store);
}

/* The next first byte of which keys are lacking, in this pass or the one behind it. False: there is none. */
static bool find_hole (struct table *table)
{
    if (table->warm_left == 0 && table->warm_first > 0)
        go_to (table, table->warm_first - 1);
    for (int passes = 0; passes < 2; passes++) {
        unsigned first = table->warm_left == 0 ? 0 : table->warm_first + 1u;
        while (first > 0 && !is_wanted (table, first - 1))
            first--;
        if (first > 0) {
            if (first - 1 != table->warm_first)
                go_to (table, (uint8_t) (first - 1));
            return true;
        }
        table->warm_quota *= QUOTA_FACTOR;
        go_to (table, UINT8_MAX);
    }
    return false;
}

/* The keys that are looked at end here: an empty key is the end of all. */
static struct bytes end_of (const struct table *table, uint8_t *next)
{
    const struct table_bound *behind = &table->holes[table->warm_first].behind;
    if (table->warm_len > 0)
        return bytes_of (table->warm, table->warm_len);
    if (behind->len > 0)
        return bytes_of (behind->key, behind->len);
    *next = (uint8_t) (table->warm_first + 1);
    return bytes_of (next, table->warm_first < UINT8_MAX);
}

/* The store's next key, going back, begins with a lower byte, or there is none (first -1): nothing between is lacking. False: where it
 * lies something was brought already, so that one begins there anew. */
static bool pass_over (struct table *table, int first)
{
    for (int i = table->warm_first; i > first; i--)
        table->holes[i].there = false;
    if (first < 0 || !table->holes[first].there || table->holes[first].behind.len > 0)
        return false;
    go_to (table, (uint8_t) first);
    return true;
}

static bool budget_left (const struct table *table)
{
    return table->budget == NULL || table->budget->used_bytes <= table->budget->max_bytes;
}

/* Up to max keys, going back. */
static enum status bring (struct table *table, struct store_cursor *cursor, size_t max)
{
    struct bytes key, value;
    enum status status = STATUS_OK;
    for (; max > 0 && table->warm_left > 0; max--) {
        status = store_cursor_next (cursor, &key, &value, NULL);
        if (status != STATUS_OK)
            break;
        int first = key.len > 0 ? key.data[0] : -1;
        if (first < table->warm_first && !pass_over (table, first))
            break;
        if (table_is_bulk (key)) {
            table->bulk_in_store = true;
            break;
        }
        table->warming = budget_left (table);
        if (!table->warming ||
            (tree_find (table->tree, key) == NULL && table_remember (table, key, value, true) == NULL))
            break;
        memcpy (table->warm, key.data, key.len);
        table->warm_len = key.len;
        table->warm_left--;
        table_hole_ends (&table->holes[first], key);
    }
    if (status == STATUS_NOT_FOUND)
        pass_over (table, -1);
    return status;
}

bool table_warm_step (struct table *table, size_t max)
{
    struct store_cursor *cursor;
    uint8_t next;
    if (!table->warming || table->failed)
        return true;
    if (!find_hole (table)) {
        /* No hole has the empty key. */
        if (tree_find (table->tree, (struct bytes){0}) == NULL)
            table_ask (table, (struct bytes){0});
        table->complete = !table->failed && !table->bulk_in_store;
        table->warming = false;
        return true;
    }
    enum status status = store_cursor_open (table->store, table->shard, table->replica, table->generation,
        (struct bytes){0}, end_of (table, &next), true, &cursor);
    if (status != STATUS_OK) {
        table->failed = true;
        return true;
    }
    status = bring (table, cursor, max);
    store_cursor_close (&cursor);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND)
        table_fail (table, status);
    return !table->warming || table->failed;
}

/* As the last write-back left them. */
static bool take_ends (struct table *table)
{
    uint8_t ends[TABLE_ENDS_BYTES_MAX];
    size_t len;
    struct ends_of of = {.shard = table->shard,
        .replica = table->replica,
        .generation = table->generation,
        .index = table->written_index};
    return table->warming && ends_get (table->store, &of, ends, sizeof ends, &len) &&
           table_ends_read (table, bytes_of (ends, len));
}

static bool room_below (const struct table *table, size_t until)
{
    return table->budget != NULL && table->budget->used_bytes < until;
}

enum status table_warm_at_start (struct table *table, size_t until, bool *over, struct store_error *error)
{
    enum status status = table_read_written (table, error);
    if (status != STATUS_OK)
        return status;
    table_warm_begin (table);
    bool ends_known = take_ends (table); /* else the first pass finds them */
    *over = false;
    while (!*over && ((!ends_known && table->warm_quota == QUOTA_FIRST) || room_below (table, until)))
        *over = table_warm_step (table, STEP_AT_START);
    if (!table->failed)
        return STATUS_OK;
    return store_fail (error, table->damaged ? STATUS_DATA_LOSS : STATUS_RESOURCE_EXHAUSTED,
        table->damaged ? "the state cannot be read" : "out of memory");
}
