/* Moves over two shards between offers that share a resource. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/two_shards.h"

static struct id offer_on_stage (const struct id *provider)
{
    struct bytes stage = BYTES_LITERAL ("Stage");
    struct put_offer_request request = world_offer_request (o, provider);
    request.has_bucket_kind = request.has_use = request.use.has_resources = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    request.first_bucket = o->now_ms / 86400000;
    request.last_bucket = request.first_bucket + 30;
    request.capacity = 1;
    request.use.resources = &stage;
    request.use.resources_count = 1;
    return world_put_offer (o, &request);
}

static void test_txn_resources__a_part_is_no_rival_of_its_own_move (void **state)
{
    (void) state;
    struct catalog_get_reply sold;
    assert_int_equal (
        world_read (o, METHOD_NUMBER_CATALOG_GET, &alice, &(struct catalog_get_request){music}), STATUS_OK);
    world_reply (o, &catalog_get_reply_type, &sold);
    const struct id band = sold.offer.provider, duo = offer_on_stage (&band), quartet = offer_on_stage (&band);
    struct reserve_item items[2];
    const struct reserve_create_request booking = both (items, RESERVE_MODE_BOOK);
    const struct id first = world_id (w), second = world_id (w);
    uint64_t version;
    items[1] = (struct reserve_item){.offer = duo, .first = o->now_ms / 86400000 + 9};
    const struct txn_ask made = prepare (&booking, &first, 1);
    assert_int_equal (deliver (o, &made), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &first, &booking, vote ()), STATUS_OK);
    tell (w, o);

    const struct reserve_move_request move = {.reservation = booking.reservation, .items = items, .items_count = 2};
    items[1].offer = quartet;
    const struct txn_ask moved = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move, &second, 9, &version);
    assert_int_equal (deliver (o, &moved), STATUS_OK);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &second, &move, vote_on (version)), STATUS_OK);
    tell (w, o);
    assert_int_equal (taken_at (o, &duo, items[1].first), 0);
    assert_int_equal (taken_at (o, &quartet, items[1].first), 1);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (test_txn_resources__a_part_is_no_rival_of_its_own_move, setup, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
