/* Change requests in another shard than their booking. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/privacy.h"
#include "test/support/two_shards.h"

/* The band's day, which is all that the other shard has. */
static struct id book_band (void)
{
    struct reserve_item item = {.offer = music, .first = 1};
    struct reserve_create_request request = {.reservation = id_make (o->now_ms, id_hash (&music), ++o->serial),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1};
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_OK);
    return request.reservation;
}

static struct reserve_create_request change_of (const struct id *booking, struct reserve_item items[2], uint64_t day)
{
    struct reserve_create_request request = both (items, RESERVE_MODE_REQUEST);
    items[0].first = items[1].first = day;
    request.has_replaces = true;
    request.replaces = *booking;
    return request;
}

static struct id ask_hall (const struct principal *customer, const struct id *booking, uint64_t day)
{
    struct reserve_item items[2];
    struct reserve_create_request request = change_of (booking, items, day);
    request.items_count = 1;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, customer, &request), STATUS_OK);
    return request.reservation;
}

static struct id ask_both (const struct id *booking, uint64_t day)
{
    struct reserve_item items[2];
    const struct reserve_create_request request = change_of (booking, items, day);
    const struct id id = world_id (w);
    const struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, vote ()), STATUS_OK);
    return request.reservation;
}

static void cancel (const struct principal *who, const struct id *booking)
{
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, who, booking), STATUS_OK);
}

static void test_txn_requests__end_when_the_customer_cancels (void **state)
{
    (void) state;
    const struct id booking = book_band (), joint = ask_both (&booking, 2);
    for (uint64_t day = 3; day <= 8; day++)
        (void) ask_hall (&alice, &booking, day);
    const struct id strangers = ask_hall (&bob, &booking, 9);
    tell (w, o);
    assert_int_equal (taken_at (o, &music, 2), 1);
    cancel (&alice, &booking);
    tell (o, w);
    tell (w, o);
    assert_int_equal (world_reservation (w, &joint).stage, RESERVE_STAGE_RELEASED);
    assert_int_equal (taken_at (o, &music, 2), 0);
    for (uint64_t day = 2; day <= 8; day++)
        assert_int_equal (taken_at (w, &hall, day), 0);
    assert_int_equal (world_reservation (w, &strangers).state, RESERVE_STATE_HELD);
}

static void test_txn_requests__end_if_the_booking_hears_of_them_too_late (void **state)
{
    (void) state;
    struct txn_follow_reply reply;
    const struct id booking = book_band (), joint = ask_both (&booking, 2);
    cancel (&alice, &booking);
    tell (w, o);
    world_reply (o, &txn_follow_reply_type, &reply);
    assert_int_equal (reply.news_count, 1);
    const struct txn_ask back = txn_pass_on (w->config.shard, reply.news, reply.news_count, &arena);
    assert_int_equal (deliver (w, &back), STATUS_OK);
    assert_int_equal (world_reservation (w, &joint).stage, RESERVE_STAGE_RELEASED);
    tell (w, o);
    world_reply (o, &txn_follow_reply_type, &reply);
    assert_int_equal (reply.news_count, 0);
    assert_int_equal (taken_at (o, &music, 2), 0);
}

static void test_txn_requests__stay_when_the_desk_cancels (void **state)
{
    (void) state;
    struct txn_follow_reply reply;
    const struct id booking = book_band (), asked = ask_hall (&alice, &booking, 2);
    cancel (&node, &booking);
    tell (w, o);
    world_reply (o, &txn_follow_reply_type, &reply);
    assert_int_equal (reply.news_count, 0);
    tell (o, w);
    assert_int_equal (world_reservation (w, &asked).state, RESERVE_STATE_HELD);
}

static void test_txn_requests__are_exported_and_erased_with_their_booking (void **state)
{
    (void) state;
    struct privacy_export_reply exported;
    struct privacy_erase_reply erased;
    const struct id booking = book_band (), asked = ask_hall (&alice, &booking, 2);
    const struct privacy_request about = {.about = booking};
    (void) ask_hall (&bob, &booking, 3);
    tell (w, o);
    cancel (&alice, &booking);
    assert_int_equal (world_read (o, METHOD_NUMBER_PRIVACY_EXPORT, &alice, &about), STATUS_OK);
    world_reply (o, &privacy_export_reply_type, &exported);
    assert_int_equal (exported.related_count, 1);
    assert_true (id_equal (exported.related, &asked));
    assert_int_equal (world_call (o, METHOD_NUMBER_PRIVACY_ERASE, &alice, &about), STATUS_OK);
    world_reply (o, &privacy_erase_reply_type, &erased);
    assert_int_equal (erased.requests_count, 1);
    assert_true (id_equal (erased.requests, &asked));
}

/* Erasing the part erases this request, too. */
static void test_txn_requests__are_exported_with_the_part_in_their_shard (void **state)
{
    (void) state;
    struct privacy_export_reply exported;
    struct reserve_item items[2];
    struct id part;
    const struct id booking = make (RESERVE_MODE_BOOK, &part);
    struct reserve_create_request request = change_of (&booking, items, 2);
    request.reservation = id_make (o->now_ms, id_hash (&music), ++o->serial);
    request.items = items + 1;
    request.items_count = 1;
    tell (w, o);
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_OK);
    assert_int_equal (
        world_read (o, METHOD_NUMBER_PRIVACY_EXPORT, &alice, &(struct privacy_request){.about = part}), STATUS_OK);
    world_reply (o, &privacy_export_reply_type, &exported);
    assert_int_equal (exported.related_count, 1);
    assert_true (id_equal (exported.related, &request.reservation));
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_txn_requests__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (end_when_the_customer_cancels),
        TEST (end_if_the_booking_hears_of_them_too_late),
        TEST (stay_when_the_desk_cancels),
        TEST (are_exported_and_erased_with_their_booking),
        TEST (are_exported_with_the_part_in_their_shard),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
