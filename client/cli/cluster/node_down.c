/* maitre node down N, and up: what people do to see that the others go on without a node. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/connection/connection.h"
#include "client/cli/names/directory.h"
#include "client/cli/output/output.h"
#include "schemas/generated/cluster.h"

#define DOWN_MS 60000
#define DOWN_MS_MAX 3600000

static int help (bool asked)
{
    fputs ("maitre node down NODE [--for 1m] [options]\n"
           "maitre node up NODE [options]\n\n"
           "A node that is down appears switched off to clients. It transfers the\n"
           "leadership of its shards to other nodes and keeps replicating their writes,\n"
           "so no data is at risk. It comes back when the time has passed, when you run\n"
           "maitre node up, or when it restarts. Both commands require the operator\n"
           "role.\n\n"
           "NODE is a node's number. For down, it can also be the name of a business, which\n"
           "means the node that leads its shard.\n\n"
           "  --for  the duration, such as 30s or 10m; at most an hour (default: 1m)\n\n"
           "Example: maitre node down 2 --for 1m\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static int print (const struct cli *cli, const struct set_down_reply *reply)
{
    if (cli->json) {
        cli_print_json (
            json_pack ("{s:I, s:I}", "node", (json_int_t) reply->node, "for_ms", (json_int_t) reply->for_ms));
        return CLI_OK;
    }
    if (reply->for_ms == 0) {
        printf ("node %u answers clients again\n", (unsigned) reply->node);
        return CLI_OK;
    }
    time_t end = time (NULL) + (time_t) (reply->for_ms / 1000);
    struct tm local;
    char text[16];
    strftime (text, sizeof text, "%H:%M:%S", localtime_r (&end, &local));
    printf ("node %u answers no client until %s; earlier with: maitre node up %u\n", (unsigned) reply->node, text,
        (unsigned) reply->node);
    return CLI_OK;
}

static int find_leader (struct cli *cli, struct maitre *client, const char *business, uint64_t *node)
{
    struct directory directory;
    const struct known *found = NULL;
    struct where_request request = {.has_id = true};
    struct where_reply *reply = NULL;
    directory_open (&directory, cli, client);
    int code = directory_find (&directory, DIRECTORY_PROVIDER, business, &found);
    if (code == CLI_OK)
        request.id = found->id;
    directory_close (&directory);
    if (code != CLI_OK)
        return code;
    if (cli_ask (client, METHOD_NUMBER_CLUSTER_WHERE, &request, NULL, (void **) &reply) != MAITRE_OK)
        return cli_failed (cli, maitre_error (client));
    *node = reply->leader;
    free (reply);
    return *node != 0 ? CLI_OK : cli_complain (CLI_FAILED, "the shard of %s has no leader now; try again", business);
}

static int set_down (struct cli *cli, uint64_t for_ms, bool bad)
{
    struct set_down_request request = {.for_ms = for_ms};
    struct set_down_reply *reply = NULL;
    char *end = NULL;
    if (cli->help)
        return help (true);
    if (!bad && cli->argc == 1)
        request.node = strtoull (cli->argv[0], &end, 10);
    bool named = end != NULL && *end != '\0' && for_ms != 0 && cli->argv[0][0] != '-';
    if (!named && (end == NULL || *end != '\0' || request.node < 1 || request.node > 65535))
        return help (false);
    int code = CLI_OK;
    struct maitre *client = cli_client (cli, 1, &code);
    if (client == NULL)
        return code;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node = cli->node;
    if (named)
        code = find_leader (cli, client, cli->argv[0], &request.node);
    if (code == CLI_OK &&
        cli_ask (client, METHOD_NUMBER_CLUSTER_SET_DOWN, &request, &options, (void **) &reply) == MAITRE_OK)
        code = print (cli, reply);
    else if (code == CLI_OK)
        code = cli_failed (cli, maitre_error (client));
    free (reply);
    maitre_destroy (&client);
    return code;
}

int cli_node_down (struct cli *cli)
{
    bool bad = false;
    uint64_t for_ms = cli_take_duration_ms (cli, "--for", DOWN_MS, DOWN_MS_MAX, &bad);
    return set_down (cli, for_ms, bad);
}

int cli_node_up (struct cli *cli)
{
    return set_down (cli, 0, false);
}
