/* Orders that change, dishes with choices, kitchens with hours: nobody pays what he was not shown, nobody gets what is gone. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/plant.h"
#include "test/support/services_rig.h"

#define MONDAY_NOON (UINT64_C (1750075200000)) /* 16 June 2025, in UTC */
#define NAME(text)                                                                                                     \
    {                                                                                                                  \
        (const uint8_t *) text, sizeof text - 1                                                                        \
    } /* in a static initialiser */
#define HOUR_MS UINT64_C (3600000)

static struct world rig, *w = &rig;
static struct id provider;
static struct put_offer_request soup, bread, pizza;
static struct principal ann, eve, cook;

static struct offer_choice sizes[] = {
    {.name = NAME ("Small")}, {.name = NAME ("Large"), .has_price_minor = true, .price_minor = 300}};
static struct offer_choice extras[] = {{.name = NAME ("Cheese"), .has_price_minor = true, .price_minor = 100},
    {.name = NAME ("Olives"), .has_price_minor = true, .price_minor = 80},
    {.name = NAME ("Ham"), .has_gone = true, .gone = true}};
static struct offer_option options[] = {
    {.name = NAME ("Size"), .has_least = true, .least = 1, .choices = sizes, .choices_count = 2},
    {.name = NAME ("Extras"), .has_most = true, .most = 3, .choices = extras, .choices_count = 3}};

static int set_up (void **state)
{
    (void) state;
    rig_init (w, 1);
    world_add_twin (w);
    w->now_ms = MONDAY_NOON;
    ann = world_principal (2, ROLE_CUSTOMER);
    eve = world_principal (3, ROLE_CUSTOMER);
    cook = world_principal (4, ROLE_CUSTOMER);
    provider = rig_put_provider (w, &cook.id);
    soup = rig_dish (w, &provider, 450, 10);
    bread = rig_dish (w, &provider, 120, 100);
    pizza = rig_dish (w, &provider, 900, 100);
    pizza.has_options = true;
    pizza.options = options;
    pizza.options_count = 2;
    rig_put_offer (w, &soup);
    rig_put_offer (w, &bread);
    rig_put_offer (w, &pizza);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    rig_check (w);
    world_close (w);
    return 0;
}

/* ---- calls */

static struct order_line of (const struct put_offer_request *offer, uint64_t quantity)
{
    return (struct order_line){.offer = offer->offer, .quantity = quantity};
}

static struct id place (const struct put_offer_request *offer, uint64_t quantity)
{
    struct order_line line = of (offer, quantity);
    struct order_place_request request = {
        .order = rig_id (w, id_hash (&provider)), .provider = provider, .lines = &line, .lines_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &request), STATUS_OK);
    return request.order;
}

static struct order get (const struct id *id)
{
    struct principal admin = world_admin ();
    struct order_get_request request = {.order = *id};
    struct order_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_GET, &admin, &request), STATUS_OK);
    world_reply (w, &order_get_reply_type, &reply);
    return reply.order;
}

static enum status change_as (const struct principal *who, const struct id *id, uint64_t version,
    struct order_line *lines, size_t count, uint64_t total_minor)
{
    struct order_change_request request = {
        .order = *id, .version = version, .lines = lines, .lines_count = count, .total_minor = total_minor};
    return world_call (w, METHOD_NUMBER_ORDER_CHANGE, who, &request);
}

static struct order_quote_reply quote (const struct id *order, struct order_line *lines, size_t count)
{
    struct order_quote_request request = {.provider = provider, .lines = lines, .lines_count = count};
    struct order_quote_reply reply;
    request.has_order = order != NULL;
    if (order != NULL)
        request.order = *order;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, &ann, &request), STATUS_OK);
    world_reply (w, &order_quote_reply_type, &reply);
    return reply;
}

static enum status advance (const struct principal *who, const struct id *id, uint64_t event)
{
    struct order_advance_request request = {.order = *id, .event = event};
    return world_call (w, METHOD_NUMBER_ORDER_ADVANCE, who, &request);
}

static uint64_t sold (const struct put_offer_request *offer)
{
    return world_bucket (w, &offer->offer, 0).confirmed;
}

/* ---- tests */

static void test_services_order_change__more_of_the_same_is_one_line (void **state)
{
    (void) state;
    struct id id = place (&bread, 1);
    struct order_line lines[] = {of (&soup, 1), of (&bread, 2)};
    assert_int_equal (change_as (&ann, &id, 1, lines, 2, 450 + 2 * 120), STATUS_OK);
    struct order order = get (&id);
    assert_int_equal (order.lines_count, 2);
    assert_int_equal (order.lines[0].quantity, 2);
    assert_int_equal (sold (&bread), 2);
}

static void test_services_order_change__what_stays_costs_what_it_did (void **state)
{
    (void) state;
    struct id id = place (&soup, 2);
    soup.price_minor = 500;
    rig_put_offer (w, &soup);
    struct order_line lines[] = {of (&soup, 3), of (&bread, 1)};
    struct order_quote_reply quoted = quote (&id, lines, 2);
    assert_int_equal (quoted.total_minor, 2 * 450 + 500 + 120);
    assert_int_equal (quoted.difference_minor, 620);
    assert_int_equal (quoted.version, 1);
    assert_int_equal (quoted.lines_count, 3);
    assert_int_equal (change_as (&ann, &id, 1, lines, 2, quoted.total_minor), STATUS_OK);
    struct order order = get (&id);
    assert_int_equal (order.total_minor, 1520);
    assert_int_equal (order.version, 2);
    assert_int_equal (order.history[1].total_minor, 1520);
    assert_int_equal (order.lines[0].unit_price_minor, 450);
    assert_int_equal (sold (&soup), 3);
    assert_int_equal (change_as (&ann, &id, 2, lines, 2, 1520), STATUS_OK); /* the same lines */
    struct order_line less = of (&bread, 1);
    assert_int_equal (quote (&id, &less, 1).difference_minor, -1400);
    assert_int_equal (change_as (&ann, &id, 3, &less, 1, 120), STATUS_OK);
    assert_int_equal (sold (&soup), 0);
}

static void test_services_order_change__nobody_pays_an_unseen_price (void **state)
{
    (void) state;
    struct id id = place (&bread, 1);
    struct order_line lines[] = {of (&bread, 1), of (&soup, 1)};
    uint64_t seen = quote (&id, lines, 2).total_minor;
    soup.price_minor = 900;
    rig_put_offer (w, &soup);
    assert_refused (change_as (&ann, &id, 1, lines, 2, seen), STATUS_ABORTED, "PRICE_CHANGED");
    assert_int_equal (sold (&soup), 0);
    assert_int_equal (change_as (&ann, &id, 1, lines, 2, quote (&id, lines, 2).total_minor), STATUS_OK);
}

static void test_services_order_change__what_is_gone_is_not_added (void **state)
{
    (void) state;
    struct id id = place (&soup, 8);
    struct order_line more = of (&soup, 11), swap[] = {of (&soup, 2), of (&pizza, 1)};
    assert_refused (change_as (&ann, &id, 1, &more, 1, 11 * 450), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    struct set_offer_state_request pause = {.offer = soup.offer, .state = OFFER_STATE_PAUSED};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &cook, &pause), STATUS_OK);
    more.quantity = 9;
    assert_refused (change_as (&ann, &id, 1, &more, 1, 9 * 450), STATUS_FAILED_PRECONDITION, "CLOSED");
    more.quantity = 7; /* what one has may stay */
    assert_int_equal (change_as (&ann, &id, 1, &more, 1, 7 * 450), STATUS_OK);
    assert_refused (change_as (&ann, &id, 2, swap, 2, 1800), STATUS_INVALID_ARGUMENT, "BAD_OPTION");
    assert_int_equal (sold (&soup), 7);
}

static void test_services_order_change__by_whom_and_until_when (void **state)
{
    (void) state;
    struct id id = place (&soup, 2);
    struct order_line one = of (&soup, 1), three = of (&soup, 3);
    assert_refused (change_as (&eve, &id, 1, &one, 1, 450), STATUS_NOT_FOUND, "NO_ORDER");
    assert_refused (change_as (&ann, &id, 9, &one, 1, 450), STATUS_ABORTED, "STALE_VERSION");
    assert_refused (change_as (&cook, &id, 1, &three, 1, 1350), STATUS_PERMISSION_DENIED, "DEARER");
    assert_int_equal (change_as (&ann, &id, 1, &three, 1, 1350), STATUS_OK);
    assert_int_equal (advance (&cook, &id, ORDER_EVENT_KIND_ACCEPT), STATUS_OK);
    assert_refused (change_as (&ann, &id, 3, &one, 1, 450), STATUS_FAILED_PRECONDITION, "WRONG_STATE");
    assert_int_equal (change_as (&cook, &id, 3, &one, 1, 450), STATUS_OK);
    assert_int_equal (advance (&cook, &id, ORDER_EVENT_KIND_PREPARE), STATUS_OK);
    assert_refused (change_as (&cook, &id, 5, &one, 1, 450), STATUS_FAILED_PRECONDITION, "WRONG_STATE");
}

static void test_services_order_change__changes_have_an_end (void **state)
{
    (void) state;
    struct id id = place (&soup, 1);
    uint64_t version = 1;
    for (;; version++) {
        struct order_line line = of (&soup, 1 + version % 2);
        if (change_as (&ann, &id, version, &line, 1, 450 * line.quantity) != STATUS_OK)
            break;
    }
    assert_string_equal (w->reply.reason, "TOO_MANY_CHANGES");
    for (uint64_t event = ORDER_EVENT_KIND_ACCEPT; event != 0;) {
        assert_int_equal (advance (&cook, &id, event), STATUS_OK);
        event = event == ORDER_EVENT_KIND_ACCEPT    ? ORDER_EVENT_KIND_PREPARE
                : event == ORDER_EVENT_KIND_PREPARE ? ORDER_EVENT_KIND_READY
                : event == ORDER_EVENT_KIND_READY   ? ORDER_EVENT_KIND_COLLECT
                : event == ORDER_EVENT_KIND_COLLECT ? ORDER_EVENT_KIND_RETURN
                                                    : 0;
    }
}

static enum status order_pizza (struct bytes *chosen, size_t count, uint64_t price_minor)
{
    struct order_line line = {.offer = pizza.offer,
        .quantity = 2,
        .has_options = count > 0,
        .options = chosen,
        .options_count = count,
        .has_unit_price_minor = true,
        .unit_price_minor = price_minor};
    struct order_place_request request = {
        .order = rig_id (w, id_hash (&provider)), .provider = provider, .lines = &line, .lines_count = 1};
    return world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &request);
}

static void test_services_order_change__choices_cost_and_run_out (void **state)
{
    (void) state;
    struct bytes large[] = {
        BYTES_LITERAL ("Large"), BYTES_LITERAL ("Cheese"), BYTES_LITERAL ("Cheese"), NAME ("Olives")};
    struct bytes both[] = {BYTES_LITERAL ("Large"), NAME ("Small")};
    struct bytes ham[] = {BYTES_LITERAL ("Small"), NAME ("Ham")};
    struct bytes none[] = {BYTES_LITERAL ("Small"), NAME ("Pineapple")};
    assert_int_equal (order_pizza (large, 4, 900 + 300 + 200 + 80), STATUS_OK);
    assert_refused (order_pizza (large, 4, 900), STATUS_ABORTED, "PRICE_CHANGED");
    assert_refused (order_pizza (NULL, 0, 900), STATUS_INVALID_ARGUMENT, "BAD_OPTION");
    assert_refused (order_pizza (both, 2, 1200), STATUS_INVALID_ARGUMENT, "BAD_OPTION");
    assert_refused (order_pizza (none, 2, 900), STATUS_INVALID_ARGUMENT, "BAD_OPTION");
    assert_refused (order_pizza (ham, 2, 900), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_true (bytes_equal (w->refusal.field, BYTES_LITERAL ("lines[0].options")));
    struct put_offer_request twice = pizza;
    struct offer_option same[] = {options[0], options[0]};
    struct principal admin = world_admin ();
    twice.options = same;
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, &twice), STATUS_INVALID_ARGUMENT, "BAD_OPTION");
}

static void set_hours (struct opening_time *times, size_t count, uint64_t last_orders)
{
    static uint64_t version = 1;
    struct principal admin = world_admin ();
    struct put_provider_request request = {.provider = provider,
        .kind = PROVIDER_KIND_RESTAURANT,
        .name = BYTES_LITERAL ("The Rig"),
        .has_version = true,
        .version = version,
        .has_opening = true,
        .opening = {.has_times = true,
            .times = times,
            .times_count = count,
            .has_last_orders_minutes = true,
            .last_orders_minutes = last_orders,
            .has_ready_minutes = true,
            .ready_minutes = 40},
        .has_zone = true,
        .zone = {.name = BYTES_LITERAL ("Europe/Berlin"), .offset_s = 7200}};
    if (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request) == STATUS_ABORTED) {
        request.version = version = w->refusal.version;
        assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request), STATUS_OK);
    }
    version++;
}

static bool taken (const struct principal *who)
{
    struct order_line line = of (&bread, 1);
    struct order_place_request request = {
        .order = rig_id (w, id_hash (&provider)), .provider = provider, .lines = &line, .lines_count = 1};
    if (world_call (w, METHOD_NUMBER_ORDER_PLACE, who, &request) == STATUS_OK)
        return true;
    assert_string_equal (w->reply.reason, "SHUT");
    return false;
}

static void test_services_order_change__a_kitchen_has_hours_on_its_own_clocks (void **state)
{
    (void) state;
    /* Monday 18:00 to 01:00, where clocks are two hours ahead: 16:00 to 23:00 in UTC, last orders half an hour before. */
    struct opening_time evening = {.has_days = true, .days = WEEKDAY_MONDAY, .from_minute = 1080, .to_minute = 1500};
    set_hours (&evening, 1, 30);
    assert_false (taken (&ann));
    assert_int_equal (w->refusal.opens_ms, MONDAY_NOON + 4 * HOUR_MS);
    assert_true (taken (&cook)); /* for somebody on the telephone */
    struct order_line line = of (&bread, 1);
    assert_false (quote (NULL, &line, 1).orderable);
    w->now_ms = MONDAY_NOON + 4 * HOUR_MS;
    assert_true (taken (&ann));
    struct id id = place (&bread, 1);
    assert_int_equal (get (&id).promised_ms, w->now_ms + 40 * 60000);
    w->now_ms = MONDAY_NOON + 10 * HOUR_MS + 29 * 60000;
    assert_true (taken (&ann));
    w->now_ms += 60000;
    assert_false (taken (&ann));
    assert_int_equal (w->refusal.opens_ms, MONDAY_NOON + (7 * 24 + 4) * HOUR_MS);
    set_hours (NULL, 0, 0);
    assert_true (taken (&ann));
}

static void test_services_order_change__the_kitchen_promises_a_time (void **state)
{
    (void) state;
    struct id id = place (&soup, 1);
    struct order_advance_request accept = {
        .order = id, .event = ORDER_EVENT_KIND_ACCEPT, .has_promised_ms = true, .promised_ms = w->now_ms - 1};
    struct order_advance_request cancel = {
        .order = id, .event = ORDER_EVENT_KIND_CANCEL, .has_promised_ms = true, .promised_ms = w->now_ms + HOUR_MS};
    assert_refused (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &cook, &accept), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    assert_refused (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &ann, &cancel), STATUS_PERMISSION_DENIED, "WRONG_ROLE");
    accept.promised_ms = w->now_ms + HOUR_MS;
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &cook, &accept), STATUS_OK);
    assert_int_equal (get (&id).promised_ms, w->now_ms + HOUR_MS);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_order_change__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (more_of_the_same_is_one_line),
        TEST (what_stays_costs_what_it_did),
        TEST (nobody_pays_an_unseen_price),
        TEST (what_is_gone_is_not_added),
        TEST (by_whom_and_until_when),
        TEST (changes_have_an_end),
        TEST (choices_cost_and_run_out),
        TEST (a_kitchen_has_hours_on_its_own_clocks),
        TEST (the_kitchen_promises_a_time),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
