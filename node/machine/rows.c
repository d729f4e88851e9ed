#include "node/machine/rows.h"

#include "schemas/runtime/assert.h"

#define NUMBER_BYTES_MAX ((size_t) 3) /* a length is below 2^21 */

static_assert (STATE_VALUE_BYTES_MAX < 1 << (7 * NUMBER_BYTES_MAX), "every length is a number");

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

void rows_add_put (struct buffer *rows, struct bytes key, struct bytes value)
{
    add_head (rows, PUT, key);
    add_number (rows, value.len);
    buffer_append (rows, value);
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
