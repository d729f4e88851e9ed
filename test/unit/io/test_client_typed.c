/* maitred.h: typed calls, lists that page by themselves, and programs whose header is older or newer than the
 * library. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <maitre_earliest.h>
#include <maitre_feed.h>
#include <maitred.h>

#include "client/src/client.h"
#include "schemas/generated/events.h"
#include "test/support/client_rig.h"

/* Bookings 1 to 5 in pages of two; the third page is empty and not the last one. */
static void script_lists (struct fake_node *node, const struct fake_request *request, struct fake_answer *answer)
{
    static const uint8_t sizes[] = {2, 2, 0, 1};
    static struct reservation rows[2];
    static struct reserve_item item = {.first = 20811, .has_count = true, .count = 3};
    static const uint64_t price = 9000;
    static uint8_t next;
    struct reserve_list_request asked;
    struct reserve_list_reply *reply = (struct reserve_list_reply *) (void *) node->storage;
    assert_int_equal (
        codec_decode (&reserve_list_request_type, request->body, CODEC_LENIENT, NULL, &asked, NULL), STATUS_OK);
    if (node->user != NULL && asked.has_page_token) {
        answer->header.status = STATUS_PERMISSION_DENIED;
        answer->header.has_reason = answer->header.has_message = true;
        answer->header.reason = answer->header.message = BYTES_LITERAL ("FORBIDDEN");
        answer->type = &refusal_type;
        answer->value = node->storage;
        *(struct refusal *) (void *) node->storage = (struct refusal){.has_next_free = true, .next_free = 20815};
        return;
    }
    uint8_t page = asked.has_page_token ? asked.page_token.data[0] : 0, first = 1;
    assert_true (asked.has_state && asked.state == RESERVE_STATE_CONFIRMED && page < 4);
    for (uint8_t i = 0; i < page; i++)
        first = (uint8_t) (first + sizes[i]);
    for (uint8_t i = 0; i < sizes[page]; i++)
        rows[i] = (struct reservation){.state = RESERVE_STATE_CONFIRMED,
            .items = &item,
            .items_count = 1,
            .prices_minor = (uint64_t *) (uintptr_t) &price,
            .prices_minor_count = 1,
            .currency = BYTES_LITERAL ("GBP"),
            .total_minor = 100u * (first + i)};
    next = (uint8_t) (page + 1);
    *reply = (struct reserve_list_reply){.reservations = rows,
        .reservations_count = sizes[page],
        .has_page_token = page < 3,
        .page_token = bytes_of (&next, 1)};
    answer->type = &reserve_list_reply_type;
    answer->value = reply;
}

static void test_client_typed__lists_page_by_themselves (void **state)
{
    (void) state;
    struct fake_node node = {0};
    assert_true (fake_node_start (&node, script_lists, NULL));
    struct maitre *client = client_of (&node, NULL, NULL);
    const struct maitred_reserve_list_request query = {.state = MAITRE_CONFIRMED};
    const struct maitred_reservation *booking;
    uint64_t sum = 0;
    struct maitre_list *list = maitred_reservations_open (client, &query, NULL);
    while (maitred_reservations_next (list, &booking)) {
        sum = sum * 10 + booking->total_minor / 100;
        assert_string_equal (booking->currency, "GBP");
        assert_int_equal (booking->items_count, 1);
        assert_int_equal (booking->items[0].count, 3);
        assert_int_equal (booking->prices_minor[0], 9000);
        assert_false (booking->has_hold_expires_ms);
        assert_int_equal (booking->stage, MAITRED_RESERVE_STAGE_CONFIRMED); /* the node sent only the state */
    }
    assert_null (booking);
    assert_false (maitred_reservations_next (list, &booking));
    assert_int_equal (maitre_list_close (&list), MAITRE_OK);
    assert_null (list);
    assert_int_equal (sum, 12345);
    assert_int_equal (node.requests, 4);

    /* One that fails on its way says so in the end, whatever came between. */
    node.user = &node;
    list = maitred_reservations_open (client, &query, NULL);
    for (sum = 0; maitred_reservations_next (list, &booking); sum++)
        assert_int_equal (maitre_cancel (client, 1), MAITRE_NOT_FOUND);
    assert_int_equal (sum, 2);
    assert_int_equal (maitre_cancel (client, 1), MAITRE_NOT_FOUND);
    assert_int_equal (maitre_list_close (&list), MAITRE_PERMISSION_DENIED);
    assert_string_equal (maitre_error (client)->reason, "FORBIDDEN");
    assert_true (maitre_failed_with (client, "FORBIDDEN"));
    assert_false (maitre_failed_with (client, MAITRED_REASON_SOLD_OUT) || maitre_failed_with (client, NULL));

    /* All that a node says about a refusal, as long as it is the last failure. */
    struct maitred_refusal *refusal;
    struct maitred_reserve_list_request second = query;
    second.page_token = (struct maitre_bytes){"1", 1};
    assert_int_equal (maitred_reserve_list (client, &second, NULL, NULL), MAITRE_PERMISSION_DENIED);
    assert_int_equal (maitred_refused (client, NULL, &refusal), MAITRE_OK);
    assert_true (refusal->has_next_free && refusal->next_free == 20815 && !refusal->has_earliest_free);
    free (refusal);
    assert_int_equal (maitre_cancel (client, 1), MAITRE_NOT_FOUND);
    assert_int_equal (maitred_refused (client, NULL, &refusal), MAITRE_NOT_FOUND);
    assert_null (refusal);
    maitre_destroy (&client);
    list = maitred_reservations_open (client, &query, NULL);
    assert_false (maitred_reservations_next (list, &booking));
    assert_int_equal (maitre_list_close (&list), MAITRE_FAILED_PRECONDITION);
    fake_node_stop (&node);
}

/* Checks a new price and its policy, and answers an offer with half of the fields. */
static void script_offers (struct fake_node *node, const struct fake_request *request, struct fake_answer *answer)
{
    uint8_t room[4096];
    struct arena arena;
    arena_init (&arena, room, sizeof room);
    if (bytes_equal (request->header.method, BYTES_LITERAL ("catalog.PutOffer"))) {
        struct put_offer_request put;
        assert_int_equal (
            codec_decode (&put_offer_request_type, request->body, CODEC_STRICT, &arena, &put, NULL), STATUS_OK);
        assert_true (bytes_equal (put.name, BYTES_LITERAL ("Double")) && !put.has_description && !put.has_quota);
        assert_true (put.has_policy && put.policy.has_cancel_fee_minor && put.policy.cancel_fee_minor == 0);
        assert_true (put.policy.has_hold_ttl_ms && put.policy.hold_ttl_ms == 60000 && !put.policy.has_overbooking);
        assert_true (put.price_minor == 9000 && put.kind == OFFER_KIND_ROOM && !put.has_state);
        fake_node_friendly (node, request, answer);
        return;
    }
    struct catalog_get_reply *reply = (struct catalog_get_reply *) (void *) node->storage;
    *reply = (struct catalog_get_reply){.has_offer = true,
        .offer = {.kind = OFFER_KIND_ROOM,
            .name = BYTES_LITERAL ("Double"),
            .currency = BYTES_LITERAL ("GBP"),
            .state = OFFER_STATE_OPEN,
            .bucket_kind = BUCKET_KIND_NIGHT,
            .has_policy = true,
            .policy = {.has_cancel_fee_minor = true, .cancel_fee_minor = 500}}};
    answer->type = &catalog_get_reply_type;
    answer->value = reply;
}

static void keep_offer (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    (void) client, (void) call;
    assert_int_equal (maitred_catalog_get_result (reply, (struct maitred_catalog_get_reply **) user), MAITRE_OK);
}

static void test_client_typed__calls_carry_what_is_given_and_nothing_else (void **state)
{
    (void) state;
    struct fake_node node = {0};
    assert_true (fake_node_start (&node, script_offers, NULL));
    struct maitre *client = client_of (&node, NULL, NULL);
    const struct maitre_id hotel = maitre_id_provider (client, NULL), room = maitre_id_beside (client, &hotel);
    struct maitred_policy policy = {.hold_ttl_ms = 60000, .has_cancel_fee_minor = true};
    struct maitred_put_offer_request put = {.offer = room,
        .provider = hotel,
        .kind = MAITRED_OFFER_KIND_ROOM,
        .name = "Double",
        .price_minor = 9000,
        .currency = "GBP",
        .capacity = 12,
        .policy = &policy};
    struct maitred_put_reply *done;
    assert_int_equal (maitred_catalog_put_offer (client, &put, NULL, &done), MAITRE_OK);
    assert_int_equal (done->version, 1);
    free (done);
    assert_int_equal (maitred_catalog_put_offer (client, &put, NULL, NULL), MAITRE_OK);

    const struct maitred_catalog_get_request get = {.id = room};
    struct maitred_catalog_get_reply *found, *later = NULL;
    assert_int_equal (maitred_catalog_get (client, &get, NULL, &found), MAITRE_OK);
    assert_null (found->provider);
    assert_string_equal (found->offer->name, "Double");
    assert_string_equal (found->offer->description, "");
    assert_true (found->offer->policy->has_cancel_fee_minor && found->offer->policy->cancel_fee_minor == 500);
    free (found);
    assert_int_equal (maitred_catalog_get_start (client, &get, NULL, keep_offer, &later, NULL), MAITRE_OK);
    while (maitre_outstanding (client) > 0)
        assert_true (maitre_process (client, -1) >= 0);
    assert_string_equal (later->offer->name, "Double");
    free (later);
    assert_int_equal (maitred_catalog_get (client, NULL, NULL, NULL), MAITRE_INVALID_ARGUMENT); /* no id */
    assert_string_equal (maitre_error (client)->refusal.field, "id");
    maitre_destroy (&client);
    fake_node_stop (&node);
}

/* A program that was built when put-reply had one field, and one that is ahead of this library. */
static void test_client_typed__old_and_new_headers_are_served (void **state)
{
    (void) state;
    struct old_reply {
        char before[8];
        struct maitre_id id;
    } * old;
    struct new_request {
        struct maitred_catalog_get_request known;
        uint32_t wish;
    } wish = {.wish = 0};
    const struct maitre_field old_fields[] = {{1, sizeof old->id, offsetof (struct old_reply, id), MAITRE_ALONE, NULL}};
    const struct maitre_layout old_layout = {sizeof *old, 1, old_fields};
    const struct maitre_field new_fields[] = {
        maitred_catalog_get_request_fields[0], {4000, 4, offsetof (struct new_request, wish), MAITRE_ALONE, NULL}};
    const struct maitre_layout new_layout = {sizeof wish, 2, new_fields};
    struct fake_node node = {0};
    assert_true (fake_node_start (&node, script_offers, NULL));
    struct maitre *client = client_of (&node, NULL, NULL);
    wish.known.id = maitre_id_random (client);
    assert_int_equal (
        maitre_typed_call (client, "catalog.Get", &new_layout, &wish, NULL, &old_layout, &old), MAITRE_OK);
    free (old);
    wish.wish = 1;
    assert_int_equal (maitre_typed_call (client, "catalog.Get", &new_layout, &wish, NULL, &old_layout, &old),
        MAITRE_INVALID_ARGUMENT);
    assert_non_null (strstr (maitre_error (client)->message, "older than the program"));
    assert_int_equal (
        maitre_typed_call (client, "spa.Book", &new_layout, &wish, NULL, &old_layout, &old), MAITRE_UNIMPLEMENTED);
    assert_null (old);
    maitre_destroy (&client);
    fake_node_stop (&node);
}

static void test_client_typed__an_event_keeps_its_stage_or_gets_its_state (void **state)
{
    (void) state;
    struct feed_event sent[] = {
        {.kind = FEED_KIND_RESERVATION, .has_reservation_state = true, .reservation_state = RESERVE_STATE_RELEASED},
        {.kind = FEED_KIND_RESERVATION,
            .has_reservation_state = true,
            .reservation_state = RESERVE_STATE_RELEASED,
            .has_reservation_stage = true,
            .reservation_stage = RESERVE_STAGE_WAITING},
        {.kind = FEED_KIND_ORDER, .has_order_state = true, .order_state = ORDER_STATE_READY}};
    struct events_read_reply page = {.events = sent, .events_count = 3, .cursor = BYTES_LITERAL ("a position")};
    uint8_t body[512];
    struct maitre_reply reply = {.body.data = body};
    struct maitred_events_read_reply *typed = NULL;
    assert_int_equal (codec_encode (&events_read_reply_type, &page, body, sizeof body, &reply.body.len), STATUS_OK);
    assert_int_equal (maitred_events_read_result (&reply, &typed), MAITRE_OK);
    assert_int_equal (typed->events[0].reservation_stage, MAITRED_RESERVE_STAGE_RELEASED);
    assert_int_equal (typed->events[0].previous_stage, 0);
    assert_int_equal (typed->events[1].reservation_stage, MAITRED_RESERVE_STAGE_WAITING);
    assert_int_equal (typed->events[1].reservation_state, MAITRE_RELEASED);
    assert_int_equal (typed->events[2].reservation_stage, 0);
    free (typed);
}

static void test_client_typed__values_have_the_names_of_the_schema (void **state)
{
    (void) state;
    for (unsigned value = 0; value < 20; value++) {
        const char *stage = codec_enum_name (&reserve_stage_enum, value);
        const char *mode = codec_enum_name (&reserve_mode_enum, value);
        assert_string_equal (maitred_reserve_stage_name (value), stage != NULL ? stage : "unknown");
        assert_string_equal (maitred_reserve_mode_name (value), mode != NULL ? mode : "unknown");
        assert_string_equal (maitre_event_kind_name (value), maitred_feed_kind_name (value));
    }
    assert_string_equal (maitred_reserve_mode_name (MAITRED_RESERVE_MODE_WAITLIST), "waitlist");
    assert_string_equal (maitre_earliest_step_name (MAITRE_EARLIEST_MOVED), "moved");
    assert_string_equal (maitre_earliest_step_name (0), "unknown");
}

static void test_client_typed__dates_are_dates (void **state)
{
    (void) state;
    static const struct {
        enum maitre_bucket_kind kind;
        const char *text, *shown;
        uint32_t bucket;
    } good[] = {
        {MAITRE_BUCKET_NIGHT, "2026-12-24", "2026-12-24", 20811},
        {MAITRE_BUCKET_NIGHT, "1970-01-01", "1970-01-01", 0},
        {MAITRE_BUCKET_NIGHT, "2028-02-29", "2028-02-29", 21243},
        {MAITRE_BUCKET_HOUR, "2027-03-28T09", "2027-03-28T09:00Z", 20905 * 24 + 9},
        {MAITRE_BUCKET_HOUR, "2027-03-28 09:00", "2027-03-28T09:00Z", 20905 * 24 + 9},
        {MAITRE_BUCKET_HOUR, "2027-03-28T00:30+01:30", "2027-03-27T23:00Z", 20905 * 24 - 1},
        {MAITRE_BUCKET_HOUR, "2027-03-28T09:00:00Z", "2027-03-28T09:00Z", 20905 * 24 + 9},
        {MAITRE_BUCKET_HOUR, "2027-03-28T11+02", "2027-03-28T09:00Z", 20905 * 24 + 9},
        {MAITRE_BUCKET_SLOT, "17", "17", 17},
        {MAITRE_BUCKET_SLOT, "4294967295", "4294967295", UINT32_MAX},
    };
    static const struct {
        enum maitre_bucket_kind kind;
        const char *text;
    } bad[] = {{MAITRE_BUCKET_NIGHT, "2027-02-30"}, {MAITRE_BUCKET_NIGHT, "2027-13-01"},
        {MAITRE_BUCKET_NIGHT, "2027-1-01"}, {MAITRE_BUCKET_NIGHT, "2027-01-01T09"}, {MAITRE_BUCKET_NIGHT, "20811"},
        {MAITRE_BUCKET_NIGHT, ""}, {MAITRE_BUCKET_NIGHT, "1969-12-31"}, {MAITRE_BUCKET_HOUR, "2027-03-28"},
        {MAITRE_BUCKET_HOUR, "2027-03-28T24"}, {MAITRE_BUCKET_HOUR, "2027-03-28T09:30"},
        {MAITRE_BUCKET_HOUR, "1970-01-01T00+01"}, {MAITRE_BUCKET_SLOT, "4294967296"}, {MAITRE_BUCKET_SLOT, ""},
        {MAITRE_BUCKET_SLOT, "-1"}, {MAITRE_BUCKET_NIGHT, "24 Dec 2026"},
        {MAITRE_BUCKET_HOUR, "2027-03-28T09:00+24:00"}, {MAITRE_BUCKET_HOUR, "2027-03-28T09:00:00.5Z"},
        {MAITRE_BUCKET_HOUR, "2027-03-28T08:59:60Z"}};
    char text[MAITRE_TEXT_SIZE];
    uint32_t bucket = 7;
    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        assert_int_equal (maitre_bucket_parse (good[i].kind, good[i].text, &bucket), MAITRE_OK);
        assert_int_equal (bucket, good[i].bucket);
        assert_string_equal (maitre_bucket_format (good[i].kind, bucket, text), good[i].shown);
    }
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_int_equal (maitre_bucket_parse (bad[i].kind, bad[i].text, &bucket), MAITRE_INVALID_ARGUMENT);
}

static void test_client_typed__money_is_exact (void **state)
{
    (void) state;
    static const struct {
        const char *text, *currency, *shown;
        uint64_t minor;
    } good[] = {{"540", "GBP", "GBP 540.00", 54000}, {"GBP 540.5", "", "GBP 540.50", 54050},
        {"0.07 EUR", "", "EUR 0.07", 7}, {"JPY 5400", "JPY", "JPY 5400", 5400}, {"1.234", "KWD", "KWD 1.234", 1234},
        {"000000000000000000000000000007", "GBP", "GBP 7.00", 700}};
    static const char *const bad[][2] = {{"540.005", "GBP"}, {"5400.0", "JPY"}, {"-5", "GBP"}, {"1,000", "GBP"},
        {"", "GBP"}, {".", "GBP"}, {"5.", "GBP"}, {".5", "GBP"}, {"EUR 5", "GBP"}, {"5 pounds", "GBP"},
        {"99999999999999999999", "GBP"}, {"1 000", "GBP"}, {"1.000.000", "GBP"}, {"1E+02", "GBP"}, {"£5", "GBP"},
        {"EUR 5 GBP", "GBP"}};
    char text[MAITRE_TEXT_SIZE], currency[4];
    uint64_t minor = 7;
    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        snprintf (currency, sizeof currency, "%s", good[i].currency);
        assert_int_equal (maitre_money_parse (good[i].text, currency, &minor), MAITRE_OK);
        assert_int_equal (minor, good[i].minor);
        assert_string_equal (maitre_money_format (minor, currency, text), good[i].shown);
    }
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        snprintf (currency, sizeof currency, "%s", bad[i][1]);
        assert_int_equal (maitre_money_parse (bad[i][0], currency, &minor), MAITRE_INVALID_ARGUMENT);
        assert_string_equal (currency, bad[i][1]);
    }
    assert_string_equal (maitre_money_format (UINT64_MAX, NULL, text), "184467440737095516.15");
    assert_string_equal (maitred_reserve_state_name (MAITRED_RESERVE_STATE_CONFIRMED), "confirmed");
    assert_string_equal (maitred_order_state_name (MAITRED_ORDER_STATE_IN_TRANSIT), "in_transit");
    assert_string_equal (maitred_order_state_name ((enum maitre_order_state) 99), "unknown");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_client_typed__lists_page_by_themselves),
        cmocka_unit_test (test_client_typed__calls_carry_what_is_given_and_nothing_else),
        cmocka_unit_test (test_client_typed__old_and_new_headers_are_served),
        cmocka_unit_test (test_client_typed__an_event_keeps_its_stage_or_gets_its_state),
        cmocka_unit_test (test_client_typed__values_have_the_names_of_the_schema),
        cmocka_unit_test (test_client_typed__dates_are_dates),
        cmocka_unit_test (test_client_typed__money_is_exact),
    };
    unsetenv ("MAITRE_TOKEN");
    return cmocka_run_group_tests (tests, NULL, NULL);
}
