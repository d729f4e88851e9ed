#include "node/shard/past_state.h"

#include <stdlib.h>

#include "node/shard/output.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/meter.h"

#define BATCH_KEYS_MAX 64
#define BATCH_BYTES_ENOUGH ((size_t) 64 * 1024)
#define KEY_WORK 20
#define VERSION_WORK 400

struct bound {
    size_t len;
    uint8_t data[STATE_KEY_BYTES_MAX + 1];
};

/* A scan copies a batch of rows, visits the copies, and goes on after the last key. */
struct past_scan {
    struct past_scan *outer;
    struct past_state *view;
    struct bound from, to; /* of what is not copied yet */
    bool reverse;
    const struct row_version *changed; /* of the next row that is in the history; valid while a batch is copied */
    size_t keys_left, count;
    struct {
        size_t key_len, value_len;
    } rows[BATCH_KEYS_MAX];
    uint8_t *data; /* the rows' keys and values */
    size_t data_len, data_size;
};

static bool past_get (void *context, struct bytes key, struct bytes *value)
{
    struct past_state *self = context;
    const struct row_version *version = row_history_at (self->history, key, self->index);
    if (version != NULL ? !version->existed : !state_get (self->present, key, value))
        return false;
    struct bytes found = version != NULL ? version->value : *value;
    uint8_t *copy = malloc (found.len + 1);
    maitre_assert (copy != NULL);
    if (found.len > 0)
        memcpy (copy, found.data, found.len);
    free (self->value);
    self->value = copy;
    *value = bytes_of (copy, found.len);
    return true;
}

static void set_bound (struct bound *bound, struct bytes key)
{
    bound->len = key.len < sizeof bound->data ? key.len : sizeof bound->data; /* no key tells the difference */
    if (key.len > 0)
        memcpy (bound->data, key.data, bound->len);
}

static struct bytes key_of_bound (const struct bound *bound)
{
    return bytes_of (bound->data, bound->len);
}

static void find_changed (struct past_scan *scan)
{
    scan->changed =
        row_history_first (scan->view->history, key_of_bound (&scan->from), key_of_bound (&scan->to), scan->reverse);
}

/* Moves past the key, and copies the row unless `value` is NULL. */
static void copy_row (struct past_scan *scan, struct bytes key, const struct bytes *value)
{
    meter_add (KEY_WORK);
    set_bound (scan->reverse ? &scan->to : &scan->from, key);
    if (!scan->reverse)
        scan->from.data[scan->from.len++] = 0;
    scan->keys_left--;
    if (value == NULL)
        return;
    output_reserve (&scan->data, &scan->data_size, scan->data_len + key.len + value->len, 1);
    memcpy (scan->data + scan->data_len, key.data, key.len);
    if (value->len > 0)
        memcpy (scan->data + scan->data_len + key.len, value->data, value->len);
    scan->data_len += key.len + value->len;
    scan->rows[scan->count].key_len = key.len;
    scan->rows[scan->count++].value_len = value->len;
    if (scan->data_len >= BATCH_BYTES_ENOUGH)
        scan->keys_left = 0;
}

/* `present` is NULL if the row does not exist now. */
static void copy_changed (struct past_scan *scan, const struct bytes *present)
{
    const struct row_version *version = row_history_at (scan->view->history, scan->changed->key, scan->view->index);
    meter_add (VERSION_WORK);
    copy_row (scan, scan->changed->key, version == NULL ? present : version->existed ? &version->value : NULL);
    find_changed (scan);
}

static bool visit_present (void *argument, struct bytes key, struct bytes value)
{
    struct past_scan *scan = argument;
    while (scan->changed != NULL) {
        int order = bytes_compare (scan->changed->key, key);
        if (scan->reverse ? order < 0 : order > 0)
            break;
        copy_changed (scan, order == 0 ? &value : NULL);
        if (order == 0 || scan->keys_left == 0)
            return scan->keys_left > 0;
    }
    copy_row (scan, key, &value);
    return scan->keys_left > 0;
}

/* False when the batch ends the range. */
static bool copy_batch (struct past_scan *scan, size_t keys)
{
    const struct bound from = scan->from, to = scan->to;
    scan->keys_left = keys;
    scan->count = scan->data_len = 0;
    find_changed (scan);
    state_scan (scan->view->present, key_of_bound (&from), key_of_bound (&to), scan->reverse, visit_present, scan);
    while (scan->keys_left > 0 && scan->changed != NULL)
        copy_changed (scan, NULL);
    return scan->keys_left == 0;
}

static bool visit_batch (const struct past_scan *scan, state_visit *visit, void *argument)
{
    const uint8_t *data = scan->data;
    for (size_t i = 0; i < scan->count; i++) {
        struct bytes key = bytes_of (data, scan->rows[i].key_len);
        if (!visit (argument, key, bytes_of (data + key.len, scan->rows[i].value_len)))
            return false;
        data += key.len + scan->rows[i].value_len;
    }
    return true;
}

static void end_scan (struct past_state *self)
{
    struct past_scan *scan = self->scans;
    self->scans = scan->outer;
    free (scan->data);
    free (scan);
}

static void past_scan (
    void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    struct past_state *self = context;
    struct past_scan *scan = calloc (1, sizeof *scan);
    maitre_assert (scan != NULL);
    scan->outer = self->scans;
    scan->view = self;
    scan->reverse = reverse;
    self->scans = scan;
    set_bound (&scan->from, from);
    set_bound (&scan->to, to);
    /* Many scans want one row only. */
    for (size_t keys = 1;; keys *= keys < BATCH_KEYS_MAX ? 8 : 1) {
        bool more = copy_batch (scan, keys);
        if (!visit_batch (scan, visit, argument) || !more)
            break;
        meter_charge (KEY_WORK); /* a batch of newer rows has nothing to visit */
    }
    end_scan (self);
}

static bool past_failed (void *context)
{
    const struct past_state *self = context;
    return state_failed (self->present);
}

void past_state_init (struct past_state *self, struct state *present, struct row_history *history, uint64_t index)
{
    static const struct state_ops ops = {.get = past_get, .scan = past_scan, .failed = past_failed};
    *self = (struct past_state){
        .state = {.ops = &ops, .context = self}, .present = present, .history = history, .index = index};
}

void past_state_close (struct past_state *self)
{
    while (self->scans != NULL)
        end_scan (self);
    free (self->value);
    self->value = NULL;
}
