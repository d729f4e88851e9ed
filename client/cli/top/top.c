/* The command's options, and its output for scripts. */
#include "client/cli/top/top.h"

#include <stdlib.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/formats/json_value.h"

static const char help[] = "maitre top [--once] [options]\n\n"
                           "Shows the cluster live: what each node believes of the others, requests and\n"
                           "latency, the leaders and lag of all shards, and recent elections with the\n"
                           "pause that each caused. It asks every node, and needs no majority. Only\n"
                           "requests and latency require the operator role.\n\n"
                           "  --once        print one view as plain text (the default without a terminal)\n"
                           "  --json        print one view as JSON\n"
                           "  --timeout MS  how long to wait for each node (default: 700)\n\n"
                           "Keys: a, n, s and e show all, the nodes, the shards or the elections. The\n"
                           "arrow and page keys scroll, and q quits.\n\n"
                           "A single view exits with 0, or with 6 if no node answers.\n\n"
                           "Example: maitre top --once\n";

static int print_once (struct top_poll *poll, bool json)
{
    const struct cluster_overview *view = overview_compute (&poll->overview, cli_clock_ms (CLOCK_MONOTONIC));
    if (view == NULL)
        return cli_complain (CLI_FAILED, "out of memory");
    if (json) {
        cli_print_json (json_value_from (&cluster_overview_type, view));
    } else {
        char *text = top_text (view, TOP_ALL, TOP_COLUMNS);
        for (const char *at = text; *at != '\0'; at++)
            if ((unsigned char) *at > TOP_BAD)
                putchar (*at);
        free (text);
    }
    for (size_t i = 0; i < view->nodes_count; i++)
        if (view->nodes[i].answers)
            return CLI_OK;
    return CLI_UNAVAILABLE;
}

int cli_top (struct cli *cli)
{
    bool once = cli_take_flag (cli, "--once") || cli->json || !isatty (STDIN_FILENO) || !isatty (STDOUT_FILENO);
    if (cli->help) {
        fputs (help, stdout);
        return CLI_OK;
    }
    if (cli->argc != 0 || cli->node != 0)
        return cli_complain (
            CLI_USAGE, "top does not take %s; see maitre help top", cli->argc != 0 ? cli->argv[0] : "--node");
    int code;
    struct top_poll poll = {.wait_ms = cli->timeout_ms != 0 ? cli->timeout_ms : OVERVIEW_WAIT_MS};
    poll.client = cli_client (cli, OVERVIEW_NODE_MAX + 1, &code);
    if (poll.client == NULL)
        return code;
    top_poll_start (&poll);
    while (maitre_outstanding (poll.client) > 0)
        maitre_process (poll.client, -1);
    code = once ? print_once (&poll, cli->json) : top_screen (&poll);
    maitre_destroy (&poll.client);
    overview_close (&poll.overview);
    return code;
}
