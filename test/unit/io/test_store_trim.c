/* Sorted files of the log go when nobody needs them, and take nothing along that somebody does. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/store/log/wal_internal.h"
#include "test/support/store_fixture.h"

#define ENTRY_BYTES (32 * 1024)
#define TURNS_A_FILE 128
#ifdef MAITRED_LOG_TRIM_BY_COMPACTION
#define FILES_UNTIL_ONE_GOES 16 /* compaction starts at eight, in the background */
#else
#define FILES_UNTIL_ONE_GOES 4
#endif

/* Shard 1 will be busy. The others say nothing more: all that is known of them stands in the first sorted file. */
static void found_replicas (struct fixture_rig *rig)
{
    fixture_rig_init (rig);
    for (uint32_t shard = 1; shard <= 3; shard++)
        fixture_found (rig->turn, shard, 100 + shard);
    assert_int_equal (store_turn_compact (rig->turn, 4, 104, 0, 0, (struct bytes){0}), STATUS_OK);
    fixture_commit (rig->turn);
    assert_int_equal (store_turn_hard_state (rig->turn, 2, 102, 9, 555), STATUS_OK);
    assert_int_equal (store_turn_install (rig->turn, 2, 102, 6, 70, 8, BYTES_LITERAL ("members"), false), STATUS_OK);
    assert_int_equal (store_turn_remove (rig->turn, 3, 103), STATUS_OK);
    fixture_commit (rig->turn);
    assert_int_equal (store_log_renew (rig->store, NULL), STATUS_OK);
}

static void check_quiet_replicas (struct fixture_rig *rig)
{
    const struct store_replica *quiet = fixture_replica (&rig->recovered, 2, 102);
    assert_non_null (quiet);
    assert_true (quiet->term == 9 && quiet->vote == 555 && quiet->generation == 6);
    assert_true (quiet->compact_index == 70 && quiet->compact_term == 8);
    assert_string_equal (rig->recovered.configs[quiet - rig->recovered.replicas], "members");
    assert_non_null (fixture_replica (&rig->recovered, 4, 104));
    assert_null (fixture_replica (&rig->recovered, 3, 103));
}

/* One more entry of the busy one, whose log keeps so many. */
static void write_entry (struct fixture_rig *rig, uint64_t index, uint64_t kept)
{
    static const uint8_t payload[ENTRY_BYTES] = "payload";
    struct store_entry entry = {.index = index, .term = 1, .payload = bytes_of (payload, sizeof payload)};
    assert_int_equal (store_turn_append (rig->turn, 1, 101, 0, &entry, 1), STATUS_OK);
    if (index > kept)
        assert_int_equal (store_turn_compact (rig->turn, 1, 101, index - kept, 1, BYTES_LITERAL ("c")), STATUS_OK);
    fixture_commit (rig->turn);
    store_log_trim (rig->store);
}

static size_t sorted_files (const char *dir, uint64_t *oldest)
{
    uint64_t *files;
    size_t count;
    char *log = fixture_join (dir, "log");
    assert_int_equal (wal_list (log, ".sst", &files, &count), STATUS_OK);
    *oldest = count > 0 ? files[0] : 0;
    free (files);
    free (log);
    return count;
}

static void test_store_trim__files_go_and_all_that_is_needed_stays (void **state)
{
    (void) state;
    struct fixture_rig rig;
    uint64_t first, oldest, index = 0, kept = 5 * TURNS_A_FILE;
    found_replicas (&rig);
    sorted_files (rig.dir, &first);
    for (int life = 0; life < 2; life++) {
        for (int i = 0; i < 11 * TURNS_A_FILE; i++)
            write_entry (&rig, ++index, kept);
        assert_in_range (sorted_files (rig.dir, &oldest), 1, 15); /* 7 or 8, as the flushes fall */
        assert_true (oldest > first);
        fixture_rig_stop (&rig);
        fixture_rig_start (&rig, rig.dir);
        assert_false (store_log_holed (rig.store, NULL));
        assert_false (store_suspect (rig.store, NULL));
        assert_int_equal (rig.recovered.entries_count, kept);
        assert_int_equal (rig.recovered.entries[0].index, index - kept + 1);
        check_quiet_replicas (&rig);
    }
    assert_int_equal (store_turn_hard_state (rig.turn, 3, 103, 1, 0), STATUS_OK);
    assert_int_equal (store_turn_commit (rig.turn, NULL), STATUS_INVALID_ARGUMENT); /* it never comes back */
    fixture_rig_stop (&rig);
    fixture_rig_close (&rig);
}

static void test_store_trim__the_turn_that_let_a_file_go_may_be_lost (void **state)
{
    (void) state;
    struct fixture_rig rig;
    char path[FIXTURE_PATH_MAX * 2];
    uint64_t first, oldest;
    found_replicas (&rig);
    sorted_files (rig.dir, &first);
    uint64_t index = 0;
    do {
        assert_true (index < FILES_UNTIL_ONE_GOES * TURNS_A_FILE);
        write_entry (&rig, ++index, 1);
        sorted_files (rig.dir, &oldest);
        /* The memtable never fills, so that the last turn is still in a write-ahead file. */
        if (oldest == first && index % (TURNS_A_FILE * 3 / 4) == 0)
            assert_int_equal (store_log_renew (rig.store, NULL), STATUS_OK);
    } while (oldest == first);
    fixture_rig_stop (&rig);
    size_t size = fixture_newest (rig.dir, "log", ".log", path);
    assert_int_equal (truncate (path, (off_t) size - 100), 0);
    fixture_rig_start (&rig, rig.dir);
    assert_int_equal (fixture_replica (&rig.recovered, 1, 101)->last_index, index - 1);
    check_quiet_replicas (&rig);
    fixture_rig_stop (&rig);
    fixture_rig_close (&rig);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_store_trim__files_go_and_all_that_is_needed_stays),
        cmocka_unit_test (test_store_trim__the_turn_that_let_a_file_go_may_be_lost),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
