/* From structs to JSON. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/json/base64.h"
#include "router/gateway/json/fields.h"
#include "router/gateway/json/when.h"
#include "schemas/generated/common.h"

static uint64_t number_at (const void *value, const struct codec_field *field)
{
    uint64_t number;
    memcpy (&number, fields_at (value, field->offset), sizeof number);
    return number;
}

static bool take_id (const struct codec_type *type, const void *value, const char *name, struct id *out)
{
    const struct codec_field *field = fields_find (type, name, NULL);
    if (field == NULL || field->kind != CODEC_ID || !fields_has (field, value))
        return false;
    memcpy (out, fields_at (value, field->offset), sizeof *out);
    return true;
}

/* How the buckets of this map are counted, and on whose clocks. */
static struct kind kind_here (struct fields_context *context, const struct codec_type *type, const void *value)
{
    const struct codec_field *own = fields_find (type, "bucket_kind", NULL);
    const struct kind *found = NULL;
    struct kind kind = {0};
    struct id offer;
    if (own != NULL && fields_has (own, value)) {
        const struct codec_field *minutes = fields_find (type, "slot_minutes", NULL);
        bool timed = minutes != NULL && fields_has (minutes, value);
        kind.bucket_s = zone_bucket_s (number_at (value, own), timed ? number_at (value, minutes) : 0);
        const struct codec_field *start = fields_find (type, "start_minute", NULL);
        kind.start_minute = start != NULL && fields_has (start, value) ? (uint8_t) number_at (value, start) : 0;
        (void) take_id (type, value, "provider", &kind.provider);
    } else if (take_id (type, value, "offer", &offer) || take_id (type, value, "entity", &offer)) {
        found = fields_kind (context, &offer);
    } else if (context->around != NULL) {
        return *context->around;
    } else if (!id_is_zero (&context->about)) {
        found = fields_kind (context, &context->about);
    }
    if (found != NULL)
        kind = *found;
    const struct kind *provider =
        zone_on_clock (kind.bucket_s) && !id_is_zero (&kind.provider) ? fields_kind (context, &kind.provider) : NULL;
    kind.zone = provider != NULL ? provider->zone : NULL;
    return kind;
}

static json_t *write_number (uint64_t number)
{
    char text[24];
    if (number <= INT64_MAX)
        return json_integer ((json_int_t) number);
    snprintf (text, sizeof text, "%" PRIu64, number);
    return json_string (text);
}

static json_t *write_text (struct bytes text)
{
    return json_stringn (text.len > 0 ? (const char *) text.data : "", text.len);
}

/* Bytes that somebody wrote as a text are one again; others are "hex:...", as the command line has them. */
static json_t *write_bytes (struct bytes in)
{
    bool plain = codec_utf8_valid (in) && !(in.len >= 4 && memcmp (in.data, "hex:", 4) == 0);
    for (size_t i = 0; i < in.len; i++)
        plain = plain && in.data[i] != 0;
    if (plain)
        return write_text (in);
    char *text = malloc (in.len * 2 + 5);
    if (text == NULL)
        return NULL;
    memcpy (text, "hex:", 5);
    for (size_t i = 0; i < in.len; i++)
        snprintf (text + 4 + i * 2, 3, "%02x", in.data[i]);
    json_t *out = json_string (text);
    free (text);
    return out;
}

static json_t *write_set (const struct codec_enum *set, uint64_t bits)
{
    json_t *array = json_array ();
    for (size_t i = 0; i < set->count; i++) {
        if ((bits & set->values[i].value) != 0)
            json_array_append_new (array, json_string (set->values[i].name));
    }
    return array;
}

static json_t *write_plain (
    struct fields_context *context, const struct codec_field *field, const struct web_field *web, const void *value)
{
    char text[ID_TEXT_LEN + 1];
    struct bytes bytes;
    uint64_t number;
    switch ((enum codec_kind) field->kind) {
    case CODEC_UINT:
        memcpy (&number, value, sizeof number);
        return write_number (number);
    case CODEC_INT:
        memcpy (&number, value, sizeof number);
        return json_integer ((json_int_t) number);
    case CODEC_BOOL:
        return json_boolean (*(const bool *) value);
    case CODEC_TEXT:
    case CODEC_BYTES:
        memcpy (&bytes, value, sizeof bytes);
        return field->kind == CODEC_TEXT ? write_text (bytes) : write_bytes (bytes);
    case CODEC_ID:
        id_format (value, text);
        return json_string (text);
    case CODEC_ENUM:
        memcpy (&number, value, sizeof number);
        const char *name = codec_enum_name (field->enumeration, number);
        return name != NULL ? json_string (name) : write_number (number);
    case CODEC_MAP:
        return fields_write (context, web->type, value);
    }
    return NULL;
}

/* One field, or one element of an array; `kind` is used for buckets alone. */
static json_t *write_element (struct fields_context *context, const struct codec_field *field,
    const struct web_field *web, const struct kind *kind, const void *value)
{
    char text[WHEN_TEXT_SIZE];
    struct bytes bytes;
    uint64_t number = 0;
    switch (web->form) {
    case WEB_PLAIN:
        return write_plain (context, field, web, value);
    case WEB_METADATA: /* write_metadata writes the whole list */
        return NULL;
    case WEB_TOKEN:
        memcpy (&bytes, value, sizeof bytes);
        return base64_json (bytes);
    case WEB_ZONE:
        return write_text (((const struct time_zone *) value)->name);
    case WEB_TIME:
        memcpy (&number, value, sizeof number);
        when_write (number, text);
        return json_string (text);
    case WEB_DAY:
        memcpy (&number, value, sizeof number);
        when_write_bucket (ZONE_DAY_S, NULL, number, text);
        return json_string (text);
    case WEB_SET:
        memcpy (&number, value, sizeof number);
        return write_set (web->set, number);
    case WEB_TO_BY_LAST:
        memcpy (&number, value, sizeof number);
        when_write_phased (
            kind->bucket_s, zone_phase_s (kind->bucket_s, kind->start_minute), kind->zone, number + 1, text);
        return json_string (text);
    case WEB_BUCKET:
    case WEB_FROM:
    case WEB_TO_BY_COUNT: /* its caller has added the first one */
        memcpy (&number, value, sizeof number);
        when_write_phased (kind->bucket_s, zone_phase_s (kind->bucket_s, kind->start_minute), kind->zone, number, text);
        return json_string (text);
    }
    return NULL;
}

static json_t *write_metadata (const struct metadata_entry *entries, size_t count)
{
    json_t *object = json_object ();
    for (size_t i = 0; i < count; i++)
        json_object_setn_new (
            object, (const char *) entries[i].key.data, entries[i].key.len, write_text (entries[i].value));
    return object;
}

static json_t *write_array (struct fields_context *context, const struct codec_field *field,
    const struct web_field *web, const struct kind *kind, const void *value)
{
    const void *elements;
    size_t count;
    memcpy (&elements, fields_at (value, field->offset), sizeof elements);
    memcpy (&count, fields_at (value, field->count_offset), sizeof count);
    if (web->form == WEB_METADATA)
        return write_metadata (elements, count);
    json_t *array = json_array ();
    for (size_t i = 0; i < count; i++)
        json_array_append_new (
            array, write_element (context, field, web, kind, fields_at (elements, i * field->element_size)));
    return array;
}

json_t *fields_write (struct fields_context *context, const struct web_type *type, const void *value)
{
    json_t *object = json_object ();
    struct kind kind = {0}; /* looked up when the first bucket comes */
    bool known = false;
    uint64_t first = 0;
    const struct kind *around = context->around;
    struct kind own;
    if (fields_find (type->codec, "bucket_kind", NULL) != NULL) { /* prices of an offer have its days */
        own = kind_here (context, type->codec, value);
        context->around = &own;
    }
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const struct codec_field *field = &type->codec->fields[i];
        const struct web_field *web = &type->fields[i];
        bool has = fields_has (field, value);
        /* A span says where it ends, also where the contract leaves the usual length of one out. */
        if (!has && web->form != WEB_TO_BY_COUNT)
            continue;
        if (web->form == WEB_TIME && !field->array && number_at (value, field) == UINT64_MAX)
            continue; /* never */
        if (web->form >= WEB_BUCKET && !known) {
            kind = kind_here (context, type->codec, value);
            known = true;
        }
        if (web->form == WEB_FROM)
            first = number_at (value, field);
        json_t *out;
        if (web->form == WEB_TO_BY_COUNT) {
            uint64_t end = first + (has ? number_at (value, field) : 1);
            out = write_element (context, field, web, &kind, &end);
        } else if (field->array) {
            out = write_array (context, field, web, &kind, value);
        } else {
            out = write_element (context, field, web, &kind, fields_at (value, field->offset));
        }
        json_object_set_new (object, web->name, out);
    }
    context->around = around;
    return object;
}
