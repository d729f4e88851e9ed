/* Every replica hashes its state at the marker that the leader logs. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/shard/state_hash.h"
#include "test/support/shard_world.h"

static struct shard_world world, *const w = &world;
static struct id offer;
static uint32_t leader, follower;

static void book (unsigned count)
{
    struct id reservation;
    for (unsigned i = 0; i < count; i++)
        shard_world_book (w, leader, &offer, i % 100, RESERVE_MODE_BOOK, &reservation);
}

static void begin (uint64_t rules)
{
    shard_world_init (w, &(struct shard_world_options){.founding_rules = rules});
    leader = shard_world_elect (w);
    follower = leader % 3 + 1;
    offer = shard_world_offer (w, 1000);
    book (100); /* enough rows for several slices */
    shard_world_settle (w);
}

static int tear_down (void **state)
{
    (void) state;
    shard_world_close (w);
    return 0;
}

static uint64_t propose (uint32_t node)
{
    shard_world_event (w, node, (struct shard_event){.type = SHARD_EVENT_COMPARE});
    return shard_compare_proposed (w->nodes[node].shard);
}

static enum replica_hash_progress progress_of (uint32_t node, uint64_t index)
{
    uint64_t hash;
    return shard_compare_hash (w->nodes[node].shard, index, &hash);
}

static void run_until (uint32_t node, uint64_t index, enum replica_hash_progress progress)
{
    for (unsigned ms = 0; ms < 5000 && progress_of (node, index) != progress; ms++)
        shard_world_run (w, 1);
    assert_int_equal (progress_of (node, index), progress);
}

static uint64_t hash_of (uint32_t node, uint64_t index)
{
    uint64_t hash = 0;
    run_until (node, index, REPLICA_HASH_PROGRESS_DONE);
    (void) shard_compare_hash (w->nodes[node].shard, index, &hash);
    return hash;
}

static void test_shard_compare__the_hash_is_of_the_state_at_the_marker_while_writes_go_on (void **state)
{
    (void) state;
    begin (RULES_4);
    uint64_t index = propose (leader);
    assert_int_equal (progress_of (leader, index), REPLICA_HASH_PROGRESS_BEHIND);
    run_until (leader, index, REPLICA_HASH_PROGRESS_HASHING);
    assert_int_equal (shard_world_status (w, leader).applied_index, index);
    struct state rows = state_map_state (&w->nodes[leader].map);
    struct state_hash expected;
    state_hash_begin (&expected);
    assert_true (state_hash_step (&expected, &rows, SIZE_MAX, SIZE_MAX));
    book (20); /* a follower applies these together with the marker */
    for (uint32_t node = 1; node <= 3; node++)
        assert_int_equal (hash_of (node, index), expected.sum);
}

static void test_shard_compare__only_a_leader_of_version_4_logs_a_marker (void **state)
{
    (void) state;
    begin (RULES_3);
    assert_int_equal (propose (leader), 0);
    shard_rules_set (w->nodes[leader].shard, RULES_4);
    shard_world_run (w, 300);
    assert_int_equal (propose (follower), 0);
    assert_int_not_equal (propose (leader), 0);
    shard_world_settle (w);
    assert_int_equal (shard_world_entries (w, follower, LOG_KIND_COMPARE), 1);
}

static void test_shard_compare__a_later_marker_ends_the_hash_of_an_earlier_one (void **state)
{
    (void) state;
    begin (RULES_4);
    uint64_t first = propose (leader);
    run_until (leader, first, REPLICA_HASH_PROGRESS_HASHING);
    book (1);
    uint64_t second = propose (leader);
    assert_int_equal (hash_of (leader, second), hash_of (follower, second));
    assert_int_equal (progress_of (leader, first), REPLICA_HASH_PROGRESS_NONE);
}

static void test_shard_compare__a_restart_after_the_marker_leaves_no_hash (void **state)
{
    (void) state;
    begin (RULES_4);
    uint64_t index = propose (leader);
    run_until (follower, index, REPLICA_HASH_PROGRESS_HASHING);
    shard_world_write_back (w, follower, 0);
    shard_world_crash (w, follower);
    shard_world_start (w, follower);
    shard_world_settle (w);
    assert_int_equal (progress_of (follower, index), REPLICA_HASH_PROGRESS_NONE);
}

static void test_shard_compare__a_snapshot_leaves_no_hash (void **state)
{
    (void) state;
    begin (RULES_4);
    uint64_t index = propose (leader);
    run_until (follower, index, REPLICA_HASH_PROGRESS_DONE);
    shard_world_isolate (w, follower, true);
    book (20);
    shard_world_run (w, 300);
    shard_world_write_back (w, leader, 0);
    shard_world_settle (w);
    assert_int_equal (w->nodes[follower].installs, 1);
    assert_int_equal (progress_of (follower, index), REPLICA_HASH_PROGRESS_NONE);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown (
            test_shard_compare__the_hash_is_of_the_state_at_the_marker_while_writes_go_on, tear_down),
        cmocka_unit_test_teardown (test_shard_compare__only_a_leader_of_version_4_logs_a_marker, tear_down),
        cmocka_unit_test_teardown (test_shard_compare__a_later_marker_ends_the_hash_of_an_earlier_one, tear_down),
        cmocka_unit_test_teardown (test_shard_compare__a_restart_after_the_marker_leaves_no_hash, tear_down),
        cmocka_unit_test_teardown (test_shard_compare__a_snapshot_leaves_no_hash, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
