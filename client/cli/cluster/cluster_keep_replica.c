/* maitre cluster keep-replica: repeats the comparison of one shard until all replicas have the rows of the chosen one. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/compare.h"

#define WAIT_S 600
#define COMPARE_MS 600000
#define PAUSE_MS 1000
#define GOES_ON (-1)

struct keeping {
    struct cli *cli;
    struct maitre *client;
    struct compare_request request;
    json_t *refilled; /* the numbers of the nodes that have differed */
    unsigned absent;  /* a node that had no hash in the last comparison; 0: none */
};

static int help (bool asked)
{
    fputs ("maitre cluster keep-replica SHARD NODE [--wait SECONDS] [options]\n\n"
           "Ends a disagreement between the replicas of a shard. Each replica whose rows\n"
           "differ from those on NODE saves its rows in its data folder, and is then\n"
           "refilled. All nodes of the shard must be running. Requires the admin role.\n\n"
           "  --wait SECONDS  how long to wait until all replicas are equal (default: 600)\n\n"
           "Exit codes: 0 all replicas are equal; 1 that replica cannot be kept, or the\n"
           "time ran out\n\n"
           "Example: maitre cluster keep-replica 7 2\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static bool parse_number (const char *text, uint64_t least, uint64_t most, uint64_t *number)
{
    char *end = NULL;
    *number = strtoull (text, &end, 10);
    return text[0] >= '0' && text[0] <= '9' && *end == '\0' && *number >= least && *number <= most;
}

static enum maitre_status compare (struct keeping *self, struct compare_reply **reply)
{
    struct where_request where = {.has_shard = true, .shard = self->request.shard};
    struct where_reply *found = NULL;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    enum maitre_status status = cli_ask (self->client, METHOD_NUMBER_CLUSTER_WHERE, &where, &options, (void **) &found);
    if (status != MAITRE_OK)
        return status;
    options.node = (uint32_t) found->leader;
    options.attempts_max = 1;
    options.deadline_ms = COMPARE_MS;
    free (found);
    return options.node == 0
               ? MAITRE_UNAVAILABLE
               : cli_ask (self->client, METHOD_NUMBER_CLUSTER_COMPARE, &self->request, &options, (void **) reply);
}

/* The leader may refill it between two of these comparisons, so only the status knows the folder of its rows. */
static void note_refill (struct keeping *self, uint64_t node)
{
    for (size_t i = 0; i < json_array_size (self->refilled); i++)
        if (json_integer_value (json_array_get (self->refilled, i)) == (json_int_t) node)
            return;
    json_array_append_new (self->refilled, json_integer ((json_int_t) node));
    if (!self->cli->json)
        printf ("node %u is refilled; maitre cluster status will say where its rows are kept\n", (unsigned) node);
}

/* Returns the exit code, or GOES_ON. */
static int take_result (struct keeping *self, const struct compare_reply *reply)
{
    const struct compared_voter *kept = NULL;
    unsigned node = (unsigned) self->request.keep_node, shard = (unsigned) self->request.shard;
    self->absent = 0;
    for (const struct compared_voter *voter = reply->voters; voter < reply->voters + reply->voters_count; voter++) {
        kept = voter->node == node ? voter : kept;
        self->absent = voter->hashed ? self->absent : (unsigned) voter->node;
        if (voter->differs && voter != kept && reply->outcome == COMPARE_OUTCOME_DIFFERS)
            note_refill (self, voter->node);
    }
    if (kept == NULL)
        return cli_complain (
            CLI_FAILED, "node %u has no replica of shard %u; see maitre cluster where --shard %u", node, shard, shard);
    if (kept->hashed && (kept->differs || reply->outcome == COMPARE_OUTCOME_NO_MAJORITY))
        return cli_complain (CLI_FAILED,
            "the replica on node %u is corrupt or stalled, so it cannot fill the others; see \"Replicas that differ\" "
            "in "
            "client/manual/operators/corruption.md",
            node);
    bool is_equal = reply->outcome == COMPARE_OUTCOME_EQUAL && self->absent == 0;
    return is_equal || reply->outcome == COMPARE_OUTCOME_ALONE ? CLI_OK : GOES_ON;
}

static int keep (struct keeping *self, uint64_t wait_s)
{
    for (time_t until = time (NULL) + (time_t) wait_s; time (NULL) <= until; cli_pause_ms (PAUSE_MS)) {
        struct compare_reply *reply = NULL;
        enum maitre_status status = compare (self, &reply);
        if (status == MAITRE_UNAVAILABLE || status == MAITRE_RESOURCE_EXHAUSTED || status == MAITRE_DEADLINE_EXCEEDED)
            continue;
        if (status != MAITRE_OK || reply == NULL)
            return cli_failed (self->cli, maitre_error (self->client));
        int code = take_result (self, reply);
        free (reply);
        if (code != GOES_ON)
            return code;
    }
    if (self->absent != 0)
        return cli_complain (CLI_FAILED,
            "the replica on node %u is down or still being filled; run the command again when it is back",
            self->absent);
    return cli_complain (CLI_FAILED, "the replicas are not equal yet; see maitre cluster status, and try again");
}

int cli_cluster_keep_replica (struct cli *cli)
{
    bool bad = false;
    uint64_t wait_s = cli_take_number (cli, "--wait", WAIT_S, 1, 1000000, &bad);
    struct keeping self = {.cli = cli, .request = {.has_keep_node = true}};
    if (cli->help || bad || cli->argc != 2 || !parse_number (cli->argv[0], 0, 4096, &self.request.shard) ||
        !parse_number (cli->argv[1], 1, UINT16_MAX, &self.request.keep_node))
        return help (cli->help);
    int code = CLI_OK;
    struct cli patient = *cli;
    patient.attempt_ms = COMPARE_MS;
    self.client = cli_client (&patient, 0, &code);
    if (self.client == NULL)
        return code;
    self.refilled = json_array ();
    code = keep (&self, wait_s);
    if (code == CLI_OK && cli->json)
        cli_print_json (json_pack ("{s:i, s:i, s:O}", "shard", (int) self.request.shard, "node",
            (int) self.request.keep_node, "refilled", self.refilled));
    else if (code == CLI_OK)
        printf ("all replicas of shard %u have the rows of node %u\n", (unsigned) self.request.shard,
            (unsigned) self.request.keep_node);
    json_decref (self.refilled);
    maitre_destroy (&self.client);
    return code;
}
