/* Bulk rows, such as the chunks of photos, never take the memory of the rows that bookings read. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/table_world.h"

#define ROWS 50
#define BULK_BYTES 20000

static const uint8_t tags[] = {STATE_BULK_TAG - 100, STATE_BULK_TAG - 1, STATE_BULK_TAG, STATE_BULK_TAG + 1};
static struct world world;

static size_t value_len (uint8_t tag)
{
    return tag == STATE_BULK_TAG ? BULK_BYTES : 10;
}

static void put_rows (void)
{
    static uint8_t value[BULK_BYTES];
    for (size_t i = 0; i < sizeof tags * ROWS; i++) {
        uint8_t key[2] = {tags[i / ROWS], (uint8_t) (i % ROWS)};
        memset (value, key[1], sizeof value);
        state_put (table_state (world.table), bytes_of (key, sizeof key), bytes_of (value, value_len (key[0])));
    }
}

static void write_all (void)
{
    struct store_batch *batch = NULL;
    assert_int_equal (table_write_back_begin (world.table, ++world.applied, 1), STATUS_OK);
    while (!table_write_back_step (world.table, 1000, &batch))
        continue;
    assert_int_equal (store_state_write (world.store, &batch, 1, NULL), STATUS_OK);
    store_batch_destroy (&batch);
    table_write_back_done (world.table);
}

/* All rows can be read, and memory holds exactly the ordinary ones before and after that. */
static void assert_only_bulk_is_left_out (void)
{
    assert_int_equal (table_entries (world.table), (sizeof tags - 1) * ROWS);
    for (size_t i = 0; i < sizeof tags * ROWS; i++) {
        uint8_t key[2] = {tags[i / ROWS], (uint8_t) (i % ROWS)};
        struct bytes value;
        assert_true (state_get (table_state (world.table), bytes_of (key, sizeof key), &value));
        assert_true (value.len == value_len (key[0]) && value.data[value.len - 1] == key[1]);
    }
    assert_int_equal (table_entries (world.table), (sizeof tags - 1) * ROWS);
    table_check (world.table);
}

static void test_table_bulk__is_evicted_first_and_never_loaded (void **state)
{
    (void) state;
    world_open (&world, 1);
    put_rows ();
    assert_int_equal (table_evict_bulk (world.table, SIZE_MAX, 1000), 0); /* nothing is written yet */
    write_all ();
    assert_true (table_evict_bulk (world.table, SIZE_MAX, 1000) >= (size_t) ROWS * BULK_BYTES);
    assert_only_bulk_is_left_out ();

    table_destroy (&world.table);
    world.table = table_new (world.store, &world.budget, 1, 7, 0, false);
    table_warm_begin (world.table);
    while (!table_warm_step (world.table, 7))
        continue;
    assert_false (table_complete (world.table));
    assert_only_bulk_is_left_out ();

    uint8_t key[2] = {STATE_BULK_TAG, 3};
    struct bytes value;
    state_remove (table_state (world.table), bytes_of (key, sizeof key));
    (void) table_evict_bulk (world.table, SIZE_MAX, 1000);
    assert_false (state_get (table_state (world.table), bytes_of (key, sizeof key), &value));
    write_all ();
    (void) table_evict (world.table, SIZE_MAX, 1000);
    assert_false (state_get (table_state (world.table), bytes_of (key, sizeof key), &value));
    assert_false (table_failed (world.table));
    world_close (&world);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_table_bulk__is_evicted_first_and_never_loaded),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
