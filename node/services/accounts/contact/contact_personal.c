/* Removes the fields that the schemas mark as "personal". */
#include "node/services/accounts/contact/contact.h"

bool contact_clear_personal (const struct codec_type *type, void *record)
{
    uint8_t *base = record;
    bool had = false;
    for (const struct codec_field *field = type->fields; field < type->fields + type->field_count; field++) {
        void *value = base + field->offset;
        if (field->optional && base[field->has_offset] == 0)
            continue;
        if (field->personal) {
            maitre_assert (!field->array && (field->optional || (field->kind == CODEC_TEXT && field->min == 0)));
            had = had || field->optional || ((struct bytes *) value)->len > 0;
            memset (value, 0, field->element_size);
            if (field->optional)
                base[field->has_offset] = 0;
        } else if (field->kind == CODEC_MAP) {
            size_t count = 1;
            uint8_t *first = value;
            if (field->array) {
                memcpy (&count, base + field->count_offset, sizeof count);
                memcpy (&first, value, sizeof first);
            }
            for (size_t i = 0; i < count; i++)
                had = contact_clear_personal (field->type, first + i * field->element_size) || had;
        }
    }
    return had;
}
