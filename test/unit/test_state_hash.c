/* The hash of a state, computed in slices while the state changes. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/shard/state_hash.h"
#include "schemas/runtime/checksum.h"
#include "test/support/state_map.h"

static struct state_map map;
static struct state rows;

static int set_up (void **state)
{
    (void) state;
    state_map_init (&map);
    rows = state_map_state (&map);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    state_map_close (&map);
    return 0;
}

static uint64_t hash_at_once (void)
{
    struct state_hash hash;
    state_hash_begin (&hash);
    assert_true (state_hash_step (&hash, &rows, SIZE_MAX, SIZE_MAX));
    return hash.sum;
}

static uint64_t hash_with (const char *key, const char *value)
{
    state_put (&rows, bytes_text (key), bytes_text (value));
    uint64_t sum = hash_at_once ();
    state_remove (&rows, bytes_text (key));
    return sum;
}

/* Few keys, so that rows change repeatedly, on both sides of the scan and at its position. */
static void change_a_row (struct state_hash *hash, uint64_t *random)
{
    uint8_t drawn[8];
    *random = checksum64 (*random, BYTES_LITERAL ("next"));
    bytes_put_u64 (drawn, *random);
    const uint8_t name[] = {drawn[0] % 8, drawn[1] % 4};
    struct bytes key = bytes_of (name, 1 + drawn[2] % 2U);
    if (hash != NULL)
        state_hash_row_changes (hash, &rows, key);
    if (drawn[3] % 3 == 0)
        state_remove (&rows, key);
    else
        state_put (&rows, key, bytes_of (drawn, drawn[4] % 8U));
}

static void test_state_hash__changes_between_slices_do_not_alter_it (void **state)
{
    (void) state;
    uint64_t random = 1;
    for (unsigned i = 0; i < 100; i++)
        change_a_row (NULL, &random);
    for (unsigned round = 0; round < 500; round++) {
        struct state_hash hash;
        uint64_t expected = hash_at_once ();
        state_hash_begin (&hash);
        do {
            for (unsigned i = 0; i < round % 7; i++)
                change_a_row (&hash, &random);
        } while (!state_hash_step (&hash, &rows, 1 + round % 5, SIZE_MAX));
        assert_int_equal (hash.sum, expected);
    }
}

static void test_state_hash__every_key_and_value_counts (void **state)
{
    (void) state;
    const uint64_t sums[] = {hash_at_once (), hash_with ("a", ""), hash_with ("a", "bc"), hash_with ("ab", "c"),
        hash_with ("a", "bd"), hash_with ("\xff", "bc")};
    for (size_t i = 0; i < sizeof sums / sizeof *sums; i++)
        for (size_t j = 0; j < i; j++)
            assert_int_not_equal (sums[i], sums[j]);
}

static unsigned count_slices (size_t most_rows, size_t most_bytes)
{
    struct state_hash hash;
    unsigned slices = 1;
    state_hash_begin (&hash);
    while (!state_hash_step (&hash, &rows, most_rows, most_bytes))
        slices++;
    return slices;
}

static void test_state_hash__a_slice_is_bounded_by_rows_and_by_bytes (void **state)
{
    (void) state;
    for (uint8_t key = 0; key < 20; key++)
        state_put (&rows, bytes_of (&key, 1), BYTES_LITERAL ("123456789"));
    assert_int_equal (count_slices (5, SIZE_MAX), 4);
    assert_int_equal (count_slices (5, 20), 10);
    assert_int_equal (count_slices (5, 1), 20);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (test_state_hash__changes_between_slices_do_not_alter_it, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_state_hash__every_key_and_value_counts, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_state_hash__a_slice_is_bounded_by_rows_and_by_bytes, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
