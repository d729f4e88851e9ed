#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/table_world.h"

static void agree (bool evict, uint64_t seed)
{
    static struct world world;
    world_open (&world, seed);
    for (int i = 0; i < 6000; i++) {
        step (&world, evict);
        if (i % 400 == 0) {
            table_check (world.table);
            check_scan (&world, true);
        }
    }
    assert_false (table_failed (world.table));
    assert_int_equal (table_complete (world.table), !evict);
    assert_true (world.frozen_applied > 20);
    world_close (&world);
}

static void test_table__agrees_with_a_sorted_array_while_writing_back (void **state)
{
    (void) state;
    agree (false, 11);
}

static void test_table__agrees_with_a_sorted_array_while_evicting (void **state)
{
    (void) state;
    agree (true, 22);
    for (uint64_t seed = 333; seed < 338; seed++)
        agree (true, seed);
}

static void test_table__loads_what_it_wrote_and_hashes_alike (void **state)
{
    (void) state;
    static struct world world;
    world_open (&world, 5);
    struct table *memory = table_new (NULL, NULL, 1, 7, 0, true); /* no store: what the simulator uses */
    for (int i = 0; i < 3000; i++)
        change (&world);
    for (size_t i = 0; i < world.n; i++) {
        const struct row *row = &world.rows[i];
        state_put (table_state (memory), row_key (row), BYTES_LITERAL ("first"));
        if (row->there)
            state_put (table_state (memory), row_key (row), bytes_of (row->value, row->value_len));
        else
            state_remove (table_state (memory), row_key (row));
    }
    table_check (memory);
    uint64_t hash = table_hash (memory);
    assert_int_equal (table_hash (world.table), hash);
    flush (&world);
    assert_int_equal (table_dirty_bytes (world.table), 0);
    assert_int_equal (table_hash (world.table), hash);
    for (int i = 0; i < 3; i++)
        table_evict (world.table, SIZE_MAX, KEYS * 2);
    assert_false (table_complete (world.table));
    assert_true (table_entries (world.table) < 10);
    assert_int_equal (table_hash (world.table), hash);
    assert_true (table_entries (world.table) < 10); /* hashing brought nothing in */

    struct table *loaded = table_new (world.store, &world.budget, 1, 7, 0, true);
    assert_int_equal (table_load_all (loaded, NULL), STATUS_OK);
    assert_true (table_complete (loaded));
    assert_int_equal (table_written_index (loaded), world.frozen_applied);
    assert_int_equal (table_hash (loaded), hash);
    table_destroy (&loaded);

    size_t full = world.budget.max_bytes;
    world.budget.max_bytes = world.budget.used_bytes + 20000; /* too little for all of it */
    loaded = table_new (world.store, &world.budget, 1, 7, 0, true);
    assert_int_equal (table_load_all (loaded, NULL), STATUS_OK);
    assert_false (table_complete (loaded));
    assert_int_equal (table_hash (loaded), hash);
    table_destroy (&loaded);
    world.budget.max_bytes = full;

    const struct row *last = &world.rows[world.n - 1];
    state_put (table_state (memory), row_key (last), BYTES_LITERAL ("other"));
    assert_int_not_equal (table_hash (memory), hash);
    table_destroy (&memory);
    world_close (&world);
}

static void test_table__changed_during_a_write_back_stays_dirty (void **state)
{
    (void) state;
    static struct world world;
    world_open (&world, 5);
    struct state *view = table_state (world.table);
    struct store_batch *batch = NULL;
    struct store_error error = {0};
    struct bytes value;
    state_put (view, BYTES_LITERAL ("copied"), BYTES_LITERAL ("1"));
    state_put (view, BYTES_LITERAL ("pending"), BYTES_LITERAL ("1"));
    state_put (view, BYTES_LITERAL ("gone"), BYTES_LITERAL ("1"));
    assert_int_equal (table_write_back_begin (world.table, 1, 1), STATUS_OK);
    assert_false (table_write_back_step (world.table, 1, &batch));
    state_put (view, BYTES_LITERAL ("copied"), BYTES_LITERAL ("2"));
    state_put (view, BYTES_LITERAL ("pending"), BYTES_LITERAL ("2"));
    state_remove (view, BYTES_LITERAL ("gone"));
    assert_true (table_write_back_step (world.table, 10, &batch));
    assert_int_equal (store_batch_count (batch), 3);
    assert_int_equal (store_state_write (world.store, &batch, 1, &error), STATUS_OK);
    store_batch_destroy (&batch);
    table_write_back_done (world.table);
    for (int i = 0; i < 3; i++)
        table_evict (world.table, SIZE_MAX, 100);
    assert_int_equal (table_entries (world.table), 3); /* none of the three is clean */
    assert_true (state_get (view, BYTES_LITERAL ("copied"), &value));
    assert_memory_equal (value.data, "2", 1);
    assert_false (state_get (view, BYTES_LITERAL ("gone"), &value));
    uint8_t *stored;
    size_t len;
    assert_int_equal (
        store_state_get (world.store, 1, 7, 0, BYTES_LITERAL ("gone"), &stored, &len), STATUS_OK); /* the cut's */
    assert_memory_equal (stored, "1", 1);
    free (stored);
    table_check (world.table);
    world_close (&world);
}

static void test_table__a_removed_row_that_returns_outlives_its_grave (void **state)
{
    (void) state;
    static struct world world;
    world_open (&world, 5);
    struct state *view = table_state (world.table);
    struct bytes value, key = BYTES_LITERAL ("returns");
    struct store_error error = {0};
    for (uint64_t round = 1; round <= 6; round++) {
        struct store_batch *batch = NULL;
        bool there = round % 2 == 1;
        if (there)
            state_put (view, key, BYTES_LITERAL ("1"));
        else
            state_remove (view, key);
        assert_int_equal (table_write_back_begin (world.table, round, 1), STATUS_OK);
        assert_true (table_write_back_step (world.table, 10, &batch));
        assert_int_equal (store_batch_count (batch), 1);
        assert_int_equal (store_state_write (world.store, &batch, 1, &error), STATUS_OK);
        store_batch_destroy (&batch);
        table_write_back_done (world.table);
        table_check (world.table);
        assert_int_equal (state_get (view, key, &value), there);
    }
    table_evict (world.table, 1, 10);
    table_check (world.table);
    assert_int_equal (table_entries (world.table), 0);
    assert_true (table_complete (world.table));
    world_close (&world);
}

static void test_table__damage_latches_failed (void **state)
{
    (void) state;
    char path[FIXTURE_PATH_MAX * 2];
    static struct world world;
    world_open (&world, 5);
    for (int i = 0; i < 2000; i++)
        change (&world);
    flush (&world);
    table_destroy (&world.table);
    store_close (&world.store);
    size_t size = fixture_newest (world.dir, "state", ".sst", path);
    for (size_t i = 1; i < 20; i++)
        fixture_flip_bit (path, i * size / 40, 3); /* the first half of the file: data blocks */
    world.store = fixture_open (world.dir, &world.recovered);
    world.table = table_new (world.store, &world.budget, 1, 7, 0, false);
    struct bytes value;
    for (size_t i = 0; i < world.n && !table_failed (world.table); i++) {
        bool there = state_get (table_state (world.table), row_key (&world.rows[i]), &value);
        assert_true (table_failed (world.table) || there == world.rows[i].there); /* never a wrong answer */
    }
    assert_true (state_failed (table_state (world.table)));
    world_close (&world);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_table__agrees_with_a_sorted_array_while_writing_back),
        cmocka_unit_test (test_table__agrees_with_a_sorted_array_while_evicting),
        cmocka_unit_test (test_table__loads_what_it_wrote_and_hashes_alike),
        cmocka_unit_test (test_table__changed_during_a_write_back_stays_dirty),
        cmocka_unit_test (test_table__a_removed_row_that_returns_outlives_its_grave),
        cmocka_unit_test (test_table__damage_latches_failed),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
