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

/* One character for each voter: a letter is a hash, a capital one that of a suspect replica, and "-" is no hash. The result is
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

static void test_compare_verdict__the_replica_that_differs_is_refilled_even_if_it_leads (void **state)
{
    (void) state;
    assert_string_equal (verdict_of ("aab", 0), "differs ..R");
    assert_string_equal (verdict_of ("baa", 0), "differs R..");
    assert_string_equal (verdict_of ("aBa", 0), "differs .R.");
}

static void test_compare_verdict__the_majority_is_of_all_voters (void **state)
{
    (void) state;
    assert_string_equal (verdict_of ("abc", 0), "no majority ...");
    assert_string_equal (verdict_of ("ab-", 0), "no majority ...");
    assert_string_equal (verdict_of ("ab", 0), "no majority ..");
    assert_string_equal (verdict_of ("aabb", 0), "no majority ....");
    assert_string_equal (verdict_of ("aab--", 0), "no majority .....");
}

static void test_compare_verdict__one_replica_is_refilled_at_a_time_and_the_leader_first (void **state)
{
    (void) state;
    assert_string_equal (verdict_of ("abaca", 0), "differs .R.x.");
    assert_string_equal (verdict_of ("abaca", 3), "differs .x.R.");
}

static void test_compare_verdict__no_refill_begins_while_another_voter_may_be_empty (void **state)
{
    (void) state;
    assert_string_equal (verdict_of ("aaab-", 0), "differs ...x.");
    assert_string_equal (verdict_of ("aAb", 0), "differs ..x");
    assert_string_equal (verdict_of ("aaabC", 0), "differs ...xx");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_compare_verdict__a_voter_without_a_hash_is_not_blamed),
        cmocka_unit_test (test_compare_verdict__the_replica_that_differs_is_refilled_even_if_it_leads),
        cmocka_unit_test (test_compare_verdict__the_majority_is_of_all_voters),
        cmocka_unit_test (test_compare_verdict__one_replica_is_refilled_at_a_time_and_the_leader_first),
        cmocka_unit_test (test_compare_verdict__no_refill_begins_while_another_voter_may_be_empty),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
