/* maitre cluster upgrade: what an upgrade still waits for; holds it, so that the way back stays open, and finishes it. */
#include <stdio.h>
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/generated/cluster.h"

#define FINISH_LOOK_MS 100
#define FINISH_LOOKS 50

static int help (bool asked)
{
    fputs ("maitre cluster upgrade [--check | --hold | --finish] [options]\n\n"
           "A cluster is upgraded one node at a time. Once every node runs the newer\n"
           "release, the cluster switches to the new cluster version automatically. New\n"
           "features are then available, and the older release can no longer run on\n"
           "these data folders.\n\n"
           "  --check   show what the upgrade is waiting for (the default)\n"
           "  --hold    keep the current version until --finish, so that a downgrade\n"
           "            stays possible; run it before upgrading the last node\n"
           "  --finish  switch to the newer version as soon as every node supports it\n\n"
           "--hold and --finish require the operator role.\n\n"
           "Exit codes: 0 nothing is pending, or the request was accepted; 4 the upgrade\n"
           "is waiting for something\n\n"
           "Example: maitre cluster upgrade --check\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

/* The version that the upgrade leads to: the newest that any node can run. */
static uint64_t goal_of (const struct upgrade_reply *reply)
{
    uint64_t goal = reply->newest;
    for (size_t i = 0; i < reply->nodes_count; i++)
        goal = reply->nodes[i].has_newest && reply->nodes[i].newest > goal ? reply->nodes[i].newest : goal;
    return goal;
}

/* Why the upgrade waits for this node; NULL: it does not. */
static const char *reason_of (const struct upgrade_node *node, uint64_t goal)
{
    if (!node->has_newest)
        return "was not heard of since the others started: start it, or replace it";
    if (node->newest >= goal)
        return NULL;
    return node->state == NODE_STATE_ALIVE ? "runs an older release: upgrade it"
                                           : "ran an older release when it was last heard of: upgrade and start it";
}

static bool waits (const struct upgrade_reply *reply)
{
    return reply->cluster_version < goal_of (reply) || reply->shards_behind > 0;
}

/* Nothing is in the way any more: it is a matter of moments. */
static bool is_under_way (const struct upgrade_reply *reply)
{
    bool free = waits (reply) && !reply->held;
    for (size_t i = 0; i < reply->nodes_count; i++)
        free = free && reason_of (&reply->nodes[i], goal_of (reply)) == NULL;
    return free;
}

static int print_json (const struct upgrade_reply *reply)
{
    uint64_t goal = goal_of (reply);
    bool over = !waits (reply);
    json_t *waiting = json_array ();
    for (size_t i = 0; i < reply->nodes_count; i++) {
        const char *reason = reason_of (&reply->nodes[i], goal);
        if (reason != NULL)
            json_array_append_new (
                waiting, json_pack ("{s:I, s:s}", "node", (json_int_t) reply->nodes[i].node, "reason", reason));
    }
    cli_print_json (json_pack ("{s:I, s:I, s:b, s:b, s:I, s:o}", "cluster_version", (json_int_t) reply->cluster_version,
        "newest", (json_int_t) goal, "held", reply->held, "over", over, "shards_behind",
        (json_int_t) reply->shards_behind, "waits_for", waiting));
    return over ? CLI_OK : CLI_CONFLICT;
}

static int print (const struct cli *cli, const struct upgrade_reply *reply)
{
    uint64_t goal = goal_of (reply);
    if (cli->json)
        return print_json (reply);
    if (!waits (reply)) {
        printf ("the cluster has version %llu, the newest that its nodes know%s\n",
            (unsigned long long) reply->cluster_version,
            reply->held ? "; the next upgrade is held until --finish" : "");
        return CLI_OK;
    }
    printf ("the cluster has version %llu; version %llu waits\n", (unsigned long long) reply->cluster_version,
        (unsigned long long) goal);
    for (size_t i = 0; i < reply->nodes_count; i++) {
        const char *reason = reason_of (&reply->nodes[i], goal);
        if (reason != NULL)
            printf ("  node %llu %s\n", (unsigned long long) reply->nodes[i].node, reason);
    }
    if (reply->held)
        puts ("  it is held: maitre cluster upgrade --finish");
    if (reply->cluster_version >= goal)
        printf (
            "  %llu shards have not followed yet: look again in a second\n", (unsigned long long) reply->shards_behind);
    return CLI_CONFLICT;
}

static enum maitre_status ask (struct maitre *client, uint32_t node, const void *request, struct upgrade_reply **reply)
{
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node = node;
    return cli_ask (client, METHOD_NUMBER_CLUSTER_UPGRADE, request, &options, (void **) reply);
}

/* In the middle of an upgrade the node that was asked may not know the question: then another is. */
static enum maitre_status ask_any (
    struct maitre *client, uint32_t node, const struct upgrade_request *request, struct upgrade_reply **reply)
{
    struct members_request nothing = {.unused = 0};
    struct members_reply *members = NULL;
    struct maitre_call_options options;
    enum maitre_status status = ask (client, node, request, reply);
    maitre_call_options_init (&options);
    if (status != MAITRE_UNIMPLEMENTED || node != 0 ||
        cli_ask (client, METHOD_NUMBER_CLUSTER_MEMBERS, &nothing, &options, (void **) &members) != MAITRE_OK)
        return status;
    for (size_t i = 0; i < members->nodes_count && status == MAITRE_UNIMPLEMENTED; i++) {
        if (members->nodes[i].state == NODE_STATE_ALIVE)
            status = ask (client, (uint32_t) members->nodes[i].node, request, reply);
    }
    free (members);
    return status;
}

int cli_cluster_upgrade (struct cli *cli)
{
    bool hold = cli_take_flag (cli, "--hold"), finish = cli_take_flag (cli, "--finish");
    bool check = cli_take_flag (cli, "--check");
    if (cli->help)
        return help (true);
    if (cli->argc != 0 || hold + finish + check > 1)
        return help (false);
    int code = CLI_OK;
    struct maitre *client = cli_client (cli, 1, &code);
    if (client == NULL)
        return code;
    struct upgrade_request request = {
        .has_word = hold || finish, .word = hold ? UPGRADE_WORD_HOLD : UPGRADE_WORD_FINISH};
    struct upgrade_reply *reply = NULL;
    enum maitre_status status = ask_any (client, cli->node, &request, &reply);
    for (int i = 0; i < FINISH_LOOKS && finish && status == MAITRE_OK && is_under_way (reply); i++) {
        struct upgrade_request look = {.has_word = false};
        cli_pause_ms (FINISH_LOOK_MS);
        free (reply);
        status = ask_any (client, cli->node, &look, &reply);
    }
    if (status == MAITRE_UNIMPLEMENTED)
        code = cli_complain (
            CLI_FAILED, "no node that was asked runs a release that knows of upgrades: upgrade one first");
    else if (status != MAITRE_OK)
        code = cli_failed (cli, maitre_error (client));
    else
        code = print (cli, reply);
    /* Said and done, whatever still waits. */
    if (reply != NULL && (hold || finish))
        code = CLI_OK;
    free (reply);
    maitre_destroy (&client);
    return code;
}
