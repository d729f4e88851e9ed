/* libmaitre and a node of a later release, whose enumerations have more values and whose lists are longer. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <maitre_feed.h>

#include "schemas/generated/events.h"
#include "schemas/runtime/feed_cursor.h"
#include "test/support/client_rig.h"

#define NEW_VALUE 77
#define LONG_LIST 5000 /* more than any arena of the schema holds */

/* The type as a later release might have it: any number is allowed, and a list of any length. */
static const struct codec_type *widened (const struct codec_type *type)
{
    static struct codec_type types[256];
    static struct codec_field fields[4096];
    static size_t types_count, fields_count;
    assert_true (types_count < 256 && fields_count + type->field_count <= 4096);
    struct codec_type *wide = &types[types_count++];
    struct codec_field *field = &fields[fields_count];
    fields_count += type->field_count;
    *wide = *type;
    wide->fields = field;
    wide->encoded_max = UINT64_MAX;
    for (size_t i = 0; i < type->field_count; i++, field++) {
        *field = type->fields[i];
        field->count_min = 0;
        field->count_max = UINT64_MAX;
        if (field->kind == CODEC_MAP)
            field->type = widened (field->type);
        if (field->kind == CODEC_ENUM || field->kind == CODEC_UINT) {
            field->kind = CODEC_UINT;
            field->min = 0;
            field->max = UINT64_MAX;
        }
    }
    return wide;
}

/* The bytes are valid until the next call. */
static struct bytes encoded (const struct codec_type *type, const void *value)
{
    static uint8_t out[1 << 20];
    size_t len = 0;
    assert_int_equal (codec_encode (widened (type), value, out, sizeof out, &len), STATUS_OK);
    return bytes_of (out, len);
}

static void script_body (struct fake_node *node, const struct fake_request *, struct fake_answer *answer)
{
    answer->body = *(const struct bytes *) node->user;
}

/* A cluster of one shard, whose node answers every call with `body`. */
static struct fake_node node;
static struct bytes body;
static struct maitre *client;

static int start (void **)
{
    static const struct fake_node *cluster[] = {&node};
    node = (struct fake_node){.cluster = cluster, .cluster_count = 1, .shard_count = 1, .leader = 1};
    assert_true (fake_node_start (&node, script_body, &body));
    client = client_of (&node, NULL, NULL);
    return 0;
}

static int stop (void **)
{
    maitre_destroy (&client);
    fake_node_stop (&node);
    return 0;
}

static void test_client_newer__a_reply_has_an_unknown_value_and_a_longer_list (void **)
{
    static struct reserve_item items[LONG_LIST];
    items[LONG_LIST - 1].first = 9;
    struct reserve_get_reply sent = {.reservation = {.state = RESERVE_STATE_HELD,
                                         .has_stage = true,
                                         .stage = NEW_VALUE,
                                         .currency = BYTES_LITERAL ("GBP"),
                                         .items = items,
                                         .items_count = LONG_LIST,
                                         .history = &(struct reserve_event){.state = NEW_VALUE},
                                         .history_count = 1}};
    body = encoded (&reserve_get_reply_type, &sent);
    struct maitred_reserve_get_request request = {.reservation = maitre_id_random (client)};
    struct maitred_reserve_get_reply *reply;
    assert_int_equal (maitred_reserve_get (client, &request, NULL, &reply), MAITRE_OK);
    assert_int_equal (reply->reservation.stage, NEW_VALUE);
    assert_string_equal (maitred_reserve_stage_name (reply->reservation.stage), "unknown");
    assert_int_equal (reply->reservation.history[0].state, NEW_VALUE);
    assert_int_equal (reply->reservation.items_count, LONG_LIST);
    assert_int_equal (reply->reservation.items[LONG_LIST - 1].first, 9);
    free (reply);
}

static void test_client_newer__a_set_has_an_unknown_bit (void **)
{
    struct who_reply sent = {.kind = PRINCIPAL_KIND_USER, .roles = 1 | 1 << 20};
    body = encoded (&who_reply_type, &sent);
    struct maitred_who_reply *reply;
    assert_int_equal (maitred_auth_who_am_i (client, NULL, NULL, &reply), MAITRE_OK);
    assert_int_equal (reply->roles, sent.roles);
    free (reply);
}

static void test_client_newer__a_value_that_no_program_can_hold_is_refused (void **)
{
    const uint64_t states[] = {0, UINT64_C (1) << 31, (UINT64_C (1) << 32) + RESERVE_STATE_CONFIRMED};
    struct maitred_reserve_reply *reply;
    for (size_t i = 0; i < sizeof states / sizeof *states; i++) {
        body = encoded (&reserve_reply_type, &(struct reserve_reply){.state = states[i], .version = 1});
        assert_int_equal (book (client, &reply), MAITRE_INTERNAL);
        assert_true (maitre_failed_with (client, "BAD_REPLY"));
    }
}

static void test_client_newer__requests_and_records_stay_strict (void **)
{
    struct reserve_reply value = {.state = NEW_VALUE, .version = 1};
    body = encoded (&reserve_reply_type, &value);
    assert_int_equal (codec_decode (&reserve_reply_type, body, CODEC_NEWER, NULL, &value, NULL), STATUS_OK);
    assert_int_not_equal (codec_decode (&reserve_reply_type, body, CODEC_LENIENT, NULL, &value, NULL), STATUS_OK);
    assert_int_not_equal (codec_decode (&reserve_reply_type, body, CODEC_STRICT, NULL, &value, NULL), STATUS_OK);
    struct maitred_reserve_list_request request = {.state = NEW_VALUE};
    assert_int_equal (maitred_reserve_list (client, &request, NULL, NULL), MAITRE_INVALID_ARGUMENT);
    assert_int_equal (node.requests, 0);
}

/* Valid elements of a few bytes each, whose structs would take far more than the reply. */
static void test_client_newer__a_list_beyond_the_memory_bound_is_refused (void **)
{
    constexpr size_t count = 400000;
    struct feed_event event = {.kind = FEED_KIND_OFFER};
    const struct bytes one = encoded (&feed_event_type, &event);
    const uint8_t head[] = {0xa2, 2, 0x41, 'c', 1, 0x9a, 0, count >> 16, count >> 8 & 0xff, count & 0xff};
    uint8_t *page = malloc (sizeof head + count * one.len);
    assert_non_null (page);
    memcpy (page, head, sizeof head);
    for (size_t i = 0; i < count; i++)
        memcpy (page + sizeof head + i * one.len, one.data, one.len);
    struct maitre_reply reply = {.body = {page, sizeof head + count * one.len}};
    struct maitred_events_read_reply *decoded;
    assert_int_equal (maitred_events_read_result (&reply, &decoded), MAITRE_INTERNAL);
    page[7] = 0; /* the same with a count that fits */
    reply.body.len = sizeof head + (count & 0xffff) * one.len;
    assert_int_equal (maitred_events_read_result (&reply, &decoded), MAITRE_OK);
    assert_int_equal (decoded->events_count, count & 0xffff);
    free (decoded);
    free (page);
}

/* An event of a new kind with more providers than maitre_event holds, and an ordinary one behind it. */
static struct bytes page_of_two (void)
{
    static struct id providers[LONG_LIST * 10];
    uint8_t position[FEED_CURSOR_BYTES];
    struct bytes cursor = feed_cursor_write ((struct feed_cursor){.shard = 1, .cluster = 5, .next = 3}, position);
    struct feed_event events[] = {
        {.seq = 1, .kind = NEW_VALUE, .providers = providers, .providers_count = sizeof providers / sizeof *providers},
        {.seq = 2, .kind = FEED_KIND_ORDER, .has_order_state = true, .order_state = NEW_VALUE}};
    events[0].has_cursor = true;
    events[0].cursor = cursor;
    return encoded (
        &events_read_reply_type, &(struct events_read_reply){.events = events, .events_count = 2, .cursor = cursor});
}

static void assert_page_of_two (const struct maitre_event *first, const struct maitre_event *second)
{
    assert_int_equal (first->kind, NEW_VALUE);
    assert_string_equal (maitre_event_kind_name (first->kind), "unknown");
    assert_int_equal (first->providers_count, MAITRE_EVENT_PROVIDERS_MAX);
    assert_int_equal (second->kind, MAITRE_ORDER_CHANGED);
    assert_int_equal (second->state, NEW_VALUE);
}

static void test_client_newer__a_feed_goes_on_after_an_unknown_event (void **)
{
    struct maitre_feed *feed;
    const struct maitre_event *event;
    body = page_of_two ();
    assert_int_equal (
        maitre_feed_open (client, &(struct maitre_feed_options){.shard = 1, .oldest = true}, &feed), MAITRE_OK);
    assert_int_equal (maitre_feed_next (feed, 60000, &event), MAITRE_OK);
    const struct maitre_event first = *event;
    assert_int_equal (maitre_feed_next (feed, 60000, &event), MAITRE_OK);
    assert_page_of_two (&first, event);
    maitre_feed_close (&feed);
}

static void test_client_newer__the_cluster_feed_passes_an_unknown_event_on_whole (void **)
{
    struct maitre_cluster_feed *feed;
    const struct maitre_page *page;
    body = page_of_two ();
    assert_int_equal (
        maitre_cluster_feed_open (client, &(struct maitre_cluster_feed_options){.oldest = true}, &feed), MAITRE_OK);
    assert_int_equal (maitre_cluster_feed_read (feed, 0, &page), MAITRE_OK);
    assert_int_equal (page->events_count, 2);
    assert_page_of_two (&page->events[0].event, &page->events[1].event);
    assert_int_equal (page->events[0].event.cursor.len, 0);
    assert_true (page->events[0].encoded.len > LONG_LIST * 10 * sizeof (struct id));
    struct feed_event second;
    struct bytes bytes = bytes_of (page->events[1].encoded.data, page->events[1].encoded.len);
    assert_int_equal (codec_decode (&feed_event_type, bytes, CODEC_NEWER, NULL, &second, NULL), STATUS_OK);
    assert_int_equal (second.seq, 2);
    maitre_cluster_feed_close (&feed);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, start, stop)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_client_newer__a_reply_has_an_unknown_value_and_a_longer_list),
        TEST (test_client_newer__a_set_has_an_unknown_bit),
        TEST (test_client_newer__a_value_that_no_program_can_hold_is_refused),
        TEST (test_client_newer__requests_and_records_stay_strict),
        TEST (test_client_newer__a_list_beyond_the_memory_bound_is_refused),
        TEST (test_client_newer__a_feed_goes_on_after_an_unknown_event),
        TEST (test_client_newer__the_cluster_feed_passes_an_unknown_event_on_whole),
    };
    unsetenv ("MAITRE_TOKEN");
    return cmocka_run_group_tests (tests, NULL, NULL);
}
