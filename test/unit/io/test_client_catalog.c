/* Catalog updates through the structs of maitre.h, against the real services. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>
#include <maitred.h>

#include "test/support/cli_rig.h"

static void test_client_catalog__zero_removes_a_limit_and_unknown_fields_stay (void **state)
{
    (void) state;
    struct maitre *client;
    struct maitred_catalog_get_request get = {0};
    struct maitred_catalog_get_reply *got;
    assert_int_equal (maitre_id_parse (make_offer (), &get.id), MAITRE_OK);
    assert_int_equal (maitre_new (NULL, &client, NULL), MAITRE_OK);
    struct maitred_patch_offer_request patch = {.offer = get.id, .has_tax_rate = true, .tax_rate = 2000};
    assert_int_equal (maitred_catalog_patch_offer (client, &patch, NULL, NULL), MAITRE_OK);
    assert_int_equal (maitred_catalog_get (client, &get, NULL, &got), MAITRE_OK);
    struct maitre_offer offer = {.offer = get.id,
        .provider = got->offer->provider,
        .kind = MAITRE_ROOM,
        .name = "Double",
        .description = "With a view",
        .currency = "GBP",
        .bucket_kind = MAITRE_BUCKET_NIGHT,
        .last_bucket = 40000,
        .capacity = 2,
        .customer_limit = 3,
        .hold_ttl_ms = 5000,
        .version = got->offer->version};
    free (got);
    assert_int_equal (maitre_put_offer (client, &offer, &offer.version), MAITRE_OK);
    offer.description = NULL;
    offer.customer_limit = 0;
    assert_int_equal (maitre_put_offer (client, &offer, NULL), MAITRE_OK);
    assert_int_equal (maitred_catalog_get (client, &get, NULL, &got), MAITRE_OK);
    assert_string_equal (got->offer->description, "");
    assert_int_equal (got->offer->policy->customer_limit, 0);
    assert_int_equal (got->offer->policy->hold_ttl_ms, 5000);
    assert_int_equal (got->offer->tax_rate, 2000);
    free (got);
    maitre_destroy (&client);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        with_service (test_client_catalog__zero_removes_a_limit_and_unknown_fields_stay)};
    return cmocka_run_group_tests (tests, find_program, remove_folder);
}
