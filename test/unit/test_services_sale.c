/* An offer's rules and limits hold on every path that takes stock, on one shard and on two. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/billing/pay_calls/pay.h"
#include "test/support/two_shards.h"

#define DAY_MS UINT64_C (86400000)
#define BOOK RESERVE_MODE_BOOK
#define HOLD RESERVE_MODE_HOLD
#define REQUEST RESERVE_MODE_REQUEST

#define assert_reason(at, call, why)                                                                                   \
    do {                                                                                                               \
        assert_int_not_equal (call, STATUS_OK);                                                                        \
        assert_string_equal ((at)->reply.reason, why);                                                                 \
    } while (0)

static const struct policy three_nights = {.has_least_buckets = true, .least_buckets = 3};
static const struct policy one_minute = {.has_hold_ttl_ms = true, .hold_ttl_ms = 60000};
static const struct policy for_guests = {.has_guests = true, .guests = true};
static const struct policy half_for_guests = {
    .has_guests = true, .guests = true, .has_guest_percent = true, .guest_percent = 50};
static struct principal desk;

/* Ten rooms of a new provider, whose staff is `desk`. */
static struct put_offer_request rooms (struct world *at, struct policy policy)
{
    struct principal admin = world_admin ();
    struct put_provider_request provider = {.provider = world_id (at),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Harbour"),
        .has_group = true,
        .group = world_group (at->config.shard)};
    assert_int_equal (world_call (at, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &provider), STATUS_OK);
    desk = world_principal (300 + at->serial, ROLE_CUSTOMER);
    world_member (at, &provider.provider, &desk, MEMBER_ROLE_STAFF);
    struct put_offer_request offer = world_offer_request (at, &provider.provider);
    offer.has_policy = true;
    offer.policy = policy;
    return offer;
}

static struct id put_rooms (struct world *at, struct policy policy)
{
    struct put_offer_request offer = rooms (at, policy);
    return world_put_offer (at, &offer);
}

static struct id made;

static enum status take (
    struct principal who, uint64_t mode, const struct id *offer, uint64_t first, uint64_t count, uint64_t quantity)
{
    struct reserve_item item = world_item (offer, first, count, quantity);
    return world_reserve (w, &who, mode, &item, 1, &made);
}

static enum status book_for_alice (const struct principal *who, struct reserve_item *items, size_t count)
{
    struct reserve_create_request request = {.reservation = made = world_id (w),
        .mode = BOOK,
        .items = items,
        .items_count = count,
        .has_customer = true,
        .customer = alice.id};
    return world_call (w, METHOD_NUMBER_RESERVE_CREATE, who, &request);
}

static struct principal fresh_guest (void)
{
    struct principal guest = world_principal (5000 + ++w->serial, 0);
    guest.kind = PRINCIPAL_KIND_GUEST;
    return guest;
}

/* ---- orders */

static enum status place (const struct principal *who, const struct put_offer_request *offer, uint64_t bucket)
{
    struct order_line line = {.offer = offer->offer, .quantity = 1, .has_bucket = true, .bucket = bucket};
    struct order_place_request request = {
        .order = made = world_id (w), .provider = offer->provider, .lines = &line, .lines_count = 1};
    return world_call (w, METHOD_NUMBER_ORDER_PLACE, who, &request);
}

static void test_services_sale__a_customer_orders_no_rooms (void **state)
{
    (void) state;
    struct put_offer_request room = rooms (w, (struct policy){0}), dish = world_offer_request (w, &room.provider);
    dish.kind = OFFER_KIND_DISH;
    room.has_bucket_kind = true;
    room.bucket_kind = BUCKET_KIND_NIGHT;
    world_put_offer (w, &room);
    world_put_offer (w, &dish);
    assert_reason (w, place (&alice, &room, 1), "BOOKING_ONLY");
    assert_int_equal (place (&desk, &room, 1), STATUS_OK);
    assert_int_equal (place (&alice, &dish, 1), STATUS_OK);
    struct order_line line = {.offer = room.offer, .quantity = 1};
    struct order_change_request change = {
        .order = made, .version = 1, .lines = &line, .lines_count = 1, .total_minor = 500};
    assert_reason (w, world_call (w, METHOD_NUMBER_ORDER_CHANGE, &alice, &change), "BOOKING_ONLY");
    struct order_quote_request quote = {.provider = room.provider, .lines = &line, .lines_count = 1};
    struct order_quote_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, &alice, &quote), STATUS_OK);
    world_reply (w, &order_quote_reply_type, &reply);
    assert_false (reply.orderable);
}

static void test_services_sale__dishes_obey_approval_length_and_the_past (void **state)
{
    (void) state;
    const struct policy policies[] = {{.has_approval = true, .approval = true}, three_nights, {0}};
    const char *const reasons[] = {"NEEDS_APPROVAL", "TOO_SHORT", "PAST"};
    uint64_t today = w->now_ms / DAY_MS;
    for (size_t i = 0; i < 3; i++) {
        struct put_offer_request dish = rooms (w, policies[i]);
        dish.kind = OFFER_KIND_DISH;
        dish.has_bucket_kind = true;
        dish.bucket_kind = BUCKET_KIND_NIGHT;
        dish.last_bucket = today + 9;
        world_put_offer (w, &dish);
        assert_reason (w, place (&alice, &dish, i == 2 ? today - 1 : today + 1), reasons[i]);
    }
}

/* ---- confirming and moving */

static void test_services_sale__a_confirmed_part_keeps_the_minimum_stay (void **state)
{
    (void) state;
    struct id room = put_rooms (w, three_nights);
    assert_int_equal (take (alice, HOLD, &room, 10, 4, 1), STATUS_OK);
    struct reserve_item item = world_item (&room, 11, 1, 1);
    struct reserve_confirm_request part = {.reservation = made, .has_items = true, .items = &item, .items_count = 1};
    assert_reason (w, world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &part), "TOO_SHORT");
    item.count = 3;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &part), STATUS_OK);
}

static void test_services_sale__a_confirmed_part_keeps_it_over_two_shards (void **state)
{
    (void) state;
    struct id room = put_rooms (w, three_nights), far = put_rooms (o, three_nights), id = world_id (w);
    struct reserve_item items[] = {world_item (&room, 10, 3, 1), world_item (&far, 10, 3, 1)};
    struct reserve_create_request hold = {.reservation = world_id (w), .mode = HOLD, .items = items, .items_count = 2};
    struct txn_ask ask = prepare (&hold, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &hold, vote ()), STATUS_OK);
    tell (w, o);
    struct reserve_confirm_request part = {
        .reservation = hold.reservation, .has_items = true, .items = items, .items_count = 2};
    for (size_t i = 0; i < 2; i++) {
        uint64_t version;
        items[1 - i].count = 1;
        items[i].count = 3;
        id = world_id (w);
        ask = ask_for (METHOD_NUMBER_RESERVE_CONFIRM, &part, &id, 2 + i, &version);
        (void) deliver (o, &ask);
        assert_reason (
            w, world_call_as (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id, &part, vote_on (version)), "TOO_SHORT");
    }
}

static void test_services_sale__a_short_stay_from_the_desk_does_not_multiply (void **state)
{
    (void) state;
    struct id room = put_rooms (w, three_nights);
    struct reserve_item items[] = {world_item (&room, 10, 1, 1), world_item (&room, 20, 1, 1)};
    assert_int_equal (book_for_alice (&desk, items, 1), STATUS_OK);
    assert_reason (w, world_move (w, &alice, &made, items, 2), "TOO_SHORT");
    assert_int_equal (world_move (w, &alice, &made, &items[1], 1), STATUS_OK);
}

static void test_services_sale__a_moved_hold_lasts_as_its_new_offer_allows (void **state)
{
    (void) state;
    struct id room = put_rooms (w, one_minute);
    struct reserve_item item = world_item (&room, 1, 1, 1);
    assert_int_equal (take (alice, HOLD, &hall, 1, 1, 1), STATUS_OK);
    assert_int_equal (world_move (w, &alice, &made, &item, 1), STATUS_OK);
    assert_int_equal (world_reservation (w, &made).hold_expires_ms, w->now_ms + 60000);
}

static void test_services_sale__a_user_without_a_role_moves_to_nothing_new (void **state)
{
    (void) state;
    struct reserve_item item = world_item (&hall, 1, 9, 1);
    assert_int_equal (take (alice, BOOK, &hall, 1, 1, 1), STATUS_OK);
    alice.roles = 0;
    assert_reason (w, world_move (w, &alice, &made, &item, 1), "NO_ROLE");
}

static void test_services_sale__a_desk_books_only_its_own_offers_for_others (void **state)
{
    (void) state;
    struct id own = put_rooms (w, (struct policy){0});
    struct reserve_item items[] = {world_item (&own, 1, 1, 1), world_item (&hall, 1, 1, 1)};
    assert_reason (w, book_for_alice (&desk, items, 2), "NOT_FOR_OTHERS");
    assert_int_equal (book_for_alice (&desk, items, 1), STATUS_OK);
    assert_reason (w, world_move (w, &desk, &made, items, 2), "NOT_FOR_OTHERS");
    assert_int_equal (world_move (w, &alice, &made, items, 2), STATUS_OK);
}

static void test_services_sale__the_maker_leaves_what_the_customer_added_in_another_shard (void **state)
{
    (void) state;
    uint64_t version;
    struct id own = put_rooms (w, (struct policy){0}), request_id = world_id (w);
    struct reserve_item items[] = {world_item (&own, 1, 1, 1), world_item (&music, 1, 1, 1)};
    assert_int_equal (book_for_alice (&desk, items, 1), STATUS_OK);
    struct reserve_move_request move = {.reservation = made, .items = items, .items_count = 2};
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move, &request_id, 1, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request_id, &move, vote_on (version)), STATUS_OK);
    for (items[0].first = 2; items[0].first < 2 + RESERVATION_HISTORY_COUNT_MAX; items[0].first++)
        assert_int_equal (world_move (w, &desk, &made, items, 1), STATUS_OK); /* until the history forgets Alice */
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &made), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_reservation (w, &made).state, RESERVE_STATE_CONFIRMED);
    assert_int_equal (taken (o, &music), 1);
}

static void test_services_sale__a_desk_of_two_shards_cancels_each_part_where_it_is (void **state)
{
    (void) state;
    struct put_offer_request far = rooms (o, (struct policy){0});
    music = world_put_offer (o, &far);
    hall = put_rooms (w, (struct policy){0});
    world_member (o, &far.provider, &desk, MEMBER_ROLE_STAFF);
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, HOLD);
    struct id id = world_id (w);
    request.has_customer = true;
    request.customer = bob.id;
    alice = desk; /* prepare calls as alice */
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &desk, &id, &request, vote ()), STATUS_OK);
    tell (w, o);
    tell (o, w);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &desk, &request.reservation), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &request.reservation), STATUS_OK);
    tell (w, o);
    assert_int_equal (taken (w, &hall), 0);
    assert_int_equal (taken (o, &music), 1); /* this shard cannot know whether the clerk still works there */
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &desk, &ask.about), STATUS_OK);
    tell (o, w);
    assert_int_equal (taken (o, &music), 0);
    assert_int_equal (world_reservation (w, &request.reservation).state, RESERVE_STATE_CANCELLED);
}

static void test_services_sale__a_part_with_many_prices_reaches_its_whole (void **state)
{
    (void) state;
    struct offer_price fridays = {.price_minor = 7, .has_days = true, .days = WEEKDAY_FRIDAY};
    struct put_offer_request far = rooms (o, (struct policy){0});
    struct principal admin = world_admin ();
    far.has_prices = far.has_bucket_kind = true;
    far.prices = &fridays;
    far.prices_count = 1;
    far.bucket_kind = BUCKET_KIND_NIGHT;
    far.last_bucket = 200;
    struct id seasonal = world_put_offer (o, &far), part, whole = make (BOOK, &part);
    struct reserve_item item = world_item (&seasonal, 1, 180, 1);
    tell (w, o);
    assert_int_equal (world_move (o, &admin, &part, &item, 1), STATUS_OK);
    assert_true (world_reservation (o, &part).rates_count > RESERVATION_PART_RATES_COUNT_MAX);
    tell (o, w);
    struct reservation told = world_reservation (w, &whole);
    assert_int_equal (told.items[1].count, 180);
    assert_int_equal (told.total_minor, told.prices_minor[0] + world_reservation (o, &part).total_minor);
}

/* ---- requests */

static void test_services_sale__a_request_does_not_outlast_a_hold (void **state)
{
    (void) state;
    struct id room = put_rooms (w, one_minute), part;
    assert_int_equal (take (alice, REQUEST, &room, 1, 1, 1), STATUS_OK);
    assert_int_equal (world_reservation (w, &made).hold_expires_ms, w->now_ms + 60000);
    music = put_rooms (o, one_minute);
    hall = put_rooms (w, (struct policy){0});
    for (uint64_t mode = REQUEST; mode <= RESERVE_MODE_WAITLIST; mode++) {
        made = make (mode, &part);
        assert_int_equal (world_reservation (w, &made).hold_expires_ms, w->now_ms + 60000);
    }
}

/* ---- limits */

static void test_services_sale__newer_ids_do_not_hide_a_hold (void **state)
{
    (void) state;
    struct id room = put_rooms (w, (struct policy){0});
    assert_int_equal (take (alice, HOLD, &room, 0, 99, 1), STATUS_OK);
    struct id first = made;
    for (int i = 0; i < 260; i++) {
        assert_int_equal (take (alice, HOLD, &room, 0, 1, 1), STATUS_OK);
        assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_RELEASE, &alice, &made), STATUS_OK);
    }
    assert_reason (w, take (alice, HOLD, &room, 0, 2, 1), "HOLD_LIMIT");
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &first), STATUS_OK);
    assert_int_equal (take (alice, HOLD, &room, 0, 2, 1), STATUS_OK);
}

static void test_services_sale__guests_share_half_of_each_night (void **state)
{
    (void) state;
    struct id room = put_rooms (w, half_for_guests);
    struct principal guest = fresh_guest ();
    assert_reason (w, take (guest, BOOK, &room, 0, 31, 1), "GUEST_LIMIT");
    assert_int_equal (take (guest, BOOK, &room, 10, 2, 5), STATUS_OK);
    struct id first = made;
    assert_reason (w, take (fresh_guest (), HOLD, &room, 11, 2, 1), "GUEST_LIMIT");
    assert_reason (w, take (fresh_guest (), RESERVE_MODE_WAITLIST, &room, 11, 1, 6), "GUEST_LIMIT");
    assert_int_equal (take (alice, BOOK, &room, 11, 1, 4), STATUS_OK);
    struct reserve_item item = world_item (&room, 10, 2, 6);
    assert_reason (w, world_move (w, &guest, &first, &item, 1), "GUEST_LIMIT");
    item = world_item (&room, 9, 2, 5);
    assert_int_equal (world_move (w, &guest, &first, &item, 1), STATUS_OK);
    assert_int_equal (take (fresh_guest (), BOOK, &room, 11, 1, 1), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &guest, &first), STATUS_OK);
    assert_int_equal (take (fresh_guest (), BOOK, &room, 10, 1, 5), STATUS_OK);
}

static void test_services_sale__fresh_guest_keys_share_one_daily_limit (void **state)
{
    (void) state;
    struct id room = put_rooms (w, for_guests);
    assert_reason (w, take (fresh_guest (), HOLD, &room, 0, 8, 10), "GUEST_LIMIT");
    for (uint64_t night = 0; night < 31; night++)
        assert_int_equal (take (fresh_guest (), BOOK, &room, night, 1, 10), STATUS_OK);
    assert_reason (w, take (fresh_guest (), BOOK, &room, 50, 1, 1), "GUEST_LIMIT");
    w->now_ms += DAY_MS;
    assert_int_equal (take (fresh_guest (), BOOK, &room, 50, 1, 1), STATUS_OK);
}

static void test_services_sale__a_provider_changes_the_limits_for_guests (void **state)
{
    (void) state;
    struct policy policy = for_guests;
    policy.has_guest_units = policy.has_guest_daily_units = policy.has_guest_percent = true;
    policy.guest_units = policy.guest_daily_units = 500;
    policy.guest_percent = 100;
    struct id room = put_rooms (w, policy);
    assert_int_equal (take (fresh_guest (), BOOK, &room, 0, 50, 10), STATUS_OK);
    assert_reason (w, take (fresh_guest (), BOOK, &room, 50, 1, 1), "GUEST_LIMIT");
}

static void test_services_sale__parts_count_for_the_limits_of_guests (void **state)
{
    (void) state;
    struct policy policy = for_guests;
    struct reserve_item items[2];
    struct id part;
    hall = put_rooms (w, policy);
    policy.has_guest_percent = true;
    policy.guest_percent = 10;
    music = put_rooms (o, policy);
    alice = fresh_guest ();
    (void) make (BOOK, &part);
    tell (w, o);
    alice = fresh_guest ();
    struct reserve_create_request request = both (items, BOOK);
    struct id id = world_id (w);
    struct txn_ask ask = prepare (&request, &id, 2);
    assert_reason (o, deliver (o, &ask), "GUEST_LIMIT");
}

static void test_services_sale__guests_fill_a_week_of_slots_in_a_day (void **state)
{
    (void) state;
    const uint64_t week = UINT64_C (7) * 96;
    struct put_offer_request tables = rooms (w, for_guests);
    tables.has_bucket_kind = tables.has_slot_minutes = true;
    tables.bucket_kind = BUCKET_KIND_SLOT;
    tables.slot_minutes = 15;
    tables.first_bucket = w->now_ms / 900000 + 96;
    tables.last_bucket = tables.first_bucket + week;
    struct id table = world_put_offer (w, &tables);
    for (uint64_t slot = 0; slot < week; slot += 3)
        assert_int_equal (take (fresh_guest (), BOOK, &table, tables.first_bucket + slot, 3, 10), STATUS_OK);
    assert_reason (w, take (fresh_guest (), BOOK, &table, tables.last_bucket, 1, 1), "GUEST_LIMIT");
}

/* Enters the payment, and carries out its steps as the leader does. */
static void pay_at_desk (const struct pay_create_request *request)
{
    struct pay_place place = {0};
    struct pay_ask ask;
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, request), STATUS_OK);
    for (int round = 0; round < 6; round++)
        if (machine_rules (&w->state)->pay_asks (&w->config, &w->state, w->now_ms, &place, &arena, &ask, 1) > 0)
            assert_int_equal (deliver (w, &(struct txn_ask){.method = ask.method, .body = ask.body}), STATUS_OK);
}

static void test_services_sale__a_guest_who_paid_in_full_does_not_count (void **state)
{
    (void) state;
    struct id room = put_rooms (w, half_for_guests);
    assert_int_equal (take (fresh_guest (), BOOK, &room, 10, 1, 5), STATUS_OK);
    struct pay_create_request pay = {
        .payment = world_id (w), .about = made, .way = PAY_WAY_DESK, .has_amount_minor = true, .amount_minor = 1};
    pay_at_desk (&pay);
    assert_reason (w, take (fresh_guest (), BOOK, &room, 10, 1, 1), "GUEST_LIMIT");
    pay.payment = world_id (w);
    pay.has_amount_minor = false;
    pay_at_desk (&pay);
    assert_int_equal (take (fresh_guest (), BOOK, &room, 10, 1, 5), STATUS_OK);
}

static void test_services_sale__a_guest_waits_for_room_in_the_share (void **state)
{
    (void) state;
    struct id room = put_rooms (w, half_for_guests), waiting[2];
    struct principal guest = fresh_guest ();
    assert_int_equal (take (guest, BOOK, &room, 10, 1, 5), STATUS_OK);
    struct id of_guest = made;
    assert_int_equal (take (alice, BOOK, &room, 10, 1, 5), STATUS_OK);
    struct id of_alice = made;
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal (take (fresh_guest (), RESERVE_MODE_WAITLIST, &room, 10, 1, 3), STATUS_OK);
        waiting[i] = made;
    }
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &of_alice), STATUS_OK);
    (void) world_tick (w);
    assert_int_equal (world_reservation (w, &waiting[0]).stage, RESERVE_STAGE_WAITING);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &guest, &of_guest), STATUS_OK);
    (void) world_tick (w);
    assert_int_equal (world_reservation (w, &waiting[0]).state, RESERVE_STATE_HELD);
    assert_int_equal (world_reservation (w, &waiting[1]).stage, RESERVE_STAGE_WAITING);
}

/* What the other shard says when the leader asks whether a waiting reservation's items are free. */
static bool looks_free (const struct id *waiting)
{
    struct txn_ask ask;
    struct txn_look_request request;
    struct txn_look_reply reply;
    assert_true (machine_rules (&w->state)->txn_look (&w->config, &w->state, waiting, 0, w->now_ms, &arena, &ask));
    assert_int_equal (codec_decode (&txn_look_request_type, ask.body, CODEC_STRICT, &arena, &request, NULL), STATUS_OK);
    assert_int_equal (world_read (o, ask.method, &node, &request), STATUS_OK);
    world_reply (o, &txn_look_reply_type, &reply);
    return reply.free;
}

static void test_services_sale__waiting_across_shards_keeps_the_share (void **state)
{
    (void) state;
    struct policy one_room = half_for_guests;
    struct id waiting[2], blocking;
    one_room.guest_percent = 10;
    hall = put_rooms (w, for_guests);
    music = put_rooms (o, one_room);
    struct reserve_item items[2], all = world_item (&music, 1, 1, 10);
    assert_int_equal (world_reserve (o, &bob, BOOK, &all, 1, &blocking), STATUS_OK);
    for (size_t i = 0; i < 2; i++) {
        alice = fresh_guest ();
        struct reserve_create_request join = both (items, RESERVE_MODE_WAITLIST);
        struct id id = world_id (w);
        struct txn_ask ask = prepare (&join, &id, 1);
        assert_reason (o, deliver (o, &ask), "SOLD_OUT");
        assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &join, vote ()), STATUS_OK);
        waiting[i] = join.reservation;
    }
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &bob, &blocking), STATUS_OK);
    for (size_t i = 0; i < 2; i++) {
        struct txn_try_request try = {.reservation = waiting[i]};
        struct id id = world_id (w);
        uint64_t version;
        assert_int_equal (looks_free (&waiting[i]), i == 0);
        struct txn_ask ask = ask_for (METHOD_NUMBER_TXN_TRY, &try, &id, 2, &version);
        assert_int_equal (deliver (o, &ask) == STATUS_OK, i == 0);
        (void) world_call_as (w, METHOD_NUMBER_TXN_TRY, &node, &id, &try, vote_on (version));
        tell (w, o);
    }
    assert_int_equal (world_reservation (w, &waiting[0]).state, RESERVE_STATE_HELD);
    assert_int_equal (world_reservation (w, &waiting[1]).stage, RESERVE_STAGE_WAITING);
}

/* ---- cluster version 2 */

static void begin_under_version_2 (void)
{
    world_close (w);
    world_init_under (w, RULES_2);
}

static void test_services_sale__a_version_2_leader_refuses_what_is_harmful (void **state)
{
    (void) state;
    begin_under_version_2 ();
    struct id brief = put_rooms (w, one_minute), open = put_rooms (w, for_guests);
    struct reserve_item item = world_item (&brief, 1, 1, 1);
    assert_int_equal (take (alice, REQUEST, &brief, 1, 1, 1), STATUS_OK); /* as an old entry is applied */
    assert_int_equal (world_reservation (w, &made).hold_expires_ms, w->now_ms + DAY_MS);
    assert_int_equal (take (fresh_guest (), BOOK, &open, 10, 50, 10), STATUS_OK);
    w->config.screening = true;
    assert_reason (w, take (alice, REQUEST, &brief, 1, 1, 1), "UPGRADE_PENDING");
    assert_reason (w, take (fresh_guest (), BOOK, &open, 60, 40, 1), "GUEST_LIMIT");
    assert_int_equal (take (alice, HOLD, &open, 1, 1, 1), STATUS_OK);
    assert_reason (w, world_move (w, &alice, &made, &item, 1), "UPGRADE_PENDING");
}

static void test_services_sale__a_version_2_leader_keeps_the_maker_from_rivals (void **state)
{
    (void) state;
    begin_under_version_2 ();
    struct id rival = put_rooms (w, (struct policy){0}), own = put_rooms (w, (struct policy){0});
    struct reserve_item items[] = {world_item (&own, 1, 1, 1), world_item (&rival, 1, 1, 1)};
    assert_int_equal (book_for_alice (&desk, items, 1), STATUS_OK);
    assert_int_equal (world_move (w, &alice, &made, items, 2), STATUS_OK);
    w->config.screening = true;
    assert_reason (w, world_move (w, &desk, &made, items, 1), "UPGRADE_PENDING");
    assert_reason (w, world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &made), "UPGRADE_PENDING");
    w->config.screening = false; /* as an old entry is applied */
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &made), STATUS_OK);
    assert_int_equal (world_reservation (w, &made).state, RESERVE_STATE_CANCELLED);
}

static void test_services_sale__holds_of_version_2_count_once_and_end_cleanly (void **state)
{
    (void) state;
    begin_under_version_2 ();
    struct id room = put_rooms (w, for_guests);
    struct principal guest = fresh_guest ();
    assert_int_equal (take (guest, HOLD, &room, 0, 2, 1), STATUS_OK);
    struct id old = made;
    assert_int_equal (take (alice, HOLD, &room, 0, 60, 1), STATUS_OK);
    world_raise (w, RULES_3);
    assert_int_equal (take (alice, HOLD, &room, 0, 30, 1), STATUS_OK);
    assert_int_equal (take (alice, HOLD, &room, 0, 10, 1), STATUS_OK);
    assert_reason (w, take (alice, HOLD, &room, 0, 1, 1), "HOLD_LIMIT");
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &guest, &old), STATUS_OK);
    for (uint64_t night = 20; night < 81; night++)
        assert_int_equal (take (fresh_guest (), BOOK, &room, night, 1, 5), STATUS_OK);
    assert_reason (w, take (fresh_guest (), BOOK, &room, 90, 1, 4), "GUEST_LIMIT");
    w->now_ms += DAY_MS;
    while (world_tick (w))
        continue;
    assert_int_equal (take (alice, HOLD, &room, 0, 100, 1), STATUS_OK);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_sale__a_customer_orders_no_rooms),
        TEST (test_services_sale__dishes_obey_approval_length_and_the_past),
        TEST (test_services_sale__a_confirmed_part_keeps_the_minimum_stay),
        TEST (test_services_sale__a_confirmed_part_keeps_it_over_two_shards),
        TEST (test_services_sale__a_short_stay_from_the_desk_does_not_multiply),
        TEST (test_services_sale__a_moved_hold_lasts_as_its_new_offer_allows),
        TEST (test_services_sale__a_user_without_a_role_moves_to_nothing_new),
        TEST (test_services_sale__a_desk_books_only_its_own_offers_for_others),
        TEST (test_services_sale__the_maker_leaves_what_the_customer_added_in_another_shard),
        TEST (test_services_sale__a_part_with_many_prices_reaches_its_whole),
        TEST (test_services_sale__a_desk_of_two_shards_cancels_each_part_where_it_is),
        TEST (test_services_sale__a_request_does_not_outlast_a_hold),
        TEST (test_services_sale__newer_ids_do_not_hide_a_hold),
        TEST (test_services_sale__guests_share_half_of_each_night),
        TEST (test_services_sale__fresh_guest_keys_share_one_daily_limit),
        TEST (test_services_sale__a_provider_changes_the_limits_for_guests),
        TEST (test_services_sale__parts_count_for_the_limits_of_guests),
        TEST (test_services_sale__guests_fill_a_week_of_slots_in_a_day),
        TEST (test_services_sale__a_guest_who_paid_in_full_does_not_count),
        TEST (test_services_sale__a_guest_waits_for_room_in_the_share),
        TEST (test_services_sale__waiting_across_shards_keeps_the_share),
        TEST (test_services_sale__a_version_2_leader_refuses_what_is_harmful),
        TEST (test_services_sale__a_version_2_leader_keeps_the_maker_from_rivals),
        TEST (test_services_sale__holds_of_version_2_count_once_and_end_cleanly),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
