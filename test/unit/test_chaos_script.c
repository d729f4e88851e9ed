/* The scenario language, and the search for fewer faults. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "client/chaos/script/script_shrink.h"

static struct script script;
static struct script_error error;

static bool parse (const char *text)
{
    script_close (&script);
    return script_parse (&script, text, strlen (text), &error);
}

static int close_script (void **state)
{
    (void) state;
    script_close (&script);
    return 0;
}

static const char everything[] = "cluster 5 nodes, 4 shards, 3 replicas, a gateway, a worker --retry 10\n"
                                 "build \"../old build\"\n"
                                 "node options --election-timeout 2000\n"
                                 "network namespaces\n"
                                 "seed 7\n"
                                 "duration 2min\n"
                                 "load 4 clients, 100 calls/s, pinned calls, workloads slots,set\n"
                                 "setup echo a, b # for the shell\n"
                                 "repeat ./book\n"
                                 "check true\n"
                                 "\n"
                                 "at 0s kill the leader of Seaview for 1.5s\n"
                                 "after the election stop a follower of \"The Copper Pot\" for 300ms\n"
                                 "2s after recovery pause the leader of shard 4 for 1s\n"
                                 "after the previous fault partition 1 and the clients from the rest\n"
                                 "after 500 writes block packets from the clients to 2 3\n"
                                 "10ms after output \"now, # go\" lose 12.5% of packets of 2, duplicate 0.1%\n"
                                 "at 1s delay packets by 0.5ms, jitter 1ms, limit 200000 bytes/s\n"
                                 "at 1s reset connections of the leader of \"shard\"\n"
                                 "at 1s shift the clock of all nodes by -3652d\n"
                                 "at 1s drift the clock of 1 by -0.0001%\n"
                                 "at 1s slow the disk of 1 5 by 1.000001s\n"
                                 "every 5s kill a random node for 1s\n"
                                 "every 1s run echo a, b for 1s\n"
                                 "at 1s pause the gateway\n"
                                 "at 1s stop the worker\n"
                                 "at 1s kill the leader of shard 0\n"
                                 "at 1s fail a sync of 3\n"
                                 "at 1s fill the disk of 3, leaving 20 MiB\n"
                                 "at 1s cut the power for 1h\n"
                                 "at 1s wipe the disk of 2\n"
                                 "after recovery inject bitflip, seed 18446744073709551615\n"
                                 "at 1s kill the command for 1s\n"
                                 "at 1s kill the coordinator before the prepare\n"
                                 "at 1s kill a participant after the decision for 1s as an outage\n"
                                 "at 1s upgrade 1 2 to \"/opt/new\"\n"
                                 "after recovery upgrade all nodes to this build\n"
                                 "\n"
                                 "expect nothing lost\n"
                                 "expect no gap over 300ms\n"
                                 "expect no duplicates\n"
                                 "expect p99.9 under 50ms\n"
                                 "expect calls fail during the outage\n"
                                 "expect no failed writes\n"
                                 "expect gossip says 3 is dead at 20s\n"
                                 "expect gossip on 1 never says 2 has left\n"
                                 "expect at least 9 writes\n"
                                 "expect the command succeeds\n";

static void test_chaos_script__writes_every_statement_as_it_was_read (void **state)
{
    (void) state;
    assert_true (parse (everything));
    char *text = script_write (&script);
    assert_string_equal (text, everything);
    free (text);
    assert_int_equal (script.steps[5].fault.amount, 125);
    assert_int_equal (script.steps[6].fault.amount, 500);
    assert_true (script.steps[8].fault.amount == INT64_C (-3652) * 86400 * 1000000);
    assert_string_equal (script_family_names[script_fault_family (&script.steps[4].fault)], "oneway");
}

static void test_chaos_script__accepts_other_spellings (void **state)
{
    (void) state;
    assert_true (parse ("\xef\xbb\xbf# a comment\r\n\tcluster 3 nodes # another\r\n"
                        "at 8 s partition node 1 from nodes 2 and 3 for 4s\r\nexpect no gap over 300 ms"));
    assert_int_equal (script.steps[0].line, 3);
    assert_int_equal (script.steps[0].delay_ms, 8000);
    assert_int_equal (script.steps[0].duration_ms, 4000);
    assert_int_equal (script.steps[0].fault.target.set, 1 << 1);
    assert_int_equal (script.steps[0].fault.other.set, 1 << 2 | 1 << 3);
    assert_int_equal (script.expectations[0].limit, 300);
    assert_true (parse ("at 1m kill 1 for 1.5 m"));
    assert_int_equal (script.steps[0].delay_ms, 60000);
    assert_int_equal (script.steps[0].duration_ms, 90000);
}

static void test_chaos_script__names_each_mistake_with_its_line (void **state)
{
    static const struct {
        const char *text;
        uint32_t line;
        const char *message;
    } mistakes[] = {{"", 0, "no fault"}, {"\n\nkill 1", 3, "but found 'kill'"}, {"at 5 kill 1", 1, "a time such as"},
        {"at 1s kil 1", 1, "a fault (kill,"}, {"at 1s kill 4\ncluster 3 nodes", 1, "no node 4"},
        {"at 1s kill the leader of shard 9", 1, "no shard 9"}, {"at 1s kill the leader of X", 1, "nothing creates"},
        {"run x\nat 1s kill the leader of Corn Exchange", 2, "double quotes"},
        {"run x\nafter output \"go kill 1", 2, "closing double quote"}, {"after 2s kill 1", 1, "write 'at'"},
        {"after recovery kill 1", 1, "first one"}, {"at 1s kill 1\nafter recovery kill 2", 2, "line 1 never ends"},
        {"at 1s partition 1 2 from 2", 1, "both sides"}, {"at 1s kill the clients", 1, "node numbers"},
        {"at 1s wipe the disk of 1 2", 1, "only one"}, {"at 1s lose 101% of packets", 1, "at most 100%"},
        {"at 1s lose 0.01% of packets", 1, "multiple of 0.1%"}, {"at 999999999999d kill 1", 1, "at most"},
        {"at 1s kill 1 for 0s", 1, "at least 1ms"}, {"seed 99999999999999999999", 1, "a seed"},
        {"duration 1s\nduration 2s", 2, "on line 1"}, {"duration 1s\nat 1s kill 1", 2, "after the scenario's"},
        {"run a\nrepeat b", 2, "only one"}, {"run # nothing", 1, "a shell command"}, {"run a\033b", 1, "control"},
        {"every 2s kill 1 for 1s", 1, "never ends"}, {"run x\nevery 2s kill 1 for 2s", 2, "shorter than"},
        {"run x\nevery 2s run y\nafter recovery kill 1", 3, "repeats"}, {"run x\nevery 2s add a node", 2, "cannot add"},
        {"at 1s kill the gateway", 1, "add 'a gateway'"}, {"at 1s remove all nodes", 1, "only one"},
        {"at 1s add a node for 1s", 1, "no 'for'"}, {"at 1s add a node\nat 2s kill 4 5", 2, "no node 5"},
        {"cluster 9 nodes\nat 1s add a node", 2, "at most 9"},
        {"at 1s remove 1\nat 2s cut the power", 2, "adds or removes"}, {"cluster 10 nodes", 1, "at most 9"},
        {"cluster 2 nodes, 3 replicas", 1, "no more than"},
        {"expect nothing is lost # why", 1, "but found 'nothing is lost'"}, {"random kill", 1, "duration"},
        {"duration 5s\nrandom kill\nat 1s kill 1", 3, "cannot list"}, {"duration 5s\nload none", 2, "needs a 'run'"},
        {"at 1s kill the command for 1s", 1, "no 'run'"}, {"run x\nat 1s kill the command", 2, "starts again"},
        {"run x\nat 1s pause the command", 2, "only 'kill'"},
        {"at 1s kill the coordinator for 1s", 1, "'after the prepare'"},
        {"run x\nat 1s kill a participant after the prepare", 2, "'load none'"},
        {"cluster 1 shard\nat 1s kill a participant after the prepare", 2, "one shard"},
        {"load workloads set\nat 1s kill a participant after the prepare", 2, "add the workload"},
        {"at 1s upgrade 1 to", 1, "a folder"}, {"at 1s upgrade 1 to x for 1s", 1, "no 'for'"},
        {"node options", 1, "of maitred"}, {"expect p0 under 1s", 1, "a percentile"},
        {"expect p999 under 1s", 1, "a percentile"}, {"at 1s kill 1 as an outage", 1, "nothing checks"},
        {"at 1s kill 1\nexpect calls fail during the outage", 2, "which fault"},
        {"duration 5s\nexpect the command succeeds", 2, "no 'run'"}};
    (void) state;
    for (size_t i = 0; i < sizeof mistakes / sizeof mistakes[0]; i++)
        if (parse (mistakes[i].text) || error.line != mistakes[i].line ||
            strstr (error.message, mistakes[i].message) == NULL)
            fail_msg ("%s: line %u: %s", mistakes[i].text, error.line, error.message);
}

static void test_chaos_script__can_read_whatever_it_writes (void **state)
{
    static const char bytes[] = "0 9\"#,.-%\ns";
    char text[sizeof everything];
    uint32_t accepted = 0;
    (void) state;
    for (size_t i = 0; i < (sizeof everything - 1) * sizeof bytes; i++) {
        memcpy (text, everything, sizeof text);
        text[i / sizeof bytes] = bytes[i % sizeof bytes];
        if (!parse (text))
            continue;
        char *first = script_write (&script);
        if (!parse (first))
            fail_msg ("line %u: %s\n%s", error.line, error.message, first);
        char *second = script_write (&script);
        assert_string_equal (first, second);
        free (first);
        free (second);
        accepted++;
    }
    assert_true (accepted > 500);
}

struct culprits {
    uint64_t needed; /* the steps, by their delay, that together cause the failure */
    uint32_t trials, trials_max;
};

static uint64_t steps_of (const struct script *candidate)
{
    uint64_t present = 0;
    for (uint32_t i = 0; i < candidate->steps_count; i++)
        present |= UINT64_C (1) << candidate->steps[i].delay_ms;
    return present;
}

static enum script_trial trial (const struct script *candidate, void *user)
{
    struct culprits *culprits = user;
    if (culprits->trials++ == culprits->trials_max)
        return SCRIPT_TRIAL_STOP;
    return (steps_of (candidate) & culprits->needed) == culprits->needed ? SCRIPT_TRIAL_FAILS : SCRIPT_TRIAL_PASSES;
}

static bool shrink (uint32_t steps, struct culprits *culprits)
{
    script_close (&script);
    for (uint32_t i = 0; i < steps; i++)
        assert_true (script_add_step (&script, &(struct script_step){.delay_ms = i}));
    return script_shrink (&script, trial, culprits);
}

static void test_chaos_script__shrinks_to_exactly_the_faults_that_are_needed (void **state)
{
    (void) state;
    for (uint32_t steps = 0; steps <= 7; steps++)
        for (uint64_t needed = 0; needed < UINT64_C (1) << steps; needed++) {
            assert_true (shrink (steps, &(struct culprits){.needed = needed, .trials_max = 100}));
            assert_int_equal (steps_of (&script), needed);
        }
    for (uint32_t culprit = 0; culprit < 60; culprit++)
        assert_true (shrink (60, &(struct culprits){.needed = UINT64_C (1) << culprit, .trials_max = 13}));
}

static void test_chaos_script__keeps_a_failing_script_when_shrinking_stops (void **state)
{
    struct culprits culprits = {.needed = 1 << 3 | 1 << 11, .trials_max = 3};
    (void) state;
    assert_false (shrink (40, &culprits));
    assert_int_equal (culprits.trials, 4);
    assert_int_equal (script.steps_count, 20);
    assert_int_equal (steps_of (&script) & culprits.needed, culprits.needed);
}

int main (void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test (test_chaos_script__writes_every_statement_as_it_was_read),
        cmocka_unit_test (test_chaos_script__accepts_other_spellings),
        cmocka_unit_test (test_chaos_script__names_each_mistake_with_its_line),
        cmocka_unit_test (test_chaos_script__can_read_whatever_it_writes),
        cmocka_unit_test (test_chaos_script__shrinks_to_exactly_the_faults_that_are_needed),
        cmocka_unit_test (test_chaos_script__keeps_a_failing_script_when_shrinking_stops)};
    return cmocka_run_group_tests (tests, NULL, close_script);
}
