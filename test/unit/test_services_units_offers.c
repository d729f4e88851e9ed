/* How an offer with named units may be changed. Every call is followed by a recount. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/units_rig.h"

#define REFUSED STATUS_FAILED_PRECONDITION

/* Rooms A and B, and the suite S. */
static int setup (void **state)
{
    (void) state;
    setup_under (RULES_NEWEST, 5);
    return add_units (&room, "AB") != STATUS_OK || add_units (&suite, "S") != STATUS_OK;
}

static enum status patch (const struct id *offer, struct patch_offer_request request)
{
    request.offer = *offer;
    return world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &request);
}

static enum status end_at (const struct id *offer, uint64_t last)
{
    return patch (offer, (struct patch_offer_request){.has_last_bucket = true, .last_bucket = last});
}

static void test_units_offers__an_upgraded_stay_keeps_the_range_of_both_offers (void **state)
{
    (void) state;
    struct id guest = book (&alice, &room, today + 5, 1);
    assert_int_equal (assign (&guest, "S"), STATUS_OK);
    assert_refused (end_at (&room, today + 4), REFUSED, "BELOW_COMMITTED");
    assert_refused (end_at (&suite, today + 4), REFUSED, "BELOW_COMMITTED");
    assert_int_equal (end_at (&room, today + 5), STATUS_OK);
    assert_int_equal (patch (&room, (struct patch_offer_request){.has_capacity = true, .capacity = 0}), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &guest), STATUS_OK);
    assert_int_equal (end_at (&room, today + 4), STATUS_OK);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_units_offers__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (an_upgraded_stay_keeps_the_range_of_both_offers),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
