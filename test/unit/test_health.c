/* The diagnosis of a cluster: what counts as a problem, how serious it is, and what is said about it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "node/health/health.h"

#define MINUTE_MS INT64_C (60000)
#define HOUR_MS (60 * MINUTE_MS)

static struct health_facts facts;
static struct health_report report;
static struct health_text text;
static struct health_handicap handicaps[HEALTH_NODES_MAX + 1];

static void cluster_of (uint32_t nodes)
{
    facts = (struct health_facts){.nodes_count = nodes, .has_activity = true, .backup_age_ms_max = 48 * HOUR_MS};
    for (uint32_t i = 0; i < nodes; i++) {
        facts.nodes[i] = (struct health_node){.node = i + 1, .has_clock = true};
        snprintf (facts.nodes[i].machine, sizeof facts.nodes[i].machine, "db%u", i + 1);
    }
}

/* As "error disk_full 3, warning backup_old". Leaves the words for the first problem in `text`. */
static const char *diagnosis (void)
{
    static char list[400];
    size_t len = 0;
    list[0] = '\0';
    health_diagnose (&facts, &report);
    health_handicaps (&facts, handicaps);
    for (const struct health_problem *problem = report.problems; problem < report.problems + report.count; problem++) {
        len += (size_t) snprintf (list + len, sizeof list - len, "%s%s %s", len > 0 ? ", " : "",
            problem->is_error ? "error" : "warning", health_kind_name (problem->kind));
        if (problem->node != NULL)
            len += (size_t) snprintf (list + len, sizeof list - len, " %u", problem->node->node);
    }
    if (report.count > 0)
        health_describe (&facts, &report.problems[0], &text);
    return list;
}

static void test_health__a_single_node_without_worker_or_backup_has_no_problem (void **state)
{
    (void) state;
    cluster_of (1);
    facts.worker_missed_ms = HOUR_MS;
    assert_string_equal (diagnosis (), "");
    assert_null (handicaps[1].until);
}

static void test_health__a_full_disk_is_an_error_that_blocks_its_node (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[0].condition = (struct node_condition){.faults = HEALTH_FAULT_DISK_LOW, .lagging_node = 3};
    facts.nodes[2].condition.faults = HEALTH_FAULT_DISK_FULL | HEALTH_FAULT_DISK_LOW;
    assert_string_equal (diagnosis (), "error disk_full 3, warning disk_low 1");
    assert_string_equal (text.message, "The disk of node 3 (db3) is full, so the node stores no writes.");
    assert_true (handicaps[3].blocks);
    assert_null (handicaps[1].until);
}

static void test_health__nothing_that_a_dead_node_once_reported_counts (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[1].presence = HEALTH_UNREACHABLE;
    facts.nodes[1].clock_ahead_ms = HOUR_MS;
    facts.nodes[1].condition = (struct node_condition){.faults = 255, .lagging_node = 1, .log_time_ahead_ms = HOUR_MS};
    facts.nodes[2].condition.lagging_node = 2;
    facts.start_command = "systemctl start maitred@";
    assert_string_equal (diagnosis (), "error node_down 2");
    assert_non_null (strstr (text.advice, "systemctl start maitred@2"));
    facts.nodes[1] = (struct health_node){.node = 2};
    assert_string_equal (diagnosis (), "warning replicas_behind 2");
    assert_string_equal (handicaps[2].until, "has caught up");
}

static void test_health__the_advice_for_a_missing_node_is_the_next_step (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[1].presence = HEALTH_STOPPED;
    assert_string_equal (diagnosis (), "error node_down 2");
    assert_non_null (strstr (text.advice, "Start maitred on that machine"));
    facts.nodes[1].presence = HEALTH_WRONG_FOLDER;
    assert_string_equal (diagnosis (), "error node_down 2");
    assert_non_null (strstr (text.advice, "maitre node replace 2"));
    facts.nodes[1].awaited = true;
    assert_string_equal (diagnosis (), "error node_down 2");
    assert_non_null (strstr (text.advice, "Start it with an empty data folder"));
    facts.nodes[1].presence = HEALTH_FORBIDDEN;
    assert_string_equal (diagnosis (), "error node_down 2");
    assert_non_null (strstr (text.advice, "maitred setup --invite --replaces 2"));

    facts.nodes[1] = (struct health_node){.node = 2, .presence = HEALTH_UNREACHABLE};
    facts.leaderless = 4;
    struct health_problem down = {.kind = HEALTH_NODE_DOWN, .node = &facts.nodes[1]};
    health_describe (&facts, &down, &text);
    assert_non_null (strstr (text.advice, "One node is down"));
    facts.nodes[2].presence = HEALTH_UNREACHABLE;
    health_describe (&facts, &down, &text);
    assert_non_null (strstr (text.advice, "When most nodes are lost"));
}

static uint64_t disk_faults (uint64_t slow_count, uint64_t slow_ms, uint64_t idle_ms, uint64_t pending_ms)
{
    struct node_condition condition = {0};
    uint64_t syncs_us[HEALTH_SYNCS];
    for (size_t i = 0; i < HEALTH_SYNCS; i++)
        syncs_us[(2 * i) % HEALTH_SYNCS] = i < slow_count ? slow_ms * 1000 + i : 900;
    health_rate_disk (syncs_us, idle_ms, pending_ms, &condition);
    return condition.faults;
}

static void test_health__a_disk_is_slow_by_its_median_and_not_for_ever (void **state)
{
    (void) state;
    assert_int_equal (disk_faults (2, 9000, 0, 0), 0);
    assert_int_equal (disk_faults (5, 99, 0, 2000), 0);
    assert_int_equal (disk_faults (3, 100, 0, 0), HEALTH_FAULT_DISK_SLOW);
    assert_int_equal (disk_faults (3, 250, 0, 0), HEALTH_FAULT_DISK_VERY_SLOW);
    assert_int_equal (disk_faults (3, 250, MINUTE_MS, 0), HEALTH_FAULT_DISK_SLOW);
    assert_int_equal (disk_faults (3, 250, HOUR_MS, 0), 0);
    assert_int_equal (disk_faults (0, 0, HOUR_MS, 3000), HEALTH_FAULT_DISK_VERY_SLOW);
}

static void test_health__every_node_blames_the_same_clock (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[1].clock_ahead_ms = 10 * MINUTE_MS - 3;
    assert_string_equal (diagnosis (), "error clock_wrong 2");
    assert_string_equal (text.message, "The clock of node 2 (db2) is 10 min ahead of the cluster's time.");
    assert_non_null (handicaps[2].until);

    cluster_of (3); /* as node 2 sees it */
    facts.nodes[0].clock_ahead_ms = facts.nodes[2].clock_ahead_ms = -10 * MINUTE_MS;
    facts.has_caller_clock = true;
    facts.caller_ahead_ms = -10 * MINUTE_MS;
    assert_string_equal (diagnosis (), "error clock_wrong 2");

    cluster_of (3);
    facts.nodes[2].clock_ahead_ms = -4999;
    assert_string_equal (diagnosis (), "");
    facts.nodes[2].clock_ahead_ms = -6000;
    assert_string_equal (diagnosis (), "warning clock_wrong 3");
    assert_null (handicaps[3].until);
}

static void test_health__clocks_that_are_all_wrong_show_against_log_time_and_the_caller (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[0].condition.log_time_ahead_ms = -9 * MINUTE_MS;
    facts.nodes[1].condition.log_time_ahead_ms = -10 * MINUTE_MS;
    facts.has_caller_clock = true;
    facts.caller_ahead_ms = -10 * MINUTE_MS;
    assert_string_equal (diagnosis (), "error log_time_wrong, warning caller_clock_wrong");
    assert_non_null (strstr (text.message, "10 min behind"));
}

static void test_health__a_worker_that_died_is_an_error_and_one_that_was_stopped_becomes_one (void **state)
{
    (void) state;
    cluster_of (1);
    facts.activity = (struct activity_reply){.has_worker_absent_ms = true,
        .worker_absent_ms = 3 * MINUTE_MS,
        .has_worker_machine = true,
        .worker_machine = bytes_text ("web\"1\n")};
    assert_string_equal (diagnosis (), ""); /* the cluster has only just come back */
    facts.worker_missed_ms = 5000;
    assert_string_equal (diagnosis (), "error worker_down");
    assert_string_equal (text.machine, "web?1?");
    facts.activity.has_worker_stopped = facts.activity.worker_stopped = true;
    assert_string_equal (diagnosis (), "warning worker_down");
    facts.activity.worker_absent_ms = 15 * MINUTE_MS;
    assert_string_equal (diagnosis (), "error worker_down");
    facts.writes_wait = true;
    assert_string_equal (diagnosis (), "");
}

static void test_health__failing_outside_work_is_a_warning_while_a_worker_runs (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[1].condition.faults = HEALTH_FAULT_PAYMENTS_FAILING;
    assert_string_equal (diagnosis (), "");
    facts.activity.worker_active = true;
    assert_string_equal (diagnosis (), "warning payments_failing");
    facts.nodes[1].condition.faults = HEALTH_FAULT_CALENDARS_FAILING;
    assert_string_equal (diagnosis (), "warning calendars_failing");
    facts.nodes[1].condition.faults = HEALTH_FAULT_TASKS_ABANDONED;
    assert_string_equal (diagnosis (), "warning tasks_abandoned");
}

static void test_health__links_that_ended_with_their_key_are_one_warning (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[0].condition.faults = facts.nodes[2].condition.faults = HEALTH_FAULT_LINKS_ENDED;
    assert_string_equal (diagnosis (), "warning links_ended");
    assert_int_equal (report.errors, 0);
    assert_non_null (strstr (text.advice, "--hand-over-to"));
}

static void test_health__an_old_backup_is_a_warning (void **state)
{
    (void) state;
    cluster_of (1);
    facts.activity = (struct activity_reply){.has_backup_age_ms = true, .backup_age_ms = 47 * HOUR_MS};
    assert_string_equal (diagnosis (), "");
    facts.activity.backup_age_ms = 72 * HOUR_MS;
    assert_string_equal (diagnosis (), "warning backup_old");
    assert_string_equal (text.message, "The last backup is 3 days old.");
    facts.activity.has_last_backup = true;
    facts.activity.last_backup = (struct backup_note){
        .has_every_ms = true, .every_ms = 168 * HOUR_MS, .has_archived_ms = true, .archived_ms = 72 * HOUR_MS - 60000};
    assert_string_equal (diagnosis (), "");
    facts.activity.last_backup.archived_ms = 69 * HOUR_MS;
    assert_string_equal (diagnosis (), "warning archive_stopped");
    assert_string_equal (text.message, "The logs have not been archived for 3 h.");
    facts.activity.has_backup_age_ms = false; /* for a caller who is no operator */
    assert_string_equal (diagnosis (), "");
    facts.activity.has_backup_age_ms = true;
    facts.activity.last_backup.archived_ms = 72 * HOUR_MS;
    facts.activity.last_backup.gap = true;
    assert_string_equal (diagnosis (), "warning archive_gap");
}

static void assert_whole_sentences (void)
{
    health_diagnose (&facts, &report);
    for (uint32_t i = 0; i < report.count; i++) {
        health_describe (&facts, &report.problems[i], &text);
        assert_int_equal (report.problems[i].is_error, i < report.errors);
        assert_int_equal (text.message[strlen (text.message) - 1], '.');
        assert_int_equal (text.advice[strlen (text.advice) - 1], '.');
    }
}

static void test_health__a_replica_that_differs_is_an_error_until_it_is_refilled (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[1].condition =
        (struct node_condition){.has_refilled_shard = true, .refilled_shard = 7, .kept_folder = 4};
    assert_string_equal (diagnosis (), "warning replica_refilled 2");
    assert_non_null (strstr (text.message, "shard 7 on node 2 (db2)"));
    assert_non_null (strstr (text.message, "damaged-4"));
    facts.nodes[1].condition.has_differing_shard = true;
    assert_string_equal (diagnosis (), "error replica_differs 2");
    assert_string_equal (text.message, "The replica of shard 0 on node 2 (db2) has wrong rows.");
}

static void test_health__replicas_without_a_majority_are_one_error_of_no_node (void **state)
{
    (void) state;
    cluster_of (3);
    for (size_t i = 0; i < 3; i++)
        facts.nodes[i].condition = (struct node_condition){.has_disputed_shard = true, .disputed_shard = 5};
    assert_string_equal (diagnosis (), "error replicas_disagree");
    assert_string_equal (text.message, "The replicas of shard 5 differ, and it is not known which one is right.");
}

static void test_health__the_worst_cluster_fits_and_no_text_is_cut (void **state)
{
    (void) state;
    cluster_of (HEALTH_NODES_MAX);
    for (uint32_t i = 0; i < HEALTH_NODES_MAX; i++) {
        memset (facts.nodes[i].machine, 'm', HEALTH_MACHINE_BYTES - 1);
        facts.nodes[i].clock_ahead_ms = (int64_t) i << 40;
        facts.nodes[i].condition = (struct node_condition){.faults = UINT64_MAX,
            .sync_ms = UINT64_MAX,
            .log_time_ahead_ms = INT64_MIN,
            .has_differing_shard = i % 2 == 0,
            .has_refilled_shard = true,
            .has_disputed_shard = true,
            .refilled_shard = 4096,
            .broken_links = 254,
            .unreachable_node = i == 0 ? 2 : 1,
            .kept_folder = 65535};
    }
    facts.leaderless = facts.closed = 4097;
    facts.has_caller_clock = true;
    facts.worker_missed_ms = HOUR_MS;
    facts.activity =
        (struct activity_reply){.has_worker_absent_ms = true, .has_backup_age_ms = true, .backup_age_ms = UINT64_MAX};
    assert_whole_sentences ();
    assert_int_equal (report.count, 11 * HEALTH_NODES_MAX - 1 + 9);
    for (uint32_t i = 0; i < HEALTH_NODES_MAX; i++) {
        facts.nodes[i].presence = (enum health_presence) (i % 5);
        facts.nodes[i].condition = (struct node_condition){.faults = HEALTH_FAULT_DISK_LOW, .lagging_node = 1};
    }
    assert_whole_sentences ();
}

static void test_health__a_broken_link_is_one_error_that_ends_with_either_node (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[0].condition = (struct node_condition){.broken_links = 1, .unreachable_node = 2};
    facts.nodes[1].condition = (struct node_condition){.broken_links = 1, .unreachable_node = 1};
    assert_string_equal (diagnosis (), "error link_broken 1");
    assert_int_equal (handicaps[1].ends_with, 2);
    facts.nodes[1].presence = HEALTH_UNREACHABLE;
    facts.nodes[1].leaving = true;
    assert_string_equal (diagnosis (), "error node_down 2");
    assert_non_null (strstr (text.advice, "being removed"));
}

static void test_health__a_node_that_is_switched_down_counts_while_two_others_answer (void **state)
{
    (void) state;
    cluster_of (3);
    facts.nodes[0].condition.faults = HEALTH_FAULT_SWITCHED_DOWN;
    assert_string_equal (diagnosis (), "warning node_switched_down 1");
    assert_null (handicaps[1].until);
    facts.nodes[1].condition.faults = HEALTH_FAULT_SWITCHED_DOWN;
    (void) diagnosis ();
    assert_string_equal (handicaps[1].until, "answers clients again");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_health__a_single_node_without_worker_or_backup_has_no_problem),
        cmocka_unit_test (test_health__a_full_disk_is_an_error_that_blocks_its_node),
        cmocka_unit_test (test_health__nothing_that_a_dead_node_once_reported_counts),
        cmocka_unit_test (test_health__the_advice_for_a_missing_node_is_the_next_step),
        cmocka_unit_test (test_health__a_disk_is_slow_by_its_median_and_not_for_ever),
        cmocka_unit_test (test_health__every_node_blames_the_same_clock),
        cmocka_unit_test (test_health__clocks_that_are_all_wrong_show_against_log_time_and_the_caller),
        cmocka_unit_test (test_health__a_worker_that_died_is_an_error_and_one_that_was_stopped_becomes_one),
        cmocka_unit_test (test_health__links_that_ended_with_their_key_are_one_warning),
        cmocka_unit_test (test_health__failing_outside_work_is_a_warning_while_a_worker_runs),
        cmocka_unit_test (test_health__an_old_backup_is_a_warning),
        cmocka_unit_test (test_health__a_replica_that_differs_is_an_error_until_it_is_refilled),
        cmocka_unit_test (test_health__replicas_without_a_majority_are_one_error_of_no_node),
        cmocka_unit_test (test_health__the_worst_cluster_fits_and_no_text_is_cut),
        cmocka_unit_test (test_health__a_broken_link_is_one_error_that_ends_with_either_node),
        cmocka_unit_test (test_health__a_node_that_is_switched_down_counts_while_two_others_answer),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
