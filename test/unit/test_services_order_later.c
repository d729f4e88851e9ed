/* Orders for a chosen time, their handover and number, and the kitchen's list by due time. */
#include "test/support/menu_rig.h"

static void test_later__is_checked_against_hours_and_preparation_at_that_time (void **state)
{
    (void) state;
    open_in_the_evening ();
    struct id soup = add_dish ("Soup", (struct dish){0});
    assert_refused (place (&ann, soup, 1, 0), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_refused (place (&ann, soup, 1, at (0, 18, 29)), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_int_equal (w->refusal.opens_ms, at (0, 18, 30));
    assert_string_equal (
        w->reply.message, "the kitchen is closed then; the next time that can be chosen is 2025-06-16 18:30");
    order_for (soup, 1, at (0, 18, 30));
    assert_int_equal (placed.promised_ms, at (0, 18, 30));
    struct id last = order_for (soup, 1, at (1, 2, 0)); /* it is started at the time of last orders */
    assert_int_equal (placed.day, MONDAY);
    assert_int_equal (change_to (last, (struct order_line[]){portions (soup, 2)}, 1), STATUS_OK);
    assert_refused (place (&ann, soup, 1, at (1, 2, 1)), STATUS_FAILED_PRECONDITION, "SHUT");
    order_for (soup, 1, at (8, 1, 0));
    assert_refused (place (&ann, soup, 1, at (8, 19, 0)), STATUS_FAILED_PRECONDITION, "TOO_FAR_AHEAD");
    assert_int_equal (place (&cook, soup, 1, at (30, 9, 0)), STATUS_OK);
    assert_refused (place (&cook, soup, 1, UINT64_MAX), STATUS_FAILED_PRECONDITION, "TOO_FAR_AHEAD");
    w->now_ms = at (0, 19, 0);
    assert_refused (place (&ann, soup, 1, at (0, 19, 29)), STATUS_FAILED_PRECONDITION, "TOO_SOON");
    assert_int_equal (w->refusal.opens_ms, at (0, 19, 30));
    assert_int_equal (place (&cook, soup, 1, at (0, 19, 5)), STATUS_OK);
    assert_refused (place (&cook, soup, 1, at (0, 18, 59)), STATUS_FAILED_PRECONDITION, "PAST");

    struct set_hours_request closed = {
        .provider = provider, .first_day = MONDAY + 2, .has_closed = true, .closed = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_HOURS, &owner, &closed), STATUS_OK);
    assert_refused (place (&ann, soup, 1, at (2, 20, 0)), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_int_equal (w->refusal.opens_ms, at (3, 18, 30));
    struct menu_get_reply menu = get_menu ((struct menu_get_request){.has_day = true, .day = MONDAY + 2});
    assert_true (!menu.open && menu.times_count == 0);
}

static void test_later__a_refusal_names_only_a_time_that_can_be_chosen (void **state)
{
    (void) state;
    open_in_the_evening ();
    patch_provider ((struct patch_provider_request){
        .has_menu = true, .menu = {.has_orders_per_quarter = true, .orders_per_quarter = 1}});
    struct id soup = add_dish ("Soup", (struct dish){0});
    order_for (soup, 1, at (0, 18, 30));
    assert_refused (place (&ann, soup, 1, at (0, 17, 0)), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_int_equal (w->refusal.opens_ms, at (0, 18, 30)); /* which is full */
    assert_string_equal (w->reply.message, "the kitchen is closed then; choose another time");
    assert_refused (place (&ann, soup, 1, at (8, 2, 15)), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_int_equal (w->refusal.opens_ms, at (8, 18, 30)); /* which is too far ahead */
    assert_string_equal (w->reply.message, "the kitchen is closed then; choose another time");
}

static void test_menu__offers_exactly_the_times_that_are_taken (void **state)
{
    (void) state;
    open_in_the_evening ();
    struct id soup = add_dish ("Soup", (struct dish){0});
    struct menu_get_reply menu = get_menu ((struct menu_get_request){0});
    assert_false (menu.open);
    assert_int_equal (menu.opens_ms, at (0, 18, 0));
    assert_int_equal (menu.times_count, 31);
    for (size_t i = 0; i < menu.times_count; i++)
        assert_int_equal (menu.times[i], at (0, 18, 30 + 15 * i));
    for (uint64_t quarter = 0; quarter < 96; quarter++) {
        uint64_t wanted_ms = at (0, 12, 15 * quarter);
        bool listed = wanted_ms >= at (0, 18, 30) && wanted_ms <= at (1, 2, 0);
        assert_int_equal (
            get_menu ((struct menu_get_request){.has_wanted_ms = true, .wanted_ms = wanted_ms}).open, listed);
        assert_int_equal (place (&ann, soup, 1, wanted_ms) == STATUS_OK, listed);
    }
    menu = get_menu ((struct menu_get_request){.has_day = true, .day = MONDAY + 1});
    assert_true (menu.open && menu.promised_ms == at (1, 18, 30));
    assert_text (get_menu ((struct menu_get_request){.has_day = true, .day = DAY_NUMBER_MAX}).reason, "TOO_FAR_AHEAD");
    assert_text (get_menu ((struct menu_get_request){.has_day = true, .day = 0}).reason, "PAST");
}

static void test_menu__has_the_hour_that_autumn_repeats (void **state)
{
    (void) state;
    struct zone_change change = {.at_s = at (1, 2, 0) / 1000, .offset_s = 0};
    patch_provider ((struct patch_provider_request){.has_zone = true,
        .zone = {.name = BYTES_LITERAL ("Europe/London"),
            .offset_s = 3600,
            .has_changes = true,
            .changes = &change,
            .changes_count = 1}});
    struct menu_get_reply menu = get_menu ((struct menu_get_request){.has_day = true, .day = MONDAY + 1});
    assert_int_equal (menu.times_count, 25 * 4);
    assert_int_equal (menu.times[0], at (1, 0, 0));
}

static void test_later__takes_and_returns_the_stock_of_its_day (void **state)
{
    (void) state;
    open_in_the_evening ();
    struct id soup = add_dish ("Soup", daily (5)), pie = add_dish ("Pie", daily (5)),
              order = order_for (soup, 4, at (2, 19, 0));
    assert_int_equal (set_sold_out (&cook, pie, NULL, false), STATUS_OK);
    assert_int_equal (change_to (order, (struct order_line[]){portions (soup, 1), portions (pie, 2)}, 2), STATUS_OK);
    assert_int_equal (shown_on (soup, 0).available, 5);
    assert_int_equal (shown_on (soup, 2).available, 4);
    assert_int_equal (shown_on (pie, 2).available, 3);
    struct order_line twice[] = {portions (pie, 2), portions (pie, 2)};
    struct order_quote_request request = {
        .provider = provider, .lines = twice, .lines_count = 2, .has_wanted_ms = true, .wanted_ms = at (2, 20, 0)};
    struct order_quote_reply quote;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, &bob, &request), STATUS_OK);
    world_reply (w, &order_quote_reply_type, &quote);
    assert_true (!quote.lines[0].orderable && quote.lines[0].available == 3);
    assert_text (quote.message, "Pie: only 3 left; order fewer, or something else");
    w->now_ms = at (1, 12, 0);
    assert_int_equal (advance (&cook, order, ORDER_EVENT_KIND_DECLINE), STATUS_OK);
    assert_int_equal (shown_on (pie, 2).available, 5);
}

static void test_later__expires_only_after_the_kitchen_should_have_started (void **state)
{
    (void) state;
    open_in_the_evening ();
    struct put_offer_request soup = draft ("Soup", daily (5));
    soup.has_policy = soup.policy.has_hold_ttl_ms = true;
    soup.policy.hold_ttl_ms = 10 * MINUTE_MS;
    struct id order = order_for (world_put_offer (w, &soup), 2, at (1, 19, 0));
    w->now_ms = at (1, 18, 39);
    rig_housekeep (w);
    assert_int_equal (get_order (order).state, ORDER_STATE_PLACED);
    w->now_ms = at (1, 18, 41);
    rig_housekeep (w);
    assert_int_equal (get_order (order).state, ORDER_STATE_EXPIRED);
    assert_int_equal (shown_on (soup.offer, 1).available, 5);
}

static enum status pause_for (const struct principal *who, uint64_t minutes)
{
    return world_call (
        w, METHOD_NUMBER_MENU_PAUSE, who, &(struct menu_pause_request){.provider = provider, .minutes = minutes});
}

static void test_pause__binds_customers_and_ends_by_itself (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", (struct dish){0});
    assert_refused (pause_for (&courier, 20), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (pause_for (&cook, 20), STATUS_OK);
    assert_refused (place (&ann, soup, 1, 0), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_int_equal (w->refusal.opens_ms, at (0, 12, 20));
    struct order_quote_request asked = {
        .provider = provider, .lines = &(struct order_line){.offer = soup, .quantity = 1}, .lines_count = 1};
    for (int by_desk = 0; by_desk < 2; by_desk++) {
        struct order_quote_reply quoted;
        assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, by_desk ? &cook : &ann, &asked), STATUS_OK);
        world_reply (w, &order_quote_reply_type, &quoted);
        assert_int_equal (quoted.orderable, by_desk);
    }
    assert_int_equal (get_menu ((struct menu_get_request){0}).times[0], at (0, 12, 30));
    order_for (soup, 1, at (0, 12, 20));
    assert_int_equal (place (&cook, soup, 1, 0), STATUS_OK);
    w->now_ms = at (0, 12, 20);
    order_for (soup, 1, 0);
    assert_int_equal (pause_for (&cook, 20), STATUS_OK);
    assert_int_equal (pause_for (&cook, 0), STATUS_OK);
    order_for (soup, 1, 0);
}

static enum status find (const struct principal *who, uint64_t number, uint64_t day)
{
    struct order_find_request request = {.provider = provider, .number = number, .has_day = day > 0, .day = day};
    return world_read (w, METHOD_NUMBER_ORDER_FIND, who, &request);
}

static void test_numbers__start_again_each_day_and_find_the_order (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", daily (3));
    order_for (soup, 1, 0);
    assert_int_equal (placed.number, 1);
    assert_refused (place (&ann, soup, 9, 0), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    struct id second = order_for (soup, 1, 0), tomorrow = order_for (soup, 1, at (1, 12, 0));
    assert_true (placed.number == 1 && placed.day == MONDAY + 1);
    w->now_ms = at (1, 9, 0);
    assert_int_equal (place (&bob, soup, 1, 0), STATUS_OK);
    assert_int_equal (placed.number, 2);

    struct order_get_reply found;
    assert_int_equal (find (&cook, 1, 0), STATUS_OK);
    world_reply (w, &order_get_reply_type, &found);
    assert_true (id_equal (&found.order.order, &tomorrow));
    assert_int_equal (find (&ann, 2, MONDAY), STATUS_OK);
    world_reply (w, &order_get_reply_type, &found);
    assert_true (id_equal (&found.order.order, &second));
    assert_refused (find (&ann, 2, 0), STATUS_NOT_FOUND, "NO_ORDER"); /* it is Bob's */
    assert_refused (find (&cook, 3, 0), STATUS_NOT_FOUND, "NO_ORDER");

    struct order_list_request list = {
        .has_provider = true, .provider = provider, .has_find = true, .find = BYTES_LITERAL ("#2")};
    struct order_list_reply listed;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_LIST, &cook, &list), STATUS_OK);
    world_reply (w, &order_list_reply_type, &listed);
    assert_int_equal (listed.orders_count, 2);
}

/* The numbers in the list as the digits of one number, read two to a page. */
static uint64_t due_numbers (const struct principal *who, uint64_t day)
{
    uint8_t token[PAGE_TOKEN_LEN_MAX];
    struct order_list_due_request request = {
        .provider = provider, .has_day = day > 0, .day = day, .has_page_size = true, .page_size = 2};
    uint64_t digits = 0;
    do {
        struct order_list_due_reply reply;
        assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_LIST_DUE, who, &request), STATUS_OK);
        world_reply (w, &order_list_due_reply_type, &reply);
        for (size_t i = 0; i < reply.orders_count; i++)
            digits = digits * 10 + reply.orders[i].number;
        request.has_page_token = reply.has_page_token;
        if (reply.has_page_token)
            request.page_token =
                bytes_of (memcpy (token, reply.page_token.data, reply.page_token.len), reply.page_token.len);
    } while (request.has_page_token);
    return digits;
}

static void test_due__lists_unfinished_orders_by_their_promised_time (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", (struct dish){0});
    order_for (soup, 1, at (1, 9, 0));
    order_for (soup, 1, at (0, 20, 0));
    struct id lunch = order_for (soup, 1, at (0, 13, 0)), now = order_for (soup, 1, 0);
    order_for (soup, 1, at (0, 14, 0));
    assert_int_equal (due_numbers (&cook, 0), 32411);
    struct order_advance_request accept = {
        .order = now, .event = ORDER_EVENT_KIND_ACCEPT, .has_promised_ms = true, .promised_ms = at (0, 15, 0)};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &cook, &accept), STATUS_OK);
    assert_int_equal (due_numbers (&cook, MONDAY), 2431);
    assert_int_equal (advance (&ann, lunch, ORDER_EVENT_KIND_CANCEL), STATUS_OK);
    assert_int_equal (due_numbers (&cook, MONDAY), 431);
    assert_int_equal (due_numbers (&courier, 0), 3);
    struct order_list_due_request request = {.provider = provider};
    assert_refused (
        world_read (w, METHOD_NUMBER_ORDER_LIST_DUE, &ann, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
}

static enum status hand_over (
    const struct principal *who, struct id dish, uint64_t handover, const char *address, const char *table)
{
    return place_with (who, portions (dish, 1),
        (struct order_place_request){.has_handover = handover != 0,
            .handover = handover,
            .has_address = address[0] != '\0',
            .address = bytes_text (address),
            .has_table = table[0] != '\0',
            .table = bytes_text (table)});
}

static void test_handover__must_fit_the_request_and_the_provider (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", (struct dish){0});
    assert_refused (hand_over (&ann, soup, HANDOVER_DELIVERY, "", ""), STATUS_INVALID_ARGUMENT, "BAD_HANDOVER");
    assert_refused (hand_over (&ann, soup, HANDOVER_TABLE, "", ""), STATUS_INVALID_ARGUMENT, "BAD_HANDOVER");
    assert_refused (
        hand_over (&ann, soup, HANDOVER_COLLECTION, "1 High Street", ""), STATUS_INVALID_ARGUMENT, "BAD_HANDOVER");
    assert_refused (hand_over (&ann, soup, 0, "1 High Street", "5"), STATUS_INVALID_ARGUMENT, "BAD_HANDOVER");
    assert_int_equal (get_order (order_for (soup, 1, 0)).handover, HANDOVER_COLLECTION);
    assert_int_equal (hand_over (&ann, soup, 0, "", "5"), STATUS_OK);
    struct order order = get_order (placed.order);
    assert_true (order.handover == HANDOVER_TABLE && bytes_equal (order.table, BYTES_LITERAL ("5")));
    assert_int_equal (advance (&cook, placed.order, ORDER_EVENT_KIND_ACCEPT), STATUS_OK);
    assert_refused (advance (&courier, placed.order, ORDER_EVENT_KIND_CLAIM), STATUS_NOT_FOUND, "NO_ORDER");

    struct delivery_area area = {.within_m = 3000, .fee_minor = 250};
    patch_provider ((struct patch_provider_request){
        .has_delivery = true, .delivery = {.has_place = true, .has_areas = true, .areas = &area, .areas_count = 1}});
    assert_refused (
        hand_over (&ann, soup, HANDOVER_DELIVERY, "1 High Street", ""), STATUS_INVALID_ARGUMENT, "BAD_HANDOVER");
    assert_int_equal (hand_over (&ann, soup, 0, "1 High Street", ""), STATUS_OK);
    patch_provider ((struct patch_provider_request){
        .has_menu = true, .menu = {.has_handovers = true, .handovers = HANDOVER_COLLECTION | HANDOVER_DELIVERY}});
    assert_refused (hand_over (&ann, soup, 0, "1 High Street", ""), STATUS_INVALID_ARGUMENT, "BAD_HANDOVER");
    assert_refused (hand_over (&ann, soup, 0, "", "5"), STATUS_FAILED_PRECONDITION, "NOT_OFFERED");
    assert_int_equal (hand_over (&cook, soup, 0, "", "5"), STATUS_OK);
}

static void test_delivery__is_finished_by_the_restaurant_unless_a_courier_has_it (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", (struct dish){0}), orders[2];
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal (hand_over (&ann, soup, HANDOVER_DELIVERY, "1 High Street", ""), STATUS_OK);
        orders[i] = placed.order;
        assert_int_equal (advance (&cook, orders[i], ORDER_EVENT_KIND_ACCEPT), STATUS_OK);
        assert_int_equal (advance (&cook, orders[i], ORDER_EVENT_KIND_PREPARE), STATUS_OK);
        assert_int_equal (advance (&cook, orders[i], ORDER_EVENT_KIND_READY), STATUS_OK);
    }
    assert_int_equal (advance (&courier, orders[0], ORDER_EVENT_KIND_CLAIM), STATUS_OK);
    assert_refused (advance (&cook, orders[0], ORDER_EVENT_KIND_PICK_UP), STATUS_PERMISSION_DENIED, "WRONG_ROLE");
    assert_refused (advance (&ann, orders[1], ORDER_EVENT_KIND_PICK_UP), STATUS_PERMISSION_DENIED, "WRONG_ROLE");
    assert_int_equal (advance (&cook, orders[1], ORDER_EVENT_KIND_PICK_UP), STATUS_OK);
    assert_int_equal (advance (&cook, orders[1], ORDER_EVENT_KIND_DELIVER), STATUS_OK);
    assert_int_equal (due_numbers (&cook, 0), 1);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        MENU_TEST (test_later__is_checked_against_hours_and_preparation_at_that_time),
        MENU_TEST (test_later__a_refusal_names_only_a_time_that_can_be_chosen),
        MENU_TEST (test_menu__offers_exactly_the_times_that_are_taken),
        MENU_TEST (test_menu__has_the_hour_that_autumn_repeats),
        MENU_TEST (test_later__takes_and_returns_the_stock_of_its_day),
        MENU_TEST (test_later__expires_only_after_the_kitchen_should_have_started),
        MENU_TEST (test_pause__binds_customers_and_ends_by_itself),
        MENU_TEST (test_numbers__start_again_each_day_and_find_the_order),
        MENU_TEST (test_due__lists_unfinished_orders_by_their_promised_time),
        MENU_TEST (test_handover__must_fit_the_request_and_the_provider),
        MENU_TEST (test_delivery__is_finished_by_the_restaurant_unless_a_courier_has_it),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
