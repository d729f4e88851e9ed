/* Postcodes: how people write them, how far they are, and what an order costs there. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/messaging/work/work.h"
#include "node/services/ordering/address/address.h"
#include "test/support/plant.h"
#include "test/support/services_rig.h"

#define HOUR_MS UINT64_C (3600000)

static struct world rig, *w = &rig;
static struct id provider;
static struct put_offer_request soup;
static struct principal ann, boss;
static const struct location palace = {51501009, -141588}, square = {51507400, -127800}, leeds = {53800000, -1550000};

static int set_up (void **state)
{
    (void) state;
    rig_init (w, 1);
    world_add_twin (w);
    ann = world_principal (2, ROLE_CUSTOMER);
    boss = world_principal (3, ROLE_OPERATOR);
    provider = rig_put_provider (w, &boss.id);
    soup = rig_dish (w, &provider, 450, 100);
    rig_put_offer (w, &soup);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

/* ---- calls */

static struct address_reply validate (const char *postcode)
{
    struct address_validate_request request = {.provider = provider, .postcode = bytes_text (postcode)};
    struct address_reply reply;
    assert_int_equal (world_call (w, METHOD_NUMBER_ADDRESS_VALIDATE, &ann, &request), STATUS_OK);
    world_reply (w, &address_reply_type, &reply);
    return reply;
}

static void report (const char *postcode, uint64_t verdict, const struct location *place)
{
    struct address_report_request request = {.provider = provider,
        .postcode = bytes_text (postcode),
        .verdict = verdict,
        .has_place = place != NULL,
        .source = BYTES_LITERAL ("a service")};
    if (place != NULL)
        request.place = *place;
    assert_int_equal (world_call (w, METHOD_NUMBER_ADDRESS_REPORT, &boss, &request), STATUS_OK);
}

static size_t tasks (void)
{
    struct work_open_request request = {.about = provider};
    struct work_open_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_WORK_OPEN, &boss, &request), STATUS_OK);
    world_reply (w, &work_open_reply_type, &reply);
    return reply.tasks_count;
}

static enum status deliver (struct delivery_area *areas, size_t count, bool unverified)
{
    struct catalog_get_request get = {.id = provider};
    struct catalog_get_reply present;
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_GET, &boss, &get), STATUS_OK);
    world_reply (w, &catalog_get_reply_type, &present);
    struct put_provider_request request = {.provider = provider,
        .kind = PROVIDER_KIND_RESTAURANT,
        .name = BYTES_LITERAL ("The Rig"),
        .has_version = true,
        .version = present.provider.version,
        .has_delivery = true,
        .delivery = {
            .place = palace, .areas = areas, .areas_count = count, .has_unverified = true, .unverified = unverified}};
    return world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &boss, &request);
}

static enum status place (const char *postcode, int64_t shown_minor, struct order *order)
{
    struct order_line line = {.offer = soup.offer, .quantity = 2};
    struct order_place_request request = {.order = rig_id (w, id_hash (&provider)),
        .provider = provider,
        .lines = &line,
        .lines_count = 1,
        .has_postcode = postcode != NULL,
        .has_delivery_minor = shown_minor >= 0,
        .delivery_minor = shown_minor >= 0 ? (uint64_t) shown_minor : 0};
    if (postcode != NULL)
        request.postcode = bytes_text (postcode);
    enum status status = world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &request);
    if (status == STATUS_OK) {
        struct order_get_request get = {.order = request.order};
        struct order_get_reply reply;
        assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_GET, &ann, &get), STATUS_OK);
        world_reply (w, &order_get_reply_type, &reply);
        *order = reply.order;
    }
    return status;
}

/* ---- tests */

static void test_services_address__postcodes_as_people_write_them (void **state)
{
    (void) state;
    static const struct {
        const char *text, *postcode;
    } cases[] = {{"SW1A 1AA", "SW1A 1AA"}, {"sw1a1aa", "SW1A 1AA"}, {" sw1a-1aa ", "SW1A 1AA"}, {"m11ae", "M1 1AE"},
        {"B33 8TH", "B33 8TH"}, {"CR26XH", "CR2 6XH"}, {"DN551PT", "DN55 1PT"}, {"W1A0AX", "W1A 0AX"},
        {"W1A OAX", "W1A 0AX"}, {"EC1A 1BB", "EC1A 1BB"}, {"BSO 1AA", "BS0 1AA"}, {"E1O 5NP", "E10 5NP"},
        {"S014 3HZ", "SO14 3HZ"}, {"OX1 4BH", "OX1 4BH"}, {"0X1 4BH", "OX1 4BH"}, {"SE1O OAA", "SE10 0AA"}, {"", NULL},
        {"SW1A", NULL}, {"SW1A 1A", NULL}, {"SW1A 11A", NULL}, {"1SW 1AA", NULL}, {"SWA 1AA", NULL},
        {"SW1A 1AAA", NULL}, {"SW1AB 1AA", NULL}, {"SW1A_1AA", NULL}, {"SW1A 1\xc3\x84", NULL}, {"A111 1AA", NULL}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char postcode[POSTCODE_SIZE];
        bool reads = postcode_read (bytes_text (cases[i].text), postcode);
        if (reads != (cases[i].postcode != NULL) || (reads && strcmp (postcode, cases[i].postcode) != 0))
            fail_msg ("%s: %s", cases[i].text, reads ? postcode : "none");
        char again[POSTCODE_SIZE];
        assert_true (!reads || (postcode_read (bytes_text (postcode), again) && strcmp (postcode, again) == 0));
    }
}

static void test_services_address__distances (void **state)
{
    (void) state;
    /* Metres by the haversine formula. */
    static const struct {
        struct location a, b;
        uint64_t metres;
    } cases[] = {{{51501009, -141588}, {51507400, -127800}, 1190}, {{51500000, -140000}, {53480000, -2240000}, 262061},
        {{51500000, -140000}, {55950000, -3190000}, 533826}, {{0, 179900000}, {0, -179900000}, 22239},
        {{60150000, -1140000}, {49900000, -6300000}, 1185365}, {{90000000, 0}, {90000000, 180000000}, 0}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        uint64_t there = place_distance_m (&cases[i].a, &cases[i].b),
                 back = place_distance_m (&cases[i].b, &cases[i].a);
        assert_int_equal (there, back);
        assert_in_range (there, cases[i].metres - cases[i].metres / 200, cases[i].metres + cases[i].metres / 200 + 1);
    }
}

static void test_services_address__a_postcode_is_asked_for_once (void **state)
{
    (void) state;
    struct address_reply reply = validate ("sw1a1aa");
    assert_true (reply.asked);
    assert_int_equal (reply.verdict, ADDRESS_VERDICT_UNVERIFIED);
    assert_true (bytes_equal (reply.postcode, BYTES_LITERAL ("SW1A 1AA")));
    validate ("SW1A 1AA");
    assert_int_equal (tasks (), 1);
    assert_int_equal (validate ("hello").verdict, ADDRESS_VERDICT_INVALID);
    assert_int_equal (tasks (), 1);
    report ("SW1A 1AA", ADDRESS_VERDICT_VALID, &palace);
    reply = validate ("SW1A1AA");
    assert_false (reply.asked);
    assert_int_equal (reply.verdict, ADDRESS_VERDICT_VALID);
    assert_int_equal (reply.place.latitude_millionths, palace.latitude_millionths);
    assert_false (reply.has_distance_m); /* the provider has not said where it is */
    w->now_ms += 91 * 24 * HOUR_MS;
    reply = validate ("SW1A1AA"); /* it is looked up again, and stays known meanwhile */
    assert_true (reply.asked);
    assert_int_equal (reply.verdict, ADDRESS_VERDICT_VALID);
    struct address_report_request request = {
        .provider = provider, .postcode = BYTES_LITERAL ("M1 1AE"), .verdict = 1, .source = BYTES_LITERAL ("me")};
    assert_refused (
        world_call (w, METHOD_NUMBER_ADDRESS_REPORT, &ann, &request), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
}

static void test_services_address__the_fee_follows_from_the_distance (void **state)
{
    (void) state;
    struct delivery_area areas[] = {{1000, 150}, {2000, 250}, {5000, 400}}, back[] = {{5000, 1}, {1000, 2}};
    struct order order;
    assert_refused (place ("WC2N 5DU", -1, &order), STATUS_FAILED_PRECONDITION, "NOT_DELIVERED");
    assert_refused (deliver (back, 2, false), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    assert_int_equal (deliver (areas, 3, false), STATUS_OK);
    assert_refused (place ("WC2N 5DU", -1, &order), STATUS_FAILED_PRECONDITION, "NOT_LOOKED_UP");
    report ("WC2N 5DU", ADDRESS_VERDICT_VALID, &square);
    struct address_reply reply = validate ("wc2n5du");
    assert_in_range (reply.distance_m, 1180, 1200);
    assert_int_equal (reply.fee_minor, 250);
    assert_refused (place ("WC2N 5DU", 150, &order), STATUS_ABORTED, "PRICE_CHANGED");
    assert_int_equal (place ("wc2n 5du", 250, &order), STATUS_OK);
    assert_int_equal (order.total_minor, 2 * 450 + 250);
    assert_int_equal (order.delivery_minor, 250);
    assert_true (bytes_equal (order.postcode, BYTES_LITERAL ("WC2N 5DU")));
    /* It keeps its fee when its lines change. */
    struct id id = order.order;
    struct order_line line = {.offer = soup.offer, .quantity = 1};
    struct order_quote_request quote = {
        .provider = provider, .lines = &line, .lines_count = 1, .has_order = true, .order = id};
    struct order_quote_reply quoted;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, &ann, &quote), STATUS_OK);
    world_reply (w, &order_quote_reply_type, &quoted);
    assert_int_equal (quoted.total_minor, 700);
    assert_int_equal (quoted.difference_minor, -450);
    struct order_change_request change = {
        .order = id, .version = 1, .lines = &line, .lines_count = 1, .total_minor = 700};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_CHANGE, &ann, &change), STATUS_OK);
    quote.has_order = false;
    quote.has_postcode = true;
    quote.postcode = BYTES_LITERAL ("WC2N5DU");
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_QUOTE, &ann, &quote), STATUS_OK);
    world_reply (w, &order_quote_reply_type, &quoted);
    assert_int_equal (quoted.total_minor, 700);
    assert_int_equal (place (NULL, -1, &order), STATUS_OK); /* collected */
    assert_int_equal (order.total_minor, 900);
}

static void test_services_address__who_is_not_brought_anything (void **state)
{
    (void) state;
    struct delivery_area area = {5000, 400};
    struct order order;
    assert_int_equal (deliver (&area, 1, false), STATUS_OK);
    report ("LS1 1UR", ADDRESS_VERDICT_VALID, &leeds);
    assert_false (validate ("LS1 1UR").has_fee_minor);
    assert_refused (place ("LS1 1UR", -1, &order), STATUS_FAILED_PRECONDITION, "TOO_FAR");
    report ("WC2N 9ZZ", ADDRESS_VERDICT_INVALID, NULL);
    assert_refused (place ("WC2N 9ZZ", -1, &order), STATUS_INVALID_ARGUMENT, "BAD_POSTCODE");
    assert_refused (place ("nowhere", -1, &order), STATUS_INVALID_ARGUMENT, "BAD_POSTCODE");
    report ("WC2N 5DU", ADDRESS_VERDICT_UNVERIFIED, &square);
    assert_false (validate ("WC2N 5DU").has_fee_minor);
    assert_refused (place ("WC2N 5DU", -1, &order), STATUS_FAILED_PRECONDITION, "UNVERIFIED");
    assert_int_equal (deliver (&area, 1, true), STATUS_OK);
    assert_int_equal (validate ("WC2N 5DU").fee_minor, 400);
    assert_int_equal (place ("WC2N 5DU", -1, &order), STATUS_OK);
    report ("WC2N 5DU", ADDRESS_VERDICT_UNVERIFIED, NULL);
    assert_refused (place ("WC2N 5DU", -1, &order), STATUS_FAILED_PRECONDITION, "UNVERIFIED");
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_address__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (postcodes_as_people_write_them),
        TEST (distances),
        TEST (a_postcode_is_asked_for_once),
        TEST (the_fee_follows_from_the_distance),
        TEST (who_is_not_brought_anything),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
