/* What the code expects of the compiler beyond the C standard. The top CMakeLists.txt sets the flags for it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

union message {
    uint8_t smallest;
    uint8_t largest[256];
};

[[gnu::noinline]] static void fill_stack (void)
{
    [[maybe_unused]] volatile uint8_t bytes[4096];
    for (size_t i = 0; i < sizeof bytes; i++)
        bytes[i] = 0xff;
}

[[gnu::noinline]] static size_t uncleared_bytes (void)
{
    volatile union message message = {0};
    size_t count = 0;
    for (size_t i = 0; i < sizeof message.largest; i++)
        count += message.largest[i] != 0;
    return count;
}

static void test_compiler__a_zero_initialiser_clears_the_whole_union ([[maybe_unused]] void **state)
{
    fill_stack ();
    assert_int_equal (uncleared_bytes (), 0);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_compiler__a_zero_initialiser_clears_the_whole_union),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
