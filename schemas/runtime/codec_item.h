/* One CBOR item at a time: its head, all else out of libcbor's streaming decoder, and skipping over whole values.
 *
 * Room: schemas/runtime, pure. Ownership: items borrow from the input. Thread safety: no shared state.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_CODEC_ITEM_H
#define MAITRED_SCHEMAS_RUNTIME_CODEC_ITEM_H

#include "schemas/runtime/codec.h"
#include "schemas/runtime/assert.h"

#define CODEC_INLINE __attribute__ ((always_inline)) static inline /* of what is done for every item */
#define CODEC_HEAD_BYTES_MAX 9

/* Up to the tag these are the major types of RFC 8949, 3.1. */
enum codec_item_kind {
    CODEC_ITEM_UINT,
    CODEC_ITEM_NEGINT, /* -1 - value */
    CODEC_ITEM_BYTES,  /* data, value bytes long */
    CODEC_ITEM_TEXT,
    CODEC_ITEM_ARRAY, /* of value elements */
    CODEC_ITEM_MAP,   /* of value pairs */
    CODEC_ITEM_TAG,
    CODEC_ITEM_BOOL,
    CODEC_ITEM_OTHER,      /* null, undefined, floats */
    CODEC_ITEM_INDEFINITE, /* the start of anything of indefinite length, or its end */
};

static_assert (CODEC_SKIP_DEPTH_MAX >= CODEC_DEPTH_MAX, "what a newer version adds may be as deep as what is known");

struct codec_item {
    enum codec_item_kind kind;
    uint64_t value;
    const uint8_t *data;
    bool shortest; /* its head is the shortest that says so */
};

/* Reads the item at *at and moves *at behind it (behind the head of a collection). Returns NULL, or why it cannot:
 * static storage. Indefinite lengths are refused here. */
const char *codec_item_read (const uint8_t **at, const uint8_t *end, struct codec_item *item) WARN_UNUSED;

/* The length of the head at `at`, and its number, if it is whole, of that kind and in its shortest form; else 0. */
CODEC_INLINE size_t codec_head_read (const uint8_t *at, size_t left, enum codec_item_kind kind, uint64_t *number)
{
    unsigned info = left == 0 ? UINT8_MAX : at[0] ^ (unsigned) kind << 5;
    *number = info;
    if (info < 24)
        return 1;
    if (info == 24 && left >= 2)
        return (*number = at[1]) >= 24 ? 2 : 0;
    if (info == 25 && left >= 3)
        return (*number = bytes_get_u16 (at + 1)) > UINT8_MAX ? 3 : 0;
    if (info == 26 && left >= 5)
        return (*number = bytes_get_u32 (at + 1)) > UINT16_MAX ? 5 : 0;
    if (info == 27 && left >= 9)
        return (*number = bytes_get_u64 (at + 1)) > UINT32_MAX ? 9 : 0;
    return 0;
}

/* Writes a head in its shortest form and returns its length, at most CODEC_HEAD_BYTES_MAX. */
CODEC_INLINE size_t codec_head_write (uint8_t *out, enum codec_item_kind kind, uint64_t number)
{
    uint8_t major = (uint8_t) (kind << 5);
    if (number < 24) {
        out[0] = (uint8_t) (major | number);
        return 1;
    }
    if (number <= UINT8_MAX) {
        out[0] = major | 24;
        out[1] = (uint8_t) number;
        return 2;
    }
    if (number <= UINT16_MAX) {
        out[0] = major | 25;
        bytes_put_u16 (out + 1, (uint16_t) number);
        return 3;
    }
    if (number <= UINT32_MAX) {
        out[0] = major | 26;
        bytes_put_u32 (out + 1, (uint32_t) number);
        return 5;
    }
    out[0] = major | 27;
    bytes_put_u64 (out + 1, number);
    return 9;
}

/* Moves *at behind one whole value, whatever it is, without recursion. Returns NULL, or why it cannot. Duplicate keys
 * inside the value are not looked for: nobody reads them. */
const char *codec_item_skip (const uint8_t **at, const uint8_t *end) WARN_UNUSED;

/* Where in a message the codec is. A type of depth n needs at most n steps. */
struct codec_path {
    struct {
        const struct codec_field *field;
        size_t index;
        bool indexed;
    } steps[CODEC_DEPTH_MAX];
    size_t count;
};

/* Writes "items[3].quantity", cut short when it does not fit. */
void codec_path_write (const struct codec_path *path, char out[CODEC_PATH_SIZE]);

/* What went wrong. Its place is gathered on the way out, so that a good message pays nothing for it. */
struct codec_failure {
    enum status status;
    const char *message;
    size_t element; /* of the array that is named next; SIZE_MAX: none */
    struct codec_path path;
};

__attribute__ ((cold)) void codec_fail (struct codec_failure *failure, enum status status, const char *message);
__attribute__ ((cold)) void codec_fail_in (struct codec_failure *failure, const struct codec_field *field);
/* Returns its status. error may be NULL. */
enum status codec_failure_tell (const struct codec_failure *failure, struct codec_error *error);

/* Whether a field of CODEC_UINT or CODEC_ENUM may have the value. */
CODEC_INLINE bool codec_number_fits (const struct codec_field *field, uint64_t value)
{
    if (value < field->min || value > field->max)
        return false;
    /* Most enumerations have no holes; for those the range decides. */
    return field->kind == CODEC_UINT || field->max - field->min + 1 == field->enumeration->count ||
           codec_enum_name (field->enumeration, value) != NULL;
}

#endif
