/* Words of a command line as JSON fields.
 */
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "client/formats/date_show.h"
#include "client/formats/json_value.h"
#include "client/formats/period_text.h"
#include "client/formats/word_set.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/common.h"
#include "schemas/generated/reserve.h"
#include "schemas/zone/zone_file.h"

#define WORD_MAX 4600

static json_t *refuse (struct json_value_error *error, const char *field, const char *what, const char *word)
{
    snprintf (error->text, sizeof error->text, "%s %s, not %.80s", field, what, word);
    return NULL;
}

bool json_value_is_bucket (const struct codec_field *field)
{
    static const char *const names[] = {"first", "last", "bucket", "first_bucket", "last_bucket"};
    for (size_t i = 0; field->kind == CODEC_UINT && i < sizeof names / sizeof *names; i++)
        if (strcmp (field->name, names[i]) == 0)
            return true;
    return false;
}

/* The number of a bucket, or a date that only the offer can number: it stays a text, spelled in one way. */
static json_t *bucket_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    struct date date;
    char text[DATE_TEXT_SIZE];
    enum date_verdict verdict = date_read (word, DATE_ORDER_UNKNOWN, &date);
    if (verdict != DATE_FINE) {
        snprintf (error->text, sizeof error->text, "%s: %.80s %s", field->name, word, date_why (verdict));
        return NULL;
    }
    if (date.seconds % 60 != 0)
        return refuse (error, field->name, "must be a time without seconds, such as 2027-03-28T09:30", word);
    return json_string (date_write (&date, text));
}

/* A day of the provider's calendar. */
static json_t *day_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    struct date date;
    enum date_verdict verdict = date_read (word, DATE_ORDER_UNKNOWN, &date);
    if (verdict == DATE_FINE && date.hour < 0)
        return json_integer (date.day);
    snprintf (error->text, sizeof error->text, "%s: %.80s %s", field->name, word,
        verdict == DATE_FINE ? "must be a date alone, such as 24 Dec 2026" : date_why (verdict));
    return NULL;
}

bool json_value_is_day (const struct codec_field *field)
{
    return field->kind == CODEC_UINT && field->max == DAY_NUMBER_MAX;
}

const char *json_value_local_option (const struct codec_field *field)
{
    static const char *const options[][2] = {{"changed_since", "since"}, {"starts_ms", "starts"}, {"ends_ms", "ends"}};
    for (size_t i = 0; i < sizeof options / sizeof *options; i++)
        if (strcmp (field->name, options[i][0]) == 0)
            return options[i][1];
    return NULL;
}

bool json_value_is_time (const struct codec_field *field)
{
    return json_value_local_option (field) != NULL;
}

static bool is_local_option (const struct codec_field *field, const char *name)
{
    const char *option = json_value_local_option (field);
    return option != NULL && strcmp (option, name) == 0;
}

/* A moment, in UTC unless the word has an offset. */
static json_t *time_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    struct date date;
    enum date_verdict verdict = date_read (word, DATE_ORDER_UNKNOWN, &date);
    if (verdict == DATE_FINE)
        return json_integer (date_utc_ms (&date) > 0 ? date_utc_ms (&date) : 0);
    snprintf (error->text, sizeof error->text, "%s: %.80s %s", field->name, word, date_why (verdict));
    return NULL;
}

/* "18:30" as minutes since midnight. */
static json_t *clock_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    static const char digits[] = "0123456789";
    size_t len = strspn (word, digits);
    bool fine =
        len >= 1 && len <= 2 && word[len] == ':' && strspn (word + len + 1, digits) == 2 && word[len + 3] == '\0';
    long hour = fine ? strtol (word, NULL, 10) : 0, minute = fine ? strtol (word + len + 1, NULL, 10) : 0;
    if (!fine || hour > 23 || minute > 59)
        return refuse (error, field->name, "must be a time such as 18:30", word);
    return json_integer (hour * 60 + minute);
}

/* "staff,operator" as a set of bits. */
static bool parse_roles (const char *word, json_int_t *out)
{
    *out = 0;
    while (*word != '\0') {
        size_t len = strcspn (word, ",+");
        uint64_t bit;
        if (codec_enum_value (&role_enum, bytes_of (word, len), &bit) != STATUS_OK)
            return false;
        *out |= (json_int_t) bit;
        word += len + (word[len] != '\0');
    }
    return true;
}

static json_t *set_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    char why[WORD_SET_WHY_SIZE];
    uint64_t set;
    if (word_set_read (word_set_of (field), word, &set))
        return json_integer ((json_int_t) set);
    return refuse (error, field->name, word_set_why (word_set_of (field), why), word);
}

bool json_value_is_local_time (const struct codec_field *field)
{
    return strcmp (field->name, "wanted_ms") == 0 || strcmp (field->name, "promised_ms") == 0;
}

static json_t *number_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    json_int_t special;
    char *end;
    word += strspn (word, " ");
    if (strcmp (field->name, "roles") == 0 && parse_roles (word, &special))
        return json_integer (special);
    if (word_set_of (field) != NULL)
        return set_word (field, word, error);
    if (json_value_is_local_time (field) && word[strspn (word, "0123456789")] != '\0')
        return json_string (word); /* until the provider's time zone is known */
    if (strcmp (field->name, "line") == 0 && word[strspn (word, "0123456789")] != '\0')
        return json_string (word); /* a dish's name, until its order is known */
    if (json_value_is_bucket (field) && word[strspn (word, "0123456789")] != '\0')
        return bucket_word (field, word, error);
    if (json_value_is_time (field) && word[strspn (word, "0123456789")] != '\0')
        return time_word (field, word, error);
    if (json_value_is_day (field) && word[strspn (word, "0123456789")] != '\0')
        return day_word (field, word, error);
    if (strcmp (field->name, "from_minute") == 0 && strchr (word, ':') != NULL)
        return clock_word (field, word, error);
    bool negative = field->kind == CODEC_INT && word[0] == '-';
    errno = 0;
    unsigned long long value = strtoull (word + negative, &end, 10);
    if (errno != 0 || *end != '\0' || !isdigit ((unsigned char) word[negative]) || (negative && value > INT64_MAX))
        return refuse (error, field->name, "must be a number", word);
    if (negative)
        return json_integer (-(json_int_t) value);
    return value > INT64_MAX ? json_string (word) : json_integer ((json_int_t) value);
}

/* The colon of 09:00 behind a date: two digits follow. */
static bool is_clock (const char *part, const char *behind)
{
    struct date date;
    return strspn (behind, "0123456789") == 2 && strchr (part, ':') == NULL &&
           date_read (part, DATE_ORDER_UNKNOWN, &date) == DATE_FINE && date.hour >= 0;
}

/* Cuts the part before the next separator off, as strsep does; one that a space follows belongs to a text ("Tea, black"). */
static char *next_part (char **rest, char separator)
{
    char *part = *rest;
    for (char *at = part; (at = strchr (at, separator)) != NULL; at++) {
        if (at[1] == ' ')
            continue;
        *at = '\0';
        if (separator != ':' || !is_clock (part, at + 1)) {
            *rest = at + 1;
            return part;
        }
        *at = separator;
    }
    *rest = NULL;
    return part;
}

/* "Europe/London" as the offsets that its record keeps. */
static json_t *zone_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    struct zone_room *room = malloc (sizeof *room);
    struct time_zone zone;
    const char *why = room != NULL ? zone_file_read (word, time (NULL), room, &zone) : "is too much for the memory";
    json_t *object = why == NULL ? json_value_from (field->type, &zone) : NULL;
    if (why != NULL)
        snprintf (error->text, sizeof error->text, "%s: %.80s %s", field->name, word, why);
    free (room);
    return object;
}

/* "101+102" */
static json_t *prefixes_word (const struct codec_field *field, char *word, struct json_value_error *error)
{
    json_t *array = json_array ();
    while (word != NULL) {
        if (json_array_append_new (array, json_value_word (field, strsep (&word, "+"), error)) != 0) {
            json_decref (array);
            return NULL;
        }
    }
    return array;
}

static json_t *map_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    char copy[WORD_MAX], *rest = copy;
    json_t *object = json_object ();
    if (strlen (word) >= sizeof copy)
        return refuse (error, field->name, "is too long", "this");
    memcpy (copy, word, strlen (word) + 1);
    for (uint32_t i = 0; rest != NULL; i++) {
        char *part = next_part (&rest, ':');
        if (*part == '\0' && (i > 0 || field->type->fields[0].optional)) /* left out */
            continue;
        json_t *value = field->type == &delivery_zone_type && i == 0 ? prefixes_word (field->type->fields, part, error)
                        : i < field->type->field_count ? json_value_word (&field->type->fields[i], part, error)
                                                       : NULL;
        if (i >= field->type->field_count)
            refuse (error, field->name, "has too many parts between colons", word);
        if (value == NULL) {
            json_decref (object);
            return NULL;
        }
        json_object_set_new (object, field->type->fields[i].name, value);
    }
    return object;
}

static json_int_t millionths (double degrees)
{
    return (json_int_t) (degrees * 1e6 + (degrees < 0 ? -0.5 : 0.5));
}

/* "51.501,-0.1416" */
static json_t *location_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    char *comma, *end = NULL;
    double latitude = strtod (word, &comma), longitude = *comma == ',' ? strtod (comma + 1, &end) : 0;
    if (comma == word || end == NULL || end == comma + 1 || *end != '\0' || !(latitude >= -90 && latitude <= 90) ||
        !(longitude >= -180 && longitude <= 180))
        return refuse (error, field->name, "must be a latitude and a longitude such as 51.501,-0.1416", word);
    return json_pack (
        "{s:I,s:I}", "latitude_millionths", millionths (latitude), "longitude_millionths", millionths (longitude));
}

static bool is_period (const struct codec_field *field)
{
    return field->type == &opening_time_type || field->type == &opening_period_type ||
           field->type == &weekly_period_type;
}

/* "fri sat 18:00-01:00". The other periods have some of a weekly period's fields. */
static json_t *period_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    struct weekly_period period;
    if (period_text_read (word, &period))
        return json_value_from (&weekly_period_type, &period);
    snprintf (error->text, sizeof error->text, "%s: %.80s is no %s; write %s18:00-23:00", field->name, word,
        strcmp (field->name, "times") == 0 ? "opening time" : "period",
        field->type != &opening_period_type ? "fri sat " : "");
    return NULL;
}

/* "crm=4711". The value may contain any character. */
static json_t *metadata_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    const char *equals = strchr (word, '=');
    json_t *entry =
        equals != NULL ? json_pack ("{s:s%, s:s}", "key", word, (size_t) (equals - word), "value", equals + 1) : NULL;
    return entry != NULL ? entry : refuse (error, field->name, "must be KEY=VALUE in UTF-8", word);
}

json_t *json_value_word (const struct codec_field *field, const char *word, struct json_value_error *error)
{
    switch ((enum codec_kind) field->kind) {
    case CODEC_UINT:
    case CODEC_INT:
        return number_word (field, word, error);
    case CODEC_BOOL:
        if (strcmp (word, "true") == 0 || strcmp (word, "false") == 0)
            return json_boolean (word[0] == 't');
        return refuse (error, field->name, "must be true or false", word);
    case CODEC_MAP:
        if (is_period (field))
            return period_word (field, word, error);
        if (field->type == &seating_shift_type)
            return refuse (error, field->name, "are set with maitre catalog shift", "with this option");
        if (field->type == &location_type)
            return location_word (field, word, error);
        return (field->type == &time_zone_type ? zone_word : map_word) (field, word, error);
    case CODEC_BYTES:
    case CODEC_TEXT:
    case CODEC_ID:
    case CODEC_ENUM: {
        json_t *text = json_string (word);
        uint64_t value;
        if (text == NULL)
            return refuse (error, field->name, "must be UTF-8", "this");
        if (field->kind != CODEC_ENUM || json_value_enum (field, text, &value, error) == STATUS_OK)
            return text;
        json_decref (text);
        return NULL;
    }
    }
    return NULL;
}

static void spell (const char *name, char out[64])
{
    snprintf (out, 64, "%s", name);
    for (char *at = out; *at != '\0'; at++)
        if (*at == '-')
            *at = '_';
}

bool json_value_is_open (const struct codec_field *field)
{
    return field->kind == CODEC_MAP && !field->array && field->type != &time_zone_type &&
           field->type != &terms_charge_type && field->type != &location_type && field->type != &reserve_item_type &&
           !is_period (field);
}

const struct codec_field *json_value_field (const struct codec_type *type, const char *name)
{
    char spelled[64];
    spell (name, spelled);
    for (uint32_t i = 0; strcmp (name, "at") == 0 && i < type->field_count; i++)
        if (json_value_is_local_time (&type->fields[i]))
            return &type->fields[i];
    const struct codec_field *field = codec_field_by_name (type, bytes_text (spelled));
    for (uint32_t i = 0; field == NULL && i < type->field_count; i++)
        if (json_value_is_open (&type->fields[i]))
            field = codec_field_by_name (type->fields[i].type, bytes_text (spelled));
        else if (is_local_option (&type->fields[i], name))
            field = &type->fields[i];
    return field;
}

/* The object that holds the field: the message itself, or the map in it that has such a field. */
static json_t *holder (const struct codec_type *type, json_t *object, const struct codec_field *field)
{
    if (field >= type->fields && field < type->fields + type->field_count)
        return object;
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_type *inner = type->fields[i].type;
        if (!json_value_is_open (&type->fields[i]) || field < inner->fields ||
            field >= inner->fields + inner->field_count)
            continue;
        json_t *map = json_object_get (object, type->fields[i].name);
        if (map == NULL) {
            map = json_object ();
            json_object_set_new (object, type->fields[i].name, map);
        }
        return map;
    }
    return NULL;
}

bool json_value_set (
    const struct codec_type *type, json_t *object, const char *name, const char *word, struct json_value_error *error)
{
    const struct codec_field *field = json_value_field (type, name);
    if (field == NULL) {
        snprintf (error->text, sizeof error->text, "--%.60s is no option here; see --help", name);
        return false;
    }
    json_t *in = holder (type, object, field);
    if (field->type == &terms_charge_type || field->type == &cancel_step_type || is_local_option (field, name)) {
        /* words until the currency or the time zone is known */
        json_t *words = json_string (word);
        return words != NULL ? json_object_set_new (in, field->name, words) == 0
                             : refuse (error, field->name, "must be UTF-8", "this") != NULL;
    }
    if (!field->array) {
        json_t *value = json_value_word (field, word, error);
        return value != NULL && json_object_set_new (in, field->name, value) == 0;
    }
    json_t *array = json_object_get (in, field->name);
    if (array == NULL) {
        array = json_array ();
        json_object_set_new (in, field->name, array);
    }
    if (strcmp (field->name, "payments") == 0 && strcmp (word, "none") == 0)
        return true;
    if (field->type == &metadata_entry_type) {
        json_t *entry = metadata_word (field, word, error);
        return entry != NULL && json_array_append_new (array, entry) == 0;
    }
    char copy[WORD_MAX], *rest = copy;
    if (strlen (word) >= sizeof copy) {
        refuse (error, field->name, "is too long", "this");
        return false;
    }
    memcpy (copy, word, strlen (word) + 1);
    bool texts = field->kind == CODEC_MAP || field->kind == CODEC_ID || field->kind == CODEC_TEXT;
    while (rest != NULL) {
        json_t *value = json_value_word (field, texts ? next_part (&rest, ',') : strsep (&rest, ","), error);
        if (value == NULL || json_array_append_new (array, value) != 0)
            return false;
    }
    return true;
}
