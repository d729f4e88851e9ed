/* Numbers in text: what scanf and strtoul would let through is refused. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/runtime/digits.h"

static void test_digits__reads_every_number_up_to_its_limit (void **)
{
    uint64_t value = 1;
    assert_true (digits_parse ("0", "", 0, &value));
    assert_int_equal (value, 0);
    assert_true (digits_parse ("port=065535", "port=", UINT16_MAX, &value));
    assert_int_equal (value, UINT16_MAX);
    assert_true (digits_parse ("18446744073709551615", "", UINT64_MAX, &value));
    assert_int_equal (value, UINT64_MAX);
}

static void test_digits__refuses_anything_else_and_keeps_the_value (void **)
{
    static const char *const bad[] = {nullptr, "", "n", "n=", "m=1", "n= 1", "n=+1", "n=-1", "n=1 ", "n=1a", "n=0x1",
        "n=1.5", "n=18446744073709551616", "n=184467440737095516150"};
    uint64_t value = 7;
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_false (digits_parse (bad[i], "n=", UINT64_MAX, &value));
    assert_false (digits_parse ("65536", "", UINT16_MAX, &value));
    assert_int_equal (value, 7);
}

static void test_digits__one_scan_continues_another (void **)
{
    uint64_t from = 0, to = 0;
    assert_string_equal (digits_scan (digits_scan ("09af-AF0g", "", 16, 0xffff, &from), "-", 16, 0xffff, &to), "g");
    assert_int_equal (from, 0x9af);
    assert_int_equal (to, 0xaf0);
    assert_null (digits_scan (digits_scan ("-1", "", 10, 9, &from), "-", 10, 9, &to));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_digits__reads_every_number_up_to_its_limit),
        cmocka_unit_test (test_digits__refuses_anything_else_and_keeps_the_value),
        cmocka_unit_test (test_digits__one_scan_continues_another),
    };
    return cmocka_run_group_tests (tests, nullptr, nullptr);
}
