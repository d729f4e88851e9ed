/* The cancellation terms that a booking keeps, on one shard and across shards; and who reads its note. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/base/keys.h"
#include "node/services/booking/stay/fee.h"
#include "test/support/two_shards.h"

#define CANCEL METHOD_NUMBER_RESERVE_CANCEL
#define DAY_MS UINT64_C (86400000)
#define NIGHT_MINOR 5000

static const struct policy FREE = {0};
static struct principal desk, rival;

static uint64_t today (void)
{
    return w->now_ms / DAY_MS;
}

static void pass_days (uint64_t days)
{
    w->now_ms = o->now_ms += days * DAY_MS;
}

static struct policy late_fee (uint64_t nights, uint64_t fee_minor)
{
    return (struct policy){.has_cancel_window_buckets = true,
        .cancel_window_buckets = nights,
        .has_cancel_fee_minor = fee_minor > 0,
        .cancel_fee_minor = fee_minor};
}

static struct id open_hotel (struct world *world, const struct principal *owner)
{
    struct put_provider_request request = {.provider = world_id (world),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("House"),
        .has_group = true,
        .group = world_group (world->config.shard)};
    assert_int_equal (world_call (world, METHOD_NUMBER_CATALOG_PUT_PROVIDER, owner, &request), STATUS_OK);
    return request.provider;
}

static void set_policy (struct world *world, struct put_offer_request *room, struct policy policy)
{
    room->policy = policy;
    (void) world_put_offer (world, room);
    room->has_version = true;
    room->version++;
}

static struct put_offer_request room_of (struct world *world, struct id hotel, struct policy policy)
{
    struct put_offer_request room = world_offer_request (world, &hotel);
    room.price_minor = NIGHT_MINOR;
    room.has_bucket_kind = room.has_policy = true;
    room.bucket_kind = BUCKET_KIND_NIGHT;
    room.last_bucket = 4000000;
    set_policy (world, &room, policy);
    return room;
}

static struct put_offer_request new_room (struct world *world, struct policy policy)
{
    return room_of (world, open_hotel (world, &desk), policy);
}

static struct reserve_item stay (const struct put_offer_request *room, uint64_t from_today, uint64_t nights)
{
    return world_item (&room->offer, today () + from_today, nights, 1);
}

static bool has_other_shard (const struct reserve_item *items, size_t count)
{
    return id_hash (&items[count - 1].offer) == o->hash;
}

/* Alice books. Items of the other shard come last. */
static struct id book (struct reserve_item *items, size_t count, struct id *part)
{
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = items, .items_count = count};
    struct id id = world_id (w);
    struct bytes votes = {0};
    if (has_other_shard (items, count)) {
        struct txn_ask ask = prepare (&request, &id, 1);
        assert_int_equal (deliver (o, &ask), STATUS_OK);
        votes = vote ();
        if (part != NULL)
            *part = ask.about;
    }
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, votes), STATUS_OK);
    tell (w, o);
    return request.reservation;
}

static enum status move (const struct id *booking, struct reserve_item *items, size_t count)
{
    struct reserve_move_request request = {.reservation = *booking, .items = items, .items_count = count};
    struct id id = world_id (w);
    struct bytes votes = {0};
    if (has_other_shard (items, count)) {
        uint64_t version;
        struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &request, &id, w->serial, &version);
        (void) deliver (o, &ask);
        votes = vote_on (version);
    }
    enum status status = world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &id, &request, votes);
    tell (w, o);
    return status;
}

static uint64_t fee (const struct id *booking)
{
    return world_reservation (w, booking).fee_minor;
}

static uint64_t cancel (const struct principal *who, const struct id *booking)
{
    assert_int_equal (world_resolve (w, CANCEL, who, booking), STATUS_OK);
    tell (w, o);
    return fee (booking);
}

static struct reservation stored (struct world *world, const struct id *id)
{
    struct key key = key_entity (TABLE_RESERVATION, id);
    struct bytes value;
    struct reservation row;
    assert_true (state_get (&world->state, key_of (&key), &value));
    assert_int_equal (codec_decode (&reservation_type, value, CODEC_STRICT, &arena, &row, NULL), STATUS_OK);
    return row;
}

/* The tests that call this run twice: with the room on the booking's shard, and on another. */
static struct world *shard_of_room (void **state)
{
    return *state;
}

/* The first item of these bookings: it has no terms and no date. */
static struct reserve_item anchor (void)
{
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 10);
    return world_item (&offer, 1, 1, 1);
}

static int set_up (void **state)
{
    desk = world_principal (50, ROLE_STAFF);
    rival = world_principal (60, ROLE_STAFF);
    return setup (state);
}

/* ---- on one shard and across shards */

static void test_terms__later_changes_to_the_offer_do_not_apply (void **state)
{
    struct world *at = shard_of_room (state);
    struct put_offer_request easy = new_room (at, FREE), strict = new_room (at, late_fee (9, 800));
    struct reserve_item first[] = {anchor (), stay (&easy, 5, 2)}, second[] = {anchor (), stay (&strict, 5, 2)};
    struct id a = book (first, 2, NULL), b = book (second, 2, NULL);
    set_policy (at, &easy, late_fee (1000, 99999));
    set_policy (at, &strict, FREE);
    first[1] = stay (&easy, 6, 3);
    assert_int_equal (move (&a, first, 2), STATUS_OK);
    assert_int_equal (cancel (&alice, &a), 0);
    assert_int_equal (cancel (&alice, &b), 800);
}

static void test_terms__past_nights_are_the_desks_to_give_back (void **state)
{
    struct put_offer_request room = new_room (shard_of_room (state), FREE);
    struct reserve_item items[] = {anchor (), stay (&room, 0, 4)}, tonight[] = {anchor (), stay (&room, 1, 1)};
    struct id id = book (items, 2, NULL), other = book (tonight, 2, NULL);
    struct reserve_item shorter = stay (&room, 0, 2);
    pass_days (1);
    assert_int_equal (cancel (&alice, &other), 0);
    assert_refused (world_resolve (w, CANCEL, &alice, &id), STATUS_FAILED_PRECONDITION, "WINDOW");
    items[1] = stay (&room, 0, 4);
    assert_refused (move (&id, items, 2), STATUS_FAILED_PRECONDITION, "WINDOW");
    items[1] = shorter; /* that would be cheaper than the no-show that it is */
    assert_refused (move (&id, items, 2), STATUS_FAILED_PRECONDITION, "WINDOW");
    struct principal admin = world_admin ();
    assert_int_equal (cancel (&admin, &id), 0);
}

static void test_terms__shortening_first_does_not_reduce_the_fee (void **state)
{
    struct put_offer_request room = new_room (shard_of_room (state), late_fee (1, 8000));
    struct reserve_item items[] = {anchor (), stay (&room, 0, 3)};
    struct id tail = book (items, 2, NULL), head = book (items, 2, NULL);
    items[1] = stay (&room, 0, 1);
    assert_int_equal (move (&tail, items, 2), STATUS_OK);
    assert_int_equal (fee (&tail), 8000 - NIGHT_MINOR); /* the night that is left covers the rest */
    assert_int_equal (cancel (&alice, &tail), 8000);
    items[1] = stay (&room, 1, 2);
    assert_int_equal (move (&head, items, 2), STATUS_OK);
    assert_int_equal (fee (&head), NIGHT_MINOR);
    assert_int_equal (move (&head, items, 2), STATUS_OK); /* a second move does not forget what is left */
    assert_int_equal (cancel (&alice, &head), 8000);
}

static void test_terms__merging_items_does_not_reduce_the_fee (void **state)
{
    struct put_offer_request room = new_room (shard_of_room (state), late_fee (1, 800));
    struct reserve_item items[] = {anchor (), stay (&room, 0, 1), stay (&room, 0, 1)};
    struct id merged = book (items, 3, NULL), halved = book (items, 3, NULL);
    assert_int_equal (move (&halved, items, 2), STATUS_OK);
    assert_int_equal (fee (&halved), 800); /* one room of the two */
    items[1].quantity = 2;
    assert_int_equal (move (&merged, items, 2), STATUS_OK);
    assert_int_equal (fee (&merged), 0);
    assert_int_equal (cancel (&alice, &merged), 1600);
}

static void test_terms__a_stay_that_cannot_be_cancelled_cannot_be_shortened (void **state)
{
    struct put_offer_request room = new_room (shard_of_room (state), late_fee (2, 0));
    struct reserve_item items[] = {anchor (), stay (&room, 1, 7)};
    struct id id = book (items, 2, NULL);
    items[1] = stay (&room, 1, 1);
    assert_refused (move (&id, items, 2), STATUS_FAILED_PRECONDITION, "WINDOW");
    items[1] = stay (&room, 1, 8);
    assert_int_equal (move (&id, items, 2), STATUS_OK);
}

static void test_terms__a_fee_is_at_most_the_price_of_its_own_item (void **state)
{
    struct put_offer_request room = new_room (shard_of_room (state), late_fee (2, 99999));
    struct reserve_item items[] = {anchor (), stay (&room, 1, 2)};
    struct id id = book (items, 2, NULL);
    assert_int_equal (cancel (&alice, &id), 2 * NIGHT_MINOR);
}

static void test_terms__the_time_to_cancel_runs_from_when_the_offer_was_added (void **state)
{
    struct policy minute = {
        .has_cancel_window_ms = true, .cancel_window_ms = 60000, .has_cancel_fee_minor = true, .cancel_fee_minor = 300};
    struct put_offer_request room = new_room (shard_of_room (state), minute);
    struct reserve_item items[] = {anchor (), stay (&room, 9, 1)};
    struct id early = book (items, 1, NULL), late = book (items, 1, NULL);
    pass_days (1);
    assert_int_equal (move (&early, items, 2), STATUS_OK);
    assert_int_equal (move (&late, items, 2), STATUS_OK);
    w->now_ms = o->now_ms += 60000;
    assert_int_equal (cancel (&alice, &early), 0);
    assert_int_equal (move (&late, items, 2), STATUS_OK); /* this does not start it again */
    w->now_ms = o->now_ms += 1;
    assert_int_equal (cancel (&alice, &late), 300);
}

static void test_terms__a_fee_keeps_its_currency (void **state)
{
    struct world *at = shard_of_room (state);
    struct put_offer_request pounds = new_room (w, late_fee (2, 8000)), forints = new_room (at, FREE);
    forints.currency = BYTES_LITERAL ("HUF");
    set_policy (at, &forints, FREE);
    struct reserve_item home = stay (&pounds, 1, 2), abroad = stay (&forints, 1, 2);
    struct id id = book (&home, 1, NULL);
    assert_refused (move (&id, &abroad, 1), STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED");
    home = stay (&pounds, 9, 2);
    assert_int_equal (move (&id, &home, 1), STATUS_OK);
    assert_refused (move (&id, &abroad, 1), STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED"); /* an earlier fee, too */
}

static void test_terms__adjoining_items_are_one_stay (void **state)
{
    struct world *at = shard_of_room (state);
    struct put_offer_request firm = new_room (at, late_fee (2, 0)), room = new_room (at, late_fee (2, 8000));
    struct reserve_item items[] = {anchor (), stay (&firm, 1, 6), stay (&firm, 2, 5)};
    struct id id = book (items, 2, NULL);
    for (uint64_t nights = 1; nights <= 2; nights++) { /* adjoining, then overlapping */
        items[1] = stay (&firm, 1, nights);
        assert_int_equal (move (&id, items, 3), STATUS_OK);
        assert_refused (move (&id, items, 2), STATUS_FAILED_PRECONDITION, "WINDOW");
    }
    items[1] = stay (&room, 2, 2);
    items[2] = stay (&room, 1, 1);
    struct id split = book (items, 3, NULL);
    items[1] = stay (&room, 3, 2);
    struct id apart = book (items, 3, NULL);
    assert_int_equal (cancel (&alice, &split), 8000);
    assert_int_equal (cancel (&alice, &apart), NIGHT_MINOR);
}

/* ---- what a provider tries */

/* Alice books `before`, and the desk moves it. */
static struct id moved_by_desk (struct world *at, struct reserve_item before, struct reserve_item *after, size_t count)
{
    struct reserve_item items[] = {anchor (), before};
    struct id part = {0}, id = at == w ? book (&before, 1, NULL) : book (items, 2, &part);
    assert_int_equal (world_move (at, &desk, at == w ? &id : &part, after, count), STATUS_OK);
    tell (o, w);
    return id;
}

static void test_terms__the_desk_cannot_bring_the_deadline_forward (void **state)
{
    struct world *at = shard_of_room (state);
    struct put_offer_request room = new_room (at, late_fee (3, 8000)), firm = new_room (at, late_fee (3, 0));
    struct reserve_item soon = stay (&room, 2, 3), firm_soon = stay (&firm, 2, 3);
    struct id far = moved_by_desk (at, stay (&room, 200, 3), &soon, 1);
    struct id firm_far = moved_by_desk (at, stay (&firm, 200, 3), &firm_soon, 1);
    struct id early = moved_by_desk (at, stay (&room, 3, 3), &soon, 1);
    struct id late = moved_by_desk (at, stay (&room, 3, 3), &soon, 1);
    assert_int_equal (cancel (&alice, &early), 0);
    pass_days (1);
    assert_int_equal (cancel (&alice, &late), 8000); /* the deadline that she had still holds */
    assert_int_equal (cancel (&alice, &far), 0);
    assert_int_equal (cancel (&alice, &firm_far), 0);
}

static void test_terms__the_desk_cannot_raise_the_fee (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, late_fee (3, 9000));
    struct reserve_item rooms = stay (&room, 1, 3), each[] = {rooms, rooms, rooms}, later = stay (&room, 2, 3);
    rooms.quantity = 3;
    struct id split = moved_by_desk (w, rooms, each, 3), shifted = moved_by_desk (w, each[0], &later, 1);
    assert_int_equal (cancel (&alice, &split), 9000);
    for (int i = 0; i < 2; i++) {
        assert_int_equal (world_move (w, &desk, &shifted, each, 1), STATUS_OK);
        assert_int_equal (world_move (w, &desk, &shifted, &later, 1), STATUS_OK);
    }
    assert_int_equal (cancel (&desk, &shifted), 9000);
    struct id held = world_take (w, &alice, RESERVE_MODE_HOLD, &room.offer, today () + 200, 1);
    assert_int_equal (world_move (w, &desk, &held, each, 1), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &desk, &held), STATUS_OK);
    assert_int_equal (cancel (&desk, &held), 0);
}

/* The first item is in the first shard, and the second in the other. */
static void move_as_operator (const struct id *booking, struct reserve_item *items)
{
    struct reserve_move_request request = {.reservation = *booking, .items = items, .items_count = 2};
    struct principal guest = alice;
    struct id id = world_id (w);
    uint64_t version;
    alice = world_admin (); /* ask_for calls as alice */
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &request, &id, w->serial, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &id, &request, vote_on (version)), STATUS_OK);
    alice = guest;
    tell (w, o);
}

static void test_terms__an_operators_move_is_deducted_once_in_the_shard_that_charged_it (void **state)
{
    (void) state;
    struct put_offer_request near = new_room (w, late_fee (7, 3000)), far = new_room (o, late_fee (7, 2000));
    struct reserve_item items[] = {stay (&near, 1, 3), stay (&far, 1, 3)};
    struct id booking = book (items, 2, NULL);
    items[1] = stay (&far, 2, 2);
    move_as_operator (&booking, items);
    assert_int_equal (fee (&booking), 2000);
    assert_int_equal (cancel (&alice, &booking), 3000 + 2000);
}

static void test_terms__the_desk_cannot_raise_the_fee_by_confirming_in_pieces (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, late_fee (3, 9000));
    struct reserve_item rooms = stay (&room, 1, 3), each[] = {rooms, rooms, rooms};
    rooms.quantity = 3;
    struct reserve_create_request create = {
        .reservation = world_id (w), .mode = RESERVE_MODE_HOLD, .items = &rooms, .items_count = 1};
    struct reserve_confirm_request confirm = {
        .reservation = create.reservation, .has_items = true, .items = each, .items_count = 3};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &create), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &desk, &confirm), STATUS_OK);
    assert_int_equal (cancel (&desk, &create.reservation), 9000);
}

static void test_terms__the_desk_cannot_add_a_fee_to_a_hold (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, FREE);
    struct id id = world_take (w, &alice, RESERVE_MODE_HOLD, &room.offer, today () + 200, 1);
    assert_true (stored (w, &id).has_terms);
    assert_int_equal (stored (w, &id).terms_count, 0);
    set_policy (w, &room, late_fee (1000, 99999));
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &desk, &id), STATUS_OK);
    assert_int_equal (cancel (&desk, &id), 0);
}

static void test_terms__the_desk_cannot_add_a_fee_by_moving_to_another_offer (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, FREE), trap = room_of (w, room.provider, late_fee (1000, 4000));
    struct reserve_item before = stay (&room, 5, 1), after = stay (&trap, 5, 1);
    struct id moved = book (&before, 1, NULL), chosen = book (&before, 1, NULL);
    assert_int_equal (world_move (w, &desk, &moved, &after, 1), STATUS_OK);
    assert_int_equal (cancel (&desk, &moved), 0);
    assert_int_equal (move (&chosen, &after, 1), STATUS_OK);
    assert_int_equal (cancel (&alice, &chosen), 4000);
}

static void test_terms__the_desk_of_a_part_cannot_add_a_fee (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (o, FREE);
    struct reserve_item items[] = {anchor (), stay (&room, 5, 1)}, later = stay (&room, 6, 1);
    struct id part, id = book (items, 2, &part);
    set_policy (o, &room, late_fee (1000, 4000));
    assert_int_equal (world_move (o, &desk, &part, &later, 1), STATUS_OK);
    tell (o, w);
    assert_int_equal (cancel (&alice, &id), 0);
}

static void test_terms__a_part_gives_the_fee_to_the_provider_for_whom_it_was_late (void **state)
{
    (void) state;
    struct put_offer_request easy = new_room (o, late_fee (1, 700)), strict = new_room (o, late_fee (9, 300));
    struct reserve_item items[] = {anchor (), stay (&easy, 5, 1), stay (&strict, 5, 1)};
    struct id part, id = book (items, 3, &part);
    items[2] = stay (&strict, 6, 1);
    assert_int_equal (move (&id, items, 3), STATUS_OK);
    assert_int_equal (cancel (&alice, &id), 600);
    struct reservation row = stored (o, &part);
    assert_int_equal (row.fee_minor, 600);
    assert_int_equal (fee_of (&row, &strict.provider), 600);
}

static void test_terms__an_older_booking_follows_its_offer_until_it_is_moved (void **state)
{
    (void) state;
    world_close (w);
    world_init_under (w, RULES_2);
    struct put_offer_request room = new_room (w, late_fee (9, 800));
    struct reserve_item item = stay (&room, 5, 1);
    struct id untouched = book (&item, 1, NULL), moved = book (&item, 1, NULL);
    world_raise (w, RULES_3);
    assert_int_equal (cancel (&alice, &untouched), 800);
    assert_int_equal (move (&moved, &item, 1), STATUS_OK);
    set_policy (w, &room, late_fee (9, 4000));
    assert_int_equal (cancel (&alice, &moved), 800);
}

/* ---- the note */

static bool finds_note (const struct principal *who, const struct id *provider, const struct id *booking)
{
    struct reserve_get_request get = {.reservation = *booking};
    struct reserve_get_reply one = {0};
    if (world_read (w, METHOD_NUMBER_RESERVE_GET, who, &get) == STATUS_OK)
        world_reply (w, &reserve_get_reply_type, &one);
    struct reserve_list_request list = {
        .has_provider = true, .provider = *provider, .has_find = true, .find = BYTES_LITERAL ("allergic")};
    struct reserve_list_reply rows;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, who, &list), STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &rows);
    assert_int_equal (rows.reservations_count, one.reservation.has_note);
    assert_false (one.reservation.has_terms); /* they name the other providers' offers */
    return one.reservation.has_note;
}

static void test_terms__a_note_stays_with_its_provider_when_a_part_is_confirmed (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, FREE), other = room_of (w, open_hotel (w, &rival), FREE);
    struct reserve_item items[] = {stay (&room, 5, 1), stay (&other, 5, 1)}, swapped[] = {items[1], items[0]};
    for (size_t count = 1; count <= 2; count++) {
        struct reserve_create_request create = {.reservation = world_id (w),
            .mode = RESERVE_MODE_HOLD,
            .items = items,
            .items_count = 2,
            .has_note = true,
            .note = BYTES_LITERAL ("allergic to feathers")};
        struct reserve_confirm_request confirm = {
            .reservation = create.reservation, .has_items = true, .items = swapped, .items_count = count};
        assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &create), STATUS_OK);
        assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &confirm), STATUS_OK);
        assert_false (finds_note (&rival, &other.provider, &create.reservation));
        assert_int_equal (finds_note (&desk, &room.provider, &create.reservation), count == 2);
    }
}

/* ---- before the cluster is upgraded */

static void test_terms__a_leader_refuses_the_harmful_requests_under_version_2 (void **state)
{
    (void) state;
    world_close (w);
    world_init_under (w, RULES_2);
    w->config.screening = true;
    struct put_offer_request room = new_room (w, FREE), other = room_of (w, open_hotel (w, &rival), late_fee (9, 800));
    struct put_offer_request forints = world_offer_request (w, &room.provider);
    forints.currency = BYTES_LITERAL ("HUF");
    (void) world_put_offer (w, &forints);
    struct reserve_item items[] = {stay (&room, 0, 1), stay (&other, 5, 1)},
                        abroad = world_item (&forints.offer, 1, 1, 1);
    struct id slept = book (&items[0], 1, NULL), late = book (&items[1], 1, NULL);
    assert_refused (move (&late, &abroad, 1), STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED");
    struct reserve_create_request create = {.reservation = world_id (w),
        .mode = RESERVE_MODE_HOLD,
        .items = items,
        .items_count = 2,
        .has_note = true,
        .note = BYTES_LITERAL ("allergic to feathers")};
    struct reserve_confirm_request confirm = {
        .reservation = create.reservation, .has_items = true, .items = &items[1], .items_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &create), STATUS_OK);
    assert_refused (
        world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &confirm), STATUS_UNIMPLEMENTED, "UPGRADE_PENDING");
    confirm.items = &items[0];
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &confirm), STATUS_OK);
    pass_days (1);
    assert_refused (world_resolve (w, CANCEL, &alice, &slept), STATUS_FAILED_PRECONDITION, "WINDOW");
    assert_int_equal (cancel (&desk, &slept), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, set_up, teardown)
#define HERE(name)                                                                                                     \
    {                                                                                                                  \
#name "__on_one_shard", name, set_up, teardown, &here                                                          \
    }
#define THERE(name)                                                                                                    \
    {                                                                                                                  \
#name "__across_shards", name, set_up, teardown, &there                                                        \
    }
#define BOTH(name) HERE (name), THERE (name)

int main (void)
{
    const struct CMUnitTest tests[] = {
        BOTH (test_terms__later_changes_to_the_offer_do_not_apply),
        BOTH (test_terms__past_nights_are_the_desks_to_give_back),
        BOTH (test_terms__shortening_first_does_not_reduce_the_fee),
        BOTH (test_terms__merging_items_does_not_reduce_the_fee),
        BOTH (test_terms__a_stay_that_cannot_be_cancelled_cannot_be_shortened),
        BOTH (test_terms__a_fee_is_at_most_the_price_of_its_own_item),
        BOTH (test_terms__the_time_to_cancel_runs_from_when_the_offer_was_added),
        BOTH (test_terms__a_fee_keeps_its_currency),
        BOTH (test_terms__adjoining_items_are_one_stay),
        BOTH (test_terms__the_desk_cannot_bring_the_deadline_forward),
        TEST (test_terms__the_desk_cannot_raise_the_fee),
        TEST (test_terms__an_operators_move_is_deducted_once_in_the_shard_that_charged_it),
        TEST (test_terms__the_desk_cannot_raise_the_fee_by_confirming_in_pieces),
        TEST (test_terms__the_desk_cannot_add_a_fee_to_a_hold),
        TEST (test_terms__the_desk_cannot_add_a_fee_by_moving_to_another_offer),
        TEST (test_terms__the_desk_of_a_part_cannot_add_a_fee),
        TEST (test_terms__a_part_gives_the_fee_to_the_provider_for_whom_it_was_late),
        TEST (test_terms__an_older_booking_follows_its_offer_until_it_is_moved),
        TEST (test_terms__a_note_stays_with_its_provider_when_a_part_is_confirmed),
        TEST (test_terms__a_leader_refuses_the_harmful_requests_under_version_2),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
