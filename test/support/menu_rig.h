/* A restaurant in London with a kitchen, a courier and customers: what the tests of menus and of orders for later share. */
#ifndef MAITRED_TEST_SUPPORT_MENU_RIG_H
#define MAITRED_TEST_SUPPORT_MENU_RIG_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/services_rig.h"

#define MINUTE_MS UINT64_C (60000)
#define MONDAY 20255 /* 16 June 2025 */
#define MENU_TEST(name) cmocka_unit_test_setup_teardown (name, menu_set_up, menu_tear_down)

static struct world rig, *w = &rig;
static struct id provider;
static struct principal owner, cook, courier, ann, bob;

/* A time on the restaurant's clocks, which are an hour ahead of UTC, so many days after MONDAY. */
static inline uint64_t at (uint64_t days, uint64_t hour, uint64_t minute)
{
    return (((MONDAY + days) * 24 + hour - 1) * 60 + minute) * MINUTE_MS;
}

static inline void patch_provider (struct patch_provider_request patch)
{
    patch.provider = provider;
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &owner, &patch), STATUS_OK);
}

/* Every day from 18:00 to 02:00, with last orders at 01:30 and 30 minutes to cook. */
static inline void open_in_the_evening (void)
{
    struct opening_time time = {.from_minute = 1080, .to_minute = 1560};
    patch_provider ((struct patch_provider_request){.has_opening = true,
        .opening = {.has_times = true,
            .times = &time,
            .times_count = 1,
            .has_last_orders_minutes = true,
            .last_orders_minutes = 30,
            .has_ready_minutes = true,
            .ready_minutes = 30}});
}

static inline int menu_set_up (void **state)
{
    (void) state;
    rig_init (w, 1);
    world_add_twin (w);
    w->now_ms = at (0, 12, 0);
    owner = world_principal (2, ROLE_CUSTOMER);
    cook = world_principal (3, ROLE_CUSTOMER);
    courier = world_principal (4, ROLE_CUSTOMER);
    ann = world_principal (5, ROLE_CUSTOMER);
    bob = world_principal (6, ROLE_CUSTOMER);
    provider = rig_put_provider (w, &owner.id);
    world_member (w, &provider, &cook, MEMBER_ROLE_KITCHEN);
    world_member (w, &provider, &courier, MEMBER_ROLE_COURIER);
    patch_provider ((struct patch_provider_request){
        .has_zone = true, .zone = {.name = BYTES_LITERAL ("Europe/London"), .offset_s = 3600}});
    return 0;
}

static inline int menu_tear_down (void **state)
{
    (void) state;
    rig_check (w);
    world_close (w);
    return 0;
}

/* An unlimited dish for 5.00; the caller may change it before putting it. */
static inline struct put_offer_request draft (const char *name, struct dish dish)
{
    struct put_offer_request request = rig_dish (w, &provider, 500, UNIT_COUNT_MAX);
    request.name = bytes_text (name);
    request.has_dish = true;
    request.dish = dish;
    return request;
}

static inline struct id add_dish (const char *name, struct dish dish)
{
    struct put_offer_request request = draft (name, dish);
    return world_put_offer (w, &request);
}

static inline struct dish daily (uint64_t portions)
{
    return (struct dish){.has_daily_stock = true, .daily_stock = portions};
}

static struct order_reply placed; /* the reply to the last order that was taken */

/* Completes the request with an id and the provider. */
static inline enum status place_with (
    const struct principal *who, struct order_line line, struct order_place_request request)
{
    request.order = rig_id (w, id_hash (&provider));
    request.provider = provider;
    request.lines = &line;
    request.lines_count = 1;
    enum status status = world_call (w, METHOD_NUMBER_ORDER_PLACE, who, &request);
    if (status == STATUS_OK)
        world_reply (w, &order_reply_type, &placed);
    return status;
}

static inline struct order_line portions (struct id dish, uint64_t quantity)
{
    return (struct order_line){.offer = dish, .quantity = quantity};
}

/* wanted_ms 0: for now. */
static inline enum status place (const struct principal *who, struct id dish, uint64_t quantity, uint64_t wanted_ms)
{
    return place_with (who, portions (dish, quantity),
        (struct order_place_request){.has_wanted_ms = wanted_ms != 0, .wanted_ms = wanted_ms});
}

/* Ann's order, which must be taken. */
static inline struct id order_for (struct id dish, uint64_t quantity, uint64_t wanted_ms)
{
    assert_int_equal (place (&ann, dish, quantity, wanted_ms), STATUS_OK);
    return placed.order;
}

static inline enum status advance (const struct principal *who, struct id order, uint64_t event)
{
    struct order_advance_request request = {.order = order, .event = event};
    return world_call (w, METHOD_NUMBER_ORDER_ADVANCE, who, &request);
}

static inline struct order get_order (struct id id)
{
    struct order_get_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_ORDER_GET, &cook, &(struct order_get_request){.order = id}), STATUS_OK);
    world_reply (w, &order_get_reply_type, &reply);
    return reply.order;
}

/* Ann replaces the lines of her order with these dishes of 5.00. */
static inline enum status change_to (struct id id, struct order_line *lines, size_t count)
{
    struct order_change_request request = {
        .order = id, .version = get_order (id).version, .lines = lines, .lines_count = count};
    for (size_t i = 0; i < count; i++)
        request.total_minor += 500 * lines[i].quantity;
    return world_call (w, METHOD_NUMBER_ORDER_CHANGE, &ann, &request);
}

/* Valid until the next reply is decoded. */
static inline struct menu_get_reply get_menu (struct menu_get_request request)
{
    struct principal anybody = rig_anonymous ();
    struct menu_get_reply reply;
    request.provider = provider;
    assert_int_equal (world_read (w, METHOD_NUMBER_MENU_GET, &anybody, &request), STATUS_OK);
    world_reply (w, &menu_get_reply_type, &reply);
    return reply;
}

/* What the menu shows of the dish, so many days after MONDAY. */
static inline struct menu_dish shown_on (struct id dish, uint64_t days)
{
    struct menu_get_reply menu = get_menu ((struct menu_get_request){.has_day = true, .day = MONDAY + days});
    for (size_t i = 0; i < menu.dishes_count; i++)
        if (id_equal (&menu.dishes[i].offer, &dish))
            return menu.dishes[i];
    fail_msg ("the dish is not on the menu");
    return (struct menu_dish){0};
}

static inline enum status set_sold_out (const struct principal *who, struct id dish, const char *choice, bool undo)
{
    struct menu_set_sold_out_request request = {.offer = dish,
        .has_choice = choice != NULL,
        .choice = bytes_text (choice != NULL ? choice : ""),
        .has_undo = undo,
        .undo = undo};
    return world_call (w, METHOD_NUMBER_MENU_SET_SOLD_OUT, who, &request);
}

#define assert_text(bytes, text) assert_true (bytes_equal (bytes, bytes_text (text)))

#endif
