/* Generated ids, implied has_ flags, options without a size and maitre_retry, on the real nodes of a sandbox. */
#include <maitre_sandbox.h>
#include <maitred.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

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

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup (test_retry__books_once_for_each_loop_and_ends_at_a_refusal, new_hotel),
        cmocka_unit_test_setup (test_retry__remembers_an_unknown_outcome_until_it_is_settled, new_hotel),
        cmocka_unit_test_setup (test_new_id__is_on_the_right_shard_and_the_same_on_a_retry, new_hotel),
        cmocka_unit_test_setup (test_fields__a_value_implies_its_flag, new_hotel),
        cmocka_unit_test_setup (test_options__need_no_size, new_hotel),
    };
    assert_int_equal (maitre_sandbox_attach (NULL, &sandbox, NULL), MAITRE_OK);
    OK (maitre_new (&(struct maitre_options){.deadline_ms = 60000}, &client, NULL));
    int failed = cmocka_run_group_tests (tests, NULL, NULL);
    maitre_destroy (&client);
    maitre_sandbox_stop (&sandbox);
    return failed;
}
