/* Nodes that join and leave: who gets what, and that no id and no number is ever given twice. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/placement/placement_rows.h"
#include "test/support/placement_rig.h"
#include "test/support/plant.h"

static void test_members__from_three_to_nine_and_back_all_hold_alike (void **state)
{
    (void) state;
    uint32_t replicas = 3 * (SHARDS + 1);
    for (uint32_t nodes = 4; nodes <= 9; nodes++) {
        uint32_t moves = grow (NULL);
        assert_int_equal (record.members_count, nodes);
        assert_true (moves <= replicas / nodes); /* nobody else gets anything */
        assert_even (3);
    }
    for (uint64_t node = 2; node <= 7; node++) {
        assert_int_equal (leave (node), PLACEMENT_FINE);
        assert_int_equal (placement_member_state (&record, node), STANDING_LEAVING);
        finish (false);
        assert_int_equal (placement_member_state (&record, node), STANDING_LEFT);
        assert_int_equal (
            placement_folder_of (&record, node, &(struct id){{(uint8_t) node}}), PLACEMENT_FOLDER_REFUSED);
        assert_even (6);
    }
    assert_int_equal (leave (1), PLACEMENT_TOO_FEW_NODES);
    assert_int_equal (leave (2), PLACEMENT_NO_SUCH_NODE);
    assert_int_equal (grow (NULL), 48);
    assert_int_equal (record.members_count, 10); /* no number is given twice */
}

static void test_members__many_shards_are_spread_within_a_tenth (void **state)
{
    (void) state;
    set_up_with (3, 3, 1000);
    for (uint32_t nodes = 4; nodes <= 11; nodes++) {
        uint32_t most, least, most_led, least_led;
        grow (NULL);
        loads (&most, &least, &most_led, &least_led);
        assert_true (10 * most * nodes <= 11 * 3 * 1001);
        if (10 * most_led * nodes > 11 * 1001)
            fail_msg ("%u nodes lead %u to %u shards", nodes, least_led, most_led);
    }
}

static uint32_t votes_of (uint32_t shard, uint32_t *count)
{
    struct raft_configuration members;
    uint32_t votes = 0;
    placement_row_members (&record, shards, shard, &members);
    assert_true (raft_configuration_valid (&members));
    for (uint32_t i = 0; i < members.count; i++)
        votes += members.members[i].roles == RAFT_VOTER;
    *count = members.count;
    return votes;
}

static void assert_copies (uint32_t copies, uint32_t votes)
{
    for (uint32_t shard = 0; shard <= shards; shard++) {
        uint32_t count;
        assert_int_equal (votes_of (shard, &count), votes);
        assert_int_equal (count, copies);
    }
}

static void test_members__each_node_is_a_copy_more_until_there_are_all (void **state)
{
    (void) state;
    set_up_with (1, 3, SHARDS);
    assert_int_equal (grow (NULL), SHARDS + 1);
    assert_copies (2, 1);
    uint32_t most, least, most_led, least_led;
    loads (&most, &least, &most_led, &least_led);
    assert_int_equal (least_led, 0); /* the second one may go: nothing waits for it */
    assert_int_equal (grow (NULL), SHARDS + 1);
    assert_copies (3, 3);
    assert_even (2);
    assert_int_equal (leave (3), PLACEMENT_TOO_FEW_NODES);
    assert_int_equal (grow (NULL), 48);
}

static void test_members__of_two_nodes_either_can_leave (void **state)
{
    (void) state;
    for (uint64_t node = 1; node <= 2; node++) {
        set_up_with (1, 3, SHARDS);
        grow (NULL);
        assert_int_equal (leave (node), PLACEMENT_FINE);
        for (uint32_t shard = 0; shard <= shards; shard++) /* until the other one has everything it is not gone */
            assert_int_equal (row_of (shard).leaves.node, node);
        finish (false);
        assert_copies (1, 1);
        assert_int_equal (leave (3 - node), PLACEMENT_TOO_FEW_NODES);
    }
}

static void test_members__a_third_node_that_goes_half_way_leaves_two_as_they_were (void **state)
{
    (void) state;
    set_up_with (1, 3, SHARDS);
    grow (NULL);
    assert_int_equal (invite (7, MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (join_in (7, NULL), PLACEMENT_FINE);
    assert_int_equal (placement_bind (&record, 3, record.running.first_replica, &(struct id){{3}}), STATUS_OK);
    assert_int_equal (leave (3), PLACEMENT_FINE);
    finish (false);
    assert_copies (2, 1);
    for (uint32_t shard = 0; shard <= shards; shard++)
        assert_int_equal (row_of (shard).wanted[0].node, 1);
}

static void test_members__four_of_five_copies_have_three_votes (void **state)
{
    (void) state;
    set_up_with (3, 5, SHARDS);
    grow (NULL);
    assert_copies (4, 3);
    assert_int_equal (leave (2), PLACEMENT_FINE);
    finish (false);
    assert_copies (3, 3);
    assert_int_equal (leave (1), PLACEMENT_TOO_FEW_NODES);
    grow (NULL);
    grow (NULL);
    assert_copies (5, 5);
}

static void test_members__zones_count_more_than_evenness (void **state)
{
    (void) state;
    static const char *const zones[] = {"a", "a", "b"};
    first = founded (3, 3, zones);
    assert_int_equal (grow ("c"), SHARDS + 1); /* a zone more: every shard wants it */
    assert_true (grow ("c") <= 39);
    assert_int_equal (leave (3), PLACEMENT_FINE); /* nobody else is in b */
    finish (false);
    for (uint32_t shard = 0; shard <= shards; shard++)
        assert_int_equal (row_of (shard).count, 3);
}

static void test_members__an_invitation_works_once_and_in_time (void **state)
{
    (void) state;
    assert_int_equal (join_in (7, NULL), PLACEMENT_NOT_INVITED);
    assert_int_equal (invite (7, MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (invite (8, MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (join_in (9, NULL), PLACEMENT_NOT_INVITED);
    assert_int_equal (join_in (7, NULL), PLACEMENT_FINE);
    assert_int_equal (join_in (7, NULL), PLACEMENT_INVITATION_USED);
    assert_int_equal (join_in (8, NULL), PLACEMENT_RUNNING);
    finish (true);
    now_ms += MINUTE_MS;
    assert_int_equal (join_in (8, NULL), PLACEMENT_INVITATION_EXPIRED);
    for (uint8_t i = 0; i < PLACEMENT_INVITATIONS_COUNT_MAX; i++) /* what is over makes room */
        assert_int_equal (invite ((uint8_t) (20 + i), MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (invite (60, MINUTE_MS), PLACEMENT_TOO_MANY_INVITATIONS);
    assert_int_equal (record.members_count, 4);
}

static void test_members__who_never_came_leaves_everything_as_it_was (void **state)
{
    (void) state;
    grow (NULL);
    struct placement_row before[SHARDS + 1];
    for (uint32_t shard = 0; shard <= shards; shard++)
        before[shard] = row_of (shard);
    assert_int_equal (invite (7, MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (join_in (7, NULL), PLACEMENT_FINE);
    for (uint32_t shard = 0; shard <= shards; shard++)
        assert_true (!placement_moves (&record, shard) || placement_moves_for (&record, shard) == 0);
    assert_int_equal (leave (5), PLACEMENT_FINE);
    assert_false (record.has_running);
    assert_int_equal (placement_member_state (&record, 5), STANDING_LEFT);
    for (uint32_t shard = 0; shard <= shards; shard++) {
        struct placement_row after = row_of (shard);
        assert_int_equal (after.count, before[shard].count);
        for (uint32_t i = 0; i < after.count; i++)
            assert_ptr_not_equal (placement_row_find (&before[shard], after.wanted[i].node), NULL);
    }
}

static void test_members__a_join_is_taken_back_half_way (void **state)
{
    (void) state;
    assert_int_equal (invite (7, MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (join_in (7, NULL), PLACEMENT_FINE);
    uint64_t change = record.running.first_replica;
    assert_int_equal (placement_bind (&record, 4, change, &(struct id){{4}}), STATUS_OK);
    struct placement_move moves[SHARDS / 2];
    for (uint32_t i = 0; i < SHARDS / 2; i++)
        moves[i] = (struct placement_move){.shard = i, .phase = PLACEMENT_PHASE_DONE};
    struct note_moves_request request = {.node = 4, .first_replica = change, .moves = moves, .moves_count = SHARDS / 2};
    placement_note (&record, &request, &arena);
    store ();
    assert_int_equal (leave (1), PLACEMENT_RUNNING);
    assert_int_equal (leave (4), PLACEMENT_FINE);
    assert_int_equal (leave (4), PLACEMENT_FINE); /* said again it is the same */
    assert_true (record.has_running);
    finish (false);
    assert_even (3);
    assert_int_equal (placement_member_state (&record, 4), STANDING_LEFT);
}

/* Else who leaves drops its replicas before others have them: the leaders' last word of its joining says that all is done. */
static void test_members__what_was_told_of_an_earlier_change_counts_for_nothing (void **state)
{
    (void) state;
    assert_int_equal (invite (7, MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (join_in (7, NULL), PLACEMENT_FINE);
    uint64_t joining = record.running.first_replica;
    finish (true);
    assert_int_equal (leave (4), PLACEMENT_FINE);
    uint32_t moves, done;
    for (uint32_t shard = 0; shard <= shards; shard++) {
        struct placement_move move = {.shard = shard, .phase = PLACEMENT_PHASE_DONE};
        struct note_moves_request late = {.node = 4, .first_replica = joining, .moves = &move, .moves_count = 1};
        placement_note (&record, &late, &arena);
        store ();
    }
    placement_count (&record, &moves, &done);
    assert_true (moves > 0);
    assert_int_equal (done, 0);
}

static void test_members__a_lost_folder_is_replaced_in_the_rows (void **state)
{
    (void) state;
    grow (NULL);
    struct replace_node_request request = {.node = 4,
        .has_first_free = true,
        .first_free = 1,
        .has_hosted = true,
        .hosted = bytes_of ((uint8_t[SHARDS + 1]){0}, SHARDS + 1)};
    struct placement_row before = row_of (3);
    assert_int_equal (placement_begin (&record, &request, shards, now_ms, &arena), STATUS_OK);
    store ();
    struct placement_row after = row_of (3);
    for (uint32_t i = 0; i < after.count; i++)
        assert_true ((after.wanted[i].replica == before.wanted[i].replica) == (after.wanted[i].node != 4));
    uint64_t change = record.running.first_replica;
    assert_int_equal (placement_bind (&record, 4, change, &(struct id){{4}}), STATUS_FAILED_PRECONDITION);
    assert_int_equal (placement_bind (&record, 4, change, &(struct id){{44}}), STATUS_OK);
    for (uint32_t shard = 0; shard <= shards; shard++) {
        struct placement_move move = {.shard = shard, .phase = PLACEMENT_PHASE_DONE};
        placement_note (&record,
            &(struct note_moves_request){.node = 4, .first_replica = change, .moves = &move, .moves_count = 1}, &arena);
    }
    assert_false (record.has_running);
    assert_int_equal (placement_member_state (&record, 4), STANDING_MEMBER);
}

/* ---- a removal that is taken back */

static enum placement_verdict keep (uint64_t node, bool automatic)
{
    struct keep_node_request request = {.node = node, .has_automatic = automatic, .automatic = automatic};
    enum placement_verdict verdict = placement_keep (&record, &request, shards, now_ms, &arena);
    store ();
    return verdict;
}

/* The moves of so many shards are done. */
static void move_some (uint32_t count)
{
    for (uint32_t shard = 0; shard < count; shard++) {
        struct placement_move move = {.shard = shard, .phase = PLACEMENT_PHASE_DONE};
        struct note_moves_request request = {.node = record.running.node,
            .first_replica = record.running.first_replica,
            .moves = &move,
            .moves_count = 1};
        placement_note (&record, &request, &arena);
        store ();
    }
}

static uint32_t held_by (uint32_t node)
{
    uint32_t held = 0;
    for (uint32_t shard = 0; shard <= shards; shard++) {
        struct placement_row row = row_of (shard);
        for (uint32_t i = 0; i < row.count; i++)
            held += row.wanted[i].node == node;
    }
    return held;
}

static void test_members__a_removal_is_taken_back_at_any_point (void **state)
{
    (void) state;
    for (uint32_t moved = 0; moved <= SHARDS; moved += 8) {
        set_up_with (3, 3, SHARDS);
        grow (NULL);
        struct placement_row before[SHARDS + 1];
        uint32_t held = held_by (4);
        for (uint32_t shard = 0; shard <= shards; shard++)
            before[shard] = row_of (shard);
        assert_int_equal (leave (4), PLACEMENT_FINE);
        move_some (moved);
        assert_int_equal (keep (4, true), PLACEMENT_FINE); /* nobody's but the one who said so */
        assert_int_equal (placement_member_state (&record, 4), STANDING_LEAVING);
        assert_int_equal (keep (4, false), PLACEMENT_FINE);
        assert_int_equal (keep (4, false), PLACEMENT_FINE); /* said again it is the same */
        assert_int_equal (placement_member_state (&record, 4), STANDING_JOINING);
        for (uint32_t shard = moved; shard <= shards; shard++) { /* what had not moved stays where it is */
            const struct placement_slot *had = placement_row_find (&before[shard], 4);
            struct placement_row now = row_of (shard);
            if (had != NULL)
                assert_int_equal (placement_row_find (&now, 4)->replica, had->replica);
        }
        finish (false);
        assert_int_equal (placement_member_state (&record, 4), STANDING_MEMBER);
        assert_true (held_by (4) + 2 >= held);
        assert_even (4);
    }
}

static void test_members__a_removal_that_is_over_is_not_taken_back (void **state)
{
    (void) state;
    grow (NULL);
    assert_int_equal (keep (4, false), PLACEMENT_FINE); /* it is not leaving */
    assert_int_equal (keep (9, false), PLACEMENT_NO_SUCH_NODE);
    assert_int_equal (leave (4), PLACEMENT_FINE);
    move_some (SHARDS + 1);
    assert_int_equal (keep (4, false), PLACEMENT_HAS_LEFT); /* it may have stopped */
    finish (false);
    assert_int_equal (keep (4, false), PLACEMENT_HAS_LEFT);
}

static void test_members__one_of_two_stays_and_learns_again (void **state)
{
    (void) state;
    set_up_with (1, 3, SHARDS);
    grow (NULL);
    assert_int_equal (leave (2), PLACEMENT_FINE);
    move_some (SHARDS / 2);
    assert_int_equal (keep (2, false), PLACEMENT_FINE);
    assert_int_equal (finish (false), SHARDS + 1); /* all of them have to take it in */
    assert_copies (2, 1);
}

static void test_members__the_voter_of_two_stays_and_keeps_the_copies_that_it_still_has (void **state)
{
    (void) state;
    uint32_t votes[3] = {0};
    set_up_with (1, 3, SHARDS);
    grow (NULL);
    assert_int_equal (leave (1), PLACEMENT_FINE);
    move_some (SHARDS / 2);
    assert_int_equal (keep (1, false), PLACEMENT_FINE);
    finish (false);
    assert_copies (2, 1);
    for (uint32_t shard = 0; shard <= SHARDS; shard++) {
        uint32_t nodes[PLACEMENT_REPLICAS_MAX];
        assert_int_equal (placement_row_certain (&record, SHARDS, shard, nodes), 1);
        votes[nodes[0]]++;
    }
    assert_int_equal (votes[2], SHARDS / 2); /* so the status counts on neither node's loss */
}

static void test_members__a_join_that_was_taken_back_may_go_on (void **state)
{
    (void) state;
    assert_int_equal (invite (7, MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (join_in (7, NULL), PLACEMENT_FINE);
    assert_int_equal (placement_bind (&record, 4, record.running.first_replica, &(struct id){{4}}), STATUS_OK);
    move_some (SHARDS / 2);
    assert_int_equal (leave (4), PLACEMENT_FINE);
    move_some (SHARDS / 4);
    assert_int_equal (keep (4, false), PLACEMENT_FINE);
    finish (false);
    assert_even (6);
    assert_int_equal (leave (4), PLACEMENT_FINE);
    finish (false);
    assert_even (3);
}

static void test_members__damaged_rows_are_no_record (void **state)
{
    (void) state;
    grow (NULL);
    uint8_t *rows = (uint8_t *) (uintptr_t) record.rows.data, was = rows[0];
    rows[0] = rows[5];
    assert_false (placement_valid (&record, shards)); /* a node twice */
    rows[0] = 200;
    assert_false (placement_valid (&record, shards)); /* nobody */
    rows[0] = was;
    assert_true (placement_valid (&record, shards));
    record.rows.len--;
    assert_false (placement_valid (&record, shards));
    record.rows.len++;
    record.members[1].node = 7;
    assert_false (placement_valid (&record, shards));
}

/* ---- replacements that are cancelled, or ended by another node */

static void replace (uint64_t node)
{
    uint8_t hosted[SHARDS + 1];
    const struct placement before = record;
    memset (hosted, 1, sizeof hosted);
    struct replace_node_request request = {.node = node,
        .has_known_folder = true,
        .known_folder = {{(uint8_t) node}},
        .has_first_free = true,
        .first_free = 1 + 3 * (SHARDS + 1),
        .has_hosted = true,
        .hosted = bytes_of (hosted, sizeof hosted)};
    assert_int_equal (placement_begin (&record, &request, shards, now_ms, &arena), STATUS_OK);
    assert_true (placement_remember (&record, &before, shards, &arena));
    store ();
}

static enum placement_verdict undo (void)
{
    enum placement_verdict verdict = placement_undo (&record, shards, &arena);
    store ();
    return verdict;
}

static enum placement_verdict invite_in_place_of (uint8_t secret, uint64_t node)
{
    struct invite_request request = {
        .hash = {{secret, 1}}, .for_ms = MINUTE_MS, .has_replaces = true, .replaces = node};
    enum placement_verdict verdict = placement_invite (&record, &request, now_ms, &arena);
    store ();
    return verdict;
}

/* The record without what may never go back. */
static size_t encode_lasting (uint8_t bytes[PLACEMENT_ENCODED_MAX])
{
    struct placement copy = record;
    size_t len;
    copy.epoch = copy.next_replica = 1;
    assert_int_equal (codec_encode (&placement_type, &copy, bytes, PLACEMENT_ENCODED_MAX, &len), STATUS_OK);
    return len;
}

static void assert_undo_restores (uint64_t node)
{
    static uint8_t before[PLACEMENT_ENCODED_MAX], after[PLACEMENT_ENCODED_MAX];
    size_t len = encode_lasting (before);
    replace (node);
    replace (node); /* a repeated command must not lose the way back */
    uint64_t epoch = record.epoch, next_replica = record.next_replica;
    assert_int_equal (placement_folder_of (&record, node, &(struct id){{(uint8_t) node}}), PLACEMENT_FOLDER_REFUSED);
    assert_int_equal (undo (), PLACEMENT_FINE);
    assert_int_equal (encode_lasting (after), len);
    assert_memory_equal (before, after, len);
    assert_true (record.epoch > epoch);
    assert_int_equal (record.next_replica, next_replica);
}

static void test_members__a_cancelled_replacement_leaves_everything_as_it_was (void **state)
{
    (void) state;
    assert_undo_restores (2);
    grow (NULL);
    grow (NULL);
    for (uint64_t node = 1; node <= 5; node++)
        assert_undo_restores (node);
    grow (NULL); /* nothing is blocked */
}

static void test_members__a_replacement_cannot_be_cancelled_once_a_folder_was_bound (void **state)
{
    (void) state;
    grow (NULL);
    replace (2);
    assert_int_equal (placement_bind (&record, 2, record.running.first_replica, &(struct id){{9}}), STATUS_OK);
    assert_int_equal (undo (), PLACEMENT_IRREVERSIBLE);
    assert_int_equal (invite_in_place_of (1, 2), PLACEMENT_NOT_AWAITED);
    replace (2);
    assert_int_equal (undo (), PLACEMENT_IRREVERSIBLE);
    assert_int_equal (invite_in_place_of (1, 2), PLACEMENT_FINE);
    assert_int_equal (join_in (1, NULL), PLACEMENT_FINE);
    finish (true);
    assert_even (3);
}

static void test_members__a_new_node_takes_exactly_the_place_of_a_lost_one (void **state)
{
    (void) state;
    assert_int_equal (invite_in_place_of (1, 2), PLACEMENT_NOT_AWAITED);
    replace (2);
    assert_int_equal (invite_in_place_of (1, 3), PLACEMENT_NOT_AWAITED);
    assert_int_equal (invite_in_place_of (1, 2), PLACEMENT_FINE);
    assert_int_equal (invite_in_place_of (2, 2), PLACEMENT_FINE);
    assert_int_equal (invite (3, MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (join_in (3, NULL), PLACEMENT_RUNNING);
    assert_int_equal (join_in (1, NULL), PLACEMENT_FINE);
    assert_int_equal (join_in (2, NULL), PLACEMENT_NOT_AWAITED);
    assert_int_equal (placement_member_state (&record, 2), STANDING_LEFT);
    assert_int_equal (leave (4), PLACEMENT_TOO_FEW_NODES); /* two copies would be left */
    assert_int_equal (undo (), PLACEMENT_IRREVERSIBLE);
    assert_int_equal (invite_in_place_of (4, 4), PLACEMENT_FINE); /* it never came */
    assert_int_equal (join_in (4, NULL), PLACEMENT_FINE);
    assert_int_equal (finish (true), SHARDS + 1);
    for (uint32_t shard = 0; shard <= shards; shard++) {
        struct placement_row row = row_of (shard);
        assert_int_equal (row.count, 3);
        assert_true (placement_row_find (&row, 1) && placement_row_find (&row, 3) && placement_row_find (&row, 5));
    }
}

int main (void)
{
#define T(name) cmocka_unit_test_setup (name, set_up)
    const struct CMUnitTest tests[] = {
        T (test_members__from_three_to_nine_and_back_all_hold_alike),
        T (test_members__many_shards_are_spread_within_a_tenth),
        T (test_members__each_node_is_a_copy_more_until_there_are_all),
        T (test_members__of_two_nodes_either_can_leave),
        T (test_members__a_third_node_that_goes_half_way_leaves_two_as_they_were),
        T (test_members__four_of_five_copies_have_three_votes),
        T (test_members__zones_count_more_than_evenness),
        T (test_members__an_invitation_works_once_and_in_time),
        T (test_members__who_never_came_leaves_everything_as_it_was),
        T (test_members__a_join_is_taken_back_half_way),
        T (test_members__what_was_told_of_an_earlier_change_counts_for_nothing),
        T (test_members__a_lost_folder_is_replaced_in_the_rows),
        T (test_members__a_removal_is_taken_back_at_any_point),
        T (test_members__a_removal_that_is_over_is_not_taken_back),
        T (test_members__one_of_two_stays_and_learns_again),
        T (test_members__the_voter_of_two_stays_and_keeps_the_copies_that_it_still_has),
        T (test_members__a_join_that_was_taken_back_may_go_on),
        T (test_members__damaged_rows_are_no_record),
        cmocka_unit_test_setup (test_members__a_cancelled_replacement_leaves_everything_as_it_was, set_up),
        cmocka_unit_test_setup (test_members__a_replacement_cannot_be_cancelled_once_a_folder_was_bound, set_up),
        cmocka_unit_test_setup (test_members__a_new_node_takes_exactly_the_place_of_a_lost_one, set_up),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
