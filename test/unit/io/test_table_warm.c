/* A table over a state that is on the disk already: what a start knows of it, and how the rest comes into memory. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/table_world.h"

/* A fresh table over what another one wrote, filled a little at a time while it is read, changed and written back. */
static void warm_while_working (bool evict, uint64_t seed)
{
    static struct world world;
    world_open (&world, seed);
    for (unsigned round = 0; round < 20; round++) {
        for (int i = 0; i < 300; i++)
            change (&world);
        flush (&world);
        table_destroy (&world.table);
        world.table = table_new (world.store, &world.budget, 1, 7, 0, false);
        table_warm_begin (world.table);
        unsigned steps = 0;
        for (bool over = false; !over; steps++) {
            for (int i = 0; i < 12; i++)
                step (&world, evict);
            if (evict && steps == 10)
                while (table_evict (world.table, SIZE_MAX, KEYS) == 0)
                    continue;
            over = table_warm_step (world.table, 1 + draw (&world) % 20);
            if (draw (&world) % 8 == 0)
                check_scan (&world, true);
            assert_true (steps < KEYS + 1);
        }
        assert_int_equal (table_complete (world.table), !evict);
        assert_true (table_warm_step (world.table, 10)); /* and stays so */
        table_check (world.table);
        check_scan (&world, true);
        for (int i = 0; i < 300; i++)
            step (&world, evict);
        table_check (world.table);
    }
    assert_false (table_failed (world.table));
    world_close (&world);
}

static void test_table_warm__warms_up_while_it_works (void **state)
{
    (void) state;
    warm_while_working (false, 7);
    warm_while_working (false, 77);
}

static bool expect_next_number (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    uint8_t *next = argument;
    assert_int_equal (key.data[1], (*next)++);
    return true;
}

/* A scan fills a hole from its beginning and warming fills it from its end, so the two pass each other. */
static void test_table_warm__a_scan_visits_each_row_once_where_warming_meets_an_earlier_scan (void **state)
{
    (void) state;
    enum { TAG = 5, ROWS = 40, SCANNED = 30, WARMED = 20 };
    static struct world world;
    world_open (&world, 3);
    for (int i = 0; i < ROWS; i++)
        state_put (table_state (world.table), bytes_of ((uint8_t[]){TAG, (uint8_t) i}, 2), BYTES_LITERAL ("row"));
    struct store_error error = {0};
    assert_int_equal (table_write_back_begin (world.table, 1, 1), STATUS_OK);
    assert_true (table_write_back_step (world.table, ROWS, &world.batch));
    assert_int_equal (store_state_write (world.store, &world.batch, 1, &error), STATUS_OK);
    table_destroy (&world.table);
    world.table = table_new (world.store, &world.budget, 1, 7, 0, false);
    table_warm_begin (world.table);

    struct state *view = table_state (world.table);
    struct bytes from = bytes_of ((uint8_t[]){TAG}, 1);
    uint8_t next = 0;
    state_scan (view, from, bytes_of ((uint8_t[]){TAG, SCANNED}, 2), false, expect_next_number, &next);
    assert_int_equal (next, SCANNED);
    assert_false (table_warm_step (world.table, WARMED));
    next = 0;
    state_scan (view, from, bytes_of ((uint8_t[]){TAG + 1}, 1), false, expect_next_number, &next);
    assert_int_equal (next, ROWS);
    while (!table_warm_step (world.table, WARMED))
        continue;
    assert_true (table_complete (world.table));
    assert_int_equal (table_entries (world.table), ROWS);
    world_close (&world);
}

static void test_table_warm__evicted_while_it_warms_up_it_is_not_complete (void **state)
{
    (void) state;
    for (uint64_t seed = 8; seed < 11; seed++)
        warm_while_working (true, seed);
}

static void test_table_warm__warms_up_no_further_than_the_budget (void **state)
{
    (void) state;
    static struct world world;
    world_open (&world, 9);
    for (int i = 0; i < 3000; i++)
        change (&world);
    flush (&world);
    size_t all = table_entries (world.table);
    table_destroy (&world.table);
    world.table = table_new (world.store, &world.budget, 1, 7, 0, false);
    table_warm_begin (world.table);
    world.budget.max_bytes = world.budget.used_bytes + 10000;
    while (!table_warm_step (world.table, 10))
        continue;
    assert_false (table_complete (world.table));
    assert_true (table_entries (world.table) > 5 && table_entries (world.table) < all / 2);
    world.budget.max_bytes = 1 << 30;
    check_scan (&world, true);
    world_close (&world);
}

/* Whether a look at the key brings an entry in: then the store was asked. */
static bool asks_store (struct world *world, uint8_t first, uint32_t number)
{
    uint8_t key[5] = {first};
    struct bytes value;
    size_t before = table_entries (world->table);
    bytes_put_u32 (key + 1, number);
    state_get (table_state (world->table), bytes_of (key, sizeof key), &value);
    return table_entries (world->table) > before;
}

/* Rows 0 to 9 begin with 3, the next ten with 90, and the rest up to 19,999 with 60; written back as of index 1. */
static void write_three_ranges (struct world *world)
{
    struct store_batch *batch = NULL;
    struct store_error error = {0};
    for (uint32_t i = 0; i < 20000; i++) {
        uint8_t key[5] = {i < 10 ? 3 : i < 20 ? 90 : 60};
        bytes_put_u32 (key + 1, i);
        state_put (table_state (world->table), bytes_of (key, sizeof key), BYTES_LITERAL ("a row of some length"));
    }
    assert_int_equal (table_write_back_begin (world->table, 1, 1), STATUS_OK);
    assert_true (table_write_back_step (world->table, SIZE_MAX, &batch));
    assert_int_equal (store_state_write (world->store, &batch, 1, &error), STATUS_OK);
    store_batch_destroy (&batch);
    table_write_back_done (world->table);
}

static void test_table_warm__warms_up_small_ranges_whole_and_large_ones_from_their_end (void **state)
{
    (void) state;
    static struct world world;
    world_open (&world, 9);
    write_three_ranges (&world);
    size_t whole = table_bytes (world.table);
    table_destroy (&world.table);
    world.table = table_new (world.store, &world.budget, 1, 7, 0, false);
    table_warm_begin (world.table);
    world.budget.max_bytes = world.budget.used_bytes + whole / 4;
    while (!table_warm_step (world.table, 100))
        continue;
    assert_false (table_complete (world.table));
    for (uint32_t i = 0; i < 10; i++) {
        assert_false (asks_store (&world, 3, i));
        assert_false (asks_store (&world, 90, 10 + i));
    }
    assert_false (asks_store (&world, 60, 19999));
    assert_false (asks_store (&world, 60, 17000));
    assert_false (asks_store (&world, 60, 20000)); /* a new one */
    assert_false (asks_store (&world, 70, 1));     /* nothing begins so */
    assert_true (asks_store (&world, 60, 20));
    world_close (&world);
}

/* As a node starts that has no time to bring rows. */
static void start_again (struct world *world)
{
    bool over;
    table_destroy (&world->table);
    store_close (&world->store);
    fixture_recovered_close (&world->recovered);
    world->store = fixture_open (world->dir, &world->recovered);
    world->table = table_new (world->store, &world->budget, 1, 7, 0, false);
    assert_int_equal (table_warm_at_start (world->table, 0, &over, NULL), STATUS_OK);
}

static bool has_row (struct world *world, uint8_t first, uint32_t number)
{
    uint8_t key[5] = {first};
    struct bytes value;
    bytes_put_u32 (key + 1, number);
    return state_get (table_state (world->table), bytes_of (key, sizeof key), &value);
}

static void test_table_warm__a_start_knows_where_ranges_end_and_reads_no_row (void **state)
{
    (void) state;
    static struct world world;
    world_open (&world, 9);
    write_three_ranges (&world);
    start_again (&world);
    assert_int_equal (table_entries (world.table), 0);
    world.budget.max_bytes = 0; /* ends the warming, so that asking the store leaves a mark */
    assert_true (table_warm_step (world.table, 1));
    assert_false (asks_store (&world, 60, 20000));
    assert_false (asks_store (&world, 3, 10));
    assert_false (asks_store (&world, 70, 1));
    assert_true (asks_store (&world, 60, 19));
    assert_true (has_row (&world, 60, 19999) && has_row (&world, 3, 9) && has_row (&world, 90, 10));
    world_close (&world);
}

/* A crash before the file was written, or a release that does not know it. */
static void test_table_warm__ends_of_an_earlier_write_back_hide_no_row (void **state)
{
    (void) state;
    static struct world world;
    world_open (&world, 9);
    write_three_ranges (&world);
    struct store_batch *batch = store_batch_new (1, 7, 0, 2, 1);
    assert_int_equal (store_batch_put (batch, BYTES_LITERAL ("\x46\0\0\0\1"), BYTES_LITERAL ("new")), STATUS_OK);
    assert_int_equal (store_state_write (world.store, &batch, 1, NULL), STATUS_OK);
    store_batch_destroy (&batch);
    start_again (&world);
    assert_true (has_row (&world, 0x46, 1));
    world_close (&world);
}

static void test_table_warm__ends_that_cannot_be_read_hide_no_row (void **state)
{
    (void) state;
    static struct world world;
    world_open (&world, 9);
    write_three_ranges (&world);
    uint8_t *ends;
    size_t len;
    assert_int_equal (store_file_get (world.store, "ends", &ends, &len), STATUS_OK);
    const size_t cuts[] = {0, 10, 26, len - 1, len};
    for (size_t i = 0; i < sizeof cuts / sizeof *cuts; i++) {
        size_t cut = cuts[i];
        ends[27] = cut < len ? ends[27] : 200; /* whole, and its first bound longer than any */
        assert_int_equal (store_file_put (world.store, "ends", bytes_of (ends, cut)), STATUS_OK);
        start_again (&world);
        assert_true (table_entries (world.table) > 0); /* it has looked for them */
        assert_true (has_row (&world, 60, 20) && has_row (&world, 3, 9) && has_row (&world, 90, 19));
    }
    free (ends);
    world_close (&world);
}

/* Ends are written by tables that are whole, that warm up, and that have evicted. */
static void test_table_warm__agrees_with_a_sorted_array_from_start_to_start (void **state)
{
    (void) state;
    static struct world world;
    world_open (&world, 31);
    for (unsigned round = 0; round < 30; round++) {
        for (int i = 0; i < 100; i++) {
            step (&world, round % 3 == 1);
            if (round % 3 == 2)
                table_warm_step (world.table, 1 + draw (&world) % 20);
        }
        flush (&world);
        start_again (&world);
        assert_int_equal (table_entries (world.table), 0);
        for (int i = 0; round % 2 == 1 && i < 2 * KEYS; i++)
            check_get (&world);
    }
    check_scan (&world, true);
    assert_false (table_failed (world.table));
    world_close (&world);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_table_warm__warms_up_while_it_works),
        cmocka_unit_test (test_table_warm__a_scan_visits_each_row_once_where_warming_meets_an_earlier_scan),
        cmocka_unit_test (test_table_warm__evicted_while_it_warms_up_it_is_not_complete),
        cmocka_unit_test (test_table_warm__warms_up_no_further_than_the_budget),
        cmocka_unit_test (test_table_warm__warms_up_small_ranges_whole_and_large_ones_from_their_end),
        cmocka_unit_test (test_table_warm__a_start_knows_where_ranges_end_and_reads_no_row),
        cmocka_unit_test (test_table_warm__ends_of_an_earlier_write_back_hide_no_row),
        cmocka_unit_test (test_table_warm__ends_that_cannot_be_read_hide_no_row),
        cmocka_unit_test (test_table_warm__agrees_with_a_sorted_array_from_start_to_start),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
