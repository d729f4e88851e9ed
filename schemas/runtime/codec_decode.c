/* Every function here takes the place where it reads and returns the place behind what it read, or NULL: the decoder says why. */
#include <stdckdint.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/codec_item.h"

struct decoder {
    const uint8_t *end;
    enum codec_mode mode;
    bool lenient; /* CODEC_LENIENT or CODEC_NEWER */
    struct arena *arena;
    struct codec_failure failure;
};

/* The keys of one map that were skipped. */
struct unknown {
    size_t count;
    uint64_t keys[CODEC_UNKNOWN_KEYS_MAX];
};

static const uint8_t *decode_map (
    struct decoder *decoder, const uint8_t *at, const struct codec_type *type, uint8_t *value);

static const uint8_t *refuse (struct decoder *decoder, const char *message)
{
    codec_fail (&decoder->failure, STATUS_INVALID_ARGUMENT, message);
    return NULL;
}

static const uint8_t *refuse_field (struct decoder *decoder, const struct codec_field *field, const char *message)
{
    refuse (decoder, message);
    codec_fail_in (&decoder->failure, field);
    return NULL;
}

static const uint8_t *next_item (struct decoder *decoder, const uint8_t *at, struct codec_item *item)
{
    const char *problem = codec_item_read (&at, decoder->end, item);
    if (problem != NULL)
        return refuse (decoder, problem);
    if (!item->shortest && !decoder->lenient)
        return refuse (decoder, "is not in its shortest form");
    return at;
}

/* An item of one kind, and its number; a string's bytes end at the place returned. Nearly all are of that kind and in their shortest
 * form, which is seen here in a third of libcbor's time; it reads all others, and finds what is wrong. */
CODEC_INLINE const uint8_t *expect (
    struct decoder *decoder, const uint8_t *at, enum codec_item_kind kind, const char *otherwise, uint64_t *number)
{
    size_t left = (size_t) (decoder->end - at), head = codec_head_read (at, left, kind, number);
    uint64_t run = kind == CODEC_ITEM_BYTES || kind == CODEC_ITEM_TEXT ? *number : 0;
    if (head != 0 && run <= left - head)
        return at + head + run;
    struct codec_item item;
    at = next_item (decoder, at, &item);
    if (at == NULL)
        return NULL;
    if (item.kind != kind)
        return refuse (decoder, otherwise);
    *number = item.value;
    return at;
}

static const uint8_t *decode_int (
    struct decoder *decoder, const uint8_t *at, const struct codec_field *field, int64_t *value)
{
    struct codec_item item;
    at = next_item (decoder, at, &item);
    if (at == NULL)
        return NULL;
    if ((item.kind != CODEC_ITEM_UINT && item.kind != CODEC_ITEM_NEGINT) || item.value > INT64_MAX)
        return refuse (decoder, field->expected);
    maitre_assert ((int64_t) field->min <= (int64_t) field->max);
    *value = item.kind == CODEC_ITEM_UINT ? (int64_t) item.value : -1 - (int64_t) item.value;
    if (*value < (int64_t) field->min || *value > (int64_t) field->max)
        return refuse (decoder, field->expected);
    return at;
}

static const uint8_t *decode_bool (
    struct decoder *decoder, const uint8_t *at, const struct codec_field *field, bool *value)
{
    struct codec_item item;
    at = next_item (decoder, at, &item);
    if (at == NULL)
        return NULL;
    if (item.kind != CODEC_ITEM_BOOL)
        return refuse (decoder, field->expected);
    *value = item.value != 0;
    return at;
}

CODEC_INLINE const uint8_t *decode_string (
    struct decoder *decoder, const uint8_t *at, const struct codec_field *field, void *value)
{
    uint64_t len;
    at = expect (decoder, at, field->kind == CODEC_TEXT ? CODEC_ITEM_TEXT : CODEC_ITEM_BYTES, field->expected, &len);
    if (at == NULL)
        return NULL;
    if (len < field->min || len > field->max)
        return refuse (decoder, field->expected);
    struct bytes run = bytes_of (at - len, (size_t) len);
    maitre_assert (field->kind != CODEC_ID || run.len == ID_SIZE);
    if (field->kind == CODEC_TEXT && !codec_utf8_valid (run))
        return refuse (decoder, "is not valid UTF-8");
    if (field->kind == CODEC_ID)
        memcpy (value, run.data, ID_SIZE);
    else
        *(struct bytes *) value = run;
    return at;
}

/* Whether a later schema may allow a number that this one does not. Zero stays the mark of an absent field. */
static bool is_newer (const struct decoder *decoder, const struct codec_field *field, uint64_t number)
{
    return decoder->mode == CODEC_NEWER && (field->kind == CODEC_ENUM || field->bits) && number >= 1 &&
           number <= CODEC_UNKNOWN_VALUE_MAX;
}

/* One value of the field's kind: the field itself, or an element of its array. */
CODEC_INLINE const uint8_t *decode_value (
    struct decoder *decoder, const uint8_t *at, const struct codec_field *field, uint8_t *value)
{
    if (field->kind == CODEC_UINT || field->kind == CODEC_ENUM) {
        uint64_t number;
        at = expect (decoder, at, CODEC_ITEM_UINT, field->expected, &number);
        *(uint64_t *) value = number;
        bool allowed = at == NULL || codec_number_fits (field, number) || is_newer (decoder, field, number);
        return allowed ? at : refuse (decoder, field->expected);
    }
    if (field->kind == CODEC_BYTES || field->kind == CODEC_TEXT || field->kind == CODEC_ID)
        return decode_string (decoder, at, field, value);
    if (field->kind == CODEC_MAP)
        return decode_map (decoder, at, field->type, value);
    if (field->kind == CODEC_BOOL)
        return decode_bool (decoder, at, field, (bool *) value);
    maitre_assert (field->kind == CODEC_INT);
    return decode_int (decoder, at, field, (int64_t *) value);
}

static const uint8_t *decode_array (
    struct decoder *decoder, const uint8_t *at, const struct codec_field *field, uint8_t *value)
{
    uint64_t count;
    at = expect (decoder, at, CODEC_ITEM_ARRAY, field->count_expected, &count);
    if (at == NULL)
        return NULL;
    if (count < field->count_min || (count > field->count_max && decoder->mode != CODEC_NEWER))
        return refuse (decoder, field->count_expected);
    /* An element takes a byte at least: a short message must not make the arena give much. */
    if (count > (uint64_t) (decoder->end - at))
        return refuse (decoder, "is cut short");
    maitre_assert (field->element_size > 0);
    if (count == 0)
        return at;
    size_t size;
    bool overflows = ckd_mul (&size, count, field->element_size);
    uint8_t *elements = overflows || decoder->arena == NULL ? NULL : arena_alloc (decoder->arena, size);
    if (elements == NULL) {
        codec_fail (&decoder->failure, STATUS_RESOURCE_EXHAUSTED, "takes more memory than there is for one message");
        return NULL;
    }
    memset (elements, 0, size);
    *(uint8_t **) (value + field->offset) = elements;
    *(size_t *) (value + field->count_offset) = (size_t) count;
    for (size_t i = 0; i < count; i++) {
        at = decode_value (decoder, at, field, elements + i * field->element_size);
        if (at == NULL) {
            decoder->failure.element = i;
            break;
        }
    }
    return at;
}

static const uint8_t *skip_unknown (struct decoder *decoder, const uint8_t *at, struct unknown *unknown, uint64_t key)
{
    if (!decoder->lenient)
        return refuse (decoder, "has an unknown key");
    for (size_t i = 0; i < unknown->count; i++) {
        if (unknown->keys[i] == key)
            return refuse (decoder, "has a key twice");
    }
    if (unknown->count == CODEC_UNKNOWN_KEYS_MAX)
        return refuse (decoder, "has too many unknown keys");
    unknown->keys[unknown->count++] = key;
    const char *problem = codec_item_skip (&at, decoder->end);
    return problem == NULL ? at : refuse (decoder, problem);
}

/* The index of the field with this key, or field_count. Keys mostly count from 1, or follow the one before `next`. */
CODEC_INLINE size_t find_field (const struct codec_type *type, uint64_t key, size_t next)
{
    if (next < type->field_count && type->fields[next].key == key)
        return next;
    if (key - 1 < type->field_count && type->fields[key - 1].key == key)
        return (size_t) key - 1;
    const struct codec_field *field = codec_field_by_key (type, key);
    return field == NULL ? type->field_count : (size_t) (field - type->fields);
}

/* The fields of a map that have been read. */
struct seen {
    struct codec_field_set fields;
    size_t end; /* the highest index plus one */
};

CODEC_INLINE const uint8_t *decode_field (struct decoder *decoder, const uint8_t *at, const struct codec_type *type,
    size_t index, struct seen *seen, uint8_t *value)
{
    const struct codec_field *field = &type->fields[index];
    if (index >= seen->end)
        seen->end = index + 1;
    else if (codec_field_set_has (&seen->fields, index))
        return refuse_field (decoder, field, "is there twice");
    else if (!decoder->lenient)
        return refuse_field (decoder, field, "is not in the order of the keys");
    codec_field_set_add (&seen->fields, index);
    if (field->secret && decoder->mode == CODEC_REDACTED)
        return refuse_field (decoder, field, "is a secret and must not be here");
    if (field->optional)
        *(bool *) (value + field->has_offset) = true;
    at = field->array ? decode_array (decoder, at, field, value)
                      : decode_value (decoder, at, field, value + field->offset);
    if (at == NULL)
        codec_fail_in (&decoder->failure, field);
    return at;
}

static const uint8_t *decode_map (
    struct decoder *decoder, const uint8_t *at, const struct codec_type *type, uint8_t *value)
{
    maitre_assert (type->field_count <= CODEC_FIELDS_MAX);
    uint64_t count, key;
    struct seen seen = {0};
    struct unknown unknown;
    unknown.count = 0;
    at = expect (decoder, at, CODEC_ITEM_MAP, "must be a map", &count);
    if (at != NULL && count > type->field_count + (uint64_t) CODEC_UNKNOWN_KEYS_MAX)
        return refuse (decoder, "has too many keys");
    for (; at != NULL && count > 0; count--) {
        at = expect (decoder, at, CODEC_ITEM_UINT, "has a key that is not an unsigned integer", &key);
        if (at == NULL)
            return NULL;
        size_t index = find_field (type, key, seen.end);
        if (index == type->field_count)
            at = skip_unknown (decoder, at, &unknown, key);
        else
            at = decode_field (decoder, at, type, index, &seen, value);
    }
    for (size_t word = 0; at != NULL && word < CODEC_FIELDS_MAX / 64; word++) {
        uint64_t missing = type->required.words[word] & ~seen.fields.words[word];
        for (; missing != 0; missing &= missing - 1) {
            const struct codec_field *field = &type->fields[word * 64 + (size_t) __builtin_ctzll (missing)];
            if (decoder->mode != CODEC_REDACTED || !field->secret)
                return refuse_field (decoder, field, "is missing");
        }
    }
    maitre_assert (at == NULL || at <= decoder->end);
    return at;
}

enum status codec_decode (const struct codec_type *type, struct bytes in, enum codec_mode mode, struct arena *arena,
    void *value, struct codec_error *error)
{
    maitre_assert (type->depth >= 1 && type->depth <= CODEC_DEPTH_MAX);
    maitre_assert (type->field_count == 0 || type->fields != NULL);
    maitre_assert (in.len == 0 || in.data != NULL);
    struct decoder decoder;
    decoder.mode = mode;
    decoder.lenient = mode == CODEC_LENIENT || mode == CODEC_NEWER;
    decoder.arena = arena;
    memset (value, 0, type->size);
    if (in.len == 0) { /* in.data may be NULL */
        refuse (&decoder, "is empty");
        return codec_failure_tell (&decoder.failure, error);
    }
    decoder.end = in.data + in.len;
    const uint8_t *at = decode_map (&decoder, in.data, type, value);
    if (at == decoder.end)
        return STATUS_OK;
    if (at != NULL)
        refuse (&decoder, "has bytes behind its end");
    return codec_failure_tell (&decoder.failure, error);
}

struct bytes codec_list_begin (struct bytes message, uint64_t key)
{
    const uint8_t *at = message.data, *end = at + message.len;
    struct codec_item map, item;
    bool fine = codec_item_read (&at, end, &map) == NULL;
    for (uint64_t i = 0; fine && i < map.value; i++) {
        fine = codec_item_read (&at, end, &item) == NULL;
        if (fine && item.value == key) {
            fine = codec_item_read (&at, end, &item) == NULL && item.kind == CODEC_ITEM_ARRAY;
            return bytes_of (at, fine ? (size_t) (end - at) : 0);
        }
        fine = fine && codec_item_skip (&at, end) == NULL;
    }
    return bytes_of (end, 0);
}

struct bytes codec_list_next (struct bytes *rest)
{
    const uint8_t *begin = rest->data, *at = begin, *end = at + rest->len;
    if (codec_item_skip (&at, end) != NULL)
        return bytes_of (begin, 0);
    *rest = bytes_of (at, (size_t) (end - at));
    return bytes_of (begin, (size_t) (at - begin));
}
