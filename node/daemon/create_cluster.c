#include "node/daemon/create_cluster.h"

#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "node/daemon/allow_faults.h"
#include "node/daemon/package.h"
#include "node/engine/engine.h"
#include "node/identity/cluster_files.h"
#include "node/identity/endpoint.h"
#include "node/daemon/text_out.h"
#include "node/placement/placement_groups.h"

#define NODES_MAX 99
#define DATA_BYTES_MAX 512

struct plan {
    const char *dir;
    const char *data;  /* NULL: beside the configuration */
    const char *hosts; /* separated by commas; one is every node's */
    unsigned long nodes, port, shards, replication;
    bool curve, faults, groups;
};

static void usage (FILE *out)
{
    fprintf (out, "usage: maitred create-cluster --dir DIR [--nodes 3] [--port 7400] [--shards 64]\n"
                  "           [--replication 3] [--host 127.0.0.1] [--hosts A,B,C] [--data DIR]\n"
                  "           [--groups] [--no-curve] [--faults]\n\n"
                  "Creates DIR with the cluster secret, a key and a configuration (node-N.conf) for\n"
                  "each node, the node list (nodes.conf), the client file (cluster.client) and an\n"
                  "API key with every role (admin.token).\n\n"
                  "  --nodes N        the number of nodes\n"
                  "  --port PORT      the base port. Node N uses PORT+N for clients, PORT+100+N for\n"
                  "                   peers, PORT+200+N for gossip, and PORT+300+N on 127.0.0.1 for\n"
                  "                   metrics\n"
                  "  --shards N       the number of data partitions; it cannot be changed later\n"
                  "  --replication N  the number of replicas of each shard\n"
                  "  --groups         place each shard on one group of nodes\n"
                  "  --host HOST      the address or name of the machine that runs all nodes\n"
                  "  --hosts A,B,C    one address or name per node; also sets the number of nodes\n"
                  "  --data DIR       the parent of the data folders data-N (default: as --dir)\n"
                  "  --no-curve       turn off CURVE encryption\n"
                  "  --faults         allow failpoints (for tests only)\n\n"
                  "example: maitred create-cluster --dir ./cluster --nodes 3\n"
                  "         for n in 1 2 3; do maitred --config ./cluster/node-$n.conf & done\n"
                  "         maitred create-cluster --dir /etc/maitred --data /var/lib/maitred \\\n"
                  "             --hosts 10.0.0.1,10.0.0.2,10.0.0.3\n");
}

static bool number (const char *text, unsigned long min, unsigned long max, const char *name, unsigned long *out)
{
    char *end;
    unsigned long value = strtoul (text, &end, 10);
    if (end == text || *end != '\0' || text[0] == '-' || value < min || value > max) {
        fprintf (stderr, "maitred create-cluster: --%s %s: give a number from %lu to %lu\n", name, text, min, max);
        return false;
    }
    *out = value;
    return true;
}

static unsigned long host_count (const char *hosts)
{
    unsigned long count = 1;
    for (const char *comma = strchr (hosts, ','); comma != NULL; comma = strchr (comma + 1, ','))
        count++;
    return count;
}

static bool parse (int argc, char **argv, struct plan *plan, int *code)
{
    static const struct option options[] = {
        {"dir", required_argument, NULL, 'd'},
        {"nodes", required_argument, NULL, 'n'},
        {"port", required_argument, NULL, 'p'},
        {"host", required_argument, NULL, 'H'},
        {"hosts", required_argument, NULL, 'L'},
        {"data", required_argument, NULL, 'D'},
        {"shards", required_argument, NULL, 's'},
        {"replication", required_argument, NULL, 'r'},
        {"groups", no_argument, NULL, 'g'},
        {"no-curve", no_argument, NULL, 'C'},
        {"faults", no_argument, NULL, 'f'},
        {"help", no_argument, NULL, 'h'},
        {NULL, 0, NULL, 0},
    };
    int choice;
    bool fine = true;
    *code = NODE_EXIT_CONFIG;
    while (fine && (choice = getopt_long (argc, argv, "", options, NULL)) != -1) {
        switch (choice) {
        case 'd':
            plan->dir = optarg;
            break;
        case 'n':
            fine = number (optarg, 1, NODES_MAX, "nodes", &plan->nodes);
            break;
        case 'p':
            fine = number (optarg, 1, 65000, "port", &plan->port);
            break;
        case 'H':
            plan->hosts = optarg;
            fine = strchr (optarg, ',') == NULL; /* that would be --hosts */
            break;
        case 'L':
            plan->hosts = optarg;
            plan->nodes = host_count (optarg);
            break;
        case 'D':
            plan->data = optarg;
            fine = strlen (optarg) <= DATA_BYTES_MAX && strpbrk (optarg, "\n\"") == NULL;
            break;
        case 's':
            fine = number (optarg, 1, 4096, "shards", &plan->shards);
            break;
        case 'r':
            fine = number (optarg, 1, 7, "replication", &plan->replication);
            break;
        case 'g':
            plan->groups = true;
            break;
        case 'C':
            plan->curve = false;
            break;
        case 'f':
            plan->faults = true;
            break;
        case 'h':
            usage (stdout);
            *code = NODE_EXIT_OK;
            return false;
        default:
            fine = false;
        }
    }
    if (fine && plan->dir != NULL && optind == argc)
        return true;
    usage (stderr);
    return false;
}

static void write_endpoint (struct endpoint *at, unsigned long port, char out[ENDPOINT_TEXT_BYTES_MAX + 1])
{
    at->port = (uint16_t) port;
    endpoint_write (at, out);
}

/* Of each node its machine; a single host is every node's. */
static bool place_nodes (const struct plan *plan, struct cluster_nodes *nodes)
{
    const char *host = plan->hosts;
    unsigned long hosts = host_count (host);
    if (hosts > NODES_MAX || (hosts > 1 && hosts != plan->nodes)) {
        fprintf (stderr, "maitred create-cluster: %lu hosts for %lu nodes: name each node's, and %d at most\n", hosts,
            plan->nodes, NODES_MAX);
        return false;
    }
    nodes->node_count = (uint32_t) plan->nodes;
    for (unsigned i = 0; i < plan->nodes; i++) {
        struct cluster_member *member = &nodes->nodes[i];
        int len = (int) strcspn (host, ",");
        if (len == 0 || len > ENDPOINT_HOST_BYTES_MAX) {
            fprintf (stderr, "maitred create-cluster: --hosts %s: give an address a machine, separated by commas\n",
                plan->hosts);
            return false;
        }
        struct endpoint at = {.kind = ENDPOINT_NAME};
        char text[ENDPOINT_HOST_BYTES_MAX + 1];
        snprintf (text, sizeof text, "%.*s", len, host);
        if (!endpoint_take_host (text, &at)) /* ZeroMQ knows more forms, such as [fe80::1%eth0] */
            snprintf (at.host, sizeof at.host, "%s", text);
        write_endpoint (&at, plan->port + 1 + i, member->client_endpoint);
        write_endpoint (&at, plan->port + 101 + i, member->peer_endpoint);
        write_endpoint (&at, plan->port + 201 + i, member->gossip_endpoint);
        if (host[len] == ',')
            host += len + 1;
    }
    return true;
}

static bool write_config (const struct plan *plan, unsigned node, struct identity_error *error)
{
    char name[64], path[IDENTITY_PATH_SIZE], text[1024];
    snprintf (name, sizeof name, "node-%u.conf", node);
    if (identity_file_path (path, plan->dir, name, error) != STATUS_OK)
        return false;
    int len = snprintf (text, sizeof text,
        "#   maitred node %u; relative paths start at this file's folder\n"
        "node = %u\n"
        "data = %s%sdata-%u\n"
        "faults = %d\n"
        "cluster\n"
        "    nodes = nodes.conf\n"
        "    secret = cluster.secret\n"
        "    key = node-%u.secret\n"
        "    shards = %lu\n"
        "    replication = %lu\n%s"
        "metrics\n"
        "    endpoint = 127.0.0.1:%lu\n"
        "log\n"
        "    level = info\n",
        node, node, plan->data != NULL ? plan->data : "", plan->data != NULL ? "/" : "", node, plan->faults, node,
        plan->shards, plan->replication, plan->groups ? "    groups = 1\n" : "", plan->port + 300 + node);
    return identity_file_write (path, false, bytes_of (text, (size_t) len), error) == STATUS_OK;
}

int create_cluster (int argc, char **argv)
{
    static struct cluster_nodes nodes; /* large */
    struct plan plan = {.hosts = "127.0.0.1", .nodes = 3, .port = 7400, .shards = 64, .replication = 3, .curve = true};
    struct identity_error error = {.text = ""};
    int code;
    if (!parse (argc, argv, &plan, &code))
        return code;
    if (plan.groups && !placement_groups_fit ((uint32_t) plan.shards, (uint32_t) plan.replication)) {
        fprintf (stderr, "maitred create-cluster: " PLACEMENT_GROUPS_NEED "\n");
        return NODE_EXIT_CONFIG;
    }
    if (!place_nodes (&plan, &nodes))
        return NODE_EXIT_CONFIG;
    if (!allow_faults (plan.faults) || !package_become_service_user (plan.dir, NULL))
        return NODE_EXIT_CONFIG;
    enum status status = cluster_files_create (plan.dir, &nodes, plan.curve, (uint64_t) time (NULL) * 1000, &error);
    bool fine = status == STATUS_OK;
    for (unsigned i = 1; i <= plan.nodes && fine; i++)
        fine = write_config (&plan, i, &error);
    if (!fine) {
        text_out_error ("maitred create-cluster", error.text);
        return NODE_EXIT_CONFIG;
    }
    printf ("%s: %lu node%s, %lu shards, CURVE %s\n"
            "start each node:   maitred --config %s/node-N.conf\n"
            "then as a client:  export MAITRE_CLUSTER=%s/cluster.client MAITRE_TOKEN=$(cat %s/admin.token)\n",
        plan.dir, plan.nodes, plan.nodes == 1 ? "" : "s", plan.shards, plan.curve ? "on" : "off", plan.dir, plan.dir,
        plan.dir);
    return NODE_EXIT_OK;
}
