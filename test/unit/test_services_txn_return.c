/* A provider that leaves a booking over two shards, and comes back. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/pay.h"
#include "test/support/two_shards.h"

/* A move that includes the other shard, which then hears of it. */
static void move_apart (const struct id *id, const struct reserve_item *items, size_t count, uint64_t attempt)
{
    struct reserve_move_request move = {
        .reservation = *id, .items = (struct reserve_item *) items, .items_count = count};
    const struct id request_id = world_id (w);
    uint64_t version;
    const struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move, &request_id, attempt, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request_id, &move, vote_on (version)), STATUS_OK);
    tell (w, o);
}

static struct id ask_to_pay_later (struct reserve_item items[2], struct id *part)
{
    struct reserve_create_request request = both (items, RESERVE_MODE_REQUEST);
    const struct id id = world_id (w);
    request.has_pay_later = request.pay_later = true;
    const struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, vote ()), STATUS_OK);
    tell (w, o);
    *part = ask.about;
    return request.reservation;
}

static enum status offer_price (struct world *world, const struct id *id)
{
    struct reserve_decide_request offer = {.reservation = *id,
        .decision = RESERVE_DECISION_APPROVE,
        .has_prices = true,
        .prices = &(struct item_price){1, 300},
        .prices_count = 1};
    return world_call (world, METHOD_NUMBER_RESERVE_DECIDE, &node, &offer);
}

/* A part with payments returns under its old id. */
static void pay_part (const struct id *part)
{
    struct pay_create_request pay = {.payment = id_make (o->now_ms, id_hash (part), ++o->serial),
        .about = *part,
        .way = PAY_WAY_DESK,
        .has_amount_minor = true,
        .amount_minor = 100};
    assert_int_equal (world_call (o, METHOD_NUMBER_PAY_CREATE, &node, &pay), STATUS_OK);
    struct pay_report_request done = {.payment = pay.payment, .step = 1, .result = PAY_RESULT_DONE};
    assert_int_equal (world_call (o, METHOD_NUMBER_PAY_REPORT, &node, &done), STATUS_OK);
    tell (o, w);
}

static void drop_part (const struct id *id)
{
    struct reserve_item item = {.offer = hall, .first = 1};
    struct reserve_move_request move = {.reservation = *id, .items = &item, .items_count = 1};
    const struct id request_id = world_id (w);
    const struct bytes votes = txn_votes (NULL, 0, world_reservation (w, id).version, RULES_NEWEST, &arena);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request_id, &move, votes), STATUS_OK);
}

static void set_approval (bool approval)
{
    struct patch_offer_request patch = {
        .offer = music, .has_policy = true, .policy = {.has_approval = true, .approval = approval}};
    assert_int_equal (world_call (o, METHOD_NUMBER_CATALOG_PATCH_OFFER, &node, &patch), STATUS_OK);
}

static void test_txn_return__a_part_that_returns_forgets_a_withdrawal_that_is_over (void **state)
{
    (void) state;
    const struct principal desk = world_principal (300, ROLE_CUSTOMER | ROLE_STAFF);
    struct id part, id = make (RESERVE_MODE_BOOK, &part), provider = world_reservation (w, &id).providers[0];
    const struct reserve_item band = {.offer = music, .first = 1};
    world_member (w, &provider, &desk, MEMBER_ROLE_STAFF);
    tell (w, o);
    pay_part (&part);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &id), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).answers_count, 1);
    drop_part (&id);
    tell (w, o);
    tell (o, w);
    move_apart (&id, &band, 1, 3);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CONFIRMED);
    assert_int_equal (world_reservation (o, &part).answers_count, 0);
}

static void test_txn_return__a_part_that_returns_to_a_hold_has_no_old_offer (void **state)
{
    (void) state;
    struct id part;
    struct reserve_item items[2];
    set_approval (true);
    const struct id id = ask_to_pay_later (items, &part);
    assert_int_equal (offer_price (o, &part), STATUS_OK);
    tell (o, w);
    tell (w, o);
    pay_part (&part);
    drop_part (&id);
    tell (w, o);
    tell (o, w);
    assert_int_equal (world_reservation (o, &part).answers_count, 1);
    set_approval (false);
    move_apart (&id, items, 2, 3);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_HELD);
    assert_int_equal (world_reservation (o, &part).answers_count, 0);
}

static void test_txn_return__a_provider_that_returns_to_a_booking_has_no_old_offer (void **state)
{
    (void) state;
    struct id part;
    struct reserve_item items[2];
    set_approval (true);
    const struct id id = ask_to_pay_later (items, &part);
    assert_int_equal (offer_price (o, &part), STATUS_OK);
    tell (o, w);
    drop_part (&id);
    tell (w, o);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).answers_count, 1);
    set_approval (false);
    move_apart (&id, items, 2, 3);
    assert_int_equal (world_reservation (w, &id).answers_count, 0);
}

/* The hall offers another price, is dropped and taken again, which leaves a hold that any payment books. */
static void test_txn_return__a_payment_to_a_part_without_a_deposit_books_the_hold (void **state)
{
    (void) state;
    struct id part;
    struct reserve_item items[2];
    const struct id id = ask_to_pay_later (items, &part);
    assert_int_equal (offer_price (w, &id), STATUS_OK);
    move_apart (&id, items + 1, 1, 2);
    move_apart (&id, items, 2, 3);
    assert_int_equal (world_reservation (w, &id).state, RESERVE_STATE_HELD);
    pay_part (&part);
    assert_int_equal (world_reservation (w, &id).state, RESERVE_STATE_CONFIRMED);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_txn_return__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_part_that_returns_forgets_a_withdrawal_that_is_over),
        TEST (a_part_that_returns_to_a_hold_has_no_old_offer),
        TEST (a_provider_that_returns_to_a_booking_has_no_old_offer),
        TEST (a_payment_to_a_part_without_a_deposit_books_the_hold),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
