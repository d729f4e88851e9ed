/* The reader of portals' iCalendar feeds: versions, zones, instants and rules. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "router/worker/calendar_feed.h"

#define MAY_1 28244 /* of 2047, a Wednesday */
#define EVENT(lines) "BEGIN:VEVENT\nUID:a\n" lines "\nEND:VEVENT\n"
#define BERLIN ";TZID=Europe/Berlin:"
#define OBSERVANCE(kind, start, from, to, more)                                                                        \
    "BEGIN:" kind "\nDTSTART:" start "\nTZOFFSETFROM:" from "\nTZOFFSETTO:" to "\n" more "END:" kind "\n"
#define ZONE(name, observances) "BEGIN:VTIMEZONE\nTZID:" name "\n" observances "END:VTIMEZONE\n"
#define ARIZONA OBSERVANCE ("STANDARD", "16010101T000000", "-0700", "-0700", "")
#define WINTER(end)                                                                                                    \
    OBSERVANCE ("STANDARD", "16010101T030000", "+0200", "+0100", "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10" end "\n")
#define SUMMER(end)                                                                                                    \
    OBSERVANCE ("DAYLIGHT", "16010101T020000", "+0100", "+0200", "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3" end "\n")

static struct calendar_feed feed;
static char text[CALENDAR_FEED_BYTES_MAX];

static void read_components (const char *components)
{
    snprintf (text, sizeof text, "BEGIN:VCALENDAR\n%sEND:VCALENDAR\n", components);
    calendar_feed_read (&feed, text, strlen (text), MAY_1 - 10);
}

/* The day counted from 30 April, then the minute as "@HH:MM", then the instant as its hours since 1 May in UTC. */
static void write_time (FILE *out, uint32_t day, bool has_minute, uint64_t minute, bool has_ms, uint64_t time_ms)
{
    fprintf (out, "%d", (int) day - MAY_1 + 1);
    if (has_minute)
        fprintf (out, "@%02d:%02d", (int) minute / 60, (int) minute % 60);
    if (has_ms)
        fprintf (out, "=%gh", (double) time_ms / 3600000 - MAY_1 * 24);
}

static void assert_listed (const char *expected)
{
    char found[1000] = "";
    FILE *out = fmemopen (found, sizeof found, "w");
    for (size_t i = 0; i < feed.count; i++) {
        const struct maitred_portal_event *event = &feed.events[i];
        fputs (i > 0 ? ", " : "", out);
        write_time (
            out, event->arrival, event->has_start_minute, event->start_minute, event->has_start_ms, event->start_ms);
        fputs (" ", out);
        write_time (out, event->departure, event->has_end_minute, event->end_minute, event->has_end_ms, event->end_ms);
    }
    fclose (out);
    assert_string_equal (feed.error, "");
    assert_string_equal (found, expected);
}

static void assert_events (const char *components, const char *expected)
{
    read_components (components);
    assert_listed (expected);
}

static void assert_count (const char *components, size_t count)
{
    read_components (components);
    assert_string_equal (feed.error, "");
    assert_int_equal (feed.count, count);
}

static const char *uid_after_hash (size_t index)
{
    return strchr (feed.events[index].uid, '/');
}

/* ---- versions */

static void test_calendar_feed__keeps_the_highest_sequence (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART:20470501\nSEQUENCE:1") EVENT ("DTSTART:20470520\nSEQUENCE:10")
                       EVENT ("DTSTART:20470510\nSEQUENCE:2\nRRULE:FREQ=DAILY"),
        "20 20");
    assert_int_equal (feed.skipped, 2);
    assert_events (EVENT ("DTSTART:20470501\nSEQUENCE:0") EVENT ("DTSTART:20470501\nSEQUENCE:1\nSTATUS:CANCELLED"), "");
}

static void test_calendar_feed__keeps_events_that_only_share_a_uid (void **state)
{
    (void) state;
    assert_count (EVENT ("DTSTART:20470501") EVENT ("DTSTART:20470510"), 2);
    assert_count (
        EVENT ("DTSTART:20470501\nSEQUENCE:3") EVENT ("DTSTART:20470510\nSEQUENCE:3") EVENT ("DTSTART:20470520"), 3);
    assert_count ("BEGIN:VEVENT\nDTSTART:20470501\nSEQUENCE:1\nEND:VEVENT\nBEGIN:VEVENT\nDTSTART:20470510\nSEQUENCE:"
                  "2\nEND:VEVENT\n",
        2);
}

static void test_calendar_feed__keeps_the_highest_sequence_of_each_repetition (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART" BERLIN "20470501T100000\nRRULE:FREQ=DAILY;COUNT=3\nSEQUENCE:9")
                       EVENT ("RECURRENCE-ID:20470502T080000Z\nSEQUENCE:2\nDTSTART:20470520")
                           EVENT ("RECURRENCE-ID" BERLIN "20470502T100000\nSEQUENCE:1\nDTSTART:20470510")
                               EVENT ("RECURRENCE-ID" BERLIN "20470503T100000\nSEQUENCE:1\nDTSTART:20470530"),
        "20 20, 30 30, 1@10:00=8h 1@10:00=8h");
}

/* ---- zones and instants */

static void test_calendar_feed__gives_an_instant_at_midnight_in_utc (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART:20470502T000000Z\nDTEND:20470502T030000Z"), "2=24h 2=27h");
    assert_events (EVENT ("DTSTART:20470501T210000Z\nDTEND:20470502T000000Z"), "1=21h 2=24h");
    assert_events (EVENT ("DTSTART:20470502T000000Z\nDTEND:20470503T000000Z"), "2@00:00=24h 3@00:00=48h");
    assert_events (EVENT ("DTSTART;VALUE=DATE:20470502T000000Z\nDURATION:P1D"), "2 3");
}

static void test_calendar_feed__gives_instants_from_midnight_to_midnight_in_a_zone (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART;TZID=Asia/Tokyo:20470502T000000\nDTEND;TZID=Asia/Tokyo:20470503T000000"),
        "2@00:00=15h 3@00:00=39h");
    assert_events (EVENT ("DTSTART:20470502T000000\nDTEND:20470503T100000"), "2 3@10:00");
    assert_events (EVENT ("DTSTART" BERLIN "20470501T200000\nDTEND:20470502T000000"), "1@20:00=18h 2@00:00");
}

static void test_calendar_feed__reads_a_zone_that_the_feed_defines (void **state)
{
    (void) state;
    assert_events (ZONE ("US Mountain Standard Time", ARIZONA)
                       EVENT ("DTSTART;TZID=US Mountain Standard Time:20470501T120000\nDURATION:PT3H"),
        "1@12:00=19h 1@15:00=22h");
    assert_false (feed.events[0].unknown_zone);
    assert_events (EVENT ("DTSTART;TZID=\"(UTC+01:00) Bern, Rome\":20470501T120000\nDURATION:P200D")
                       ZONE ("(UTC+01:00) Bern\\, Rome", WINTER ("") SUMMER ("")),
        "1@12:00=10h 201@12:00=4811h");
}

static void test_calendar_feed__follows_the_history_of_a_defined_zone (void **state)
{
    (void) state;
    assert_events (ZONE ("Z", WINTER ("") SUMMER (";UNTIL=20470331T010000Z"))
                       EVENT ("DTSTART;TZID=Z:20470501T120000\nDURATION:P366D"),
        "1@12:00=10h 367@12:00=8795h");
    assert_events (ZONE ("Z", WINTER ("") OBSERVANCE ("DAYLIGHT", "20400401T020000", "+0100", "+0200",
                                  "RDATE:20480401T020000\n")) EVENT ("DTSTART;TZID=Z:20470501T120000\nDURATION:P366D"),
        "1@12:00=11h 367@12:00=8794h");
}

static void test_calendar_feed__prefers_tzdata_to_the_definition_in_the_feed (void **state)
{
    (void) state;
    assert_events (
        ZONE ("Europe/Berlin", ARIZONA) EVENT ("DTSTART" BERLIN "20470501T120000"), "1@12:00=10h 1@12:00=10h");
}

static void test_calendar_feed__marks_a_zone_that_nothing_defines (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART;TZID=Moon:20470501T120000") EVENT ("DTSTART:20470501T120000"),
        "1@12:00 1@12:00, 1@12:00 1@12:00");
    assert_true (feed.events[0].unknown_zone && !feed.events[1].unknown_zone);
    assert_string_equal (feed.texts[0].zones[0], "Moon");
    assert_events (ZONE ("Z", OBSERVANCE ("STANDARD", "16010101T000000", "+0100", "soon", ""))
                       EVENT ("DTSTART;TZID=Z:20470501T120000"),
        "1@12:00 1@12:00");
    assert_true (feed.events[0].unknown_zone);
}

static void test_calendar_feed__counts_the_hours_of_a_duration_exactly (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART" BERLIN "20471026T220000\nDURATION:PT8H"), "179@22:00=4292h 180@05:00=4300h");
    assert_events (EVENT ("DTSTART" BERLIN "20471026T220000\nDURATION:P1D"), "179@22:00=4292h 180@22:00=4317h");
}

static void test_calendar_feed__accepts_an_end_that_is_written_on_an_earlier_day (void **state)
{
    (void) state;
    assert_events (
        EVENT ("DTSTART;TZID=Asia/Tokyo:20470502T010000\nDTEND:20470501T200000Z"), "2@01:00=16h 2@05:00=20h");
}

static void test_calendar_feed__sends_no_written_day_through_a_zone_of_an_older_cluster (void **state)
{
    (void) state;
    read_components (EVENT ("DTSTART:20470501T000000Z\nDTEND:20470502T000000Z")
            EVENT ("DTSTART:20470502T000000Z\nDTEND:20470503T100000Z")
                EVENT ("DTSTART" BERLIN "20470504T000000\nDTEND" BERLIN "20470505T100000\nSTATUS:TENTATIVE"));
    calendar_feed_downgrade (&feed, 4);
    assert_listed ("1 2, 2 3=58h, 4 5");
    assert_true (feed.events[2].has_tentative);
    calendar_feed_downgrade (&feed, 3);
    assert_listed ("1 2, 2 3=58h, 4 5");
    assert_false (feed.events[2].has_tentative);
}

/* ---- series */

static void test_calendar_feed__ends_a_series_at_the_instant_of_until (void **state)
{
    (void) state;
    assert_count (EVENT ("DTSTART" BERLIN "20470501T170000\nRRULE:FREQ=WEEKLY;UNTIL=20470515T150000Z"), 3);
    assert_count (EVENT ("DTSTART" BERLIN "20470501T170000\nRRULE:FREQ=WEEKLY;UNTIL=20470522T145959Z"), 3);
    assert_count (EVENT ("DTSTART" BERLIN "20470501T080000\nRRULE:FREQ=WEEKLY;UNTIL=20470515T075959Z"), 3);
    assert_count (EVENT ("DTSTART;TZID=America/New_York:20470501T090000\nRRULE:FREQ=DAILY;UNTIL=20470504T000000Z"), 3);
}

static void test_calendar_feed__guesses_the_day_of_a_utc_time_without_a_zone (void **state)
{
    (void) state;
    assert_events (
        EVENT ("DTSTART;TZID=Moon:20470501T080000\nRRULE:FREQ=DAILY;UNTIL=20470502T230000Z\nEXDATE:20470501T230000Z"),
        "1@08:00 1@08:00, 3@08:00 3@08:00");
    assert_events (
        EVENT ("DTSTART:20470501T080000\nRRULE:FREQ=DAILY;UNTIL=20470503T035959Z"), "1@08:00 1@08:00, 2@08:00 2@08:00");
}

static void test_calendar_feed__gives_an_rdate_its_own_time_of_day (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART" BERLIN "20470501T080000\nDURATION:PT2H\nRDATE:20470503T190000Z"),
        "3@21:00=67h 3@23:00=69h, 1@08:00=6h 1@10:00=8h");
    assert_string_equal (uid_after_hash (0), "/28246");
    assert_events (EVENT ("DTSTART:20470501T080000\nDTEND:20470501T100000\nRDATE:20470503T190000Z"),
        "3=67h 3=69h, 1@08:00 1@10:00");
}

static void test_calendar_feed__lists_two_repetitions_of_one_day_under_different_uids (void **state)
{
    (void) state;
    assert_events (
        EVENT ("DTSTART:20470501T180000\nRDATE:20470501T080000,20470501T180000"), "1@08:00 1@08:00, 1@18:00 1@18:00");
    assert_string_equal (uid_after_hash (1), "/28244");
    assert_string_not_equal (feed.events[0].uid, feed.events[1].uid);
}

static void test_calendar_feed__excludes_an_instant_or_a_whole_date (void **state)
{
    (void) state;
    assert_count (EVENT ("DTSTART" BERLIN "20470501T080000\nRRULE:FREQ=DAILY;COUNT=2\nEXDATE:20470502T070000Z"), 2);
    assert_count (EVENT ("DTSTART" BERLIN
                         "20470501T010000\nRDATE:20470501T120000Z\nEXDATE;TZID=America/New_York:20470430T190000"),
        1);
    assert_count (EVENT ("DTSTART" BERLIN "20470501T010000\nRDATE:20470501T120000Z\nEXDATE;VALUE=DATE:20470501"), 0);
}

static void test_calendar_feed__a_repetition_that_is_named_in_utc_keeps_its_uid (void **state)
{
    (void) state;
    assert_count (EVENT ("DTSTART;TZID=Asia/Tokyo:20470501T080000\nRRULE:FREQ=DAILY;COUNT=2")
                      EVENT ("RECURRENCE-ID:20470501T230000Z\nDTSTART:20470520"),
        2);
    assert_string_equal (uid_after_hash (0), "/28245");
    assert_string_equal (uid_after_hash (1), "/28244");
}

static void test_calendar_feed__begins_weeks_on_the_day_of_wkst (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART:20470507\nRRULE:FREQ=WEEKLY;INTERVAL=2;WKST=SA;BYDAY=MO,TU;COUNT=2"), "7 7, 20 20");
}

static void test_calendar_feed__counts_a_daily_month_day_from_the_end (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART:20470531\nRRULE:FREQ=DAILY;BYMONTHDAY=-1;COUNT=2"), "31 31, 61 61");
}

static void test_calendar_feed__takes_an_empty_rule_for_none (void **state)
{
    (void) state;
    assert_events (EVENT ("DTSTART:20470501\nRRULE:"), "1 1");
    assert_string_equal (feed.events[0].uid, "a");
    assert_events (EVENT ("DTSTART:20470501\nRRULE:\nRRULE:FREQ=DAILY;COUNT=2"), "1 1, 2 2");
}

static void test_calendar_feed__refuses_rules_on_which_implementations_differ (void **state)
{
    static const char *const rules[] = {"YEARLY;BYWEEKNO=20", "WEEKLY;BYMONTHDAY=2", "WEEKLY;BYDAY=MO,FR;BYSETPOS=1",
        "MONTHLY;BYYEARDAY=1", "DAILY;BYHOUR=8,9", "YEARLY;RSCALE=HEBREW"};
    char event[200];
    (void) state;
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
        snprintf (event, sizeof event, EVENT ("DTSTART:20470501T080000\nRRULE:FREQ=%s"), rules[i]);
        read_components (event);
        assert_non_null (strstr (feed.error, "the event a repeats in a way that is not supported"));
        assert_int_equal (feed.count, 1);
    }
}

/* ---- limits */

static void test_calendar_feed__says_when_it_has_too_many_zones (void **state)
{
    static char events[1001 * 100];
    char *end = events;
    (void) state;
    for (int i = 0; i < 1000; i++)
        end += sprintf (end, EVENT ("DTSTART;TZID=Zone %d:20400501T080000"), i);
    (void) stpcpy (end, EVENT ("DTSTART" BERLIN "20470501T080000"));
    read_components (events);
    assert_non_null (strstr (feed.error, "the event a is beyond the limit of time zones"));
}

static void test_calendar_feed__says_when_the_rules_of_a_zone_take_too_long (void **state)
{
    static char events[400 * 100];
    char *end = stpcpy (events, ZONE ("Z", WINTER ("") SUMMER ("")));
    (void) state;
    for (int year = 2047; year < 9999; year += 20)
        end += sprintf (end, EVENT ("DTSTART;TZID=Z:%d0501T080000"), year);
    read_components (events);
    assert_non_null (strstr (feed.error, "the event a is beyond the limit of time zones"));
    assert_true (feed.events[0].has_start_ms);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_calendar_feed__keeps_the_highest_sequence),
        cmocka_unit_test (test_calendar_feed__keeps_events_that_only_share_a_uid),
        cmocka_unit_test (test_calendar_feed__keeps_the_highest_sequence_of_each_repetition),
        cmocka_unit_test (test_calendar_feed__gives_an_instant_at_midnight_in_utc),
        cmocka_unit_test (test_calendar_feed__gives_instants_from_midnight_to_midnight_in_a_zone),
        cmocka_unit_test (test_calendar_feed__reads_a_zone_that_the_feed_defines),
        cmocka_unit_test (test_calendar_feed__follows_the_history_of_a_defined_zone),
        cmocka_unit_test (test_calendar_feed__prefers_tzdata_to_the_definition_in_the_feed),
        cmocka_unit_test (test_calendar_feed__marks_a_zone_that_nothing_defines),
        cmocka_unit_test (test_calendar_feed__counts_the_hours_of_a_duration_exactly),
        cmocka_unit_test (test_calendar_feed__accepts_an_end_that_is_written_on_an_earlier_day),
        cmocka_unit_test (test_calendar_feed__sends_no_written_day_through_a_zone_of_an_older_cluster),
        cmocka_unit_test (test_calendar_feed__ends_a_series_at_the_instant_of_until),
        cmocka_unit_test (test_calendar_feed__guesses_the_day_of_a_utc_time_without_a_zone),
        cmocka_unit_test (test_calendar_feed__gives_an_rdate_its_own_time_of_day),
        cmocka_unit_test (test_calendar_feed__lists_two_repetitions_of_one_day_under_different_uids),
        cmocka_unit_test (test_calendar_feed__excludes_an_instant_or_a_whole_date),
        cmocka_unit_test (test_calendar_feed__a_repetition_that_is_named_in_utc_keeps_its_uid),
        cmocka_unit_test (test_calendar_feed__begins_weeks_on_the_day_of_wkst),
        cmocka_unit_test (test_calendar_feed__counts_a_daily_month_day_from_the_end),
        cmocka_unit_test (test_calendar_feed__takes_an_empty_rule_for_none),
        cmocka_unit_test (test_calendar_feed__refuses_rules_on_which_implementations_differ),
        cmocka_unit_test (test_calendar_feed__says_when_it_has_too_many_zones),
        cmocka_unit_test (test_calendar_feed__says_when_the_rules_of_a_zone_take_too_long),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
