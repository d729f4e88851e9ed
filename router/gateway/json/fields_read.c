/* From JSON to structs. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/json/base64.h"
#include "router/gateway/json/fields.h"
#include "router/gateway/json/when.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/common.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"
#include "schemas/zone/zone_file.h"

/* One map on its way: what its buckets wait for. */
struct reading {
    struct fields_context *context;
    const struct web_type *type;
    json_t *object;
    struct arena *arena;
    uint8_t *value;
};

/* Puts a name in front of what an inner map has said already. */
static enum status blame (struct fields_context *context, const char *name, size_t index, bool indexed)
{
    char inner[sizeof context->field], number[24] = "";
    memcpy (inner, context->field, sizeof inner);
    if (indexed)
        snprintf (number, sizeof number, "[%zu]", index);
    snprintf (
        context->field, sizeof context->field, "%.60s%s%s%.100s", name, number, inner[0] != '\0' ? "." : "", inner);
    return STATUS_INVALID_ARGUMENT;
}

static enum status refuse (struct fields_context *context, const char *name, const char *why)
{
    context->field[0] = '\0';
    snprintf (context->why, sizeof context->why, "%s", why);
    return blame (context, name, 0, false);
}

/* ---- the nearest known name */

static size_t min3 (size_t a, size_t b, size_t c)
{
    size_t least = a < b ? a : b;
    return least < c ? least : c;
}

/* Levenshtein's distance of two short names. */
static size_t distance (const char *a, const char *b)
{
    size_t row[65], len = strlen (b);
    if (strlen (a) > 64 || len > 64)
        return SIZE_MAX;
    for (size_t j = 0; j <= len; j++)
        row[j] = j;
    for (size_t i = 1; a[i - 1] != '\0'; i++) {
        size_t diagonal = row[0];
        row[0] = i;
        for (size_t j = 1; j <= len; j++) {
            size_t above = row[j];
            row[j] = min3 (above + 1, row[j - 1] + 1, diagonal + (a[i - 1] != b[j - 1]));
            diagonal = above;
        }
    }
    return row[len];
}

static enum status refuse_unknown (struct fields_context *context, const struct web_type *type, const char *name)
{
    const char *nearest = NULL;
    size_t best = SIZE_MAX, used = 0;
    char names[300] = "";
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const char *known = type->fields[i].name;
        if (fields_is_internal (&type->fields[i]))
            continue;
        size_t far = distance (name, known);
        if (far < best) {
            best = far;
            nearest = known;
        }
        if (used < sizeof names)
            used += (size_t) snprintf (names + used, sizeof names - used, "%s%s", i > 0 ? ", " : "", known);
    }
    char why[400];
    if (nearest == NULL)
        snprintf (why, sizeof why, "is not known here: there are no fields");
    else if (best <= 1 + strlen (nearest) / 3)
        snprintf (why, sizeof why, "is not known here; did you mean %s?", nearest);
    else
        snprintf (why, sizeof why, "is not known here; there are %s", names);
    return refuse (context, name, why);
}

/* ---- values */

static bool read_uint (const json_t *json, uint64_t *out)
{
    if (json_is_integer (json) && json_integer_value (json) >= 0) {
        *out = (uint64_t) json_integer_value (json);
        return true;
    }
    const char *text = json_string_value (json);
    if (text == NULL || text[0] < '0' || text[0] > '9')
        return false;
    char *end;
    errno = 0;
    *out = strtoull (text, &end, 10);
    return *end == '\0' && errno == 0;
}

static bool read_bool (const json_t *json, bool *out)
{
    const char *text = json_string_value (json);
    *out = json_is_true (json) || (text != NULL && strcmp (text, "true") == 0);
    return json_is_boolean (json) || *out || (text != NULL && strcmp (text, "false") == 0);
}

static bool read_hex (const char *digits, struct arena *arena, struct bytes *out)
{
    static const char known[] = "0123456789abcdef0123456789ABCDEF";
    size_t len = strlen (digits);
    uint8_t *data = len % 2 == 0 ? arena_alloc (arena, len / 2) : NULL;
    for (size_t i = 0; data != NULL && i < len; i++) {
        const char *digit = strchr (known, digits[i]);
        if (digit == NULL)
            return false;
        data[i / 2] = (uint8_t) (data[i / 2] << 4 | (digit - known) % 16);
    }
    *out = bytes_of (data, len / 2);
    return data != NULL;
}

static enum status read_word (
    struct fields_context *context, const char *name, const struct codec_enum *words, const json_t *json, uint64_t *out)
{
    const char *word = json_string_value (json);
    if (word != NULL && codec_enum_value (words, bytes_text (word), out) == STATUS_OK)
        return STATUS_OK;
    char why[400];
    size_t used = (size_t) snprintf (why, sizeof why, "must be");
    for (size_t i = 0; i < words->count && used < sizeof why - 40; i++)
        used += (size_t) snprintf (why + used, sizeof why - used, "%s %s",
            i == 0                  ? ""
            : i + 1 == words->count ? " or"
                                    : ",",
            words->values[i].name);
    return refuse (context, name, why);
}

static enum status read_set (
    struct fields_context *context, const char *name, const struct codec_enum *set, json_t *json, uint64_t *out)
{
    size_t index;
    json_t *word;
    *out = 0;
    if (!json_is_array (json))
        return refuse (context, name, "must be an array of words");
    json_array_foreach (json, index, word)
    {
        uint64_t bit;
        if (read_word (context, name, set, word, &bit) != STATUS_OK)
            return STATUS_INVALID_ARGUMENT;
        *out |= bit;
    }
    return STATUS_OK;
}

static enum status read_bytes (
    struct reading *reading, const struct codec_field *field, const char *name, const json_t *json, struct bytes *out)
{
    if (!json_is_string (json))
        return refuse (reading->context, name, "must be a text");
    *out = bytes_of (json_string_value (json), json_string_length (json));
    if (field->kind == CODEC_BYTES && strncmp (json_string_value (json), "hex:", 4) == 0 &&
        !read_hex (json_string_value (json) + 4, reading->arena, out))
        return refuse (reading->context, name, "must have pairs of hexadecimal digits after hex:");
    return STATUS_OK;
}

static enum status read_plain (
    struct reading *reading, const struct codec_field *field, const struct web_field *web, json_t *json, void *out)
{
    struct fields_context *context = reading->context;
    uint64_t number = 0;
    struct bytes bytes;
    enum status status;
    switch ((enum codec_kind) field->kind) {
    case CODEC_UINT:
        if (!read_uint (json, &number))
            return refuse (context, web->name, "must be a whole number that is not negative");
        memcpy (out, &number, sizeof number);
        return STATUS_OK;
    case CODEC_INT:
        if (!json_is_integer (json))
            return refuse (context, web->name, "must be a whole number");
        number = (uint64_t) json_integer_value (json);
        memcpy (out, &number, sizeof number);
        return STATUS_OK;
    case CODEC_BOOL:
        return read_bool (json, out) ? STATUS_OK : refuse (context, web->name, "must be true or false");
    case CODEC_TEXT:
    case CODEC_BYTES:
        status = read_bytes (reading, field, web->name, json, &bytes);
        memcpy (out, &bytes, sizeof bytes);
        return status;
    case CODEC_ID:
        if (!json_is_string (json) || id_parse (bytes_text (json_string_value (json)), out) != STATUS_OK)
            return refuse (context, web->name, "must be an id: 32 hexadecimal digits");
        return STATUS_OK;
    case CODEC_ENUM:
        status = read_word (context, web->name, field->enumeration, json, &number);
        memcpy (out, &number, sizeof number);
        return status;
    case CODEC_MAP:
        if (!json_is_object (json))
            return refuse (context, web->name, "must be an object");
        return fields_read (context, web->type, json, reading->arena, out);
    }
    return STATUS_INTERNAL;
}

/* ---- buckets */

/* The JSON of the field with that C name, or NULL. */
static json_t *given (const struct reading *reading, const char *name)
{
    uint32_t index;
    if (fields_find (reading->type->codec, name, &index) == NULL)
        return NULL;
    return json_object_get (reading->object, reading->type->fields[index].name);
}

/* How this map counts: by its own word, or by the offer that it or what is around it names. */
static struct kind kind_named (const struct reading *reading)
{
    struct kind slots = {0};
    json_t *own = given (reading, "bucket_kind"), *offer = given (reading, "offer"),
           *offers = given (reading, "offers");
    uint64_t word;
    struct id id = reading->context->about;
    if (reading->context->around != NULL && own == NULL && offer == NULL && offers == NULL)
        return *reading->context->around;
    if (own != NULL && json_is_string (own) &&
        codec_enum_value (&bucket_kind_enum, bytes_text (json_string_value (own)), &word) == STATUS_OK) {
        const json_t *minutes = given (reading, "slot_minutes");
        slots.bucket_s = zone_bucket_s (word, (uint64_t) json_integer_value (minutes));
        slots.pool = word == BUCKET_KIND_POOL;
        return slots;
    }
    if (offer == NULL && offers != NULL)
        offer = json_is_array (offers) ? json_array_get (offers, 0) : offers;
    if (offer != NULL &&
        (!json_is_string (offer) || id_parse (bytes_text (json_string_value (offer)), &id) != STATUS_OK))
        return slots; /* its own field will say so */
    const struct kind *known = id_is_zero (&id) ? NULL : fields_kind (reading->context, &id);
    if (known == NULL || (known->no_offer && reading->type->codec == &put_offer_request_type))
        return slots; /* a PUT creates the offer that is not there */
    return *known;
}

/* Where an offer's own hours or slots begin. If its request does not say, a stored offer keeps its start minute, and a new
 * one takes it from `from`, so that an offer that begins at midnight in India has India's full hours. */
static uint8_t start_minute_here (const struct reading *reading, uint32_t bucket_s)
{
    struct fields_context *context = reading->context;
    const char *from = json_string_value (json_object_get (reading->object, "from"));
    uint64_t minute = 0, time_ms = 0;
    if (read_uint (given (reading, "start_minute"), &minute))
        return (uint8_t) (minute % 60);
    const char *digits = json_string_value (given (reading, "offer"));
    struct id id;
    bool named = digits != NULL && id_parse (bytes_text (digits), &id) == STATUS_OK;
    const struct kind *stored = named ? fields_kind (context, &id) : NULL;
    if (stored != NULL && !stored->no_offer)
        return stored->start_minute;
    if (context->wanted_count > 0 || from == NULL || !when_read (from, &time_ms))
        return 0;
    minute = zone_start_minute (bucket_s, time_ms / 1000);
    if (minute > 0)
        json_object_set_new (reading->object, "start_minute", json_integer ((json_int_t) minute));
    return (uint8_t) minute;
}

static struct kind kind_here (const struct reading *reading)
{
    struct kind kind = kind_named (reading);
    if (zone_on_clock (kind.bucket_s) && fields_find (reading->type->codec, "start_minute", NULL) != NULL)
        kind.start_minute = start_minute_here (reading, kind.bucket_s);
    return kind;
}

static enum status refuse_offer (const struct reading *reading)
{
    uint32_t index;
    const struct codec_type *type = reading->type->codec;
    bool named = fields_find (type, "offer", &index) != NULL || fields_find (type, "offers", &index) != NULL;
    reading->context->no_offer = true;
    return refuse (reading->context, named ? reading->type->fields[index].name : "from", "names no offer");
}

/* True when it is absent: *bucket is then as it was. */
static enum status read_bucket (
    const struct reading *reading, const char *name, const struct kind *kind, const json_t *json, uint64_t *bucket)
{
    char number[24];
    const char *text = json_string_value (json);
    if (json_is_integer (json) && json_integer_value (json) >= 0) {
        snprintf (number, sizeof number, "%lld", (long long) json_integer_value (json));
        text = number;
    }
    if (text == NULL)
        return refuse (reading->context, name, "must be a text: a date, a time or a number, as the offer counts");
    /* Until the offer is known the text is not judged: it will be read again. */
    const char *why = when_read_bucket (kind->bucket_s, kind->start_minute, text, bucket);
    if (why != NULL && reading->context->wanted_count == 0)
        return kind->no_offer ? refuse_offer (reading) : refuse (reading->context, name, why);
    if (why != NULL)
        *bucket = 0;
    return STATUS_OK;
}

static void set_number (const struct reading *reading, uint32_t index, uint64_t number)
{
    const struct codec_field *field = &reading->type->codec->fields[index];
    memcpy (reading->value + field->offset, &number, sizeof number);
    if (field->optional)
        *(bool *) (reading->value + field->has_offset) = true;
}

/* `from` and `to` of a map into its first bucket and its last one, or how many. */
static enum status read_span (const struct reading *reading, uint32_t from_index, uint32_t to_index)
{
    json_t *from = json_object_get (reading->object, "from"), *to = json_object_get (reading->object, "to");
    const struct codec_field *first = &reading->type->codec->fields[from_index];
    uint64_t begin = 0, end;
    bool waits = from == NULL && to == NULL && first->optional;
    if (waits)
        return STATUS_OK;
    struct kind kind = kind_here (reading);
    if (from == NULL && kind.pool)
        begin = kind.first; /* there is no other */
    else if (from == NULL && !first->optional)
        return refuse (reading->context, "from", "is missing");
    else if (from == NULL && reading->type->fields[to_index].form == WEB_TO_BY_COUNT)
        return refuse (reading->context, "from", "is missing: to needs it");
    if (from != NULL && read_bucket (reading, "from", &kind, from, &begin) != STATUS_OK)
        return STATUS_INVALID_ARGUMENT;
    if (from != NULL || !first->optional || kind.pool)
        set_number (reading, from_index, begin);
    if (to_index == UINT32_MAX || (to == NULL && reading->type->codec->fields[to_index].optional))
        return STATUS_OK;
    if (to == NULL && !kind.pool)
        return refuse (reading->context, "to", "is missing; it is the exclusive end, such as the day of departure");
    end = begin + 1;
    if (to != NULL && read_bucket (reading, "to", &kind, to, &end) != STATUS_OK)
        return STATUS_INVALID_ARGUMENT;
    if (end <= begin && reading->context->wanted_count == 0)
        return refuse (
            reading->context, "to", "must come after from; it is the exclusive end, such as the day of departure");
    end = end <= begin ? begin + 1 : end;
    set_number (reading, to_index, reading->type->fields[to_index].form == WEB_TO_BY_LAST ? end - 1 : end - begin);
    return STATUS_OK;
}

/* ---- maps */

/* A time zone's name as what the provider's record keeps of it. */
static enum status read_zone (struct reading *reading, const char *name, const json_t *json, void *out)
{
    struct time_zone zone;
    struct zone_room *room = arena_alloc (reading->arena, sizeof *room);
    if (room == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    const char *text = json_string_value (json), *why = "must be a time zone such as Europe/London";
    if (text != NULL)
        why = zone_file_read (text, (int64_t) (reading->context->now_ms / 1000), room, &zone);
    if (why != NULL)
        return refuse (reading->context, name, why);
    memcpy (out, &zone, sizeof zone);
    return STATUS_OK;
}

static enum status read_element (
    struct reading *reading, const struct codec_field *field, const struct web_field *web, json_t *json, void *out)
{
    struct fields_context *context = reading->context;
    const char *text = json_string_value (json);
    uint64_t number = 0;
    struct bytes bytes = {0};
    enum status status = STATUS_OK;
    switch (web->form) {
    case WEB_TIME:
        if (text == NULL || !when_read (text, &number))
            return refuse (context, web->name, "must be a time such as 2027-01-31T18:00:00Z");
        break;
    case WEB_DAY:
        if (text == NULL || when_read_bucket (ZONE_DAY_S, 0, text, &number) != NULL)
            return refuse (context, web->name, "must be a date such as 2027-01-31");
        break;
    case WEB_SET:
        status = read_set (context, web->name, web->set, json, &number);
        break;
    case WEB_TOKEN:
        if (text == NULL || !base64_read (bytes_text (text), reading->arena, &bytes))
            return refuse (context, web->name, "must be copied unchanged from an earlier response");
        memcpy (out, &bytes, sizeof bytes);
        return STATUS_OK;
    case WEB_ZONE:
        return read_zone (reading, web->name, json, out);
    case WEB_BUCKET: {
        struct kind kind = kind_here (reading);
        status = read_bucket (reading, web->name, &kind, json, &number);
        break;
    }
    default:
        return read_plain (reading, field, web, json, out);
    }
    memcpy (out, &number, sizeof number);
    return status;
}

static int compare_keys (const void *a, const void *b)
{
    const struct metadata_entry *left = a, *right = b;
    return strcmp ((const char *) left->key.data, (const char *) right->key.data); /* JSON keys end with a NUL */
}

/* An object of texts, in which null stands for the empty text that removes a key. */
static enum status read_metadata (
    struct reading *reading, const struct codec_field *field, const char *name, json_t *json)
{
    char why[160];
    snprintf (why, sizeof why,
        "must be an object of at most %zu keys of 1 to %d bytes, each with a text of at most %d bytes",
        (size_t) field->count_max, METADATA_KEY_LEN_MAX, METADATA_VALUE_LEN_MAX);
    if (!json_is_object (json) || json_object_size (json) > field->count_max)
        return refuse (reading->context, name, why);
    struct metadata_entry *entries = arena_alloc (reading->arena, json_object_size (json) * sizeof *entries);
    size_t count = 0;
    const char *key;
    json_t *value;
    if (entries == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    json_object_foreach (json, key, value)
    {
        struct bytes text =
            json_is_string (value) ? bytes_of (json_string_value (value), json_string_length (value)) : bytes_text ("");
        if ((!json_is_string (value) && !json_is_null (value)) || key[0] == '\0' ||
            strlen (key) > METADATA_KEY_LEN_MAX || text.len > METADATA_VALUE_LEN_MAX)
            return refuse (reading->context, name, why);
        entries[count++] = (struct metadata_entry){.key = bytes_text (key), .value = text};
    }
    /* The keys of a JSON object have no order, and a retry must encode to the same request. */
    qsort (entries, count, sizeof *entries, compare_keys);
    void *elements = entries;
    memcpy (reading->value + field->offset, &elements, sizeof elements);
    memcpy (reading->value + field->count_offset, &count, sizeof count);
    return STATUS_OK;
}

static enum status read_array (struct reading *reading, uint32_t index, json_t *json)
{
    const struct codec_field *field = &reading->type->codec->fields[index];
    const struct web_field *web = &reading->type->fields[index];
    if (web->form == WEB_METADATA)
        return read_metadata (reading, field, web->name, json);
    bool alone = json_is_string (json); /* in a query, where it stood once */
    size_t count = alone ? 1 : json_array_size (json);
    if (!alone && !json_is_array (json))
        return refuse (reading->context, web->name, "must be an array");
    if (count > field->count_max)
        return refuse (reading->context, web->name, field->count_expected);
    uint8_t *elements = arena_alloc (reading->arena, count * field->element_size);
    if (elements == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    memset (elements, 0, count * field->element_size);
    for (size_t i = 0; i < count; i++) {
        json_t *element = alone ? json : json_array_get (json, i);
        enum status status = read_element (reading, field, web, element, elements + i * field->element_size);
        if (status == STATUS_INVALID_ARGUMENT && field->kind == CODEC_MAP && json_is_object (element))
            return blame (reading->context, web->name, i, true);
        if (status != STATUS_OK)
            return status;
    }
    memcpy (reading->value + field->offset, &elements, sizeof elements);
    memcpy (reading->value + field->count_offset, &count, sizeof count);
    return STATUS_OK;
}

static enum status read_field (struct reading *reading, uint32_t index, json_t *json)
{
    const struct codec_field *field = &reading->type->codec->fields[index];
    enum status status = field->array ? read_array (reading, index, json)
                                      : read_element (reading, field, &reading->type->fields[index], json,
                                            reading->value + field->offset);
    if (status == STATUS_OK && field->optional)
        *(bool *) (reading->value + field->has_offset) = true;
    if (status == STATUS_INVALID_ARGUMENT && !field->array && field->kind == CODEC_MAP && json_is_object (json))
        return blame (reading->context, reading->type->fields[index].name, 0, false);
    return status;
}

/* Elsewhere null means absent, but in these PATCH requests a caller expects it to remove something. */
static bool is_update_of_details (const struct codec_type *type, const struct codec_field *field)
{
    return (type == &reserve_update_request_type || type == &order_update_request_type) && field->kind == CODEC_MAP;
}

static enum status read_map (struct reading *reading)
{
    struct fields_context *context = reading->context;
    const struct web_type *type = reading->type;
    json_t *object = reading->object;
    const char *name;
    json_t *json;
    memset (reading->value, 0, type->codec->size);
    json_object_foreach (object, name, json)
    {
        if (fields_named (type, name) == UINT32_MAX)
            return refuse_unknown (context, type, name);
    }
    uint32_t from = UINT32_MAX, to = UINT32_MAX;
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const struct web_field *web = &type->fields[i];
        enum status status = STATUS_OK;
        json = json_object_get (object, web->name);
        if (web->form == WEB_FROM)
            from = i;
        else if (web->form == WEB_TO_BY_LAST || web->form == WEB_TO_BY_COUNT)
            to = i;
        else if (json != NULL && !json_is_null (json))
            status = read_field (reading, i, json);
        else if (json != NULL && type->codec == &contact_type) /* null removes a field, as the empty text does */
            *(bool *) (reading->value + type->codec->fields[i].has_offset) = true;
        else if (json != NULL && is_update_of_details (type->codec, &type->codec->fields[i]))
            status = refuse (context, web->name, "cannot be removed as a whole; give null for each of its keys");
        else if (!type->codec->fields[i].optional)
            status = refuse (context, web->name, "is missing");
        if (status != STATUS_OK)
            return status;
    }
    return from == UINT32_MAX ? STATUS_OK : read_span (reading, from, to);
}

enum status fields_read (
    struct fields_context *context, const struct web_type *type, json_t *object, struct arena *arena, void *value)
{
    struct reading reading = {.context = context, .type = type, .object = object, .arena = arena, .value = value};
    const struct kind *around = context->around;
    struct kind own;
    if (fields_find (type->codec, "bucket_kind", NULL) != NULL) { /* prices of an offer have its days */
        own = kind_here (&reading);
        context->around = &own;
    }
    enum status status = read_map (&reading);
    context->around = around;
    return status;
}
