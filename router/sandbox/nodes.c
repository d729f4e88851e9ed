/* The sandbox's nodes: ordinary maitred processes, with ordinary files in the subfolder "nodes". */
#include <maitred.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include "router/sandbox/sandbox.h"
#include "schemas/runtime/placement_hash.h"

#define CALL_MS 30000
#define NODE_LIST "nodes/sandbox.conf"

static bool write_node (struct sandbox *sandbox, uint32_t number)
{
    struct sandbox_node *node = &sandbox->nodes[number - 1];
    char path[64];
    snprintf (path, sizeof path, "nodes/sandbox-%u.conf", number);
    /* The node advertises the proxy's address, so no leader hint or node list leads a client around the proxy. */
    return system_reserve_port (sandbox, &node->client_port) && system_reserve_port (sandbox, &node->peer_port) &&
           system_reserve_port (sandbox, &node->gossip_port) &&
           system_append_file (sandbox, NODE_LIST,
               "node %u tcp://" SANDBOX_HOST ":%u tcp://" SANDBOX_NODE_HOST ":%u tcp://" SANDBOX_NODE_HOST ":%u - -\n",
               number, node->client_port, node->peer_port, node->gossip_port) &&
           system_append_file (
               sandbox, SANDBOX_CLIENT_FILE, "node %u tcp://" SANDBOX_HOST ":%u -\n", number, node->client_port) &&
           system_append_file (sandbox, path,
               "node = %u\n"
               "listen = " SANDBOX_NODE_HOST "\n"
               "cluster\n"
               "    nodes = sandbox.conf\n"
               "    shards = %u\n"
               "limits\n"
               "    memory_mib = 128\n"
               "    disk_free_min_mib = 16\n",
               number, sandbox->options.shards);
}

/* create-cluster provides the secret and the first API key. Its ports and configurations are not used. */
static bool write_files (struct sandbox *sandbox)
{
    char nodes[16], cluster[128];
    const char *argv[] = {"maitred", "create-cluster", "--dir", "nodes", "--no-curve", "--nodes", nodes, NULL};
    pid_t pid = 0;
    snprintf (nodes, sizeof nodes, "%u", sandbox->options.nodes);
    bool fine = system_spawn (sandbox, "create-cluster", 1, argv, &pid) &&
                system_join (sandbox, "create-cluster", pid) &&
                system_read_line (sandbox, "nodes/nodes.conf", "cluster ", cluster, sizeof cluster) &&
                system_read_line (sandbox, "nodes/admin.token", "", sandbox->own_token, sizeof sandbox->own_token) &&
                system_append_file (sandbox, NODE_LIST, "maitre-nodes 1\ncluster %s\nclient-key -\n", cluster) &&
                system_append_file (sandbox, SANDBOX_CLIENT_FILE,
                    "maitre-client 1\ncluster %s\n# " SANDBOX_CLIENT_FILE_MARK "\n", cluster);
    for (uint32_t number = 1; number <= sandbox->options.nodes && fine; number++)
        fine = write_node (sandbox, number);
    return fine;
}

/* Starts those that do not run, and waits until they listen. */
static bool spawn_nodes (struct sandbox *sandbox)
{
    for (uint32_t i = 0; i < sandbox->options.nodes; i++) {
        char name[32], path[64];
        const char *argv[] = {"maitred", "--config", path, NULL};
        snprintf (name, sizeof name, "node-%u", i + 1);
        snprintf (path, sizeof path, "nodes/sandbox-%u.conf", i + 1);
        if (sandbox->nodes[i].pid == 0 && !system_spawn (sandbox, name, i + 1, argv, &sandbox->nodes[i].pid))
            return false;
    }
    uint64_t deadline_ms = system_deadline_ms ();
    for (uint32_t i = 0; i < sandbox->options.nodes; i++) {
        int fd;
        while ((fd = system_connect (SANDBOX_NODE_HOST, sandbox->nodes[i].client_port)) < 0)
            if (!system_wait (sandbox, deadline_ms, "a node to start"))
                return false;
        close (fd);
    }
    return true;
}

static bool connect_client (struct sandbox *sandbox)
{
    struct maitre_error error;
    struct maitre_options options = {.size = sizeof options,
        .cluster_file = SANDBOX_CLIENT_FILE,
        .token = sandbox->own_token,
        .deadline_ms = CALL_MS,
        .backoff_max_ms = 4};
    maitre_destroy (&sandbox->client);
    return maitre_new (&options, &sandbox->client, &error) == MAITRE_OK ||
           sandbox_fail (sandbox, (enum status) error.status, "%s", error.message);
}

bool nodes_start (struct sandbox *sandbox)
{
    if (!write_files (sandbox))
        return false;
    faults_init (&sandbox->faults, sandbox->own_token);
    return spawn_nodes (sandbox) && proxy_start (sandbox) && connect_client (sandbox);
}

static bool fail_with_call (struct sandbox *sandbox)
{
    const struct maitre_error *error = maitre_error (sandbox->client);
    return sandbox_fail (
        sandbox, (enum status) error->status, "the sandbox's cluster does not work: %s", error->message);
}

bool nodes_prepare (struct sandbox *sandbox)
{
    if (!progress_await_elections (sandbox) || !progress_await_replicas (sandbox))
        return false;
    /* A shard's log time begins with its first write. Asking for an outcome is a write that leaves nothing to see. */
    for (uint32_t hash = 0; hash < sandbox->options.shards; hash++) {
        struct maitre_id in_shard = {{0}};
        memcpy (in_shard.b, id_make (0, hash, 0).b, sizeof in_shard.b);
        struct maitred_outcome_request request = {.request_id = maitre_id_beside (sandbox->client, &in_shard)};
        if (maitred_call_outcome (sandbox->client, &request, NULL, NULL) != MAITRE_OK)
            return fail_with_call (sandbox);
    }
    struct maitred_create_api_key_reply *key = NULL;
    struct maitred_create_api_key_request request = {.key = maitre_id_random (sandbox->client),
        .name = "test",
        .roles = MAITRED_ROLE_CUSTOMER | MAITRED_ROLE_STAFF | MAITRED_ROLE_COURIER | MAITRED_ROLE_OPERATOR |
                 MAITRED_ROLE_ADMIN};
    if (maitred_auth_create_api_key (sandbox->client, &request, NULL, &key) != MAITRE_OK)
        return fail_with_call (sandbox);
    snprintf (sandbox->token, sizeof sandbox->token, "%s", key->token);
    free (key);
    return true;
}

static uint32_t count_dead (const struct sandbox *sandbox)
{
    uint32_t dead = 0;
    for (uint32_t i = 0; i < sandbox->options.nodes; i++)
        dead += sandbox->nodes[i].pid == 0;
    return dead;
}

bool nodes_check_quorum (struct sandbox *sandbox)
{
    return count_dead (sandbox) <= (sandbox->options.nodes >= 3 ? 1U : 0U) ||
           sandbox_fail (sandbox, STATUS_FAILED_PRECONDITION,
               "too many of the sandbox's nodes are dead for it to elect leaders; restart them first");
}

bool nodes_kill_leader (struct sandbox *sandbox, uint32_t placement_hash, uint32_t *node)
{
    if (!nodes_check_quorum (sandbox) ||
        !progress_find_leader (sandbox, placement_shard (placement_hash, sandbox->options.shards), node))
        return false;
    system_stop (&sandbox->nodes[*node - 1].pid, SIGKILL);
    return true;
}

bool nodes_restart (struct sandbox *sandbox)
{
    /* A new handle connects at once, where the old one would pause before its next attempt. */
    return count_dead (sandbox) == 0 ||
           (spawn_nodes (sandbox) && connect_client (sandbox) && progress_await_replicas (sandbox));
}
