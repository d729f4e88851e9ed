/* The log entries of cluster version 4: their format, patches, parts, and what is refused. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/base/keys.h"
#include "test/support/logged_entries.h"
#include "test/support/services_world.h"

#define INDEX 7
#define TERM 3

static struct state_map map;
static struct state rows;
static struct buffer written;
static uint64_t seed;
static const struct bytes key = {(const uint8_t *) "\x18key", 4};

static int set_up (void **state)
{
    (void) state;
    state_map_init (&map);
    rows = state_map_state (&map);
    seed = 1;
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    buffer_close (&written);
    state_map_close (&map);
    return 0;
}

static size_t below (size_t bound)
{
    seed = seed * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (size_t) (seed >> 33) % bound;
}

static enum status apply (struct bytes bytes)
{
    struct arena arena = logged_entries_arena ();
    return rows_apply (&rows, bytes, &arena);
}

static struct bytes written_rows (void)
{
    return bytes_of (written.data, written.len);
}

static bool has_value (struct bytes wanted)
{
    struct bytes value;
    return state_get (&rows, key, &value) && bytes_equal (value, wanted);
}

static void encode (struct logged_entries *logged, size_t part_bytes)
{
    uint8_t command[64];
    size_t len = 0;
    assert_int_equal (services_encode_told (1000, 1, command, sizeof command, &len), STATUS_OK);
    logged_entries_of_rows (logged, bytes_of (command, len), written_rows (), INDEX, TERM, part_bytes);
}

/* As release 0.4.0 wrote it: byte 130 of the key's value, which has 200 bytes, becomes 9. */
static const uint8_t patch[] = {18, 0x18, 'k', 'e', 'y', 7, 0xc8, 1, 0x82, 1, 1, 1, 9};

/* Archives keep these bytes, so they must not change once the version is released. */
static void test_machine_entry__rows_have_a_fixed_format (void **state)
{
    (void) state;
    uint8_t value[200] = {0};
    state_put (&rows, key, bytes_of (value, sizeof value));
    value[130] = 9;
    rows_add_remove (&written, BYTES_LITERAL ("a"));
    rows_add_put (&written, BYTES_LITERAL ("b"), BYTES_LITERAL ("xy"));
    buffer_append (&written, bytes_of (patch, sizeof patch));
    static const uint8_t expected[] = {
        4, 'a', 5, 'b', 2, 'x', 'y', 18, 0x18, 'k', 'e', 'y', 7, 0xc8, 1, 0x82, 1, 1, 1, 9};
    assert_int_equal (written.len, sizeof expected);
    assert_memory_equal (written.data, expected, sizeof expected);
    assert_int_equal (apply (written_rows ()), STATUS_OK);
    assert_true (has_value (bytes_of (value, sizeof value)));
}

static void test_machine_entry__a_row_applies_whatever_was_stored (void **state)
{
    (void) state;
    uint8_t value[200] = {[130] = 9};
    rows_add_put (&written, key, bytes_of (value, sizeof value));
    state_put (&rows, key, BYTES_LITERAL ("wrong"));
    assert_int_equal (apply (written_rows ()), STATUS_OK);
    assert_true (has_value (bytes_of (value, sizeof value)));
}

static void test_machine_entry__a_patch_of_another_value_is_refused (void **state)
{
    (void) state;
    uint8_t value[199] = {0};
    state_put (&rows, key, bytes_of (value, sizeof value));
    assert_int_equal (apply (bytes_of (patch, sizeof patch)), STATUS_ABORTED);
    state_remove (&rows, key);
    assert_int_equal (apply (bytes_of (patch, sizeof patch)), STATUS_ABORTED);
}

static void test_machine_entry__corrupt_rows_are_refused_or_stay_in_bounds (void **state)
{
    (void) state;
    uint8_t old[200] = {0};
    unsigned refused = 0;
    state_put (&rows, key, bytes_of (old, sizeof old));
    buffer_append (&written, bytes_of (patch, sizeof patch));
    for (size_t len = 1; len < written.len; len++)
        assert_int_equal (apply (bytes_of (written.data, len)), STATUS_DATA_LOSS);
    for (size_t at = 0; at < written.len; at++) {
        for (unsigned i = 0; i <= UINT8_MAX; i++) { /* the last one restores the byte */
            written.data[at]++;
            state_put (&rows, key, bytes_of (old, sizeof old));
            refused += apply (written_rows ()) != STATUS_OK;
        }
    }
    assert_true (refused > written.len * 100);
}

static void test_machine_entry__applies_only_at_its_own_index_and_term (void **state)
{
    (void) state;
    struct logged_entries logged;
    rows_add_put (&written, key, BYTES_LITERAL ("new"));
    encode (&logged, ENTRY_ROWS_BYTES_MAX);
    logged.index = INDEX + 1;
    assert_int_equal (logged_entries_apply (&logged, 0, &rows), STATUS_DATA_LOSS);
    logged.index = INDEX;
    logged.term = TERM + 1;
    assert_int_equal (logged_entries_apply (&logged, 0, &rows), STATUS_DATA_LOSS);
    assert_false (has_value (BYTES_LITERAL ("new")));
    logged.term = TERM;
    assert_int_equal (logged_entries_apply (&logged, 0, &rows), STATUS_OK);
    assert_true (has_value (BYTES_LITERAL ("new")));
    logged_entries_close (&logged);
}

static void test_machine_entry__a_corrupt_block_is_refused (void **state)
{
    (void) state;
    struct logged_entries logged;
    rows_add_put (&written, key, BYTES_LITERAL ("new"));
    encode (&logged, ENTRY_ROWS_BYTES_MAX);
    logged.memory.data[logged.memory.len - 1]++; /* rows_bytes */
    assert_int_equal (logged_entries_apply (&logged, 0, &rows), STATUS_DATA_LOSS);
    assert_false (has_value (BYTES_LITERAL ("new")));
    logged_entries_close (&logged);
}

static void test_machine_entry__parts_take_effect_with_the_last_one (void **state)
{
    (void) state;
    static uint8_t value[STATE_VALUE_BYTES_MAX];
    for (size_t i = 0; i < sizeof value; i++)
        value[i] = (uint8_t) below (256); /* so that it does not compress */
    struct logged_entries logged;
    struct bytes found;
    struct key part = key_table (TABLE_ENTRY_PART);
    key_u32 (&part, 0);
    rows_add_put (&written, key, BYTES_LITERAL ("first"));
    rows_add_put (&written, BYTES_LITERAL ("y"), bytes_of (value, sizeof value));
    rows_add_put (&written, BYTES_LITERAL ("z"), bytes_of (value, sizeof value));
    encode (&logged, ENTRY_ROWS_BYTES_MAX);
    assert_int_equal (logged.count, 3);
    assert_int_equal (logged_entries_apply (&logged, 2, &rows), STATUS_DATA_LOSS);
    for (size_t i = 0; i < logged.count; i++) {
        assert_false (has_value (BYTES_LITERAL ("first")));
        assert_int_equal (logged_entries_apply (&logged, i, &rows), STATUS_OK);
    }
    assert_true (has_value (BYTES_LITERAL ("first")));
    assert_true (state_get (&rows, BYTES_LITERAL ("z"), &found) && found.len == sizeof value);
    assert_false (state_get (&rows, key_of (&part), &found));
    logged_entries_close (&logged);
}

/* A command would be run by each replica, and rows would be skipped by a replica of an older release. */
static void test_machine_entry__each_version_accepts_only_its_own_form (void **state)
{
    (void) state;
    struct world w;
    struct logged_entries logged;
    struct entry_effects effects;
    uint8_t command[64];
    size_t len = 0;
    encode (&logged, ENTRY_ROWS_BYTES_MAX);
    assert_int_equal (services_encode_told (1000, 0, command, sizeof command, &len), STATUS_OK);
    const struct committed_entry of_rows = {INDEX, TERM, logged.payloads[0]};
    const struct committed_entry of_command = {INDEX, TERM, bytes_of (command, len)};
    for (uint64_t version = RULES_3; version <= RULES_4; version++) {
        world_init_under (&w, version);
        arena_reset (&w.arena);
        assert_int_equal (machine_apply (&w.config, &w.state, &of_rows, &w.arena, &logged.spare, &effects),
            version == RULES_4 ? STATUS_OK : STATUS_DATA_LOSS);
        arena_reset (&w.arena);
        assert_int_equal (machine_apply (&w.config, &w.state, &of_command, &w.arena, &logged.spare, &effects),
            version == RULES_3 ? STATUS_OK : STATUS_DATA_LOSS);
        world_close (&w);
    }
    logged_entries_close (&logged);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (test_machine_entry__rows_have_a_fixed_format, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_machine_entry__a_row_applies_whatever_was_stored, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_machine_entry__a_patch_of_another_value_is_refused, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_machine_entry__corrupt_rows_are_refused_or_stay_in_bounds, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_machine_entry__applies_only_at_its_own_index_and_term, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_machine_entry__a_corrupt_block_is_refused, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_machine_entry__parts_take_effect_with_the_last_one, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_machine_entry__each_version_accepts_only_its_own_form, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
