/* The lists of a day for the front desk, and the days on which a booking could take place instead. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/units_rig.h"

static int setup (void **state)
{
    (void) state;
    return setup_under (RULES_NEWEST, 20);
}

static struct id book_for (const char *name, const struct id *offer, uint64_t first, uint64_t count)
{
    struct reserve_item item = world_item (offer, first, count, 1);
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_contact = true,
        .contact = {.has_name = true, .name = bytes_text (name)}};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &desk, &request), STATUS_OK);
    return request.reservation;
}

static struct id check_in (const char *name, uint64_t first, uint64_t count)
{
    struct id id = book_for (name, &room, first, count);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    return id;
}

static struct reserve_list_day_reply reply;

/* The guests' names in all pages of two rows. `reply` is the last page. */
static const char *names (uint64_t day, uint64_t list, uint64_t offset)
{
    static char text[200];
    uint8_t token[PAGE_TOKEN_LEN_MAX];
    size_t used = 0;
    struct reserve_list_day_request request = {.provider = hotel,
        .has_day = day != today,
        .day = day,
        .has_list = true,
        .list = list,
        .has_offset = true,
        .offset = offset,
        .has_page_size = true,
        .page_size = 2};
    text[0] = '\0';
    do {
        assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST_DAY, &desk, &request), STATUS_OK);
        world_reply (w, &reserve_list_day_reply_type, &reply);
        assert_true (reply.reservations_count <= 2);
        for (size_t i = 0; i < reply.reservations_count; i++) {
            struct bytes name = reply.reservations[i].contact.name;
            used +=
                (size_t) snprintf (text + used, sizeof text - used, "%.*s;", (int) name.len, (const char *) name.data);
        }
        request.has_page_token = reply.has_page_token;
        if (reply.has_page_token)
            request.page_token =
                bytes_of (memcpy (token, reply.page_token.data, reply.page_token.len), reply.page_token.len);
    } while (request.has_page_token);
    return text;
}

static void test_desk_day__has_late_arrivals_and_overdue_guests_only_today (void **state)
{
    (void) state;
    struct id absent = book_for ("Absent", &room, today - 1, 1), cancelled = book_for ("Off", &room, today, 1);
    struct id left = check_in ("Left", today - 1, 1);
    (void) book_for ("Zoe Late", &room, today - 1, 3);
    (void) book_for ("Expected", &room, today, 2);
    (void) check_in ("Arrived", today, 1);
    (void) check_in ("Due", today - 2, 2);
    (void) check_in ("Overdue", today - 5, 2);
    (void) check_in ("Staying", today - 1, 4);
    assert_int_equal (attend (NO_SHOW, &desk, &absent), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &left), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &desk, &cancelled), STATUS_OK);
    assert_string_equal (names (today, RESERVE_DAY_LIST_ARRIVALS, 0), "Zoe Late;Arrived;Expected;");
    assert_string_equal (names (today, RESERVE_DAY_LIST_IN_HOUSE, 0), "Arrived;Due;Overdue;Staying;");
    assert_string_equal (names (today, RESERVE_DAY_LIST_DEPARTURES, 0), "Due;Left;Overdue;");
    assert_true (reply.arrivals == 3 && reply.in_house == 4 && reply.departures == 3);
    assert_true (reply.to_check_in == 2 && reply.to_check_out == 2 && reply.overdue_days == 14);
    assert_string_equal (names (today + 1, RESERVE_DAY_LIST_ARRIVALS, 0), "");
    assert_string_equal (names (today + 1, RESERVE_DAY_LIST_IN_HOUSE, 0), "Expected;Staying;Zoe Late;");
    assert_string_equal (names (today + 1, RESERVE_DAY_LIST_DEPARTURES, 0), "Arrived;");
}

static void test_desk_day__sorts_names_and_rooms_as_people_do (void **state)
{
    (void) state;
    assert_int_equal (add_units (&room, "ABCDE"), STATUS_OK);
    const char *guests[] = {"Guest 10", "Zed", "guest 9", "\xc3\x89mile", "Fay"};
    for (size_t i = 0; i < 5; i++) {
        struct id id = book_for (guests[i], &room, today + 3, 1);
        assert_int_equal (assign (&id, (char[]){(char) ('E' - i), '\0'}), STATUS_OK);
    }
    assert_string_equal (names (today + 3, RESERVE_DAY_LIST_ARRIVALS, 0), "\xc3\x89mile;Fay;guest 9;Guest 10;Zed;");
    assert_string_equal (names (today + 4, RESERVE_DAY_LIST_DEPARTURES, 2), "guest 9;Zed;Guest 10;");
    assert_string_equal (names (today + 4, RESERVE_DAY_LIST_DEPARTURES, 9), "");
    assert_int_equal (reply.departures, 5);
}

static void test_desk_day__is_for_the_desk_and_refuses_what_it_cannot_sort (void **state)
{
    (void) state;
    struct reserve_list_day_request request = {.provider = hotel};
    assert_refused (
        world_read (w, METHOD_NUMBER_RESERVE_LIST_DAY, &alice, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (
        world_read (w, METHOD_NUMBER_RESERVE_LIST_DAY, &drummer, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    struct id camp = nights (&hotel, 6000);
    w->unchecked = true;
    (void) check_in ("Overdue", today - 2, 1);
    for (int i = 0; i < 5001; i++)
        (void) book (&desk, &camp, today - 8, 1);
    assert_string_equal (names (today, RESERVE_DAY_LIST_DEPARTURES, 0), "Overdue;");
    assert_int_equal (reply.overdue_days, 1);
    request.has_day = true;
    request.day = today - 8;
    assert_refused (
        world_read (w, METHOD_NUMBER_RESERVE_LIST_DAY, &desk, &request), STATUS_FAILED_PRECONDITION, "TOO_MANY");
}

/* As digits, within ten days. */
static const char *postponements (const struct id *offer, uint64_t first, uint64_t count)
{
    static char digits[11];
    struct avail_find_common_request request = {.offers = (struct id[]){*offer},
        .offers_count = 1,
        .has_first = true,
        .first = first,
        .has_count = true,
        .count = count,
        .has_within_days = true,
        .within_days = 10};
    struct avail_find_common_reply found;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_FIND_COMMON, &alice, &request), STATUS_OK);
    world_reply (w, &avail_find_common_reply_type, &found);
    for (size_t i = 0; i < found.postponements_count; i++)
        digits[i] = (char) ('0' + found.postponements[i]);
    digits[found.postponements_count] = '\0';
    return digits;
}

static void test_desk_day__postponements_keep_the_length_and_the_time_on_the_clock (void **state)
{
    (void) state;
    struct id single = nights (&hotel, 1), court = hours (&hotel, 1);
    (void) book (&desk, &single, today + 3, 1);
    (void) book (&desk, &single, today + 5, 2);
    assert_string_equal (postponements (&single, today - 1, 2), "1289");

    struct zone_change spring = {.at_s = (today + 3) * 86400, .offset_s = 3600};
    struct patch_provider_request zone = {.provider = hotel,
        .has_zone = true,
        .zone = {.name = BYTES_LITERAL ("Europe/London"), .has_changes = true, .changes = &spring, .changes_count = 1}};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin, &zone), STATUS_OK);
    (void) book (&desk, &court, (today + 2) * 24 + 18, 1);
    (void) book (&desk, &court, (today + 4) * 24 + 17, 1);
    (void) book (&desk, &court, (today + 5) * 24 + 18, 1);
    assert_string_equal (postponements (&court, (today + 1) * 24 + 18, 1), "02456789");

    struct avail_find_common_request undated = {
        .offers = &single, .offers_count = 1, .has_within_days = true, .within_days = 1};
    assert_refused (
        world_read (w, METHOD_NUMBER_AVAIL_FIND_COMMON, &alice, &undated), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_desk_day__has_late_arrivals_and_overdue_guests_only_today),
        TEST (test_desk_day__sorts_names_and_rooms_as_people_do),
        TEST (test_desk_day__is_for_the_desk_and_refuses_what_it_cannot_sort),
        TEST (test_desk_day__postponements_keep_the_length_and_the_time_on_the_clock),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
