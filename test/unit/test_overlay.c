/* The write buffer of a shard, compared with a plain map. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/shard/overlay.h"
#include "schemas/runtime/guard.h"
#include "test/support/state_map.h"

#define KEYS 24

static uint64_t seed = 1;

static uint8_t below (unsigned limit)
{
    seed = seed * 6364136223846793005U + 1442695040888963407U;
    return (uint8_t) ((seed >> 33) % limit);
}

struct seen {
    uint8_t rows[2 * KEYS];
    size_t len, max;
};

static bool collect (void *argument, struct bytes key, struct bytes value)
{
    struct seen *seen = argument;
    seen->rows[seen->len++] = key.data[0];
    seen->rows[seen->len++] = value.data[0];
    return seen->len < 2 * seen->max;
}

static void assert_same (struct state *a, struct state *b)
{
    uint8_t from = below (KEYS), to = from + below (KEYS);
    struct bytes x, y, end = bytes_of (&to, below (4) > 0);
    struct seen first = {.max = 1 + below (KEYS)}, second = first;
    bool reverse = below (2), found = state_get (a, bytes_of (&from, 1), &x);
    assert_int_equal (state_get (b, bytes_of (&from, 1), &y), found);
    assert_true (!found || bytes_equal (x, y));
    state_scan (a, bytes_of (&from, 1), end, reverse, collect, &first);
    state_scan (b, bytes_of (&from, 1), end, reverse, collect, &second);
    assert_int_equal (first.len, second.len);
    assert_memory_equal (first.rows, second.rows, sizeof first.rows);
}

static void write_both (struct state *a, struct state *b)
{
    uint8_t key = below (KEYS), value = below (200);
    struct state *both[] = {a, b};
    for (size_t i = 0; i < 2; i++) {
        if (value % 3 == 0)
            state_remove (both[i], bytes_of (&key, 1));
        else
            state_put (both[i], bytes_of (&key, 1), bytes_of (&value, 1));
    }
}

static void test_overlay__two_layers_read_like_one_map (void **unused)
{
    (void) unused;
    struct state_map base_map, model_map;
    state_map_init (&base_map);
    state_map_init (&model_map);
    struct state base = state_map_state (&base_map), model = state_map_state (&model_map);
    struct overlay pending, writes;
    overlay_init (&pending, &base);
    overlay_init (&writes, &pending.state);
    for (uint64_t index = 1; index <= 5000; index++) {
        for (unsigned left = below (6); left > 0; left--) {
            write_both (&writes.state, &model);
            assert_same (&writes.state, &model);
        }
        overlay_merge (&writes, &pending, index);
        overlay_drop (&pending, 0);
        assert_same (&pending.state, &model);
        if (below (5) == 0) {
            overlay_commit (&pending);
            assert_same (&base, &model);
        }
    }
    overlay_close (&writes);
    overlay_close (&pending);
    state_map_close (&base_map);
    state_map_close (&model_map);
}

static unsigned scans_finished;

static void scan_one_row (
    void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    (void) context;
    (void) to;
    (void) reverse;
    assert_false (visit (argument, from, from));
    scans_finished++;
}

static bool fail_in_visitor (void *argument, struct bytes key, struct bytes value)
{
    (void) argument;
    maitre_assert (key.len != value.len);
    return true;
}

static void scan_and_fail (void *argument)
{
    state_scan (argument, BYTES_LITERAL ("a"), BYTES_LITERAL ("b"), false, fail_in_visitor, NULL);
}

static void test_overlay__a_failure_in_a_visitor_lets_the_storage_finish_its_scan (void **unused)
{
    (void) unused;
    static const struct state_ops ops = {.scan = scan_one_row};
    struct state storage = {.ops = &ops};
    struct overlay overlay;
    struct guard_failure failure;
    overlay_init (&overlay, &storage);
    assert_false (guard_run (scan_and_fail, &overlay.state, &failure));
    assert_string_equal (failure.check, "key.len != value.len");
    assert_int_equal (scans_finished, 1);
    overlay_close (&overlay);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_overlay__two_layers_read_like_one_map),
        cmocka_unit_test (test_overlay__a_failure_in_a_visitor_lets_the_storage_finish_its_scan),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
