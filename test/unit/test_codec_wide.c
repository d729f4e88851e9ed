/* A map with as many fields as the codec allows. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <string.h>
#include <cmocka.h>

#include "schemas/runtime/codec.h"

#define REQUIRED_KEY 100

struct wide {
    bool has[CODEC_FIELDS_MAX];
    uint64_t values[CODEC_FIELDS_MAX];
};

static struct codec_field fields[CODEC_FIELDS_MAX];
static struct codec_type type = {.name = "wide",
    .fields = fields,
    .field_count = CODEC_FIELDS_MAX,
    .size = sizeof (struct wide),
    .depth = 1,
    .encoded_max = 2 + 4 * CODEC_FIELDS_MAX};

static int set_up (void **state)
{
    (void) state;
    for (uint32_t i = 0; i < CODEC_FIELDS_MAX; i++)
        fields[i] = (struct codec_field){.name = "field",
            .expected = "must be 0..255",
            .key = i + 1,
            .kind = CODEC_UINT,
            .optional = i + 1 != REQUIRED_KEY,
            .offset = offsetof (struct wide, values) + i * sizeof (uint64_t),
            .has_offset = offsetof (struct wide, has) + i * sizeof (bool),
            .element_size = sizeof (uint64_t),
            .max = 255};
    codec_field_set_add (&type.required, REQUIRED_KEY - 1);
    return 0;
}

static void test_codec_wide__every_field_comes_back (void **state)
{
    (void) state;
    for (size_t stride = 1; stride <= 3; stride++) {
        struct wide value, back;
        uint8_t out[2 + 4 * CODEC_FIELDS_MAX];
        size_t len = 0;
        memset (&value, 0, sizeof value);
        for (size_t i = 0; i < CODEC_FIELDS_MAX; i += stride) {
            value.has[i] = fields[i].optional;
            value.values[i] = i + 1;
        }
        assert_int_equal (codec_encode (&type, &value, out, sizeof out, &len), STATUS_OK);
        assert_int_equal (codec_decode (&type, bytes_of (out, len), CODEC_STRICT, NULL, &back, NULL), STATUS_OK);
        assert_memory_equal (&back, &value, sizeof value);
    }
}

/* Decodes a map with two keys from 24 to 255. Returns why it is refused, or "accepted". */
static const char *verdict (uint8_t first, uint8_t second, enum codec_mode mode)
{
    const uint8_t in[] = {0xa2, 0x18, first, 1, 0x18, second, 1};
    struct wide value;
    struct codec_error error;
    enum status status = codec_decode (&type, bytes_of (in, sizeof in), mode, NULL, &value, &error);
    return status == STATUS_OK ? "accepted" : error.message;
}

static void test_codec_wide__checks_the_keys_beyond_the_64th (void **state)
{
    (void) state;
    assert_string_equal (verdict (REQUIRED_KEY - 64, REQUIRED_KEY, CODEC_STRICT), "accepted");
    assert_string_equal (verdict (REQUIRED_KEY, REQUIRED_KEY - 64, CODEC_LENIENT), "accepted");
    assert_string_equal (verdict (REQUIRED_KEY, REQUIRED_KEY - 64, CODEC_STRICT), "is not in the order of the keys");
    assert_string_equal (verdict (REQUIRED_KEY, REQUIRED_KEY, CODEC_LENIENT), "is there twice");
    assert_string_equal (verdict (REQUIRED_KEY - 64, CODEC_FIELDS_MAX, CODEC_LENIENT), "is missing");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_codec_wide__every_field_comes_back),
        cmocka_unit_test (test_codec_wide__checks_the_keys_beyond_the_64th),
    };
    return cmocka_run_group_tests (tests, set_up, NULL);
}
