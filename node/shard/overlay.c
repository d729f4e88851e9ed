#include "node/shard/overlay.h"

#include <stdlib.h>

#include "node/shard/output.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/meter.h"

#define SEEK_WORK 200
#define VISIT_WORK 40
#define WRITE_WORK 400
#define BYTES_PER_WORK 4

struct overlay_row {
    uint64_t index;
    uint32_t key_len, value_len;
    bool removed;
    uint8_t data[]; /* the key, then the value */
};

static struct bytes row_key (const struct overlay_row *row)
{
    return bytes_of (row->data, row->key_len);
}

static struct bytes row_value (const struct overlay_row *row)
{
    return bytes_of (row->data + row->key_len, row->value_len);
}

/* The position of the first row whose key is not below `key`. */
static size_t lower_bound (const struct overlay *self, struct bytes key)
{
    size_t low = 0, high = self->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (bytes_compare (row_key (self->rows[middle]), key) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool is_at (const struct overlay *self, size_t at, struct bytes key)
{
    return at < self->count && bytes_equal (row_key (self->rows[at]), key);
}

static void insert (struct overlay *self, struct overlay_row *row)
{
    /* The rows of an entry, and those of another overlay, come in order. */
    bool is_last = self->count == 0 || bytes_compare (row_key (self->rows[self->count - 1]), row_key (row)) < 0;
    size_t at = is_last ? self->count : lower_bound (self, row_key (row));
    if (is_at (self, at, row_key (row))) {
        free (self->rows[at]);
    } else {
        output_reserve (&self->rows, &self->size, self->count + 1, sizeof (struct overlay_row *));
        memmove (self->rows + at + 1, self->rows + at, (self->count - at) * sizeof (struct overlay_row *));
        self->count++;
    }
    self->rows[at] = row;
    self->tables[row->data[0]] = true;
}

static void forget_rows (struct overlay *self)
{
    self->count = 0;
    memset (self->tables, 0, sizeof self->tables);
}

static void charge (const struct overlay *self, uint64_t work)
{
    if (self->metered)
        meter_charge (work);
}

static void probe (const struct overlay *self)
{
    charge (self, SEEK_WORK);
    if (self->probe != NULL)
        self->probe (self->probe_context);
}

/* ---- the operations of a state */

static void write_row (struct overlay *self, struct bytes key, struct bytes value, bool removed)
{
    probe (self);
    charge (self, WRITE_WORK + value.len / BYTES_PER_WORK);
    maitre_assert (key.len >= 1 && key.len <= STATE_KEY_BYTES_MAX);
    maitre_assert (value.len <= STATE_VALUE_BYTES_MAX);
    struct guard *guard = guard_suspend ();
    struct overlay_row *row = malloc (sizeof *row + key.len + value.len);
    maitre_assert (row != NULL);
    row->index = 0;
    row->key_len = (uint32_t) key.len;
    row->value_len = (uint32_t) value.len;
    row->removed = removed;
    memcpy (row->data, key.data, key.len);
    if (value.len > 0)
        memcpy (row->data + key.len, value.data, value.len);
    insert (self, row);
    guard_resume (guard);
}

static void overlay_put (void *context, struct bytes key, struct bytes value)
{
    write_row (context, key, value, false);
}

static void overlay_remove (void *context, struct bytes key)
{
    write_row (context, key, bytes_of (NULL, 0), true);
}

static bool overlay_get (void *context, struct bytes key, struct bytes *value)
{
    struct overlay *self = context;
    probe (self);
    /* Most reads are of tables that no buffered write has touched. */
    size_t at = key.len > 0 && self->tables[key.data[0]] ? lower_bound (self, key) : self->count;
    if (is_at (self, at, key)) {
        if (!self->rows[at]->removed)
            *value = row_value (self->rows[at]);
        return !self->rows[at]->removed;
    }
    struct guard *guard = guard_suspend ();
    bool found = state_get (self->below, key, value);
    guard_resume (guard);
    charge (self, found ? value->len / BYTES_PER_WORK : 0);
    return found;
}

/* A scan merges the rows in [low, high) with what the state below visits. */
struct scan {
    const struct overlay *overlay;
    size_t low, high;
    bool reverse, more, guarded, failed;
    state_visit *visit;
    void *argument;
    struct bytes key, value;
    struct guard_failure failure;
};

static void call_visitor (void *argument)
{
    struct scan *scan = argument;
    charge (scan->overlay, VISIT_WORK + scan->value.len / BYTES_PER_WORK);
    scan->more = scan->visit (scan->argument, scan->key, scan->value);
}

static void emit (struct scan *scan, struct bytes key, struct bytes value)
{
    scan->key = key;
    scan->value = value;
    if (!scan->guarded) {
        call_visitor (scan);
    } else if (!guard_run (call_visitor, scan, &scan->failure)) {
        scan->failed = true;
        scan->more = false;
    }
}

static void emit_next_row (struct scan *scan)
{
    const struct overlay_row *row = scan->overlay->rows[scan->reverse ? --scan->high : scan->low++];
    if (!row->removed)
        emit (scan, row_key (row), row_value (row));
}

static bool visit_below (void *argument, struct bytes key, struct bytes value)
{
    struct scan *scan = argument;
    while (scan->more && scan->low < scan->high) {
        int order = bytes_compare (row_key (scan->overlay->rows[scan->reverse ? scan->high - 1 : scan->low]), key);
        if (scan->reverse ? order < 0 : order > 0)
            break;
        emit_next_row (scan);
        if (order == 0)
            return scan->more; /* the row hides this key */
    }
    if (scan->more)
        emit (scan, key, value);
    return scan->more;
}

static void overlay_scan (
    void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    struct overlay *self = context;
    probe (self);
    struct guard *guard = guard_suspend ();
    struct scan scan = {.overlay = self,
        .low = lower_bound (self, from),
        .high = to.len == 0 ? self->count : lower_bound (self, to),
        .reverse = reverse,
        .more = true,
        .guarded = guard != NULL,
        .visit = visit,
        .argument = argument};
    state_scan (self->below, from, to, reverse, visit_below, &scan);
    while (scan.more && scan.low < scan.high)
        emit_next_row (&scan);
    guard_resume (guard);
    if (scan.failed)
        guard_fail (scan.failure);
}

static bool overlay_failed (void *context)
{
    const struct overlay *self = context;
    return state_failed (self->below);
}

static const struct state_ops overlay_ops = {
    .get = overlay_get, .scan = overlay_scan, .put = overlay_put, .remove = overlay_remove, .failed = overlay_failed};

/* ---- the owner's operations */

void overlay_init (struct overlay *self, struct state *below)
{
    *self = (struct overlay){.state = {.ops = &overlay_ops, .context = self}, .below = below};
}

void overlay_close (struct overlay *self)
{
    overlay_drop (self, UINT64_MAX);
    free (self->rows);
}

void overlay_commit (struct overlay *self)
{
    for (size_t i = 0; i < self->count; i++) {
        struct overlay_row *row = self->rows[i];
        if (self->committed != NULL)
            self->committed (self->committed_context, row_key (row));
        if (row->removed)
            state_remove (self->below, row_key (row));
        else
            state_put (self->below, row_key (row), row_value (row));
        free (row);
    }
    forget_rows (self);
}

bool overlay_row_at (const struct overlay *self, size_t at, struct bytes *key, struct bytes *value)
{
    maitre_assert (at < self->count);
    *key = row_key (self->rows[at]);
    *value = row_value (self->rows[at]);
    return !self->rows[at]->removed;
}

void overlay_merge (struct overlay *self, struct overlay *into, uint64_t index)
{
    for (size_t i = 0; i < self->count; i++) {
        self->rows[i]->index = index;
        insert (into, self->rows[i]);
    }
    forget_rows (self);
}

void overlay_drop (struct overlay *self, uint64_t index)
{
    size_t kept = 0;
    for (size_t i = 0; i < self->count; i++) {
        if (self->rows[i]->index <= index)
            free (self->rows[i]);
        else
            self->rows[kept++] = self->rows[i];
    }
    self->count = kept;
    if (kept == 0)
        forget_rows (self);
}
