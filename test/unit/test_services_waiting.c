/* The waiting list: whose turn it is, on every path by which a place becomes free. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/booking/reserve/waiting.h"
#include "test/support/plant.h"
#include "test/support/services_world.h"

#define HOUR_MS UINT64_C (3600000)
#define WAIT RESERVE_MODE_WAITLIST
#define RELEASE METHOD_NUMBER_RESERVE_RELEASE

static struct world world, *const w = &world;
static struct id provider, room, band;
static struct principal admin, alice, bob, carol, dan;

static int setup (void **state)
{
    (void) state;
    world_init (w);
    world_add_twin (w);
    provider = world_provider (w);
    room = world_offer (w, &provider, 2);
    band = world_offer (w, &provider, 1);
    admin = world_admin ();
    alice = world_principal (100, ROLE_CUSTOMER);
    bob = world_principal (200, ROLE_CUSTOMER);
    carol = world_principal (300, ROLE_CUSTOMER);
    dan = world_principal (400, ROLE_CUSTOMER);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static uint64_t stage (const struct id *id)
{
    return world_reservation (w, id).stage;
}

/* One millisecond later than the last one. */
static struct id wait_for (const struct principal *who, const struct id *offer, uint64_t first, uint64_t quantity)
{
    w->now_ms++;
    return world_take (w, who, WAIT, offer, first, quantity);
}

static uint64_t place (const struct principal *who, const struct id *id)
{
    struct reserve_get_request get = {.reservation = *id};
    struct reserve_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, who, &get), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &reply);
    return reply.reservation.has_place ? reply.reservation.place : 0;
}

static void test_services_waiting__the_next_that_fits_gets_a_hold (void **state)
{
    (void) state;
    struct id booked = world_take (w, &dan, RESERVE_MODE_BOOK, &room, 5, 1);
    world_take (w, &dan, RESERVE_MODE_BOOK, &room, 5, 1);
    struct id two = wait_for (&alice, &room, 5, 2), one = wait_for (&bob, &room, 5, 1);
    struct id next = wait_for (&carol, &room, 5, 1), elsewhere = wait_for (&carol, &room, 6, 1);
    assert_int_equal (stage (&elsewhere), RESERVE_STAGE_HELD); /* free: at once */
    assert_int_equal (stage (&two), RESERVE_STAGE_WAITING);
    assert_int_equal (world_reservation (w, &two).state, RESERVE_STATE_RELEASED);
    assert_int_equal (place (&alice, &two), 1);
    assert_int_equal (place (&carol, &next), 3);
    assert_int_equal (world_bucket (w, &room, 5).waiting, 4);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &dan, &booked), STATUS_OK);
    assert_int_equal (stage (&two), RESERVE_STAGE_WAITING); /* wants more than there is */
    assert_int_equal (stage (&one), RESERVE_STAGE_HELD);
    assert_int_equal (world_reservation (w, &one).hold_expires_ms, w->now_ms + HOUR_MS);
    assert_int_equal (stage (&next), RESERVE_STAGE_WAITING);
    assert_int_equal (place (&carol, &next), 2);
    assert_int_equal (place (&bob, &one), 0);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &bob, &one), STATUS_OK);
}

static void test_services_waiting__a_place_that_is_given_back_is_over (void **state)
{
    (void) state;
    struct id booked = world_take (w, &dan, RESERVE_MODE_BOOK, &band, 5, 1);
    struct id first = wait_for (&alice, &band, 5, 1), second = wait_for (&bob, &band, 5, 1),
              third = wait_for (&carol, &band, 5, 1);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &dan, &booked), STATUS_OK);
    assert_int_equal (stage (&first), RESERVE_STAGE_HELD);
    assert_int_equal (world_resolve (w, RELEASE, &alice, &first), STATUS_OK);
    assert_int_equal (stage (&first), RESERVE_STAGE_RELEASED);
    assert_int_equal (stage (&second), RESERVE_STAGE_HELD);
    w->now_ms += HOUR_MS; /* he does not answer */
    assert_true (world_tick (w));
    assert_int_equal (stage (&second), RESERVE_STAGE_EXPIRED);
    assert_int_equal (stage (&third), RESERVE_STAGE_HELD);
    assert_int_equal (world_resolve (w, RELEASE, &carol, &third), STATUS_OK);
    assert_int_equal (stage (&first), RESERVE_STAGE_RELEASED);
    assert_int_equal (stage (&second), RESERVE_STAGE_EXPIRED);
    assert_int_equal (world_bucket (w, &band, 5).held, 0);
}

/* A hold runs out, and the next call for the place comes before the tick: the one who waits has it. */
static void test_services_waiting__nobody_overtakes_who_waits (void **state)
{
    (void) state;
    struct id held = world_take (w, &dan, RESERVE_MODE_HOLD, &band, 5, 1);
    struct id first = wait_for (&alice, &band, 5, 1);
    struct reserve_item item = world_item (&band, 5, 1, 1);
    w->now_ms += 600000;
    assert_refused (world_reserve (w, &bob, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_int_equal (stage (&held), RESERVE_STAGE_EXPIRED);
    assert_int_equal (stage (&first), RESERVE_STAGE_HELD);
}

static struct id full (struct id *waiting)
{
    struct id booked = world_take (w, &dan, RESERVE_MODE_BOOK, &band, 5, 1);
    *waiting = wait_for (&alice, &band, 5, 1);
    return booked;
}

static void test_services_waiting__every_path_gives_the_place_on (void **state)
{
    (void) state;
    struct id waiting, booked = full (&waiting);
    struct reserve_item away = world_item (&band, 6, 1, 1);
    assert_int_equal (world_move (w, &dan, &booked, &away, 1), STATUS_OK);
    assert_int_equal (stage (&waiting), RESERVE_STAGE_HELD);
    assert_int_equal (world_resolve (w, RELEASE, &alice, &waiting), STATUS_OK);

    booked = full (&waiting); /* there are more of it */
    struct adjust_capacity_request more = {.offer = band, .capacity = 2, .has_first = true, .first = 5};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin, &more), STATUS_OK);
    assert_int_equal (stage (&waiting), RESERVE_STAGE_HELD);
    assert_int_equal (world_resolve (w, RELEASE, &alice, &waiting), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &dan, &booked), STATUS_OK);
    more.capacity = 1;
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin, &more), STATUS_OK);

    booked = full (&waiting); /* nothing is sold while it is paused */
    struct set_offer_state_request pause = {.offer = band, .state = OFFER_STATE_PAUSED};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &admin, &pause), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &dan, &booked), STATUS_OK);
    assert_int_equal (stage (&waiting), RESERVE_STAGE_WAITING);
    pause.state = OFFER_STATE_OPEN;
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &admin, &pause), STATUS_OK);
    assert_int_equal (stage (&waiting), RESERVE_STAGE_HELD);
}

/* The stalls and the balcony share the hall: who waits for one gets what the other gives back. */
static void test_services_waiting__a_shared_quota_is_waited_for (void **state)
{
    (void) state;
    struct put_offer_request stalls = world_offer_request (w, &provider), balcony = world_offer_request (w, &provider);
    stalls.has_quota = balcony.has_quota = true;
    stalls.quota = balcony.quota = band;
    world_put_offer (w, &stalls);
    world_put_offer (w, &balcony);
    struct id booked = world_take (w, &dan, RESERVE_MODE_BOOK, &stalls.offer, 5, 1);
    struct id waiting = wait_for (&alice, &balcony.offer, 5, 1);
    assert_int_equal (stage (&waiting), RESERVE_STAGE_WAITING);
    balcony.has_quota = false;
    balcony.has_clear = true;
    balcony.clear = (struct bytes[]){BYTES_LITERAL ("quota")};
    balcony.clear_count = 1;
    balcony.has_version = true;
    balcony.version = 1;
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, &balcony), STATUS_FAILED_PRECONDITION, "IN_USE");
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &dan, &booked), STATUS_OK);
    assert_int_equal (stage (&waiting), RESERVE_STAGE_HELD);
}

static void test_services_waiting__two_things_come_together (void **state)
{
    (void) state;
    struct id hotel = world_take (w, &dan, RESERVE_MODE_BOOK, &room, 5, 2);
    struct id music = world_take (w, &dan, RESERVE_MODE_BOOK, &band, 5, 1), both;
    struct reserve_item items[] = {world_item (&room, 5, 1, 1), world_item (&band, 5, 1, 1)};
    assert_int_equal (world_reserve (w, &alice, WAIT, items, 2, &both), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &dan, &hotel), STATUS_OK);
    assert_int_equal (stage (&both), RESERVE_STAGE_WAITING);
    assert_int_equal (world_bucket (w, &room, 5).held, 0); /* and keeps nothing from others meanwhile */
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &dan, &music), STATUS_OK);
    assert_int_equal (stage (&both), RESERVE_STAGE_HELD);
}

static void test_services_waiting__ends_with_leaving_or_with_time (void **state)
{
    (void) state;
    struct id waiting, booked = full (&waiting);
    struct reserve_item item = world_item (&band, 6, 1, 1);
    assert_refused (
        world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &waiting), STATUS_FAILED_PRECONDITION, "WAITING");
    assert_refused (
        world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &waiting), STATUS_FAILED_PRECONDITION, "WAITING");
    assert_refused (world_move (w, &alice, &waiting, &item, 1), STATUS_FAILED_PRECONDITION, "WAITING");
    assert_refused (world_resolve (w, RELEASE, &bob, &waiting), STATUS_NOT_FOUND, "NO_RESERVATION");
    assert_int_equal (world_resolve (w, RELEASE, &alice, &waiting), STATUS_OK);
    assert_int_equal (stage (&waiting), RESERVE_STAGE_LEFT);
    assert_refused (world_resolve (w, RELEASE, &alice, &waiting), STATUS_FAILED_PRECONDITION, "LEFT");
    struct id late = wait_for (&bob, &band, 5, 1);
    w->now_ms += 30 * 24 * HOUR_MS;
    while (world_tick (w))
        continue;
    assert_int_equal (stage (&late), RESERVE_STAGE_LEFT);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &dan, &booked), STATUS_OK);
    assert_int_equal (world_bucket (w, &band, 5).held, 0);
}

static void test_services_waiting__has_limits (void **state)
{
    (void) state;
    struct reserve_item item = world_item (&band, 5, 1, 1);
    world_take (w, &dan, RESERVE_MODE_BOOK, &band, 5, 1);
    w->unchecked = true;
    for (unsigned i = 0; i < 100; i++)
        wait_for (&alice, &band, 5, 1);
    assert_refused (world_reserve (w, &alice, WAIT, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "HOLD_LIMIT");
    bob.kind = PRINCIPAL_KIND_API_KEY; /* which waits for many */
    for (unsigned i = 100; i < 500; i++)
        wait_for (&bob, &band, 5, 1);
    assert_refused (world_reserve (w, &carol, WAIT, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "WAITING_FULL");
    assert_int_equal (w->refusal.limit, 500);
    item.first = 6;
    assert_int_equal (world_reserve (w, &carol, WAIT, &item, 1, NULL), STATUS_OK); /* that is free */
}

static bool costly_get (void *context, struct bytes key, struct bytes *value)
{
    meter_add (key.data[0] == TABLE_RESERVATION ? WAITING_WORK_MAX / 20 : 0);
    return state_map_state (&w->map).ops->get (context, key, value);
}

/* The last of a long list is the only one for whom the freed place is enough. */
static void test_services_waiting__a_long_list_is_served_in_steps_and_not_overtaken (void **state)
{
    (void) state;
    struct reserve_item items[1];
    struct state_ops costly = *w->state.ops;
    costly.get = costly_get;
    w->state.ops = &costly;
    state_map_close (&w->twin);
    w->has_twin = false;
    w->unchecked = true;
    struct id taken = world_take (w, &alice, RESERVE_MODE_BOOK, &band, 5, 1);
    (void) world_take (w, &alice, RESERVE_MODE_BOOK, &band, 6, 1);
    for (uint64_t i = 0; i < 200; i++) { /* they also want a bucket that stays taken */
        struct principal who = world_principal (1000 + i, ROLE_CUSTOMER);
        items[0] = world_item (&band, 5, 2, 1);
        w->now_ms++;
        assert_int_equal (world_reserve (w, &who, WAIT, items, 1, NULL), STATUS_OK);
    }
    struct id last = wait_for (&bob, &band, 5, 1);
    uint64_t work = meter.used;
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &taken), STATUS_OK);
    assert_in_range (meter.used - work, 0, 2 * WAITING_WORK_MAX);
    assert_int_equal (stage (&last), RESERVE_STAGE_WAITING);
    items[0] = world_item (&band, 5, 1, 1);
    assert_refused (world_reserve (w, &carol, RESERVE_MODE_BOOK, items, 1, NULL), STATUS_ABORTED, "IN_DOUBT");
    struct id elsewhere = world_take (w, &dan, RESERVE_MODE_BOOK, &room, 5, 2), next = wait_for (&carol, &room, 5, 1);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &dan, &elsewhere), STATUS_OK);
    assert_int_equal (stage (&next), RESERVE_STAGE_HELD);
    for (int steps = 0; world_tick (w); steps++)
        assert_in_range (steps, 0, 400);
    w->unchecked = false;
    assert_int_equal (stage (&last), RESERVE_STAGE_HELD);
    assert_refused (
        world_reserve (w, &carol, RESERVE_MODE_BOOK, items, 1, NULL), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_waiting__the_next_that_fits_gets_a_hold),
        TEST (test_services_waiting__a_place_that_is_given_back_is_over),
        TEST (test_services_waiting__nobody_overtakes_who_waits),
        TEST (test_services_waiting__a_long_list_is_served_in_steps_and_not_overtaken),
        TEST (test_services_waiting__every_path_gives_the_place_on),
        TEST (test_services_waiting__a_shared_quota_is_waited_for),
        TEST (test_services_waiting__two_things_come_together),
        TEST (test_services_waiting__ends_with_leaving_or_with_time),
        TEST (test_services_waiting__has_limits),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
