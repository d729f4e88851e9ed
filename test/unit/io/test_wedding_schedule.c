/* The text of the wedding exercise's schedules. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "router/wedding/schedule.h"

#define SLOTS 550

/* Each step is written as its time, + for release or - for block, h, b or * for the service, and its range. */
static void assert_steps (const char *text, const char *expected)
{
    struct schedule schedule;
    char why[WHY_SIZE], shown[400] = "";
    if (!schedule_parse (&schedule, text, SLOTS, why))
        fail_msg ("%s: %s", text, why);
    for (size_t i = 0; i < schedule.count; i++) {
        const struct step *step = &schedule.steps[i];
        size_t len = strlen (shown);
        snprintf (shown + len, sizeof shown - len, "%s%" PRIu64 "%c%c%u-%u", i > 0 ? " " : "", step->at_s,
            step->block ? '-' : '+', "hb*"[step->service], step -> first, step -> last);
    }
    schedule_close (&schedule);
    assert_string_equal (shown, expected);
}

static void test_wedding_schedule__lines_become_steps_in_the_order_of_time (void **state)
{
    (void) state;
    assert_steps ("at 0s block 1-550", "0-*1-550");
    assert_steps ("at 1d2h3m4s release hotel 9 - 7,12", "93784+h7-9 93784+h12-12");
    assert_steps ("at 5m release band 3-1, 8-9 every 30s", "300+b3-3 330+b2-2 360+b1-1 390+b8-8 420+b9-9");
    assert_steps ("at 2s release 1\nat 1s block both 1\nat 2s block 1", "1-*1-1 2+*1-1 2-*1-1");
    assert_steps ("\xef\xbb\xbf# Monday\r\n\r\n\tAt 366d Block 4 # late\r\n", "31622400-*4-4");
}

static void test_wedding_schedule__a_mistake_is_named_with_its_line (void **state)
{
    (void) state;
    static const char *const cases[][2] = {{"", "The schedule has no steps"}, {"# only\n", "The schedule has no steps"},
        {"block 1", "Line 1: Begin with a time"}, {"\n\nat 5 block 1", "Line 3: Write a time"},
        {"at 5min block 1", "Line 1: Write a time"}, {"at 1s1h block 1", "Line 1: Write a time"},
        {"at 99999999999999999999s block 1", "Line 1: Write a time"}, {"at 367d block 1", "Line 1: A time can be"},
        {"at 1s close 1", "Line 1: The action"}, {"at 1s blocks 1", "Line 1: The action"},
        {"at 1s block hall 1", "Line 1: Write the slots"}, {"at 1s block\n1", "Line 1: Write the slots"},
        {"at 1s block 1,", "Line 1: Write the slots"}, {"at 1s block 1-", "Line 1: Write the slots"},
        {"at 1s block 0", "Line 1: There is no slot 0"}, {"at 1s block 1-551", "Line 1: There is no slot 551"},
        {"at 1s block 1 2", "Line 1: There is unexpected"}, {"at 1s block 1 every", "Line 1: Write a time"},
        {"at 1s block 1 every 0s", "Line 1: The time after"},
        {"at 1s block 1-550,1-550,1-550,1-550,1-550,1-550,1-550,1-151 every 1s", "Line 1: A schedule can have"}};
    struct schedule schedule;
    char why[WHY_SIZE];
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        if (schedule_parse (&schedule, cases[i][0], SLOTS, why) || strstr (why, cases[i][1]) != why)
            fail_msg ("%s: %s", cases[i][0], why);
        assert_true (schedule.steps == NULL && schedule.count == 0);
    }
}

static void test_wedding_schedule__an_action_is_one_line_without_a_time (void **state)
{
    (void) state;
    static const char *const wrong[] = {"block 1\nrelease 2", "block 1 # 2", "block 1-3 every 1s", "at 0s block 1"};
    struct schedule schedule;
    char why[WHY_SIZE];
    assert_true (schedule_parse_action (&schedule, "release band 4, 1-2", SLOTS, why));
    assert_true (schedule.count == 2 && schedule.steps[1].last == 2 && schedule.steps[1].service == 1);
    schedule_close (&schedule);
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_false (schedule_parse_action (&schedule, wrong[i], SLOTS, why));
        assert_null (strstr (why, "Line"));
    }
}

static void test_wedding_schedule__a_browsers_line_ends_are_removed (void **state)
{
    (void) state;
    char text[] = "a\r\nb\r\n";
    schedule_normalise (text);
    assert_string_equal (text, "a\nb\n");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_wedding_schedule__lines_become_steps_in_the_order_of_time),
        cmocka_unit_test (test_wedding_schedule__a_mistake_is_named_with_its_line),
        cmocka_unit_test (test_wedding_schedule__an_action_is_one_line_without_a_time),
        cmocka_unit_test (test_wedding_schedule__a_browsers_line_ends_are_removed),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
