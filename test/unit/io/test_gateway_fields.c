/* The gateway's way from JSON to the contract's structs and back: dates by what the offer counts, spans, wrong fields. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/json/fields.h"
#include "router/gateway/json/when.h"
#include "schemas/generated/web.h"

static const struct id night = {{1}}, hour = {{2}}, seats = {{3}}, table = {{7}}, court = {{[0] = 5, [15] = 1}},
                       club = {{[0] = 6, [15] = 1}};
static struct zone_change summer = {.at_s = 1806195600, .offset_s = 7200}; /* 2027-03-28 */
static const struct time_zone berlin = {.offset_s = 3600, .has_changes = true, .changes = &summer, .changes_count = 1};

static const struct web_type *request_of (const char *route)
{
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++)
        if (strcmp (web_routes[i].name, route) == 0)
            return web_routes[i].request;
    fail_msg ("there is no route %s", route);
    return NULL;
}

static struct fields_context context_new (struct kinds *kinds)
{
    const struct kind known[] = {{.offer = night, .bucket_s = ZONE_DAY_S, .until_ms = 9},
        {.offer = hour, .bucket_s = ZONE_HOUR_S, .until_ms = 9},
        {.offer = seats, .pool = true, .first = 5, .until_ms = 9},
        {.offer = court, .provider = club, .bucket_s = ZONE_HOUR_S, .until_ms = 9},
        {.offer = table, .provider = club, .bucket_s = 1800, .until_ms = 9},
        {.offer = club, .zone = &berlin, .until_ms = 9}};
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
        kinds_put (kinds, &known[i]);
    return (struct fields_context){.kinds = kinds, .now_ms = 1};
}

/* Reads the text as that route's request and writes it again; what it says is wrong when it does not read. */
static void there_and_back (const char *route, const char *text, const char *wanted)
{
    static uint8_t room[1 << 20];
    struct kinds *kinds = kinds_new ();
    struct fields_context context = context_new (kinds);
    const struct web_type *type = request_of (route);
    struct arena arena;
    json_t *json = json_loads (text, 0, NULL);
    char said[700];
    arena_init (&arena, room, sizeof room);
    void *value = arena_alloc (&arena, type->codec->size);
    assert_non_null (json);
    if (fields_read (&context, type, json, &arena, value) == STATUS_OK) {
        json_t *back = fields_write (&context, type, value);
        char *out = json_dumps (back, JSON_COMPACT);
        snprintf (said, sizeof said, "%s", out);
        free (out);
        json_decref (back);
    } else {
        snprintf (said, sizeof said, "%s %s", context.field, context.why);
    }
    assert_string_equal (said, wanted);
    json_decref (json);
    kinds_destroy (&kinds);
}

#define NIGHT "01000000000000000000000000000000"
#define HOUR "02000000000000000000000000000000"
#define SEATS "03000000000000000000000000000000"
#define COURT "05000000000000000000000000000001"
#define TABLE "07000000000000000000000000000000"
#define ME "\"id\":\"04000000000000000000000000000000\""

/* Programs write the name, and the record keeps what the machine's zone file says. */
static void test_gateway_fields__a_time_zone_is_its_name (void **state)
{
    (void) state;
    there_and_back ("put_provider", "{" ME ",\"kind\":\"hotel\",\"name\":\"Anchor\",\"zone\":\"Europe/London\"}",
        "{" ME ",\"kind\":\"hotel\",\"name\":\"Anchor\",\"zone\":\"Europe/London\"}");
    there_and_back ("put_provider", "{" ME ",\"kind\":\"hotel\",\"name\":\"Anchor\",\"zone\":\"London\"}",
        "zone is no time zone; write one such as Europe/London");
    there_and_back ("put_provider", "{" ME ",\"kind\":\"hotel\",\"name\":\"Anchor\",\"zone\":60}",
        "zone must be a time zone such as Europe/London");
}

/* The days of a price are those of the offer around it. */
static void test_gateway_fields__prices_count_as_their_offer (void **state)
{
    (void) state;
    static const char offer[] =
        "{" ME ",\"provider\":\"04000000000000000000000000000000\",\"kind\":\"room\",\"name\":\"Double\","
        "\"price_minor\":9000,\"currency\":\"GBP\",\"bucket_kind\":\"night\",\"from\":\"2027-01-01\","
        "\"to\":\"2028-01-01\",\"capacity\":12,\"prices\":[{\"price_minor\":11000,\"days\":[\"friday\",\"saturday\"]},"
        "{\"price_minor\":15000,\"from\":\"2027-07-01\",\"to\":\"2027-09-01\"}]}";
    there_and_back ("put_offer", offer, offer);
}

static void test_gateway_fields__a_span_is_written_as_its_offer_counts (void **state)
{
    (void) state;
    there_and_back ("move_reservation",
        "{" ME ",\"items\":[{\"offer\":\"" NIGHT "\",\"from\":\"2028-02-28\",\"to\":\"2028-03-01\"}]}",
        "{" ME ",\"items\":[{\"offer\":\"" NIGHT "\",\"from\":\"2028-02-28\",\"to\":\"2028-03-01\"}]}");
    there_and_back ("move_reservation",
        "{" ME ",\"items\":[{\"offer\":\"" HOUR "\",\"from\":\"2027-07-01T20:00+02:00\",\"quantity\":2}]}",
        "{" ME ",\"items\":[{\"offer\":\"" HOUR
        "\",\"from\":\"2027-07-01T18:00:00Z\",\"to\":\"2027-07-01T19:00:00Z\",\"quantity\":2}]}");
    there_and_back ("move_reservation", "{" ME ",\"items\":[{\"offer\":\"" SEATS "\",\"quantity\":4}]}",
        "{" ME ",\"items\":[{\"offer\":\"" SEATS "\",\"from\":\"5\",\"to\":\"6\",\"quantity\":4}]}");
}

/* Also across the night on which those clocks change. */
static void test_gateway_fields__hours_are_on_the_clocks_of_their_provider (void **state)
{
    (void) state;
    there_and_back ("move_reservation",
        "{" ME ",\"items\":[{\"offer\":\"" COURT "\",\"from\":\"2027-03-28T00:00Z\",\"to\":\"2027-03-28T02:00Z\"}]}",
        "{" ME ",\"items\":[{\"offer\":\"" COURT
        "\",\"from\":\"2027-03-28T01:00:00+01:00\",\"to\":\"2027-03-28T04:00:00+02:00\"}]}");
    there_and_back ("move_reservation",
        "{" ME ",\"items\":[{\"offer\":\"" COURT
        "\",\"from\":\"2027-07-01T20:00:00 02:00\",\"to\":\"2027-07-01T21:00:00+02:00\"}]}",
        "{" ME ",\"items\":[{\"offer\":\"" COURT
        "\",\"from\":\"2027-07-01T20:00:00+02:00\",\"to\":\"2027-07-01T21:00:00+02:00\"}]}");
}

/* Tables, by the half hour. */
static void test_gateway_fields__slots_may_have_a_place_in_time (void **state)
{
    (void) state;
    static const char offer[] =
        "{" ME ",\"provider\":\"06000000000000000000000000000001\",\"kind\":\"table\",\"name\":\"For four\","
        "\"price_minor\":0,\"currency\":\"GBP\",\"bucket_kind\":\"slot\",\"from\":\"2027-01-01T00:00:00+01:00\","
        "\"to\":\"2027-07-01T12:30:00+02:00\",\"capacity\":3,\"slot_minutes\":30,\"people\":4}";
    there_and_back ("put_offer", offer, offer);
    there_and_back ("move_reservation",
        "{" ME ",\"items\":[{\"offer\":\"" TABLE
        "\",\"from\":\"2027-01-15T18:30Z\",\"to\":\"2027-01-15T20:00Z\",\"people\":3}]}",
        "{" ME ",\"items\":[{\"offer\":\"" TABLE
        "\",\"from\":\"2027-01-15T19:30:00+01:00\",\"to\":\"2027-01-15T21:00:00+01:00\",\"people\":3}]}");
}

static void test_gateway_fields__what_is_wrong_is_named_as_it_was_written (void **state)
{
    (void) state;
    static const struct {
        const char *items, *wanted;
    } cases[] = {
        {"[{\"offer\":\"" NIGHT "\",\"from\":\"2027-02-29\"}]",
            "items[0].from must be a date such as 2027-01-31: this offer is for nights"},
        {"[{\"offer\":\"" HOUR "\",\"from\":\"2027-02-28\"}]",
            "items[0].from must be a full hour such as 2027-01-31T18:00Z: this offer is for hours"},
        {"[{\"offer\":\"" HOUR "\",\"from\":\"2027-02-28T10:30Z\"}]",
            "items[0].from must be a full hour such as 2027-01-31T18:00Z: this offer is for hours"},
        {"[{\"offer\":\"" TABLE "\",\"from\":\"2027-02-28T10:45Z\"}]",
            "items[0].from must be a time such as 2027-01-31T18:30Z, at which a slot of this offer begins"},
        {"[{\"offer\":\"" NIGHT "\",\"from\":\"2027-02-02\",\"to\":\"2027-02-02\"}]",
            "items[0].to must come after from; it is the exclusive end, such as the day of departure"},
        {"[{\"offer\":\"" NIGHT "\"}]", "items[0].from is missing"},
        {"[{\"ofer\":\"" NIGHT "\"}]", "items[0].ofer is not known here; did you mean offer?"},
        {"[{\"offer\":12}]", "items[0].offer must be an id: 32 hexadecimal digits"},
        {"[{\"offer\":\"" NIGHT "\",\"from\":\"2027-02-02\",\"quantity\":1.5}]",
            "items[0].quantity must be a whole number that is not negative"},
        {"[{\"offer\":\"" NIGHT "\",\"from\":\"2027-02-02\",\"quantity\":\"99999999999999999999\"}]",
            "items[0].quantity must be a whole number that is not negative"},
        {"{}", "items must be an array"},
        {"[1]", "items must be an object"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[400];
        snprintf (text, sizeof text, "{" ME ",\"items\":%s}", cases[i].items);
        there_and_back ("move_reservation", text, cases[i].wanted);
    }
}

static void test_gateway_fields__times_read_as_they_were_written (void **state)
{
    (void) state;
    static const char *const good[] = {
        "1970-01-01T00:00:00Z", "2000-02-29T23:59:59Z", "2027-03-28T01:30:00.007Z", "9999-12-31T23:59:59Z"};
    static const char *const bad[] = {"", "2027-01-01", "2027-01-01T00:00:00", "2027-13-01T00:00Z", "2027-01-01T24:00Z",
        "1969-12-31T23:59:59Z", "1970-01-01T00:30+01:00", "2027-01-01T00:00Zz", "2027-01-01T00:00.Z",
        "2027-1-1T00:00Z"};
    uint64_t time_ms;
    char text[WHEN_TEXT_SIZE];
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_true (when_read (good[i], &time_ms));
        when_write (time_ms, text);
        assert_string_equal (text, good[i]);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        if (when_read (bad[i], &time_ms))
            fail_msg ("%s is no time", bad[i]);
    when_write_bucket (ZONE_DAY_S, NULL, UINT32_MAX, text); /* for ever */
    assert_string_equal (text, "4294967295");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_gateway_fields__a_time_zone_is_its_name),
        cmocka_unit_test (test_gateway_fields__prices_count_as_their_offer),
        cmocka_unit_test (test_gateway_fields__a_span_is_written_as_its_offer_counts),
        cmocka_unit_test (test_gateway_fields__hours_are_on_the_clocks_of_their_provider),
        cmocka_unit_test (test_gateway_fields__slots_may_have_a_place_in_time),
        cmocka_unit_test (test_gateway_fields__what_is_wrong_is_named_as_it_was_written),
        cmocka_unit_test (test_gateway_fields__times_read_as_they_were_written),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
