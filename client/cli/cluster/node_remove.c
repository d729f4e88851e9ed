/* maitre node remove N: the other nodes take over what it has, then it stops for good; maitre node keep N takes that back. The cluster
 * does the work; this begins it and looks. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/cluster/cluster_health.h"
#include "client/cli/cluster/node_moves.h"
#include "client/cli/connection/connection.h"
#include "client/formats/text.h"
#include "client/cli/output/output.h"
#include "schemas/generated/placement.h"

#define LOOK_MS 250
#define WAIT_S 3600

struct watch {
    const struct cli *cli;
    struct maitre *client;
    uint64_t node, wait_s;
    uint64_t state; /* enum standing, as of the last look */
    bool stays;     /* it is to be a member in the end, else to have left */
    uint64_t shown; /* how many moves were done */
    char line[NODE_MOVES_SIZE];
};

static int help_remove (bool asked)
{
    fputs ("maitre node remove NODE [--dry-run] [--wait SECONDS] [--no-wait] [options]\n\n"
           "Removes a node from the cluster. The other nodes copy its replicas while all\n"
           "keep serving. The node then stops, and its data folder can no longer be\n"
           "used. This also works for a node that is permanently lost or is still\n"
           "joining. Until the removal has finished, maitre node keep cancels it.\n"
           "Requires the admin role.\n\n"
           "  --dry-run       only show what would move, and whether there are enough\n"
           "                  nodes and disk space\n"
           "  --wait SECONDS  how long to wait for completion (default: 3600); the\n"
           "                  operation continues afterwards\n"
           "  --no-wait       start the operation and return at once\n\n"
           "Exit codes: 0 the node has left (with --no-wait: started); 4 refused or\n"
           "cancelled; 6 not finished yet, or a node that it needs is down\n\n"
           "Example: maitre node remove 4 --dry-run\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static int help_keep (bool asked)
{
    fputs ("maitre node keep NODE [--wait SECONDS] [--no-wait] [options]\n\n"
           "Cancels a removal that has not finished. The node keeps the replicas that it\n"
           "still has, and gets its share of the others back.\n\n"
           "It also cancels maitre node replace, as long as the node has not started with\n"
           "a new data folder. Its old folder then counts again. Requires the admin role.\n\n"
           "  --wait SECONDS  how long to wait for completion (default: 3600); the\n"
           "                  operation continues afterwards\n"
           "  --no-wait       start the operation and return at once\n\n"
           "Exit codes: 0 the node is a full member again (with --no-wait: it will be);\n"
           "4 it is too late, or the node is being removed again; 6 not finished yet\n\n"
           "Example: maitre node keep 4\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

/* ---- watching */

static enum maitre_status ask (const struct watch *watch, uint32_t method, const void *request, void **value)
{
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node = watch->cli->node;
    return cli_ask (watch->client, method, request, &options, value);
}

static bool over (const struct watch *watch)
{
    return watch->state == (uint64_t) (watch->stays ? STANDING_MEMBER : STANDING_LEFT);
}

/* Somebody has decided otherwise meanwhile. */
static bool turned (const struct watch *watch)
{
    bool leaves = watch->state == STANDING_LEAVING || watch->state == STANDING_LEFT;
    return watch->state != 0 && leaves == watch->stays;
}

/* Where the cluster cannot say, it is asked again. */
static void look (struct watch *watch)
{
    struct placement_request request = {0};
    struct placement_reply *reply;
    if (ask (watch, METHOD_NUMBER_CLUSTER_PLACEMENT, &request, (void **) &reply) != MAITRE_OK)
        return;
    const struct placement *record = &reply->placement;
    watch->state = watch->node <= record->members_count ? record->members[watch->node - 1].state : STANDING_LEFT;
    free (reply);
}

/* On a terminal one line that changes, elsewhere a line for each replica that has moved, and for what the moves wait for. */
static void show (struct watch *watch)
{
    struct members_request request = {0};
    struct members_reply *reply;
    bool terminal = isatty (STDERR_FILENO);
    char line[NODE_MOVES_SIZE];
    if (ask (watch, METHOD_NUMBER_CLUSTER_MEMBERS, &request, (void **) &reply) != MAITRE_OK)
        return;
    for (size_t i = 0; i < reply->nodes_count; i++) {
        const struct cluster_node *node = &reply->nodes[i];
        if (node->node != watch->node || !node->has_moves)
            continue;
        node_moves_write (node, line);
        bool news = terminal || node->has_waits || node->moves_done != watch->shown;
        if (!news || strcmp (line, watch->line) == 0)
            continue;
        memcpy (watch->line, line, sizeof line);
        watch->shown = node->moves_done;
        fputs (terminal ? "\r\033[K" : "", stderr);
        text_print (stderr, line);
        fputs (terminal ? "" : "\n", stderr);
    }
    free (reply);
}

static int follow (struct watch *watch)
{
    uint64_t end_ms = cli_clock_ms (CLOCK_MONOTONIC) + watch->wait_s * 1000;
    watch->shown = UINT64_MAX;
    look (watch);
    while (!over (watch) && !turned (watch) && cli_clock_ms (CLOCK_MONOTONIC) < end_ms) {
        if (!watch->cli->json)
            show (watch);
        cli_pause_ms (LOOK_MS);
        look (watch);
    }
    if (watch->line[0] != '\0' && isatty (STDERR_FILENO))
        fputc ('\n', stderr);
    if (over (watch))
        return CLI_OK;
    if (turned (watch))
        return cli_complain (CLI_CONFLICT,
            watch->stays ? "node %u is being removed again, or has left" : "node %u stays: its removal was taken back",
            (unsigned) watch->node);
    return cli_complain (CLI_UNAVAILABLE, "it is not over yet, and goes on by itself; watch it with maitre node list");
}

/* ---- the two commands */

static void say_forecast (const struct remove_node_reply *reply)
{
    static const char *const spare[] = {"No node may fail then.", "Any one node may still fail.",
        "Any two nodes may still fail.", "Any three nodes may still fail."};
    char bytes[NODE_BYTES_SIZE], *line = NULL;
    size_t len = 0;
    FILE *text = open_memstream (&line, &len);
    if (text == NULL)
        return;
    fprintf (text, "%u replicas", (unsigned) reply->moves);
    if (reply->has_bytes && reply->bytes > 0) {
        node_bytes_write (reply->bytes, bytes);
        fprintf (text, " (%s)", bytes);
    }
    if (reply->takers_count > 0)
        fprintf (text, " go to node%s", reply->takers_count == 1 ? "" : "s");
    else
        fputs (" leave the node, which others have already", text);
    for (size_t i = 0; i < reply->takers_count; i++)
        fprintf (text, "%s %u", i == 0 ? "" : ",", (unsigned) reply->takers[i]);
    if (reply->takers_count > 0 && reply->has_bytes)
        fputs ("; there is room", text);
    fprintf (text, ". %s", reply->has_spare && reply->spare < 4 ? spare[reply->spare] : "");
    fclose (text);
    text_print_line (stdout, line);
    free (line);
    if (reply->later_moves > 0)
        printf ("%u more then move to even out the groups\n", (unsigned) reply->later_moves);
    if (reply->has_stopping_pairs)
        printf ("double failures afterwards: %s\n", cluster_health_write_pairs (reply->stopping_pairs.stopping,
                                                        reply->stopping_pairs.pairs, (char[CLUSTER_PAIRS_BYTES]){0}));
    if (reply->ends_zone_protection)
        puts (NODE_MOVES_ZONE_WARNING);
}

static int finish_remove (const struct watch *watch, const struct remove_node_reply *reply)
{
    if (watch->cli->json) {
        json_t *takers = json_array ();
        for (size_t i = 0; i < reply->takers_count; i++)
            json_array_append_new (takers, json_integer ((json_int_t) reply->takers[i]));
        cli_print_json (json_pack ("{s:I, s:I, s:I, s:o, s:b, s:o*, s:o*}", "node", (json_int_t) watch->node, "moves",
            (json_int_t) reply->moves, "bytes", (json_int_t) reply->bytes, "takers", takers, "over", over (watch),
            "ends_zone_protection", reply->ends_zone_protection ? json_true () : NULL, "later_moves",
            reply->has_later_moves ? json_integer ((json_int_t) reply->later_moves) : NULL));
    } else if (over (watch))
        printf ("node %u has left: nothing is missing without its data folder\n", (unsigned) watch->node);
    return CLI_OK;
}

static int finish_keep (const struct watch *watch, const struct keep_node_reply *reply)
{
    if (watch->cli->json)
        cli_print_json (json_pack ("{s:I, s:I, s:b, s:b}", "node", (json_int_t) watch->node, "moves",
            (json_int_t) reply->moves, "over", reply->moves == 0 || over (watch), "restored", reply->has_restored));
    else if (reply->has_restored)
        printf ("node %u is not replaced after all: start it with its old data folder\n", (unsigned) watch->node);
    else if (reply->moves == 0)
        printf ("node %u is not being removed\n", (unsigned) watch->node);
    else
        printf ("node %u %s a member as before\n", (unsigned) watch->node, over (watch) ? "is" : "will be");
    return CLI_OK;
}

/* Takes the words of both; false: they make no sense. */
static bool begin (struct watch *watch, struct cli *cli, bool *watched)
{
    bool bad = false;
    char *end = NULL;
    *watched = !cli_take_flag (cli, "--no-wait");
    watch->wait_s = cli_take_number (cli, "--wait", WAIT_S, 1, 1000000, &bad);
    if (!bad && cli->argc == 1)
        watch->node = strtoull (cli->argv[0], &end, 10);
    return end != NULL && *end == '\0' && watch->node >= 1 && watch->node <= 255;
}

int cli_node_remove (struct cli *cli)
{
    struct watch watch = {.cli = cli};
    bool watched, dry = cli_take_flag (cli, "--dry-run"), fine = begin (&watch, cli, &watched);
    if (cli->help || !fine)
        return help_remove (cli->help);
    int code = CLI_OK;
    watch.client = cli_client (cli, 4, &code);
    if (watch.client == NULL)
        return code;
    struct remove_node_request request = {.node = watch.node, .has_dry_run = dry, .dry_run = dry};
    struct remove_node_reply *reply = NULL;
    if (ask (&watch, METHOD_NUMBER_CLUSTER_REMOVE_NODE, &request, (void **) &reply) != MAITRE_OK) {
        code = cli_failed (cli, maitre_error (watch.client));
    } else {
        if (!cli->json && reply->moves > 0)
            say_forecast (reply);
        code = watched && !dry ? follow (&watch) : CLI_OK;
        if (code == CLI_OK)
            code = finish_remove (&watch, reply);
    }
    free (reply);
    maitre_destroy (&watch.client);
    return code;
}

int cli_node_keep (struct cli *cli)
{
    struct watch watch = {.cli = cli, .stays = true};
    bool watched, fine = begin (&watch, cli, &watched);
    if (cli->help || !fine)
        return help_keep (cli->help);
    int code = CLI_OK;
    watch.client = cli_client (cli, 4, &code);
    if (watch.client == NULL)
        return code;
    struct keep_node_request request = {.node = watch.node};
    struct keep_node_reply *reply = NULL;
    if (ask (&watch, METHOD_NUMBER_CLUSTER_KEEP_NODE, &request, (void **) &reply) != MAITRE_OK)
        code = cli_failed (cli, maitre_error (watch.client));
    else
        code = watched && reply->moves > 0 ? follow (&watch) : CLI_OK;
    if (reply != NULL && code == CLI_OK)
        code = finish_keep (&watch, reply);
    free (reply);
    maitre_destroy (&watch.client);
    return code;
}
