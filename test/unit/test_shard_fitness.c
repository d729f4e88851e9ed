/* Replicas that are unchecked, corrupt or stalled (client/manual/contributors/design.md, "Wrong rows"). */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/base/outcomes/outcomes.h"
#include "test/support/shard_world.h"

static struct shard_world world, *const w = &world;
static struct id offer;
static uint32_t leader, first, second; /* the last two follow */
static bool stalls[4];

static void probe (struct shard_world *unused, uint32_t node, enum shard_stage stage)
{
    (void) unused;
    if (stage == SHARD_STAGE_APPLY && stalls[node])
        maitre_assert_failed ("planted", __FILE__, __LINE__);
}

static int set_up (void **state)
{
    (void) state;
    memset (stalls, 0, sizeof stalls);
    shard_world_init (w, &(struct shard_world_options){.founding_rules = RULES_NEWEST});
    w->on_probe = probe;
    offer = shard_world_offer (w, 1000);
    shard_world_run (w, 1000);
    leader = shard_world_leader (w);
    first = leader % 3 + 1;
    second = first % 3 + 1;
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    shard_world_close (w);
    return 0;
}

static void set_trust (uint32_t node, enum shard_trust trust)
{
    shard_world_event (w, node, (struct shard_event){.type = SHARD_EVENT_TRUST, .trust = trust});
    shard_world_run (w, 300);
}

static struct shard_world_call *book (uint32_t node)
{
    return shard_world_wait (w, shard_world_book (w, node, &offer, 5, RESERVE_MODE_BOOK, NULL));
}

static struct shard_world_call *read_at (uint32_t node)
{
    struct avail_query query = {.offer = offer, .first = 5};
    struct avail_check_request request = {.queries = &query, .queries_count = 1};
    return shard_world_wait (
        w, shard_world_call (w, node, METHOD_NUMBER_AVAIL_CHECK, &(struct principal){0}, NULL, &request));
}

static void test_shard_fitness__a_leader_takes_no_writes_while_most_voters_are_stalled (void **state)
{
    (void) state;
    stalls[first] = stalls[second] = true;
    assert_int_equal (book (leader)->status, STATUS_OK);
    shard_world_run (w, 500);
    assert_string_equal (book (leader)->reason, "SHARD_STALLED");
    assert_true (shard_world_status (w, leader).blocked);
    assert_int_equal (read_at (leader)->status, STATUS_OK);
    stalls[first] = false;
    shard_world_run (w, 500);
    assert_int_equal (book (leader)->status, STATUS_OK);
}

static void test_shard_fitness__a_corrupt_leader_hands_over_and_still_counts_for_the_majority (void **state)
{
    (void) state;
    shard_world_crash (w, second);
    set_trust (leader, SHARD_CORRUPT);
    assert_int_equal (shard_world_leader (w), first);
    assert_int_equal (book (first)->status, STATUS_OK);
    assert_true (shard_world_status (w, first).has_corrupt_voter);
    shard_world_event (w, first, (struct shard_event){.type = SHARD_EVENT_TRANSFER, .transfer_node = leader});
    shard_world_run (w, 20);
    assert_false (shard_world_status (w, leader).role == RAFT_LEADER);
}

static void test_shard_fitness__a_corrupt_leader_neither_answers_nor_fills_a_sound_replica (void **state)
{
    (void) state;
    shard_world_crash (w, second);
    assert_int_equal (book (leader)->status, STATUS_OK);
    shard_world_write_back (w, leader, 0);
    set_trust (first, SHARD_CORRUPT);
    set_trust (leader, SHARD_CORRUPT);
    shard_world_start (w, second);
    shard_world_run (w, 3000);
    assert_int_equal (w->nodes[second].installs, 0);
    assert_string_equal (book (leader)->reason, "SHARD_STALLED");
    assert_string_equal (read_at (leader)->reason, "SHARD_STALLED");
}

static void test_shard_fitness__the_shard_goes_on_if_every_replica_has_failed_its_check (void **state)
{
    (void) state;
    set_trust (first, SHARD_CORRUPT);
    set_trust (second, SHARD_CORRUPT);
    set_trust (leader, SHARD_CORRUPT);
    assert_int_equal (book (leader)->status, STATUS_OK);
}

static void test_shard_fitness__an_unchecked_replica_that_is_elected_waits_for_its_check (void **state)
{
    (void) state;
    set_trust (first, SHARD_UNCHECKED);
    set_trust (second, SHARD_UNCHECKED);
    assert_int_equal (book (leader)->status, STATUS_OK);
    shard_world_crash (w, leader);
    shard_world_run (w, 2000);
    leader = shard_world_leader (w);
    uint64_t token = shard_world_book (w, leader, &offer, 5, RESERVE_MODE_BOOK, NULL);
    shard_world_run (w, 1000);
    assert_int_equal (shard_world_find (w, token)->state, CALL_WAITING);
    set_trust (leader, SHARD_VERIFIED);
    assert_int_equal (shard_world_wait (w, token)->status, STATUS_OK);
    assert_int_equal (shard_world_bucket (w, leader, &offer, 5).confirmed, 2);
}

static void test_shard_fitness__an_unchecked_cluster_version_stops_nothing (void **state)
{
    (void) state;
    struct state rows = state_map_state (&w->nodes[first].map);
    struct service_meta meta;
    set_trust (first, SHARD_UNCHECKED);
    assert_true (outcomes_meta_load (&rows, &meta));
    meta.rules = RULES_NEWEST + 1;
    outcomes_meta_store (&rows, &meta);
    set_trust (first, SHARD_CORRUPT);
    assert_int_equal (book (leader)->status, STATUS_OK);
    shard_world_run (w, 300);
    assert_false (w->nodes[first].fatal);
    set_trust (first, SHARD_VERIFIED);
    assert_true (w->nodes[first].fatal);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_shard_fitness__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_leader_takes_no_writes_while_most_voters_are_stalled),
        TEST (a_corrupt_leader_hands_over_and_still_counts_for_the_majority),
        TEST (a_corrupt_leader_neither_answers_nor_fills_a_sound_replica),
        TEST (the_shard_goes_on_if_every_replica_has_failed_its_check),
        TEST (an_unchecked_cluster_version_stops_nothing),
        TEST (an_unchecked_replica_that_is_elected_waits_for_its_check),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
