/* What only nodes may tell a shard, and how other calls meet a booking that has items in other shards. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/pay.h"
#include "test/support/two_shards.h"

static void test_services_between_shards__an_administrator_cannot_forge_news (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct id part, whole = make (RESERVE_MODE_BOOK, &part);
    tell (w, o);
    struct txn_news news = {
        .to = part, .from = whole, .version = 9, .has_state = true, .state = RESERVE_STATE_CANCELLED};
    struct txn_follow_request request = {.news = &news, .news_count = 1};
    assert_int_equal (world_call (o, METHOD_NUMBER_TXN_FOLLOW, &admin, &request), STATUS_PERMISSION_DENIED);
    assert_int_equal (taken (o, &music), 1);
}

static void test_services_between_shards__an_administrator_cannot_draw_on_a_wallet (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct pay_draw_request request = {.wallet = world_id (w),
        .payment = world_id (w),
        .step = 1,
        .kind = PAY_STEP_KIND_AUTHORIZE,
        .amount_minor = 100,
        .currency = BYTES_LITERAL ("GBP")};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_DRAW, &admin, &request), STATUS_PERMISSION_DENIED);
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_DRAW, &node, &request), STATUS_OK);
}

static void test_services_between_shards__a_list_by_day_passes_over_items_of_other_shards (void **state)
{
    (void) state;
    struct id part;
    (void) make (RESERVE_MODE_BOOK, &part);
    struct reserve_list_request request = {.has_guests = true, .guests = RESERVE_GUESTS_ARRIVING};
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, &alice, &request), STATUS_OK);
}

static void test_services_between_shards__a_booking_is_nobodys_customer (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct id part, whole = make (RESERVE_MODE_BOOK, &part);
    struct reserve_item item = {.offer = hall, .first = 2};
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_customer = true,
        .customer = whole};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &admin, &request), STATUS_INVALID_ARGUMENT);
    assert_string_equal (w->reply.reason, "BAD_ID");
    request.customer = request.reservation;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &admin, &request), STATUS_INVALID_ARGUMENT);
    request.customer = bob.id;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &admin, &request), STATUS_OK);
}

static void test_services_between_shards__a_part_refuses_its_offer_as_the_customer (void **state)
{
    (void) state;
    struct id id = world_id (w);
    struct reserve_item items[] = {{.offer = hall, .first = 2}, {.offer = music, .first = 2}};
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = items,
        .items_count = 2,
        .has_customer = true,
        .customer = music};
    alice = world_admin (); /* prepare calls as alice */
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_INVALID_ARGUMENT);
    assert_string_equal (o->reply.reason, "BAD_ID");
}

static void test_services_between_shards__a_part_that_ended_drops_its_prepared_move (void **state)
{
    (void) state;
    uint64_t version;
    struct id part, whole = make (RESERVE_MODE_HOLD, &part), request_id = world_id (w);
    tell (w, o);
    struct reserve_item items[2] = {{.offer = hall, .first = 1}, {.offer = music, .first = 2}};
    struct reserve_move_request move = {.reservation = whole, .items = items, .items_count = 2};
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move, &request_id, 2, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request_id, &move, vote_on (version)), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_RELEASE, &alice, &whole), STATUS_OK);

    /* The whole's answer to older news of the part overtakes the news of the move. */
    struct txn_news over = {.to = part, .from = whole, .has_state = true, .state = RESERVE_STATE_RELEASED};
    ask = txn_pass_on (2, &over, 1, &arena);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    tell (w, o);
    assert_int_equal (taken_at (o, &music, 1) + taken_at (o, &music, 2), 0);
}

static size_t count_changed (struct world *world)
{
    struct principal admin = world_admin ();
    struct reserve_list_request request = {.has_all_providers = true, .all_providers = true, .has_changed_since = true};
    struct reserve_list_reply reply;
    assert_int_equal (world_read (world, METHOD_NUMBER_RESERVE_LIST, &admin, &request), STATUS_OK);
    world_reply (world, &reserve_list_reply_type, &reply);
    return reply.reservations_count;
}

static void test_services_between_shards__a_sync_has_the_booking_once (void **state)
{
    (void) state;
    struct id part;
    (void) make (RESERVE_MODE_BOOK, &part);
    tell (w, o);
    assert_int_equal (count_changed (w), 1);
    assert_int_equal (count_changed (o), 0);
}

static void test_services_between_shards__the_whole_follows_a_check_out_and_its_undoing (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct id provider = id_make (o->now_ms, o->hash, 2001); /* the first id that `sell` made there */
    struct put_offer_request offer = world_offer_request (o, &provider);
    uint64_t today = o->now_ms / 86400000;
    offer.has_bucket_kind = true;
    offer.bucket_kind = BUCKET_KIND_NIGHT;
    offer.last_bucket = today + 10;
    struct reserve_item items[2] = {{.offer = hall, .first = 1}, world_item (&offer.offer, today, 3, 1)};
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = items, .items_count = 2};
    struct id room = world_put_offer (o, &offer), request_id = world_id (w);
    struct txn_ask ask = prepare (&request, &request_id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request_id, &request, vote ()), STATUS_OK);
    tell (w, o);
    struct reserve_attend_request part = {.reservation = ask.about};
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_CHECK_IN, &admin, &part), STATUS_OK);
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_CHECK_OUT, &admin, &part), STATUS_OK);
    tell (o, w);
    assert_int_equal (taken_at (o, &room, today + 1), 0);
    assert_int_equal (world_reservation (w, &request.reservation).freed_count, 1);
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_UNDO, &admin, &part), STATUS_OK);
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_UNDO, &admin, &part), STATUS_OK);
    tell (o, w);
    assert_int_equal (taken_at (o, &room, today + 1), 1);
    assert_int_equal (world_reservation (w, &request.reservation).freed_count, 0);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &request.reservation), STATUS_OK);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_between_shards__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (an_administrator_cannot_forge_news),
        TEST (an_administrator_cannot_draw_on_a_wallet),
        TEST (a_booking_is_nobodys_customer),
        TEST (a_sync_has_the_booking_once),
        TEST (the_whole_follows_a_check_out_and_its_undoing),

        TEST (a_part_refuses_its_offer_as_the_customer),
        TEST (a_part_that_ended_drops_its_prepared_move),
        TEST (a_list_by_day_passes_over_items_of_other_shards),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
