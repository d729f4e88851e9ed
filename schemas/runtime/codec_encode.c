/* Every function here takes the place where it writes and returns the place behind what it wrote, or NULL: the encoder says why. */
#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"
#include "schemas/runtime/codec_item.h"

#define SIMPLE_FALSE 0xf4
#define SIMPLE_TRUE 0xf5

/* The fields that are left out although they are present. */
struct omission {
    bool secret;
    uint8_t only; /* enum codec_only; CODEC_EVERYWHERE: none */
};

struct encoder {
    uint8_t *end;
    struct omission omit;
    struct codec_failure failure;
};

static_assert (CODEC_FIELDS_MAX <= UINT8_MAX + 1, "the index of a field fits into a byte");
static_assert (CODEC_EVERYWHERE == 0 && (CODEC_STORED_ONLY & CODEC_REPLY_ONLY) == 0, "they are tested as bits");
static_assert (sizeof (uint64_t) >= sizeof (size_t), "lengths are encoded as numbers");

static uint8_t *encode_map (struct encoder *encoder, uint8_t *at, const struct codec_type *type, const uint8_t *value);

static uint8_t *refuse (struct encoder *encoder, const char *message)
{
    codec_fail (&encoder->failure, STATUS_INVALID_ARGUMENT, message);
    return NULL;
}

CODEC_INLINE uint8_t *put_bytes (struct encoder *encoder, uint8_t *at, struct bytes run)
{
    if (run.len > (size_t) (encoder->end - at)) {
        codec_fail (&encoder->failure, STATUS_RESOURCE_EXHAUSTED, "has no room");
        return NULL;
    }
    if (run.len > 0)
        memcpy (at, run.data, run.len);
    return at + run.len;
}

__attribute__ ((cold, noinline)) static uint8_t *put_head_near_end (
    struct encoder *encoder, uint8_t *at, enum codec_item_kind kind, uint64_t number)
{
    uint8_t head[CODEC_HEAD_BYTES_MAX];
    return put_bytes (encoder, at, bytes_of (head, codec_head_write (head, kind, number)));
}

CODEC_INLINE uint8_t *put_head (struct encoder *encoder, uint8_t *at, enum codec_item_kind kind, uint64_t number)
{
    return encoder->end - at >= CODEC_HEAD_BYTES_MAX ? at + codec_head_write (at, kind, number)
                                                     : put_head_near_end (encoder, at, kind, number);
}

CODEC_INLINE uint8_t *put_string (struct encoder *encoder, uint8_t *at, enum codec_item_kind kind, struct bytes run)
{
    at = put_head (encoder, at, kind, run.len);
    return at == NULL ? NULL : put_bytes (encoder, at, run);
}

static uint8_t *encode_string (struct encoder *encoder, uint8_t *at, const struct codec_field *field, struct bytes run)
{
    if (run.len < field->min || run.len > field->max)
        return refuse (encoder, field->expected);
    if (field->kind == CODEC_TEXT && !codec_utf8_valid (run))
        return refuse (encoder, "is not valid UTF-8");
    return put_string (encoder, at, field->kind == CODEC_TEXT ? CODEC_ITEM_TEXT : CODEC_ITEM_BYTES, run);
}

static uint8_t *encode_int (struct encoder *encoder, uint8_t *at, const struct codec_field *field, int64_t value)
{
    maitre_assert ((int64_t) field->min <= (int64_t) field->max);
    if (value < (int64_t) field->min || value > (int64_t) field->max)
        return refuse (encoder, field->expected);
    return value >= 0 ? put_head (encoder, at, CODEC_ITEM_UINT, (uint64_t) value)
                      : put_head (encoder, at, CODEC_ITEM_NEGINT, ~(uint64_t) value);
}

/* One value of the field's kind: the field itself, or an element of its array. */
CODEC_INLINE uint8_t *encode_value (
    struct encoder *encoder, uint8_t *at, const struct codec_field *field, const uint8_t *value)
{
    if (field->kind == CODEC_UINT || field->kind == CODEC_ENUM) {
        uint64_t number = *(const uint64_t *) value;
        return codec_number_fits (field, number) ? put_head (encoder, at, CODEC_ITEM_UINT, number)
                                                 : refuse (encoder, field->expected);
    }
    if (field->kind == CODEC_ID)
        return put_string (encoder, at, CODEC_ITEM_BYTES, bytes_of (value, ID_SIZE));
    if (field->kind == CODEC_BYTES || field->kind == CODEC_TEXT)
        return encode_string (encoder, at, field, *(const struct bytes *) value);
    if (field->kind == CODEC_MAP)
        return encode_map (encoder, at, field->type, value);
    if (field->kind == CODEC_INT)
        return encode_int (encoder, at, field, *(const int64_t *) value);
    maitre_assert (field->kind == CODEC_BOOL);
    uint8_t simple = *(const bool *) value ? SIMPLE_TRUE : SIMPLE_FALSE;
    return put_bytes (encoder, at, bytes_of (&simple, 1));
}

static uint8_t *encode_array (
    struct encoder *encoder, uint8_t *at, const struct codec_field *field, const uint8_t *value)
{
    const uint8_t *elements = *(const uint8_t *const *) (value + field->offset);
    size_t count = *(const size_t *) (value + field->count_offset);
    if (count < field->count_min || count > field->count_max)
        return refuse (encoder, field->count_expected);
    maitre_assert (field->element_size > 0);
    at = put_head (encoder, at, CODEC_ITEM_ARRAY, count);
    for (size_t i = 0; i < count && at != NULL; i++) {
        at = encode_value (encoder, at, field, elements + i * field->element_size);
        if (at == NULL)
            encoder->failure.element = i;
    }
    return at;
}

/* The value of a field that is present, without its key. */
CODEC_INLINE uint8_t *encode_field (
    struct encoder *encoder, uint8_t *at, const struct codec_field *field, const uint8_t *value)
{
    at = field->array ? encode_array (encoder, at, field, value)
                      : encode_value (encoder, at, field, value + field->offset);
    if (at == NULL)
        codec_fail_in (&encoder->failure, field);
    return at;
}

CODEC_INLINE bool is_written (const struct codec_field *field, const uint8_t *value, struct omission omit)
{
    if ((omit.secret && field->secret) || (omit.only & field->only) != 0)
        return false;
    return !field->optional || *(const bool *) (value + field->has_offset);
}

static uint8_t *encode_map (struct encoder *encoder, uint8_t *at, const struct codec_type *type, const uint8_t *value)
{
    maitre_assert (type->field_count <= CODEC_FIELDS_MAX);
    uint8_t written[CODEC_FIELDS_MAX]; /* indexes */
    size_t count = 0;
    for (size_t i = 0; i < type->field_count; i++) {
        written[count] = (uint8_t) i;
        count += is_written (&type->fields[i], value, encoder->omit);
    }
    at = put_head (encoder, at, CODEC_ITEM_MAP, count);
    for (size_t i = 0; i < count && at != NULL; i++) {
        const struct codec_field *field = &type->fields[written[i]];
        at = put_head (encoder, at, CODEC_ITEM_UINT, field->key);
        if (at != NULL)
            at = encode_field (encoder, at, field, value);
    }
    return at;
}

static enum status encode (const struct codec_type *type, const void *value, struct omission omit, uint8_t *out,
    size_t out_size, size_t *out_len, struct codec_error *error)
{
    maitre_assert (type->depth >= 1 && type->depth <= CODEC_DEPTH_MAX);
    if (out_size == 0) /* a map without fields is a byte */
        return STATUS_RESOURCE_EXHAUSTED;
    struct encoder encoder;
    encoder.end = out + out_size;
    encoder.omit = omit;
    const uint8_t *at = encode_map (&encoder, out, type, value);
    if (at == NULL && encoder.failure.status == STATUS_RESOURCE_EXHAUSTED)
        return STATUS_RESOURCE_EXHAUSTED;
    if (at == NULL) {
        codec_failure_tell (&encoder.failure, error);
        return STATUS_INVALID_ARGUMENT;
    }
    *out_len = (size_t) (at - out);
    maitre_assert (*out_len <= out_size);
    maitre_assert (*out_len <= type->encoded_max);
    return STATUS_OK;
}

enum status codec_encode_explained (const struct codec_type *type, const void *value, uint8_t *out, size_t out_size,
    size_t *out_len, struct codec_error *error)
{
    return encode (type, value, (struct omission){0}, out, out_size, out_len, error);
}

enum status codec_encode (
    const struct codec_type *type, const void *value, uint8_t *out, size_t out_size, size_t *out_len)
{
    return encode (type, value, (struct omission){0}, out, out_size, out_len, NULL);
}

enum status codec_encode_redacted (
    const struct codec_type *type, const void *value, uint8_t *out, size_t out_size, size_t *out_len)
{
    return encode (type, value, (struct omission){.secret = true}, out, out_size, out_len, NULL);
}

enum status codec_encode_reply (
    const struct codec_type *type, const void *value, uint8_t *out, size_t out_size, size_t *out_len)
{
    return encode (type, value, (struct omission){.only = CODEC_STORED_ONLY}, out, out_size, out_len, NULL);
}

enum status codec_encode_stored (
    const struct codec_type *type, const void *value, uint8_t *out, size_t out_size, size_t *out_len)
{
    return encode (type, value, (struct omission){.only = CODEC_REPLY_ONLY}, out, out_size, out_len, NULL);
}

enum status codec_fingerprint (const struct codec_type *type, const void *value, uint8_t *scratch, size_t scratch_size,
    struct codec_print *prints, size_t prints_max, size_t *prints_count)
{
    maitre_assert (type->field_count <= CODEC_FIELDS_MAX);
    struct encoder encoder = {.end = scratch + scratch_size, .omit = {.secret = true}};
    size_t count = 0;
    for (size_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        if (!is_written (field, value, encoder.omit))
            continue;
        if (count == prints_max)
            return STATUS_RESOURCE_EXHAUSTED;
        const uint8_t *at = encode_field (&encoder, scratch, field, value);
        if (at == NULL)
            return encoder.failure.status;
        struct bytes encoded = bytes_of (scratch, (size_t) (at - scratch));
        /* Records keep these for ever: neither the hash nor its seed may change. */
        prints[count++] = (struct codec_print){.key = field->key, .hash = checksum64 (field->key, encoded)};
    }
    *prints_count = count;
    maitre_assert (count <= type->field_count);
    maitre_assert (count <= prints_max);
    maitre_assert (count < 2 || prints[0].key < prints[count - 1].key);
    return STATUS_OK;
}
