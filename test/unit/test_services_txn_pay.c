/* Payments and prepaid offers in a reservation over two shards. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/pay.h"
#include "test/support/two_shards.h"

/* The music is a band's with this policy. */
static struct put_offer_request sell_by (struct policy policy)
{
    struct id provider = id_make (o->now_ms, id_hash (&music), ++o->serial);
    struct put_provider_request put = {.provider = provider,
        .kind = PROVIDER_KIND_BAND,
        .name = BYTES_LITERAL ("The Band"),
        .has_group = true,
        .group = world_group (2)};
    assert_int_equal (world_call (o, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &node, &put), STATUS_OK);
    struct put_offer_request request = world_offer_request (o, &provider);
    request.has_policy = true;
    request.policy = policy;
    music = world_put_offer (o, &request);
    return request;
}

static struct payment paid (const struct id *id)
{
    struct pay_get_request get = {.payment = *id};
    struct pay_get_reply reply;
    assert_int_equal (world_read (o, METHOD_NUMBER_PAY_GET, &alice, &get), STATUS_OK);
    world_reply (o, &pay_get_reply_type, &reply);
    return reply.payment;
}

/* The processor does what is next. */
static void does (const struct id *id, uint64_t kind, uint64_t amount_minor)
{
    struct payment now = paid (id);
    struct pay_report_request report = {.payment = *id, .step = now.step.number, .result = PAY_RESULT_DONE};
    assert_true (now.has_step);
    assert_int_equal (now.step.kind, kind);
    assert_int_equal (now.step.amount_minor, amount_minor);
    assert_int_equal (world_call (o, METHOD_NUMBER_PAY_REPORT, &node, &report), STATUS_OK);
}

static void test_services_txn__a_part_is_paid_in_its_shard__and_keeps_its_late_fee (void **state)
{
    (void) state;
    sell_by ((struct policy){
        .has_cancel_window_ms = true, .cancel_window_ms = 1000, .has_cancel_fee_minor = true, .cancel_fee_minor = 300});
    struct id part, id = make (RESERVE_MODE_HOLD, &part);
    tell (w, o);
    struct pay_bill_request ask = {.about = id};
    struct pay_bill_reply bill;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_BILL, &alice, &ask), STATUS_OK);
    world_reply (w, &pay_bill_reply_type, &bill);
    assert_int_equal (bill.bill.price_minor, 500); /* the hall's */
    assert_int_equal (bill.parts_count, 1);
    assert_true (id_equal (&bill.parts[0], &part));
    struct pay_create_request pay = {
        .payment = id_make (o->now_ms, id_hash (&part), ++o->serial), .about = part, .way = PAY_WAY_CARD};
    assert_int_equal (world_call (o, METHOD_NUMBER_PAY_CREATE, &alice, &pay), STATUS_OK);
    does (&pay.payment, PAY_STEP_KIND_AUTHORIZE, 500);
    assert_false (paid (&pay.payment).has_step);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id), STATUS_OK);
    tell (w, o);
    does (&pay.payment, PAY_STEP_KIND_CAPTURE, 500);
    w->now_ms = o->now_ms += 2000;
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).fee_minor, 300);
    tell (w, o);
    does (&pay.payment, PAY_STEP_KIND_REFUND, 200);
    assert_int_equal (world_reservation (o, &part).fee_minor, 300);
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_BILL, &alice, &ask), STATUS_OK);
    world_reply (w, &pay_bill_reply_type, &bill);
    assert_int_equal (bill.bill.owed_minor, 0); /* the hall charges nothing */
}

static void test_services_txn__a_prepaid_part_is_not_booked_unpaid (void **state)
{
    (void) state;
    sell_by ((struct policy){.has_prepaid = true, .prepaid = true});
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    struct id id = world_id (w);
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_FAILED_PRECONDITION);
    assert_string_equal (o->reply.reason, "NOT_PAID");
}

static void test_services_txn__what_is_due_counts_all_shards (void **state)
{
    (void) state;
    const struct policy prepaid = {.has_prepaid = true, .prepaid = true};
    const struct id provider = world_provider (w);
    struct put_offer_request offer = world_offer_request (w, &provider);
    offer.has_policy = true;
    offer.policy = prepaid;
    offer.price_minor = 70;
    hall = world_put_offer (w, &offer);
    sell_by (prepaid);
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    struct id id = world_id (w);
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_FAILED_PRECONDITION);
    const struct txn_answer unpaid = {
        o->reply.status, bytes_text (o->reply.reason), bytes_text (o->reply.message), o->reply.body};
    struct txn_answer answers[] = {unpaid, unpaid}; /* as if a third shard had another band */

    struct refusal refusal;
    (void) world_call_as (
        w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, txn_votes (answers, 2, 0, RULES_NEWEST, &arena));
    assert_string_equal (w->reply.reason, "NOT_PAID");
    assert_int_equal (codec_decode (&refusal_type, w->reply.body, CODEC_STRICT, &arena, &refusal, NULL), STATUS_OK);
    assert_int_equal (refusal.due_minor, 1070);
    assert_non_null (strstr (w->reply.message, "10.70 must be paid"));
    assert_true (id_equal (&refusal.provider, &provider)); /* the first on the bill */
    assert_int_equal (refusal.provider_due_minor, 70);

    id = world_id (w); /* nobody is asked to pay for what cannot be had */
    answers[1] =
        (struct txn_answer){STATUS_FAILED_PRECONDITION, BYTES_LITERAL ("SOLD_OUT"), BYTES_LITERAL ("gone"), {0}};
    (void) world_call_as (
        w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, txn_votes (answers, 2, 0, RULES_NEWEST, &arena));
    assert_string_equal (w->reply.reason, "SOLD_OUT");
}

static struct pay_bill_reply bill_in (struct world *world, const struct id *about)
{
    struct pay_bill_request ask = {.about = *about};
    struct pay_bill_reply reply;
    assert_int_equal (world_read (world, METHOD_NUMBER_PAY_BILL, &alice, &ask), STATUS_OK);
    world_reply (world, &pay_bill_reply_type, &reply);
    return reply;
}

static uint64_t joint_due (const struct id *id)
{
    struct pay_bill_request request = {.about = *id, .has_joint = true, .joint = true};
    struct txn_follow_request follow;
    struct pay_bill_reply reply;
    struct services_votes votes = {.count = 1};
    uint8_t body[64];
    size_t len;
    (void) world_read (w, METHOD_NUMBER_PAY_BILL, &alice, &request);
    assert_true (w->reply.needs_votes);
    struct txn_ask ask = ask_for (METHOD_NUMBER_PAY_BILL, &request, id, 0, &votes.version);
    assert_int_equal (
        codec_decode (&txn_follow_request_type, ask.body, CODEC_STRICT, &arena, &follow, NULL), STATUS_OK);
    assert_int_equal (world_read (o, ask.method, &alice, &follow), STATUS_PERMISSION_DENIED);
    assert_int_equal (world_read (o, ask.method, &node, &follow), STATUS_OK);
    votes.answers = &(struct txn_answer){.status = STATUS_OK, .body = o->reply.body};
    assert_int_equal (codec_encode (&pay_bill_request_type, &request, body, sizeof body, &len), STATUS_OK);
    arena_reset (&w->arena);
    test_services_read (&w->config, &w->state, method_by_number (METHOD_NUMBER_PAY_BILL), &alice, bytes_of (body, len),
        &votes, w->now_ms, &w->arena, &w->reply);
    world_reply (w, &pay_bill_reply_type, &reply);
    assert_int_equal (reply.bills_count, 2);
    return reply.bill.due_minor;
}

static enum status reinstate (const struct id *whole, struct principal who, uint64_t attempt)
{
    struct reserve_attend_request request = {.reservation = *whole};
    struct principal customer = alice;
    struct id id = world_id (w);
    uint64_t version;
    alice = who;
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_REINSTATE, &request, &id, attempt, &version);
    alice = customer;
    (void) deliver (o, &ask);
    return world_call_as (w, METHOD_NUMBER_RESERVE_REINSTATE, &who, &id, &request, vote_on (version));
}

static struct id book_with_fee (struct id *part)
{
    sell_by ((struct policy){
        .has_cancel_window_ms = true, .cancel_window_ms = 1000, .has_cancel_fee_minor = true, .cancel_fee_minor = 300});
    struct id id = make (RESERVE_MODE_BOOK, part);
    w->now_ms = o->now_ms += 2000;
    return id;
}

static struct txn_ask delayed_news (struct world *from, const struct world *to)
{
    struct txn_place place = {0};
    struct txn_ask ask;
    uint64_t heard;
    uint32_t told;
    assert_true (txn_news (&from->config, &from->state, to->config.shard, &place, &heard, &told, &arena, &ask));
    return ask;
}

static void test_services_txn__one_amount_is_due__before_the_part_has_heard (void **state)
{
    (void) state;
    struct id part, id = book_with_fee (&part);
    assert_int_equal (joint_due (&id), 1000);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
    assert_int_equal (joint_due (&id), 300);
    assert_int_equal (reinstate (&id, world_admin (), 3), STATUS_OK);
    assert_int_equal (joint_due (&id), 1000);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
    tell (w, o);
    tell (o, w);
    assert_int_equal (joint_due (&id), 300);
    assert_int_equal (world_reservation (w, &id).fee_minor, 300);
    assert_int_equal (reinstate (&id, alice, 4), STATUS_PERMISSION_DENIED);
    assert_int_equal (taken (o, &music), 0);
}

static void move_to (const struct id *whole, size_t items_count, uint64_t attempt)
{
    struct reserve_item items[2];
    struct reserve_move_request move = {
        .reservation = *whole, .items = both (items, RESERVE_MODE_BOOK).items, .items_count = items_count};
    struct id id = world_id (w);
    uint64_t version = world_reservation (w, whole).version;
    if (items_count == 2) {
        struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move, &id, attempt, &version);
        assert_int_equal (deliver (o, &ask), STATUS_OK);
    }
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &id, &move,
                          items_count == 2 ? vote_on (version) : txn_votes (NULL, 0, version, RULES_NEWEST, &arena)),
        STATUS_OK);
}

static void test_services_txn__a_part_that_returns_drops_its_fee (void **state)
{
    (void) state;
    struct id part, id = book_with_fee (&part);
    tell (w, o);
    for (uint64_t attempt = 2; attempt < 4; attempt++) {
        move_to (&id, 1, 0);
        assert_int_equal (joint_due (&id), 800);
        move_to (&id, 2, attempt);
        assert_int_equal (joint_due (&id), 1000);
        tell (w, o);
        tell (o, w);
        assert_int_equal (world_reservation (w, &id).fee_minor, 0);
        assert_int_equal (taken (o, &music), 1);
    }
}

static void test_services_txn__giving_up_a_change_spares_a_booking_that_is_not_heard_yet (void **state)
{
    (void) state;
    struct id part;
    (void) make (RESERVE_MODE_BOOK, &part);
    struct txn_ask ask = txn_give_up (&w->config, &part, 2, 3, &arena);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    tell (w, o);
    assert_int_equal (taken (o, &music), 1);
}

static void test_services_txn__late_news_does_not_undo_a_reinstatement (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct txn_follow_reply reply;
    struct id part, id = book_with_fee (&part);
    struct reserve_move_request move = {
        .reservation = part, .items = &(struct reserve_item){.offer = music, .first = 1}, .items_count = 1};
    tell (w, o);
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_MOVE, &admin, &move), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
    tell (o, w);
    world_reply (w, &txn_follow_reply_type, &reply);
    assert_int_equal (reply.news_count, 1);
    struct txn_ask answer = txn_pass_on (2, reply.news, 1, &arena);
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &admin, &part), STATUS_OK);
    struct txn_ask withdrawal = delayed_news (o, w), cancellation = delayed_news (w, o);
    assert_int_equal (reinstate (&id, admin, 2), STATUS_OK);
    tell (w, o);
    assert_int_equal (deliver (o, &answer), STATUS_OK);
    assert_int_equal (deliver (o, &cancellation), STATUS_OK);
    assert_int_equal (deliver (w, &withdrawal), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).items_count, 2);
    assert_int_equal (taken (o, &music), 1);
    assert_int_equal (joint_due (&id), 1000);
}

/* Pays what is due for a confirmed part, which must be that amount. */
static struct id pay_part (const struct id *part, uint64_t due_minor)
{
    struct pay_create_request pay = {
        .payment = id_make (o->now_ms, id_hash (part), ++o->serial), .about = *part, .way = PAY_WAY_CARD};
    assert_int_equal (world_call (o, METHOD_NUMBER_PAY_CREATE, &alice, &pay), STATUS_OK);
    does (&pay.payment, PAY_STEP_KIND_AUTHORIZE, due_minor);
    does (&pay.payment, PAY_STEP_KIND_CAPTURE, due_minor);
    return pay.payment;
}

static void drop_music (const struct id *id)
{
    struct reserve_item item = {.offer = hall, .first = 1};
    struct reserve_move_request move = {.reservation = *id, .items = &item, .items_count = 1};
    struct id request_id = world_id (w);
    struct bytes votes = txn_votes (NULL, 0, world_reservation (w, id).version, RULES_NEWEST, &arena);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request_id, &move, votes), STATUS_OK);
    tell (w, o);
    tell (o, w);
}

/* Returns the new part. */
static struct id add_music (const struct id *id, uint64_t attempt)
{
    struct reserve_item items[2] = {{.offer = hall, .first = 1}, {.offer = music, .first = 1}};
    struct reserve_move_request move = {.reservation = *id, .items = items, .items_count = 2};
    struct id request_id = world_id (w);
    uint64_t version;
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move, &request_id, attempt, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request_id, &move, vote_on (version)), STATUS_OK);
    tell (w, o);
    return ask.about;
}

static void test_services_txn__goodwill_lapses_when_its_provider_leaves (void **state)
{
    (void) state;
    struct id first, id = make (RESERVE_MODE_BOOK, &first);
    tell (w, o);
    struct pay_refund_request refund = {
        .payment = pay_part (&first, 500), .has_amount_minor = true, .amount_minor = 120};
    assert_int_equal (world_call (o, METHOD_NUMBER_PAY_REFUND, &node, &refund), STATUS_OK);
    does (&refund.payment, PAY_STEP_KIND_REFUND, 120);
    drop_music (&id);
    does (&refund.payment, PAY_STEP_KIND_REFUND, 380);
    struct id second = add_music (&id, 2);
    assert_int_equal (bill_in (o, &second).bill.given_minor, 0);
    assert_int_equal (bill_in (o, &first).bill.given_minor, 0);
    struct id payment = pay_part (&second, 500);
    drop_music (&id);
    does (&payment, PAY_STEP_KIND_REFUND, 500);
}

static void test_services_txn__a_part_that_has_left_stays_on_the_bill_if_it_was_paid (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct id unpaid, id = make (RESERVE_MODE_BOOK, &unpaid);
    tell (w, o);
    drop_music (&id);
    assert_int_equal (bill_in (w, &id).parts_count, 0);
    struct id dropped = add_music (&id, 2);
    (void) pay_part (&dropped, 500);
    drop_music (&id);
    struct pay_bill_reply bill = bill_in (w, &id);
    assert_int_equal (bill.parts_count, 1);
    assert_true (id_equal (&bill.parts[0], &dropped));
    struct id withdrawn = add_music (&id, 3);
    assert_true (id_equal (&withdrawn, &dropped));
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &admin, &withdrawn), STATUS_OK);
    tell (o, w);
    assert_int_equal (world_reservation (w, &id).items_count, 1);
    assert_int_equal (bill_in (w, &id).parts_count, 1);
}

/* The other shard's reason for refusing an entry of the waiting list. */
static const char *refusal_to_wait (void)
{
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_WAITLIST);
    struct id id = world_id (w);
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_INVALID_ARGUMENT);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, vote ()), STATUS_INVALID_ARGUMENT);
    return w->reply.reason;
}

static void test_services_txn__nobody_waits_for_what_cannot_be_a_part (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct put_offer_request offer = sell_by ((struct policy){.has_prepaid = true, .prepaid = true});

    offer = world_offer_request (o, &offer.provider);
    offer.currency = BYTES_LITERAL ("HUF");
    music = world_put_offer (o, &offer);
    world_take (o, &admin, RESERVE_MODE_BOOK, &music, 1, offer.capacity);
    assert_string_equal (refusal_to_wait (), "CURRENCY_MIXED");
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_txn__##name, setup, teardown)

/* The customer asks the band for a day in place of the booking, finds the request, and takes it back. */
static uint64_t requested_price (const struct id *booking, uint64_t day)
{
    struct reserve_item item = {.offer = music, .first = day};
    struct reserve_create_request ask = {.reservation = id_make (o->now_ms, id_hash (&music), ++o->serial),
        .mode = RESERVE_MODE_REQUEST,
        .items = &item,
        .items_count = 1,
        .has_replaces = true,
        .replaces = *booking};
    struct reserve_list_request list = {.has_state = true, .state = RESERVE_STATE_HELD, .has_replaces = true};
    struct reserve_list_reply found;
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_CREATE, &alice, &ask), STATUS_OK);
    for (size_t expected = 0; expected < 2; expected++) {
        list.replaces = expected == 0 ? ask.reservation : *booking;
        assert_int_equal (world_read (o, METHOD_NUMBER_RESERVE_LIST, &alice, &list), STATUS_OK);
        world_reply (o, &reserve_list_reply_type, &found);
        assert_int_equal (found.reservations_count, expected);
    }
    const uint64_t total_minor = found.reservations[0].total_minor;
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_RELEASE, &alice, &ask.reservation), STATUS_OK);
    return total_minor;
}

static void test_services_txn__a_part_that_returns_keeps_its_agreed_price (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_BOOK, &part);
    const struct reserve_item agreed = {
        .offer = music, .first = 1, .has_agreed_price_minor = true, .agreed_price_minor = 300};
    tell (w, o);
    assert_int_equal (world_move (o, &node, &part, &agreed, 1), STATUS_OK);
    tell (o, w);
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &node, &part), STATUS_OK);
    tell (o, w);
    assert_int_equal (world_reservation (w, &id).total_minor, 500);
    assert_int_equal (requested_price (&id, 1), 300);
    assert_int_equal (requested_price (&id, 2), 500); /* another day */
    move_to (&id, 2, 2);
    assert_int_equal (world_reservation (w, &id).total_minor, 800);
}

static void test_services_txn__a_withdrawal_counts_no_more_once_its_provider_is_back (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_BOOK, &part);
    const struct reserve_item agreed = {
        .offer = music, .first = 2, .has_agreed_price_minor = true, .agreed_price_minor = 300};
    tell (w, o);
    assert_int_equal (world_move (o, &node, &part, &agreed, 1), STATUS_OK);
    assert_int_equal (world_resolve (o, METHOD_NUMBER_RESERVE_CANCEL, &node, &part), STATUS_OK);
    tell (o, w);
    assert_int_equal (requested_price (&id, 2), 300);
    o->now_ms += 1000;
    move_to (&id, 2, 2);
    tell (w, o);
    assert_int_equal (requested_price (&id, 2), 500);
}

static void test_services_txn__a_part_that_the_customer_drops_loses_its_agreed_price (void **state)
{
    (void) state;
    const struct principal desk = world_principal (300, ROLE_CUSTOMER | ROLE_STAFF);
    struct id part, id = make (RESERVE_MODE_BOOK, &part), provider = world_reservation (w, &id).providers[0];
    const struct reserve_item agreed = {
        .offer = music, .first = 1, .has_agreed_price_minor = true, .agreed_price_minor = 300};
    world_member (w, &provider, &desk, MEMBER_ROLE_STAFF);
    tell (w, o);
    assert_int_equal (world_move (o, &node, &part, &agreed, 1), STATUS_OK);
    tell (o, w);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &id), STATUS_OK);
    tell (w, o);
    move_to (&id, 1, 2);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CANCELLED);
    assert_int_equal (requested_price (&id, 1), 500);
}

static void test_services_txn__two_desks_that_add_at_once_cut_no_list (void **state)
{
    (void) state;
    const struct principal desk = world_principal (300, ROLE_CUSTOMER | ROLE_STAFF);
    struct id part, id = make (RESERVE_MODE_BOOK, &part), provider = world_reservation (w, &id).providers[0];
    struct reserve_item days[9], evenings[9];
    world_member (w, &provider, &desk, MEMBER_ROLE_STAFF);
    tell (w, o);
    for (size_t i = 0; i < 9; i++) {
        days[i] = (struct reserve_item){.offer = hall, .first = 1 + i};
        evenings[i] = (struct reserve_item){.offer = music, .first = 1 + i};
    }
    assert_int_equal (world_move (w, &desk, &id, days, 9), STATUS_OK);
    assert_int_equal (world_move (o, &node, &part, evenings, 9), STATUS_OK);
    tell (o, w);
    const struct reservation whole = world_reservation (w, &id);
    assert_int_equal (whole.items_count, 16);
    assert_int_equal (whole.more_items_count, 2);
    assert_int_equal (whole.more_items[1].first, 9);
    assert_int_equal (whole.total_minor, 18 * 500);
}

static void test_services_txn__no_hold_outlasts_an_item_of_a_part (void **state)
{
    (void) state;
    struct put_offer_request hourly = sell_by ((struct policy){.has_approval = true, .approval = true});
    const uint64_t hour = w->now_ms / 3600000 + 1, end_ms = (hour + 1) * 3600000;
    hourly.offer = id_make (o->now_ms, id_hash (&music), ++o->serial);
    hourly.has_bucket_kind = true;
    hourly.bucket_kind = BUCKET_KIND_HOUR;
    hourly.first_bucket = hourly.last_bucket = hour;
    music = world_put_offer (o, &hourly);
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_REQUEST);
    const struct id id = world_id (w);
    items[1].first = hour;
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, vote ()), STATUS_OK);
    assert_int_equal (world_reservation (w, &request.reservation).hold_expires_ms, end_ms);
}

static void test_services_txn__no_hold_is_prolonged_past_an_item_of_a_part (void **state)
{
    (void) state;
    struct put_offer_request hourly = sell_by ((struct policy){0});
    const uint64_t hour = w->now_ms / 3600000 + 1, end_ms = (hour + 1) * 3600000;
    hourly.offer = id_make (o->now_ms, id_hash (&music), ++o->serial);
    hourly.has_bucket_kind = true;
    hourly.bucket_kind = BUCKET_KIND_HOUR;
    hourly.first_bucket = hourly.last_bucket = hour;
    music = world_put_offer (o, &hourly);
    w->now_ms = o->now_ms = end_ms - 3600000 - 60000;
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_HOLD);
    struct reserve_prolong_request longer = {
        .reservation = request.reservation, .has_hold_ttl_ms = true, .hold_ttl_ms = 3600000};
    const struct id id = world_id (w);
    items[1].first = hour;
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, vote ()), STATUS_OK);
    w->now_ms += 5 * 60000;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_PROLONG, &alice, &longer), STATUS_OK);
    assert_int_equal (world_reservation (w, &request.reservation).hold_expires_ms, end_ms);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_services_txn__giving_up_a_change_spares_a_booking_that_is_not_heard_yet, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_txn__a_part_that_returns_drops_its_fee, setup, teardown),
        cmocka_unit_test_setup_teardown (
            test_services_txn__one_amount_is_due__before_the_part_has_heard, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_txn__late_news_does_not_undo_a_reinstatement, setup, teardown),
        TEST (a_part_is_paid_in_its_shard__and_keeps_its_late_fee),
        cmocka_unit_test_setup_teardown (test_services_txn__no_hold_outlasts_an_item_of_a_part, setup, teardown),
        TEST (no_hold_is_prolonged_past_an_item_of_a_part),
        TEST (a_part_that_the_customer_drops_loses_its_agreed_price),
        TEST (a_withdrawal_counts_no_more_once_its_provider_is_back),
        TEST (a_prepaid_part_is_not_booked_unpaid),
        TEST (what_is_due_counts_all_shards),
        TEST (goodwill_lapses_when_its_provider_leaves),
        TEST (a_part_that_has_left_stays_on_the_bill_if_it_was_paid),
        TEST (nobody_waits_for_what_cannot_be_a_part),
        cmocka_unit_test_setup_teardown (
            test_services_txn__a_part_that_returns_keeps_its_agreed_price, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_txn__two_desks_that_add_at_once_cut_no_list, setup, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
