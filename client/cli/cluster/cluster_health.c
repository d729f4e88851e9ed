#include "client/cli/cluster/cluster_health.h"

#include <stdio.h>
#include <stdlib.h>

#include "client/cli/cluster/cluster.h"
#include "client/cli/cluster/node_moves.h"
#include "client/cli/connection/connection.h"
#include "client/formats/text.h"
#include "client/cli/output/output.h"
#include "schemas/generated/work.h"

#define AGE_BYTES 32
#define LINE_COLUMNS 80
#define LABEL_COLUMNS 9

static const char *text_of (const json_t *object, const char *key)
{
    const char *text = json_string_value (json_object_get (object, key));
    return text != NULL ? text : "";
}

static uint64_t number_of (const json_t *object, const char *key)
{
    return (uint64_t) json_integer_value (json_object_get (object, key));
}

void cluster_health_add_time (json_t *request)
{
    if (json_object_get (request, "caller_time_ms") == NULL)
        json_object_set_new (request, "caller_time_ms", json_integer ((json_int_t) cli_clock_ms (CLOCK_REALTIME)));
}

static const char *write_age (uint64_t ms, char text[AGE_BYTES])
{
    unsigned long long seconds = ms / 1000;
    if (seconds < 120)
        snprintf (text, AGE_BYTES, "%llu s", seconds);
    else if (seconds < 7200)
        snprintf (text, AGE_BYTES, "%llu min", seconds / 60);
    else if (seconds < 172800)
        snprintf (text, AGE_BYTES, "%llu h", seconds / 3600);
    else
        snprintf (text, AGE_BYTES, "%llu days", seconds / 86400);
    return text;
}

static json_t *worker_text (const json_t *activity)
{
    char age[AGE_BYTES];
    const char *machine = text_of (activity, "worker_machine"), *on = machine[0] != '\0' ? " on " : "";
    if (json_is_true (json_object_get (activity, "worker_active")))
        return json_sprintf ("active%s%s", on, machine);
    if (json_object_get (activity, "worker_absent_ms") == NULL)
        return json_string ("not in use");
    return json_sprintf (
        "last active %s ago%s%s", write_age (number_of (activity, "worker_absent_ms"), age), on, machine);
}

static json_t *backup_text (const json_t *activity)
{
    char age[AGE_BYTES], size[NODE_BYTES_SIZE];
    const json_t *backup = json_object_get (activity, "last_backup");
    if (backup == NULL)
        return json_string ("none yet (maitred setup --backups, or maitre snapshot save)");
    node_bytes_write (number_of (backup, "bytes"), size);
    return json_sprintf ("%s ago, %s", write_age (number_of (activity, "backup_age_ms"), age), size);
}

static void simplify_zones_and_gateways (json_t *status)
{
    json_t *zone = json_object_get (status, "survives_zone"), *gateways = json_object_get (status, "gateways");
    if (zone != NULL)
        json_object_set_new (status, "zones",
            json_string (json_is_true (zone) ? "any one zone may fail" : "the loss of a zone can cause an outage"));
    json_object_del (status, "survives_zone");
    for (size_t i = 0; i < json_array_size (gateways); i++) {
        const json_t *gateway = json_array_get (gateways, i);
        bool down = json_is_true (json_object_get (gateway, "down"));
        json_array_set_new (gateways, i, json_sprintf ("%s%s", text_of (gateway, "address"), down ? " (down)" : ""));
    }
}

const char *cluster_health_write_pairs (uint64_t stopping, uint64_t pairs, char text[CLUSTER_PAIRS_BYTES])
{
    snprintf (text, CLUSTER_PAIRS_BYTES, "%u %% stop a shard (%u of %u pairs of nodes)",
        (unsigned) (pairs > 0 ? (100 * stopping + pairs / 2) / pairs : 0), (unsigned) stopping, (unsigned) pairs);
    return text;
}

/* With three nodes or fewer, `survives` has said it all. */
static void simplify_pairs (json_t *status)
{
    char text[CLUSTER_PAIRS_BYTES];
    const json_t *pairs = json_object_get (status, "stopping_pairs");
    if (number_of (pairs, "pairs") > 3)
        json_object_set_new (status, "double failures",
            json_string (cluster_health_write_pairs (number_of (pairs, "stopping"), number_of (pairs, "pairs"), text)));
    json_object_del (status, "stopping_pairs");
}

void cluster_health_simplify (json_t *status)
{
    const json_t *activity = json_object_get (status, "activity");
    json_t *row;
    size_t index;
    json_array_foreach (json_object_get (status, "nodes"), index, row)
    {
        char size[NODE_BYTES_SIZE];
        node_bytes_write (number_of (row, "free_bytes"), size);
        if (json_object_del (row, "free_bytes") == 0)
            json_object_set_new (row, "free", json_string (size));
    }
    simplify_zones_and_gateways (status);
    simplify_pairs (status);
    if (activity != NULL) {
        json_object_set_new (status, "worker", worker_text (activity));
        json_object_set_new (status, "last backup", backup_text (activity));
    }
    if (json_array_size (json_object_get (status, "shards")) == 0)
        json_object_del (status, "shards");
    json_object_del (status, "activity");
    json_object_del (status, "problems");
}

static void print_paragraph (const char *label, const char *text)
{
    size_t columns = text_columns (stdout);
    if (columns <= LABEL_COLUMNS + 20 || columns > LINE_COLUMNS)
        columns = LINE_COLUMNS;
    for (; *text != '\0'; label = "") {
        printf ("%-*s", LABEL_COLUMNS, label);
        text_print_part (stdout, &text, columns - LABEL_COLUMNS, false);
        putchar ('\n');
    }
}

void cluster_health_print_problems (const json_t *status)
{
    const json_t *problem;
    size_t index;
    json_array_foreach (json_object_get (status, "problems"), index, problem)
    {
        putchar ('\n');
        print_paragraph (
            strcmp (text_of (problem, "severity"), "error") == 0 ? "error:" : "warning:", text_of (problem, "message"));
        print_paragraph ("", text_of (problem, "advice"));
    }
}

static int print_retired (const struct cli *cli, const struct work_lead_reply *reply)
{
    if (reply->for_ms > 0)
        return cli_complain (CLI_CONFLICT, "a worker is active; stop every maitre-worker first");
    if (cli->json)
        cli_print_json (json_pack ("{s:b}", "retired", true));
    else
        puts ("the cluster no longer expects a worker, until one is started again");
    return CLI_OK;
}

int cli_work_retire (struct cli *cli)
{
    if (cli->help || cli->argc != 0) {
        fputs ("maitre work retire [options]\n\n"
               "Once a worker has run, the cluster's status reports a problem whenever none is\n"
               "active. Run this after you have stopped the last worker for good. It deletes\n"
               "no task, and requires the operator role. It also lets workers without --mail\n"
               "become active again, after one with --mail has run.\n\n"
               "Example: maitre work retire\n",
            cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    int code = CLI_OK;
    struct maitre *client = cli_client (cli, 1, &code);
    if (client == NULL)
        return code;
    struct maitre_id nobody = maitre_id_random (client);
    struct work_lead_request request = {.worker = cli_id_in (&nobody), .has_retire = true, .retire = true};
    struct work_lead_reply *reply = NULL;
    if (cli_ask (client, METHOD_NUMBER_WORK_LEAD, &request, NULL, (void **) &reply) == MAITRE_OK)
        code = print_retired (cli, reply);
    else
        code = cli_failed (cli, maitre_error (client));
    free (reply);
    maitre_destroy (&client);
    return code;
}
