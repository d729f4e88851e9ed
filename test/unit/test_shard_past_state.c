/* Views of past states, compared with copies while the present state keeps changing. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/shard/past_state.h"
#include "test/support/state_map.h"

#define KEYS 200
#define VIEWS 3

static struct state_map map;
static struct state present;
static struct row_history history;
static uint8_t values[KEYS]; /* 0: no row */
static uint64_t applied, random_state;

static struct view {
    struct past_state past;
    uint8_t values[KEYS];
} views[VIEWS];

static uint8_t below (unsigned limit)
{
    random_state = random_state * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (uint8_t) ((random_state >> 33) % limit);
}

static void change_row (void)
{
    uint8_t key = below (KEYS);
    row_history_add (&history, &present, bytes_of (&key, 1), ++applied);
    values[key] = below (3) == 0 ? 0 : below (256);
    if (values[key] == 0)
        state_remove (&present, bytes_of (&key, 1));
    else
        state_put (&present, bytes_of (&key, 1), bytes_of (&values[key], 1));
}

struct walk {
    const struct view *view;
    int next, step;
};

static void skip_to (struct walk *walk, int key)
{
    assert_true ((key - walk->next) * walk->step >= 0);
    for (; walk->next != key; walk->next += walk->step)
        assert_int_equal (walk->view->values[walk->next], 0);
}

static bool visit (void *argument, struct bytes key, struct bytes value)
{
    struct walk *walk = argument;
    if (below (8) == 0)
        change_row ();
    skip_to (walk, key.data[0]);
    assert_int_equal (value.len, 1);
    assert_int_equal (value.data[0], walk->view->values[walk->next]);
    walk->next += walk->step;
    return true;
}

static void compare (struct view *view)
{
    uint8_t from = below (KEYS), to = below (4) == 0 ? KEYS : from + below (KEYS - from);
    bool reverse = below (2) == 0;
    struct bytes value;
    bool found = state_get (&view->past.state, bytes_of (&from, 1), &value);
    change_row ();
    assert_int_equal (found ? value.data[0] : 0, view->values[from]);
    struct walk walk = {view, reverse ? to - 1 : from, reverse ? -1 : 1};
    state_scan (&view->past.state, bytes_of (&from, 1), bytes_of (&to, to < KEYS), reverse, visit, &walk);
    skip_to (&walk, reverse ? from - 1 : to);
}

static void test_shard_past_state__equals_a_copy_that_was_made_then (void **state)
{
    (void) state;
    state_map_init (&map);
    present = state_map_state (&map);
    for (size_t round = 0; round < 1000; round++) {
        struct view *view = &views[round % VIEWS];
        past_state_close (&view->past);
        past_state_init (&view->past, &present, &history, applied);
        memcpy (view->values, values, sizeof values);
        row_history_drop (&history, views[(round + 1) % VIEWS].past.index, below (200));
        for (int i = 0; i < 8 && round >= VIEWS; i++)
            compare (&views[below (VIEWS)]);
    }
    for (size_t i = 0; i < VIEWS; i++)
        past_state_close (&views[i].past);
    row_history_drop (&history, UINT64_MAX, SIZE_MAX);
    assert_int_equal (history.bytes, 0);
    state_map_close (&map);
}

int main (void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test (test_shard_past_state__equals_a_copy_that_was_made_then)};
    return cmocka_run_group_tests (tests, NULL, NULL);
}
