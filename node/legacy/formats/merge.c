#include "node/legacy/formats/merge.h"

#include <string.h>

#include "schemas/runtime/assert.h"

static bool is_present (const struct codec_field *field, const uint8_t *value)
{
    return !field->optional || *(const bool *) (value + field->has_offset);
}

static void remove_field (const struct codec_field *field, uint8_t *value)
{
    *(bool *) (value + field->has_offset) = false;
    memset (value + field->offset, 0, field->array ? sizeof (void *) : field->element_size);
    if (field->array)
        memset (value + field->count_offset, 0, sizeof (size_t));
}

static bool has_required (const struct codec_type *type, const struct codec_type *source_type, const uint8_t *source)
{
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *from = codec_field_by_name (source_type, bytes_text (type->fields[i].name));
        if (!type->fields[i].optional && (from == NULL || !is_present (from, source)))
            return false;
    }
    return true;
}

static bool merge_field (
    const struct codec_field *to, uint8_t *target, const struct codec_field *from, const uint8_t *source)
{
    maitre_assert (to->kind == from->kind && to->array == from->array);
    if (to->array) {
        maitre_assert (to->type == from->type);
        memcpy (target + to->offset, source + from->offset, sizeof (void *));
        memcpy (target + to->count_offset, source + from->count_offset, sizeof (size_t));
    } else if (to->kind == CODEC_MAP) {
        if (!is_present (to, target)) {
            if (!has_required (to->type, from->type, source + from->offset))
                return false;
            remove_field (to, target);
        }
        if (merge_fields (to->type, target + to->offset, from->type, source + from->offset) != NULL)
            return false;
    } else {
        memcpy (target + to->offset, source + from->offset, to->element_size);
    }
    if (to->optional)
        *(bool *) (target + to->has_offset) = true;
    return true;
}

const char *merge_fields (
    const struct codec_type *target_type, void *target, const struct codec_type *source_type, const void *source)
{
    for (uint32_t i = 0; i < source_type->field_count; i++) {
        const struct codec_field *from = &source_type->fields[i];
        const struct codec_field *to = codec_field_by_name (target_type, bytes_text (from->name));
        if (to != NULL && is_present (from, source) && !merge_field (to, target, from, source))
            return to->name;
    }
    return NULL;
}

bool merge_remove (const struct codec_type *type, void *value, struct bytes path)
{
    size_t len = 0;
    while (len < path.len && path.data[len] != '.')
        len++;
    const struct codec_field *field = codec_field_by_name (type, bytes_of (path.data, len));
    if (field == NULL)
        return false;
    if (len < path.len)
        return field->kind == CODEC_MAP && !field->array &&
               merge_remove (
                   field->type, (uint8_t *) value + field->offset, bytes_of (path.data + len + 1, path.len - len - 1));
    if (field->optional)
        remove_field (field, value);
    return field->optional;
}
