/* Random bookings under cluster version 3 read the same after the upgrade, and can then be changed and cancelled.
 *
 * MAITRED_MONEY_STORIES sets their number. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>

#include "schemas/generated/invoice.h"
#include "test/support/sold_terms_rig.h"

#define DAYS 24 /* on which cancelling is quoted */

static uint64_t story, random_state;
static struct id rooms[2];

static uint64_t below (uint64_t bound)
{
    random_state = random_state * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (random_state >> 33) % bound;
}

static struct id open_random_room (void)
{
    const struct sale_terms terms[] = {
        {0}, {NO_SHOW_FEE (PERCENT, 100)}, {STEPS (three_steps)}, {STEPS (three_steps), NO_SHOW_FEE (NIGHTS, 2)}};
    struct extra towel = {.code = BYTES_LITERAL ("towel"),
        .name = BYTES_LITERAL ("Towel"),
        .price_minor = 333,
        .per = 1 + below (4),
        .has_mandatory = true,
        .mandatory = below (2) == 0};
    struct put_offer_request request = room_with (w, terms[below (4)]);
    request.price_minor = 5000 * (1 + below (3));
    request.has_policy = request.has_extras = request.has_tax_rate = true;
    request.tax_rate = 700 * below (3);
    request.extras = &towel;
    request.extras_count = 1;
    request.policy = (struct policy){.has_cancel_window_buckets = true,
        .cancel_window_buckets = below (9),
        .has_cancel_hour = below (2) == 0,
        .cancel_hour = 18,
        .has_cancel_fee_minor = true,
        .cancel_fee_minor = 4000 * below (4)};
    return world_put_offer (w, &request);
}

static size_t random_items (struct reserve_item *items)
{
    size_t count = 1 + below (3);
    for (size_t i = 0; i < count; i++) {
        items[i] = stay (rooms[below (2)], 0, 1);
        items[i].first += 8 + below (8);
        items[i].count = 1 + below (4);
        items[i].quantity = 1 + below (2);
        items[i] = below (5) == 0 ? at_rate (items[i], "saver") : items[i];
    }
    return count;
}

/* Many of these are refused, which changes nothing. */
static void act (void)
{
    static const uint32_t stages[] = {
        NO_SHOW, METHOD_NUMBER_RESERVE_CHECK_IN, METHOD_NUMBER_RESERVE_UNDO, METHOD_NUMBER_RESERVE_REINSTATE};
    struct invoice_create_request invoice = {
        .about = booking, .has_buyer_name = true, .buyer_name = BYTES_LITERAL ("Alice")};
    struct reserve_waive_fee_request waiver = {.reservation = booking, .has_amount_minor = true, .amount_minor = 1000};
    struct reserve_item items[3];
    uint64_t choice = below (11);
    w->now_ms += below (4) * DAY_MS;
    if (choice < 4)
        (void) attend (stages[choice]);
    else if (choice == 4)
        (void) world_resolve (w, CANCEL, &clerk, &booking);
    else if (choice == 5)
        (void) world_call (w, METHOD_NUMBER_INVOICE_CREATE, &clerk, &invoice);
    else if (choice == 6)
        (void) world_call (w, METHOD_NUMBER_RESERVE_WAIVE_FEE, &clerk, &waiver);
    else
        (void) move_all (choice == 7 ? &clerk : &alice, items, random_items (items), false);
    assert_int_not_equal (w->reply.status, STATUS_INTERNAL);
}

enum { TOTAL, FEE, DUE, NO_SHOW_OWED, FIRST_QUOTE, FIGURES = FIRST_QUOTE + 2 * DAYS };

static void read_figures (uint64_t figures[FIGURES])
{
    struct reservation shown = world_reservation (w, &booking);
    figures[TOTAL] = shown.total_minor;
    figures[FEE] = shown.fee_minor;
    figures[DUE] = shown.due_minor;
    figures[NO_SHOW_OWED] = shown.no_show_minor;
    for (uint64_t i = 0; i < 2 * DAYS; i++) {
        uint64_t time_ms = (w->now_ms / DAY_MS + 1 + i / 2) * DAY_MS + i % 2 * 18 * HOUR_MS;
        size_t at = 0;
        while (at < shown.cancellation_count && shown.cancellation[at].ends_ms <= time_ms)
            at++;
        figures[FIRST_QUOTE + i] = at < shown.cancellation_count ? shown.cancellation[at].fee_minor : UINT64_MAX;
    }
}

static void tell_story (void)
{
    struct reserve_item items[3];
    uint64_t before[FIGURES], after[FIGURES];
    world_close (w);
    world_init_under (w, RULES_3);
    struct patch_provider_request seller = {
        .provider = hotel = open_hotel (w), .has_address = true, .address = BYTES_LITERAL ("1 Quay")};
    OK (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &owner, &seller));
    rooms[0] = open_random_room ();
    rooms[1] = open_random_room ();
    OK (create (&alice, RESERVE_MODE_BOOK, items, random_items (items)));
    for (uint64_t i = below (12); i > 0; i--)
        act ();
    read_figures (before);
    world_raise (w, RULES_4);
    read_figures (after);
    for (size_t i = 0; i < FIGURES; i++)
        if (before[i] != after[i])
            fail_msg ("story %llu: figure %zu was %llu, and is %llu", (unsigned long long) story, i,
                (unsigned long long) before[i], (unsigned long long) after[i]);
    for (int i = 0; i < 4; i++) /* each call is followed by a recount, also of the folio and the invoices */
        act ();
}

static void test_money_upgrade__changes_no_amount_and_no_deadline (void **state)
{
    const char *stories = getenv ("MAITRED_MONEY_STORIES");
    for (story = 1; story <= (stories != NULL ? strtoull (stories, NULL, 10) : 1500); story++) {
        random_state = story * UINT64_C (0x9e3779b97f4a7c15);
        (void) open_hotels (state);
        tell_story ();
        (void) teardown (state);
    }
}

int main (void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test (test_money_upgrade__changes_no_amount_and_no_deadline)};
    return cmocka_run_group_tests (tests, NULL, NULL);
}
