#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/shard/log_time.h"

#define DAY_MS UINT64_C (86400000)
#define WALL_MS UINT64_C (1790000000000)

/* A warm clock at WALL_MS, anchored at monotonic 1000. */
static struct log_time warm (void)
{
    struct log_time time;
    log_time_init (&time, WALL_MS - 1, 1000);
    log_time_applied (&time, WALL_MS, 1000, true);
    return time;
}

static void test_log_time__runs_with_the_monotonic_clock (void **state)
{
    (void) state;
    struct log_time time = warm ();
    assert_int_equal (log_time_stamp (&time, 1500, 0), WALL_MS + 500);
    assert_int_equal (log_time_stamp (&time, 1500, 0), WALL_MS + 500);
    assert_int_equal (log_time_now (&time, 2500, 0), WALL_MS + 1500);
}

static void test_log_time__cold_start_steps_forward_to_the_median (void **state)
{
    (void) state;
    struct log_time time;
    log_time_init (&time, WALL_MS - DAY_MS, 1000);
    assert_false (log_time_ready (&time, 0));
    assert_true (log_time_ready (&time, WALL_MS));
    assert_int_equal (log_time_stamp (&time, 1010, WALL_MS), WALL_MS);
    /* warm from here on: another day ahead is slewed towards, not jumped to */
    assert_int_equal (log_time_stamp (&time, 2010, WALL_MS + DAY_MS), WALL_MS + 1000 + 101);
}

static void test_log_time__an_entry_without_time_leaves_it_cold (void **state)
{
    (void) state;
    struct log_time time;
    log_time_init (&time, 0, 1000);
    log_time_applied (&time, 0, 1100, true); /* a leader's no-op */
    assert_false (log_time_ready (&time, 0));
    assert_int_equal (log_time_stamp (&time, 1200, WALL_MS), WALL_MS);
}

static void test_log_time__cold_start_never_steps_back (void **state)
{
    (void) state;
    struct log_time time;
    log_time_init (&time, WALL_MS, 1000);
    assert_int_equal (log_time_stamp (&time, 1000, WALL_MS - DAY_MS), WALL_MS);
}

static void test_log_time__x4_ten_years_ahead_push_by_a_tenth_at_most (void **state)
{
    (void) state;
    struct log_time time = warm ();
    uint64_t wall_ms = WALL_MS + 3650 * DAY_MS, last_ms = WALL_MS;
    for (uint64_t mono_ms = 1001; mono_ms <= 61000; mono_ms++) {
        uint64_t stamp_ms = log_time_stamp (&time, mono_ms, wall_ms);
        assert_true (stamp_ms >= last_ms);
        last_ms = stamp_ms;
    }
    assert_in_range (last_ms, WALL_MS + 60000, WALL_MS + 66000); /* a minute, and a tenth of it */
    assert_in_range (last_ms, WALL_MS + 65900, WALL_MS + 66000); /* stamps every millisecond slew as well */
}

static void test_log_time__behind_slows_down_but_never_goes_back (void **state)
{
    (void) state;
    struct log_time time = warm ();
    uint64_t last_ms = WALL_MS;
    for (uint64_t mono_ms = 1100; mono_ms <= 61000; mono_ms += 100) {
        uint64_t stamp_ms = log_time_stamp (&time, mono_ms, WALL_MS - DAY_MS);
        assert_true (stamp_ms > last_ms);
        last_ms = stamp_ms;
    }
    assert_in_range (last_ms, WALL_MS + 54000, WALL_MS + 54100);
}

static void test_log_time__a_busy_shard_slows_down_as_well (void **state)
{
    (void) state;
    struct log_time time = warm ();
    uint64_t last_ms = WALL_MS;
    for (uint64_t mono_ms = 1001; mono_ms <= 61000; mono_ms++) {
        uint64_t stamp_ms = log_time_stamp (&time, mono_ms, WALL_MS - DAY_MS);
        assert_true (stamp_ms >= last_ms);
        last_ms = stamp_ms;
    }
    assert_in_range (last_ms, WALL_MS + 54000, WALL_MS + 54100);
}

static void test_log_time__reaches_the_median_and_stays (void **state)
{
    (void) state;
    struct log_time time = warm ();
    for (uint64_t mono_ms = 1010; mono_ms <= 31000; mono_ms += 10)
        (void) log_time_stamp (&time, mono_ms, WALL_MS + (mono_ms - 1000) + 2000);
    assert_int_equal (log_time_stamp (&time, 31000, WALL_MS + 32000), WALL_MS + 32000);
    assert_int_equal (log_time_stamp (&time, 41000, WALL_MS + 42000), WALL_MS + 42000);
}

static void test_log_time__own_stamps_keep_their_anchor (void **state)
{
    (void) state;
    struct log_time time = warm ();
    for (uint64_t mono_ms = 1001; mono_ms <= 2000; mono_ms++) {
        uint64_t stamp_ms = log_time_stamp (&time, mono_ms, 0);
        log_time_applied (&time, stamp_ms, mono_ms + 1, true); /* commit latency must not be lost */
    }
    assert_int_equal (log_time_now (&time, 2000, 0), WALL_MS + 1000);
}

static void test_log_time__follower_takes_the_leaders_time (void **state)
{
    (void) state;
    struct log_time time = warm ();
    log_time_applied (&time, WALL_MS + 5000, 1100, true);
    assert_int_equal (log_time_stamp (&time, 1200, 0), WALL_MS + 5100);
    assert_false (log_time_off (&time, 1200, WALL_MS + 5100 + LOG_TIME_OFF_MS));
    assert_true (log_time_off (&time, 1200, WALL_MS + 5100 + 2 * LOG_TIME_OFF_MS));
}

static void test_log_time__a_cold_leader_without_a_median_goes_on_without_a_step (void **state)
{
    (void) state;
    struct log_time time;
    log_time_init (&time, WALL_MS, 1000);
    log_time_wait (&time, 1500, 0, false); /* a follower waits for nothing */
    log_time_wait (&time, 2000, 0, true);
    log_time_wait (&time, 1999 + LOG_TIME_PATIENCE_MS, 0, true);
    assert_false (log_time_ready (&time, 0));
    log_time_wait (&time, 2000 + LOG_TIME_PATIENCE_MS, 0, true);
    assert_true (log_time_ready (&time, 0));
    /* The median that comes later is approached, not jumped to. */
    assert_in_range (log_time_stamp (&time, 2000 + LOG_TIME_PATIENCE_MS, WALL_MS + UINT64_C (315360000000)),
        WALL_MS + 1000 + LOG_TIME_PATIENCE_MS, WALL_MS + 1200 + LOG_TIME_PATIENCE_MS + LOG_TIME_PATIENCE_MS / 10);
}

static void test_log_time__a_new_shard_waits_for_the_median (void **state)
{
    (void) state;
    struct log_time time;
    log_time_init (&time, 0, 1000);
    log_time_wait (&time, 2000, 0, true);
    log_time_wait (&time, 20000 + LOG_TIME_PATIENCE_MS, 0, true);
    assert_false (log_time_ready (&time, 0));
    assert_int_equal (log_time_stamp (&time, 30000, WALL_MS), WALL_MS);
}

static void test_log_time__counts_a_suspension (void **state)
{
    (void) state;
    struct log_time time = warm ();
    log_time_slept (&time, 3600000);
    assert_int_equal (log_time_stamp (&time, 1500, 0), WALL_MS + 3600500);
    log_time_init (&time, 0, 1000);
    log_time_slept (&time, 3600000); /* a shard that has no time yet */
    assert_int_equal (log_time_stamp (&time, 1500, WALL_MS), WALL_MS);
}

#define AHEAD_MS 600000

/* All clocks of a paused virtual machine stand still; its wall clock is set later. */
static void test_log_time__a_caller_who_bears_the_median_out_ends_a_pause (void **state)
{
    (void) state;
    const uint64_t now_ms = WALL_MS + 3600000;
    struct log_time time = warm ();
    assert_false (log_time_called (&time, now_ms, AHEAD_MS, 1000, 0)); /* nobody knows the time */
    assert_true (log_time_called (&time, WALL_MS + AHEAD_MS, AHEAD_MS, 1000, 0));
    assert_int_equal (log_time_stamp (&time, 1000, 0), WALL_MS);
    assert_true (log_time_called (&time, now_ms + 500, AHEAD_MS, 1000, now_ms));
    assert_int_equal (log_time_stamp (&time, 1000, now_ms), now_ms);
    assert_int_equal (log_time_stamp (&time, 2000, 0), now_ms + 1000); /* and goes on from there */
}

static void test_log_time__x4_neither_all_clocks_nor_a_caller_alone_make_it_step (void **state)
{
    (void) state;
    static const uint64_t wrong_ms[] = {3600000, 3650 * DAY_MS};
    for (int i = 0; i < 2; i++) {
        struct log_time time = warm ();
        /* All clocks are wrong, the caller's is not; then the other way round. */
        assert_true (log_time_called (&time, WALL_MS, AHEAD_MS, 1000, WALL_MS + wrong_ms[i]));
        assert_int_equal (log_time_stamp (&time, 1000, WALL_MS + wrong_ms[i]), WALL_MS);
        assert_true (log_time_called (&time, WALL_MS + wrong_ms[i], AHEAD_MS, 1000, WALL_MS));
        assert_int_equal (log_time_stamp (&time, 1000, WALL_MS), WALL_MS);
    }
    struct log_time behind = warm (); /* by a quarter of an hour, as the caller knows, and not by a day */
    assert_true (log_time_called (&behind, WALL_MS + 900000, AHEAD_MS, 1000, WALL_MS + DAY_MS));
    assert_int_equal (log_time_stamp (&behind, 1000, WALL_MS + DAY_MS), WALL_MS);
    struct log_time time = warm (); /* nobody pauses a machine for ten years */
    assert_true (log_time_called (&time, WALL_MS + wrong_ms[1], AHEAD_MS, 1000, WALL_MS + wrong_ms[1]));
    assert_int_equal (log_time_stamp (&time, 1000, WALL_MS + wrong_ms[1]), WALL_MS);
}

static void test_log_time__counts_a_suspension_once_if_it_has_stepped_before_noticing (void **state)
{
    (void) state;
    const uint64_t slept_ms = DAY_MS / 2, wall_ms = WALL_MS + 100 + slept_ms;
    struct log_time leader = warm (), follower = warm ();
    assert_true (log_time_called (&leader, wall_ms, 600000, 1100, wall_ms));
    log_time_applied (&follower, log_time_stamp (&leader, 1100, wall_ms), 1100, true);
    assert_int_equal (log_time_missed (&leader, slept_ms, 1100), 0);
    assert_int_equal (log_time_missed (&follower, slept_ms, 1100), 0);
    assert_int_equal (log_time_missed (&leader, slept_ms, 1101), slept_ms);
}

static void test_log_time__a_step_just_before_a_suspension_does_not_hide_it (void **state)
{
    (void) state;
    struct log_time follower, stepped = warm ();
    log_time_init (&follower, 0, 0);
    log_time_applied (&follower, WALL_MS, 1000, true); /* its first entry */
    log_time_wake (&follower, 1000, DAY_MS, 1000, WALL_MS + DAY_MS);
    assert_int_equal (log_time_now (&follower, 1000, 0), WALL_MS + DAY_MS);

    log_time_applied (&stepped, WALL_MS + DAY_MS, 1000, true); /* this step came after the suspension */
    log_time_wake (&stepped, 1000, DAY_MS, 1000, WALL_MS + DAY_MS);
    assert_int_equal (log_time_now (&stepped, 1000, 0), WALL_MS + DAY_MS);
}

static void test_log_time__an_entry_from_before_a_suspension_does_not_tell_the_time (void **state)
{
    (void) state;
    struct log_time standby;
    log_time_init (&standby, 0, 0);
    log_time_wake (&standby, 1000, DAY_MS, 990, WALL_MS + DAY_MS);
    log_time_applied (&standby, WALL_MS, 1050, true);
    assert_int_equal (log_time_stamp (&standby, 2000, WALL_MS + DAY_MS + 1000), WALL_MS + DAY_MS + 1000);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_log_time__counts_a_suspension),
        cmocka_unit_test (test_log_time__a_step_just_before_a_suspension_does_not_hide_it),
        cmocka_unit_test (test_log_time__an_entry_from_before_a_suspension_does_not_tell_the_time),
        cmocka_unit_test (test_log_time__counts_a_suspension_once_if_it_has_stepped_before_noticing),
        cmocka_unit_test (test_log_time__a_caller_who_bears_the_median_out_ends_a_pause),
        cmocka_unit_test (test_log_time__x4_neither_all_clocks_nor_a_caller_alone_make_it_step),
        cmocka_unit_test (test_log_time__runs_with_the_monotonic_clock),
        cmocka_unit_test (test_log_time__cold_start_steps_forward_to_the_median),
        cmocka_unit_test (test_log_time__an_entry_without_time_leaves_it_cold),
        cmocka_unit_test (test_log_time__cold_start_never_steps_back),
        cmocka_unit_test (test_log_time__x4_ten_years_ahead_push_by_a_tenth_at_most),
        cmocka_unit_test (test_log_time__behind_slows_down_but_never_goes_back),
        cmocka_unit_test (test_log_time__a_busy_shard_slows_down_as_well),
        cmocka_unit_test (test_log_time__reaches_the_median_and_stays),
        cmocka_unit_test (test_log_time__own_stamps_keep_their_anchor),
        cmocka_unit_test (test_log_time__follower_takes_the_leaders_time),
        cmocka_unit_test (test_log_time__a_cold_leader_without_a_median_goes_on_without_a_step),
        cmocka_unit_test (test_log_time__a_new_shard_waits_for_the_median),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
