#include "client/cli/cluster/cluster_show.h"

#include <stdlib.h>

#include "client/cli/cluster/cluster_health.h"
#include "client/cli/cluster/cluster_stalled.h"
#include "client/cli/cluster/node_moves.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"

/* A field, and its title in a table. A NULL field ends a list of them. */
struct column {
    const char *field, *title;
};

static const struct column node_columns[] = {{"node", "node"}, {"state", "state"}, {"client_endpoint", "address"},
    {"zone", "zone"}, {"group", "group"}, {"leads", "leads"}, {"replicas", "replicas"}, {"version", "version"},
    {"free", "free"}, {0}};
static const struct column shard_columns[] = {{"shard", "shard"}, {"leader", "leader"}, {"replicas", "nodes"},
    {"term", "term"}, {"role", "role"}, {"last_index", "last"}, {"commit_index", "committed"},
    {"applied_index", "applied"}, {"suspect", "suspect"}, {"log_time_off", "log_time_off"}, {0}};

/* Replaces the ids of replicas with their nodes, and special values with words. */
static void simplify (json_t *row)
{
    json_t *replicas = json_object_get (row, "replicas"), *leader = json_object_get (row, "leader");
    const char *endpoint = json_string_value (json_object_get (row, "client_endpoint"));
    for (size_t i = 0; i < json_array_size (replicas); i++)
        json_array_set (replicas, i, json_object_get (json_array_get (replicas, i), "node"));
    if (leader != NULL && json_integer_value (leader) == 0)
        json_object_set_new (row, "leader", json_string ("none"));
    if (endpoint != NULL && strncmp (endpoint, "tcp://", strlen ("tcp://")) == 0)
        json_object_set_new (row, "client_endpoint", json_string (endpoint + strlen ("tcp://")));
    if (json_is_true (json_object_get (row, "down")))
        json_object_set_new (row, "state", json_string ("down"));
    if (json_is_true (json_object_get (row, "forbidden")))
        json_object_set_new (row, "state", json_string ("forbidden"));
}

static void narrow_table (json_t *reply, const char *name, const struct column *columns)
{
    json_t *rows = json_object_get (reply, name);
    for (size_t i = 0; i < json_array_size (rows); i++) {
        json_t *row = json_array_get (rows, i), *narrow = json_object ();
        simplify (row);
        for (const struct column *column = columns; column->field != NULL; column++)
            if (json_object_get (row, column->field) != NULL)
                json_object_set (narrow, column->title, json_object_get (row, column->field));
        json_array_set_new (rows, i, narrow);
    }
    if (json_array_size (rows) == 0)
        json_object_del (reply, name);
}

static void print_moves (const json_t *nodes)
{
    for (size_t i = 0; i < json_array_size (nodes); i++) {
        json_t *row = json_array_get (nodes, i);
        char text[NODE_MOVES_SIZE];
        struct cluster_node *node =
            json_object_get (row, "moves") == NULL ? NULL : show_struct (&cluster_node_type, row);
        if (node == NULL)
            continue;
        node_moves_write (node, text);
        text_print_line (stdout, text);
        free (node);
    }
}

bool cluster_show (const struct method *method, const json_t *reply)
{
    if (method->number != METHOD_NUMBER_CLUSTER_STATUS && method->number != METHOD_NUMBER_CLUSTER_MEMBERS &&
        method->number != METHOD_NUMBER_CLUSTER_RING && method->number != METHOD_NUMBER_CLUSTER_WHERE)
        return false;
    json_t *plain = json_deep_copy (reply), *nodes = json_object_get (plain, "nodes");
    json_object_del (plain, "stalled");
    cluster_health_simplify (plain);
    simplify (plain);
    for (size_t i = 0; method->number == METHOD_NUMBER_CLUSTER_RING && i < json_array_size (nodes); i++)
        json_object_del (json_array_get (nodes, i), "version"); /* only the answering node has one */
    narrow_table (plain, "nodes", node_columns);
    narrow_table (plain, "shards", shard_columns);
    cli_print_people (plain);
    json_decref (plain);
    print_moves (json_object_get (reply, "nodes"));
    cluster_health_print_problems (reply);
    cluster_stalled_print (reply);
    return true;
}
