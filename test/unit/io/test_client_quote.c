/* Quotes through libmaitre, against the real services. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>
#include <maitre_quote.h>

#include "test/support/cli_rig.h"

#define FIRST_NIGHT 20605 /* 1 June 2026 */

static void test_client_quote__is_accepted_only_at_its_price (void **state)
{
    (void) state;
    struct maitre *client;
    struct maitre_quote *quote;
    struct maitre_reserved booked;
    struct maitre_reservation stored;
    struct maitre_item item = {.first = FIRST_NIGHT, .count = 3};
    uint8_t note[] = "late";
    assert_int_equal (maitre_id_parse (make_offer (), &item.offer), MAITRE_OK);
    assert_int_equal (maitre_new (NULL, &client, NULL), MAITRE_OK);
    struct maitre_reserve request = {.mode = MAITRE_BOOK, .items = &item, .items_count = 1, .note = {note, 4}};

    assert_int_equal (maitre_quote_create (client, &request, &quote), MAITRE_OK);
    assert_int_equal (quote->total_minor, 300);
    assert_int_equal (quote->lines_count, 1);
    assert_string_equal (quote->lines[0].name, "Double");
    assert_int_equal (quote->lines[0].item.count, 3);
    assert_int_equal (quote->decimals, 2);
    write_file ("prices.csv", "offer,price\nDouble,2.00\n");
    assert_int_equal (run ("catalog import %s/prices.csv --provider Grand --yes", folder), 0);
    assert_int_equal (maitre_quote_accept (client, quote, NULL), MAITRE_ABORTED);
    assert_string_equal (maitre_error (client)->reason, "PRICE_CHANGED");
    maitre_quote_destroy (&quote);

    assert_int_equal (maitre_quote_create (client, &request, &quote), MAITRE_OK);
    note[0] = 'g'; /* the quote has a copy */
    assert_int_equal (maitre_quote_accept (client, quote, &booked), MAITRE_OK);
    assert_int_equal (maitre_reserve_get (client, &booked.reservation, &stored), MAITRE_OK);
    assert_int_equal (stored.total_minor, 600);
    assert_memory_equal (stored.note, "late", 4);
    maitre_quote_destroy (&quote);

    item.count = 1;
    assert_int_equal (maitre_quote_move (client, &booked.reservation, &item, 1, &quote), MAITRE_OK);
    assert_int_equal (quote->due_minor, 200);
    assert_int_equal (maitre_quote_accept (client, quote, &booked), MAITRE_OK);
    assert_int_equal (booked.total_minor, 200);
    maitre_quote_destroy (&quote);

    assert_int_equal (maitre_quote_cancel (client, &booked.reservation, &quote), MAITRE_OK);
    assert_int_equal (maitre_quote_accept (client, quote, NULL), MAITRE_OK);
    maitre_quote_destroy (&quote);
    assert_int_equal (maitre_quote_cancel (client, &booked.reservation, &quote), MAITRE_FAILED_PRECONDITION);
    assert_string_equal (maitre_error (client)->reason, "CANCELLED");
    assert_null (quote);
    maitre_destroy (&client);
}

int main (void)
{
    const struct CMUnitTest tests[] = {with_service (test_client_quote__is_accepted_only_at_its_price)};
    return cmocka_run_group_tests (tests, find_program, remove_folder);
}
