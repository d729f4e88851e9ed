/* What happens without a further step of the customer: a paid hold is confirmed, an approved move is made, and a
 * provider that returns has its price again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/payers_rig.h"

static struct id asked_for (uint64_t day, const struct id *replaces)
{
    struct reserve_item item = world_item (&twin, day, 1, 1);
    const struct id id = world_id (w);
    assert_int_equal (CALL (&alice, RESERVE_CREATE, reserve_create, id, RESERVE_MODE_REQUEST, &item, 1,
                          SET (pay_later, true), .has_replaces = replaces != NULL,
                          .replaces = replaces != NULL ? *replaces : id, SET (auto_move, replaces != NULL)),
        STATUS_OK);
    return id;
}

static void approve_at (struct id id, uint64_t price_minor)
{
    DO (RESERVE_DECIDE, reserve_decide, id, RESERVE_DECISION_APPROVE,
        LIST (prices, struct item_price, {1, price_minor}));
}

static struct id offer_with_deposit (void)
{
    patch_offer ((struct patch_offer_request){
        .offer = twin, .has_terms = true, .terms = {.has_deposit = true, .deposit = {TERMS_CHARGE_KIND_PERCENT, 100}}});
    const struct id id = asked_for (today + 10, NULL);
    approve_at (id, 15000);
    return id;
}

static enum reserve_state state_after_paying (struct id id)
{
    const struct id payment = world_id (w);
    assert_int_equal (
        CALL (&alice, PAY_CREATE, pay_create, .payment = payment, .about = id, .way = PAY_WAY_CARD), STATUS_OK);
    report_done (&payment, 1);
    return (enum reserve_state) world_reservation (w, &id).state;
}

static void test_accept__a_payment_alone_accepts_no_other_price (void **state)
{
    (void) state;
    assert_int_equal (state_after_paying (offer_with_deposit ()), RESERVE_STATE_HELD);
}

static void test_accept__the_last_deposit_confirms_an_accepted_offer (void **state)
{
    (void) state;
    const struct id id = offer_with_deposit ();
    assert_int_equal (CALL (&alice, RESERVE_CONFIRM, reserve_confirm, id, SET (when_paid, true)), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).state, RESERVE_STATE_HELD);
    assert_int_equal (state_after_paying (id), RESERVE_STATE_CONFIRMED);
}

static void test_accept__another_total_needs_new_consent (void **state)
{
    (void) state;
    const struct id id = offer_with_deposit ();
    const struct reserve_item item = {.offer = twin, .first = today + 10, SET (agreed_price_minor, 19000)};
    assert_int_equal (CALL (&alice, RESERVE_CONFIRM, reserve_confirm, id, SET (when_paid, true)), STATUS_OK);
    assert_int_equal (world_move (w, &desk, &id, &item, 1), STATUS_OK);
    assert_int_equal (state_after_paying (id), RESERVE_STATE_HELD);
    assert_int_equal (CALL (&alice, RESERVE_CONFIRM, reserve_confirm, id, SET (when_paid, true)), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).state, RESERVE_STATE_CONFIRMED);
}

static void test_accept__a_withdrawal_needs_new_consent_even_at_the_same_total (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&twin, today + 10, 1, 1), world_item (&evening, today + 10, 1, 1)};
    const struct id id = world_id (w);
    patch_offer ((struct patch_offer_request){
        .offer = twin, .has_terms = true, .terms = {.has_deposit = true, .deposit = {TERMS_CHARGE_KIND_PERCENT, 100}}});
    patch_offer ((struct patch_offer_request){.offer = evening, SET (price_minor, 0)});
    assert_int_equal (CALL (&alice, RESERVE_CREATE, reserve_create, id, RESERVE_MODE_HOLD, items, 2), STATUS_OK);
    assert_int_equal (CALL (&alice, RESERVE_CONFIRM, reserve_confirm, id, SET (when_paid, true)), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_RELEASE, &drummer, &id), STATUS_OK);
    assert_int_equal (state_after_paying (id), RESERVE_STATE_HELD);
}

static enum status move_automatically (const struct principal *who, struct id id, uint64_t day)
{
    struct reserve_item item = world_item (&twin, day, 1, 1);
    return CALL (who, RESERVE_MOVE, reserve_move, id, &item, 1, SET (automatic, true));
}

static void test_accept__an_automatic_move_costs_no_more (void **state)
{
    (void) state;
    const struct id id = stay_of (1);
    approve_at (asked_for (today + 20, &id), 11001);
    approve_at (asked_for (today + 30, &id), 9000);
    assert_refused (move_automatically (&admin, id, today + 20), STATUS_ABORTED, "PRICE_CHANGED");
    assert_refused (move_automatically (&desk, id, today + 30), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
    assert_int_equal (move_automatically (&admin, id, today + 30), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).total_minor, 9000);
}

static void test_accept__an_automatic_move_has_the_customers_rights (void **state)
{
    (void) state;
    const struct id id = stay_of (1);
    patch_offer ((struct patch_offer_request){.offer = twin, .has_policy = true, .policy = {SET (approval, true)}});
    assert_refused (move_automatically (&admin, id, today + 20), STATUS_FAILED_PRECONDITION, "NEEDS_APPROVAL");
}

static void test_accept__a_band_that_returns_keeps_its_price_for_that_day (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&twin, today + 10, 1, 1), world_item (&evening, today + 10, 1, 1)},
                        agreed = items[1];
    const struct id id = book_items (&alice, items, 2);
    agreed.has_agreed_price_minor = true;
    agreed.agreed_price_minor = 300;
    assert_int_equal (world_move (w, &drummer, &id, &agreed, 1), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &drummer, &id), STATUS_OK);
    assert_int_equal (world_move (w, &alice, &id, items, 2), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).total_minor, 11300);
    assert_int_equal (world_resolve (w, CANCEL, &drummer, &id), STATUS_OK);
    items[1].first++;
    assert_int_equal (world_move (w, &alice, &id, items, 2), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).total_minor, 11500);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_accept__a_payment_alone_accepts_no_other_price),
        TEST (test_accept__the_last_deposit_confirms_an_accepted_offer),
        TEST (test_accept__another_total_needs_new_consent),
        TEST (test_accept__a_withdrawal_needs_new_consent_even_at_the_same_total),
        TEST (test_accept__an_automatic_move_costs_no_more),
        TEST (test_accept__an_automatic_move_has_the_customers_rights),
        TEST (test_accept__a_band_that_returns_keeps_its_price_for_that_day),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
