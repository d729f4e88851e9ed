/* The overview and its text, for states that real nodes are in only for a moment. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include "client/cli/top/top.h"

#include <cmocka.h>

#define NODES_MAX 30

static struct overview overview;
static struct cluster_node nodes[NODES_MAX];
static struct cluster_replica replicas[3];
static struct cluster_shard shards[STATUS_REPLY_SHARDS_COUNT_MAX];
static struct shard_election elections[100];
static struct status_reply reply;

static int three_nodes (void **state)
{
    (void) state;
    overview_close (&overview);
    for (size_t i = 0; i < NODES_MAX; i++)
        nodes[i] = (struct cluster_node){.node = i + 1, .state = NODE_STATE_ALIVE};
    for (size_t i = 0; i < 3; i++)
        replicas[i] = (struct cluster_replica){.node = i + 1};
    reply = (struct status_reply){.shard_count = 1,
        .nodes = nodes,
        .nodes_count = 3,
        .shards = shards,
        .shards_count = 1,
        .has_observations = true,
        .observations.elections = elections};
    return 0;
}

static bool says (uint64_t node, uint64_t leader, uint64_t term)
{
    static uint8_t body[STATUS_REPLY_ENCODED_MAX];
    size_t len;
    reply.node = node;
    for (size_t i = 0; i < reply.shards_count; i++)
        shards[i] = (struct cluster_shard){.shard = i,
            .leader = leader,
            .term = term,
            .replicas = replicas,
            .replicas_count = 3,
            .has_role = true,
            .role = node == leader ? SHARD_ROLE_LEADER : SHARD_ROLE_FOLLOWER};
    assert_int_equal (codec_encode (&status_reply_type, &reply, body, sizeof body, &len), STATUS_OK);
    return overview_add (&overview, bytes_of (body, len), 0);
}

static const struct cluster_overview *view (void)
{
    return overview_compute (&overview, 0);
}

static void shows (const char *part)
{
    char *text = top_text (view (), TOP_ALL, TOP_COLUMNS), *plain = text;
    size_t column = 0;
    for (const char *at = text; *at != '\0'; at++) {
        if (*at <= TOP_BAD)
            continue;
        column = *at == '\n' ? 0 : column + 1;
        assert_in_range (column, 0, TOP_COLUMNS);
        *plain++ = *at;
    }
    *plain = '\0';
    if (strstr (text, part) == NULL)
        fail_msg ("no \"%s\" in\n%s", part, text);
    free (text);
}

static void test_overview__a_deposed_leader_does_not_count (void **state)
{
    (void) state;
    says (3, 3, 1);
    says (2, 1, 2);
    assert_int_equal (view ()->shards[0].state, LEADERSHIP_UNKNOWN);
    replicas[1] = (struct cluster_replica){.node = 2, .has_lag = true, .lag = 4000};
    says (1, 1, 2);
    shows ("node   1 L\nnode   2 3\nnode   3 !\n");
}

static void test_overview__only_a_majority_proves_that_there_is_no_leader (void **state)
{
    (void) state;
    says (1, 0, 1);
    shows ("0 without, 1 unknown");
    says (2, 0, 1);
    shows ("1 without, 0 unknown");
}

static void test_overview__counts_an_election_once_and_says_when_it_omits_some (void **state)
{
    (void) state;
    elections[0] = (struct shard_election){
        .term = 2, .leader = 2, .has_previous = true, .previous = 1, .has_pause_ms = true, .pause_ms = 9000};
    reply.observations.elections_count = 1;
    says (3, 2, 2);
    elections[0].pause_ms = 40;
    says (2, 2, 2);
    shows ("1   40ms  node 1 lost the lead; elected 2\n");
    for (size_t i = 1; i < 100; i++)
        elections[reply.observations.elections_count++] =
            (struct shard_election){.shard = i, .leader = 2, .age_ms = i * 9000};
    says (2, 2, 2);
    shows ("(the last 4 of more than 64)");
}

static void test_overview__thirty_nodes_and_all_shards_fit_80_columns (void **state)
{
    (void) state;
    reply.nodes_count = NODES_MAX;
    reply.shards_count = STATUS_REPLY_SHARDS_COUNT_MAX;
    for (size_t i = 1; i < NODES_MAX; i++)
        nodes[i].state = i % 2 == 0 || i > 20 ? NODE_STATE_DEAD : NODE_STATE_SUSPECT;
    nodes[4].client_endpoint = BYTES_LITERAL ("\x1b[2J\x01\n");
    says (1, 1, 1);
    shows ("21-30");
    shows ("4090\n");
    shows ("no answer from \\x1b[2J\\x01\\n\n");
}

static void test_overview__refuses_invalid_replies (void **state)
{
    (void) state;
    assert_false (overview_add (&overview, BYTES_LITERAL ("nonsense"), 0));
    assert_false (says (OVERVIEW_NODE_MAX + 1, 1, 1));
    nodes[2].node = OVERVIEW_NODE_MAX + 1;
    assert_false (says (1, 1, 1));
    shows ("No node answers.");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup (test_overview__a_deposed_leader_does_not_count, three_nodes),
        cmocka_unit_test_setup (test_overview__only_a_majority_proves_that_there_is_no_leader, three_nodes),
        cmocka_unit_test_setup (test_overview__counts_an_election_once_and_says_when_it_omits_some, three_nodes),
        cmocka_unit_test_setup (test_overview__thirty_nodes_and_all_shards_fit_80_columns, three_nodes),
        cmocka_unit_test_setup (test_overview__refuses_invalid_replies, three_nodes),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
