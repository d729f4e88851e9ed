/* Orders of customers without an account. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/menu_rig.h"

static struct principal new_guest (void)
{
    return (struct principal){.id = rig_id (w, 77), .kind = PRINCIPAL_KIND_GUEST, .roles = ROLE_CUSTOMER};
}

static void allow_guests (uint64_t orders)
{
    patch_provider (
        (struct patch_provider_request){.has_menu = true, .menu = {.has_guest_orders = true, .guest_orders = orders}});
}

static enum status order_as (const struct principal *guest, struct id dish, uint64_t quantity)
{
    struct contact contact = {
        .has_name = true, .name = BYTES_LITERAL ("Gil"), .has_email = true, .email = BYTES_LITERAL ("gil@example.com")};
    return place_with (
        guest, portions (dish, quantity), (struct order_place_request){.has_contact = true, .contact = contact});
}

static void test_services_order_guest__only_where_the_provider_allows_it_and_with_a_contact (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", (struct dish){0});
    struct principal guest = new_guest (), other = new_guest ();
    assert_refused (order_as (&guest, soup, 1), STATUS_PERMISSION_DENIED, "NO_GUESTS");
    allow_guests (5);
    assert_refused (place (&guest, soup, 1, 0), STATUS_INVALID_ARGUMENT, "BAD_REQUEST");
    struct order_line line = portions (soup, 1);
    struct order_quote_request quote = {.provider = provider, .lines = &line, .lines_count = 1};
    struct order_quote_reply quoted;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, &guest, &quote), STATUS_OK);
    world_reply (w, &order_quote_reply_type, &quoted);
    assert_true (quoted.orderable);

    assert_int_equal (order_as (&guest, soup, 1), STATUS_OK);
    struct order_get_request get = {.order = placed.order};
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_GET, &guest, &get), STATUS_OK);
    assert_refused (world_read (w, METHOD_NUMBER_ORDER_GET, &other, &get), STATUS_NOT_FOUND, "NO_ORDER");

    struct principal worker = world_principal (9, ROLE_OPERATOR);
    struct reserve_guest_key_request key = {.reservation = placed.order};
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GUEST_KEY, &worker, &key), STATUS_OK);
    key.reservation = order_for (soup, 1, 0);
    assert_refused (world_read (w, METHOD_NUMBER_RESERVE_GUEST_KEY, &worker, &key), STATUS_NOT_FOUND, "NO_RESERVATION");
}

static void test_services_order_guest__all_guests_share_the_limits (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", (struct dish){0});
    struct principal first = new_guest (), second = new_guest ();
    allow_guests (1);
    assert_refused (order_as (&first, soup, 51), STATUS_FAILED_PRECONDITION, "GUEST_LIMIT");
    assert_int_equal (order_as (&first, soup, 50), STATUS_OK);
    struct order_line more = portions (soup, 51);
    struct order_change_request change = {
        .order = placed.order, .version = 1, .lines = &more, .lines_count = 1, .total_minor = UINT64_C (51) * 500};
    assert_refused (
        world_call (w, METHOD_NUMBER_ORDER_CHANGE, &first, &change), STATUS_FAILED_PRECONDITION, "GUEST_LIMIT");
    assert_refused (order_as (&second, soup, 1), STATUS_FAILED_PRECONDITION, "GUEST_LIMIT");
    order_for (soup, 60, 0);
    struct order_advance_request accept = {.order = change.order, .event = ORDER_EVENT_KIND_ACCEPT};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &cook, &accept), STATUS_OK);
    assert_int_equal (order_as (&second, soup, 1), STATUS_OK);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        MENU_TEST (test_services_order_guest__only_where_the_provider_allows_it_and_with_a_contact),
        MENU_TEST (test_services_order_guest__all_guests_share_the_limits),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
