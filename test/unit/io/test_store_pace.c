/* The rate of the state's compaction: it follows the backlog, it is kept, and pacing loses no row. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>
#include <limits.h>

#include "node/core/clock.h"
#include "node/store/state/state_internal.h"
#include "node/store/state/state_pace.h"
#include "test/support/store_fixture.h"

#define SLOWEST STATE_PACE_BYTES_PER_S_MIN
#define FILES 12
#define ROWS 8 /* in each file */
#define ROW_BYTES ((size_t) 64 * 1024)

static void test_store_pace__rate_is_proportional_to_the_backlog_within_its_limits (void **state)
{
    (void) state;
    assert_int_equal (state_pace_bytes_per_s (0, 48), SLOWEST);
    assert_int_equal (state_pace_bytes_per_s (48, 48), SLOWEST);
    assert_int_equal (state_pace_bytes_per_s (72, 48), SLOWEST * 3 / 2);
    assert_int_equal (state_pace_bytes_per_s (144, 48), SLOWEST * 3);
    assert_int_equal (state_pace_bytes_per_s (48 * STATE_PACE_FACTOR_MAX, 48), SLOWEST * STATE_PACE_FACTOR_MAX);
    assert_int_equal (state_pace_bytes_per_s (INT_MAX, 48), SLOWEST * STATE_PACE_FACTOR_MAX);
    assert_int_equal (state_pace_bytes_per_s (1, 0), SLOWEST * STATE_PACE_FACTOR_MAX);
}

static void write_file (struct store *store, uint8_t file)
{
    static uint8_t value[ROW_BYTES];
    struct store_batch *batch = store_batch_new (1, 7, 0, file + 1u, 1);
    memset (value, file, sizeof value);
    for (uint8_t row = 0; row < ROWS; row++)
        assert_int_equal (
            store_batch_put (batch, bytes_of ((uint8_t[]){row, file}, 2), bytes_of (value, sizeof value)), STATUS_OK);
    assert_int_equal (store_state_write (store, &batch, 1, NULL), STATUS_OK);
    store_batch_destroy (&batch);
}

static void assert_file (struct store *store, uint8_t file)
{
    for (uint8_t row = 0; row < ROWS; row++) {
        uint8_t *value;
        size_t len;
        assert_int_equal (
            store_state_get (store, 1, 7, 0, bytes_of ((uint8_t[]){row, file}, 2), &value, &len), STATUS_OK);
        assert_int_equal (len, ROW_BYTES);
        assert_int_equal (value[len - 1], file);
        free (value);
    }
}

static void test_store_pace__compaction_keeps_the_rate_of_its_backlog_and_all_rows (void **state)
{
    (void) state;
    struct fixture_rig rig;
    fixture_rig_init (&rig);
    struct database *database = &rig.store->state;
    /* The pace reads these options; the open database keeps its own trigger, so it compacts nothing by itself. */
    rocksdb_options_set_level0_file_num_compaction_trigger (database->options, 2);
    for (uint8_t file = 0; file < FILES; file++)
        write_file (rig.store, file);
    int backlog = database_level0_files (database);
    size_t bytes_per_s = atomic_load (&database->pace_bytes_per_s);
    assert_true (backlog > 2);
    assert_int_equal (bytes_per_s, state_pace_bytes_per_s (backlog, 2));

    uint64_t begun_us = clock_us ();
    rocksdb_compact_range (database->db, NULL, 0, NULL, 0);
    uint64_t paced_bytes = ROW_BYTES * ROWS * (FILES - 1); /* the first and the last slice do not wait */
    assert_true (clock_us () - begun_us >= paced_bytes * 1000000 / bytes_per_s);
    assert_int_equal (database_level0_files (database), 0);
    for (uint8_t file = 0; file < FILES; file++)
        assert_file (rig.store, file);

    write_file (rig.store, FILES);
    assert_int_equal (atomic_load (&database->pace_bytes_per_s), SLOWEST);
    fixture_rig_stop (&rig);
    fixture_rig_close (&rig);
}

static void test_store_pace__a_paced_write_back_pauses_between_shards_and_writes_them_all (void **state)
{
    (void) state;
    static const uint8_t value[ROW_BYTES];
    struct store_batch *batches[FILES];
    struct fixture_rig rig;
    atomic_bool paced = true;
    fixture_rig_init (&rig);
    for (uint32_t shard = 0; shard < FILES; shard++) {
        batches[shard] = store_batch_new (shard, 7, 0, 1, 1);
        for (uint8_t row = 0; row < ROWS; row++)
            assert_int_equal (
                store_batch_put (batches[shard], bytes_of (&row, 1), bytes_of (value, sizeof value)), STATUS_OK);
    }
    uint64_t begun_us = clock_us (), paced_bytes = ROW_BYTES * ROWS * (FILES - 1);
    assert_int_equal (store_state_write_paced (rig.store, batches, FILES, &paced, NULL), STATUS_OK);
    assert_true (clock_us () - begun_us >= paced_bytes * 1000000 / STATE_PACE_WRITE_BACK_BYTES_PER_S);
    for (uint32_t shard = 0; shard < FILES; shard++) {
        uint8_t row = ROWS - 1, *stored;
        size_t len;
        assert_int_equal (store_state_get (rig.store, shard, 7, 0, bytes_of (&row, 1), &stored, &len), STATUS_OK);
        assert_int_equal (len, ROW_BYTES);
        free (stored);
        store_batch_destroy (&batches[shard]);
    }
    fixture_rig_stop (&rig);
    fixture_rig_close (&rig);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_store_pace__rate_is_proportional_to_the_backlog_within_its_limits),
        cmocka_unit_test (test_store_pace__compaction_keeps_the_rate_of_its_backlog_and_all_rows),
        cmocka_unit_test (test_store_pace__a_paced_write_back_pauses_between_shards_and_writes_them_all),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
