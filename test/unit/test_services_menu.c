/* Menus: sections, allergens, daily stock, dishes that are sold out for a day, and refusals that name the dish. */
#include "test/support/menu_rig.h"

static struct dish in (const char *section, uint64_t position)
{
    return (struct dish){
        .has_section = true, .section = bytes_text (section), .has_position = position > 0, .position = position};
}

static struct dish with (uint64_t allergens)
{
    return (struct dish){.has_allergens = true, .allergens = allergens};
}

static enum status set_stock (const struct principal *who, struct id dish, uint64_t stock, uint64_t count)
{
    struct menu_set_stock_request request = {
        .offer = dish, .stock = stock, .has_portions = stock != MENU_STOCK_UNLIMITED, .portions = count};
    return world_call (w, METHOD_NUMBER_MENU_SET_STOCK, who, &request);
}

static enum status reserve_one (struct id offer)
{
    struct reserve_item item = world_item (&offer, 0, 1, 1);
    struct reserve_create_request request = {
        .reservation = rig_id (w, id_hash (&provider)), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    return world_call (w, METHOD_NUMBER_RESERVE_CREATE, &bob, &request);
}

static struct id add_room (void)
{
    struct put_offer_request room = draft ("Room", daily (0));
    room.kind = OFFER_KIND_ROOM;
    return world_put_offer (w, &room);
}

/* All pages as one text, with each section before its first dish. */
static const char *read_menu (uint64_t page_size)
{
    static char text[400];
    uint8_t token[PAGE_TOKEN_LEN_MAX];
    struct menu_get_request request = {.has_page_size = true, .page_size = page_size};
    size_t used = 0;
    do {
        struct menu_get_reply menu = get_menu (request);
        assert_int_equal (menu.has_times, !request.has_page_token);
        for (size_t i = 0, section = 0; i < menu.dishes_count; i++) {
            const struct menu_dish *dish = &menu.dishes[i];
            if (section < menu.sections_count && bytes_equal (menu.sections[section], dish->section)) {
                used += (size_t) snprintf (
                    text + used, sizeof text - used, "%.*s: ", (int) dish->section.len, dish->section.data);
                section++;
            }
            used += (size_t) snprintf (text + used, sizeof text - used, "%.*s ", (int) dish->name.len, dish->name.data);
        }
        request.has_page_token = menu.has_page_token;
        if (menu.has_page_token)
            request.page_token =
                bytes_of (memcpy (token, menu.page_token.data, menu.page_token.len), menu.page_token.len);
    } while (request.has_page_token);
    return text;
}

static void test_menu__is_sorted_by_section_and_position_on_any_page_size (void **state)
{
    (void) state;
    add_dish ("bread", (struct dish){0});
    add_dish ("tea", in ("Drinks", 90));
    add_dish ("stew", in ("Mains", 0));
    struct id pie = add_dish ("pie", in ("Mains", 30));
    add_dish ("fish", in ("Mains", 20));
    add_dish ("soup", in ("Starters", 10));
    add_room ();
    struct put_offer_request gone = draft ("gone", in ("Old", 1));
    gone.has_state = true;
    gone.state = OFFER_STATE_CLOSED;
    world_put_offer (w, &gone);
    for (uint64_t size = 1; size <= 7; size++)
        assert_string_equal (read_menu (size), "Starters: soup Mains: fish pie stew Drinks: tea bread ");

    struct bytes sections[] = {BYTES_LITERAL ("Drinks"), BYTES_LITERAL ("Empty"), BYTES_LITERAL ("Mains")};
    patch_provider ((struct patch_provider_request){
        .has_menu = true, .menu = {.has_sections = true, .sections = sections, .sections_count = 3}});
    struct bytes whole = BYTES_LITERAL ("dish");
    struct patch_offer_request patch = {.offer = pie, .has_clear = true, .clear = &whole, .clear_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), STATUS_OK);
    assert_string_equal (read_menu (2), "Drinks: tea Mains: fish stew Starters: soup bread pie ");
}

static void test_menu__leaves_out_an_archived_dish (void **state)
{
    (void) state;
    add_dish ("soup", in ("Starters", 1));
    struct archive_offer_request old = {.offer = add_dish ("stew", in ("Winter", 2))};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_ARCHIVE_OFFER, &owner, &old), STATUS_OK);
    assert_string_equal (read_menu (5), "Starters: soup ");
}

static void test_menu__that_is_too_large_is_refused_not_cut (void **state)
{
    (void) state;
    w->unchecked = true;
    for (size_t i = 0; i < 2000; i++)
        add_dish ("dish", in ("All", 2000 - i));
    struct menu_get_reply menu = get_menu ((struct menu_get_request){.has_page_size = true, .page_size = 1000});
    assert_true (menu.dishes_count > 100 && menu.has_page_token);
    add_dish ("one more", (struct dish){0});
    struct menu_get_request request = {.provider = provider};
    assert_refused (
        world_read (w, METHOD_NUMBER_MENU_GET, &ann, &request), STATUS_RESOURCE_EXHAUSTED, "MENU_TOO_LARGE");
}

static struct offer_choice toppings[3];

static struct id add_pizza (struct dish dish)
{
    toppings[0] =
        (struct offer_choice){.name = BYTES_LITERAL ("Cheese"), .has_allergens = true, .allergens = ALLERGEN_MILK};
    toppings[1] = (struct offer_choice){.name = BYTES_LITERAL ("Olives"), .has_allergens = true};
    toppings[2] = (struct offer_choice){.name = BYTES_LITERAL ("Pesto")};
    struct offer_option option = {
        .name = BYTES_LITERAL ("Topping"), .has_least = true, .least = 1, .choices = toppings, .choices_count = 3};
    struct put_offer_request pizza = draft ("Pizza", dish);
    pizza.has_options = true;
    pizza.options = &option;
    pizza.options_count = 1;
    return world_put_offer (w, &pizza);
}

/* The line claims allergens and a day of its own, which must not be believed. */
static enum status place_pizza (struct id pizza, size_t topping)
{
    struct order_line line = {.offer = pizza,
        .quantity = 1,
        .has_options = true,
        .options = &toppings[topping].name,
        .options_count = 1,
        .has_allergens = true,
        .has_stock_day = true,
        .stock_day = 7};
    return place_with (&ann, line, (struct order_place_request){0});
}

static struct order_line sold_pizza (struct id pizza, size_t topping)
{
    assert_int_equal (place_pizza (pizza, topping), STATUS_OK);
    return get_order (placed.order).lines[0];
}

static void test_allergens__none_differs_from_not_stated (void **state)
{
    (void) state;
    struct id none = add_pizza (with (0)), wheat = add_pizza (with (ALLERGEN_GLUTEN)),
              silent = add_pizza ((struct dish){0});
    assert_true (shown_on (none, 0).has_allergens);
    assert_false (shown_on (silent, 0).has_allergens);
    struct order_line line = sold_pizza (none, 1);
    assert_true (line.has_allergens && line.allergens == 0 && !line.allergens_incomplete && !line.has_stock_day);
    assert_false (sold_pizza (none, 2).has_allergens);
    assert_false (sold_pizza (silent, 1).has_allergens);
    line = sold_pizza (silent, 0);
    assert_true (line.allergens == ALLERGEN_MILK && line.allergens_incomplete);
    line = sold_pizza (wheat, 2);
    assert_true (line.allergens == ALLERGEN_GLUTEN && line.allergens_incomplete);
    line = sold_pizza (wheat, 0);
    assert_true (line.allergens == (ALLERGEN_GLUTEN | ALLERGEN_MILK) && !line.allergens_incomplete);
}

static void test_allergens__are_added_to_open_orders_and_never_taken_away (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", with (ALLERGEN_CELERY)), order = order_for (soup, 1, 0);
    struct patch_offer_request patch = {.offer = soup, .has_dish = true, .dish = with (ALLERGEN_FISH)};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), STATUS_OK);
    assert_int_equal (change_to (order, (struct order_line[]){portions (soup, 2)}, 1), STATUS_OK);
    struct order changed = get_order (order);
    assert_int_equal (changed.lines[0].allergens, ALLERGEN_CELERY | ALLERGEN_FISH);
    assert_int_equal (changed.lines[1].allergens, ALLERGEN_FISH);
    struct order_list_due_reply due;
    struct order_list_due_request kitchen = {.provider = provider};
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_LIST_DUE, &cook, &kitchen), STATUS_OK);
    world_reply (w, &order_list_due_reply_type, &due);
    assert_int_equal (due.orders[0].lines[0].allergens, ALLERGEN_CELERY | ALLERGEN_FISH);

    assert_int_equal (advance (&ann, order, ORDER_EVENT_KIND_CANCEL), STATUS_OK);
    patch.dish = with (ALLERGEN_NUTS);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), STATUS_OK);
    assert_int_equal (get_order (order).lines[0].allergens, ALLERGEN_CELERY | ALLERGEN_FISH);
}

static void test_allergens__that_a_choice_states_later_complete_an_open_order (void **state)
{
    (void) state;
    struct id pizza = add_pizza (with (0));
    assert_false (sold_pizza (pizza, 2).has_allergens);
    toppings[2].has_allergens = true;
    toppings[2].allergens = ALLERGEN_NUTS;
    struct offer_option option = {.name = BYTES_LITERAL ("Topping"), .choices = toppings, .choices_count = 3};
    struct patch_offer_request patch = {.offer = pizza, .has_options = true, .options = &option, .options_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), STATUS_OK);
    struct order_line line = get_order (placed.order).lines[0];
    assert_true (line.has_allergens && line.allergens == ALLERGEN_NUTS && !line.allergens_incomplete);
}

static void test_daily_stock__starts_again_when_the_kitchen_has_closed (void **state)
{
    (void) state;
    open_in_the_evening ();
    struct id soup = add_dish ("Soup", daily (5));
    w->now_ms = at (0, 23, 0);
    struct id early = order_for (soup, 3, 0);
    w->now_ms = at (1, 1, 0);
    assert_refused (place (&bob, soup, 3, 0), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_string_equal (w->reply.message, "Soup: only 2 left; order fewer, or something else");
    order_for (soup, 2, 0);
    assert_int_equal (placed.day, MONDAY);
    w->now_ms = at (1, 1, 59); /* after last orders */
    assert_refused (place (&cook, soup, 1, 0), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    w->now_ms = at (1, 2, 0);
    assert_int_equal (place (&cook, soup, 4, 0), STATUS_OK);
    assert_int_equal (advance (&ann, early, ORDER_EVENT_KIND_CANCEL), STATUS_OK);
    assert_int_equal (shown_on (soup, 0).available, 3);
    assert_int_equal (shown_on (soup, 1).available, 1);
    assert_int_equal (world_bucket (w, &soup, 0).free, 1);
}

static void test_business_day__follows_exceptions_and_the_providers_setting (void **state)
{
    (void) state;
    struct opening_period party = {.from_minute = 1200, .to_minute = 1620};
    struct set_hours_request hours = {
        .provider = provider, .first_day = MONDAY, .has_times = true, .times = &party, .times_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_HOURS, &owner, &hours), STATUS_OK);
    w->now_ms = at (1, 2, 59);
    assert_int_equal (get_menu ((struct menu_get_request){0}).day, MONDAY);
    w->now_ms = at (2, 0, 0);
    assert_int_equal (get_menu ((struct menu_get_request){0}).day, MONDAY + 2);
    patch_provider ((struct patch_provider_request){
        .has_menu = true, .menu = {.has_day_start_minute = true, .day_start_minute = 240}});
    assert_int_equal (get_menu ((struct menu_get_request){0}).day, MONDAY + 1);
}

static void test_daily_stock__of_a_quota_is_shared (void **state)
{
    (void) state;
    struct put_offer_request dough = draft ("Dough", daily (4)), pizza = draft ("Pizza", (struct dish){0}),
                             calzone = draft ("Calzone", daily (9));
    dough.kind = OFFER_KIND_QUOTA;
    pizza.has_quota = calzone.has_quota = true;
    pizza.quota = calzone.quota = world_put_offer (w, &dough);
    world_put_offer (w, &pizza);
    world_put_offer (w, &calzone);
    struct id order = order_for (pizza.offer, 3, 0);
    assert_int_equal (shown_on (calzone.offer, 0).available, 1);
    assert_refused (place (&bob, calzone.offer, 2, 0), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_text (w->refusal.offer_name, "Calzone");
    assert_refused (change_to (order, (struct order_line[]){portions (calzone.offer, 1), portions (pizza.offer, 4)}, 2),
        STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_non_null (
        strstr (w->reply.message, "Calzone shares its stock with other dishes in this order: only 1 left"));
    assert_int_equal (change_to (order, (struct order_line[]){portions (calzone.offer, 4)}, 1), STATUS_OK);
    assert_true (shown_on (pizza.offer, 0).sold_out);
    assert_int_equal (shown_on (pizza.offer, 1).available, 4);
    assert_refused (reserve_one (pizza.offer), STATUS_FAILED_PRECONDITION, "ORDER_ONLY");
}

static void test_quota__is_not_sold_by_itself (void **state)
{
    (void) state;
    struct put_offer_request dough = draft ("Dough", (struct dish){0});
    dough.kind = OFFER_KIND_QUOTA;
    world_put_offer (w, &dough);
    assert_refused (place (&ann, dough.offer, 3, 0), STATUS_FAILED_PRECONDITION, "NOT_FOR_SALE");
    assert_refused (reserve_one (dough.offer), STATUS_FAILED_PRECONDITION, "NOT_FOR_SALE");
    struct id order = order_for (add_dish ("Soup", (struct dish){0}), 1, 0);
    assert_refused (change_to (order, (struct order_line[]){portions (dough.offer, 1)}, 1), STATUS_FAILED_PRECONDITION,
        "NOT_FOR_SALE");
    assert_int_equal (place (&cook, dough.offer, 3, 0), STATUS_OK);
}

/* It costs 20.00 on Tuesday, and 5.00 on other days. */
static struct put_offer_request draft_roast (void)
{
    static struct offer_price tuesday = {.price_minor = 2000, .has_days = true, .days = WEEKDAY_TUESDAY};
    struct put_offer_request roast = draft ("Roast", (struct dish){0});
    roast.has_bucket_kind = roast.has_prices = true;
    roast.bucket_kind = BUCKET_KIND_NIGHT;
    roast.first_bucket = MONDAY - 5;
    roast.last_bucket = MONDAY + 50;
    roast.prices = &tuesday;
    roast.prices_count = 1;
    return roast;
}

static void test_dated_dish__has_the_price_and_stock_of_the_orders_day (void **state)
{
    (void) state;
    struct put_offer_request roast = draft_roast ();
    struct order_line line = portions (world_put_offer (w, &roast), 1);
    const struct order_place_request tuesday = {.has_wanted_ms = true, .wanted_ms = at (1, 13, 0)};
    assert_int_equal (get_order (order_for (roast.offer, 1, 0)).lines[0].bucket, MONDAY);
    struct id order = order_for (roast.offer, 1, tuesday.wanted_ms);
    assert_int_equal (placed.total_minor, 2000);
    line.has_bucket = true;
    line.bucket = MONDAY + 2;
    assert_refused (place_with (&ann, line, tuesday), STATUS_INVALID_ARGUMENT, "WRONG_DAY");
    assert_refused (change_to (order, &line, 1), STATUS_INVALID_ARGUMENT, "WRONG_DAY");
    assert_int_equal (place_with (&cook, line, tuesday), STATUS_OK);
    assert_int_equal (place_with (&ann, line, (struct order_place_request){0}), STATUS_OK);
    line.bucket = MONDAY + 1;
    assert_int_equal (place_with (&ann, line, tuesday), STATUS_OK);
}

static void test_dated_dish__is_not_reserved_for_the_day_on_which_it_is_sold_out (void **state)
{
    (void) state;
    struct put_offer_request roast = draft_roast ();
    assert_int_equal (set_sold_out (&cook, world_put_offer (w, &roast), NULL, false), STATUS_OK);
    struct reserve_item item = world_item (&roast.offer, MONDAY, 2, 1);
    struct reserve_create_request request = {
        .reservation = rig_id (w, id_hash (&provider)), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    assert_refused (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &bob, &request), STATUS_FAILED_PRECONDITION, "CLOSED");
    assert_int_equal (world_bucket (w, &roast.offer, MONDAY).free, 0);
    item.first++;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &bob, &request), STATUS_OK);
}

/* For a request that is larger than world_call takes. */
static void put_large_offer (const struct put_offer_request *request)
{
    static uint8_t body[PUT_OFFER_REQUEST_ENCODED_MAX], payload[sizeof body + 1024];
    const struct method *method = method_by_number (METHOD_NUMBER_CATALOG_PUT_OFFER);
    struct id request_id = world_id (w);
    size_t body_len = 0, len = 0;
    assert_int_equal (codec_encode (method->request, request, body, sizeof body, &body_len), STATUS_OK);
    assert_int_equal (services_encode_command (method, &owner, &request_id, w->now_ms, bytes_of (body, body_len),
                          bytes_of (NULL, 0), payload, sizeof payload, &len),
        STATUS_OK);
    assert_int_equal (world_apply_payload (w, bytes_of (payload, len)), STATUS_OK);
    assert_int_equal (w->reply.status, STATUS_OK);
}

static void test_quote__of_the_largest_dish_on_every_line_fits_its_memory (void **state)
{
    (void) state;
    static char names[12][24][120];
    static struct offer_choice choices[12][24];
    struct offer_option options[12];
    struct order_line lines[ORDER_LINES_COUNT_MAX];
    for (size_t i = 0; i < 12; i++) {
        for (size_t k = 0; k < 24; k++) {
            snprintf (names[i][k], sizeof names[i][k], "%0119zu", i * 24 + k);
            choices[i][k] = (struct offer_choice){.name = bytes_text (names[i][k])};
        }
        options[i] = (struct offer_option){.name = choices[i][0].name, .choices = choices[i], .choices_count = 24};
    }
    struct put_offer_request roast = draft_roast ();
    roast.has_options = true;
    roast.options = options;
    roast.options_count = 12;
    put_large_offer (&roast);
    for (size_t i = 0; i < ORDER_LINES_COUNT_MAX; i++)
        lines[i] = portions (roast.offer, 1);
    struct order_quote_request quote = {.provider = provider, .lines = lines, .lines_count = ORDER_LINES_COUNT_MAX};
    struct order_quote_reply quoted;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, &ann, &quote), STATUS_OK);
    world_reply (w, &order_quote_reply_type, &quoted);
    assert_true (quoted.orderable);
}

static void test_quote__of_a_change_shows_the_stock_of_lines_that_stay (void **state)
{
    (void) state;
    struct id dishes[] = {add_dish ("Soup", daily (10)), add_dish ("Tea", (struct dish){0})};
    for (size_t i = 0; i < 2; i++) {
        struct order_line line = portions (dishes[i], 1);
        struct order_quote_request quote = {.provider = provider,
            .lines = &line,
            .lines_count = 1,
            .has_order = true,
            .order = order_for (dishes[i], 2, 0)};
        struct order_quote_reply quoted;
        assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, &ann, &quote), STATUS_OK);
        world_reply (w, &order_quote_reply_type, &quoted);
        assert_true (i == 0 ? quoted.lines[0].available == 9 && !quoted.lines[0].unlimited : quoted.lines[0].unlimited);
    }
}

static void test_stock__that_is_left_is_not_below_the_overbooking (void **state)
{
    (void) state;
    struct put_offer_request soup = draft ("Soup", (struct dish){0});
    soup.capacity = 10;
    soup.has_policy = soup.policy.has_overbooking = true;
    soup.policy.overbooking = 5;
    world_put_offer (w, &soup);
    assert_refused (set_stock (&cook, soup.offer, MENU_STOCK_LEFT, 2), STATUS_INVALID_ARGUMENT, "BAD_DISH");
    order_for (soup.offer, 3, 0);
    assert_int_equal (set_stock (&cook, soup.offer, MENU_STOCK_LEFT, 2), STATUS_OK);
    assert_int_equal (shown_on (soup.offer, 0).available, 2);
}

static void test_stock__can_change_its_kind_while_orders_are_open (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", (struct dish){0}), first = order_for (soup, 100, 0);
    assert_false (shown_on (soup, 0).has_available);
    assert_refused (set_stock (&courier, soup, MENU_STOCK_DAILY, 5), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (set_stock (&cook, soup, MENU_STOCK_DAILY, 5), STATUS_OK);
    struct id second = order_for (soup, 5, 0);
    assert_int_equal (advance (&ann, first, ORDER_EVENT_KIND_CANCEL), STATUS_OK);
    assert_true (shown_on (soup, 0).sold_out); /* the first order took none of the daily stock */
    assert_int_equal (set_stock (&cook, soup, MENU_STOCK_DAILY, 2), STATUS_OK);
    assert_int_equal (change_to (second, (struct order_line[]){portions (soup, 4)}, 1), STATUS_OK);
    assert_true (shown_on (soup, 0).sold_out);

    struct adjust_capacity_request adjust = {.offer = soup, .capacity = 50, .has_first = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &cook, &adjust), STATUS_OK);
    assert_int_equal (set_stock (&cook, soup, MENU_STOCK_LEFT, 7), STATUS_OK);
    assert_int_equal (shown_on (soup, 3).available, 7);
    assert_int_equal (advance (&ann, second, ORDER_EVENT_KIND_CANCEL), STATUS_OK);
    assert_int_equal (shown_on (soup, 3).available, 11);
    assert_int_equal (set_stock (&cook, soup, MENU_STOCK_UNLIMITED, 0), STATUS_OK);
    assert_false (shown_on (soup, 0).has_available);
}

static void test_sold_out__ends_with_the_business_day (void **state)
{
    (void) state;
    struct id soup = add_dish ("Soup", (struct dish){0}), order = order_for (soup, 2, 0);
    assert_refused (set_sold_out (&ann, soup, NULL, false), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (set_sold_out (&cook, soup, NULL, false), STATUS_OK);
    struct patch_offer_request patch = {.offer = soup, .has_dish = true, .dish = in ("Starters", 1)};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), STATUS_OK);
    assert_true (shown_on (soup, 0).sold_out && !shown_on (soup, 0).orderable);
    assert_refused (place (&bob, soup, 1, 0), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_string_equal (w->reply.message, "Soup is sold out; order something else");
    assert_refused (
        change_to (order, (struct order_line[]){portions (soup, 3)}, 1), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_int_equal (change_to (order, (struct order_line[]){portions (soup, 1)}, 1), STATUS_OK);
    assert_refused (reserve_one (soup), STATUS_FAILED_PRECONDITION, "CLOSED");
    order_for (soup, 1, at (1, 12, 0));
    w->now_ms = at (1, 0, 0);
    order_for (soup, 1, 0);
    assert_int_equal (set_sold_out (&cook, soup, NULL, false), STATUS_OK);
    assert_int_equal (set_sold_out (&cook, soup, NULL, true), STATUS_OK);
    order_for (soup, 1, 0);
}

static void test_sold_out__choices_take_the_dish_with_them_when_none_is_left (void **state)
{
    (void) state;
    struct id pizza = add_pizza (with (0));
    assert_refused (set_sold_out (&cook, pizza, "Ham", false), STATUS_INVALID_ARGUMENT, "BAD_OPTION");
    assert_int_equal (set_sold_out (&cook, pizza, "Cheese", false), STATUS_OK);
    assert_refused (place_pizza (pizza, 0), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_string_equal (w->reply.message, "Pizza: Cheese is sold out; choose something else");
    struct menu_dish dish = shown_on (pizza, 0);
    assert_true (dish.orderable && dish.options[0].choices[0].gone && !dish.options[0].choices[1].gone);
    assert_int_equal (set_sold_out (&cook, pizza, "Olives", false), STATUS_OK);
    assert_int_equal (set_sold_out (&cook, pizza, "Pesto", false), STATUS_OK);
    assert_true (shown_on (pizza, 0).sold_out);
    assert_true (shown_on (pizza, 1).orderable);
}

static void assert_names (enum status status, const char *reason, const char *dish)
{
    assert_int_not_equal (status, STATUS_OK);
    assert_string_equal (w->reply.reason, reason);
    assert_text (w->refusal.offer_name, dish);
    assert_int_equal (strncmp (w->reply.message, dish, strlen (dish)), 0);
}

static void test_refusals__name_the_dish (void **state)
{
    (void) state;
    struct put_offer_request cake = draft ("Cake", (struct dish){0});
    cake.capacity = 3;
    cake.has_policy = cake.policy.has_customer_limit = true;
    cake.policy.customer_limit = 2;
    world_put_offer (w, &cake);
    order_for (cake.offer, 2, 0);
    const struct order_place_request plain = {0};
    struct order_line line = portions (cake.offer, 1), pizza = portions (add_pizza (with (0)), 1);
    assert_names (place (&ann, cake.offer, 1, 0), "USER_LIMIT", "Cake");
    assert_names (place (&bob, cake.offer, 2, 0), "SOLD_OUT", "Cake");
    assert_names (place_with (&bob, pizza, plain), "BAD_OPTION", "Pizza");
    struct order_quote_request quote = {.provider = provider, .lines = &pizza, .lines_count = 1};
    assert_names (world_read (w, METHOD_NUMBER_ORDER_QUOTE, &bob, &quote), "BAD_OPTION", "Pizza");
    line.has_unit_price_minor = true;
    assert_names (place_with (&bob, line, plain), "PRICE_CHANGED", "Cake");
    line.has_bucket = true;
    line.bucket = 9;
    assert_names (place_with (&bob, line, plain), "OUT_OF_RANGE", "Cake");
    struct set_offer_state_request pause = {.offer = cake.offer, .state = OFFER_STATE_PAUSED};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &cook, &pause), STATUS_OK);
    assert_names (place (&bob, cake.offer, 1, 0), "CLOSED", "Cake");
    assert_true (!shown_on (cake.offer, 0).orderable && !shown_on (cake.offer, 0).sold_out);
}

static void test_dish__limits_do_not_apply_to_a_room (void **state)
{
    (void) state;
    struct id room = add_room ();
    assert_refused (set_sold_out (&cook, room, NULL, false), STATUS_INVALID_ARGUMENT, "BAD_DISH");
    assert_refused (set_stock (&cook, room, MENU_STOCK_DAILY, 1), STATUS_INVALID_ARGUMENT, "BAD_DISH");
    assert_int_equal (reserve_one (room), STATUS_OK);
}

static void test_allergens__of_choices_survive_a_client_that_does_not_know_them (void **state)
{
    (void) state;
    struct id pizza = add_pizza (with (0));
    assert_int_equal (set_sold_out (&cook, pizza, "Cheese", false), STATUS_OK);
    struct offer_choice cheese = {.name = BYTES_LITERAL ("Cheese"), .has_price_minor = true, .price_minor = 90};
    struct offer_option option = {.name = BYTES_LITERAL ("Extras"), .choices = &cheese, .choices_count = 1};
    struct patch_offer_request patch = {.offer = pizza, .has_options = true, .options = &option, .options_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), STATUS_OK);
    struct offer_choice kept = shown_on (pizza, 0).options[0].choices[0];
    assert_true (kept.price_minor == 90 && kept.allergens == ALLERGEN_MILK && kept.gone);
    struct bytes path = BYTES_LITERAL ("options");
    patch.has_clear = true;
    patch.clear = &path;
    patch.clear_count = 1;
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), STATUS_OK);
    assert_false (shown_on (pizza, 0).options[0].choices[0].has_allergens);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        MENU_TEST (test_menu__is_sorted_by_section_and_position_on_any_page_size),
        MENU_TEST (test_menu__leaves_out_an_archived_dish),
        MENU_TEST (test_menu__that_is_too_large_is_refused_not_cut),
        MENU_TEST (test_allergens__none_differs_from_not_stated),
        MENU_TEST (test_allergens__are_added_to_open_orders_and_never_taken_away),
        MENU_TEST (test_allergens__that_a_choice_states_later_complete_an_open_order),
        MENU_TEST (test_quota__is_not_sold_by_itself),
        MENU_TEST (test_dated_dish__has_the_price_and_stock_of_the_orders_day),
        MENU_TEST (test_dated_dish__is_not_reserved_for_the_day_on_which_it_is_sold_out),
        MENU_TEST (test_quote__of_the_largest_dish_on_every_line_fits_its_memory),
        MENU_TEST (test_quote__of_a_change_shows_the_stock_of_lines_that_stay),
        MENU_TEST (test_stock__that_is_left_is_not_below_the_overbooking),
        MENU_TEST (test_daily_stock__starts_again_when_the_kitchen_has_closed),
        MENU_TEST (test_business_day__follows_exceptions_and_the_providers_setting),
        MENU_TEST (test_daily_stock__of_a_quota_is_shared),
        MENU_TEST (test_stock__can_change_its_kind_while_orders_are_open),
        MENU_TEST (test_sold_out__ends_with_the_business_day),
        MENU_TEST (test_sold_out__choices_take_the_dish_with_them_when_none_is_left),
        MENU_TEST (test_refusals__name_the_dish),
        MENU_TEST (test_dish__limits_do_not_apply_to_a_room),
        MENU_TEST (test_allergens__of_choices_survive_a_client_that_does_not_know_them),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
