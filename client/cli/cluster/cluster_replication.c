/* maitre cluster replication: sets the replication factor, and follows the moves in the cluster's status. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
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

static bool ask (const struct cli *cli, struct maitre *client, uint32_t method, const void *request, void **reply)
{
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node = cli->node;
    return cli_ask (client, method, request, &options, reply) == MAITRE_OK;
}

/* CLI_UNAVAILABLE: it is not finished, or the answering node does not know yet. */
static int look (const struct cli *cli, struct maitre *client, const struct set_replication_reply *change,
    char shown[NODE_MOVES_SIZE])
{
    struct status_reply *status;
    int code = CLI_UNAVAILABLE;
    if (!ask (cli, client, METHOD_NUMBER_CLUSTER_STATUS, &(struct status_request){0}, (void **) &status))
        return code;
    bool knows = status->has_replication && status->epoch >= change->epoch;
    if (knows && status->replication != change->replication) {
        code = cli_complain (CLI_CONFLICT, "the replication factor was changed again; see maitre cluster status");
    } else if (knows && !status->has_resizing) {
        code = CLI_OK;
    } else if (knows && !cli->json && !bytes_equal (status->resizing, bytes_text (shown))) {
        snprintf (shown, NODE_MOVES_SIZE, "%.*s", (int) status->resizing.len, (const char *) status->resizing.data);
        text_print_line (stderr, shown);
    }
    free (status);
    return code;
}

static int follow (
    const struct cli *cli, struct maitre *client, const struct set_replication_reply *change, uint64_t wait_s)
{
    char shown[NODE_MOVES_SIZE] = "";
    for (uint64_t end_ms = cli_clock_ms (CLOCK_MONOTONIC) + wait_s * 1000; cli_clock_ms (CLOCK_MONOTONIC) < end_ms;) {
        int code = look (cli, client, change, shown);
        if (code != CLI_UNAVAILABLE)
            return code;
        cli_pause_ms (LOOK_MS);
    }
    return cli_complain (
        CLI_UNAVAILABLE, "it is not over yet, and goes on by itself; watch it with maitre cluster status");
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
    if (!cli->json && reply->ends_zone_protection)
        puts (NODE_MOVES_ZONE_WARNING);
}

int cli_cluster_replication (struct cli *cli)
{
    bool bad = false, dry = cli_take_flag (cli, "--dry-run"), waits = !cli_take_flag (cli, "--no-wait") && !dry;
    uint64_t wait_s = cli_take_number (cli, "--wait", WAIT_S, 1, 1000000, &bad);
    if (cli->help || bad || cli->argc != 1 || (strcmp (cli->argv[0], "3") != 0 && strcmp (cli->argv[0], "5") != 0))
        return help (cli->help);
    int code = CLI_OK;
    struct maitre *client = cli_client (cli, 4, &code);
    if (client == NULL)
        return code;
    struct set_replication_request request = {
        .has_replication = true, .replication = (uint64_t) (cli->argv[0][0] - '0'), .has_dry_run = dry, .dry_run = dry};
    struct set_replication_reply *reply = NULL;
    if (ask (cli, client, METHOD_NUMBER_CLUSTER_SET_REPLICATION, &request, (void **) &reply)) {
        code = waits ? follow (cli, client, reply, wait_s) : CLI_OK;
        if (code == CLI_OK)
            print (cli, reply, dry, waits);
    } else {
        code = cli_failed (cli, maitre_error (client));
    }
    free (reply);
    maitre_destroy (&client);
    return code;
}
