/* A desk's lists cost the same behind 300,000 bookings as behind 3,000. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/desk_cost.h"

static void test_lookup_large__lists_cost_the_same_behind_300000_bookings (void **state)
{
    (void) state;
    assert_costs_as_behind_3000 (300000);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_lookup_large__lists_cost_the_same_behind_300000_bookings)};
    return cmocka_run_group_tests (tests, NULL, NULL);
}
