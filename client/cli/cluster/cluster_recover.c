/* maitre cluster recover: says what a recovery may lose, and carries it out once the operator has confirmed it. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/generated/placement.h"

static const char consequences[] = "Later writes to these shards are lost, even if they were acknowledged:\n"
                                   "  - Bookings, orders, payments and messages. Their rooms are on sale again.\n"
                                   "  - Revocations. A changed password, an ended session, a locked account, a\n"
                                   "    removed staff member or an erased person may be back as before. Revoked API\n"
                                   "    keys stay revoked.\n"
                                   "  - Invoices and receipts that were issued. Invoice and receipt numbers continue\n"
                                   "    in a new series, so none is used twice.\n"
                                   "  - One side of a wallet payment or of a joint booking. A lost part is booked\n"
                                   "    again if it is free, and otherwise withdrawn. The parts of a lost booking\n"
                                   "    are cancelled.\n"
                                   "A hold whose confirmation is lost expires. Mails and webhooks may be repeated.\n"
                                   "Event cursors beyond what survived are refused.\n";

static int help (bool asked)
{
    fputs ("maitre cluster recover --lost NODE,NODE... [--dry-run | --stay-off] [options]\n\n"
           "Removes nodes whose disks are lost. Each shard that has no majority without\n"
           "them continues from its newest remaining replica, and may lose its last writes.\n"
           "It takes no new writes until you run maitre cluster open. Shard 0 must have a\n"
           "leader, and all other nodes must be running. Requires the admin role.\n\n"
           "  --lost NODES  the numbers of the lost nodes, with commas between them\n"
           "  --dry-run     only say what may be lost\n"
           "  --stay-off    confirm that those machines never run with their data again\n\n"
           "Exit codes: 0 done; 4 refused or not confirmed; 6 a node does not answer\n\n"
           "Example: maitre cluster recover --lost 4,7 --dry-run\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static bool parse_nodes (const char *text, struct recover_request *request)
{
    for (char *end = NULL; text != NULL && request->lost_count < RECOVER_REQUEST_LOST_COUNT_MAX; text = end + 1) {
        uint64_t node = strtoull (text, &end, 10);
        if (node == 0 || node > RECOVER_REQUEST_LOST_COUNT_MAX)
            return false;
        request->lost[request->lost_count++] = node;
        if (*end != ',')
            return *end == '\0';
    }
    return false;
}

static void print_json (const struct recover_reply *reply, bool is_done)
{
    json_t *shards = json_array ();
    for (size_t i = 0; i < reply->shards_count; i++)
        json_array_append_new (shards,
            json_pack ("{s:I, s:I, s:I, s:o*}", "shard", (json_int_t) reply->shards[i].shard, "node",
                (json_int_t) reply->shards[i].node, "last_write_ms", (json_int_t) reply->shards[i].last_write_ms,
                "newer_node",
                reply->shards[i].has_newer_node ? json_integer ((json_int_t) reply->shards[i].newer_node) : NULL));
    cli_print_json (json_pack ("{s:b, s:b, s:o, s:s}", "recovered", is_done, "repeated", reply->repeated, "shards",
        shards, "consequences", consequences));
}

static void print_plan (const struct recover_reply *reply)
{
    if (reply->shards_count == 0) {
        puts (
            reply->repeated ? "These nodes have already left the cluster." : "No further shard has lost its majority.");
        return;
    }
    puts ("shard  survivor  its last write");
    for (const struct recovered_shard *row = reply->shards; row < reply->shards + reply->shards_count; row++) {
        time_t seconds = (time_t) (row->last_write_ms / 1000);
        struct tm local;
        char when[48] = "none";
        if (seconds != 0 && localtime_r (&seconds, &local) != NULL)
            strftime (when, sizeof when, "%Y-%m-%d %H:%M:%S %Z", &local);
        printf ("%5u  node %-3u  %s\n", (unsigned) row->shard, (unsigned) row->node, when);
        if (row->has_newer_node)
            printf ("       Node %u has later writes in a damaged replica. Copy its folder first.\n",
                (unsigned) row->newer_node);
    }
    printf ("\n%s\n", consequences);
}

static int recover (struct cli *cli, struct maitre *client, const struct recover_request *request, bool is_unconfirmed)
{
    const struct maitre_call_options options = {.node = cli->node};
    struct recover_reply *reply = NULL;
    if (cli_ask (client, METHOD_NUMBER_CLUSTER_RECOVER, request, &options, (void **) &reply) != MAITRE_OK)
        return cli_failed (cli, maitre_error (client));
    bool is_done = !request->dry_run || reply->repeated;
    if (cli->json) {
        print_json (reply, is_done);
    } else {
        print_plan (reply);
        puts (is_done ? "maitre cluster status --shards shows which shards are closed.\n"
                        "When you have checked what is missing, run: maitre cluster open"
                      : "Nothing was changed. Make sure that the lost machines stay off, and then repeat\n"
                        "the command with --stay-off and without --dry-run. That cannot be undone.");
    }
    free (reply);
    return is_unconfirmed && !is_done ? CLI_CONFLICT : CLI_OK;
}

int cli_cluster_recover (struct cli *cli)
{
    uint64_t lost[RECOVER_REQUEST_LOST_COUNT_MAX];
    bool bad = false, dry_run = cli_take_flag (cli, "--dry-run"), stay_off = cli_take_flag (cli, "--stay-off");
    struct recover_request request = {
        .lost = lost, .has_dry_run = true, .dry_run = dry_run || !stay_off, .has_stay_off = true, .stay_off = stay_off};
    if (cli->help || !parse_nodes (cli_take (cli, "--lost", &bad), &request) || bad || cli->argc != 0)
        return help (cli->help);
    int code = CLI_OK;
    struct maitre *client = cli_client (cli, 1, &code);
    if (client == NULL)
        return code;
    code = recover (cli, client, &request, !dry_run && !stay_off);
    maitre_destroy (&client);
    return code;
}
