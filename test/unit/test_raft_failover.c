/* Fail-over by broken connections: who hears of one stands for election by its rank, and others do not stand in its way. */
#include "test/support/raft_rig.h"

/* The broken link to the leader ends stickiness for that leader only. */
static void test_raft_failover__lost_link_to_the_leader_ends_stickiness (void **state)
{
    (void) state;
    struct rig rig;
    rig_open (&rig, 3);
    rig_append (&rig, 2, 1, 0, 0, 0, NULL, 0);
    rig_turn (&rig);
    rig_sync (&rig);
    rig_reset (&rig);
    rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 3, .up = false});
    rig_receive (&rig, rig_vote_request (&rig, RAFT_PREVOTE, 3, 2, 0, 0));
    assert_int_equal (rig_now (&rig, RAFT_PREVOTE_REPLY, 3)->flags, RAFT_FLAG_REJECT);
    rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 2, .up = false});
    rig_receive (&rig, rig_vote_request (&rig, RAFT_PREVOTE, 3, 2, 0, 0));
    assert_int_equal (rig_now (&rig, RAFT_PREVOTE_REPLY, 3)->flags, 0);
    rig_close (&rig);
}

/* P6: the pre-vote begins 20 ms x rank after the link broke. */
static void test_raft_failover__lost_link_starts_prevote_by_rank (void **state)
{
    (void) state;
    for (uint64_t rank = 0; rank < 3; rank++) {
        struct rig rig;
        struct raft_configuration voters = rig_voters (4);
        struct raft_options options = {.replica = rank + 1};
        struct raft_stored stored = {.configuration = &voters};
        rig_open_stored (&rig, &options, &stored);
        rig_append (&rig, 4, 1, 0, 0, 0, NULL, 0);
        rig_turn (&rig);
        rig_reset (&rig);
        rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 4, .up = false});
        uint64_t wait_ms = raft_deadline_ms (rig.raft) - rig.now_ms;
        assert_in_range (wait_ms, 20 * rank, 20 * rank + 5);
        rig_tick (&rig, wait_ms);
        assert_int_equal (rig_status (&rig).role, RAFT_PRE_CANDIDATE);
        rig_close (&rig);
    }
}

/* P6: whom the leader leaves behind do not wait for its own turn. */
static void test_raft_failover__lost_link_skips_the_rank_of_the_leader (void **state)
{
    (void) state;
    struct rig rig;
    rig_open_voter (&rig, 3, 3, 1);
    rig_append (&rig, 1, 1, 0, 0, 0, NULL, 0);
    rig_turn (&rig);
    rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 1, .up = false});
    assert_in_range (raft_deadline_ms (rig.raft) - rig.now_ms, 20, 25);
    rig_close (&rig);
}

/* P6: who has much to apply yet would keep callers waiting as their leader: the others have their turns first. */
static void test_raft_failover__lost_link_lets_those_go_first_who_applied (void **state)
{
    (void) state;
    enum { APPENDS = 130, ENTRIES = 64 };
    uint64_t terms[ENTRIES], last = 0;
    struct rig rig;
    rig_open_voter (&rig, 3, 1, 1);
    for (int i = 0; i < ENTRIES; i++)
        terms[i] = 1;
    for (int i = 0; i < APPENDS; i++) {
        uint64_t commit = last + ENTRIES;
        assert_int_equal (rig_append (&rig, 3, 1, last, last > 0, commit, terms, ENTRIES), STATUS_OK);
        last = commit;
    }
    rig_turn (&rig);
    rig_sync (&rig);
    rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 3, .up = false});
    assert_in_range (raft_deadline_ms (rig.raft) - rig.now_ms, 60, 65);
    rig_close (&rig);
}

/* P6: another voter hears of the broken link a moment later, and until then it refuses. The next tries come before the next
 * rank's turn, and no two ranks ever try within the same milliseconds: they would split the votes. */
static void test_raft_failover__lost_link_tries_again_between_the_turns_of_others (void **state)
{
    (void) state;
    enum { TRIES = 4 };
    uint64_t earliest[3][TRIES], latest[3][TRIES] = {{0}};
    memset (earliest, 0xff, sizeof earliest);
    for (uint64_t seed = 1; seed <= 100; seed++) {
        for (uint64_t rank = 0; rank < 3; rank++) {
            struct rig rig;
            rig_open_voter (&rig, 4, rank + 1, seed);
            rig_append (&rig, 4, 1, 0, 0, 0, NULL, 0);
            rig_turn (&rig);
            rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 4, .up = false});
            uint64_t since_ms = rig.now_ms;
            for (unsigned i = 0; i < TRIES; i++) {
                rig_reset (&rig);
                rig_tick (&rig, raft_deadline_ms (rig.raft) - rig.now_ms);
                assert_int_equal (rig_status (&rig).role, RAFT_PRE_CANDIDATE);
                uint64_t at_ms = rig.now_ms - since_ms;
                earliest[rank][i] = at_ms < earliest[rank][i] ? at_ms : earliest[rank][i];
                latest[rank][i] = at_ms > latest[rank][i] ? at_ms : latest[rank][i];
                for (uint64_t from = 1; from <= 3; from++) {
                    struct raft_message refusal = rig_message (&rig, RAFT_PREVOTE_REPLY, from, 1);
                    refusal.flags = RAFT_FLAG_REJECT;
                    if (from != rank + 1)
                        rig_receive (&rig, refusal);
                }
            }
            rig_close (&rig);
        }
    }
    for (unsigned rank = 0; rank < 3; rank++) {
        assert_true (earliest[rank][1] >= latest[rank][0]);
        assert_true (latest[rank][2] <= 20 * rank + 15);
        for (unsigned other = 0; other < 3; other++)
            for (unsigned i = 0; i < TRIES; i++)
                for (unsigned j = 0; other != rank && j < TRIES; j++)
                    assert_true (
                        latest[rank][i] + 5 <= earliest[other][j] || latest[other][j] + 5 <= earliest[rank][i]);
    }
}

/* Replica 1 leads, and has sent one entry to replica 3, which is the last in rank. Returns whether that one stands for election
 * when replica 2 asks for a pre-vote. */
static bool stands_when_asked (uint32_t voters, bool leader_lost, uint64_t candidate_index)
{
    struct rig rig;
    rig_open_voter (&rig, voters, 3, 1);
    rig_append (&rig, 1, 1, 0, 0, 0, (uint64_t[]){1}, 1);
    rig_turn (&rig);
    rig_sync (&rig);
    rig_reset (&rig);
    if (leader_lost)
        rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 1, .up = false});
    rig_receive (&rig, rig_vote_request (&rig, RAFT_PREVOTE, 2, 2, candidate_index, candidate_index));
    bool stands = rig_status (&rig).role == RAFT_PRE_CANDIDATE;
    if (stands)
        assert_int_equal (rig_now (&rig, RAFT_PREVOTE, 2)->index, 1);
    assert_int_equal (rig_status (&rig).term, 1);
    rig_close (&rig);
    return stands;
}

/* P6: the only follower that can win does not wait for its rank's turn. */
static void test_raft_failover__longer_log_stands_at_once_when_nobody_else_can_win (void **state)
{
    (void) state;
    assert_true (stands_when_asked (3, true, 0));
    assert_false (stands_when_asked (3, true, 1));  /* the candidate's log will do */
    assert_false (stands_when_asked (3, false, 0)); /* the leader is still there */
    assert_false (stands_when_asked (5, true, 0));  /* the other two may elect the candidate */
}

/* What a dead leader left in the socket must not look like life. */
static void test_raft_failover__leftovers_of_a_dead_leader_do_not_delay (void **state)
{
    (void) state;
    struct rig rig;
    rig_open (&rig, 3);
    rig_append (&rig, 2, 1, 0, 0, 0, NULL, 0);
    rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 2, .up = false});
    uint64_t deadline_ms = raft_deadline_ms (rig.raft);
    rig_receive (&rig, rig_message (&rig, RAFT_HEARTBEAT, 2, 1));
    assert_int_equal (raft_deadline_ms (rig.raft), deadline_ms);
    rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 2, .up = true});
    rig_receive (&rig, rig_message (&rig, RAFT_HEARTBEAT, 2, 1));
    assert_true (raft_deadline_ms (rig.raft) >= rig.now_ms + 500);
    rig_close (&rig);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_raft_failover__lost_link_to_the_leader_ends_stickiness),
        cmocka_unit_test (test_raft_failover__lost_link_starts_prevote_by_rank),
        cmocka_unit_test (test_raft_failover__lost_link_skips_the_rank_of_the_leader),
        cmocka_unit_test (test_raft_failover__lost_link_lets_those_go_first_who_applied),
        cmocka_unit_test (test_raft_failover__lost_link_tries_again_between_the_turns_of_others),
        cmocka_unit_test (test_raft_failover__longer_log_stands_at_once_when_nobody_else_can_win),
        cmocka_unit_test (test_raft_failover__leftovers_of_a_dead_leader_do_not_delay),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
