/* Time zones from the machine's files: the same offsets as the C library's, on both days of summer time, for years. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "schemas/zone/zone_file.h"

#define NOW INT64_C (1798000000) /* 2026-12-23 */
#define DAY INT64_C (86400)

static struct zone_room room;
static struct time_zone zone;

static const struct time_zone *open_zone (const char *name)
{
    assert_null (zone_file_read (name, NOW, &room, &zone));
    assert_true (zone_is_valid (&zone));
    return &zone;
}

/* Every six hours from 2017 to 2046: thus both sides of each change. */
static void compare (const char *name)
{
    if (zone_file_read (name, NOW, &room, &zone) != NULL)
        fail_msg ("%s does not read", name);
    setenv ("TZ", name, 1);
    tzset ();
    for (int64_t at = NOW - 9 * 365 * DAY; at < NOW + 19 * 365 * DAY; at += 6 * 3600) {
        struct tm there;
        time_t seconds = (time_t) at;
        localtime_r (&seconds, &there);
        if (zone_offset (&zone, at) != there.tm_gmtoff)
            fail_msg ("%s at %lld: %lld, not %ld", name, (long long) at, (long long) zone_offset (&zone, at),
                there.tm_gmtoff);
    }
    setenv ("TZ", "UTC", 1);
    tzset ();
}

static void test_zone__every_zone_is_as_the_library_has_it (void **state)
{
    (void) state;
    FILE *names = fopen ("/usr/share/zoneinfo/tzdata.zi", "re");
    char line[200], name[100];
    unsigned count = 0;
    assert_non_null (names);
    while (fgets (line, sizeof line, names) != NULL)
        if (sscanf (line, "Z %99s", name) == 1) {
            compare (name);
            count++;
        }
    fclose (names);
    assert_true (count > 300);
}

static void test_zone__an_hour_is_left_out_in_spring_and_comes_twice_in_autumn (void **state)
{
    (void) state;
    const struct time_zone *london = open_zone ("Europe/London");
    const int64_t spring = INT64_C (20905) * DAY, autumn = INT64_C (21122) * DAY; /* 2027-03-28, 2027-10-31 */
    int64_t times[2];
    assert_int_equal (zone_times (london, spring, times), 1);
    assert_int_equal (times[0], spring);
    assert_int_equal (zone_times (london, spring + 3600, times), 0);
    assert_int_equal (zone_times (london, spring + 2 * 3600, times), 1);
    assert_int_equal (times[0], spring + 3600);
    assert_int_equal (zone_times (london, autumn + 3600, times), 2);
    assert_int_equal (times[0], autumn);
    assert_int_equal (times[1], autumn + 3600);
    /* So the one day has 23 hours and the other 25. */
    assert_int_equal (
        zone_first_bucket (london, 20906, ZONE_HOUR_S) - zone_first_bucket (london, 20905, ZONE_HOUR_S), 23);
    assert_int_equal (
        zone_first_bucket (london, 21123, ZONE_HOUR_S) - zone_first_bucket (london, 21122, ZONE_HOUR_S), 25);
    assert_int_equal (zone_day (london, autumn - 1800), 21122);
    assert_int_equal (zone_day (NULL, autumn - 1800), 21121);
    /* Hours that are UTC's begin at half past in India. */
    assert_int_equal (zone_first_bucket (open_zone ("Asia/Kolkata"), 1, ZONE_HOUR_S), 19);
}

static void test_zone__what_is_none_is_refused (void **state)
{
    (void) state;
    static const char *const wrong[] = {"", "London", "Europe", "../../etc/passwd", "/etc/passwd", "europe/LONDON",
        "tzdata.zi", "Europe/London ", "America/Argentina/ComodRivadaviaComodRivadaviaComodRivadaviaComodRivadavia"};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        assert_non_null (zone_file_read (wrong[i], NOW, &room, &zone));
}

static void test_zone__a_former_name_needs_no_file_of_its_own (void **state)
{
    static const char *const installed[] = {"tzdata.zi", "America"}; /* but not US/ */
    char folder[] = "/tmp/zones-XXXXXX", paths[2][64], target[64];
    (void) state;
    assert_non_null (mkdtemp (folder));
    for (size_t i = 0; i < 2; i++) {
        snprintf (paths[i], sizeof paths[i], "%s/%s", folder, installed[i]);
        snprintf (target, sizeof target, "/usr/share/zoneinfo/%s", installed[i]);
        assert_int_equal (symlink (target, paths[i]), 0);
    }
    const char *unknown = zone_file_read_in (folder, "US/Arizon", NOW, &room, &zone);
    const char *former = zone_file_read_in (folder, "US/Arizona", NOW, &room, &zone);
    unlink (paths[0]);
    unlink (paths[1]);
    rmdir (folder);
    assert_non_null (unknown);
    assert_null (former);
    assert_int_equal (zone.offset_s, -7 * 3600);
    assert_string_equal (room.name, "US/Arizona");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_zone__every_zone_is_as_the_library_has_it),
        cmocka_unit_test (test_zone__an_hour_is_left_out_in_spring_and_comes_twice_in_autumn),
        cmocka_unit_test (test_zone__a_former_name_needs_no_file_of_its_own),
        cmocka_unit_test (test_zone__what_is_none_is_refused),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
