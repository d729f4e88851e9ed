/* A failed check in a service fails one command, and never makes replicas differ
 * (client/manual/operators/failures.md). */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/base/keys.h"
#include "test/support/shard_world.h"

#define ALL_NODES 0

static struct shard_world world, *const w = &world;
static struct id offer;
static uint32_t leader;

static struct bug {
    bool active, once;
    enum shard_stage stage;
    uint32_t node;
    unsigned after; /* accesses to the state that pass first */
} bug;

static void probe (struct shard_world *unused, uint32_t node, enum shard_stage stage)
{
    (void) unused;
    if (!bug.active || stage != bug.stage || (bug.node != ALL_NODES && node != bug.node))
        return;
    if (bug.after > 0) {
        bug.after--;
        return;
    }
    bug.active = !bug.once;
    maitre_assert_failed ("planted", __FILE__, __LINE__);
}

static int set_up (void **state)
{
    (void) state;
    bug = (struct bug){0};
    shard_world_init (w, &(struct shard_world_options){.founding_rules = RULES_NEWEST});
    w->on_probe = probe;
    offer = shard_world_offer (w, 1000);
    shard_world_run (w, 1000);
    leader = shard_world_leader (w);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    shard_world_close (w);
    return 0;
}

static struct shard_world_call *book (uint32_t node)
{
    return shard_world_wait (w, shard_world_book (w, node, &offer, 5, RESERVE_MODE_BOOK, NULL));
}

static uint64_t confirmed (uint32_t node)
{
    return shard_world_bucket (w, node, &offer, 5).confirmed;
}

static void test_shard_failures__a_command_that_fails_at_any_point_changes_nothing (void **state)
{
    (void) state;
    unsigned failed = 0;
    for (;; failed++) {
        assert_in_range (failed, 0, 500);
        bug = (struct bug){.active = true, .once = true, .stage = SHARD_STAGE_TRIAL, .after = failed};
        uint64_t last_index = shard_world_status (w, leader).last_index;
        uint64_t token = shard_world_book (w, leader, &offer, 5, RESERVE_MODE_BOOK, NULL);
        bool passed = bug.active;
        bug.active = false;
        if (passed)
            break;
        assert_int_equal (shard_world_status (w, leader).last_index, last_index);
        uint64_t next = shard_world_book (w, leader, &offer, 5, RESERVE_MODE_BOOK, NULL);
        assert_int_equal (shard_world_wait (w, token)->status, STATUS_INTERNAL);
        assert_string_equal (shard_world_find (w, token)->reason, "SERVICE_FAILED");
        assert_false (shard_world_find (w, token)->maybe_applied);
        assert_int_equal (shard_world_wait (w, next)->status, STATUS_OK);
    }
    shard_world_settle (w);
    assert_true (failed >= 10);
    assert_int_equal (w->nodes[leader].failures, failed);
    assert_int_equal (confirmed (leader), failed + 1);
}

static void test_shard_failures__a_read_fails_alone (void **state)
{
    (void) state;
    struct principal anyone = {0};
    struct avail_query query = {.offer = offer, .first = 5};
    struct avail_check_request request = {.queries = &query, .queries_count = 1};
    bug = (struct bug){.active = true, .once = true, .stage = SHARD_STAGE_READ};
    uint64_t first = shard_world_call (w, leader, METHOD_NUMBER_AVAIL_CHECK, &anyone, NULL, &request);
    uint64_t second = shard_world_call (w, leader, METHOD_NUMBER_AVAIL_CHECK, &anyone, NULL, &request);
    assert_int_equal (shard_world_wait (w, first)->status, STATUS_INTERNAL);
    assert_int_equal (shard_world_wait (w, second)->status, STATUS_OK);
}

static void test_shard_failures__a_follower_waits_at_the_entry_and_catches_up (void **state)
{
    (void) state;
    uint32_t follower = leader % 3 + 1;
    bug = (struct bug){.active = true, .stage = SHARD_STAGE_APPLY, .node = follower, .after = 6};
    for (unsigned i = 0; i < 3; i++)
        assert_int_equal (book (leader)->status, STATUS_OK);
    shard_world_run (w, 1000);
    struct shard_status status = shard_world_status (w, follower);
    assert_int_equal (status.stalled_index, status.applied_index + 1);
    assert_string_equal (status.stalled_cause.check, "planted");
    assert_int_equal (w->nodes[follower].failures, 1);
    assert_int_equal (confirmed (follower), 0);
    bug.active = false;
    shard_world_settle (w);
    assert_int_equal (confirmed (follower), 3);
}

static void test_shard_failures__a_leader_that_fails_alone_hands_over (void **state)
{
    (void) state;
    bug = (struct bug){.active = true, .stage = SHARD_STAGE_APPLY, .node = leader};
    assert_true (book (leader)->maybe_applied);
    uint32_t next = shard_world_elect (w);
    assert_int_not_equal (next, leader);
    assert_int_equal (book (next)->status, STATUS_OK);
    bug.active = false;
    shard_world_settle (w);
    assert_int_equal (confirmed (leader), 2);
}

static void test_shard_failures__an_entry_that_fails_everywhere_is_never_skipped (void **state)
{
    (void) state;
    bug = (struct bug){.active = true, .stage = SHARD_STAGE_APPLY};
    uint64_t token = shard_world_book (w, leader, &offer, 5, RESERVE_MODE_BOOK, NULL);
    shard_world_run (w, 2000);
    assert_int_equal (shard_world_find (w, token)->state, CALL_WAITING);
    assert_string_equal (book (leader)->reason, "SHARD_STALLED");
    for (uint32_t node = 1; node <= 3; node++)
        shard_world_crash (w, node);
    bug.active = false; /* a release with the fix */
    shard_world_settle (w);
    assert_int_equal (confirmed (leader), 1);
}

static void test_shard_failures__a_hold_that_cannot_expire_does_not_keep_the_others (void **state)
{
    (void) state;
    struct id holds[3], other = shard_world_offer (w, 10);
    for (size_t i = 0; i < 3; i++)
        assert_int_equal (shard_world_wait (w,
                              shard_world_book (w, leader, i == 1 ? &other : &offer, 5, RESERVE_MODE_HOLD, &holds[i]))
                              ->status,
            STATUS_OK);
    shard_world_run (w, 1000);
    struct key key = key_entity (TABLE_RESERVATION, &holds[1]);
    for (uint32_t node = 1; node <= 3; node++)
        state_map_remove (&w->nodes[node].map, key_of (&key));
    w->step_ms = 20;
    shard_world_run (w, 11 * 60 * 1000);
    for (uint32_t node = 1; node <= 3; node++) {
        assert_false (w->nodes[node].fatal);
        assert_int_equal (shard_world_bucket (w, node, &offer, 5).held, 0);
    }
    assert_in_range (w->nodes[1].failures + w->nodes[2].failures + w->nodes[3].failures, 1, 50);
    assert_int_equal (book (shard_world_leader (w))->status, STATUS_OK);
}

static void test_shard_failures__a_leader_screens_requests_before_the_upgrade (void **state)
{
    (void) state;
    shard_world_close (w);
    shard_world_init (w, &(struct shard_world_options){.founding_rules = RULES_2});
    offer = shard_world_offer (w, 10);
    leader = shard_world_leader (w);
    struct principal who = world_principal (7, ROLE_CUSTOMER);
    struct reserve_item item = world_item (&offer, 5, 1, 1);
    struct reserve_create_request request = {
        .reservation = offer, .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1}; /* another thing's id */
    uint64_t last_index = shard_world_status (w, leader).last_index;
    uint64_t token = shard_world_call (w, leader, METHOD_NUMBER_RESERVE_CREATE, &who, NULL, &request);
    assert_int_equal (shard_world_status (w, leader).last_index, last_index);
    assert_string_equal (shard_world_wait (w, token)->reason, "EXISTS");
    assert_int_equal (book (leader)->status, STATUS_OK);
    assert_int_equal (shard_world_status (w, leader).rules, RULES_2);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (test_shard_failures__##name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST (a_command_that_fails_at_any_point_changes_nothing),
        TEST (a_read_fails_alone),
        TEST (a_follower_waits_at_the_entry_and_catches_up),
        TEST (a_leader_that_fails_alone_hands_over),
        TEST (an_entry_that_fails_everywhere_is_never_skipped),
        TEST (a_hold_that_cannot_expire_does_not_keep_the_others),
        TEST (a_leader_screens_requests_before_the_upgrade),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
