/* Which replicas differ, and which one may be refilled. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "node/shard/compare_verdict.h"

/* One character for each voter: a letter is a hash, a capital one that of a suspect replica, "-" is no hash, "!" a replica that
 * reports its own fault, and "k" the hash of the replica that the operator keeps, if it is the first. The result is
 * the outcome, with an "x" for each voter that differs and an "R" for the one that is refilled. */
static const char *verdict_of (const char *voters, size_t leader)
{
    static const char *const names[] = {[COMPARE_OUTCOME_EQUAL] = "equal",
        [COMPARE_OUTCOME_DIFFERS] = "differs",
        [COMPARE_OUTCOME_NO_MAJORITY] = "no majority",
        [COMPARE_OUTCOME_INCOMPLETE] = "incomplete",
        [COMPARE_OUTCOME_ALONE] = "alone"};
    static char text[64];
    struct compare_vote votes[RAFT_MEMBERS_MAX];
    char marks[RAFT_MEMBERS_MAX + 1] = "";
    size_t count = strlen (voters);
    for (size_t i = 0; i < count; i++)
        votes[i] = (struct compare_vote){.has_hash = voters[i] != '-',
            .trusted = !isupper (voters[i]),
            .leads = i == leader,
            .is_faulty = voters[i] == '!',
            .is_kept = voters + i == strchr (voters, 'k'),
            .hash = voters[i] == '-' ? 0 : (uint64_t) (tolower (voters[i]) - 'a')};
    struct compare_verdict verdict = compare_verdict_of (votes, count);
    for (size_t i = 0; i < count; i++)
        marks[i] = verdict.differs[i] ? 'x' : '.';
    if (verdict.has_refill)
        marks[verdict.refill] = 'R';
    snprintf (text, sizeof text, "%s %s", names[verdict.outcome], marks);
    return text;
}

static void test_compare_verdict__a_voter_without_a_hash_is_not_blamed (void **state)
{
    (void) state;
    assert_string_equal (verdict_of ("bbb", 0), "equal ...");
    assert_string_equal (verdict_of ("b-b", 0), "equal ...");
    assert_string_equal (verdict_of ("a--", 0), "incomplete ...");
    assert_string_equal (verdict_of ("---", 0), "incomplete ...");
    assert_string_equal (verdict_of ("a", 0), "alone .");
}

static void test_compare_verdict__a_majority_alone_blames_nobody (void **state)
{
    (void) state;
    assert_string_equal (verdict_of ("aab", 0), "no majority ...");
    assert_string_equal (verdict_of ("aaaab", 0), "no majority .....");
    assert_string_equal (verdict_of ("ab-", 0), "no majority ...");
    assert_string_equal (verdict_of ("ab!", 0), "no majority ..x");
}

static void test_compare_verdict__faulty_replicas_are_refilled_one_at_a_time_by_a_sound_leader (void **state)
{
    (void) state;
    assert_string_equal (verdict_of ("aa!", 0), "differs ..R");
    assert_string_equal (verdict_of ("!a!", 1), "differs R.x");
    assert_string_equal (verdict_of ("!aa", 0), "differs x..");
    assert_string_equal (verdict_of ("!!!", 0), "no majority xxx");
}

static void test_compare_verdict__the_operator_can_keep_a_replica_against_the_majority (void **state)
{
    (void) state;
    assert_string_equal (verdict_of ("aka", 1), "differs R.x");
    assert_string_equal (verdict_of ("aka", 0), "differs x.x");
    assert_string_equal (verdict_of ("kak", 2), "differs .R.");
    assert_string_equal (verdict_of ("kkk", 2), "equal ...");
}

static void test_compare_verdict__no_refill_begins_while_another_voter_may_be_empty (void **state)
{
    (void) state;
    assert_string_equal (verdict_of ("aaa!-", 0), "differs ...x.");
    assert_string_equal (verdict_of ("aA!", 0), "differs ..x");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_compare_verdict__a_voter_without_a_hash_is_not_blamed),
        cmocka_unit_test (test_compare_verdict__a_majority_alone_blames_nobody),
        cmocka_unit_test (test_compare_verdict__faulty_replicas_are_refilled_one_at_a_time_by_a_sound_leader),
        cmocka_unit_test (test_compare_verdict__the_operator_can_keep_a_replica_against_the_majority),
        cmocka_unit_test (test_compare_verdict__no_refill_begins_while_another_voter_may_be_empty),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
