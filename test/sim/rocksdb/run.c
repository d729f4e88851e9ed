/* Sorted runs, and the merged view of several. */
#include <stdlib.h>
#include <string.h>

#include "test/sim/rocksdb/model.h"

struct run *run_new (void)
{
    struct run *run = sim_zeroed (sizeof *run);
    run->references = 1;
    return run;
}

static void close_list (const struct run *run, struct row_list *list)
{
    for (size_t i = 0; run->inode == NULL && i < list->count; i++)
        free ((void *) list->items[i].key.data);
    free (list->items);
}

void run_release (struct run *run)
{
    if (--run->references > 0)
        return;
    close_list (run, &run->rows);
    close_list (run, &run->ranges);
    if (run->descriptor != NULL)
        os_descriptor_close (run->descriptor);
    free (run->index);
    free (run);
}

/* The number of rows whose key is lower, or with `inclusive` not higher. */
static size_t count_below (const struct row_list *rows, struct bytes key, bool inclusive)
{
    size_t low = 0, high = rows->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (bytes_compare (rows->items[middle].key, key) < (int) inclusive)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

void row_list_add (struct row_list *list, struct row row)
{
    sim_grow (&list->items, &list->size, list->count, sizeof row);
    list->items[list->count++] = row;
}

void run_insert (struct run *run, struct row row)
{
    struct row_list *list = row.type == ROW_DELETE_RANGE ? &run->ranges : &run->rows;
    uint8_t *copy = sim_zeroed (row.key.len + row.value.len + 1);
    row.key.data = memcpy (copy, row.key.data, row.key.len);
    if (row.value.len > 0)
        memcpy (copy + row.key.len, row.value.data, row.value.len);
    row.value.data = copy + row.key.len;
    size_t at = count_below (list, row.key, false);
    row_list_add (list, row);
    memmove (list->items + at + 1, list->items + at, (list->count - 1 - at) * sizeof row);
    list->items[at] = row;
    run->bytes += row.key.len + row.value.len;
}

struct view view_copy (const struct view *view)
{
    for (size_t i = 0; i < view->count; i++)
        view->runs[i]->references++;
    return (struct view){sim_copy (view->runs, view->count * sizeof *view->runs), view->count, view->sequence};
}

void view_close (struct view *view)
{
    for (size_t i = 0; i < view->count; i++)
        run_release (view->runs[i]);
    free (view->runs);
}

const struct row *view_find (const struct view *view, struct bytes key)
{
    for (size_t i = 0; i < view->count; i++) {
        const struct row_list *rows = &view->runs[i]->rows;
        sorted_file_verify (view->runs[i]);
        for (size_t at = count_below (rows, key, false); at < rows->count && bytes_equal (rows->items[at].key, key);
             at++)
            if (rows->items[at].sequence <= view->sequence)
                return &rows->items[at];
    }
    return NULL;
}

bool view_deletes (const struct view *view, const struct row *row)
{
    for (size_t i = 0; i < view->count; i++)
        for (size_t at = 0; at < view->runs[i]->ranges.count; at++) {
            const struct row *range = &view->runs[i]->ranges.items[at];
            if (range->sequence > row->sequence && range->sequence <= view->sequence &&
                bytes_compare (range->key, row->key) <= 0 && bytes_compare (row->key, range->value) < 0)
                return true;
        }
    return false;
}

bool view_step (const struct view *view, struct bytes *key, bool backwards, bool inclusive)
{
    const struct row *nearest = NULL;
    for (size_t i = 0; i < view->count; i++) {
        const struct row_list *rows = &view->runs[i]->rows;
        size_t below = key->data != NULL ? count_below (rows, *key, backwards == inclusive)
                       : backwards       ? rows->count
                                         : 0;
        if (below == (backwards ? 0 : rows->count))
            continue;
        const struct row *row = &rows->items[below - backwards];
        if (nearest == NULL || (bytes_compare (row->key, nearest->key) > 0) == backwards)
            nearest = row;
    }
    if (nearest != NULL)
        *key = nearest->key;
    return nearest != NULL;
}
