/* libmaitre's ids, fields, options, retries, feeds and callbacks, on the real nodes of a sandbox. */
#include <maitre_feed.h>
#include <maitre_sandbox.h>
#include <maitred.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cmocka.h>

#define OK(call) assert_string_equal ((call) == MAITRE_OK ? "" : maitre_error (client)->message, "")

static struct maitre_sandbox *sandbox;
static struct maitre *client;
static struct maitre_sandbox_hotel hotel;
static struct maitred_reserve_item items[2];
static struct maitred_reserve_create_request request;

static int new_hotel (void **state)
{
    (void) state;
    assert_int_equal (maitre_sandbox_heal (sandbox), MAITRE_OK);
    assert_int_equal (maitre_sandbox_add_hotel (sandbox, "Inn", 2, &hotel), MAITRE_OK);
    items[0] = (struct maitred_reserve_item){.offer = hotel.offer, .first = hotel.tonight + 7};
    request =
        (struct maitred_reserve_create_request){.mode = MAITRED_RESERVE_MODE_BOOK, .items = items, .items_count = 1};
    return 0;
}

static size_t bookings (void)
{
    struct maitred_reserve_list_reply *list;
    OK (maitred_reserve_list (client, &(struct maitred_reserve_list_request){.provider = hotel.provider}, NULL, &list));
    size_t count = list->reservations_count;
    free (list);
    return count;
}

static enum maitre_status book (struct maitre_retry_state *retry)
{
    enum maitre_status status;
    do
        status = maitred_reserve_create (client, &request, &retry->options, NULL);
    while (maitre_retry (client, retry, status));
    return status;
}

static void lose_answer (void)
{
    assert_int_equal (maitre_sandbox_lose_answer (sandbox, NULL), MAITRE_OK);
}

static void test_retry__books_once_for_each_loop_and_ends_at_a_refusal (void **state)
{
    (void) state;
    struct maitre_retry_state retry = {0};
    for (size_t count = 1; count <= 2; count++) {
        lose_answer ();
        OK (book (&retry));
        assert_int_equal (bookings (), count);
    }
    lose_answer ();
    assert_int_not_equal (book (&retry), MAITRE_OK);
    assert_true (maitre_failed_with (client, MAITRED_REASON_SOLD_OUT));
    assert_false (retry.unknown || maitre_error (client)->maybe_applied);
}

static void test_retry__remembers_an_unknown_outcome_until_it_is_settled (void **state)
{
    (void) state;
    struct maitre_retry_state retry = {.timeout_ms = 1};
    lose_answer ();
    assert_int_equal (book (&retry), MAITRE_DEADLINE_EXCEEDED);
    assert_int_equal (maitre_sandbox_refuse (sandbox, NULL, 1, MAITRE_UNAVAILABLE), MAITRE_OK);
    assert_int_equal (book (&retry), MAITRE_UNAVAILABLE);
    assert_true (retry.unknown && maitre_error (client)->maybe_applied);
    retry.timeout_ms = 0;
    retry.options.token = "expired";
    assert_int_equal (book (&retry), MAITRE_UNAUTHENTICATED);
    assert_true (retry.unknown);
    retry.options.token = NULL;
    assert_int_equal (maitre_sandbox_refuse (sandbox, NULL, 1, MAITRE_RESOURCE_EXHAUSTED), MAITRE_OK);
    OK (book (&retry));
    assert_false (retry.unknown);
    assert_int_equal (bookings (), 1);
}

/* Creates a provider whose first answer is lost. */
static struct maitre_id new_provider (const char *group)
{
    struct maitred_put_provider_request put = {.kind = MAITRED_PROVIDER_KIND_BAND, .name = "Band", .group = group};
    struct maitred_put_reply *made;
    lose_answer ();
    assert_int_equal (maitred_catalog_put_provider (client, &put, NULL, NULL), MAITRE_DEADLINE_EXCEEDED);
    struct maitre_call_options again = {.request_id = maitre_error (client)->request_id};
    OK (maitred_catalog_put_provider (client, &put, &again, &made));
    assert_true (maitre_id_equal (&made->id, &again.request_id));
    assert_int_equal (made->version, 1);
    free (made);
    return again.request_id;
}

static void test_new_id__is_on_the_right_shard_and_the_same_on_a_retry (void **state)
{
    (void) state;
    struct maitre_id band = new_provider ("wedding"), same_group = maitre_id_provider (client, "wedding");
    assert_int_equal (maitre_id_hash (&band), maitre_id_hash (&same_group));
    do /* an even number of shards */
        band = new_provider (NULL);
    while (maitre_id_hash (&band) % 2 == maitre_id_hash (&hotel.provider) % 2);
    struct maitred_put_offer_request put = {
        .kind = MAITRED_OFFER_KIND_SLOT, .name = "Gig", .capacity = 1, .currency = "GBP", .last_bucket = 9};
    struct maitred_put_reply *made;
    assert_int_equal (maitred_catalog_put_offer (client, &put, NULL, NULL), MAITRE_INVALID_ARGUMENT);
    assert_string_equal (maitre_error (client)->refusal.field, "provider");
    put.provider = band;
    OK (maitred_catalog_put_offer (client, &put, NULL, &made));
    items[request.items_count++] = (struct maitred_reserve_item){.offer = made->id};
    free (made);
    lose_answer ();
    OK (book (&(struct maitre_retry_state){0}));
    assert_int_equal (bookings (), 1);
    request.items_count = 0;
    assert_int_equal (book (&(struct maitre_retry_state){0}), MAITRE_INVALID_ARGUMENT);
}

static void test_new_id__of_an_api_key_has_an_outcome (void **state)
{
    (void) state;
    struct maitred_create_api_key_request key = {.name = "Desk", .roles = MAITRED_ROLE_OPERATOR};
    struct maitred_outcome_reply *outcome;
    lose_answer ();
    assert_int_equal (maitred_auth_create_api_key (client, &key, NULL, NULL), MAITRE_DEADLINE_EXCEEDED);
    struct maitred_outcome_request ask = {.request_id = maitre_error (client)->request_id};
    OK (maitred_call_outcome (client, &ask, NULL, &outcome));
    assert_int_equal (outcome->state, MAITRED_OUTCOME_STATE_APPLIED);
    free (outcome);
}

static void test_fields__a_value_implies_its_flag (void **state)
{
    (void) state;
    request.expected_total_minor = 1;
    assert_int_equal (maitred_reserve_create (client, &request, NULL, NULL), MAITRE_ABORTED);
    assert_true (maitre_failed_with (client, MAITRED_REASON_PRICE_CHANGED));
}

static void test_options__need_no_size (void **state)
{
    (void) state;
    assert_int_equal (maitre_sandbox_delay (sandbox, NULL, 0, 10000), MAITRE_OK);
    assert_int_equal (maitred_reserve_quote (client, &request, &(struct maitre_call_options){.deadline_ms = 200}, NULL),
        MAITRE_DEADLINE_EXCEEDED);
    assert_int_equal (maitred_reserve_quote (client, &request, &(struct maitre_call_options){.size = 1}, NULL),
        MAITRE_INVALID_ARGUMENT);
}

static void count_line (enum maitre_log_level level, const char *line, void *user)
{
    *(int *) user +=
        level == MAITRE_LOG_WARNING && (strstr (line, "has a pointer") || strstr (line, "lost the connection"));
}

static void test_fields__a_missing_length_or_count_is_never_silent (void **state)
{
    (void) state;
    static int warnings;
    char wish[] = "Nut allergy";
    struct maitred_reserve_get_reply *got;
    request.note.data = "Nut allergy";
    assert_int_equal (maitred_reserve_create (client, &request, NULL, NULL), MAITRE_INVALID_ARGUMENT);
    assert_string_equal (maitre_error (client)->refusal.field, "note");
    request.note = (struct maitre_bytes){NULL, 3};
    assert_int_equal (maitred_reserve_create (client, &request, NULL, NULL), MAITRE_INVALID_ARGUMENT);

    OK (maitre_on_log (client, MAITRE_LOG_WARNING, count_line, &warnings));
    request.note = (struct maitre_bytes){"", 0};
    OK (maitred_reserve_quote (client, &request, NULL, NULL));
    assert_int_equal (warnings, 0);
    request.note.data = wish;
    request.metadata = &(struct maitred_metadata_entry){.key = "a", .value = "b"};
    OK (maitred_reserve_quote (client, &request, NULL, NULL));
    request.note = maitre_text (wish);
    request.reservation = maitre_id_beside (client, &hotel.offer);
    OK (maitred_reserve_create (client, &request, NULL, NULL));
    assert_int_equal (warnings, 2);
    OK (maitred_reserve_get (
        client, &(struct maitred_reserve_get_request){.reservation = request.reservation}, NULL, &got));
    assert_string_equal (got->reservation.note.data, wish);
    free (got);
}

static void test_fields__a_list_copies_its_request (void **state)
{
    (void) state;
    struct maitred_catalog_list_request offers = {.what = MAITRED_CATALOG_WHAT_OFFERS, .page_size = 1};
    struct maitred_catalog_list_reply *first;
    const struct maitred_offer *offer;
    char token[1024];
    new_hotel (NULL);
    OK (maitred_catalog_list (client, &offers, NULL, &first));
    assert_in_range (first->page_token.len, 1, sizeof token);
    offers.page_token =
        (struct maitre_bytes){memcpy (token, first->page_token.data, first->page_token.len), first->page_token.len};
    struct maitre_list *list = maitred_offers_open (client, &offers, NULL);
    memset (token, 0, sizeof token);
    assert_true (maitred_offers_next (list, &offer));
    OK (maitre_list_close (&list));
    free (first);
}

static void assert_next (struct maitre_feed *feed, const struct maitre_id *entity)
{
    const struct maitre_event *event;
    OK (maitre_feed_next (feed, 9000, &event)); /* before a waiting read would be repeated */
    assert_true (maitre_id_equal (&event->entity, entity));
}

static void test_feed__has_the_writes_after_its_opening_and_none_before (void **state)
{
    (void) state;
    const uint32_t kinds = 1 << MAITRE_RESERVATION_CHANGED;
    struct maitre_feed *feed;
    struct maitre_cluster_feed *all;
    const struct maitre_page *page;
    OK (maitred_reserve_create (client, &request, NULL, NULL));
    maitre_destroy (&client); /* the feeds open without a connection or a token */
    OK (maitre_new (&(struct maitre_options){.deadline_ms = 60000, .token = ""}, &client, NULL));
    OK (maitre_feed_open (client, &(struct maitre_feed_options){.about = hotel.provider, .kinds = kinds}, &feed));
    OK (maitre_cluster_feed_open (client, &(struct maitre_cluster_feed_options){.kinds = kinds}, &all));
    assert_int_equal (maitred_reserve_create (client, &request, NULL, NULL), MAITRE_UNAUTHENTICATED);
    OK (maitre_set_token (client, getenv ("MAITRE_TOKEN")));
    assert_int_equal (maitre_sandbox_delay (sandbox, "events.Read", 0, 100), MAITRE_OK);
    request.reservation = maitre_id_beside (client, &hotel.offer);
    OK (maitred_reserve_create (client, &request, NULL, NULL));
    assert_next (feed, &request.reservation);
    OK (maitre_cluster_feed_read (all, 9000, &page));
    assert_int_equal (page->events_count, 1);
    assert_true (maitre_id_equal (&page->events[0].event.entity, &request.reservation));
    maitre_feed_close (&feed);
    maitre_cluster_feed_close (&all);
}

static struct maitre_id pay (struct maitre_id about)
{
    struct maitred_pay_create_request payment = {
        .payment = maitre_id_beside (client, &about), .about = about, .way = MAITRED_PAY_WAY_DESK};
    OK (maitred_pay_create (client, &payment, NULL, NULL));
    return payment.payment;
}

static void test_feed__of_an_order_has_its_own_payments_on_request (void **state)
{
    (void) state;
    struct maitred_put_offer_request dish = {.offer = maitre_id_beside (client, &hotel.provider),
        .provider = hotel.provider,
        .kind = MAITRED_OFFER_KIND_DISH,
        .name = "Soup",
        .capacity = 9,
        .price_minor = 650,
        .currency = "GBP",
        .bucket_kind = MAITRED_BUCKET_KIND_POOL};
    struct maitred_order_place_request place = {.provider = hotel.provider,
        .lines = &(struct maitred_order_line){.offer = dish.offer, .quantity = 1},
        .lines_count = 1};
    struct maitre_id orders[2];
    struct maitre_feed *with, *without;
    const struct maitre_event *event;
    OK (maitred_catalog_put_offer (client, &dish, NULL, NULL));
    for (size_t i = 0; i < 2; i++) {
        place.order = orders[i] = maitre_id_beside (client, &hotel.provider);
        OK (maitred_order_place (client, &place, NULL, NULL));
    }
    OK (maitre_feed_open (
        client, &(struct maitre_feed_options){.about = orders[1], .kinds = MAITRE_WITH_PAYMENTS}, &with));
    OK (maitre_feed_open (client, &(struct maitre_feed_options){.about = orders[1]}, &without));
    assert_int_equal (maitre_feed_next (with, 100, &event), MAITRE_DEADLINE_EXCEEDED); /* it now waits at the node */
    pay (orders[0]);
    struct maitre_id payment = pay (orders[1]);
    assert_next (with, &payment);
    OK (maitred_order_advance (client,
        &(struct maitred_order_advance_request){.order = orders[1], .event = MAITRED_ORDER_EVENT_KIND_ACCEPT}, NULL,
        NULL));
    assert_next (without, &orders[1]);
    maitre_feed_close (&with);
    maitre_feed_close (&without);
}

static void *interrupt_soon (void *unused)
{
    usleep (50000);
    maitre_interrupt (client);
    return unused;
}

static void test_interrupt__ends_one_wait_and_loses_nothing (void **state)
{
    (void) state;
    struct maitre_feed *feed;
    struct maitre_cluster_feed *all;
    const struct maitre_event *event;
    const struct maitre_page *page;
    pthread_t thread;
    request.reservation = maitre_id_beside (client, &hotel.offer);
    OK (maitre_feed_open (client, &(struct maitre_feed_options){.about = request.reservation}, &feed));
    OK (maitre_cluster_feed_open (client, &(struct maitre_cluster_feed_options){0}, &all));
    assert_int_equal (pthread_create (&thread, NULL, interrupt_soon, NULL), 0);
    assert_int_equal (maitre_feed_next (feed, 9000, &event), MAITRE_CANCELLED);
    assert_true (maitre_failed_with (client, MAITRED_REASON_INTERRUPTED));
    pthread_join (thread, NULL);
    maitre_interrupt (client);
    OK (maitred_reserve_create (client, &request, NULL, NULL));
    assert_int_equal (maitre_cluster_feed_read (all, 9000, &page), MAITRE_CANCELLED);
    OK (maitre_cluster_feed_read (all, 9000, &page));
    assert_true (page->events_count > 0);
    assert_next (feed, &request.reservation);
    maitre_feed_close (&feed);
    maitre_cluster_feed_close (&all);
}

struct retried {
    uint32_t retries_left;
    bool outage; /* after the first failure */
    struct maitre_reply last;
};

static void retry_answer (struct maitre *handle, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct retried *retried = user;
    retried->last = *reply;
    if (retried->retries_left == 0 || !maitre_retry_async (handle, reply, 0, &call))
        return;
    retried->retries_left--;
    assert_false (maitre_retry_async (handle, reply, 0, NULL));
    if (retried->outage)
        assert_int_equal (maitre_sandbox_refuse (sandbox, NULL, 1, MAITRE_UNAVAILABLE), MAITRE_OK);
}

static struct retried book_async (struct retried retried)
{
    lose_answer ();
    OK (maitred_reserve_create_start (client, &request, NULL, retry_answer, &retried, NULL));
    OK (maitre_set_token (client, "not the call's"));
    while (maitre_outstanding (client) > 0)
        maitre_process (client, -1);
    OK (maitre_set_token (client, getenv ("MAITRE_TOKEN")));
    return retried;
}

static void test_retry_async__books_once_and_remembers_an_unknown_outcome (void **state)
{
    (void) state;
    struct retried result = book_async ((struct retried){.retries_left = 5});
    assert_true (result.last.status == MAITRE_OK && result.last.replayed);
    assert_int_equal (bookings (), 1);
    result = book_async ((struct retried){.retries_left = 1, .outage = true});
    assert_true (result.last.status == MAITRE_UNAVAILABLE && result.last.maybe_applied);
    result = book_async ((struct retried){.retries_left = 5});
    assert_true (result.last.status == MAITRE_FAILED_PRECONDITION && !result.last.maybe_applied);
    assert_int_equal (result.retries_left, 4);
}

static void test_new__fails_cleanly_with_any_number_of_descriptors (void **state)
{
    (void) state;
    struct rlimit before;
    struct maitre *other = NULL;
    getrlimit (RLIMIT_NOFILE, &before);
    for (rlim_t limit = 3; other == NULL && limit < 500; limit++) {
        setrlimit (RLIMIT_NOFILE, &(struct rlimit){limit, before.rlim_max});
        enum maitre_status status = maitre_new (NULL, &other, NULL);
        setrlimit (RLIMIT_NOFILE, &before);
        assert_int_equal (status, other != NULL ? MAITRE_OK : MAITRE_RESOURCE_EXHAUSTED);
    }
    assert_int_equal (maitre_connect (other, 60000), MAITRE_OK);
    maitre_destroy (&other);
}

static void keep_change (struct maitre *handle, const struct maitre_connection *change, void *user)
{
    (void) handle;
    *(struct maitre_connection *) user = *change;
}

static void keep_call (struct maitre *handle, const struct maitre_trace *call, void *user)
{
    (void) handle;
    *(struct maitre_trace *) user = *call;
}

static void test_callbacks__report_calls_and_a_node_that_dies_and_returns (void **state)
{
    (void) state;
    static struct maitre_connection change;
    static struct maitre_trace call;
    static int warnings;
    uint32_t killed;
    OK (maitre_on_connection (client, keep_change, &change));
    OK (maitre_on_call (client, keep_call, &call));
    OK (maitre_on_log (client, MAITRE_LOG_DEBUG, count_line, &warnings));
    OK (maitred_reserve_create (client, &request, NULL, NULL));
    assert_string_equal (call.method, "reserve.Create");
    assert_true (call.node > 0 && call.attempts > 0 && call.latency_us > 0);
    assert_int_equal (maitre_sandbox_kill_leader (sandbox, NULL, &killed), MAITRE_OK);
    for (int i = 0; i < 3000 && change.nodes_connected != 2; i++)
        maitre_process (client, 10);
    assert_true (change.node == killed && !change.connected && change.nodes == 3 && warnings > 0);
    assert_int_equal (maitre_sandbox_restart (sandbox), MAITRE_OK);
    for (int i = 0; i < 3000 && !change.connected; i++)
        maitre_process (client, 10);
    assert_true (change.node == killed && change.nodes_connected == 3);
}

static int count_logged (const char *text)
{
    char line[4096];
    int count = 0;
    snprintf (line, sizeof line, "%s/node-1.log", maitre_sandbox_get_paths (sandbox)->folder);
    FILE *log = fopen (line, "r");
    assert_non_null (log);
    while (fgets (line, sizeof line, log) != NULL)
        count += strstr (line, text) != NULL;
    fclose (log);
    return count;
}

static void test_trace__refusals_are_logged_at_a_limited_rate (void **state)
{
    (void) state;
    struct maitre_call_options options = {
        .node = 1, .traceparent = "00-aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-00f067aa0ba902b7-01"};
    uint64_t started_ms = maitre_now_ms (client);
    items[0].quantity = 3;
    assert_int_equal (maitred_reserve_create (client, &request, &options, NULL), MAITRE_FAILED_PRECONDITION);
    options.traceparent = "00-bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb-00f067aa0ba902b7-01";
    options.token = "";
    for (int i = 0; i < 60; i++)
        assert_int_equal (maitred_reserve_create (client, &request, &options, NULL), MAITRE_UNAUTHENTICATED);
    for (int i = 0; i < 1000 && count_logged ("bbbbbbbbbbbbbbbb") == 0; i++)
        usleep (10000);
    assert_true (count_logged ("aaaaaaaaaaaaaaaa") > 0);
    assert_in_range (count_logged ("bbbbbbbbbbbbbbbb"), 1, 10 * ((maitre_now_ms (client) - started_ms) / 1000 + 2));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup (test_retry__books_once_for_each_loop_and_ends_at_a_refusal, new_hotel),
        cmocka_unit_test_setup (test_retry__remembers_an_unknown_outcome_until_it_is_settled, new_hotel),
        cmocka_unit_test_setup (test_new_id__is_on_the_right_shard_and_the_same_on_a_retry, new_hotel),
        cmocka_unit_test_setup (test_new_id__of_an_api_key_has_an_outcome, new_hotel),
        cmocka_unit_test_setup (test_fields__a_value_implies_its_flag, new_hotel),
        cmocka_unit_test_setup (test_fields__a_missing_length_or_count_is_never_silent, new_hotel),
        cmocka_unit_test_setup (test_fields__a_list_copies_its_request, new_hotel),
        cmocka_unit_test_setup (test_feed__has_the_writes_after_its_opening_and_none_before, new_hotel),
        cmocka_unit_test_setup (test_feed__of_an_order_has_its_own_payments_on_request, new_hotel),
        cmocka_unit_test_setup (test_interrupt__ends_one_wait_and_loses_nothing, new_hotel),
        cmocka_unit_test_setup (test_retry_async__books_once_and_remembers_an_unknown_outcome, new_hotel),
        cmocka_unit_test_setup (test_new__fails_cleanly_with_any_number_of_descriptors, new_hotel),
        cmocka_unit_test_setup (test_callbacks__report_calls_and_a_node_that_dies_and_returns, new_hotel),
        cmocka_unit_test_setup (test_trace__refusals_are_logged_at_a_limited_rate, new_hotel),
        cmocka_unit_test_setup (test_options__need_no_size, new_hotel),
    };
    assert_int_equal (maitre_sandbox_attach (NULL, &sandbox, NULL), MAITRE_OK);
    OK (maitre_new (&(struct maitre_options){.deadline_ms = 60000}, &client, NULL));
    int failed = cmocka_run_group_tests (tests, NULL, NULL);
    maitre_destroy (&client);
    maitre_sandbox_stop (&sandbox);
    return failed;
}
