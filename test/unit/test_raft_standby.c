/* Which followers of a busy leader get new entries at once. */
#include "test/support/raft_rig.h"

#define TO(replica) (1U << (replica))

/* Ends a turn, and returns who gets entries in it. */
static unsigned end_turn (struct rig *rig, bool busy)
{
    unsigned receivers = 0;
    assert_int_equal (rig_step (rig, (struct raft_event){.type = RAFT_TURN_END, .busy = busy}), STATUS_OK);
    for (size_t i = 0; i < rig->effects.send_now_count; i++)
        if (rig->effects.send_now[i].type == RAFT_APPEND)
            receivers |= TO (rig->effects.send_now[i].to);
    return receivers;
}

static unsigned propose (struct rig *rig, const char *text)
{
    rig_reset (rig);
    assert_int_equal (rig_propose (rig, text), STATUS_OK);
    unsigned receivers = end_turn (rig, true);
    struct raft_event synced = {.type = RAFT_PERSISTED, .sequence = rig->effects.persist.sequence};
    rig_reset (rig);
    assert_int_equal (rig_step (rig, synced), STATUS_OK);
    return receivers;
}

static void lead (struct rig *rig, unsigned voters)
{
    rig_open (rig, voters);
    rig_lead (rig);
}

static uint64_t wait_for_deadline (struct rig *rig)
{
    uint64_t ms = raft_deadline_ms (rig->raft) - rig->now_ms;
    rig_reset (rig);
    rig_tick (rig, ms);
    return ms;
}

static void test_raft_standby__the_other_gets_one_message_with_the_heartbeat (void **state)
{
    (void) state;
    struct rig rig;
    lead (&rig, 3);
    for (uint64_t index = 2; index <= 4; index++) {
        assert_int_equal (propose (&rig, "booking"), TO (2));
        assert_int_equal (rig_ack (&rig, 2, index), STATUS_OK);
        assert_int_equal (end_turn (&rig, true), 0);
        assert_int_equal (rig_status (&rig).commit, index);
    }
    assert_in_range (wait_for_deadline (&rig), 1, 50);
    assert_int_equal (end_turn (&rig, true), TO (3));
    assert_int_equal (rig_now (&rig, RAFT_APPEND, 3)->count, 3);
    assert_int_equal (rig_now (&rig, RAFT_APPEND, 3)->commit, 1);
    rig_close (&rig);
}

static void test_raft_standby__a_silent_follower_is_replaced_before_the_heartbeat (void **state)
{
    (void) state;
    struct rig rig;
    lead (&rig, 3);
    assert_int_equal (propose (&rig, "one"), TO (2));
    assert_in_range (wait_for_deadline (&rig), 1, 20);
    assert_int_equal (end_turn (&rig, true), TO (3));
    assert_int_equal (rig_ack (&rig, 3, 2), STATUS_OK);
    assert_int_equal (rig_status (&rig).commit, 2);
    assert_int_equal (propose (&rig, "two"), TO (3));
    rig_close (&rig);
}

static void test_raft_standby__a_follower_whose_link_breaks_is_replaced_at_once (void **state)
{
    (void) state;
    struct rig rig;
    lead (&rig, 3);
    assert_int_equal (propose (&rig, "one"), TO (2));
    assert_int_equal (rig_step (&rig, (struct raft_event){.type = RAFT_LINK, .node = 2}), STATUS_OK);
    assert_int_equal (end_turn (&rig, true), TO (3));
    rig_close (&rig);
}

static void test_raft_standby__nobody_stands_by_where_it_would_cost_more (void **state)
{
    (void) state;
    static char large[70000];
    struct rig rig;
    lead (&rig, 3);
    assert_int_equal (propose (&rig, "one"), TO (2));
    assert_int_equal (end_turn (&rig, false), TO (3));
    memset (large, 'x', sizeof large - 1);
    assert_int_equal (propose (&rig, large), TO (2) | TO (3));
    assert_int_equal (propose (&rig, "two"), TO (2));
    assert_int_equal (
        rig_step (&rig, (struct raft_event){.type = RAFT_READ, .read_id = 1, .on_follower = true}), STATUS_OK);
    assert_int_equal (end_turn (&rig, true), TO (3));
    assert_int_equal (propose (&rig, "three"), TO (2) | TO (3));
    rig_close (&rig);
    lead (&rig, 5);
    assert_int_equal (propose (&rig, "one"), TO (2) | TO (3) | TO (4) | TO (5));
    rig_close (&rig);
}

static void test_raft_standby__after_silence_the_longer_log_does_not_wait_for_its_turn (void **state)
{
    (void) state;
    struct rig rig;
    rig_open_voter (&rig, 3, 3, 1);
    assert_int_equal (rig_append (&rig, 1, 1, 0, 0, 0, (uint64_t[]){1, 1}, 2), STATUS_OK);
    for (int silent_ms = 300; silent_ms <= 600; silent_ms += 300) {
        rig_tick (&rig, 300);
        assert_int_equal (rig_receive (&rig, rig_vote_request (&rig, RAFT_PREVOTE, 2, 2, 1, 1)), STATUS_OK);
        assert_int_equal (rig_status (&rig).role, silent_ms < 500 ? RAFT_FOLLOWER : RAFT_PRE_CANDIDATE);
    }
    rig_close (&rig);
}

static void test_raft_standby__a_follower_that_could_lead_is_never_far_behind (void **state)
{
    (void) state;
    struct rig rig;
    lead (&rig, 3);
    for (int held = 0; held <= 32; held++)
        assert_int_equal (propose (&rig, "booking"), held < 32 ? TO (2) : TO (2) | TO (3));
    struct raft_message reply = rig_message (&rig, RAFT_HEARTBEAT_REPLY, 2, 1);
    reply.flags = RAFT_UNCHECKED;
    assert_int_equal (rig_receive (&rig, reply), STATUS_OK);
    assert_int_equal (propose (&rig, "booking"), TO (2) | TO (3));
    rig_close (&rig);
}

static void test_raft_standby__a_follower_that_is_always_slower_is_replaced (void **state)
{
    (void) state;
    struct rig rig;
    unsigned writes = 0;
    lead (&rig, 3);
    for (; writes < 20 && propose (&rig, "booking") == TO (2); writes++) {
        rig.now_ms += 12;
        assert_int_equal (rig_ack (&rig, 2, rig_status (&rig).last_index), STATUS_OK);
    }
    assert_in_range (writes, 2, 8);
    assert_int_equal (propose (&rig, "booking"), TO (3));
    rig_close (&rig);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_raft_standby__a_follower_that_is_always_slower_is_replaced),
        cmocka_unit_test (test_raft_standby__a_follower_that_could_lead_is_never_far_behind),
        cmocka_unit_test (test_raft_standby__after_silence_the_longer_log_does_not_wait_for_its_turn),
        cmocka_unit_test (test_raft_standby__the_other_gets_one_message_with_the_heartbeat),
        cmocka_unit_test (test_raft_standby__a_silent_follower_is_replaced_before_the_heartbeat),
        cmocka_unit_test (test_raft_standby__a_follower_whose_link_breaks_is_replaced_at_once),
        cmocka_unit_test (test_raft_standby__nobody_stands_by_where_it_would_cost_more),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
