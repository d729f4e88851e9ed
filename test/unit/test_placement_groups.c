/* Placement on groups of nodes, through joins, removals, replacements and recoveries. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/placement/placement_layout.h"
#include "node/placement/placement_recover.h"
#include "node/placement/placement_resize.h"
#include "test/support/placement_rig.h"

#define STEPS_MAX 12

static const char *const three_zones[] = {"a", "b", "c", "a", "b", "c", "a", "b", "c", "a", "b", "c"};

static enum placement_verdict ask (struct set_replication_request request)
{
    request.has_first = true;
    request.first = first;
    const enum placement_verdict verdict = placement_resize (&record, &request, shards, now_ms, &arena);
    store ();
    return verdict;
}

static enum placement_verdict regroup (bool groups)
{
    return ask ((struct set_replication_request){.has_groups = true, .groups = groups});
}

/* Returns the moves of the running change and of the steps after it. */
static uint32_t settle (void)
{
    uint32_t moves = record.has_running ? finish (false) : 0;
    for (uint32_t step = 0; step < STEPS_MAX; step++) {
        assert_int_equal (ask ((struct set_replication_request){0}), PLACEMENT_FINE);
        if (!record.has_running)
            break;
        moves += finish (false);
    }
    assert_int_equal (placement_resize_left (&record, shards), 0);
    return moves;
}

static void found_in_groups (uint32_t nodes, uint32_t replication, const char *const *zones)
{
    static struct placement_layout layout;
    set_up_with (nodes, replication, SHARDS);
    first = founded (nodes, replication, zones);
    first.has_groups = first.groups = true;
    assert_true (placement_layout_first (&first, shards, &arena, &layout));
    for (uint32_t shard = 1; shard <= shards; shard++)
        memcpy ((uint8_t *) (uintptr_t) first.nodes.data + (size_t) shard * layout.homes[shard].count,
            layout.homes[shard].nodes, layout.homes[shard].count);
    assert_in_range (settle (), 0, 2); /* the system shard gets five replicas */
    assert_true (record.has_groups);
}

static uint32_t count_groups (void)
{
    bool seen[PLACEMENT_GROUP_MAX + 1] = {true};
    uint32_t count = 0;
    for (uint32_t node = 1; node <= record.members_count; node++) {
        const uint32_t group = placement_group_of (&record, node);
        assert_int_equal (group != 0, placement_member_state (&record, node) == STANDING_MEMBER);
        count += !seen[group];
        seen[group] = true;
    }
    return count;
}

static uint32_t count_sharing_pairs (void)
{
    uint32_t count = 0;
    for (uint32_t a = 1; a <= record.members_count; a++)
        for (uint32_t b = 1; b < a; b++) {
            bool shares = false;
            for (uint32_t shard = 1; shard <= shards; shard++) {
                const struct placement_row row = row_of (shard);
                shares = shares || (placement_row_find (&row, a) != NULL && placement_row_find (&row, b) != NULL);
            }
            count += shares;
        }
    return count;
}

static uint32_t count_zones (const struct placement_row *row)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < row->count; i++) {
        bool is_new = true;
        for (uint32_t j = 0; j < i; j++)
            is_new = is_new && !bytes_equal (record.members[row->wanted[i].node - 1].zone,
                                   record.members[row->wanted[j].node - 1].zone);
        count += is_new;
    }
    return count;
}

static void assert_grouped (uint32_t groups, uint32_t zones)
{
    assert_int_equal (count_groups (), groups);
    for (uint32_t shard = 1; shard <= shards; shard++) {
        const struct placement_row row = row_of (shard);
        assert_in_range (count_zones (&row), zones, row.count);
        for (uint32_t i = 0; i < row.count; i++)
            assert_int_equal (
                placement_group_of (&record, row.wanted[i].node), placement_group_of (&record, row.wanted[0].node));
    }
}

/* A group's quota is rounded, and the system shard comes on top. */
static void assert_fair (void)
{
    assert_even (2);
}

static void test_placement_groups__a_new_cluster_is_fair_and_moves_nothing (void **state)
{
    (void) state;
    for (uint32_t factor = 3; factor <= 5; factor += 2)
        for (uint32_t nodes = 1; nodes <= 16; nodes++) {
            found_in_groups (nodes, factor, NULL);
            assert_grouped (nodes < factor ? 1 : nodes / factor, 1);
            assert_fair ();
        }
    found_in_groups (9, 3, three_zones);
    assert_grouped (3, 3);
    assert_int_equal (count_sharing_pairs (), 9);
}

/* A node's share has to move at least. Where a group splits or two merge, three shares may. */
static void test_placement_groups__growing_and_shrinking_move_little (void **state)
{
    (void) state;
    for (uint32_t factor = 3; factor <= 5; factor += 2) {
        found_in_groups (factor, factor, NULL);
        for (uint32_t nodes = factor + 1; nodes <= 20; nodes++) {
            const uint32_t moves = grow (NULL) + settle (), share = SHARDS * factor / nodes + 1;
            assert_in_range (moves, 1, (factor - 1) * share + 2 * factor + (nodes % factor == 0 ? 2 * share : 0));
            assert_grouped (nodes / factor, 1);
            assert_fair ();
        }
        for (uint32_t nodes = 20; nodes > factor; nodes--) {
            const uint32_t share = SHARDS * factor / nodes + 1;
            assert_int_equal (leave (nodes * 7 % 20 + 1), PLACEMENT_FINE);
            assert_in_range (settle (), 1, (factor + 1) * share + 2 * factor);
            assert_grouped ((nodes - 1) / factor, 1);
            assert_fair ();
        }
    }
}

static void test_placement_groups__each_group_spans_the_zones (void **state)
{
    static const char *const uneven[] = {"a", "a", "a", "a", "a", "b", "b", "c", "c"};
    static const char *const two[] = {"a", "a", "a", "a", "b", "b"};
    (void) state;
    found_in_groups (9, 3, uneven);
    assert_grouped (2, 3);
    (void) grow ("b");
    (void) grow ("c");
    (void) settle ();
    assert_grouped (3, 3);
    found_in_groups (6, 3, two);
    assert_grouped (2, 2);
    (void) grow ("c");
    (void) settle ();
    assert_grouped (1, 3);
    found_in_groups (12, 5, three_zones);
    assert_grouped (2, 3);
}

static void test_placement_groups__a_cluster_regroups_and_goes_back (void **state)
{
    (void) state;
    set_up_with (9, 3, SHARDS);
    first = founded (9, 3, three_zones);
    assert_int_equal (regroup (true), PLACEMENT_FINE);
    const uint32_t announced = placement_resize_left (&record, shards);
    assert_int_equal (settle (), announced);
    assert_grouped (3, 3);
    assert_fair ();
    assert_int_equal (regroup (false), PLACEMENT_FINE);
    assert_int_equal (settle (), SHARDS);
    assert_false (record.has_groups);
    assert_in_range (count_sharing_pairs (), 24, 27); /* of the 27 in different zones */
    assert_fair ();
}

static void test_placement_groups__can_end_before_there_is_a_whole_one (void **state)
{
    (void) state;
    for (uint32_t nodes = 1; nodes <= 2; nodes++) {
        set_up_with (nodes, 3, SHARDS);
        first.has_groups = first.groups = true;
        assert_int_equal (regroup (false), PLACEMENT_FINE);
        assert_int_equal (settle (), 0);
        assert_true (record.has_rows && !record.has_groups);
    }
}

static void test_placement_groups__a_removal_during_a_step_costs_no_zone (void **state)
{
    (void) state;
    for (uint32_t story = 0; story < 18; story++) {
        const bool groups = story >= 9;
        if (groups) {
            set_up_with (9, 3, SHARDS);
            first = founded (9, 3, three_zones);
        } else {
            found_in_groups (9, 3, three_zones);
        }
        assert_int_equal (regroup (groups), PLACEMENT_FINE);
        assert_int_equal (leave (1 + story % 9), PLACEMENT_FINE);
        (void) settle ();
        for (uint32_t shard = 1; shard <= shards; shard++) {
            const struct placement_row row = row_of (shard);
            assert_int_equal (count_zones (&row), 3);
        }
    }
}

static void test_placement_groups__the_steps_after_a_removal_are_foreseen (void **state)
{
    uint32_t first_moves = 0, done = 0;
    (void) state;
    found_in_groups (9, 3, three_zones);
    assert_int_equal (leave (5), PLACEMENT_FINE);
    placement_count (&record, &first_moves, &done);
    struct placement copy = record;
    assert_true (placement_resize_foresee (&copy, shards, &arena));
    const uint32_t foreseen = placement_resize_foreseen_moves (&copy, shards);
    assert_true (foreseen > first_moves);
    assert_in_range (settle (), foreseen, foreseen + 2);
}

static void test_placement_groups__five_replicas_of_the_system_shard_are_foreseen (void **state)
{
    struct placement_row row;
    (void) state;
    set_up_with (4, 3, SHARDS);
    assert_int_equal (invite (5, 1000), PLACEMENT_FINE);
    assert_int_equal (join_in (5, NULL), PLACEMENT_FINE);
    struct placement copy = record;
    assert_true (placement_resize_foresee (&copy, shards, &arena));
    placement_row_get (&copy, shards, 0, &row);
    assert_int_equal (row.count, 5);
}

static void test_placement_groups__a_new_factor_gets_new_groups (void **state)
{
    (void) state;
    found_in_groups (10, 3, NULL);
    for (uint32_t factor = 5; factor >= 3; factor -= 2) {
        assert_int_equal (
            ask ((struct set_replication_request){.has_replication = true, .replication = factor}), PLACEMENT_FINE);
        (void) settle ();
        assert_int_equal (row_of (1).count, factor);
        assert_grouped (10 / factor, 1);
        assert_fair ();
    }
}

static void test_placement_groups__a_machine_that_takes_a_place_takes_its_group (void **state)
{
    static const uint8_t hosted[SHARDS + 1];
    const struct replace_node_request lost = {.node = 5,
        .has_first_free = true,
        .first_free = 1,
        .has_hosted = true,
        .hosted = bytes_of (hosted, sizeof hosted)};
    const struct invite_request invitation = {
        .hash = {{7, 1}}, .for_ms = MINUTE_MS, .has_replaces = true, .replaces = 5};
    (void) state;
    found_in_groups (10, 3, NULL);
    const uint32_t group = placement_group_of (&record, 5);
    assert_int_equal (placement_begin (&record, &lost, shards, now_ms, &arena), STATUS_OK);
    assert_int_equal (placement_invite (&record, &invitation, now_ms, &arena), PLACEMENT_FINE);
    assert_int_equal (join_in (7, NULL), PLACEMENT_FINE);
    (void) finish (true);
    assert_int_equal (placement_group_of (&record, 11), group);
    assert_int_equal (settle (), 0);
}

static void test_placement_groups__a_recovery_refills_rows_within_groups (void **state)
{
    static struct recovered_shard survivors[SHARDS];
    uint64_t lost[] = {4, 5};
    struct note_recovery_request request = {.lost = lost, .lost_count = 2, .shards = survivors, .term = 9};
    (void) state;
    found_in_groups (9, 3, NULL);
    for (uint32_t shard = 1; shard <= shards; shard++) {
        const struct placement_row row = row_of (shard);
        if (placement_row_find (&row, 6) != NULL)
            survivors[request.shards_count++] =
                (struct recovered_shard){shard, 6, placement_row_find (&row, 6)->replica};
    }
    request.epoch = record.epoch;
    assert_int_equal (placement_recover (&record, &request, shards, now_ms, &arena), PLACEMENT_FINE);
    store ();
    (void) settle ();
    assert_grouped (2, 1);
    assert_fair ();
}

static void test_placement_groups__refuses_what_cannot_work (void **state)
{
    uint64_t down = 2;
    (void) state;
    set_up_with (6, 2, SHARDS);
    assert_int_equal (regroup (true), PLACEMENT_NO_GROUPS);
    set_up_with (2, 3, SHARDS);
    assert_int_equal (regroup (true), PLACEMENT_LESS_THAN_A_GROUP);
    set_up_with (6, 3, SHARDS);
    assert_int_equal (
        ask ((struct set_replication_request){.has_groups = true, .groups = true, .down = &down, .down_count = 1}),
        PLACEMENT_NODES_DOWN);
    assert_int_equal (leave (1), PLACEMENT_FINE);
    assert_int_equal (regroup (true), PLACEMENT_RUNNING);
    assert_false (record.has_groups);
}

static uint32_t count_present_zones (const char *const *names, uint32_t kinds)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < kinds; i++) {
        bool has = false;
        for (const struct placed_member *one = record.members; one < record.members + record.members_count; one++)
            has = has || (one->state == STANDING_MEMBER && bytes_equal (one->zone, bytes_text (names[i])));
        count += has;
    }
    return count;
}

static void test_placement_groups__any_zones_get_groups_and_come_to_rest (void **state)
{
    static const char *const names[] = {"a", "b", "c", "d", "e", "f"};
    uint64_t seed = 1;
    (void) state;
    for (uint32_t story = 0; story < 150; story++) {
        const char *zones[16];
        const uint32_t factor = story % 3 == 0 ? 5 : 3, nodes = 5 + story % 12, kinds = 1 + story % 7 % 6;
        for (uint32_t i = 0; i < nodes; i++)
            zones[i] = names[placement_layout_hash (i, (uint32_t) seed++) % kinds];
        set_up_with (nodes, factor, 24);
        first = founded (nodes, factor, zones);
        assert_int_equal (regroup (true), PLACEMENT_FINE);
        for (uint32_t change = 0; change < 6; change++) {
            const uint64_t drawn = placement_layout_hash (change, (uint32_t) seed++);
            (void) settle ();
            if (drawn % 2 == 0)
                (void) grow (names[drawn / 2 % kinds]);
            else
                (void) leave (1 + drawn / 2 % record.members_count);
        }
        (void) settle ();
        const uint32_t present = count_present_zones (names, kinds);
        assert_grouped (count_groups (), present < 3 ? present : 3);
    }
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_placement_groups__a_new_cluster_is_fair_and_moves_nothing),
        cmocka_unit_test (test_placement_groups__growing_and_shrinking_move_little),
        cmocka_unit_test (test_placement_groups__each_group_spans_the_zones),
        cmocka_unit_test (test_placement_groups__a_cluster_regroups_and_goes_back),
        cmocka_unit_test (test_placement_groups__can_end_before_there_is_a_whole_one),
        cmocka_unit_test (test_placement_groups__a_removal_during_a_step_costs_no_zone),
        cmocka_unit_test (test_placement_groups__the_steps_after_a_removal_are_foreseen),
        cmocka_unit_test (test_placement_groups__five_replicas_of_the_system_shard_are_foreseen),
        cmocka_unit_test (test_placement_groups__a_new_factor_gets_new_groups),
        cmocka_unit_test (test_placement_groups__a_machine_that_takes_a_place_takes_its_group),
        cmocka_unit_test (test_placement_groups__a_recovery_refills_rows_within_groups),
        cmocka_unit_test (test_placement_groups__refuses_what_cannot_work),
        cmocka_unit_test (test_placement_groups__any_zones_get_groups_and_come_to_rest),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
