/* Quotes for reservations and orders, the expected total and fee, and what replies say is due. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/billing/pay_calls/pay.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"
#include "test/support/two_shards.h"

#define CREATE METHOD_NUMBER_RESERVE_CREATE
#define MOVE METHOD_NUMBER_RESERVE_MOVE
#define CANCEL METHOD_NUMBER_RESERVE_CANCEL
#define HOUR_MS UINT64_C (3600000)
#define DAY_MS (24 * HOUR_MS)
#define NIGHT_MINOR 7000

static const struct principal anonymous = {.kind = PRINCIPAL_KIND_ANONYMOUS};
static struct principal desk, rival;

static int set_up (void **state)
{
    desk = world_principal (300, ROLE_CUSTOMER | ROLE_STAFF);
    rival = world_principal (400, ROLE_CUSTOMER | ROLE_STAFF);
    return setup (state);
}

static uint64_t today (void)
{
    return w->now_ms / DAY_MS;
}

static struct policy late_fee (uint64_t nights, uint64_t fee_minor)
{
    return (struct policy){.has_cancel_window_buckets = true,
        .cancel_window_buckets = nights,
        .has_cancel_fee_minor = fee_minor > 0,
        .cancel_fee_minor = fee_minor};
}

static void save (struct world *world, struct put_offer_request *offer)
{
    (void) world_put_offer (world, offer);
    offer->has_version = true;
    offer->version++;
}

/* A room of a new hotel, with VAT at 20 %. */
static struct put_offer_request new_room (struct world *world, const struct principal *owner, struct policy policy)
{
    struct put_provider_request hotel = {.provider = world_id (world),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("House"),
        .has_group = true,
        .group = world_group (world->config.shard)};
    assert_int_equal (world_call (world, METHOD_NUMBER_CATALOG_PUT_PROVIDER, owner, &hotel), STATUS_OK);
    struct put_offer_request room = world_offer_request (world, &hotel.provider);
    room.price_minor = NIGHT_MINOR;
    room.has_bucket_kind = room.has_policy = room.has_tax_rate = true;
    room.bucket_kind = BUCKET_KIND_NIGHT;
    room.last_bucket = 4000000;
    room.policy = policy;
    room.tax_rate = 2000;
    save (world, &room);
    return room;
}

static struct reserve_item stay (const struct put_offer_request *room, uint64_t from_today, uint64_t nights)
{
    return world_item (&room->offer, today () + from_today, nights, 1);
}

static struct reserve_create_request booking_of (struct reserve_item *items, size_t count)
{
    return (struct reserve_create_request){
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = items, .items_count = count};
}

static struct bytes encode (const struct method *method, const void *request)
{
    uint8_t *body = arena_alloc (&arena, 4096);
    size_t len;
    assert_int_equal (codec_encode (method->request, request, body, 4096, &len), STATUS_OK);
    return bytes_of (body, len);
}

/* Asks the other shard as a leader does. The answer is valid until that shard's next call. */
static struct services_votes ask_other (
    const struct method *method, const struct principal *who, const void *request, struct txn_answer *answer)
{
    struct txn_ask asks[TXN_PARTS_MAX];
    struct txn_call call = {method, *who, world_id (w), encode (method, request)};
    struct services_votes votes = {.answers = answer};
    votes.count =
        machine_rules (&w->state)->txn_asks (&w->config, &w->state, &call, w->serial, &votes.version, &arena, asks);
    if (votes.count == 0)
        return votes;
    struct txn_prepare_request part;
    assert_int_equal (codec_decode (&txn_prepare_request_type, asks[0].body, CODEC_STRICT, &arena, &part, NULL), 0);
    enum status status = (method->class == METHOD_READ ? world_read : world_call) (o, asks[0].method, &node, &part);
    *answer = (struct txn_answer){.status = status, .body = o->reply.body};
    if (status != STATUS_OK) {
        answer->reason = bytes_text (o->reply.reason);
        answer->message = bytes_text (o->reply.message);
    }
    return votes;
}

static bool needed_votes; /* by the last quote */

/* Quotes the call, and checks that no shard changes. *quoted is valid until the next world_reply. */
static enum status quote (
    uint32_t number, const struct principal *who, const void *request, struct reserve_quote_reply *quoted)
{
    const struct method *method = method_by_number (number == CREATE ? METHOD_NUMBER_RESERVE_QUOTE
                                                    : number == MOVE ? METHOD_NUMBER_RESERVE_QUOTE_MOVE
                                                                     : METHOD_NUMBER_RESERVE_QUOTE_CANCEL);
    uint64_t before = world_hash (w->map.tree, false) ^ world_hash (o->map.tree, false);
    (void) world_read (w, method->number, who, request);
    needed_votes = w->reply.needs_votes;
    if (needed_votes) {
        struct txn_answer answer;
        struct services_votes votes = ask_other (method, who, request, &answer);
        arena_reset (&w->arena);
        test_services_read (
            &w->config, &w->state, method, who, encode (method, request), &votes, w->now_ms, &w->arena, &w->reply);
    }
    assert_int_equal (world_hash (w->map.tree, false) ^ world_hash (o->map.tree, false), before);
    *quoted = (struct reserve_quote_reply){0};
    if (w->reply.status == STATUS_OK)
        world_reply (w, &reserve_quote_reply_type, quoted);
    return w->reply.status;
}

/* Makes the real call, with the other shard's vote if its quote needs one. */
static enum status perform (uint32_t number, const struct principal *who, const void *request)
{
    struct reserve_quote_reply quoted;
    struct txn_answer answer;
    struct bytes prepared = {0};
    (void) quote (number, who, request, &quoted);
    if (needed_votes) {
        struct services_votes votes = ask_other (method_by_number (number), who, request, &answer);
        prepared = txn_votes (votes.answers, votes.count, votes.version, RULES_NEWEST, &arena);
    }
    struct id id = world_id (w);
    enum status status = world_call_as (w, number, who, &id, request, prepared);
    tell (w, o);
    return status;
}

static struct reserve_reply last_reply (void)
{
    struct reserve_reply reply;
    world_reply (w, &reserve_reply_type, &reply);
    return reply;
}

static void pay_at_desk (const struct id *about, uint64_t amount_minor)
{
    struct pay_create_request request = {.payment = world_id (w),
        .about = *about,
        .way = PAY_WAY_DESK,
        .has_amount_minor = true,
        .amount_minor = amount_minor};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &request), STATUS_OK);
    struct pay_place place = {0};
    struct pay_ask step;
    assert_int_equal (
        machine_rules (&w->state)->pay_asks (&w->config, &w->state, w->now_ms, &place, &arena, &step, 1), 1);
    assert_int_equal (deliver (w, &(struct txn_ask){.method = step.method, .body = step.body}), STATUS_OK);
}

/* ---- reservations */

static void test_quote__has_lines_tax_and_dated_terms_for_an_anonymous_caller (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, &desk, late_fee (3, 2500));
    struct put_offer_request cabin = new_room (o, &rival, late_fee (1, 1000));
    struct offer_price season = {.price_minor = 12000, .has_first = true, .first = today () + 12};
    room.has_prices = true;
    room.prices = &season;
    room.prices_count = 1;
    save (w, &room);
    cabin.name = BYTES_LITERAL ("Cabin");
    cabin.tax_rate = 500;
    save (o, &cabin);
    struct reserve_item items[] = {stay (&room, 10, 3), stay (&cabin, 10, 1)};
    struct reserve_create_request request = booking_of (items, 2);
    struct reserve_quote_reply quoted;
    assert_int_equal (quote (CREATE, &anonymous, &request, &quoted), STATUS_OK);

    assert_int_equal (quoted.stage, RESERVE_STAGE_CONFIRMED);
    assert_int_equal (quoted.lines_count, 3);
    assert_int_equal (quoted.lines[0].amount_minor, 14000);
    assert_int_equal (quoted.lines[1].first, today () + 12);
    assert_int_equal (quoted.lines[1].unit_price_minor, 12000);
    assert_true (bytes_equal (quoted.lines[2].name, cabin.name));
    assert_int_equal (quoted.total_minor, 33000);
    assert_int_equal (quoted.due_minor, 33000);
    assert_int_equal (quoted.decimals, 2);
    assert_int_equal (quoted.taxes_count, 2);
    assert_int_equal (quoted.taxes[0].tax_minor, 4333);
    assert_int_equal (quoted.tax_minor, 4333 + 333);
    const uint64_t fees[] = {0, 2500, 3500}, last_days[] = {7, 9, 10};
    assert_int_equal (quoted.cancellation_count, 3);
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal (quoted.cancellation[i].fee_minor, fees[i]);
        assert_int_equal (quoted.cancellation[i].ends_ms, (today () + last_days[i] + 1) * DAY_MS);
    }
}

static void test_quote__is_refused_for_whom_the_call_is (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, &desk, (struct policy){.has_least_buckets = true, .least_buckets = 2});
    struct principal guest = {.id = bob.id, .kind = PRINCIPAL_KIND_GUEST, .roles = ROLE_CUSTOMER};
    struct reserve_item item = stay (&room, 5, 1);
    struct reserve_create_request request = booking_of (&item, 1);
    struct reserve_cancel_request cancel = {.reservation = request.reservation};
    struct reserve_quote_reply quoted;
    assert_refused (quote (CREATE, &anonymous, &request, &quoted), STATUS_FAILED_PRECONDITION, "TOO_SHORT");
    assert_refused (quote (CREATE, &guest, &request, &quoted), STATUS_PERMISSION_DENIED, "NO_GUESTS");
    assert_int_equal (quote (CREATE, &desk, &request, &quoted), STATUS_OK);
    assert_int_equal (perform (CREATE, &desk, &request), STATUS_OK);
    assert_refused (quote (CANCEL, &anonymous, &cancel, &quoted), STATUS_UNAUTHENTICATED, "NO_TOKEN");
    assert_refused (quote (CANCEL, &alice, &cancel, &quoted), STATUS_NOT_FOUND, "NO_RESERVATION");
}

static void test_quote__counts_a_hold_whose_time_is_up_as_free (void **state)
{
    (void) state;
    (void) world_take (w, &bob, RESERVE_MODE_HOLD, &hall, 1, 1);
    struct reserve_item item = world_item (&hall, 1, 1, 1);
    struct reserve_create_request request = booking_of (&item, 1);
    struct reserve_quote_reply quoted;
    assert_refused (quote (CREATE, &alice, &request, &quoted), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    w->now_ms += HOUR_MS;
    assert_int_equal (quote (CREATE, &alice, &request, &quoted), STATUS_OK);
}

static void test_quote__names_the_prepayment_of_a_hold (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, &desk, (struct policy){.has_prepaid = true, .prepaid = true});
    struct put_offer_request other = new_room (w, &rival, (struct policy){0});
    struct reserve_item items[] = {stay (&room, 5, 2), stay (&other, 5, 1)};
    struct reserve_create_request request = booking_of (items, 2);
    struct reserve_quote_reply quoted;
    assert_refused (quote (CREATE, &alice, &request, &quoted), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    request.mode = RESERVE_MODE_HOLD;
    assert_int_equal (quote (CREATE, &alice, &request, &quoted), STATUS_OK);
    assert_int_equal (quoted.prepay_minor, 2 * NIGHT_MINOR);
    assert_int_equal (quoted.due_minor, 3 * NIGHT_MINOR);
}

static void test_quote__a_desk_sees_only_its_own_items (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, &desk, late_fee (3, 2500));
    struct put_offer_request other = new_room (w, &rival, late_fee (4, 900));
    struct reserve_item items[] = {stay (&room, 10, 1), stay (&other, 10, 5)}, longer = stay (&room, 10, 2);
    struct reserve_create_request request = booking_of (items, 2);
    struct reserve_move_request move = {.reservation = request.reservation, .items = &longer, .items_count = 1};
    struct reserve_quote_reply quoted;
    assert_int_equal (perform (CREATE, &alice, &request), STATUS_OK);
    assert_int_equal (quote (MOVE, &desk, &move, &quoted), STATUS_OK);
    assert_int_equal (quoted.lines_count, 1);
    assert_int_equal (quoted.total_minor, 2 * NIGHT_MINOR);
    assert_int_equal (quoted.due_minor, 2 * NIGHT_MINOR);
    assert_int_equal (quoted.cancellation_count, 2);
    move.has_expected_total_minor = true;
    move.expected_total_minor = quoted.total_minor;
    assert_int_equal (perform (MOVE, &desk, &move), STATUS_OK);
}

static void test_expected__another_total_is_refused_also_if_another_shard_changed_it (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, &desk, (struct policy){0});
    struct put_offer_request cabin = new_room (o, &rival, (struct policy){0});
    struct reserve_item items[] = {stay (&room, 10, 2), stay (&cabin, 10, 1)};
    struct reserve_create_request request = booking_of (items, 2);
    request.has_expected_total_minor = true;
    request.expected_total_minor = 21000;
    cabin.price_minor = 22000;
    save (o, &cabin);
    assert_refused (perform (CREATE, &alice, &request), STATUS_ABORTED, "PRICE_CHANGED");
    assert_non_null (strstr (w->reply.message, "GBP 360.00, not GBP 210.00"));
    assert_int_equal (w->refusal.total_minor, 36000);
    request.expected_total_minor = 36000;
    assert_int_equal (perform (CREATE, &alice, &request), STATUS_OK);

    items[1].count = 2;
    struct reserve_move_request move = {.reservation = request.reservation,
        .items = items,
        .items_count = 2,
        .has_expected_total_minor = true,
        .expected_total_minor = 36000};
    assert_refused (perform (MOVE, &alice, &move), STATUS_ABORTED, "PRICE_CHANGED");
    assert_int_equal (w->refusal.total_minor, 58000);
}

static void test_expected__a_fee_that_has_become_due_is_refused (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, &desk, late_fee (3, 2500));
    struct reserve_item item = stay (&room, 4, 2), later = stay (&room, 20, 2);
    struct reserve_create_request request = booking_of (&item, 1);
    struct reserve_cancel_request cancel = {.reservation = request.reservation, .has_expected_fee_minor = true};
    struct reserve_move_request move = {
        .reservation = request.reservation, .items = &later, .items_count = 1, .has_expected_fee_minor = true};
    assert_int_equal (perform (CREATE, &alice, &request), STATUS_OK);
    w->now_ms += 2 * DAY_MS;
    assert_refused (perform (MOVE, &alice, &move), STATUS_ABORTED, "PRICE_CHANGED");
    assert_refused (perform (CANCEL, &alice, &cancel), STATUS_ABORTED, "PRICE_CHANGED");
    assert_int_equal (w->refusal.fee_minor, 2500);
    cancel.expected_fee_minor = 2500;
    assert_int_equal (perform (CANCEL, &alice, &cancel), STATUS_OK);
    assert_int_equal (last_reply ().due_minor, 2500);
}

static void test_due__falls_with_payments_and_is_absent_where_other_shards_have_bills (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, &desk, (struct policy){0});
    room.currency = BYTES_LITERAL ("JPY");
    save (w, &room);
    struct id id = world_take (w, &alice, RESERVE_MODE_BOOK, &room.offer, today () + 5, 1), part;
    pay_at_desk (&id, 3000);
    struct reservation shown = world_reservation (w, &id);
    assert_true (shown.has_due_minor && shown.has_decimals);
    assert_int_equal (shown.due_minor, NIGHT_MINOR - 3000);
    assert_int_equal (shown.decimals, 0);
    struct pay_bill_reply bill;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_BILL, &alice, &(struct pay_bill_request){.about = id}), 0);
    world_reply (w, &pay_bill_reply_type, &bill);
    assert_int_equal (bill.bill.due_minor, NIGHT_MINOR - 3000);

    id = make (RESERVE_MODE_BOOK, &part);
    assert_int_equal (last_reply ().due_minor, 1000);
    assert_false (world_reservation (w, &id).has_due_minor);
}

/* ---- a property: whatever the policies, the shards and the time, calls do what their quotes said */

static uint64_t below (uint64_t limit)
{
    static uint64_t seed = 27;
    seed = seed * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (seed >> 33) % limit;
}

static struct policy any_policy (void)
{
    struct policy policy = late_fee (below (5), 3000 * below (5));
    policy.has_cancel_hour = below (3) == 0;
    policy.cancel_hour = 1 + below (23);
    policy.has_cancel_window_ms = below (4) == 0;
    policy.cancel_window_ms = (1 + below (72)) * HOUR_MS;
    return policy;
}

static size_t any_items (const struct put_offer_request rooms[3], struct reserve_item items[3])
{
    size_t count = 1 + below (3);
    for (size_t i = 0; i < count; i++) {
        items[i] = stay (&rooms[below (i == 0 ? 2 : 3)], below (7), 1 + below (3));
        items[i].quantity = 1 + below (2);
    }
    return count;
}

/* Returns false if the call is refused, which its quote must then be, too. */
static bool agrees (uint32_t number, const void *request, uint64_t fee_before, struct reserve_quote_reply *quoted)
{
    enum status status = quote (number, &alice, request, quoted);
    const char *said = status == STATUS_OK ? "" : arena_copy (&arena, w->reply.message, strlen (w->reply.message) + 1);
    int64_t sum = 0;
    for (size_t i = 0; i < quoted->lines_count; i++)
        sum += quoted->lines[i].amount_minor;
    assert_int_equal (sum, quoted->total_minor);
    if (quoted->cancellation_count > 0)
        quoted->cancellation =
            arena_copy (&arena, quoted->cancellation, quoted->cancellation_count * sizeof *quoted->cancellation);
    assert_int_equal (perform (number, &alice, request), status);
    assert_string_equal (status == STATUS_OK ? "" : w->reply.message, said);
    if (status != STATUS_OK)
        return false;
    struct reserve_reply reply = last_reply ();
    assert_int_equal (reply.fee_minor - fee_before, quoted->fee_minor);
    assert_int_equal (number == CANCEL ? 0 : reply.total_minor, quoted->total_minor);
    assert_int_equal (reply.due_minor, quoted->due_minor);
    return true;
}

static void test_quote__equals_the_call_that_follows_and_its_terms_come_true (void **state)
{
    (void) state;
    unsigned moved = 0, charged = 0, refused = 0;
    w->unchecked = o->unchecked = true;
    for (unsigned round = 0; round < 120; round++) {
        struct put_offer_request rooms[3];
        struct reserve_item items[3];
        struct reserve_quote_reply terms, quoted;
        arena_reset (&arena);
        for (size_t i = 0; i < 3; i++)
            rooms[i] = new_room (i < 2 ? w : o, &desk, any_policy ());
        struct reserve_create_request create = booking_of (items, any_items (rooms, items));
        assert_true (agrees (CREATE, &create, 0, &terms));
        w->now_ms = o->now_ms += below (48) * HOUR_MS;
        struct reserve_move_request move = {
            .reservation = create.reservation, .items = items, .items_count = any_items (rooms, items)};
        if (below (2) == 0 && agrees (MOVE, &move, 0, &quoted)) {
            terms = quoted;
            moved++;
        }
        size_t period = below (terms.cancellation_count + 1);
        if (period < terms.cancellation_count && terms.cancellation[period].ends_ms > w->now_ms)
            w->now_ms = o->now_ms = terms.cancellation[period].ends_ms - below (2); /* either side of a deadline */
        for (period = 0; period < terms.cancellation_count && terms.cancellation[period].ends_ms <= w->now_ms;)
            period++;
        struct reserve_cancel_request cancel = {.reservation = create.reservation};
        bool cancelled = agrees (CANCEL, &cancel, terms.fee_minor, &quoted);
        assert_int_equal (cancelled, period < terms.cancellation_count);
        if (cancelled)
            assert_int_equal (quoted.fee_minor, terms.cancellation[period].fee_minor);
        charged += quoted.fee_minor > 0;
        refused += !cancelled;
    }
    assert_true (moved >= 10 && charged >= 10 && refused >= 10);
}

/* ---- orders */

static struct order_quote_reply quote_order (const struct principal *who, const struct order_quote_request *request)
{
    struct order_quote_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, who, request), STATUS_OK);
    world_reply (w, &order_quote_reply_type, &reply);
    return reply;
}

static void assert_not_orderable (
    const struct principal *who, const struct order_quote_request *request, const char *reason)
{
    struct order_quote_reply reply = quote_order (who, request);
    assert_false (reply.orderable);
    assert_true (bytes_equal (reply.reason, bytes_text (reason)));
}

static void test_order_quote__is_orderable_only_if_the_order_would_be_taken (void **state)
{
    (void) state;
    struct put_offer_request room = new_room (w, &desk, (struct policy){0});
    struct put_offer_request soup = world_offer_request (w, &room.provider);
    soup.kind = OFFER_KIND_DISH;
    soup.has_policy = true;
    soup.policy = (struct policy){.has_customer_limit = true, .customer_limit = 2, .has_guests = true, .guests = true};
    save (w, &soup);
    struct principal guest = {.id = bob.id, .kind = PRINCIPAL_KIND_GUEST, .roles = ROLE_CUSTOMER};
    struct order_line line = {.offer = soup.offer, .quantity = 2};
    struct order_quote_request request = {.provider = room.provider, .lines = &line, .lines_count = 1};
    assert_true (quote_order (&anonymous, &request).orderable);
    assert_not_orderable (&guest, &request, "NO_GUESTS");

    struct order_place_request place = {
        .order = world_id (w), .provider = room.provider, .lines = &line, .lines_count = 1};
    struct order_reply placed;
    uint64_t total_minor = quote_order (&alice, &request).total_minor;
    place.has_expected_total_minor = true;
    place.expected_total_minor = total_minor - 1;
    assert_refused (world_call (w, METHOD_NUMBER_ORDER_PLACE, &alice, &place), STATUS_ABORTED, "PRICE_CHANGED");
    assert_int_equal (w->refusal.total_minor, total_minor);
    place.expected_total_minor = total_minor;
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &alice, &place), STATUS_OK);
    world_reply (w, &order_reply_type, &placed);
    assert_int_equal (placed.due_minor, 1000);
    assert_int_equal (placed.decimals, 2);
    assert_not_orderable (&alice, &request, "USER_LIMIT");
    assert_true (quote_order (&bob, &request).orderable);

    struct order_advance_request accept = {.order = place.order, .event = ORDER_EVENT_KIND_ACCEPT};
    request.has_order = true;
    request.order = place.order;
    line.quantity = 1;
    assert_true (quote_order (&alice, &request).orderable);
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &desk, &accept), STATUS_OK);
    assert_not_orderable (&alice, &request, "WRONG_STATE");

    request.has_order = false;
    line = (struct order_line){.offer = room.offer, .quantity = 1, .has_bucket = true, .bucket = today () + 5};
    assert_not_orderable (&alice, &request, "BOOKING_ONLY");
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, set_up, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_quote__has_lines_tax_and_dated_terms_for_an_anonymous_caller),
        TEST (test_quote__is_refused_for_whom_the_call_is),
        TEST (test_quote__counts_a_hold_whose_time_is_up_as_free),
        TEST (test_quote__names_the_prepayment_of_a_hold),
        TEST (test_quote__a_desk_sees_only_its_own_items),
        TEST (test_expected__another_total_is_refused_also_if_another_shard_changed_it),
        TEST (test_expected__a_fee_that_has_become_due_is_refused),
        TEST (test_due__falls_with_payments_and_is_absent_where_other_shards_have_bills),
        TEST (test_quote__equals_the_call_that_follows_and_its_terms_come_true),
        TEST (test_order_quote__is_orderable_only_if_the_order_would_be_taken),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
