/* The reader of portals' iCalendar feeds. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "router/worker/calendar_feed.h"

#define MAY_1 28244 /* of 2047 */
#define EVENT(lines) "BEGIN:VEVENT\r\n" lines "END:VEVENT\r\n"
#define CALENDAR(events) "BEGIN:VCALENDAR\r\nVERSION:2.0\r\n" events "END:VCALENDAR\r\n"
#define STAY EVENT ("UID:good\r\nDTSTART;VALUE=DATE:20470501\r\nDTEND;VALUE=DATE:20470504\r\n")

static struct calendar_feed feed;

static void read_text (const char *text)
{
    calendar_feed_read (&feed, text, strlen (text), MAY_1 - 10);
}

static void assert_days (const char *text, uint32_t arrival, uint32_t departure, bool timed)
{
    read_text (text);
    assert_string_equal (feed.error, "");
    assert_int_equal (feed.count, 1);
    assert_int_equal (feed.events[0].arrival, arrival);
    assert_int_equal (feed.events[0].departure, departure);
    assert_int_equal (feed.events[0].has_start_ms, timed);
}

static void test_calendar_feed__reads_each_way_to_write_a_period (void **state)
{
    (void) state;
    assert_days (CALENDAR (STAY), MAY_1, MAY_1 + 3, false);
    assert_days (CALENDAR (EVENT ("DTSTART:20470501\r\nDTEND:20470502\r\n")), MAY_1, MAY_1 + 1, false);
    assert_days (CALENDAR (EVENT ("DTSTART;VALUE=DATE:20470501\r\nDURATION:P2W\r\n")), MAY_1, MAY_1 + 14, false);
    assert_days (CALENDAR (EVENT ("DTSTART;VALUE=DATE:20470501\r\n")), MAY_1, MAY_1, false);
    assert_days (
        CALENDAR (EVENT ("DTSTART;TZID=Asia/Tokyo:20470501T010000\r\nDTEND;TZID=Asia/Tokyo:20470503T010000\r\n")),
        MAY_1, MAY_1 + 2, true);
    assert_int_equal (feed.events[0].start_minute, 60);
    assert_int_equal (feed.events[0].start_ms, (MAY_1 * UINT64_C (24) - 8) * 3600000);
    assert_days (
        CALENDAR (EVENT ("DTSTART;TZID=Europe/London:20470501T200000\r\nDURATION:PT4H\r\n")), MAY_1, MAY_1 + 1, true);
    assert_int_equal (feed.events[0].end_ms, (MAY_1 * UINT64_C (24) + 23) * 3600000);
    assert_days (CALENDAR (EVENT ("DTSTART;TZID=../zoneinfo/UTC:20470501T200000\r\n")), MAY_1, MAY_1, false);
    assert_days (CALENDAR (EVENT ("DTSTART:20470501T000000Z\r\nDTEND:20470503T000000Z\r\n")), MAY_1, MAY_1 + 2, true);
    assert_true (feed.events[0].has_start_minute && feed.events[0].has_end_minute);
    assert_days (CALENDAR (EVENT ("DTSTART:20470501T220000Z\r\nDTEND:20470503T080000Z\r\n")), MAY_1, MAY_1 + 2, true);
    assert_int_equal (feed.events[0].start_ms, (MAY_1 * UINT64_C (24) + 22) * 3600000);
}

static void test_calendar_feed__accepts_the_habits_of_real_files (void **state)
{
    (void) state;
    assert_days (
        "\xef\xbb\xbf\nbegin:vcalendar\nBEGIN:VTIMEZONE\nBEGIN:STANDARD\nDTSTART:19701025T030000\n"
        "RRULE:FREQ=YEARLY\nEND:STANDARD\nEND:VTIMEZONE\nBEGIN:VEVENT \nBEGIN:VALARM\nDURATION:P9D\nEND:VALARM\n"
        "DTSTART;VALUE=DATE:2047\n 0501\nSUMMARY:Caf\xe9\nDESCRIPTION:M\xc3\n \xbcller\\, two\\nlines\n"
        "END:VEVENT\nEND:VCALENDAR",
        MAY_1, MAY_1, false);
    assert_null (feed.events[0].uid);
    assert_string_equal (feed.events[0].summary, "Caf?");
    assert_string_equal (feed.events[0].description, "M\xc3\xbcller, two\nlines");
}

static void test_calendar_feed__counts_past_and_cancelled_events (void **state)
{
    (void) state;
    assert_days (CALENDAR (EVENT ("DTSTART:20400101\r\n") EVENT ("DTSTART:19000101\r\n")
                         EVENT ("DTSTART:20470601\r\nSTATUS:CANCELLED\r\n") STAY),
        MAY_1, MAY_1 + 3, false);
    assert_int_equal (feed.skipped, 3);
}

static void test_calendar_feed__has_no_events_unless_it_is_a_whole_calendar (void **state)
{
    static const char *const texts[] = {"", "\r\n", "<!doctype html><p>Please log in", "<pre>\n" CALENDAR (STAY),
        "BEGIN:VCALENDAR\r\n" STAY, "BEGIN:VCALENDAR\r\n" STAY "BEGIN:VEVENT\r\nEND:VCALENDAR\r\n",
        CALENDAR ("BEGIN:VEVENT\r\n" STAY), CALENDAR (STAY) "Fatal error"};
    (void) state;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        read_text (texts[i]);
        assert_int_equal (feed.count, 0);
        assert_string_not_equal (feed.error, "");
    }
}

static void test_calendar_feed__names_a_bad_event_and_keeps_the_others (void **state)
{
    static const char *const cases[][2] = {{"SUMMARY:x", "no valid start"}, {"DTSTART:20470231", "no valid start"},
        {"DTSTART:20470501\r\nDTEND:soon", "no valid end"}, {"DTSTART:20470501\r\nDURATION:-P1D", "no valid end"},
        {"DTSTART:20470501\r\nDURATION:long", "no valid end"}, {"DTSTART:20470503\r\nDTEND:20470501", "ends before"},
        {"DTSTART:20400501\r\nRRULE:FREQ=SECONDLY", "not supported"},
        {"DTSTART:20400501\r\nRRULE:often", "no valid rule"}, {"DTSTART:20400501\r\nRDATE:soon", "invalid date"},
        {"DTSTART:00010501\r\nRRULE:FREQ=DAILY", "more repetitions"},
        {"DTSTART:20400501\r\nRECURRENCE-ID;RANGE=THISANDFUTURE:20400501", "not supported"}};
    char text[512];
    (void) state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        snprintf (text, sizeof text, CALENDAR (EVENT ("UID:bad\r\n%s\r\n") STAY), cases[i][0]);
        read_text (text);
        assert_int_equal (feed.count, 1);
        assert_non_null (strstr (feed.error, "the event bad "));
        assert_non_null (strstr (feed.error, cases[i][1]));
    }
}

static void test_calendar_feed__skips_an_event_that_no_longer_repeats (void **state)
{
    (void) state;
    assert_days (CALENDAR (EVENT ("DTSTART:20400501\r\nRRULE:FREQ=WEEKLY;UNTIL=20410501T000000Z\r\n") STAY), MAY_1,
        MAY_1 + 3, false);
    assert_int_equal (feed.skipped, 1);
}

/* The events as "1-3 8-10", in days of May. */
static const char *periods (void)
{
    static char text[400];
    size_t len = 0;
    assert_string_equal (feed.error, "");
    assert_in_range (feed.count, 0, 20);
    text[1] = '\0';
    for (size_t i = 0; i < feed.count; i++)
        len += (size_t) snprintf (text + len, sizeof text - len, " %d-%d", (int) feed.events[i].arrival - MAY_1 + 1,
            (int) feed.events[i].departure - MAY_1 + 1);
    return text + 1;
}

#define TWO_NIGHTS "DTSTART;VALUE=DATE:20470501\nDTEND;VALUE=DATE:20470503\n"
#define IN_TOKYO "DTSTART;TZID=Asia/Tokyo:20470501T080000\nDURATION:P1D\n"

static void test_calendar_feed__lists_each_repetition (void **state)
{
    static const char *const cases[][2] = {{TWO_NIGHTS "RRULE:FREQ=WEEKLY;COUNT=3", "1-3 8-10 15-17"},
        {TWO_NIGHTS "RRULE:FREQ=WEEKLY;INTERVAL=2;UNTIL=20470529", "1-3 15-17 29-31"},
        {TWO_NIGHTS "RRULE:FREQ=WEEKLY;UNTIL=20470514T235959Z", "1-3 8-10"},
        {TWO_NIGHTS "RRULE:FREQ=WEEKLY;BYDAY=WE,SA;COUNT=3", "1-3 4-6 8-10"},
        {TWO_NIGHTS "RRULE:FREQ=MONTHLY;BYDAY=1WE;COUNT=2", "1-3 36-38"},
        {TWO_NIGHTS "RRULE:FREQ=YEARLY;BYMONTHDAY=1;COUNT=3", "1-3 32-34 62-64"},
        {TWO_NIGHTS "RRULE:FREQ=WEEKLY;COUNT=4\nEXDATE;VALUE=DATE:20470501,20470522\nEXDATE:20470508", "15-17"},
        {TWO_NIGHTS "RRULE:FREQ=WEEKLY;COUNT=2\nRDATE;VALUE=DATE:20470508,20470520", "8-10 20-22 1-3"},
        {TWO_NIGHTS "RDATE;VALUE=PERIOD:20470510T100000/P4D,20470520T100000/20470521T090000", "10-14 20-21 1-3"},
        {IN_TOKYO "RRULE:FREQ=DAILY;UNTIL=20470502T230000Z\nEXDATE:20470501T230000Z", "1-2 3-4"},
        {IN_TOKYO "RRULE:FREQ=DAILY;UNTIL=20470502T145959Z", "1-2 2-3"},
        {"DTSTART:20400501\nRRULE:FREQ=YEARLY", "1-1 367-367 732-732"},
        {"DTSTART:20470301\nDURATION:P30D\nRRULE:FREQ=MONTHLY;COUNT=2", "-29-1"},
        {"DTSTART:20450501\nRRULE:FREQ=WEEKLY;COUNT=3", ""}};
    char text[512];
    (void) state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        snprintf (text, sizeof text, CALENDAR (EVENT ("UID:a\n%s\n")), cases[i][0]);
        read_text (text);
        assert_string_equal (periods (), cases[i][1]);
        assert_true (feed.count + feed.skipped > 0);
    }
}

#define SERIES EVENT ("UID:a\n" TWO_NIGHTS "RRULE:FREQ=WEEKLY;COUNT=3\n")

static void test_calendar_feed__a_moved_repetition_keeps_its_uid (void **state)
{
    (void) state;
    read_text (CALENDAR (SERIES));
    const struct calendar_feed_texts second = feed.texts[1];
    assert_int_equal (feed.count, 3);
    assert_string_not_equal (feed.events[0].uid, second.uid);
    read_text (CALENDAR (EVENT ("UID:a\nRECURRENCE-ID;VALUE=DATE:20470515\nSTATUS:CANCELLED\n")
            SERIES EVENT ("UID:a\nRECURRENCE-ID;VALUE=DATE:20470508\nDTSTART:20470520\nDTEND:20470521\n")
                EVENT ("UID:b\nRECURRENCE-ID;VALUE=DATE:20470501\nSTATUS:CANCELLED\n")));
    assert_string_equal (periods (), "20-21 1-3");
    assert_string_equal (feed.events[0].uid, second.uid);
}

static void test_calendar_feed__keeps_single_events_and_the_nearest_repetitions (void **state)
{
    (void) state;
    read_text (CALENDAR (EVENT (TWO_NIGHTS "RRULE:FREQ=DAILY\n") EVENT (TWO_NIGHTS "RRULE:FREQ=DAILY\n") STAY));
    assert_non_null (strstr (feed.error, "limit of 400 events are left out from 2047-11-16 on"));
    assert_int_equal (feed.complete_until, MAY_1 + 198);
    assert_string_equal (feed.events[0].uid, "good");
    for (size_t i = 0; i < CALENDAR_FEED_EVENTS_MAX; i++)
        assert_in_range (feed.events[i].arrival, MAY_1, MAY_1 + 199);
    read_text (CALENDAR (EVENT (TWO_NIGHTS "RRULE:FREQ=DAILY\n") EVENT (TWO_NIGHTS "RDATE:junk\n")));
    assert_non_null (strstr (feed.error, "nothing is freed"));
    assert_int_equal (feed.complete_until, 0);
}

static void test_calendar_feed__says_when_it_has_too_many_events (void **state)
{
    static char text[(CALENDAR_FEED_EVENTS_MAX + 2) * sizeof STAY];
    char *end = stpcpy (text, "BEGIN:VCALENDAR\n");
    (void) state;
    for (int i = 0; i <= CALENDAR_FEED_EVENTS_MAX; i++)
        end = stpcpy (end, STAY);
    (void) stpcpy (end, "END:VCALENDAR\n");
    read_text (text);
    assert_int_equal (feed.count, CALENDAR_FEED_EVENTS_MAX);
    assert_non_null (strstr (feed.error, "limit of 400"));
}

static void test_calendar_feed__marks_tentative_and_transparent_events (void **state)
{
    (void) state;
    read_text (CALENDAR (EVENT ("DTSTART:20470601\r\nSTATUS:TENTATIVE\r\nTRANSP:OPAQUE\r\n")
            EVENT ("DTSTART:20470602\r\nSTATUS:CONFIRMED\r\nTRANSP:TRANSPARENT\r\n")));
    assert_int_equal (feed.count, 2);
    assert_true (feed.events[0].tentative && !feed.events[0].has_transparent);
    assert_true (feed.events[1].transparent && !feed.events[1].has_tentative);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_calendar_feed__reads_each_way_to_write_a_period),
        cmocka_unit_test (test_calendar_feed__accepts_the_habits_of_real_files),
        cmocka_unit_test (test_calendar_feed__counts_past_and_cancelled_events),
        cmocka_unit_test (test_calendar_feed__has_no_events_unless_it_is_a_whole_calendar),
        cmocka_unit_test (test_calendar_feed__names_a_bad_event_and_keeps_the_others),
        cmocka_unit_test (test_calendar_feed__skips_an_event_that_no_longer_repeats),
        cmocka_unit_test (test_calendar_feed__lists_each_repetition),
        cmocka_unit_test (test_calendar_feed__a_moved_repetition_keeps_its_uid),
        cmocka_unit_test (test_calendar_feed__keeps_single_events_and_the_nearest_repetitions),
        cmocka_unit_test (test_calendar_feed__says_when_it_has_too_many_events),
        cmocka_unit_test (test_calendar_feed__marks_tentative_and_transparent_events),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
