/* Any changed bit of a row in memory fails the table before the row is used. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>

#include "node/store/table/table_internal.h"

#define ROWS 200
#define VALUE BYTES_LITERAL ("value")

/* Long keys, so that a search has to read whole ones. */
static struct bytes key_at (unsigned number)
{
    static char text[80];
    snprintf (text, sizeof text, "%060d%04u", 0, number);
    return bytes_text (text);
}

static struct table *table_with_flip (unsigned number, size_t bit)
{
    struct table *table = table_new (NULL, NULL, 1, 1, 0, true);
    for (unsigned i = 0; i < ROWS; i++)
        state_put (table_state (table), key_at (i), VALUE);
    tree_find (table->tree, key_at (number))->key[bit / 8] ^= (uint8_t) (1 << bit % 8);
    return table;
}

static bool count_row (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    assert_true (bytes_equal (value, VALUE));
    ++*(unsigned *) argument;
    return true;
}

static void test_table_checksum__no_get_returns_a_wrong_row_or_misses_one (void **state)
{
    (void) state;
    for (size_t bit = 0; bit < 8 * (key_at (0).len + VALUE.len); bit++) {
        struct table *table = table_with_flip ((unsigned) (bit * 7 % ROWS), bit);
        for (unsigned i = 0; i < ROWS && !table_failed (table); i++) {
            struct bytes value;
            bool found = state_get (table_state (table), key_at (i), &value);
            assert_true (table_failed (table) || (found && bytes_equal (value, VALUE)));
        }
        assert_true (table_memory_corrupt (table));
        table_destroy (&table);
    }
}

static void test_table_checksum__no_scan_passes_over_a_changed_row (void **state)
{
    (void) state;
    for (size_t bit = 0; bit < 8 * (key_at (0).len + VALUE.len); bit++) {
        unsigned number = (unsigned) (bit * 7 % ROWS), count = 0;
        uint8_t from[64];
        struct table *table = table_with_flip (number, bit);
        memcpy (from, key_at (number).data, sizeof from);
        state_scan (table_state (table), bytes_of (from, sizeof from), key_at (number + 1), bit % 2, count_row, &count);
        assert_int_equal (count, 0);
        assert_true (table_memory_corrupt (table));
        table_destroy (&table);
    }
}

static void test_table_checksum__replacing_a_changed_row_reveals_it (void **state)
{
    (void) state;
    for (int removes = 0; removes < 2; removes++) {
        struct table *table = table_with_flip (5, 8 * key_at (0).len);
        if (removes)
            state_remove (table_state (table), key_at (5));
        else
            state_put (table_state (table), key_at (5), VALUE);
        assert_true (table_memory_corrupt (table));
        table_destroy (&table);
    }
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_table_checksum__no_get_returns_a_wrong_row_or_misses_one),
        cmocka_unit_test (test_table_checksum__no_scan_passes_over_a_changed_row),
        cmocka_unit_test (test_table_checksum__replacing_a_changed_row_reveals_it),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
