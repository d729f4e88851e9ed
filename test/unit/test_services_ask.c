/* Requests to several providers, of one shard and of two: booked once all have approved, over when one declines. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/pay.h"
#include "test/support/two_shards.h"

#define APPROVE RESERVE_DECISION_APPROVE
#define DECLINE RESERVE_DECISION_DECLINE

/* Another provider of that shard, whose desk is `desk`; he has one of it, and may approve each booking by hand. */
static struct id seller (struct world *world, const struct principal *desk, bool approval)
{
    struct principal admin = world_admin ();
    struct put_provider_request provider = {.provider = world_id (world),
        .kind = PROVIDER_KIND_BAND,
        .name = BYTES_LITERAL ("The Band"),
        .has_group = true,
        .group = world_group (world->config.shard)};
    assert_int_equal (world_call (world, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &provider), STATUS_OK);
    world_member (world, &provider.provider, desk, MEMBER_ROLE_STAFF);
    struct put_offer_request offer = world_offer_request (world, &provider.provider);
    offer.capacity = 1;
    offer.has_policy = true;
    offer.policy = (struct policy){.has_approval = true, .approval = approval};
    return world_put_offer (world, &offer);
}

static struct principal clerk, drummer;

static int setup_by_hand (void **state)
{
    (void) setup (state);
    clerk = world_principal (300, ROLE_CUSTOMER);
    drummer = world_principal (400, ROLE_CUSTOMER);
    hall = seller (w, &clerk, true);
    music = seller (o, &drummer, true);
    return 0;
}

static enum status decide (struct world *at, const struct principal *who, const struct id *id, uint64_t decision)
{
    struct reserve_decide_request request = {.reservation = *id, .decision = decision};
    return world_call (at, METHOD_NUMBER_RESERVE_DECIDE, who, &request);
}

static uint64_t stage (struct world *at, const struct id *id)
{
    return world_reservation (at, id).stage;
}

static struct id ask_both (struct id *part)
{
    struct id id = make (RESERVE_MODE_REQUEST, part);
    tell (w, o);
    assert_int_equal (world_reservation (w, &id).hold_expires_ms, w->now_ms + 86400000);
    return id;
}

static void test_services_ask__it_is_booked_once_both_have_approved (void **state)
{
    (void) state;
    for (int first = 0; first < 2; first++) { /* whoever is quicker */
        struct id part, id = ask_both (&part);
        assert_int_equal (stage (w, &id), RESERVE_STAGE_REQUESTED);
        assert_int_equal (stage (o, &part), RESERVE_STAGE_REQUESTED);
        assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id), STATUS_FAILED_PRECONDITION);
        assert_string_equal (w->reply.reason, "REQUESTED");
        if (first == 0)
            assert_int_equal (decide (w, &clerk, &id, APPROVE), STATUS_OK);
        else
            assert_int_equal (decide (o, &drummer, &part, APPROVE), STATUS_OK);
        tell (w, o);
        tell (o, w);
        assert_int_equal (stage (w, &id), RESERVE_STAGE_REQUESTED);
        assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id), STATUS_FAILED_PRECONDITION);
        if (first == 0)
            assert_int_equal (decide (o, &drummer, &part, APPROVE), STATUS_OK);
        else
            assert_int_equal (decide (w, &clerk, &id, APPROVE), STATUS_OK);
        tell (o, w);
        tell (w, o);
        assert_int_equal (stage (w, &id), RESERVE_STAGE_CONFIRMED);
        assert_int_equal (stage (o, &part), RESERVE_STAGE_CONFIRMED);
        assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
        tell (w, o);
        assert_int_equal (taken (w, &hall) + taken (o, &music), 0);
    }
}

static void test_services_ask__one_declines_and_the_other_is_free (void **state)
{
    (void) state;
    struct id part, id = ask_both (&part);
    assert_int_equal (decide (w, &clerk, &id, APPROVE), STATUS_OK);
    assert_int_equal (decide (o, &drummer, &part, DECLINE), STATUS_OK);
    tell (o, w);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_DECLINED);
    assert_int_equal (taken (w, &hall) + taken (o, &music), 0);
    id = ask_both (&part);
    assert_int_equal (decide (o, &drummer, &part, APPROVE), STATUS_OK);
    assert_int_equal (decide (w, &clerk, &id, DECLINE), STATUS_OK);
    tell (o, w); /* the band's yes comes too late */
    tell (w, o);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_DECLINED);
    assert_int_equal (stage (o, &part), RESERVE_STAGE_DECLINED);
    assert_int_equal (taken (w, &hall) + taken (o, &music), 0);
}

/* Who has approved and cannot keep it releases it: nobody gets half of what he asked for. */
static void test_services_ask__an_approval_is_taken_back (void **state)
{
    (void) state;
    struct id part, id = ask_both (&part);
    assert_int_equal (decide (o, &drummer, &part, APPROVE), STATUS_OK);
    assert_int_equal (decide (o, &drummer, &part, DECLINE), STATUS_FAILED_PRECONDITION);
    assert_string_equal (o->reply.reason, "ANSWERED");
    tell (o, w);
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_RELEASE, &drummer, &part), STATUS_OK);
    tell (o, w);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_DECLINED);
    id = ask_both (&part);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_RELEASE, &clerk, &id), STATUS_OK);
    tell (w, o);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_DECLINED);
    assert_int_equal (taken (w, &hall) + taken (o, &music), 0);
}

static void test_services_ask__nobody_answers_and_all_of_it_runs_out (void **state)
{
    (void) state;
    struct id part, id = ask_both (&part);
    assert_int_equal (decide (w, &clerk, &id, APPROVE), STATUS_OK);
    w->now_ms = o->now_ms += 86400000;
    assert_int_equal (decide (o, &drummer, &part, APPROVE), STATUS_OK);
    tell (o, w); /* too late */
    tell (w, o);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_EXPIRED);
    assert_int_equal (stage (o, &part), RESERVE_STAGE_EXPIRED);
    assert_int_equal (taken (w, &hall) + taken (o, &music), 0);
}

static void test_services_ask__who_sells_without_approval_is_not_asked (void **state)
{
    (void) state;
    hall = seller (w, &clerk, false);
    struct id part, id = ask_both (&part);
    struct reserve_get_request get = {.reservation = id};
    struct reserve_get_reply seen;
    assert_int_equal (decide (w, &clerk, &id, APPROVE), STATUS_FAILED_PRECONDITION);
    assert_string_equal (w->reply.reason, "ANSWERED");
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, &clerk, &get), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &seen);
    assert_int_equal (seen.reservation.stage, RESERVE_STAGE_HELD);
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, &alice, &get), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &seen);
    assert_int_equal (seen.reservation.stage, RESERVE_STAGE_REQUESTED);
    assert_int_equal (seen.reservation.stages[0], RESERVE_STAGE_HELD);
    assert_int_equal (seen.reservation.stages[1], RESERVE_STAGE_REQUESTED);
    assert_int_equal (decide (o, &drummer, &part, APPROVE), STATUS_OK);
    tell (o, w);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_CONFIRMED);
}

static void test_services_ask__providers_of_one_shard_answer_each_for_himself (void **state)
{
    (void) state;
    struct id evening = seller (w, &drummer, true), id;
    struct reserve_item items[] = {{.offer = hall, .first = 1}, {.offer = evening, .first = 1}};
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_REQUEST, items, 2, &id), STATUS_OK);
    assert_int_equal (decide (w, &drummer, &id, APPROVE), STATUS_OK);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_REQUESTED);
    assert_int_equal (decide (w, &drummer, &id, APPROVE), STATUS_FAILED_PRECONDITION);
    assert_string_equal (w->reply.reason, "ANSWERED");
    assert_int_equal (decide (w, &clerk, &id, APPROVE), STATUS_OK);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_CONFIRMED);
    items[0].first = items[1].first = 2;
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_REQUEST, items, 2, &id), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_RELEASE, &drummer, &id), STATUS_OK);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_DECLINED);
    assert_int_equal (taken_at (w, &hall, 2) + taken_at (w, &evening, 2), 0);
}

/* A part that the other shard's backup does not have is made anew, and still waits for its answer. */
static void test_services_ask__a_restore_approves_nothing (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_REQUEST, &part);
    struct txn_ask up = txn_give_up (&w->config, &part, 1, 1, &arena);
    assert_int_equal (deliver (o, &up), STATUS_OK);
    machine_rules (&w->state)->restored (&w->config, &w->state, 1, &arena);
    machine_rules (&o->state)->restored (&o->config, &o->state, 1, &arena);
    tell (w, o);
    tell (o, w);
    assert_int_equal (stage (o, &part), RESERVE_STAGE_REQUESTED);
    assert_int_equal (decide (w, &clerk, &id, APPROVE), STATUS_OK);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_REQUESTED);
    assert_int_equal (decide (o, &drummer, &part, APPROVE), STATUS_OK);
    tell (o, w);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_CONFIRMED);
}

static void prepay (struct world *at, const struct id *offer)
{
    struct principal admin = world_admin ();
    struct patch_offer_request patch = {.offer = *offer,
        .has_policy = true,
        .policy = {.has_approval = true, .approval = true, .has_prepaid = true, .prepaid = true}};
    assert_int_equal (world_call (at, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), STATUS_OK);
}

static void pay (struct world *at, const struct principal *who, const struct id *about, uint64_t way)
{
    struct pay_bill_reply bill;
    assert_int_equal (
        world_read (at, METHOD_NUMBER_PAY_BILL, who, &(struct pay_bill_request){.about = *about}), STATUS_OK);
    world_reply (at, &pay_bill_reply_type, &bill);
    struct pay_create_request create = {.payment = id_make (at->now_ms, id_hash (about), ++at->serial),
        .about = *about,
        .way = way,
        .has_provider = true,
        .provider = bill.bill.provider};
    struct pay_report_request report = {.payment = create.payment, .step = 1, .result = PAY_RESULT_DONE};
    assert_int_equal (world_call (at, METHOD_NUMBER_PAY_CREATE, who, &create), STATUS_OK);
    assert_int_equal (world_call (at, METHOD_NUMBER_PAY_REPORT, &node, &report), STATUS_OK);
}

/* Two approvals and two payments, with each of them coming last. */
static void test_services_ask__with_pay_later_the_last_step_books_it (void **state)
{
    (void) state;
    prepay (w, &hall);
    prepay (o, &music);
    for (int first = 0; first < 4; first++) {
        struct reserve_item items[2];
        struct reserve_create_request request = both (items, RESERVE_MODE_REQUEST);
        request.has_pay_later = request.pay_later = true;
        arena_reset (&arena);
        struct id call = world_id (w), id = request.reservation;
        struct txn_ask ask = prepare (&request, &call, ++w->serial);
        assert_int_equal (deliver (o, &ask), STATUS_OK);
        assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &call, &request, vote ()), STATUS_OK);
        struct id part = ask.about;
        tell (w, o);
        for (int step = first; step < first + 4; step++) {
            assert_int_equal (world_reservation (w, &id).state, RESERVE_STATE_HELD);
            if (step % 4 == 0)
                assert_int_equal (decide (w, &clerk, &id, APPROVE), STATUS_OK);
            else if (step % 4 == 1)
                assert_int_equal (decide (o, &drummer, &part, APPROVE), STATUS_OK);
            else if (step % 4 == 2)
                pay (w, &alice, &id, PAY_WAY_CARD);
            else
                pay (o, &drummer, &part, PAY_WAY_DESK);
            tell (o, w);
            tell (w, o);
        }
        assert_int_equal (stage (w, &id), RESERVE_STAGE_CONFIRMED);
        assert_int_equal (stage (o, &part), RESERVE_STAGE_CONFIRMED);
        assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
        tell (w, o);
    }
}

static void test_services_ask__with_pay_later_a_provider_who_is_added_counts_too (void **state)
{
    (void) state;
    struct reserve_item items[2];
    uint64_t version;
    const struct principal admin = world_admin ();
    const struct patch_offer_request at_once = {.offer = music, .has_policy = true, .policy.has_approval = true};
    prepay (w, &hall);
    prepay (o, &music);
    assert_int_equal (world_call (o, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &at_once), STATUS_OK);
    struct reserve_create_request request = both (items, RESERVE_MODE_REQUEST);
    request.has_pay_later = request.pay_later = true;
    request.items_count = 1;
    const struct id call = world_id (w), id = request.reservation;
    const struct reserve_move_request move = {.reservation = id, .items = items, .items_count = 2};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_OK);
    assert_int_equal (decide (w, &clerk, &id, APPROVE), STATUS_OK);
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move, &call, 1, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &call, &move, vote_on (version)), STATUS_OK);
    const struct id part = ask.about;
    tell (w, o);
    pay (w, &alice, &id, PAY_WAY_CARD);
    pay (o, &drummer, &part, PAY_WAY_DESK);
    tell (o, w);
    assert_int_equal (stage (w, &id), RESERVE_STAGE_CONFIRMED);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup_by_hand, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_ask__it_is_booked_once_both_have_approved),
        TEST (test_services_ask__one_declines_and_the_other_is_free),
        TEST (test_services_ask__an_approval_is_taken_back),
        TEST (test_services_ask__nobody_answers_and_all_of_it_runs_out),
        TEST (test_services_ask__who_sells_without_approval_is_not_asked),
        TEST (test_services_ask__providers_of_one_shard_answer_each_for_himself),
        TEST (test_services_ask__with_pay_later_the_last_step_books_it),
        TEST (test_services_ask__with_pay_later_a_provider_who_is_added_counts_too),
        TEST (test_services_ask__a_restore_approves_nothing),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
