/* maitre cluster replication and regroup: they change a setting, and follow the moves in the cluster's status. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/cluster/cluster_health.h"
#include "client/cli/cluster/node_moves.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/formats/text.h"
#include "schemas/generated/placement.h"

#define LOOK_MS 500
#define WAIT_S 3600

static int help (bool asked)
{
    fputs ("maitre cluster replication 3|5 [--dry-run] [--wait SECONDS] [--no-wait]\n\n"
           "Changes the number of replicas of each shard while the cluster serves. Three\n"
           "survive the loss of one node. Five survive the loss of two, and need five\n"
           "nodes. Requires the admin role.\n\n"
           "  --dry-run       only show how many replicas would be added or dropped\n"
           "  --wait SECONDS  how long to wait for completion (default: 3600); the\n"
           "                  operation continues afterwards\n"
           "  --no-wait       start the operation and return at once\n\n"
           "Exit codes: 0 finished (with --no-wait: started); 4 refused or changed again;\n"
           "6 not finished yet, or a node is down\n\n"
           "Example: maitre cluster replication 5 --dry-run\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static int help_regroup (bool asked)
{
    fputs ("maitre cluster regroup [--off] [--dry-run] [--wait SECONDS] [--no-wait]\n\n"
           "Places each shard on one group of nodes while the cluster serves. Fewer double\n"
           "failures then stop a shard, and each node talks to fewer others. This makes a\n"
           "difference from six nodes on, or ten with five replicas. Requires the admin\n"
           "role.\n\n"
           "  --off           give the groups up, and spread the shards over all nodes\n"
           "  --dry-run       only show how many replicas would move, and the result\n"
           "  --wait SECONDS  how long to wait for completion (default: 3600); the\n"
           "                  operation continues afterwards\n"
           "  --no-wait       start the operation and return at once\n\n"
           "Exit codes: 0 finished (with --no-wait: started); 4 refused or changed again;\n"
           "6 not finished yet, or a node is down\n\n"
           "Example: maitre cluster regroup --dry-run\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static bool ask (const struct cli *cli, struct maitre *client, uint32_t method, const void *request, void **reply)
{
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node = cli->node;
    return cli_ask (client, method, request, &options, reply) == MAITRE_OK;
}

/* CLI_UNAVAILABLE: it is not finished, or the answering node does not know yet. */
static int look (const struct cli *cli, struct maitre *client, const struct set_replication_request *request,
    uint64_t epoch, char shown[NODE_MOVES_SIZE])
{
    struct status_reply *status;
    int code = CLI_UNAVAILABLE;
    if (!ask (cli, client, METHOD_NUMBER_CLUSTER_STATUS, &(struct status_request){0}, (void **) &status))
        return code;
    bool knows = status->has_replication && status->epoch >= epoch;
    if (knows && request->has_replication && status->replication != request->replication) {
        code = cli_complain (CLI_CONFLICT, "the replication factor was changed again; see maitre cluster status");
    } else if (knows && request->has_groups && status->groups != request->groups) {
        code = cli_complain (CLI_CONFLICT, "the groups were changed again; see maitre cluster status");
    } else if (knows && !status->has_resizing) {
        code = CLI_OK;
    } else if (knows && !cli->json && !bytes_equal (status->resizing, bytes_text (shown))) {
        snprintf (shown, NODE_MOVES_SIZE, "%.*s", (int) status->resizing.len, (const char *) status->resizing.data);
        text_print_line (stderr, shown);
    }
    free (status);
    return code;
}

static int follow (const struct cli *cli, struct maitre *client, const struct set_replication_request *request,
    uint64_t epoch, uint64_t wait_s)
{
    char shown[NODE_MOVES_SIZE] = "";
    for (uint64_t end_ms = cli_clock_ms (CLOCK_MONOTONIC) + wait_s * 1000; cli_clock_ms (CLOCK_MONOTONIC) < end_ms;) {
        int code = look (cli, client, request, epoch, shown);
        if (code != CLI_UNAVAILABLE)
            return code;
        cli_pause_ms (LOOK_MS);
    }
    return cli_complain (
        CLI_UNAVAILABLE, "it is not over yet, and goes on by itself; watch it with maitre cluster status");
}

static void print_pairs (const struct set_replication_reply *reply)
{
    char share[CLUSTER_PAIRS_BYTES];
    if (reply->has_stopping_pairs)
        printf ("double failures afterwards: %s\n",
            cluster_health_write_pairs (reply->stopping_pairs.stopping, reply->stopping_pairs.pairs, share));
}

static void print (const struct cli *cli, const struct set_replication_reply *reply, bool dry, bool over)
{
    if (cli->json)
        cli_print_json (json_pack ("{s:I, s:I, s:b, s:o*}", "replication", (json_int_t) reply->replication, "moves",
            (json_int_t) reply->moves, "over", over, "ends_zone_protection",
            reply->ends_zone_protection ? json_true () : NULL));
    else if (over)
        printf ("the replication factor is %u\n", (unsigned) reply->replication);
    else
        printf ("%u replicas %s be added or dropped\n", (unsigned) reply->moves, dry ? "would" : "will");
    if (!cli->json)
        print_pairs (reply);
    if (!cli->json && reply->ends_zone_protection)
        puts (NODE_MOVES_ZONE_WARNING);
}

static void print_regrouped (
    const struct cli *cli, bool groups, const struct set_replication_reply *reply, bool dry, bool over)
{
    const struct stopping_pairs *after = reply->has_stopping_pairs ? &reply->stopping_pairs : NULL;
    if (cli->json) {
        cli_print_json (json_pack ("{s:b, s:I, s:b, s:o*}", "groups", groups, "moves", (json_int_t) reply->moves,
            "over", over, "stopping_pairs",
            after != NULL
                ? json_pack ("{s:I, s:I}", "stopping", (json_int_t) after->stopping, "pairs", (json_int_t) after->pairs)
                : NULL));
        return;
    }
    if (over)
        puts (groups ? "shards are placed on groups of nodes" : "shards are placed without groups");
    else
        printf ("%u replicas %s move\n", (unsigned) reply->moves, dry ? "would" : "will");
    print_pairs (reply);
}

struct manner {
    bool bad, dry, waits;
    uint64_t wait_s;
};

static struct manner take_manner (struct cli *cli)
{
    struct manner manner = {.dry = cli_take_flag (cli, "--dry-run")};
    manner.waits = !cli_take_flag (cli, "--no-wait") && !manner.dry;
    manner.wait_s = cli_take_number (cli, "--wait", WAIT_S, 1, 1000000, &manner.bad);
    return manner;
}

static int change (struct cli *cli, struct set_replication_request request, struct manner manner)
{
    int code = CLI_OK;
    struct maitre *client = cli_client (cli, 4, &code);
    if (client == NULL)
        return code;
    struct set_replication_reply *reply = NULL;
    request.has_dry_run = request.dry_run = manner.dry;
    if (ask (cli, client, METHOD_NUMBER_CLUSTER_SET_REPLICATION, &request, (void **) &reply)) {
        code = manner.waits ? follow (cli, client, &request, reply->epoch, manner.wait_s) : CLI_OK;
        if (code == CLI_OK && request.has_groups)
            print_regrouped (cli, request.groups, reply, manner.dry, manner.waits);
        else if (code == CLI_OK)
            print (cli, reply, manner.dry, manner.waits);
    } else {
        code = cli_failed (cli, maitre_error (client));
    }
    free (reply);
    maitre_destroy (&client);
    return code;
}

int cli_cluster_replication (struct cli *cli)
{
    const struct manner manner = take_manner (cli);
    if (cli->help || manner.bad || cli->argc != 1 ||
        (strcmp (cli->argv[0], "3") != 0 && strcmp (cli->argv[0], "5") != 0))
        return help (cli->help);
    return change (cli,
        (struct set_replication_request){.has_replication = true, .replication = (uint64_t) (cli->argv[0][0] - '0')},
        manner);
}

int cli_cluster_regroup (struct cli *cli)
{
    const struct manner manner = take_manner (cli);
    const bool off = cli_take_flag (cli, "--off");
    if (cli->help || manner.bad || cli->argc != 0)
        return help_regroup (cli->help);
    return change (cli, (struct set_replication_request){.has_groups = true, .groups = !off}, manner);
}
