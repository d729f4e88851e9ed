/* Who waits for items of two shards: he is tried as a whole once both say that theirs are free, and gets all of it or nothing. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/two_shards.h"

/* Joins the waiting list for slot 1 of both. */
static struct id join (const struct principal *who)
{
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_WAITLIST);
    struct id id = world_id (w);
    struct txn_ask ask = prepare (&request, &id, 1), up = txn_give_up (&w->config, &ask.about, 1, 1, &arena);
    (void) deliver (o, &ask);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, who, &id, &request, vote ()), STATUS_OK);
    if (w->reply.waits)
        assert_int_equal (deliver (o, &up), STATUS_OK); /* as the leader does */
    return request.reservation;
}

static uint64_t stage (const struct id *id)
{
    return world_reservation (w, id).stage;
}

/* The leader's part: asks the other shard, then tries. False when one of them says no. */
static bool look (const struct id *id)
{
    struct txn_look_reply reply;
    struct txn_ask ask;
    if (!machine_rules (&w->state)->txn_look (&w->config, &w->state, id, 0, w->now_ms, &arena, &ask))
        return false;
    assert_int_equal (ask.method, METHOD_NUMBER_TXN_LOOK);
    void *request = arena_alloc (&arena, txn_look_request_type.size);
    assert_int_equal (codec_decode (&txn_look_request_type, ask.body, CODEC_STRICT, &arena, request, NULL), STATUS_OK);
    assert_int_equal (world_read (o, ask.method, &node, request), STATUS_OK);
    world_reply (o, &txn_look_reply_type, &reply);
    if (!reply.free)
        return false;
    assert_true (machine_rules (&w->state)->txn_look (&w->config, &w->state, id, ask.shard, w->now_ms, &arena, &ask));
    assert_int_equal (ask.method, METHOD_NUMBER_TXN_TRY);
    return true;
}

static enum status try (const struct id *id, uint64_t attempt, struct id *part)
{
    struct txn_try_request request = {.reservation = *id};
    uint64_t version;
    struct id own = world_id (w);
    struct txn_ask ask = ask_for (METHOD_NUMBER_TXN_TRY, &request, &own, attempt, &version);
    *part = ask.about;
    (void) deliver (o, &ask);
    return world_call_as (w, METHOD_NUMBER_TXN_TRY, &node, &own, &request, vote_on (version));
}

static void test_services_apart__he_gets_both_once_both_are_free (void **state)
{
    (void) state;
    struct id part, theirs = world_take (o, &bob, RESERVE_MODE_BOOK, &music, 1, 1);
    struct id ours = world_take (w, &bob, RESERVE_MODE_BOOK, &hall, 1, 1), id = join (&alice), next = {{0}};
    assert_int_equal (stage (&id), RESERVE_STAGE_WAITING);
    assert_int_equal (world_reservation (w, &id).items_count, 2);
    assert_true (txn_next_waiting (&w->state, &next));
    assert_true (id_equal (&next, &id));
    assert_false (txn_next_waiting (&w->state, &next));
    assert_false (look (&id));
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &bob, &ours), STATUS_OK);
    assert_int_equal (stage (&id), RESERVE_STAGE_WAITING); /* half of it is no use */
    assert_int_equal (taken (w, &hall), 0);
    assert_false (look (&id));
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &bob, &theirs), STATUS_OK);
    assert_true (look (&id));
    assert_int_equal (try (&id, 2, &part), STATUS_OK);
    tell (w, o);
    assert_int_equal (stage (&id), RESERVE_STAGE_HELD);
    assert_int_equal (world_reservation (w, &id).total_minor, 1000);
    assert_int_equal (world_reservation (w, &id).hold_expires_ms, w->now_ms + 3600000);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_HELD);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CONFIRMED);
    assert_false (txn_next_waiting (&w->state, &next));
}

static void test_services_apart__what_is_free_is_held_at_once (void **state)
{
    (void) state;
    struct id id = join (&alice);
    assert_int_equal (stage (&id), RESERVE_STAGE_HELD);
    tell (w, o);
    assert_int_equal (taken (w, &hall) + taken (o, &music), 2);
}

/* Somebody was quicker: he waits on, and nothing stays taken for him. */
static void test_services_apart__a_try_that_fails_changes_nothing (void **state)
{
    (void) state;
    struct id part, ours = world_take (w, &bob, RESERVE_MODE_BOOK, &hall, 1, 1), id = join (&alice);
    assert_int_equal (taken (o, &music), 0);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &bob, &ours), STATUS_OK);
    assert_true (look (&id));
    world_take (o, &bob, RESERVE_MODE_BOOK, &music, 1, 1);
    assert_int_equal (try (&id, 2, &part), STATUS_FAILED_PRECONDITION);
    assert_string_equal (w->reply.reason, "SOLD_OUT");
    assert_int_equal (stage (&id), RESERVE_STAGE_WAITING);
    assert_int_equal (taken (w, &hall), 0);
}

static void test_services_apart__who_has_left_is_not_tried (void **state)
{
    (void) state;
    struct id part, theirs = world_take (o, &bob, RESERVE_MODE_BOOK, &music, 1, 1), id = join (&alice), next = {{0}};
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &bob, &theirs), STATUS_OK);
    assert_true (look (&id));
    struct txn_try_request request = {.reservation = id};
    uint64_t version;
    struct id own = world_id (w);
    struct txn_ask ask = ask_for (METHOD_NUMBER_TXN_TRY, &request, &own, 2, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    part = ask.about;
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_RELEASE, &alice, &id), STATUS_OK); /* meanwhile */
    assert_int_equal (world_call_as (w, METHOD_NUMBER_TXN_TRY, &node, &own, &request, vote_on (version)), STATUS_OK);
    assert_true (w->reply.waits); /* the leader gives up what was prepared */
    ask = txn_give_up (&w->config, &part, 2, 2, &arena);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (stage (&id), RESERVE_STAGE_LEFT);
    assert_int_equal (taken (w, &hall) + taken (o, &music), 0);
    assert_false (txn_next_waiting (&w->state, &next));
}

/* What is wrong with one of them is said at once, though another is sold out. */
static void test_services_apart__nobody_waits_for_what_is_not_for_sale (void **state)
{
    (void) state;
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_WAITLIST);
    struct principal admin = world_admin ();
    struct set_offer_state_request closed = {.offer = music, .state = OFFER_STATE_CLOSED};
    struct id id = world_id (w);
    assert_int_equal (world_call (o, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &admin, &closed), STATUS_OK);
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_FAILED_PRECONDITION);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, vote ()), STATUS_FAILED_PRECONDITION);
    assert_string_equal (w->reply.reason, "CLOSED");
    struct txn_answer answers[] = {
        {.status = STATUS_FAILED_PRECONDITION, .reason = BYTES_LITERAL ("SOLD_OUT"), .message = BYTES_LITERAL ("no")},
        {.status = STATUS_NOT_FOUND, .reason = BYTES_LITERAL ("NO_OFFER"), .message = BYTES_LITERAL ("no")}};
    struct txn_votes votes;
    assert_int_equal (codec_decode (&txn_votes_type, txn_votes (answers, 2, 0, RULES_NEWEST, &arena), CODEC_STRICT,
                          &arena, &votes, NULL),
        STATUS_OK);
    assert_true (bytes_equal (votes.refused.reason, BYTES_LITERAL ("NO_OFFER")));
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_apart__he_gets_both_once_both_are_free),
        TEST (test_services_apart__what_is_free_is_held_at_once),
        TEST (test_services_apart__a_try_that_fails_changes_nothing),
        TEST (test_services_apart__who_has_left_is_not_tried),
        TEST (test_services_apart__nobody_waits_for_what_is_not_for_sale),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
