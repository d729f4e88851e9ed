/* Which replica survives a recovery. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/members/recovery.h"

#define VOTERS 5

/* The reports are those of nodes 1, 2 and so on. */
static struct shard_survey survey (struct replica_report *reports, uint32_t count)
{
    static struct core core;
    struct shard_survey surveys[2] = {0};
    struct route_replica replicas[VOTERS];
    struct raft_configuration members = {0};
    uint8_t encoded[RAFT_CONFIGURATION_BYTES_MAX];
    for (uint32_t node = 1; node <= VOTERS; node++) {
        replicas[node - 1] = (struct route_replica){.replica = node, .node = node};
        assert_true (raft_configuration_set (
            &members, (struct raft_member){.replica = node, .node = node, .roles = RAFT_VOTER}));
    }
    assert_int_equal (route_map_init (&core.map, 1), STATUS_OK);
    assert_int_equal (route_map_set_shard (&core.map, 1, replicas, VOTERS), STATUS_OK);
    for (uint32_t node = 1; node <= count; node++) {
        struct replica_report *report = &reports[node - 1];
        report->shard = 1;
        report->replica = node;
        report->members = bytes_of (encoded, raft_configuration_encode (&members, encoded));
        recovery_survey_add (
            &core, surveys, node, &(struct replica_reports_reply){.replicas = report, .replicas_count = 1});
    }
    route_map_close (&core.map);
    return surveys[1];
}

static void test_recovery_survey__the_newest_sound_log_survives (void **state)
{
    (void) state;
    struct replica_report reports[] = {
        {.last_term = 2, .last_index = 90, .sound = true}, {.last_term = 3, .last_index = 40, .sound = true}};
    assert_int_equal (survey (reports, 2).best_node, 2);
    reports[1].sound = false;
    assert_int_equal (survey (reports, 2).best_node, 1);
    assert_int_equal (survey (reports, 2).newest_node, 2);
}

static void test_recovery_survey__a_suspect_replica_makes_no_majority (void **state)
{
    (void) state;
    struct replica_report reports[] = {{.last_term = 1}, {.last_term = 1}, {.last_term = 1}};
    struct shard_survey found = survey (reports, 3);
    assert_true (recovery_survey_can_elect (&found));
    reports[2].suspect = true;
    found = survey (reports, 3);
    assert_false (recovery_survey_can_elect (&found));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_recovery_survey__the_newest_sound_log_survives),
        cmocka_unit_test (test_recovery_survey__a_suspect_replica_makes_no_majority),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
