/* Reads the numbers, ids and requests of a script. */
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "schemas/runtime/placement_hash.h"
#include "test/bench/worst/worst.h"

#define CONSTANTS_MAX 128
#define ID_TIME_MS UINT64_C (1750000000000)

static struct {
    char name[24];
    int64_t value;
} constants[CONSTANTS_MAX];
static size_t constants_count;

void worst_parse_fail (const struct worst_parser *self, const char *what)
{
    fprintf (stderr, "line %u, i=%" PRId64 ": %s: %.40s\n", self->line, self->repetition, what, self->at);
    _Exit (2);
}

void worst_parse_define (struct bytes name, int64_t value)
{
    maitre_assert (constants_count < CONSTANTS_MAX && name.len < sizeof constants->name);
    memcpy (constants[constants_count].name, name.data, name.len);
    constants[constants_count++].value = value;
}

static void skip_space (struct worst_parser *self)
{
    self->at += strspn (self->at, " \n");
}

bool worst_parse_accept (struct worst_parser *self, const char *text)
{
    if (strncmp (self->at, text, strlen (text)) != 0)
        return false;
    self->at += strlen (text);
    skip_space (self);
    return true;
}

static void expect (struct worst_parser *self, const char *text)
{
    if (!worst_parse_accept (self, text))
        worst_parse_fail (self, "unexpected text");
}

struct bytes worst_parse_name (struct worst_parser *self)
{
    size_t len = 0;
    while (isalnum ((unsigned char) self->at[len]) || self->at[len] == '_' || self->at[len] == '.')
        len++;
    struct bytes name = bytes_of ((const uint8_t *) self->at, len);
    self->at += len;
    skip_space (self);
    return name;
}

static int64_t parse_operand (struct worst_parser *self)
{
    if (worst_parse_accept (self, "(")) {
        int64_t value = worst_parse_number (self);
        expect (self, ")");
        return value;
    }
    if (worst_parse_accept (self, "#"))
        return self->element;
    if (worst_parse_accept (self, "i"))
        return self->repetition;
    if (worst_parse_accept (self, "?"))
        return (int64_t) calls_below (self->world, INT32_MAX);
    struct bytes name = worst_parse_name (self);
    if (isdigit (name.data[0]))
        return strtoll ((const char *) name.data, NULL, 10);
    for (size_t i = constants_count; i-- > 0;)
        if (bytes_equal (name, bytes_text (constants[i].name)))
            return constants[i].value;
    worst_parse_fail (self, "unknown constant before");
}

static int64_t parse_product (struct worst_parser *self)
{
    int64_t value = parse_operand (self);
    while (*self->at == '*' || *self->at == '/' || *self->at == '%') {
        char sign = *self->at++;
        int64_t right = parse_operand (self);
        if (sign != '*' && right == 0)
            worst_parse_fail (self, "division by zero");
        value = sign == '*' ? value * right : sign == '/' ? value / right : value % right;
    }
    return value;
}

int64_t worst_parse_number (struct worst_parser *self)
{
    int64_t value = parse_product (self);
    while (*self->at == '+' || *self->at == '-')
        value += *self->at++ == '+' ? parse_product (self) : -parse_product (self);
    return value;
}

const struct calls_person *worst_parse_person (struct worst_parser *self)
{
    const char *begin = self->at;
    struct bytes name = worst_parse_name (self);
    for (size_t i = 0; i <= CALLS_PEOPLE; i++) {
        const struct calls_person *person = i < CALLS_PEOPLE ? &self->world->people[i] : &calls_node;
        if (bytes_equal (name, bytes_text (person->name)))
            return person;
    }
    self->at = begin;
    return NULL;
}

struct id worst_parse_id (struct worst_parser *self)
{
    const struct calls_person *person = worst_parse_person (self);
    if (person != NULL)
        return person->principal.id;
    if (worst_parse_accept (self, "first:")) {
        struct id id = worst_parse_id (self);
        const struct series_record *series = calls_decode (self->world, &series_record_type,
            calls_row (calls_shard_of (self->world, &id), key_entity (TABLE_SERIES, &id)));
        if (series == NULL)
            worst_parse_fail (self, "unknown series before");
        return series->entries[0].reservation;
    }
    uint32_t hash = placement_hash_group (bytes_text (worst_parse_accept (self, "far:") ? "distant" : WORST_GROUP));
    uint64_t number = (uint64_t) worst_parse_number (self);
    return id_make (ID_TIME_MS + number, hash, number * UINT64_C (0x9e3779b97f4a7c15));
}

static struct bytes parse_text (struct worst_parser *self, size_t len_max)
{
    enum { DIGITS_MAX = 24 };
    char *text = calls_zero (&self->world->step_arena, len_max + DIGITS_MAX);
    const char *ends = worst_parse_accept (self, "\"") ? "\"" : " \n]}";
    size_t len = 0;
    while (strchr (ends, *self->at) == NULL && len <= len_max) {
        char next = *self->at++;
        if (next == '(') {
            len += (size_t) snprintf (text + len, DIGITS_MAX, "%" PRId64, worst_parse_number (self));
            self->at += *self->at == ')';
        } else if (next == '~') {
            size_t filler = strcspn (self->at, ends);
            for (; filler > 0 && len + filler <= len_max; len += filler)
                memcpy (text + len, self->at, filler);
            self->at += filler;
        } else {
            text[len++] = next;
        }
    }
    expect (self, ends[0] == '"' ? ends : "");
    return bytes_of ((const uint8_t *) text, len);
}

static uint64_t parse_member (struct worst_parser *self, const struct codec_enum *enumeration)
{
    struct bytes name = worst_parse_name (self);
    for (size_t i = 0; i < enumeration->count; i++)
        if (bytes_equal (name, bytes_text (enumeration->values[i].name)))
            return enumeration->values[i].value;
    worst_parse_fail (self, "unknown value before");
}

static void parse_value (struct worst_parser *self, const struct codec_field *field, uint8_t *value)
{
    switch ((enum codec_kind) field->kind) {
    case CODEC_UINT:
    case CODEC_INT:
        *(int64_t *) value = worst_parse_number (self);
        break;
    case CODEC_BOOL:
        *(bool *) value = worst_parse_number (self) != 0;
        break;
    case CODEC_BYTES:
    case CODEC_TEXT:
        *(struct bytes *) value = parse_text (self, field->max);
        break;
    case CODEC_ID:
        *(struct id *) value = worst_parse_id (self);
        break;
    case CODEC_ENUM:
        *(uint64_t *) value = parse_member (self, field->enumeration);
        break;
    case CODEC_MAP:
        expect (self, "{");
        worst_parse_fields (self, field->type, value);
        expect (self, "}");
        break;
    }
}

static void parse_array (struct worst_parser *self, const struct codec_field *field, uint8_t *map)
{
    uint8_t *elements = calls_zero (&self->world->step_arena, field->count_max * field->element_size);
    int64_t outer = self->element, times = *self->at == '[' ? 1 : worst_parse_number (self);
    size_t count = 0;
    expect (self, "[");
    const char *begin = self->at;
    for (int64_t i = 0; i < times; i++) {
        self->element = outer * times + i;
        for (self->at = begin; *self->at != ']' && count < field->count_max; count++)
            parse_value (self, field, elements + count * field->element_size);
    }
    expect (self, "]");
    self->element = outer;
    *(uint8_t **) (map + field->offset) = elements;
    *(size_t *) (map + field->count_offset) = count;
}

void worst_parse_fields (struct worst_parser *self, const struct codec_type *type, uint8_t *map)
{
    while (*self->at != '\0' && *self->at != '}') {
        const struct codec_field *field = codec_field_by_name (type, worst_parse_name (self));
        if (field == NULL)
            worst_parse_fail (self, "unknown field before");
        expect (self, "=");
        if (field->optional)
            *(bool *) (map + field->has_offset) = true;
        if (field->array)
            parse_array (self, field, map);
        else
            parse_value (self, field, map + field->offset);
    }
}
