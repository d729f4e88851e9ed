/* One reservation over two shards, entry by entry. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/two_shards.h"

static void test_services_txn__what_is_prepared_is_seen_once_it_is_decided (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_HOLD, &part);
    struct reserve_get_request get = {.reservation = part};
    assert_int_equal (taken (o, &music), 1);
    assert_int_equal (world_read (o, METHOD_NUMBER_RESERVE_GET, &alice, &get), STATUS_NOT_FOUND);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_HELD);
    assert_int_equal (world_reservation (w, &id).items_count, 2);
    assert_int_equal (world_reservation (w, &id).total_minor, 1000);
}

static void test_services_txn__the_part_goes_the_way_of_the_whole__however_often_it_hears (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_HOLD, &part);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
    tell (w, o); /* the newest is enough */
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CANCELLED);
    uint64_t hash = world_entities_hash (o);
    tell (w, o);
    assert_int_equal (world_entities_hash (o), hash);
    assert_int_equal (taken (w, &hall) + taken (o, &music), 0);
}

static void test_services_txn__a_hold_that_runs_out_takes_its_part_along (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_HOLD, &part);
    tell (w, o);
    w->now_ms = o->now_ms += 3600000;
    assert_false (world_tick (o)); /* by itself it stays */
    assert_true (world_tick (w));
    tell (w, o);
    assert_int_equal (world_reservation (w, &id).state, RESERVE_STATE_EXPIRED);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_EXPIRED);
    assert_int_equal (taken (o, &music), 0);
}

static void test_services_txn__what_cannot_be_prepared_is_refused_for_good (void **state)
{
    (void) state;
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    struct id id = world_id (w);
    world_take (o, &bob, RESERVE_MODE_BOOK, &music, 1, 1);
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_FAILED_PRECONDITION);
    for (int i = 0; i < 2; i++) {
        assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, vote ()),
            STATUS_FAILED_PRECONDITION);
        assert_string_equal (w->reply.reason, "SOLD_OUT");
        assert_true (id_equal (&w->refusal.offer, &music));
        assert_int_equal (w->reply.replayed, i == 1);
    }
    assert_int_equal (taken (w, &hall), 0);
}

static void test_services_txn__units_that_are_undecided_are_no_refusal__and_come_back (void **state)
{
    (void) state;
    struct reserve_item items[2], item = {.offer = music, .first = 1};
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    struct reserve_create_request alone = {
        .reservation = world_id (o), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    struct id id = world_id (w), other = world_id (o);
    struct txn_ask ask = prepare (&request, &id, 5);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (
        world_call_as (o, METHOD_NUMBER_RESERVE_CREATE, &bob, &other, &alone, bytes_of (NULL, 0)), STATUS_ABORTED);
    assert_string_equal (o->reply.reason, "IN_DOUBT");
    struct txn_ask earlier = txn_give_up (&w->config, &ask.about, 4, 4, &arena),
                   up = txn_give_up (&w->config, &ask.about, 5, 5, &arena);
    assert_int_equal (deliver (o, &earlier), STATUS_OK); /* of an attempt before this one */
    assert_int_equal (taken (o, &music), 1);
    assert_int_equal (deliver (o, &up), STATUS_OK);
    assert_int_equal (taken (o, &music), 0);
    assert_int_equal (
        world_call_as (o, METHOD_NUMBER_RESERVE_CREATE, &bob, &other, &alone, bytes_of (NULL, 0)), STATUS_OK);
}

static void test_services_txn__the_younger_of_two_gives_way__and_a_late_attempt_is_refused (void **state)
{
    (void) state;
    struct reserve_item items[2];
    struct reserve_create_request first = both (items, RESERVE_MODE_BOOK), second = both (items, RESERVE_MODE_BOOK);
    struct id older = world_id (w), middle = world_id (w), younger = world_id (w);
    struct txn_ask ask = prepare (&first, &middle, 7);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    ask = prepare (&second, &younger, 8);
    assert_int_equal (deliver (o, &ask), STATUS_ABORTED);
    assert_string_equal (o->reply.reason, "GIVE_WAY");
    ask = prepare (&second, &older, 9);
    assert_int_equal (deliver (o, &ask), STATUS_ABORTED);
    assert_string_equal (o->reply.reason, "IN_DOUBT");
    ask = prepare (&first, &middle, 6);
    assert_int_equal (deliver (o, &ask), STATUS_ABORTED);
    assert_int_equal (taken (o, &music), 1);
}

static void test_services_txn__who_asks_learns_whether_it_was_decided (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_BOOK, &part), behind = {0};
    struct txn_ask asks[4];
    struct txn_settle_reply reply;
    assert_int_equal (
        machine_rules (&o->state)->txn_doubts (&o->config, &o->state, &behind, o->now_ms - 1, &arena, asks, 4), 0);
    assert_int_equal (
        machine_rules (&o->state)->txn_doubts (&o->config, &o->state, &behind, o->now_ms, &arena, asks, 4), 1);
    assert_int_equal (deliver (w, &asks[0]), STATUS_OK);
    world_reply (w, &txn_settle_reply_type, &reply);
    assert_true (reply.decided);
    struct txn_settle_request never = {.whole = id, .part = part, .attempt = 2};
    assert_int_equal (world_call (w, METHOD_NUMBER_TXN_SETTLE, &node, &never), STATUS_OK);
    world_reply (w, &txn_settle_reply_type, &reply);
    assert_false (reply.decided);
}

static void test_services_txn__a_provider_takes_his_part_out__and_the_last_one_ends_it (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct id part, id = make (RESERVE_MODE_BOOK, &part);
    tell (w, o);
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &alice, &part), STATUS_FAILED_PRECONDITION);
    assert_string_equal (o->reply.reason, "PART_OF_ANOTHER");
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &admin, &part), STATUS_OK);
    tell (o, w);
    struct reservation whole = world_reservation (w, &id);
    assert_int_equal (whole.state, RESERVE_STATE_CONFIRMED);
    assert_int_equal (whole.items_count, 1);
    assert_int_equal (whole.withdrawn_count, 1);
    assert_int_equal (whole.total_minor, 500);
}

static void test_services_txn__old_news_change_nothing (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_HOLD, &part);
    struct txn_place place = {0};
    struct txn_ask ask;
    uint64_t heard;
    uint32_t told;
    assert_true (machine_rules (&w->state)->txn_news (
        &w->config, &w->state, 2, &place, &heard, &told, &arena, &ask)); /* it is held; and is late */
    struct reserve_prolong_request longer = {.reservation = id, .has_hold_ttl_ms = true, .hold_ttl_ms = 1000000};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_PROLONG, &alice, &longer), STATUS_OK);
    tell (w, o);
    uint64_t until_ms = world_reservation (w, &id).hold_expires_ms;
    assert_int_equal (world_reservation (o, &part).hold_expires_ms, until_ms);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_reservation (o, &part).hold_expires_ms, until_ms);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id), STATUS_OK);
    tell (w, o);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CONFIRMED);
}

/* Both go from slot 1 to slot 2: prepared there, and not decided. */
struct move {
    struct reserve_item items[2];
    struct reserve_move_request request;
    struct id id, part;
    struct bytes votes;
};

static void begin_move (struct move *move, const struct id *reservation)
{
    uint64_t version;
    move->items[0] = (struct reserve_item){.offer = hall, .first = 2};
    move->items[1] = (struct reserve_item){.offer = music, .first = 2};
    move->request = (struct reserve_move_request){.reservation = *reservation, .items = move->items, .items_count = 2};
    move->id = world_id (w);
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move->request, &move->id, 9, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    move->part = ask.about;
    move->votes = vote_on (version);
    assert_int_equal (taken_at (o, &music, 1) + taken_at (o, &music, 2), 2);
}

static enum status end_move (struct move *move)
{
    return world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &move->id, &move->request, move->votes);
}

static void test_services_txn__a_move_holds_both_places_until_it_is_decided (void **state)
{
    (void) state;
    struct move move;
    struct id part, id = make (RESERVE_MODE_BOOK, &part);
    begin_move (&move, &id); /* the part had not heard of anything yet */
    assert_int_equal (end_move (&move), STATUS_OK);
    tell (w, o);
    assert_int_equal (taken_at (o, &music, 1), 0);
    assert_int_equal (taken_at (o, &music, 2), 1);
    assert_int_equal (world_reservation (o, &part).items[0].first, 2);
    assert_int_equal (world_reservation (w, &id).items[1].first, 2);
}

static void test_services_txn__a_part_forgets_the_withdrawal_of_a_business_that_returns (void **state)
{
    (void) state;
    struct move move;
    struct principal desk = world_principal (300, ROLE_CUSTOMER | ROLE_STAFF);
    struct id part, id = make (RESERVE_MODE_BOOK, &part), provider = world_reservation (w, &id).providers[0];
    world_member (w, &provider, &desk, MEMBER_ROLE_STAFF);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &id), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).answers_count, 1);
    begin_move (&move, &id);
    assert_int_equal (end_move (&move), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).answers_count, 0);
}

static void test_services_txn__a_move_that_is_given_up_leaves_what_there_was (void **state)
{
    (void) state;
    struct move move;
    struct id part, id = make (RESERVE_MODE_BOOK, &part);
    begin_move (&move, &id);
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &node, &part), STATUS_ABORTED); /* not now */
    struct txn_ask ask = txn_give_up (&w->config, &move.part, 9, 9, &arena);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (taken_at (o, &music, 1), 1);
    assert_int_equal (taken_at (o, &music, 2), 0);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CONFIRMED);
}

static void test_services_txn__a_move_of_what_has_changed_meanwhile_is_in_doubt (void **state)
{
    (void) state;
    struct move move;
    struct id part, id = make (RESERVE_MODE_HOLD, &part);
    begin_move (&move, &id);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id), STATUS_OK);
    assert_int_equal (end_move (&move), STATUS_ABORTED);
    assert_string_equal (w->reply.reason, "IN_DOUBT");
}

/* Of what is held on both sides only `items` is confirmed. */
static enum status confirm_some (const struct id *id, struct reserve_item *items, size_t count, bool asks)
{
    struct reserve_confirm_request request = {
        .reservation = *id, .has_items = true, .items = items, .items_count = count};
    struct id request_id = world_id (w);
    uint64_t version = world_reservation (w, id).version;
    struct bytes votes = txn_votes (NULL, 0, version, RULES_NEWEST, &arena);
    if (asks) {
        struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_CONFIRM, &request, &request_id, 3, &version);
        assert_int_equal (deliver (o, &ask), STATUS_OK);
        votes = vote_on (version);
    }
    return world_call_as (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &request_id, &request, votes);
}

static void test_services_txn__one_side_is_confirmed__and_the_other_given_back (void **state)
{
    (void) state;
    struct reserve_item hall_alone = {.offer = hall, .first = 1}, music_alone = {.offer = music, .first = 1};
    struct id part, id = make (RESERVE_MODE_HOLD, &part);
    tell (w, o);
    assert_int_equal (confirm_some (&id, &hall_alone, 1, false), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_RELEASED);
    assert_int_equal (world_reservation (w, &id).items_count, 1);
    assert_int_equal (world_reservation (w, &id).total_minor, 500);
    assert_int_equal (taken (w, &hall), 1);
    assert_int_equal (taken (o, &music), 0);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
    id = make (RESERVE_MODE_HOLD, &part);
    assert_int_equal (confirm_some (&id, &music_alone, 1, true), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CONFIRMED);
    assert_true (id_equal (&world_reservation (w, &id).items[0].offer, &music));
    assert_int_equal (taken (w, &hall), 0);
    assert_int_equal (taken (o, &music), 1);
}

static void test_services_txn__a_hold_without_items_in_its_shard_is_confirmed (void **state)
{
    (void) state;
    struct id part, whole = make (RESERVE_MODE_HOLD, &part), id = world_id (w);
    struct reserve_item item = {.offer = music, .first = 1};
    struct reserve_move_request move = {.reservation = whole, .items = &item, .items_count = 1};
    struct reserve_confirm_request request = {.reservation = whole};
    uint64_t version;
    tell (w, o);
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move, &id, 2, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &id, &move, vote_on (version)), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &request), STATUS_OK);
    tell (w, o);
    assert_int_equal (taken (w, &hall), 0);
    assert_int_equal (world_bucket (o, &music, 1).confirmed, 1);
}

static void test_services_txn__what_is_not_held_is_not_confirmed (void **state)
{
    (void) state;
    struct reserve_item items[2] = {{.offer = hall, .first = 1}, {.offer = music, .first = 2}};
    struct id part, id = make (RESERVE_MODE_HOLD, &part);
    tell (w, o);
    assert_int_equal (confirm_some (&id, items, 2, false), STATUS_INVALID_ARGUMENT);
    assert_string_equal (w->reply.reason, "NOT_A_PART");
    assert_int_equal (taken (w, &hall) + taken (o, &music), 2);
}

static void test_services_txn__a_provider_moves_his_part__and_the_whole_hears_of_the_newest (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct reserve_item items[2] = {{.offer = music, .first = 3}, {.offer = music, .first = 4}};
    struct id part, id = make (RESERVE_MODE_BOOK, &part);
    struct reserve_move_request move = {.reservation = part, .items = items, .items_count = 2};
    tell (w, o);
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_MOVE, &alice, &move), STATUS_FAILED_PRECONDITION);
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_MOVE, &admin, &move), STATUS_OK);
    move.items_count = 1;
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_MOVE, &admin, &move), STATUS_OK);
    struct txn_place place = {0};
    struct txn_ask late;
    uint64_t heard;
    uint32_t told;
    assert_true (machine_rules (&o->state)->txn_news (&o->config, &o->state, 1, &place, &heard, &told, &arena, &late));
    items[0].first = 5;
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_MOVE, &admin, &move), STATUS_OK);
    tell (o, w);
    assert_int_equal (deliver (w, &late), STATUS_OK);
    struct reservation whole = world_reservation (w, &id);
    assert_int_equal (whole.items[1].first, 5);
    assert_int_equal (whole.total_minor, 1000);
    assert_int_equal (taken_at (o, &music, 1) + taken_at (o, &music, 3), 0);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
    tell (w, o);
    assert_int_equal (taken_at (o, &music, 5), 0);
}

static void test_services_txn__who_has_come_to_one_of_them_does_not_cancel (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct move move;
    struct id part, id = make (RESERVE_MODE_BOOK, &part);
    struct reserve_attend_request come = {.reservation = part};
    tell (w, o);
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_CHECK_IN, &admin, &come), STATUS_OK);
    /* Before the whole has heard of it, the other shard says so. */
    uint64_t version;
    move.items[0] = (struct reserve_item){.offer = hall, .first = 2};
    move.items[1] = (struct reserve_item){.offer = music, .first = 2};
    move.request = (struct reserve_move_request){.reservation = id, .items = move.items, .items_count = 2};
    move.id = world_id (w);
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move.request, &move.id, 9, &version);
    assert_int_equal (deliver (o, &ask), STATUS_FAILED_PRECONDITION);
    assert_string_equal (o->reply.reason, "CHECKED_IN");
    tell (o, w);
    struct reservation whole = world_reservation (w, &id);
    assert_int_equal (whole.stages_count, 2);
    assert_int_equal (whole.stages[0], RESERVE_STAGE_CONFIRMED);
    assert_int_equal (whole.stages[1], RESERVE_STAGE_CHECKED_IN);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_FAILED_PRECONDITION);
    assert_string_equal (w->reply.reason, "CHECKED_IN");
    come.reservation = id;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CHECK_IN, &admin, &come), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).stage, RESERVE_STAGE_CHECKED_IN);
}

/* Clients choose ids, also one that a part has or is about to have. */
static void test_services_txn__an_id_that_is_prepared_is_not_given_again (void **state)
{
    (void) state;
    struct reserve_item items[2], item = {.offer = music, .first = 2};
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    struct id id = world_id (w), other = world_id (o);
    struct txn_ask ask = prepare (&request, &id, 1);
    struct reserve_create_request same = {
        .reservation = ask.about, .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    struct bytes votes = vote ();
    assert_int_equal (
        world_call_as (o, METHOD_NUMBER_RESERVE_CREATE, &bob, &other, &same, bytes_of (NULL, 0)), STATUS_ABORTED);
    assert_string_equal (o->reply.reason, "IN_DOUBT");
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, votes), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_call_as (o, METHOD_NUMBER_RESERVE_CREATE, &bob, &other, &same, bytes_of (NULL, 0)),
        STATUS_ALREADY_EXISTS);
    assert_int_equal (world_reservation (o, &ask.about).version, 1);
    assert_int_equal (taken_at (o, &music, 2), 0);
}

/* Of two wholes whose ids differ in nothing but their place, parts in the same place have the same id. */
static void test_services_txn__a_part_does_not_give_way_to_another_booking (void **state)
{
    (void) state;
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    struct id id = world_id (w), twin = request.reservation;
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    struct bytes votes = vote ();
    twin.b[6] ^= 1;
    struct txn_prepare_request other = {.attempt = 2,
        .request_id = world_id (w),
        .actor = {.principal = bob.id, .kind = bob.kind, .roles = bob.roles},
        .whole = twin,
        .part = ask.about,
        .customer = bob.id,
        .items = &items[1],
        .items_count = 1};
    assert_int_equal (world_call (o, METHOD_NUMBER_TXN_PREPARE, &node, &other), STATUS_ABORTED);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, votes), STATUS_OK);
    tell (w, o);
    struct reservation part = world_reservation (o, &ask.about);
    assert_true (id_equal (&part.whole, &request.reservation));
    assert_int_equal (world_call (o, METHOD_NUMBER_TXN_PREPARE, &node, &other), STATUS_ALREADY_EXISTS);
}

static void test_services_txn__a_closure_and_a_change_of_vat_wait_for_a_prepared_part (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct catalog_get_reply found;
    assert_int_equal (
        world_read (o, METHOD_NUMBER_CATALOG_GET, &admin, &(struct catalog_get_request){.id = music}), STATUS_OK);
    world_reply (o, &catalog_get_reply_type, &found);
    struct put_offer_request nightly = world_offer_request (o, &found.offer.provider);
    nightly.has_bucket_kind = true;
    nightly.bucket_kind = BUCKET_KIND_NIGHT;
    nightly.first_bucket = o->now_ms / 86400000;
    nightly.last_bucket = nightly.first_bucket + 9;
    music = world_put_offer (o, &nightly);
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    items[1].first = nightly.first_bucket + 1;
    struct id id = world_id (w);
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    struct closure_request closure = {.provider = nightly.provider,
        .starts_ms = o->now_ms,
        .ends_ms = o->now_ms + UINT64_C (3) * 86400000,
        .has_offers = true,
        .offers = &music,
        .offers_count = 1};
    assert_int_equal (world_call (o, METHOD_NUMBER_CATALOG_CLOSE, &admin, &closure), STATUS_ABORTED);
    struct change_tax_request tax = {.offer = music, .first_day = o->now_ms / 86400000 + 1, .tax_rate = 700};
    assert_int_equal (world_call (o, METHOD_NUMBER_CATALOG_CHANGE_TAX, &admin, &tax), STATUS_ABORTED);
    tax.first_day++;
    assert_int_equal (world_call (o, METHOD_NUMBER_CATALOG_CHANGE_TAX, &admin, &tax), STATUS_OK);
    closure.starts_ms = closure.ends_ms;
    closure.ends_ms += 86400000;
    assert_int_equal (world_call (o, METHOD_NUMBER_CATALOG_CLOSE, &admin, &closure), STATUS_OK);
}

static void test_services_txn__nine_shards_are_too_many (void **state)
{
    (void) state;
    struct reserve_item items[9];
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = items, .items_count = 9};
    w->config.shard_count = 16;
    for (uint32_t i = 0, hash = id_hash (&hall); i < 9; hash++) {
        if (placement_shard (hash, 16) % 9 != i && i > 0)
            continue;
        items[i] = (struct reserve_item){.offer = i == 0 ? hall : id_make (1, hash, i), .first = 1};
        i++;
    }
    w->config.shard = placement_shard (id_hash (&hall), 16);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_INVALID_ARGUMENT);
    assert_string_equal (w->reply.reason, "TOO_MANY_SHARDS");
    w->config.shard = 1;
    w->config.shard_count = WORLD_SHARDS;
}

static void assert_blames (const char *field)
{
    struct refusal refusal;
    assert_int_equal (codec_decode (&refusal_type, w->reply.body, CODEC_STRICT, &arena, &refusal, NULL), STATUS_OK);
    assert_int_equal (refusal.field.len, strlen (field));
    assert_memory_equal (refusal.field.data, field, strlen (field));
}

static void test_services_txn__a_refusal_counts_the_items_as_they_were_sent (void **state)
{
    (void) state;
    for (size_t wrong = 0; wrong < 4; wrong++) {
        struct reserve_item items[4];
        struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
        request.items_count = 4;
        items[2] = (struct reserve_item){.offer = hall, .first = 2};
        items[3] = (struct reserve_item){.offer = music, .first = 2};
        items[wrong].has_people = items[wrong].has_adults = true;
        items[wrong].people = 1;
        items[wrong].adults = 2;
        struct id id = world_id (w);
        struct txn_ask ask = prepare (&request, &id, 1);
        if (deliver (o, &ask) == STATUS_OK) { /* its nights are needed again */
            struct txn_ask end = txn_give_up (&w->config, &ask.about, 1, 1, &arena);
            struct bytes votes = vote ();
            assert_int_equal (deliver (o, &end), STATUS_OK);
            (void) world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, votes);
        } else {
            (void) world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, vote ());
        }
        char field[] = "items[0].adults";
        field[strlen ("items[")] = (char) ('0' + wrong);
        assert_blames (field);
    }
}

static void test_services_txn__a_desk_is_told_the_index_among_its_own_items (void **state)
{
    (void) state;
    const struct id band = world_provider (w);
    const struct principal desk = world_principal (300, ROLE_STAFF);
    world_member (w, &band, &desk, MEMBER_ROLE_STAFF);
    music = world_offer (w, &band, 1);
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_OK);
    items[1].has_rate_plan = true;
    items[1].rate_plan = BYTES_LITERAL ("none");
    (void) world_call (w, METHOD_NUMBER_RESERVE_MOVE, &desk,
        &(struct reserve_move_request){.reservation = request.reservation, .items = &items[1], .items_count = 1});
    assert_blames ("items[0].rate_plan");
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_txn__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (what_is_prepared_is_seen_once_it_is_decided),
        TEST (the_part_goes_the_way_of_the_whole__however_often_it_hears),
        TEST (a_hold_that_runs_out_takes_its_part_along),
        TEST (what_cannot_be_prepared_is_refused_for_good),
        TEST (units_that_are_undecided_are_no_refusal__and_come_back),
        TEST (the_younger_of_two_gives_way__and_a_late_attempt_is_refused),
        TEST (who_asks_learns_whether_it_was_decided),
        TEST (a_provider_takes_his_part_out__and_the_last_one_ends_it),
        TEST (old_news_change_nothing),
        TEST (a_move_holds_both_places_until_it_is_decided),
        TEST (a_move_that_is_given_up_leaves_what_there_was),
        TEST (a_part_forgets_the_withdrawal_of_a_business_that_returns),
        TEST (a_move_of_what_has_changed_meanwhile_is_in_doubt),
        TEST (one_side_is_confirmed__and_the_other_given_back),
        TEST (a_hold_without_items_in_its_shard_is_confirmed),
        TEST (what_is_not_held_is_not_confirmed),
        TEST (a_provider_moves_his_part__and_the_whole_hears_of_the_newest),
        TEST (who_has_come_to_one_of_them_does_not_cancel),
        TEST (an_id_that_is_prepared_is_not_given_again),
        TEST (a_part_does_not_give_way_to_another_booking),
        TEST (a_refusal_counts_the_items_as_they_were_sent),
        TEST (a_desk_is_told_the_index_among_its_own_items),
        TEST (nine_shards_are_too_many),
        TEST (a_closure_and_a_change_of_vat_wait_for_a_prepared_part),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
