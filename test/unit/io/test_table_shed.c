/* A follower's table frees its history, and still has and counts every row. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/table_world.h"

static const uint8_t tags[] = {1, 2, 24, 32, 96, 97}, history[] = {STATE_HISTORY_TAGS};
static struct world world;

static void open_with_history (uint64_t seed)
{
    world_open (&world, seed);
    for (size_t i = 1; i < world.n; i++) { /* the rows stay in order */
        struct row *row = &world.rows[i];
        memmove (row->key + 1, row->key, row->key_len++);
        row->key[0] = tags[i * sizeof tags / world.n];
    }
}

static void shed_all (void)
{
    for (size_t calls = 0; !table_shed (world.table, 7); calls++)
        assert_true (calls < KEYS);
}

static void test_table_shed__frees_only_written_history_and_loads_it_again (void **state)
{
    (void) state;
    size_t kept = 0;
    open_with_history (1);
    for (struct row *row = world.rows; row < world.rows + world.n; row++) {
        row->there = true;
        state_put (table_state (world.table), row_key (row), bytes_of (row->value, 0));
        kept += memchr (history, row->key[0], sizeof history) == NULL;
    }
    shed_all ();
    assert_int_equal (table_entries (world.table), world.n);
    assert_false (table_warm_again (world.table));
    flush (&world);
    assert_true (kept < world.n);
    shed_all ();
    assert_int_equal (table_entries (world.table), kept);
    assert_true (table_warm_again (world.table));
    for (size_t calls = 0; !table_warm_step (world.table, 7); calls++)
        assert_true (calls < KEYS);
    assert_true (table_complete (world.table));
    assert_int_equal (table_entries (world.table), world.n);
    world_close (&world);
}

/* Each write-back compares the count with the rows on the disk. */
static void test_table_shed__keeps_count_while_it_follows_and_leads_in_turns (void **state)
{
    (void) state;
    open_with_history (5);
    for (unsigned term = 0; term < 60; term++) {
        bool leads = term % 2 == 1, evicts = term >= 40;
        if (leads)
            (void) table_warm_again (world.table);
        for (uint64_t steps = draw (&world) % 400; steps > 0; steps--) {
            step (&world, evicts);
            if (steps % 4 == 0)
                (void) (leads ? table_warm_step : table_shed) (world.table, 1 + draw (&world) % 20);
        }
        assert_true (table_sum (world.table, &(struct state_sum){0}));
        table_check (world.table);
    }
    check_scan (&world, true);
    assert_false (table_failed (world.table));
    world_close (&world);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_table_shed__frees_only_written_history_and_loads_it_again),
        cmocka_unit_test (test_table_shed__keeps_count_while_it_follows_and_leads_in_turns),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
