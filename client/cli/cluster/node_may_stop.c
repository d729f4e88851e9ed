/* maitre node may-stop: shows the nodes' answer to whether one of them may stop now, or waits for a yes. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/generated/cluster.h"

#define WAIT_S_MAX 86400
#define POLL_NS 200000000
#define STEADY_POLLS 5 /* the nodes' reports are up to a second old */
#define TEXT_BYTES 300

struct verdict {
    int code;
    bool is_final; /* waiting does not change it */
    char text[TEXT_BYTES];
};

static int help (bool asked)
{
    fputs ("maitre node may-stop [NODE] [--wait SECONDS] [options]\n\n"
           "Says whether every shard would keep working if NODE stopped now. Without NODE,\n"
           "it says whether that holds for any one node. A node counts on the others only\n"
           "if they are connected, have checked their data and have caught up. The answer\n"
           "reserves nothing, so stop one node at a time.\n\n"
           "  --wait SECONDS  wait up to this long for a yes\n\n"
           "Exit codes: 0 yes; 4 no; 6 no node answers\n\n"
           "Example: maitre node may-stop 2 --wait 600 && systemctl stop maitred@2\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static struct verdict read_verdict (const struct status_reply *status, uint64_t node)
{
    struct verdict verdict = {CLI_USAGE, true, "the cluster has no such node; maitre node list has them"};
    for (const struct cluster_node *row = status->nodes; row < status->nodes + status->nodes_count; row++) {
        if (node != 0 && row->node != node)
            continue;
        if (!row->has_may_stop)
            return (struct verdict){
                CLI_FAILED, false, "a node of an older release answered; name an upgraded one with --node"};
        verdict =
            (struct verdict){row->may_stop ? CLI_OK : CLI_CONFLICT, !row->has_stop_waits_for, "any one node may stop"};
        if (node != 0 || !row->may_stop)
            snprintf (verdict.text, sizeof verdict.text, "node %u may %s%.*s", (unsigned) row->node,
                row->may_stop ? "stop" : "not stop ", (int) row->stop_obstacle.len,
                row->has_stop_obstacle ? (const char *) row->stop_obstacle.data : "");
        if (!row->may_stop)
            break;
    }
    return verdict;
}

static int report (const struct cli *cli, const struct verdict *verdict)
{
    if (verdict->code != CLI_OK && verdict->code != CLI_CONFLICT)
        return cli_complain (verdict->code, "%s", verdict->text);
    if (cli->json)
        cli_print_json (json_pack ("{s:b, s:s}", "may_stop", verdict->code == CLI_OK, "message", verdict->text));
    else
        puts (verdict->text);
    return verdict->code;
}

static int watch (struct cli *cli, struct maitre *client, uint64_t node, uint64_t until_ms)
{
    const struct maitre_call_options options = {.node = cli->node};
    for (int steady = 0;; nanosleep (&(struct timespec){.tv_nsec = POLL_NS}, NULL)) {
        struct status_reply *status = NULL;
        enum maitre_status result =
            cli_ask (client, METHOD_NUMBER_CLUSTER_STATUS, &(struct status_request){0}, &options, (void **) &status);
        bool is_over = cli_clock_ms (CLOCK_MONOTONIC) >= until_ms;
        if (result != MAITRE_OK && (is_over || (result != MAITRE_UNAVAILABLE && result != MAITRE_DEADLINE_EXCEEDED)))
            return cli_failed (cli, maitre_error (client));
        if (result != MAITRE_OK)
            continue;
        const struct verdict verdict = read_verdict (status, node);
        free (status);
        steady = verdict.code == CLI_OK ? steady + 1 : 0;
        if (is_over || (verdict.code == CLI_OK ? steady > STEADY_POLLS : verdict.is_final))
            return report (cli, &verdict);
    }
}

int cli_node_may_stop (struct cli *cli)
{
    bool bad = false;
    uint64_t wait_s = cli_take_number (cli, "--wait", 0, 0, WAIT_S_MAX, &bad);
    char *end = NULL;
    uint64_t node = cli->argc == 1 ? strtoull (cli->argv[0], &end, 10) : 0;
    if (cli->help || bad || cli->argc > 1 || (end != NULL && (*end != '\0' || node == 0)))
        return help (cli->help);
    int code = CLI_OK;
    struct maitre *client = cli_client (cli, 1, &code);
    if (client == NULL)
        return code;
    code = watch (cli, client, node, cli_clock_ms (CLOCK_MONOTONIC) + wait_s * 1000);
    maitre_destroy (&client);
    return code;
}
