/* Early departures, no-shows, and the steps that a desk takes back. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/desk_rig.h"

static int setup (void **state)
{
    (void) state;
    return setup_under (RULES_NEWEST, 1);
}

static uint64_t sold (const struct id *offer, uint64_t bucket)
{
    return world_bucket (w, offer, bucket).confirmed;
}

/* Five nights, of which two have passed. */
static struct id leave_early (void)
{
    struct id id = book (&alice, &room, today, 5);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    w->now_ms += 2 * DAY_MS;
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    return id;
}

static void test_desk__an_early_check_out_frees_the_nights_and_keeps_the_price (void **state)
{
    (void) state;
    struct id id = leave_early ();
    assert_int_equal (sold (&room, today + 1), 1);
    assert_int_equal (sold (&room, today + 2) + sold (&room, today + 4), 0);
    struct reservation left = world_reservation (w, &id);
    assert_int_equal (left.total_minor, 2500);
    assert_int_equal (left.items[0].count, 5);
    assert_int_equal (left.freed_count, 1);
    assert_int_equal (left.freed[0].first, today + 2);
    assert_int_equal (left.freed[0].count, 3);
}

static void test_desk__a_check_out_on_time_frees_nothing (void **state)
{
    (void) state;
    struct id id = book (&alice, &room, today, 1);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    w->now_ms += DAY_MS;
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_false (world_reservation (w, &id).has_freed);
    assert_int_equal (sold (&room, today), 1);
}

static void test_desk__the_current_hour_stays_taken (void **state)
{
    (void) state;
    uint64_t now = w->now_ms / HOUR_MS;
    struct id court = hours (&hotel, 1), id = book (&alice, &court, now, 3);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_int_equal (sold (&court, now), 1);
    assert_int_equal (sold (&court, now + 1), 0);
}

static void test_desk__the_waiting_list_gets_the_freed_nights (void **state)
{
    (void) state;
    struct id id = book (&alice, &room, today, 5);
    struct id waiting = world_take (w, &drummer, RESERVE_MODE_WAITLIST, &room, today + 3, 1);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_HELD);
}

static void test_desk__shortening_after_the_check_out_lowers_the_price (void **state)
{
    (void) state;
    struct id id = leave_early ();
    (void) book (&drummer, &room, today + 2, 3); /* the room is sold again */
    assert_refused (move (&alice, &id, &room, today, 2), STATUS_FAILED_PRECONDITION, "COMPLETED");
    assert_refused (move (&desk, &id, &room, today, 6), STATUS_FAILED_PRECONDITION, "COMPLETED");
    assert_refused (move (&desk, &id, &suite, today, 2), STATUS_FAILED_PRECONDITION, "COMPLETED");
    assert_int_equal (move (&desk, &id, &room, today, 3), STATUS_OK); /* one unused night is charged */
    assert_int_equal (world_reservation (w, &id).freed[0].count, 1);
    assert_int_equal (move (&desk, &id, &room, today, 2), STATUS_OK);
    struct reservation left = world_reservation (w, &id);
    assert_int_equal (left.total_minor, 1000);
    assert_int_equal (left.stage, RESERVE_STAGE_COMPLETED);
    assert_false (left.has_freed);
    assert_int_equal (sold (&room, today + 2), 1);
}

static void test_desk__a_stay_that_has_begun_is_not_moved_into_the_future (void **state)
{
    (void) state;
    struct id id = leave_early ();
    assert_refused (move (&desk, &id, &room, today + 3, 1), STATUS_FAILED_PRECONDITION, "COMPLETED");
    assert_int_equal (attend (UNDO, &desk, &id), STATUS_OK);
    assert_refused (move (&desk, &id, &room, today + 3, 2), STATUS_FAILED_PRECONDITION, "CHECKED_IN");
    assert_int_equal (move (&desk, &id, &suite, today + 2, 2), STATUS_OK);
    assert_int_equal (attend (UNDO, &desk, &id), STATUS_OK);
    assert_int_equal (move (&desk, &id, &room, today + 20, 2), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &desk, &id), STATUS_OK);
    assert_refused (attend (UNDO, &desk, &id), STATUS_FAILED_PRECONDITION, "CANCELLED");
    assert_non_null (strstr (w->reply.message, "reinstate"));
}

static void test_desk__a_stay_with_a_change_of_rooms_is_one_stay (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&room, today, 2, 1), world_item (&suite, today + 2, 2, 1)};
    struct id id = book_items (&alice, items, 2);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    w->now_ms += DAY_MS;
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_int_equal (sold (&room, today + 1) + sold (&suite, today + 2), 0);
    items[0].first = today + 1;
    items[1] = world_item (&room, today + 30, 2, 1); /* a separate stay has its own check-in */
    id = book_items (&alice, items, 2);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_int_equal (sold (&room, today + 30), 1);
    assert_refused (attend (CHECK_IN, &desk, &id), STATUS_FAILED_PRECONDITION, "TOO_EARLY");
    items[1].first++;
    assert_int_equal (world_move (w, &desk, &id, items, 2), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).stages[1], RESERVE_STAGE_CONFIRMED);
}

static void test_desk__other_providers_do_not_take_the_freed_nights_again (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&room, today, 3, 1), world_item (&evening, today + 5, 1, 1)};
    struct id id = book_items (&alice, items, 2);
    struct reserve_get_request get = {.reservation = id};
    struct reserve_get_reply seen;
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_int_equal (sold (&evening, today + 5), 1);
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, &drummer, &get), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &seen);
    assert_false (seen.reservation.has_freed);
    assert_refused (attend (UNDO, &drummer, &id), STATUS_FAILED_PRECONDITION, "NOTHING_TO_UNDO");
    assert_int_equal (move (&drummer, &id, &evening, today + 6, 1), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &drummer, &id), STATUS_OK);
    assert_int_equal (sold (&room, today + 1), 0);
    assert_int_equal (attend (UNDO, &desk, &id), STATUS_OK);
    assert_int_equal (sold (&room, today + 1), 1);
}

static void test_desk__a_no_show_is_shortened_or_cancelled_by_the_desk_alone (void **state)
{
    (void) state;
    struct id id = book (&alice, &room, today, 4);
    assert_int_equal (attend (NO_SHOW, &desk, &id), STATUS_OK);
    assert_refused (move (&alice, &id, &room, today, 1), STATUS_FAILED_PRECONDITION, "NO_SHOW");
    assert_refused (move (&desk, &id, &room, today + 3, 2), STATUS_FAILED_PRECONDITION, "NO_SHOW");
    assert_int_equal (move (&desk, &id, &room, today, 1), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).stage, RESERVE_STAGE_NO_SHOW);
    assert_int_equal (world_reservation (w, &id).total_minor, 500);
    assert_int_equal (sold (&room, today + 1), 0);
    assert_refused (world_resolve (w, CANCEL, &alice, &id), STATUS_FAILED_PRECONDITION, "NO_SHOW");
    assert_int_equal (world_resolve (w, CANCEL, &desk, &id), STATUS_OK);
    assert_int_equal (sold (&room, today), 0);
}

static void test_desk__undo_goes_back_one_step_at_a_time (void **state)
{
    (void) state;
    struct id id = leave_early ();
    assert_refused (attend (UNDO, &alice, &id), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (attend (UNDO, &drummer, &id), STATUS_NOT_FOUND, "NO_RESERVATION");
    struct reserve_attend_request stale = {.reservation = id, .has_version = true, .version = 1};
    assert_refused (world_call (w, UNDO, &desk, &stale), STATUS_ABORTED, "STALE_VERSION");
    assert_int_equal (attend (UNDO, &desk, &id), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).stage, RESERVE_STAGE_CHECKED_IN);
    assert_int_equal (sold (&room, today + 4), 1);
    assert_int_equal (attend (UNDO, &desk, &id), STATUS_OK);
    assert_int_equal (attend (NO_SHOW, &desk, &id), STATUS_OK);
    assert_int_equal (attend (UNDO, &desk, &id), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).stage, RESERVE_STAGE_CONFIRMED);
    assert_refused (attend (UNDO, &desk, &id), STATUS_FAILED_PRECONDITION, "NOTHING_TO_UNDO");
}

static void test_desk__a_check_out_stands_while_its_nights_are_somebody_elses (void **state)
{
    (void) state;
    struct id id = leave_early ();
    (void) world_take (w, &drummer, RESERVE_MODE_HOLD, &room, today + 3, 1);
    assert_refused (attend (UNDO, &desk, &id), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    w->now_ms += HOUR_MS; /* the hold has expired, though no timer entry says so yet */
    assert_int_equal (attend (UNDO, &desk, &id), STATUS_OK);
}

static void test_desk__an_operator_undoes_the_latest_step (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&room, today, 1, 1), world_item (&evening, today, 1, 1)};
    struct id id = book_items (&alice, items, 2);
    assert_int_equal (attend (NO_SHOW, &drummer, &id), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    assert_int_equal (attend (UNDO, &admin, &id), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).stages[0], RESERVE_STAGE_CONFIRMED);
    assert_int_equal (world_reservation (w, &id).stages[1], RESERVE_STAGE_NO_SHOW);
}

static void test_desk__reinstating_keeps_the_price_and_drops_only_the_cancellation_fee (void **state)
{
    (void) state;
    struct put_offer_request offer = nights_request (&hotel, 1);
    offer.has_policy = true;
    offer.policy = (struct policy){.has_cancel_window_buckets = true,
        .cancel_window_buckets = 14,
        .has_cancel_fee_minor = true,
        .cancel_fee_minor = 200};
    struct id strict = world_put_offer (w, &offer), id = book (&alice, &strict, today + 1, 3);
    assert_refused (attend (REINSTATE, &desk, &id), STATUS_FAILED_PRECONDITION, "NOT_CANCELLED");
    assert_int_equal (move (&alice, &id, &strict, today + 2, 2), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).fee_minor, 200);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &id), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).fee_minor, 400);
    offer.has_version = true;
    offer.version = 1;
    offer.price_minor = 9900;
    (void) world_put_offer (w, &offer);
    assert_refused (attend (REINSTATE, &alice, &id), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (attend (REINSTATE, &desk, &id), STATUS_OK);
    struct reservation again = world_reservation (w, &id);
    assert_int_equal (again.stage, RESERVE_STAGE_CONFIRMED);
    assert_int_equal (again.total_minor, 1000);
    assert_int_equal (again.fee_minor, 200);
    assert_int_equal (sold (&strict, today + 2), 1);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &id), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).fee_minor, 400);
}

static void test_desk__reinstating_needs_the_room_and_every_provider (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&room, today, 2, 1), world_item (&evening, today, 1, 1)};
    struct id id = book_items (&alice, items, 2);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &id), STATUS_OK);
    assert_refused (attend (REINSTATE, &desk, &id), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    struct id other = book (&drummer, &room, today + 1, 1);
    assert_refused (attend (REINSTATE, &admin, &id), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_int_equal (world_resolve (w, CANCEL, &drummer, &other), STATUS_OK);
    assert_int_equal (attend (REINSTATE, &admin, &id), STATUS_OK);
    assert_int_equal (sold (&evening, today), 1);
}

static void test_desk__cluster_version_2_frees_nothing (void **state)
{
    (void) teardown (state);
    (void) setup_under (RULES_2, 1);
    struct id id = leave_early ();
    assert_int_equal (sold (&room, today + 4), 1);
    assert_refused (attend (UNDO, &desk, &id), STATUS_UNIMPLEMENTED, "UPGRADE_PENDING");
    world_raise (w, RULES_3);
    assert_int_equal (move (&desk, &id, &room, today, 2), STATUS_OK);
    assert_int_equal (sold (&room, today + 4), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_desk__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (an_early_check_out_frees_the_nights_and_keeps_the_price),
        TEST (a_check_out_on_time_frees_nothing),
        TEST (the_current_hour_stays_taken),
        TEST (the_waiting_list_gets_the_freed_nights),
        TEST (shortening_after_the_check_out_lowers_the_price),
        TEST (a_stay_that_has_begun_is_not_moved_into_the_future),
        TEST (a_stay_with_a_change_of_rooms_is_one_stay),
        TEST (other_providers_do_not_take_the_freed_nights_again),
        TEST (a_no_show_is_shortened_or_cancelled_by_the_desk_alone),
        TEST (undo_goes_back_one_step_at_a_time),
        TEST (a_check_out_stands_while_its_nights_are_somebody_elses),
        TEST (an_operator_undoes_the_latest_step),
        TEST (reinstating_keeps_the_price_and_drops_only_the_cancellation_fee),
        TEST (reinstating_needs_the_room_and_every_provider),
        TEST (cluster_version_2_frees_nothing),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
