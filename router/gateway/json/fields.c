/* What reading and writing share: which offer a bucket belongs to. */
#include "router/gateway/json/fields.h"

#include <string.h>

#include "router/gateway/budget/budget.h"

const struct codec_field *fields_find (const struct codec_type *type, const char *name, uint32_t *index)
{
    for (uint32_t i = 0; i < type->field_count; i++) {
        if (type->fields[i].name[0] != name[0] || strcmp (type->fields[i].name, name) != 0)
            continue;
        if (index != NULL)
            *index = i;
        return &type->fields[i];
    }
    return NULL;
}

bool fields_is_internal (const struct web_field *field)
{
    return strcmp (field->name, "contact_defaults") == 0 || strcmp (field->name, "name_fence") == 0 ||
           strcmp (field->name, "login_users") == 0;
}

uint32_t fields_named (const struct web_type *type, const char *name)
{
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        if (type->fields[i].name[0] == name[0] && strcmp (type->fields[i].name, name) == 0 &&
            !fields_is_internal (&type->fields[i]))
            return i;
    }
    return UINT32_MAX;
}

const struct kind *fields_kind (struct fields_context *context, const struct id *offer)
{
    budget_spend (BUDGET_VALUE + context->known_count + context->wanted_count);
    const struct kind *kind = kinds_find (context->kinds, offer, context->now_ms);
    for (size_t i = 0; kind == NULL && i < context->known_count; i++)
        kind = id_equal (&context->known[i].offer, offer) ? &context->known[i] : NULL;
    if (kind != NULL)
        return kind;
    for (size_t i = 0; i < context->wanted_count; i++) {
        if (id_equal (&context->wanted[i], offer))
            return NULL;
    }
    if (context->wanted_count < FIELDS_WANTED_MAX) /* the next round asks for the rest */
        context->wanted[context->wanted_count++] = *offer;
    return NULL;
}

/* The first element of an array field, or the field itself; NULL: there is none. */
static const void *first_of (const struct codec_field *field, const void *value)
{
    if (!fields_has (field, value))
        return NULL;
    if (!field->array)
        return fields_at (value, field->offset);
    const void *elements;
    size_t count;
    memcpy (&elements, fields_at (value, field->offset), sizeof elements);
    memcpy (&count, fields_at (value, field->count_offset), sizeof count);
    return count > 0 ? elements : NULL;
}

struct id fields_offer (const struct codec_type *type, const void *value)
{
    struct id offer = {0};
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        const void *first = first_of (field, value);
        if (first == NULL)
            continue;
        if (field->kind == CODEC_ID && strncmp (field->name, "offer", 5) == 0) {
            memcpy (&offer, first, sizeof offer);
            return offer;
        }
        if (field->kind == CODEC_MAP && field->array)
            offer = fields_offer (field->type, first);
        if (!id_is_zero (&offer))
            return offer;
    }
    return offer;
}
