/* Metadata of reservations, orders and offers: each party has its own. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/contact_rig.h"

static enum status set_key (const struct principal *who, const struct id *id, const char *key, const char *value)
{
    struct metadata_entry entry = {bytes_text (key), bytes_text (value)};
    struct reserve_update_request request = {
        .reservation = *id, .has_metadata = true, .metadata = &entry, .metadata_count = 1};
    return world_call (w, METHOD_NUMBER_RESERVE_UPDATE, who, &request);
}

static void assert_only (const struct principal *who, const struct id *id, const char *value)
{
    struct reservation seen = seen_by (who, id);
    assert_int_equal (seen.metadata_count, 1);
    assert_text (seen.metadata[0].value, value);
}

static void test_services_metadata__each_party_of_a_booking_has_its_own (void **state)
{
    struct principal colleague = world_principal (400, ROLE_CUSTOMER);
    struct metadata_entry entry = {BYTES_LITERAL ("ref"), BYTES_LITERAL ("trip 1")};
    struct reserve_reply reply;
    (void) state;
    world_member (w, &hotel, &colleague, MEMBER_ROLE_STAFF);
    struct id id = book (&ann, (struct reserve_create_request){
                                   .items_count = 2, .has_metadata = true, .metadata = &entry, .metadata_count = 1});
    assert_false (seen_by (&desk, &id).has_metadata);
    assert_int_equal (set_key (&desk, &id, "ref", "folio 2"), STATUS_OK);
    assert_int_equal (set_key (&rival, &id, "ref", "gig 3"), STATUS_OK);
    world_reply (w, &reserve_reply_type, &reply);
    assert_int_equal (reply.total_minor, 500);
    assert_only (&ann, &id, "trip 1");
    assert_only (&colleague, &id, "folio 2");
    assert_only (&rival, &id, "gig 3");
}

static void test_services_metadata__keys_are_merged_up_to_a_limit (void **state)
{
    char key[8];
    (void) state;
    struct id id = book (&ann, (struct reserve_create_request){0});
    for (unsigned i = RESERVATION_METADATA_COUNT_MAX; i > 0; i--) {
        snprintf (key, sizeof key, "k%02u", i % 100);
        assert_int_equal (set_key (&ann, &id, key, "x"), STATUS_OK);
    }
    assert_refused (set_key (&ann, &id, "more", "x"), STATUS_INVALID_ARGUMENT, "BAD_METADATA");
    assert_int_equal (set_key (&ann, &id, "k02", "y"), STATUS_OK);
    assert_int_equal (set_key (&ann, &id, "k01", ""), STATUS_OK);
    struct reservation seen = seen_by (&ann, &id);
    assert_int_equal (seen.metadata_count, RESERVATION_METADATA_COUNT_MAX - 1);
    assert_text (seen.metadata[0].key, "k02");
    assert_text (seen.metadata[0].value, "y");
    struct metadata_entry twice[] = {
        {BYTES_LITERAL ("a"), BYTES_LITERAL ("1")}, {BYTES_LITERAL ("a"), BYTES_LITERAL ("2")}};
    struct reserve_create_request request = {.has_metadata = true, .metadata = twice, .metadata_count = 2};
    assert_refused (try_book (&ann, request, &id), STATUS_INVALID_ARGUMENT, "BAD_METADATA");
}

static void test_services_metadata__of_an_order_is_the_customers_or_the_providers (void **state)
{
    struct metadata_entry entry = {BYTES_LITERAL ("till"), BYTES_LITERAL ("7")};
    (void) state;
    struct id id = place (&desk,
        (struct order_place_request){
            .has_customer = true, .customer = ann.id, .has_metadata = true, .metadata = &entry, .metadata_count = 1});
    assert_false (order_seen_by (&ann, &id).has_metadata);
    entry.value = BYTES_LITERAL ("8");
    struct order_update_request update = {.order = id, .has_metadata = true, .metadata = &entry, .metadata_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_UPDATE, &ann, &update), STATUS_OK);
    assert_text (order_seen_by (&desk, &id).metadata[0].value, "7");
    assert_text (order_seen_by (&ann, &id).metadata[0].value, "8");
}

/* In catalog.Get; catalog.List must agree. */
static size_t count_keys (const struct principal *who, const struct id *offer)
{
    struct catalog_get_reply got;
    struct catalog_list_reply listed;
    size_t in_list = 0;
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST, who, &(struct catalog_list_request){0}), STATUS_OK);
    world_reply (w, &catalog_list_reply_type, &listed);
    for (size_t i = 0; i < listed.offers_count; i++)
        in_list += listed.offers[i].metadata_count;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_CATALOG_GET, who, &(struct catalog_get_request){.id = *offer}), STATUS_OK);
    world_reply (w, &catalog_get_reply_type, &got);
    assert_int_equal (in_list, got.offer.metadata_count);
    return in_list;
}

static void test_services_metadata__of_an_offer_is_private_and_survives_a_put_without_it (void **state)
{
    struct metadata_entry entry = {BYTES_LITERAL ("cost"), BYTES_LITERAL ("31.00")};
    struct put_offer_request request = world_offer_request (w, &hotel);
    (void) state;
    request.has_metadata = true;
    request.metadata = &entry;
    request.metadata_count = 1;
    struct id offer = world_put_offer (w, &request);
    assert_int_equal (count_keys (&desk, &offer), 1);
    assert_int_equal (
        count_keys (&rival, &offer) + count_keys (&ann, &offer) + count_keys (&(struct principal){0}, &offer), 0);
    request.has_metadata = false;
    request.has_version = true;
    request.version = 1;
    world_put_offer (w, &request);
    assert_int_equal (count_keys (&desk, &offer), 1);
    entry.key = BYTES_LITERAL ("supplier");
    struct patch_offer_request patch = {.offer = offer, .has_metadata = true, .metadata = &entry, .metadata_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), STATUS_OK);
    assert_int_equal (count_keys (&desk, &offer), 2);
    request.has_metadata = true;
    request.metadata_count = 0;
    request.version = 3;
    world_put_offer (w, &request);
    assert_int_equal (count_keys (&desk, &offer), 0);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_services_metadata__each_party_of_a_booking_has_its_own),
        TEST (test_services_metadata__keys_are_merged_up_to_a_limit),
        TEST (test_services_metadata__of_an_order_is_the_customers_or_the_providers),
        TEST (test_services_metadata__of_an_offer_is_private_and_survives_a_put_without_it),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
