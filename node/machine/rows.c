#include "node/machine/rows.h"

#include "node/services/base/keys.h"

#define NUMBER_BYTES_MAX ((size_t) 3) /* a length is below 2^21 */
#define PATCHED_BYTES_MIN 64          /* a shorter value saves too little to be worth looking up */
#define EQUAL_BYTES_MIN 4             /* a shorter gap between two edits costs more than it saves */

_Static_assert(STATE_VALUE_BYTES_MAX < 1 << (7 * NUMBER_BYTES_MAX), "every length is a number");

enum operation { REMOVE, PUT, PATCH, OPERATIONS = 4 };

/* ---- writing */

static void add_number (struct buffer *out, size_t number)
{
    uint8_t *at = buffer_reserve (out, NUMBER_BYTES_MAX);
    for (; number >= 0x80; number >>= 7)
        *at++ = (uint8_t) (number | 0x80);
    *at++ = (uint8_t) number;
    out->len = (size_t) (at - out->data);
}

static void add_head (struct buffer *out, enum operation operation, struct bytes key)
{
    add_number (out, key.len * OPERATIONS + operation);
    buffer_append (out, key);
}

static void add_edit (struct buffer *out, size_t kept, size_t dropped, struct bytes added)
{
    add_number (out, kept);
    add_number (out, dropped);
    add_number (out, added.len);
    buffer_append (out, added);
}

static size_t equal_bytes (const uint8_t *a, const uint8_t *b, size_t most)
{
    size_t count = 0;
    while (most - count >= sizeof (uint64_t) && memcmp (a + count, b + count, sizeof (uint64_t)) == 0)
        count += sizeof (uint64_t);
    while (count < most && a[count] == b[count])
        count++;
    return count;
}

/* Compares the values position by position up to their common end. Whatever differs in length is one last edit. */
static void add_patch (struct buffer *out, struct bytes old, struct bytes value)
{
    size_t shared = old.len < value.len ? old.len : value.len, tail = 0;
    while (old.len != value.len && tail < shared && old.data[old.len - 1 - tail] == value.data[value.len - 1 - tail])
        tail++;
    size_t end = shared - tail, done = 0, at = equal_bytes (old.data, value.data, end);
    add_number (out, old.len);
    while (at < end) {
        size_t last = at + 1, equal;
        while ((equal = equal_bytes (old.data + last, value.data + last, end - last)) < EQUAL_BYTES_MIN &&
               last + equal < end)
            last += equal + 1;
        add_edit (out, at - done, last - at, bytes_of (value.data + at, last - at));
        done = last;
        at = last + equal;
    }
    if (old.len != value.len)
        add_edit (out, end - done, old.len - shared, bytes_of (value.data + end, value.len - shared));
}

/* Rows of these tables are written once, so there is no older value to find. */
static bool is_never_patched (struct bytes key)
{
    return key.data[0] == TABLE_RECORD || key.data[0] == TABLE_EVENT || key.data[0] == STATE_BULK_TAG;
}

void rows_add_put (struct buffer *rows, struct state *before, struct bytes key, struct bytes value)
{
    struct bytes old, content = value;
    enum operation operation = PUT;
    size_t start = rows->len;
    if (value.len >= PATCHED_BYTES_MIN && !is_never_patched (key) && state_get (before, key, &old)) {
        /* The patch is made behind the room for the row's head, because the head has its length. */
        size_t head = 2 * NUMBER_BYTES_MAX + key.len;
        (void) buffer_reserve (rows, head);
        rows->len += head;
        add_patch (rows, old, value);
        if (rows->len - start - head < value.len) {
            operation = PATCH;
            content = bytes_of (rows->data + start + head, rows->len - start - head);
        }
        rows->len = start;
    }
    add_head (rows, operation, key);
    add_number (rows, content.len);
    if (operation == PUT) {
        buffer_append (rows, content);
        return;
    }
    memmove (rows->data + rows->len, content.data, content.len);
    rows->len += content.len;
}

void rows_add_remove (struct buffer *rows, struct bytes key)
{
    add_head (rows, REMOVE, key);
}

/* ---- reading: each function takes from the front of `in`, and is false if too little is left */

static bool take_bytes (struct bytes *in, size_t len, struct bytes *out)
{
    if (len > in->len)
        return false;
    *out = bytes_of (in->data, len);
    if (len > 0)
        *in = bytes_of (in->data + len, in->len - len);
    return true;
}

static bool take_number (struct bytes *in, size_t *number)
{
    struct bytes byte;
    *number = 0;
    for (size_t i = 0; i < NUMBER_BYTES_MAX && take_bytes (in, 1, &byte); i++) {
        *number |= (size_t) (byte.data[0] & 0x7f) << (7 * i);
        if (byte.data[0] < 0x80)
            return true;
    }
    return false;
}

static bool take_value (struct bytes *in, struct bytes *value)
{
    size_t len;
    return take_number (in, &len) && len <= STATE_VALUE_BYTES_MAX && take_bytes (in, len, value);
}

static bool copy_to (uint8_t *out, size_t *len, struct bytes bytes)
{
    if (bytes.len > STATE_VALUE_BYTES_MAX - *len)
        return false;
    if (bytes.len > 0)
        memcpy (out + *len, bytes.data, bytes.len);
    *len += bytes.len;
    return true;
}

/* `out` has STATE_VALUE_BYTES_MAX. */
static bool apply_edits (struct bytes old, struct bytes edits, uint8_t *out, size_t *len)
{
    size_t kept_len, dropped_len;
    struct bytes kept, dropped, added;
    *len = 0;
    while (edits.len > 0)
        if (!take_number (&edits, &kept_len) || !take_number (&edits, &dropped_len) || !take_value (&edits, &added) ||
            !take_bytes (&old, kept_len, &kept) || !take_bytes (&old, dropped_len, &dropped) ||
            !copy_to (out, len, kept) || !copy_to (out, len, added))
            return false;
    return copy_to (out, len, old);
}

static enum status apply_patch (struct state *state, struct bytes key, struct bytes patch, uint8_t *patched)
{
    size_t old_len, len;
    struct bytes old;
    if (!take_number (&patch, &old_len))
        return STATUS_DATA_LOSS;
    if (!state_get (state, key, &old) || old.len != old_len)
        return STATUS_ABORTED;
    if (!apply_edits (old, patch, patched, &len))
        return STATUS_DATA_LOSS;
    state_put (state, key, bytes_of (patched, len));
    return STATUS_OK;
}

static enum status apply_row (struct state *state, struct bytes *rows, uint8_t *patched)
{
    size_t head;
    struct bytes key, value;
    if (!take_number (rows, &head) || !take_bytes (rows, head / OPERATIONS, &key) || key.len == 0 ||
        key.len > STATE_KEY_BYTES_MAX)
        return STATUS_DATA_LOSS;
    size_t operation = head % OPERATIONS;
    if (operation == REMOVE) {
        state_remove (state, key);
        return STATUS_OK;
    }
    if (operation > PATCH || !take_value (rows, &value))
        return STATUS_DATA_LOSS;
    if (operation == PATCH)
        return apply_patch (state, key, value, patched);
    state_put (state, key, value);
    return STATUS_OK;
}

enum status rows_apply (struct state *state, struct bytes rows, struct arena *arena)
{
    uint8_t *patched = arena_alloc (arena, STATE_VALUE_BYTES_MAX);
    maitre_assert (patched != NULL);
    enum status status = STATUS_OK;
    while (status == STATUS_OK && rows.len > 0)
        status = apply_row (state, &rows, patched);
    return status;
}
