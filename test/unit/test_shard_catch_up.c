/* How fast a restarted follower applies its backlog. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/shard_world.h"

static struct shard_world world, *const w = &world;
static struct id offer;
static uint32_t catch_up;

static int set_up (void **state)
{
    (void) state;
    catch_up = UINT32_MAX;
    shard_world_init (w, &(struct shard_world_options){.apply_max = 3, .catch_up = &catch_up});
    offer = shard_world_offer (w, 100000);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    shard_world_close (w);
    return 0;
}

static uint64_t book (uint32_t node)
{
    return shard_world_book (w, node, &offer, 5, RESERVE_MODE_BOOK, NULL);
}

static uint64_t backlog (uint32_t node)
{
    struct shard_status status = shard_world_status (w, node);
    return status.commit_index - status.applied_index;
}

static void test_shard_catch_up__a_follower_keeps_pace_and_catches_up_only_by_its_allowance (void **state)
{
    (void) state;
    uint32_t leader = shard_world_leader (w), follower = leader % 3 + 1;
    for (unsigned i = 0; i < 60; i++)
        (void) book (leader);
    shard_world_run (w, 1000);
    catch_up = 0;
    shard_world_crash (w, follower);
    shard_world_start (w, follower);
    shard_world_run (w, 1000);
    uint64_t behind = backlog (follower);
    assert_true (behind > 50);
    for (unsigned i = 0; i < 10; i++) {
        assert_int_equal (shard_world_wait (w, book (leader))->status, STATUS_OK);
        shard_world_run (w, 200);
        assert_int_equal (backlog (follower), behind);
    }
    catch_up = 20;
    shard_world_run (w, 200);
    assert_int_equal (backlog (follower), behind - 20);
    assert_int_equal (catch_up, 0);
    catch_up = UINT32_MAX;
    shard_world_settle (w);
    assert_int_equal (backlog (follower), 0);
    assert_int_equal (shard_world_hash (w, follower), shard_world_hash (w, leader));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_shard_catch_up__a_follower_keeps_pace_and_catches_up_only_by_its_allowance, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
