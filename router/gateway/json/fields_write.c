/* From structs to JSON. */
#include <inttypes.h>
#include <sodium.h>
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

static const struct codec_field *numbered (const struct codec_type *type, unsigned number)
{
    return number != 0 ? &type->fields[number - 1] : NULL;
}

static bool take_id (const struct codec_field *field, const void *value, struct id *out)
{
    if (field == NULL || field->kind != CODEC_ID || !fields_has (field, value))
        return false;
    memcpy (out, fields_at (value, field->offset), sizeof *out);
    return true;
}

/* How the buckets of this map are counted, and on whose clocks. */
static struct kind kind_here (struct fields_context *context, const struct web_type *web, const void *value)
{
    const struct codec_type *type = web->codec;
    const struct codec_field *own = numbered (type, web->bucket_kind);
    const struct kind *found = NULL;
    struct kind kind = {0};
    struct id offer;
    if (own != NULL && fields_has (own, value)) {
        const struct codec_field *minutes = fields_find (type, "slot_minutes", NULL);
        bool timed = minutes != NULL && fields_has (minutes, value);
        kind.bucket_s = zone_bucket_s (number_at (value, own), timed ? number_at (value, minutes) : 0);
        const struct codec_field *start = fields_find (type, "start_minute", NULL);
        kind.start_minute = start != NULL && fields_has (start, value) ? (uint8_t) number_at (value, start) : 0;
        (void) take_id (fields_find (type, "provider", NULL), value, &kind.provider);
    } else if (take_id (numbered (type, web->offer), value, &offer) ||
               take_id (numbered (type, web->entity), value, &offer)) {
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

static inline void write_number (uint64_t number, struct writer *out)
{
    char text[24];
    if (number <= INT64_MAX) {
        writer_integer (out, (int64_t) number);
        return;
    }
    snprintf (text, sizeof text, "%" PRIu64, number);
    writer_word (out, text);
}

/* Bytes that somebody wrote as a text are one again; others are "hex:...", as the command line has them. */
static void write_bytes (struct bytes in, struct writer *out)
{
    bool plain = codec_utf8_valid (in) && !(in.len >= 4 && memcmp (in.data, "hex:", 4) == 0);
    for (size_t i = 0; i < in.len; i++)
        plain = plain && in.data[i] != 0;
    if (plain) {
        writer_string (out, in);
        return;
    }
    char *text = malloc (in.len * 2 + 5);
    if (text == NULL) {
        out->failed = true;
        return;
    }
    memcpy (text, "hex:", 5);
    sodium_bin2hex (text + 4, in.len * 2 + 1, in.data, in.len);
    writer_word (out, text);
    free (text);
}

static void write_token (struct bytes in, struct writer *out)
{
    json_t *text = base64_json (in);
    if (text != NULL)
        writer_word (out, json_string_value (text));
    else
        out->failed = true;
    json_decref (text);
}

static void write_set (const struct codec_enum *set, uint64_t bits, struct writer *out)
{
    writer_begin_array (out);
    for (size_t i = 0; i < set->count; i++) {
        if ((bits & set->values[i].value) != 0)
            writer_word (out, set->values[i].name);
    }
    writer_end_array (out);
}

static inline void write_plain (struct fields_context *context, const struct codec_field *field,
    const struct web_field *web, const void *value, struct writer *out)
{
    char text[ID_TEXT_LEN + 1];
    struct bytes bytes;
    uint64_t number;
    if (field->kind == CODEC_UINT) {
        memcpy (&number, value, sizeof number);
        write_number (number, out);
    } else if (field->kind == CODEC_ID) {
        id_format (value, text);
        writer_word (out, text);
    } else if (field->kind == CODEC_TEXT) {
        memcpy (&bytes, value, sizeof bytes);
        writer_string (out, bytes);
    } else if (field->kind == CODEC_BYTES) {
        memcpy (&bytes, value, sizeof bytes);
        write_bytes (bytes, out);
    } else if (field->kind == CODEC_INT) {
        memcpy (&number, value, sizeof number);
        writer_integer (out, (int64_t) number);
    } else if (field->kind == CODEC_BOOL) {
        writer_boolean (out, *(const bool *) value);
    } else if (field->kind == CODEC_MAP) {
        fields_write_to (context, web->type, value, NULL, out);
    } else {
        memcpy (&number, value, sizeof number);
        const char *name = codec_enum_name (field->enumeration, number);
        if (name != NULL)
            writer_word (out, name);
        else
            write_number (number, out);
    }
}

/* One field, or one element of an array; `kind` is used for buckets alone. */
static void write_element (struct fields_context *context, const struct codec_field *field, const struct web_field *web,
    const struct kind *kind, const void *value, struct writer *out)
{
    char text[WHEN_TEXT_SIZE];
    struct bytes bytes;
    uint64_t number = 0;
    switch (web->form) {
    case WEB_PLAIN:
        write_plain (context, field, web, value, out);
        return;
    case WEB_METADATA: /* write_metadata writes the whole list */
        return;
    case WEB_TOKEN:
        memcpy (&bytes, value, sizeof bytes);
        write_token (bytes, out);
        return;
    case WEB_ZONE:
        writer_string (out, ((const struct time_zone *) value)->name);
        return;
    case WEB_SET:
        memcpy (&number, value, sizeof number);
        write_set (web->set, number, out);
        return;
    case WEB_TIME:
        memcpy (&number, value, sizeof number);
        when_write (number, text);
        break;
    case WEB_DAY:
        memcpy (&number, value, sizeof number);
        when_write_bucket (ZONE_DAY_S, NULL, number, text);
        break;
    case WEB_TO_BY_LAST:
    case WEB_BUCKET:
    case WEB_FROM:
    case WEB_TO_BY_COUNT: /* its caller has added the first one */
        memcpy (&number, value, sizeof number);
        number += web->form == WEB_TO_BY_LAST;
        when_write_phased (kind->bucket_s, zone_phase_s (kind->bucket_s, kind->start_minute), kind->zone, number, text);
        break;
    }
    writer_word (out, text);
}

/* A JSON object has each key once, so of entries with the same key the last one counts. */
static void write_metadata (const struct metadata_entry *entries, size_t count, struct writer *out)
{
    writer_begin_object (out);
    for (size_t i = 0; i < count; i++) {
        bool replaced = false;
        for (size_t later = i + 1; later < count && !replaced; later++)
            replaced = bytes_equal (entries[later].key, entries[i].key);
        if (replaced)
            continue;
        writer_name (out, entries[i].key);
        writer_string (out, entries[i].value);
    }
    writer_end_object (out);
}

static void write_array (struct fields_context *context, const struct codec_field *field, const struct web_field *web,
    const struct kind *kind, const void *value, struct writer *out)
{
    const void *elements;
    size_t count;
    memcpy (&elements, fields_at (value, field->offset), sizeof elements);
    memcpy (&count, fields_at (value, field->count_offset), sizeof count);
    if (web->form == WEB_METADATA) {
        write_metadata (elements, count, out);
        return;
    }
    writer_begin_array (out);
    for (size_t i = 0; i < count; i++)
        write_element (context, field, web, kind, fields_at (elements, i * field->element_size), out);
    writer_end_array (out);
}

/* A login's reply has its access token in two forms under one name, and HTTP shows the later one. */
static bool is_replaced (const struct web_type *type, uint32_t index, const void *value)
{
    for (uint32_t later = index + 1; later < type->codec->field_count; later++)
        if (strcmp (type->fields[later].name, type->fields[index].name) == 0 &&
            fields_has (&type->codec->fields[later], value))
            return true;
    return false;
}

void fields_write_to (struct fields_context *context, const struct web_type *type, const void *value,
    const struct codec_field_set *fields, struct writer *out)
{
    struct kind kind = {0}; /* looked up when the first bucket comes */
    bool known = false;
    uint64_t first = 0;
    const struct kind *around = context->around;
    struct kind own;
    if (type->bucket_kind != 0) { /* prices of an offer have its days */
        own = kind_here (context, type, value);
        context->around = &own;
    }
    writer_begin_object (out);
    for (uint32_t i = 0, count = type->codec->field_count; i < count; i++) {
        const struct codec_field *field = &type->codec->fields[i];
        const struct web_field *web = &type->fields[i];
        bool has = fields_has (field, value);
        /* A span says where it ends, also where the contract leaves the usual length of one out. */
        if ((!has && web->form != WEB_TO_BY_COUNT) || (fields != NULL && !codec_field_set_has (fields, i)))
            continue;
        if (field->secret && is_replaced (type, i, value))
            continue;
        if (web->form == WEB_TIME && !field->array && number_at (value, field) == UINT64_MAX)
            continue; /* never */
        if (web->form >= WEB_BUCKET && !known) {
            kind = kind_here (context, type, value);
            known = true;
        }
        if (web->form == WEB_FROM)
            first = number_at (value, field);
        writer_name_word (out, bytes_of (web->name, web->name_len));
        if (web->form == WEB_TO_BY_COUNT) {
            uint64_t end = first + (has ? number_at (value, field) : 1);
            write_element (context, field, web, &kind, &end, out);
        } else if (field->array) {
            write_array (context, field, web, &kind, value, out);
        } else if (web->form == WEB_PLAIN && field->kind == CODEC_UINT) { /* most fields are */
            write_number (number_at (value, field), out);
        } else {
            write_element (context, field, web, &kind, fields_at (value, field->offset), out);
        }
    }
    writer_end_object (out);
    context->around = around;
}

json_t *fields_write_some (struct fields_context *context, const struct web_type *type, const void *value,
    const struct codec_field_set *fields)
{
    struct writer out;
    writer_init (&out, WRITER_TREE);
    fields_write_to (context, type, value, fields, &out);
    json_t *tree = writer_result_tree (&out);
    writer_close (&out);
    return tree;
}

json_t *fields_write (struct fields_context *context, const struct web_type *type, const void *value)
{
    return fields_write_some (context, type, value, NULL);
}
