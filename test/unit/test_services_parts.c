/* A booking of several providers: each side has its own part, the whole is the customer's. And what leaves late. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/services_world.h"

#define CONFIRM METHOD_NUMBER_RESERVE_CONFIRM
#define RELEASE METHOD_NUMBER_RESERVE_RELEASE
#define CANCEL METHOD_NUMBER_RESERVE_CANCEL
#define DAY_MS UINT64_C (86400000)

static struct world world, *const w = &world;
static struct id hotel, band;
static struct id room, suite, evening;
static struct principal alice, hotelier, leader;

static struct id open_provider (const struct principal *owner)
{
    struct put_provider_request request = {.provider = world_id (w),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("House"),
        .has_group = true,
        .group = world_group (WORLD_SHARD)};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, owner, &request), STATUS_OK);
    return request.provider;
}

/* By the night; late from two nights before, at a fee of 1.20. */
static struct id offer (const struct id *provider, uint64_t price_minor, uint64_t fee_minor)
{
    struct put_offer_request request = world_offer_request (w, provider);
    request.price_minor = price_minor;
    request.has_bucket_kind = request.has_policy = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    request.last_bucket = 4000000;
    request.policy = (struct policy){.has_cancel_window_buckets = true,
        .cancel_window_buckets = 2,
        .has_cancel_fee_minor = fee_minor > 0,
        .cancel_fee_minor = fee_minor};
    return world_put_offer (w, &request);
}

static int set_up (void **state)
{
    (void) state;
    world_init (w);
    alice = world_principal (100, ROLE_CUSTOMER);
    hotelier = world_principal (50, ROLE_STAFF);
    leader = world_principal (60, ROLE_STAFF);
    hotel = open_provider (&hotelier);
    band = open_provider (&leader);
    room = offer (&hotel, 500, 120);
    suite = offer (&hotel, 900, 0);
    evening = offer (&band, 7000, 120);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static uint64_t today (void)
{
    return w->now_ms / DAY_MS;
}

/* A room and the band for tonight, with a word to the hotel. */
static struct id wedding (uint64_t mode)
{
    struct reserve_item items[] = {world_item (&room, today (), 1, 2), world_item (&evening, today (), 1, 1)};
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = mode,
        .items = items,
        .items_count = 2,
        .has_note = true,
        .note = BYTES_LITERAL ("the key is under the mat")};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_OK);
    return request.reservation;
}

static struct reservation get (const struct principal *who, const struct id *id)
{
    struct reserve_get_request request = {.reservation = *id};
    struct reserve_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, who, &request), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &reply);
    return reply.reservation;
}

static struct reserve_reply reply (void)
{
    struct reserve_reply answer;
    world_reply (w, &reserve_reply_type, &answer);
    return answer;
}

static void test_services_parts__each_side_sees_its_own (void **state)
{
    (void) state;
    struct id id = wedding (RESERVE_MODE_BOOK);
    struct reservation seen = get (&hotelier, &id);
    assert_int_equal (seen.items_count, 1);
    assert_true (id_equal (&seen.items[0].offer, &room));
    assert_int_equal (seen.total_minor, 1000);
    assert_true (seen.has_note);
    seen = get (&leader, &id);
    assert_int_equal (seen.items_count, 1);
    assert_true (id_equal (&seen.items[0].offer, &evening));
    assert_int_equal (seen.total_minor, 7000);
    assert_false (seen.has_note);
    seen = get (&alice, &id);
    assert_int_equal (seen.items_count, 2);
    assert_int_equal (seen.total_minor, 8000);
    struct reserve_list_request list = {.has_provider = true, .provider = band};
    struct reserve_list_reply rows;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, &leader, &list), STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &rows);
    assert_int_equal (rows.reservations_count, 1);
    assert_int_equal (rows.reservations[0].items_count, 1);
    assert_false (rows.reservations[0].has_note);
}

static void test_services_parts__who_cancels_takes_its_own_items_out (void **state)
{
    (void) state;
    struct id id = wedding (RESERVE_MODE_BOOK);
    assert_int_equal (world_resolve (w, CANCEL, &hotelier, &id), STATUS_OK); /* tonight: late, and free */
    assert_int_equal (reply ().state, RESERVE_STATE_CANCELLED);
    assert_false (reply ().has_total_minor); /* what the others cost is not the hotel's business */
    assert_int_equal (world_bucket (w, &room, today ()).confirmed, 0);
    assert_int_equal (world_bucket (w, &evening, today ()).confirmed, 1);
    assert_refused (world_resolve (w, CANCEL, &hotelier, &id), STATUS_NOT_FOUND, "NO_RESERVATION");
    struct reservation left = get (&alice, &id);
    assert_int_equal (left.state, RESERVE_STATE_CONFIRMED);
    assert_int_equal (left.total_minor, 7000);
    assert_false (left.has_fee_minor);
    assert_int_equal (left.withdrawn_count, 1);
    assert_true (id_equal (&left.withdrawn[0].offer, &room));
    assert_false (get (&leader, &id).has_note); /* it was written to the hotel */
    assert_int_equal (world_resolve (w, CANCEL, &leader, &id), STATUS_OK);
    left = get (&alice, &id);
    assert_int_equal (left.state, RESERVE_STATE_CANCELLED);
    assert_false (left.has_fee_minor);
}

static void test_services_parts__a_hold_is_the_customers_to_confirm (void **state)
{
    (void) state;
    struct id id = wedding (RESERVE_MODE_HOLD);
    assert_refused (world_resolve (w, CONFIRM, &leader, &id), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_resolve (w, RELEASE, &leader, &id), STATUS_OK);
    assert_int_equal (reply ().state, RESERVE_STATE_RELEASED);
    assert_int_equal (world_bucket (w, &evening, today ()).held, 0);
    assert_int_equal (world_bucket (w, &room, today ()).held, 2);
    assert_int_equal (world_resolve (w, CONFIRM, &alice, &id), STATUS_OK);
    assert_int_equal (reply ().total_minor, 1000);
}

static void test_services_parts__a_provider_moves_its_own_items (void **state)
{
    (void) state;
    struct id id = wedding (RESERVE_MODE_BOOK);
    struct reserve_item more[] = {world_item (&suite, today (), 1, 1), world_item (&evening, today () + 3, 1, 1)};
    assert_refused (world_move (w, &hotelier, &id, more, 2), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    /* A pause of the band is no matter between the hotel and its guest. */
    struct set_offer_state_request pause = {.offer = evening, .state = OFFER_STATE_PAUSED};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &leader, &pause), STATUS_OK);
    assert_int_equal (world_move (w, &hotelier, &id, more, 1), STATUS_OK);
    struct reservation moved = get (&alice, &id);
    assert_int_equal (moved.items_count, 2);
    assert_int_equal (moved.total_minor, 7900);
    assert_false (moved.has_fee_minor);
    assert_true (get (&hotelier, &id).has_note);
    assert_false (get (&leader, &id).has_note);
    assert_int_equal (world_bucket (w, &room, today ()).confirmed, 0);
    assert_int_equal (world_bucket (w, &suite, today ()).confirmed, 1);
    assert_int_equal (world_bucket (w, &evening, today ()).confirmed, 1);
    /* A booking that is all the hotel's stays with the hotel, too. */
    struct id single = world_take (w, &alice, RESERVE_MODE_BOOK, &room, today () + 9, 1);
    assert_refused (world_move (w, &hotelier, &single, &more[1], 1), STATUS_PERMISSION_DENIED, "NOT_YOURS");
}

/* ---- late */

static void test_services_parts__what_a_move_gives_back_late_costs_the_fee (void **state)
{
    (void) state;
    struct reserve_item stay = world_item (&room, today (), 4, 1), longer = world_item (&room, today (), 5, 2);
    struct reserve_item shorter = world_item (&room, today (), 3, 1), later = world_item (&room, today () + 30, 1, 1);
    struct id id;
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_BOOK, &stay, 1, &id), STATUS_OK);
    assert_int_equal (world_move (w, &alice, &id, &longer, 1), STATUS_OK); /* it keeps all that it had */
    assert_false (reply ().has_fee_minor);
    assert_int_equal (
        world_move (w, &alice, &id, &stay, 1), STATUS_OK); /* the fee is for the item, which still arrives */
    assert_int_equal (world_move (w, &alice, &id, &shorter, 1), STATUS_OK); /* and it lies on the first night */
    assert_false (reply ().has_fee_minor);
    assert_int_equal (world_move (w, &alice, &id, &later, 1), STATUS_OK);
    assert_int_equal (reply ().fee_minor, 120);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &id), STATUS_OK);
    assert_int_equal (reply ().fee_minor, 120); /* cancelled in time, but what was due stays due */
}

static void test_services_parts__where_cancelling_is_too_late_so_is_moving (void **state)
{
    (void) state;
    struct id id = world_take (w, &alice, RESERVE_MODE_BOOK, &suite, today () + 1, 1);
    struct reserve_item later = world_item (&suite, today () + 30, 1, 1);
    assert_refused (world_resolve (w, CANCEL, &alice, &id), STATUS_FAILED_PRECONDITION, "WINDOW");
    assert_refused (world_move (w, &alice, &id, &later, 1), STATUS_FAILED_PRECONDITION, "WINDOW");
    assert_int_equal (world_move (w, &hotelier, &id, &later, 1), STATUS_OK); /* "ask the provider" */
    struct id held = world_take (w, &alice, RESERVE_MODE_HOLD, &suite, today () + 1, 1);
    assert_int_equal (world_move (w, &alice, &held, &later, 1), STATUS_OK); /* nothing was booked yet */
    struct id again = world_take (w, &alice, RESERVE_MODE_BOOK, &suite, today () + 1, 1);
    assert_int_equal (world_resolve (w, CANCEL, &hotelier, &again), STATUS_OK);
}

static void test_services_parts__the_desk_may_waive_the_fee (void **state)
{
    (void) state;
    struct reserve_cancel_request request = {.has_waive_fee = true, .waive_fee = true};
    request.reservation = world_take (w, &alice, RESERVE_MODE_BOOK, &room, today (), 1);
    assert_refused (world_call (w, CANCEL, &alice, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_call (w, CANCEL, &hotelier, &request), STATUS_OK);
    assert_false (reply ().has_fee_minor);
    struct id id = world_take (w, &alice, RESERVE_MODE_BOOK, &room, today (), 1);
    assert_int_equal (world_resolve (w, CANCEL, &hotelier, &id), STATUS_OK); /* for a guest on the telephone */
    assert_int_equal (reply ().fee_minor, 120);
}

/* ---- ids */

static void test_services_parts__an_id_that_is_taken_tells_its_owner_alone (void **state)
{
    (void) state;
    struct principal bob = world_principal (200, ROLE_CUSTOMER);
    struct reserve_item item = world_item (&room, today () + 5, 1, 1);
    struct reserve_create_request request = {
        .reservation = wedding (RESERVE_MODE_BOOK), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    assert_refused (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &bob, &request), STATUS_ALREADY_EXISTS, "EXISTS");
    assert_false (w->refusal.has_state || w->refusal.has_version);
    assert_refused (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_ALREADY_EXISTS, "EXISTS");
    assert_int_equal (w->refusal.state, RESERVE_STATE_CONFIRMED);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_services_parts__each_side_sees_its_own),
        TEST (test_services_parts__who_cancels_takes_its_own_items_out),
        TEST (test_services_parts__a_hold_is_the_customers_to_confirm),
        TEST (test_services_parts__a_provider_moves_its_own_items),
        TEST (test_services_parts__what_a_move_gives_back_late_costs_the_fee),
        TEST (test_services_parts__where_cancelling_is_too_late_so_is_moving),
        TEST (test_services_parts__the_desk_may_waive_the_fee),
        TEST (test_services_parts__an_id_that_is_taken_tells_its_owner_alone),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
