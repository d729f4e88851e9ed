/* The gateway's own JSON text and dates, compared with what jansson and the C library write. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/json/fields.h"
#include "router/gateway/json/when.h"
#include "schemas/formats/date.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/web.h"

#define VALUES_OF_A_TYPE 20
#define LAST_DAY 2932896 /* 9999-12-31 */

static const struct id night = {{1}}, hour = {{2}}, club = {{3}};
static const struct time_zone st_johns = {.offset_s = -12600};

static uint64_t next_random (uint64_t *seed)
{
    *seed = *seed * UINT64_C (6364136223846793005) + 1;
    return *seed >> 33;
}

static uint64_t some_number (const struct codec_field *field, uint64_t *seed)
{
    uint64_t choice = next_random (seed) % 4, span = field->max - field->min;
    if (choice < 2 || span == 0)
        return choice == 0 ? field->min : field->max;
    return field->min + (next_random (seed) >> next_random (seed) % 31) % span;
}

static void fill_map (const struct codec_type *type, uint8_t *value, struct arena *arena, uint64_t *seed);

static void fill_element (const struct codec_field *field, void *value, struct arena *arena, uint64_t *seed)
{
    static const char *const texts[] = {
        "", "plain", "a \"quote\", a \\ and a /", "line\nfeed\x01", "Zo\xc3\xab,", "hex:"};
    const char *text = texts[next_random (seed) % (sizeof texts / sizeof *texts)];
    bool odd = next_random (seed) % 2 == 1;
    if (field->kind == CODEC_MAP)
        fill_map (field->type, value, arena, seed);
    else if (field->kind == CODEC_BOOL)
        *(bool *) value = odd;
    else if (field->kind == CODEC_ID)
        *(struct id *) value = odd ? night : hour;
    else if (field->kind == CODEC_BYTES || field->kind == CODEC_TEXT)
        *(struct bytes *) value = bytes_text (field->kind == CODEC_BYTES && odd ? "\xff\x80" : text);
    else
        *(uint64_t *) value = some_number (field, seed);
}

static void fill_map (const struct codec_type *type, uint8_t *value, struct arena *arena, uint64_t *seed)
{
    memset (value, 0, type->size);
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        if (field->optional && next_random (seed) % 4 == 0)
            continue;
        if (field->optional)
            *(bool *) (value + field->has_offset) = true;
        if (!field->array) {
            fill_element (field, value + field->offset, arena, seed);
            continue;
        }
        size_t count = next_random (seed) % 3;
        uint8_t *elements = arena_alloc (arena, count * field->element_size);
        assert_non_null (elements);
        for (size_t k = 0; k < count; k++)
            fill_element (field, elements + k * field->element_size, arena, seed);
        memcpy (value + field->offset, &elements, sizeof elements);
        memcpy (value + field->count_offset, &count, sizeof count);
    }
}

/* Closes the writer. */
static void assert_text (struct writer *writer, const char *wanted)
{
    struct bytes text = writer_result_text (writer);
    assert_non_null (text.data);
    char *got = strndup ((const char *) text.data, text.len);
    assert_string_equal (got, wanted);
    assert_int_equal (text.len, strlen (wanted));
    free (got);
    writer_close (writer);
}

/* Closes the writer and takes the tree over. */
static void assert_as_jansson (struct writer *writer, json_t *tree)
{
    char *wanted = json_dumps (tree, JSON_COMPACT);
    assert_non_null (wanted);
    assert_text (writer, wanted);
    writer_json (writer, tree);
    assert_text (writer, wanted);
    free (wanted);
    json_decref (tree);
}

static void test_gateway_writer__a_tree_may_have_real_numbers_and_null (void **state)
{
    const char *text = "[null,0.5,-1.7976931348623157e308,{},[],{\"a\":null}]";
    json_t *tree = json_loads (text, 0, NULL);
    struct writer writer;
    (void) state;
    writer_init (&writer, WRITER_TEXT);
    writer_json (&writer, tree);
    assert_text (&writer, text);
    json_decref (tree);
}

static void test_gateway_writer__every_reply_is_the_text_that_jansson_writes (void **state)
{
    static uint8_t room[1 << 22];
    struct kinds *kinds = kinds_new ();
    uint64_t seed = 1;
    (void) state;
    kinds_put (kinds, &(struct kind){.offer = night, .bucket_s = ZONE_DAY_S, .until_ms = 9});
    kinds_put (kinds, &(struct kind){.offer = hour, .provider = club, .bucket_s = ZONE_HOUR_S, .until_ms = 9});
    kinds_put (kinds, &(struct kind){.offer = club, .zone = &st_johns, .until_ms = 9});
    for (size_t i = 0; i < (size_t) WEB_ROUTE_COUNT * VALUES_OF_A_TYPE; i++) {
        const struct web_type *type = web_routes[i % WEB_ROUTE_COUNT].reply;
        struct fields_context context = {.kinds = kinds, .now_ms = 1};
        struct writer writer;
        struct arena arena;
        arena_init (&arena, room, sizeof room);
        uint8_t *value = arena_alloc (&arena, type->codec->size);
        fill_map (type->codec, value, &arena, &seed);
        writer_init (&writer, WRITER_TEXT);
        fields_write_to (&context, type, value, NULL, &writer);
        assert_as_jansson (&writer, fields_write (&context, type, value));
    }
    kinds_destroy (&kinds);
}

/* The gateway writes such a result without the reply around it. */
static void test_gateway_writer__no_result_depends_on_the_reply_around_it (void **state)
{
    (void) state;
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++) {
        const struct codec_type *reply = web_routes[i].reply->codec;
        uint32_t index;
        const struct codec_field *result = fields_find (reply, web_routes[i].result, &index);
        if (result == NULL || result->array)
            continue;
        assert_int_equal (result->kind, CODEC_MAP);
        assert_int_equal (web_routes[i].reply->fields[index].form, WEB_PLAIN);
        assert_null (fields_find (reply, "bucket_kind", NULL));
    }
}

static void test_gateway_writer__a_login_shows_the_web_token_if_it_has_one (void **state)
{
    struct fields_context context = {0};
    struct login_reply reply = {.has_access_token = true, .access_token = bytes_text ("native")};
    const struct web_type *type = NULL;
    (void) state;
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++)
        type = web_routes[i].reply->codec == &login_reply_type ? web_routes[i].reply : type;
    reply.web_token = bytes_text ("web");
    for (int has_web = 0; has_web <= 1; has_web++) {
        reply.has_web_token = has_web;
        json_t *tree = fields_write (&context, type, &reply);
        assert_string_equal (json_string_value (json_object_get (tree, "access_token")), has_web ? "web" : "native");
        json_decref (tree);
    }
}

static void test_gateway_writer__every_character_is_escaped_in_names_and_long_texts (void **state)
{
    static char text[100000];
    struct writer writer;
    (void) state;
    for (size_t i = 0; i < sizeof text; i++)
        text[i] = (char) (i < 128 ? i : 1); /* the rest takes the most room */
    json_t *tree = json_object ();
    json_object_setn_new (tree, text, 128, json_stringn (text, sizeof text));
    writer_init (&writer, WRITER_TEXT);
    writer_begin_object (&writer);
    writer_name (&writer, bytes_of (text, 128));
    writer_string (&writer, bytes_of (text, sizeof text));
    writer_end_object (&writer);
    assert_as_jansson (&writer, tree);
}

static void test_gateway_writer__integers_of_every_length_are_exact (void **state)
{
    struct writer writer;
    json_t *tree = json_array ();
    (void) state;
    writer_init (&writer, WRITER_TEXT);
    writer_begin_array (&writer);
    for (int repeat = 0; repeat < 50; repeat++) { /* so that the text has to grow */
        for (uint64_t power = 1; power <= INT64_MAX; power *= 10) {
            const int64_t numbers[] = {(int64_t) power - 1, (int64_t) power, -(int64_t) power, INT64_MIN, INT64_MAX};
            for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
                writer_integer (&writer, numbers[i]);
                json_array_append_new (tree, json_integer (numbers[i]));
            }
        }
    }
    writer_end_array (&writer);
    assert_as_jansson (&writer, tree);
}

static void assert_day (uint64_t day)
{
    char got[WHEN_TEXT_SIZE], wanted[DATE_TEXT_SIZE];
    uint64_t time_s = day * ZONE_DAY_S + day * 7919 % ZONE_DAY_S;
    when_write_bucket (ZONE_DAY_S, NULL, day, got);
    assert_string_equal (got, date_format ((int64_t) time_s, "%Y-%m-%d", wanted));
    when_write (time_s * 1000, got);
    assert_string_equal (got, date_format ((int64_t) time_s, "%Y-%m-%dT%H:%M:%SZ", wanted));
}

static void test_gateway_writer__dates_are_those_of_the_c_library (void **state)
{
    char text[WHEN_TEXT_SIZE];
    (void) state;
    for (uint64_t day = 0; day < LAST_DAY; day += day < 160000 ? 1 : 97) /* every day until after the year 2400 */
        assert_day (day);
    assert_day (LAST_DAY);
    when_write (86399990, text);
    assert_string_equal (text, "1970-01-01T23:59:59.990Z");
    when_write_bucket (ZONE_HOUR_S, &st_johns, 48, text);
    assert_string_equal (text, "1970-01-02T20:30:00-03:30");
}

static void test_gateway_writer__an_object_is_continued_by_nested_and_by_empty_ones (void **state)
{
    json_t *parts = json_pack ("[{s:{}}, {}, {s:{s:i}}]", "a", "b", "c", 1);
    struct writer writer;
    (void) state;
    writer_init (&writer, WRITER_TEXT);
    for (size_t i = 0; i < json_array_size (parts); i++) {
        if (i > 0)
            writer_continue_object (&writer);
        writer_json (&writer, json_array_get (parts, i));
    }
    assert_as_jansson (&writer, json_pack ("{s:{}, s:{s:i}}", "a", "b", "c", 1));
    json_decref (parts);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_gateway_writer__an_object_is_continued_by_nested_and_by_empty_ones),
        cmocka_unit_test (test_gateway_writer__a_tree_may_have_real_numbers_and_null),
        cmocka_unit_test (test_gateway_writer__every_reply_is_the_text_that_jansson_writes),
        cmocka_unit_test (test_gateway_writer__no_result_depends_on_the_reply_around_it),
        cmocka_unit_test (test_gateway_writer__a_login_shows_the_web_token_if_it_has_one),
        cmocka_unit_test (test_gateway_writer__every_character_is_escaped_in_names_and_long_texts),
        cmocka_unit_test (test_gateway_writer__integers_of_every_length_are_exact),
        cmocka_unit_test (test_gateway_writer__dates_are_those_of_the_c_library),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
