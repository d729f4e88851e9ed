/* What an incomplete table knows to be complete all the same: for each first byte of a key (a table of the services), the one
 * range in which the store may have rows that the tree lacks. Outside of it nobody asks the store: not for the keys of new rows,
 * which come behind all that was evicted, and not for the small tables that housekeeping looks through every few milliseconds.
 */
#include <stdlib.h>

#include "node/store/table/table_internal.h"
#include "schemas/runtime/assert.h"

/* A bound: the first bytes of a key. Cut off, a key becomes a lower one, so it is a lower bound as it is. */
static void set_bound (struct table_bound *bound, struct bytes key)
{
    bound->len = (uint8_t) (key.len < sizeof bound->key ? key.len : sizeof bound->key);
    memcpy (bound->key, key.data, bound->len);
}

/* Above every key that begins so; the whole first byte's where there is nothing above. */
static void set_bound_behind (struct table_bound *bound, struct bytes key)
{
    set_bound (bound, key);
    if (key.len < sizeof bound->key) {
        bound->key[bound->len++] = 0; /* the next key of all */
        return;
    }
    while (bound->len > 1 && bound->key[bound->len - 1] == UINT8_MAX)
        bound->len--;
    if (bound->len == 1)
        bound->len = 0;
    else
        bound->key[bound->len - 1]++;
}

static struct bytes bound_of (const struct table_bound *bound)
{
    return bytes_of (bound->key, bound->len);
}

static bool behind_hole (const struct table_hole *hole, struct bytes key)
{
    return hole->behind.len > 0 && bytes_compare (key, bound_of (&hole->behind)) >= 0;
}

static void set_all (struct table_hole *hole, uint8_t first)
{
    *hole = (struct table_hole){.there = true, .first = {.len = 1, .key = {first}}};
}

bool table_holes_all (struct table *table)
{
    if (table->holes == NULL)
        table->holes = calloc (TABLE_HOLES, sizeof *table->holes);
    for (unsigned i = 0; table->holes != NULL && i < TABLE_HOLES; i++)
        set_all (&table->holes[i], (uint8_t) i);
    return table->holes != NULL;
}

void table_holes_behind (struct table *table, struct bytes key)
{
    if (!table_holes_all (table) || key.len == 0)
        return;
    for (unsigned i = 0; i < key.data[0]; i++)
        table->holes[i].there = false;
    set_bound (&table->holes[key.data[0]].first, key);
}

static void widen (struct table_hole *hole, struct bytes key)
{
    if (!hole->there || bytes_compare (key, bound_of (&hole->first)) < 0)
        set_bound (&hole->first, key);
    if (!hole->there || behind_hole (hole, key))
        set_bound_behind (&hole->behind, key);
    hole->there = true;
}

void table_hole_add (struct table *table, struct bytes key)
{
    if (table->complete) {
        free (table->holes);
        table->holes = calloc (TABLE_HOLES, sizeof *table->holes);
    }
    if (table->holes != NULL && key.len > 0) /* the empty key is always asked for */
        widen (&table->holes[key.data[0]], key);
}

bool table_may_lack (const struct table *table, struct bytes key)
{
    if (table->complete)
        return false;
    if (table->holes == NULL || key.len == 0)
        return true;
    const struct table_hole *hole = &table->holes[key.data[0]];
    return hole->there && bytes_compare (key, bound_of (&hole->first)) >= 0 && !behind_hole (hole, key);
}

struct table_hole *table_hole_of (const struct table *table, struct bytes from, struct bytes to)
{
    if (table->holes == NULL || from.len == 0 || to.len == 0)
        return NULL;
    bool one = to.data[0] == from.data[0] || (to.len == 1 && to.data[0] == from.data[0] + 1);
    return one ? &table->holes[from.data[0]] : NULL;
}

void table_hole_filled (struct table_hole *hole, struct bytes from, struct bytes to)
{
    if (!hole->there || bytes_compare (from, bound_of (&hole->first)) > 0 || bytes_compare (to, from) <= 0)
        return; /* in its middle: it stays one range */
    if (behind_hole (hole, to) || to.data[0] != hole->first.key[0])
        hole->there = false;
    else if (bytes_compare (to, bound_of (&hole->first)) > 0)
        set_bound (&hole->first, to);
}

void table_hole_ends (struct table_hole *hole, struct bytes key)
{
    if (key.len <= sizeof hole->behind.key)
        set_bound (&hole->behind, key);
    else
        set_bound_behind (&hole->behind, key);
    if (behind_hole (hole, bound_of (&hole->first))) /* a scan has filled it from its beginning up to here */
        hole->there = false;
}

/* ---- the holes of a table that has nothing in memory: for each first byte that there is, falling, that byte, the length of the
 * bound behind its keys (0: there is none), and the bound */

static struct tree_entry *last_before (const struct table *table, uint8_t first)
{
    struct tree_cursor cursor;
    tree_seek (table->tree, bytes_of (&first, 1), &cursor);
    return tree_prev (&cursor);
}

bool table_ends_write (const struct table *table, uint8_t out[TABLE_ENDS_BYTES_MAX], size_t *len)
{
    if (!table->complete && table->holes == NULL)
        return false;
    struct tree_cursor cursor;
    tree_seek_end (table->tree, &cursor);
    struct tree_entry *last = tree_prev (&cursor);
    *len = 0;
    for (int first = UINT8_MAX; first >= 0; first--) {
        struct table_hole hole = table->complete ? (struct table_hole){0} : table->holes[first];
        if (last != NULL && last->key_len > 0 && last->key[0] == first) {
            widen (&hole, tree_key (last));
            last = last_before (table, (uint8_t) first);
        }
        if (!hole.there)
            continue;
        out[(*len)++] = (uint8_t) first;
        out[(*len)++] = hole.behind.len;
        memcpy (out + *len, hole.behind.key, hole.behind.len);
        *len += hole.behind.len;
    }
    return true;
}

bool table_ends_read (struct table *table, struct bytes ends)
{
    memset (table->holes, 0, TABLE_HOLES * sizeof *table->holes);
    size_t at = 0;
    while (ends.len - at >= 2 && ends.data[at + 1] <= TABLE_BOUND_BYTES && ends.data[at + 1] <= ends.len - at - 2) {
        struct table_hole *hole = &table->holes[ends.data[at]];
        set_all (hole, ends.data[at]);
        set_bound (&hole->behind, bytes_of (ends.data + at + 2, ends.data[at + 1]));
        at += 2u + hole->behind.len;
    }
    if (at < ends.len)
        table_holes_all (table);
    return at == ends.len;
}
