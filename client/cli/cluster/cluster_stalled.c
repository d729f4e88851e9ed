#include "client/cli/cluster/cluster_stalled.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "client/cli/connection/connection.h"
#include "client/formats/json_value.h"
#include "client/formats/text.h"
#include "schemas/generated/cluster.h"

#define ASK_TIMEOUT_MS 500 /* a node that does not answer is about to be shown as suspect or dead */
#define LINE_BYTES 400

static json_int_t number_of (const json_t *object, const char *key)
{
    return json_integer_value (json_object_get (object, key));
}

static void collect_from (struct maitre *client, json_t *row, json_t *status)
{
    uint32_t node = (uint32_t) number_of (row, "node");
    struct status_request request = {.has_shards = false};
    struct status_reply *reply = NULL;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node = node;
    options.deadline_ms = ASK_TIMEOUT_MS;
    if (cli_ask (client, METHOD_NUMBER_CLUSTER_STATUS, &request, &options, (void **) &reply) != MAITRE_OK)
        return;
    if (reply->node == node)
        json_object_set_new (row, "version", json_stringn ((const char *) reply->version.data, reply->version.len));
    for (size_t i = 0; reply->node == node && i < reply->stalled_count; i++) {
        if (json_object_get (status, "stalled") == NULL)
            json_object_set_new (status, "stalled", json_array ());
        json_array_append_new (
            json_object_get (status, "stalled"), json_value_from (&stalled_shard_type, &reply->stalled[i]));
        json_object_set_new (status, "healthy", json_false ());
    }
    free (reply);
}

void cluster_stalled_collect (struct maitre *client, json_t *status)
{
    const json_t *nodes = json_object_get (status, "nodes");
    for (size_t i = 0; i < json_array_size (nodes); i++) {
        json_t *row = json_array_get (nodes, i);
        const char *state = json_string_value (json_object_get (row, "state"));
        if (number_of (row, "node") != number_of (status, "node") && state != NULL && strcmp (state, "alive") == 0)
            collect_from (client, row, status);
    }
}

void cluster_stalled_print (const json_t *status)
{
    const json_t *rows = json_object_get (status, "stalled");
    for (size_t i = 0; i < json_array_size (rows); i++) {
        const json_t *row = json_array_get (rows, i);
        char line[LINE_BYTES];
        snprintf (line, sizeof line, "node %u cannot apply entry %llu of shard %u: %s",
            (unsigned) number_of (row, "node"), (unsigned long long) number_of (row, "index"),
            (unsigned) number_of (row, "shard"), json_string_value (json_object_get (row, "check")));
        text_print_line (stdout, line);
    }
    if (json_array_size (rows) > 0)
        puts ("Nothing is lost, and other shards are not affected. Restart each of these nodes.\n"
              "With the packages, run\n"
              "    systemctl restart maitred@NODE\n"
              "If the entry fails again, see \"A stalled replica\" in client/manual/operators/failures.md.");
}
