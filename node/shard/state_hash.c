#include "node/shard/state_hash.h"

#include <string.h>

#include "node/services/state_sum.h"
#include "schemas/runtime/assert.h"

struct slice {
    struct state_hash *self;
    size_t rows_left, bytes_left;
    bool more;
};

static uint64_t hash_present_row (struct state *state, struct bytes key)
{
    struct bytes value;
    return state_get (state, key, &value) ? state_row_hash (key, value) : 0;
}

/* A change is announced before it is made, so its new value is read at the next opportunity. */
static void subtract_changed (struct state_hash *self, struct state *state)
{
    if (self->changed_len > 0)
        self->sum -= hash_present_row (state, bytes_of (self->changed, self->changed_len));
    self->changed_len = 0;
}

void state_hash_begin (struct state_hash *self)
{
    self->sum = 0;
    self->next_len = self->changed_len = 0;
}

void state_hash_row_changes (struct state_hash *self, struct state *state, struct bytes key)
{
    maitre_assert (key.len >= 1 && key.len <= STATE_KEY_BYTES_MAX);
    subtract_changed (self, state);
    if (bytes_compare (key, bytes_of (self->next, self->next_len)) < 0)
        return;
    self->sum += hash_present_row (state, key);
    memcpy (self->changed, key.data, key.len);
    self->changed_len = key.len;
}

static bool visit_row (void *argument, struct bytes key, struct bytes value)
{
    struct slice *slice = argument;
    struct state_hash *self = slice->self;
    if (slice->rows_left == 0 || slice->bytes_left == 0) {
        maitre_assert (key.len <= STATE_KEY_BYTES_MAX);
        memcpy (self->next, key.data, key.len);
        self->next_len = key.len;
        slice->more = true;
        return false;
    }
    size_t bytes = key.len + value.len;
    self->sum += state_row_hash (key, value);
    slice->rows_left--;
    slice->bytes_left -= bytes < slice->bytes_left ? bytes : slice->bytes_left;
    return true;
}

bool state_hash_step (struct state_hash *self, struct state *state, size_t rows, size_t bytes)
{
    maitre_assert (rows > 0 && bytes > 0);
    subtract_changed (self, state);
    uint8_t from[STATE_KEY_BYTES_MAX]; /* the visitor overwrites self->next */
    memcpy (from, self->next, self->next_len);
    struct slice slice = {.self = self, .rows_left = rows, .bytes_left = bytes};
    state_scan (state, bytes_of (from, self->next_len), bytes_of (NULL, 0), false, visit_row, &slice);
    return !slice.more;
}
