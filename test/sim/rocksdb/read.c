/* Point reads, snapshots and iterators. */
#include <stdlib.h>

#include "test/sim/rocksdb/model.h"

struct rocksdb_snapshot_t {
    struct view view;
};

struct rocksdb_iterator_t {
    rocksdb_t *db;
    rocksdb_readoptions_t options;
    struct view view;
    struct row row;
    bool valid, failed;
};

static bool is_visible (const struct view *view, const rocksdb_readoptions_t *options, const struct row *row)
{
    return row != NULL && !row->bad && row->type == ROW_PUT && (options->ignores_ranges || !view_deletes (view, row));
}

SIMULATED (char *, rocksdb_get, rocksdb_t *db, const rocksdb_readoptions_t *options, const char *key, size_t key_len,
    size_t *len, char **error)
{
    const struct view *view = options->snapshot != NULL ? options->snapshot : &db->view;
    const struct row *row = view_find (view, bytes_of (key, key_len));
    bool found = is_visible (view, options, row);
    if (row != NULL && row->bad)
        model_error (error, MODEL_BAD_BLOCK);
    *len = found ? row->value.len : 0;
    return found ? sim_copy (row->value.data, row->value.len) : NULL;
}

SIMULATED (const rocksdb_snapshot_t *, rocksdb_create_snapshot, rocksdb_t *db)
{
    return sim_copy (&(rocksdb_snapshot_t){view_copy (&db->view)}, sizeof (rocksdb_snapshot_t));
}

SIMULATED (void, rocksdb_release_snapshot, rocksdb_t *db UNUSED, const rocksdb_snapshot_t *snapshot)
{
    view_close ((struct view *) &snapshot->view);
    free ((void *) snapshot);
}

SIMULATED (void, rocksdb_readoptions_set_snapshot, rocksdb_readoptions_t *options, const rocksdb_snapshot_t *snapshot)
{
    options->snapshot = snapshot != NULL ? &snapshot->view : NULL;
}

SIMULATED (rocksdb_iterator_t *, rocksdb_create_iterator, rocksdb_t *db, const rocksdb_readoptions_t *options)
{
    rocksdb_iterator_t iterator = {db, *options, view_copy (options->snapshot != NULL ? options->snapshot : &db->view)};
    db->iterators++;
    return sim_copy (&iterator, sizeof iterator);
}

SIMULATED (void, rocksdb_iter_destroy, rocksdb_iterator_t *self)
{
    self->db->iterators--;
    view_close (&self->view);
    free (self);
}

static bool is_within (const rocksdb_readoptions_t *options, struct bytes key)
{
    return bytes_compare (options->lower, key) <= 0 &&
           (options->upper.data == NULL || bytes_compare (key, options->upper) < 0);
}

static void move (rocksdb_iterator_t *self, struct bytes key, bool backwards, bool inclusive)
{
    self->valid = self->failed = false;
    while (!self->valid && !self->failed && view_step (&self->view, &key, backwards, inclusive) &&
           is_within (&self->options, key)) {
        const struct row *row = view_find (&self->view, key);
        self->failed = row != NULL && row->bad;
        self->valid = is_visible (&self->view, &self->options, row);
        if (self->valid)
            self->row = *row;
        inclusive = false;
    }
}

SIMULATED (void, rocksdb_iter_seek_to_first, rocksdb_iterator_t *self)
{
    move (self, self->options.lower, false, true);
}

SIMULATED (void, rocksdb_iter_seek_to_last, rocksdb_iterator_t *self)
{
    move (self, self->options.upper, true, false);
}

SIMULATED (void, rocksdb_iter_seek, rocksdb_iterator_t *self, const char *key, size_t len)
{
    bool is_below = bytes_compare (bytes_of (key, len), self->options.lower) < 0;
    move (self, is_below ? self->options.lower : bytes_of (key, len), false, true);
}

static const struct row *current (const rocksdb_iterator_t *self)
{
    if (!self->valid)
        sim_fail ("%s uses an iterator that is not valid", os.process->name);
    return &self->row;
}

SIMULATED (void, rocksdb_iter_next, rocksdb_iterator_t *self)
{
    move (self, current (self)->key, false, false);
}

SIMULATED (void, rocksdb_iter_prev, rocksdb_iterator_t *self)
{
    move (self, current (self)->key, true, false);
}

SIMULATED (unsigned char, rocksdb_iter_valid, const rocksdb_iterator_t *self)
{
    return self->valid;
}

SIMULATED (const char *, rocksdb_iter_key, const rocksdb_iterator_t *self, size_t *len)
{
    *len = current (self)->key.len;
    return (const char *) self->row.key.data;
}

SIMULATED (const char *, rocksdb_iter_value, const rocksdb_iterator_t *self, size_t *len)
{
    *len = current (self)->value.len;
    return (const char *) self->row.value.data;
}

SIMULATED (void, rocksdb_iter_get_error, const rocksdb_iterator_t *self, char **error)
{
    model_error (error, self->failed ? MODEL_BAD_BLOCK : NULL);
}
