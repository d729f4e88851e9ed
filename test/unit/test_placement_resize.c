/* Changes of the replication factor, the system shard's five replicas, and changes that interrupt each other. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/placement/placement_resize.h"
#include "test/support/placement_rig.h"

/* A factor of 0 asks for the next step. */
static enum placement_verdict resize (uint64_t factor, uint64_t down)
{
    struct set_replication_request request = {.has_replication = factor != 0,
        .replication = factor,
        .has_first = true,
        .first = first,
        .down = &down,
        .down_count = down != 0};
    enum placement_verdict verdict = placement_resize (&record, &request, shards, now_ms, &arena);
    store ();
    return verdict;
}

static enum status replace (uint64_t node)
{
    static const uint8_t hosted[SHARDS + 1];
    struct replace_node_request request = {.node = node,
        .has_first_free = true,
        .first_free = 1,
        .has_hosted = true,
        .hosted = bytes_of (hosted, shards + 1)};
    enum status status = placement_begin (&record, &request, shards, now_ms, &arena);
    store ();
    return status;
}

/* The awaited folder comes, and the shard finishes its move. */
static void advance (uint32_t shard)
{
    uint64_t node = record.running.node, change = record.running.first_replica;
    struct id folder = id_make (change, 0, 1);
    struct placement_move move = {.shard = shard, .phase = PLACEMENT_PHASE_DONE};
    struct note_moves_request request = {
        .node = node, .first_replica = change, .moves = &move, .moves_count = 1, .has_ended = true, .ended = true};
    if (record.has_running && placement_folder_of (&record, node, &folder) == PLACEMENT_FOLDER_AWAITED)
        assert_int_equal (placement_bind (&record, node, change, &folder), STATUS_OK);
    placement_note (&record, &request, &arena);
    store ();
}

static void settle (uint64_t down)
{
    for (int step = 0; step < 5; step++) {
        assert_int_equal (resize (0, down), PLACEMENT_FINE);
        for (uint32_t shard = 0; shard <= shards; shard++)
            advance (shard);
    }
    assert_false (record.has_running);
}

static void assert_widths (uint32_t system, uint32_t others)
{
    for (uint32_t shard = 0; shard <= shards; shard++) {
        struct placement_row row = row_of (shard);
        assert_int_equal (row.count, shard == 0 ? system : others);
        assert_int_equal (row.leaves.node, 0);
        for (uint32_t i = 0; i < row.count; i++)
            assert_int_equal (placement_member_state (&record, row.wanted[i].node), STANDING_MEMBER);
    }
}

static void test_placement_resize__system_shard_has_five_replicas_while_there_are_five_nodes (void **state)
{
    (void) state;
    set_up_with (4, 3, SHARDS);
    settle (0);
    assert_false (record.has_rows);
    grow (NULL);
    settle (2);
    assert_widths (3, 3);
    settle (0);
    assert_widths (5, 3);
    assert_int_equal (leave (1), PLACEMENT_FINE);
    settle (0);
    assert_widths (3, 3);
}

static void test_placement_resize__system_shard_keeps_its_zone_protection (void **state)
{
    (void) state;
    first = founded (5, 3, (const char *const[]){"a", "b", "c", "a", "a"});
    settle (0);
    assert_false (record.has_rows);
}

static void test_placement_resize__no_zone_gets_a_majority (void **state)
{
    (void) state;
    first = founded (9, 3, (const char *const[]){"a", "b", "c", "a", "b", "c", "a", "b", "c"});
    for (uint32_t factor = 5; factor >= 3; factor -= 2) {
        assert_int_equal (resize (factor, 0), PLACEMENT_FINE);
        assert_true (placement_resize_left (&record, shards) >= 2 * SHARDS);
        settle (0);
        assert_widths (5, factor);
        assert_even (3);
        for (uint32_t shard = 0; shard <= shards; shard++) {
            struct placement_row row = row_of (shard);
            uint32_t in_zone[3] = {0};
            for (uint32_t i = 0; i < row.count; i++)
                assert_true (++in_zone[row.wanted[i].node % 3] <= row.count / 2);
        }
    }
}

static void test_placement_resize__refuses_what_cannot_work (void **state)
{
    (void) state;
    assert_int_equal (resize (5, 0), PLACEMENT_NEEDS_FIVE);
    assert_int_equal (resize (4, 0), PLACEMENT_BAD_FACTOR);
    set_up_with (5, 1, SHARDS);
    assert_int_equal (resize (3, 0), PLACEMENT_BAD_FACTOR);
    set_up_with (6, 3, SHARDS);
    assert_int_equal (resize (5, 2), PLACEMENT_NODES_DOWN);
    assert_int_equal (leave (1), PLACEMENT_FINE);
    assert_int_equal (resize (5, 0), PLACEMENT_RUNNING);
    char message[PLACEMENT_MESSAGE_BYTES];
    placement_explain (&record, PLACEMENT_RUNNING, message);
    assert_non_null (strstr (message, "maitre node keep 1"));
    assert_true (placement_rows_fit (3332, 5));
    assert_false (placement_rows_fit (3333, 5));
}

static void test_placement_resize__drops_the_replicas_of_a_node_that_is_down (void **state)
{
    (void) state;
    set_up_with (5, 5, SHARDS);
    assert_int_equal (leave (2), PLACEMENT_TOO_FEW_NODES);
    assert_int_equal (resize (3, 2), PLACEMENT_FINE);
    for (uint32_t shard = 1; shard <= shards; shard++)
        assert_int_equal (row_of (shard).leaves.node, 2);
    assert_int_equal (leave (2), PLACEMENT_FINE);
    settle (0);
    assert_widths (3, 3);
}

static void test_placement_resize__replacement_finishes_the_removal_that_it_interrupts (void **state)
{
    (void) state;
    set_up_with (5, 3, SHARDS);
    assert_int_equal (leave (1), PLACEMENT_FINE);
    assert_int_equal (replace (1), STATUS_FAILED_PRECONDITION);
    assert_int_equal (replace (2), STATUS_OK);
    assert_int_equal (leave (2), PLACEMENT_RUNNING);
    settle (0);
    assert_int_equal (placement_member_state (&record, 1), STANDING_LEFT);
    assert_widths (3, 3);
}

#define STORY_SHARDS 6

static uint32_t draw (uint64_t *seed, uint32_t below)
{
    *seed = *seed * UINT64_C (6364136223846793005) + 1;
    return (uint32_t) (*seed >> 33) % below;
}

static bool regroups; /* the story also asks for groups, and gives them up */

static void maybe_regroup (uint64_t *seed)
{
    if (!regroups || draw (seed, 5) != 0)
        return;
    const struct set_replication_request request = {.has_groups = true, .groups = draw (seed, 4) != 0};
    if (placement_resize (&record, &request, shards, now_ms, &arena) == PLACEMENT_FINE)
        store ();
}

/* Returns the node whose disk it has declared lost, or 0. */
static uint32_t any_command (uint64_t *seed)
{
    static const char *const zones[] = {"a", "b", "c", NULL};
    uint32_t node = 1 + draw (seed, (uint32_t) record.members_count), kind = draw (seed, 7);
    record.has_invitations = false;
    record.invitations_count = 0;
    maybe_regroup (seed);
    if (kind == 0)
        return replace (node) == STATUS_OK ? node : 0;
    if (kind == 1)
        leave (node);
    else if (kind == 2 && invite (7, MINUTE_MS) == PLACEMENT_FINE && join_in (7, zones[node % 4]) == PLACEMENT_FINE)
        advance (STORY_SHARDS + 1); /* only its folder */
    else if (kind == 3 && placement_keep (&record, &(struct keep_node_request){.node = node}, shards, now_ms, &arena) ==
                              PLACEMENT_FINE)
        store ();
    else if (kind >= 4)
        resize ((uint64_t[]){0, 3, 5}[kind - 4], draw (seed, 4) == 0 ? node : 0);
    return 0;
}

static void check_command (uint64_t *seed)
{
    struct placement_row before[STORY_SHARDS + 1];
    for (uint32_t shard = 0; shard <= STORY_SHARDS; shard++)
        before[shard] = row_of (shard);
    uint32_t lost = any_command (seed), voters[PLACEMENT_REPLICAS_MAX];
    for (uint32_t shard = 0; shard <= STORY_SHARDS; shard++) {
        struct placement_row row = row_of (shard);
        assert_true (row.count >= 3 && placement_row_certain (&record, shards, shard, voters) > 0);
        assert_true (row.leaves.node == 0 || placement_moves (&record, shard));
        for (uint32_t node = 1; node <= record.members_count; node++) {
            const struct placement_slot *was = placement_row_find (&before[shard], node),
                                        *is = placement_row_find (&row, node);
            if (node == lost)
                assert_true (is == NULL || is->replica >= record.running.first_replica);
            else if (was != NULL)
                assert_true (is != NULL && is->replica == was->replica);
        }
    }
}

static void test_placement_resize__no_order_of_commands_drops_a_replica_early_or_gets_stuck (void **state)
{
    (void) state;
    for (uint64_t story = 1; story <= 2000; story++) {
        regroups = story > 1000;
        uint64_t seed = story;
        set_up_with (5 + story % (regroups ? 7 : 3), 3, STORY_SHARDS);
        assert_int_equal (resize (0, 0), PLACEMENT_FINE);
        for (int step = 0; step < 40; step++) {
            check_command (&seed);
            for (uint32_t moves = draw (&seed, 8); moves > 0; moves--)
                advance (draw (&seed, STORY_SHARDS + 1));
        }
        settle (0);
        if (regroups) /* five replicas take up to five steps more */
            settle (0);
        assert_int_equal (placement_resize_left (&record, shards), 0);
        assert_widths (row_of (0).count, row_of (1).count);
        for (size_t i = 0; i < record.members_count; i++)
            assert_true (record.members[i].state == STANDING_MEMBER || record.members[i].state == STANDING_LEFT);
    }
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup (
            test_placement_resize__system_shard_has_five_replicas_while_there_are_five_nodes, set_up),
        cmocka_unit_test_setup (test_placement_resize__system_shard_keeps_its_zone_protection, set_up),
        cmocka_unit_test_setup (test_placement_resize__no_zone_gets_a_majority, set_up),
        cmocka_unit_test_setup (test_placement_resize__refuses_what_cannot_work, set_up),
        cmocka_unit_test_setup (test_placement_resize__drops_the_replicas_of_a_node_that_is_down, set_up),
        cmocka_unit_test_setup (test_placement_resize__replacement_finishes_the_removal_that_it_interrupts, set_up),
        cmocka_unit_test_setup (
            test_placement_resize__no_order_of_commands_drops_a_replica_early_or_gets_stuck, set_up),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
