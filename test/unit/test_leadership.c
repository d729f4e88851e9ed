/* Who should lead, and the measurement of links. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/health/leadership.h"
#include "node/health/links.h"

static enum leadership_reason reason;

/* The node that leads next. A node's position is its rank. */
static size_t next_leader (const struct leadership_node nodes[3], size_t leader)
{
    struct leadership_candidate candidates[2];
    for (size_t i = 0; i < 2; i++) {
        size_t other = (leader + 1 + i) % 3;
        candidates[i] = (struct leadership_candidate){.replica = other, .node = &nodes[other], .rank = (uint8_t) other};
    }
    const struct leadership_choice choice = leadership_choose (&nodes[leader], candidates, 2);
    reason = choice.reason;
    return choice.successor != NULL ? choice.successor->replica : leader;
}

static void test_leadership__goes_to_the_best_voter (void **state)
{
    (void) state;
    const struct leadership_node sound = {.sync_ms = 2}, slow = {.sync_ms = 400}, cut = {.broken_links = 1};
    const struct leadership_node full = {.obstacle = LEADERSHIP_DISK_FULL}, hung = {.sync_ms = 600, .disk_hangs = true};
    const struct {
        struct leadership_node nodes[3];
        size_t leader, next;
        enum leadership_reason reason;
    } cases[] = {
        {{sound, sound, sound}, 0, 0, LEADERSHIP_STAYS},
        {{sound, sound, sound}, 2, 0, LEADERSHIP_PREFERRED},
        {{slow, slow, sound}, 0, 2, LEADERSHIP_BETTER},
        {{slow, slow, slow}, 1, 1, LEADERSHIP_STAYS},
        {{hung, sound, sound}, 0, 1, LEADERSHIP_URGENT},
        {{hung, slow, slow}, 0, 0, LEADERSHIP_STAYS},
        {{full, full, full}, 0, 0, LEADERSHIP_STAYS},
        {{full, slow, full}, 0, 1, LEADERSHIP_URGENT},
        {{cut, cut, sound}, 0, 2, LEADERSHIP_BETTER},
        {{cut, cut, slow}, 2, 0, LEADERSHIP_BETTER},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal (next_leader (cases[i].nodes, cases[i].leader), cases[i].next);
        assert_int_equal (reason, cases[i].reason);
    }
}

static void test_leadership__settles_under_any_lasting_conditions (void **state)
{
    (void) state;
    static const uint32_t syncs_ms[] = {0, 8, 12, 20, 35, 60, 90, 400};
    enum { KINDS = 8 * 3 * 2 };
    for (uint32_t drawn = 0; drawn < KINDS * KINDS * KINDS * 3; drawn++) {
        struct leadership_node nodes[3];
        size_t leader = drawn % 3;
        for (uint32_t i = 0, rest = drawn / 3; i < 3; i++, rest /= KINDS)
            nodes[i] = (struct leadership_node){
                .sync_ms = syncs_ms[rest % 8], .broken_links = rest / 8 % 3, .obstacle = rest / 24 % 2};
        leader = next_leader (nodes, next_leader (nodes, leader));
        assert_int_equal (next_leader (nodes, leader), leader);
    }
}

static void test_links__a_link_is_broken_while_a_live_peer_echoes_nothing (void **state)
{
    (void) state;
    struct peer_link link = {0};
    links_tick (&link, LINK_PEER_SUSPECT, LINKS_BROKEN_MS, LINKS_BROKEN_MS);
    assert_false (link.is_broken);
    links_tick (&link, LINK_PEER_ALIVE, LINKS_BROKEN_MS, LINKS_BROKEN_MS);
    links_receive (&link, 7, 0, 1000, 0, 500); /* one direction works */
    assert_true (link.is_broken);
    links_receive (&link, 8, 990, 1000, 0, 500);
    assert_false (link.is_broken);
}

static void test_links__the_round_trip_omits_the_wait_for_the_next_pulse (void **state)
{
    (void) state;
    struct peer_link here = {0}, there = {0};
    for (uint64_t now_ms = 1000; now_ms < 30000; now_ms += 100) {
        links_receive (&there, now_ms, 0, now_ms + 5020, 0, 500);
        links_receive (&here, now_ms + 5070, links_echo (&there, now_ms + 5070), now_ms + 90, 0, 500);
    }
    assert_in_range (links_round_trip_ms (&here, 1), 39, 40);
}

static void test_leadership__a_silent_node_does_not_pass_for_sound (void **state)
{
    (void) state;
    const struct leadership_node full = {.obstacle = LEADERSHIP_DISK_FULL, .is_full = true},
                                 silent = leadership_disk_of (&full);
    assert_int_equal (
        leadership_choose (&full, &(struct leadership_candidate){2, &silent, 1}, 1).reason, LEADERSHIP_STAYS);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_leadership__goes_to_the_best_voter),
        cmocka_unit_test (test_leadership__a_silent_node_does_not_pass_for_sound),
        cmocka_unit_test (test_leadership__settles_under_any_lasting_conditions),
        cmocka_unit_test (test_links__a_link_is_broken_while_a_live_peer_echoes_nothing),
        cmocka_unit_test (test_links__the_round_trip_omits_the_wait_for_the_next_pulse),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
