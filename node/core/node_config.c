#include "node/core/node_config.h"

#include "node/identity/endpoint.h"

#include <errno.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <czmq.h>

#include "node/core/machine_memory.h"
#include "node/identity/identity_file.h"
#include "node/store/folder/store.h"

#define MIB (UINT64_C (1024) * 1024)
#define MEMORY_SHARE 8 /* of the machine's memory is for state: a busy node takes more, and is not alone there */
#define MEMORY_MIB_MIN 32
#define MEMORY_MIB_MAX 4096

static uint64_t within (uint64_t value, uint64_t min, uint64_t max)
{
    return value < min ? min : value > max ? max : value;
}

uint32_t node_config_stretch (const struct node_config *config, uint32_t usual_ms)
{
    return (uint32_t) within (
        (uint64_t) usual_ms * config->election_timeout_ms / ELECTION_TIMEOUT_MS_DEFAULT, usual_ms, UINT32_MAX);
}

void node_config_defaults (struct node_config *config)
{
    struct node_limits *limits = &config->limits;
    long cores = sysconf (_SC_NPROCESSORS_ONLN);
    if (limits->calls == 0)
        limits->calls = 16384;
    if (limits->connections == 0)
        limits->connections = 4096;
    if (limits->password_queue == 0)
        limits->password_queue = 64;
    if (limits->password_threads == 0)
        limits->password_threads = cores < 1 ? 1 : cores > 4 ? 4 : (uint32_t) cores;
    if (limits->memory_mib == 0)
        limits->memory_mib = within (machine_memory_bytes ("") / MIB / MEMORY_SHARE, MEMORY_MIB_MIN, MEMORY_MIB_MAX);
    if (limits->call_ms == 0)
        limits->call_ms = 5000;
    if (limits->drain_ms == 0)
        limits->drain_ms = 8000;
    if (limits->flush_ms == 0) {
        limits->flush_ms = 30000;
        limits->quiet_flush_ms = 600000;
    }
    if (limits->flush_bytes == 0)
        limits->flush_bytes = within (limits->memory_mib / 4, 4, 64) * MIB;
    if (limits->scrub_bytes_per_s == 0)
        limits->scrub_bytes_per_s = 4 * MIB;
    if (limits->scrub_ms == 0)
        limits->scrub_ms = 3600000;
    if (limits->purge_ms == 0)
        limits->purge_ms = 604800000;
    if (limits->compare_ms == 0)
        limits->compare_ms = 86400000;
    if (limits->backup_age_hours == 0)
        limits->backup_age_hours = 48;
    if (limits->message_days == 0)
        limits->message_days = 365;
    if (config->election_timeout_ms == 0)
        config->election_timeout_ms = ELECTION_TIMEOUT_MS_DEFAULT;
    if (config->shards == 0)
        config->shards = 64;
    if (config->replication == 0)
        config->replication = 3;
    if (config->newest_version == 0)
        config->newest_version = STORE_FORMAT; /* each cluster version has its format */
    if (config->version[0] == '\0')
        strcpy (config->version, MAITRED_VERSION);
}

void node_config_close (struct node_config *config)
{
    curve_keys_close (&config->keys);
}

struct reader {
    zconfig_t *root;
    const char *path;
    char folder[NODE_PATH_BYTES];
    struct node_config_error *error;
    bool failed;
};

__attribute__ ((format (printf, 2, 3))) static void fail (struct reader *reader, const char *format, ...)
{
    if (reader->failed)
        return;
    reader->failed = true;
    int len = snprintf (reader->error->text, sizeof reader->error->text, "%s: ", reader->path);
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (reader->error->text + len, sizeof reader->error->text - (size_t) len, format, arguments);
    va_end (arguments);
}

/* As fail, of a file that was named; why.text begins with its path. */
static void fail_file (struct reader *reader, enum status status, const struct identity_error *why)
{
    if (!reader->failed)
        reader->error->memory = status == STATUS_RESOURCE_EXHAUSTED;
    fail (reader, "%s", why->text);
}

static uint64_t read_number (struct reader *reader, const char *key, uint64_t fallback, uint64_t min, uint64_t max)
{
    const char *text = zconfig_get (reader->root, key, NULL);
    if (text == NULL)
        return fallback;
    char *end;
    errno = 0;
    unsigned long long number = strtoull (text, &end, 10);
    if (errno != 0 || end == text || *end != '\0' || text[0] == '-' || number < min || number > max)
        fail (reader, "%s = %s: give a number from %llu to %llu", key, text, (unsigned long long) min,
            (unsigned long long) max);
    return number;
}

/* A path of the file, made absolute from the file's own folder. */
static bool read_path (struct reader *reader, const char *key, const char *fallback, char out[NODE_PATH_BYTES])
{
    const char *text = zconfig_get (reader->root, key, fallback);
    if (text == NULL || *text == '\0') {
        out[0] = '\0';
        return false;
    }
    int len = text[0] == '/' ? snprintf (out, NODE_PATH_BYTES, "%s", text)
                             : snprintf (out, NODE_PATH_BYTES, "%s/%s", reader->folder, text);
    if (len < 0 || len >= NODE_PATH_BYTES)
        fail (reader, "%s: the path is too long: use a shorter one", key);
    return true;
}

static void read_limits (struct reader *reader, struct node_limits *limits)
{
    limits->calls = (uint32_t) read_number (reader, "limits/calls", 0, 16, 1000000);
    limits->connections = (uint32_t) read_number (reader, "limits/connections", 0, 1, 60000);
    limits->rate_per_s = (uint32_t) read_number (reader, "limits/rate_per_s", 0, 0, 1000000);
    limits->rate_burst = (uint32_t) read_number (reader, "limits/rate_burst", 0, 0, 1000000);
    limits->password_queue = (uint32_t) read_number (reader, "limits/password_queue", 0, 1, 10000);
    limits->password_threads = (uint32_t) read_number (reader, "limits/password_threads", 0, 1, 8);
    limits->memory_mib = read_number (reader, "limits/memory_mib", 0, 16, 1024 * 1024);
    limits->disk_free_min_bytes = read_number (reader, "limits/disk_free_min_mib", 0, 0, 1024 * 1024) * MIB;
    limits->call_ms = (uint32_t) read_number (reader, "limits/call_ms", 0, 10, 3600000);
    limits->drain_ms = (uint32_t) read_number (reader, "limits/drain_ms", 0, 100, 60000);
    limits->flush_ms = (uint32_t) read_number (reader, "limits/flush_ms", 0, 100, 3600000);
    limits->flush_bytes = read_number (reader, "limits/flush_mib", 0, 1, 4096) * MIB;
    limits->scrub_bytes_per_s = read_number (reader, "limits/scrub_mib_per_s", 0, 1, 4096) * MIB;
    limits->scrub_ms = read_number (reader, "limits/scrub_ms", 0, 100, UINT32_MAX);
    limits->purge_ms = read_number (reader, "limits/purge_ms", 0, 1000, UINT32_MAX);
    limits->compare_ms = read_number (reader, "limits/compare_ms", 0, 1000, UINT32_MAX);
    limits->backup_age_hours = (uint32_t) read_number (reader, "limits/backup_age_hours", 0, 1, 876000);
    limits->message_days = (uint32_t) read_number (reader, "limits/message_days", 0, 1, 36500);
}

static void read_metrics (struct reader *reader, struct node_config *config)
{
    const char *endpoint = zconfig_get (reader->root, "metrics/endpoint", NULL);
    if (endpoint == NULL)
        return;
    const char *colon = strrchr (endpoint, ':');
    char *end = NULL;
    unsigned long port = colon == NULL ? 0 : strtoul (colon + 1, &end, 10);
    if (colon == NULL || colon == endpoint || *end != '\0' || port == 0 || port > 65535 ||
        (size_t) (colon - endpoint) >= sizeof config->metrics_address) {
        fail (reader, "metrics/endpoint = %s: give an address and a port such as 127.0.0.1:7701", endpoint);
        return;
    }
    memcpy (config->metrics_address, endpoint, (size_t) (colon - endpoint));
    config->metrics_port = (uint16_t) port;
}

static bool put_host (const char *host, char endpoint[CLUSTER_ENDPOINT_BYTES_MAX + 1])
{
    struct endpoint parts;
    if (!endpoint_take (endpoint, &parts) || !endpoint_take_host (host, &parts))
        return false;
    endpoint_write (&parts, endpoint);
    return true;
}

static void put_hosts (struct reader *reader, const char *key, struct cluster_member *member)
{
    const char *host = zconfig_get (reader->root, key, "");
    bool fine =
        host[0] == '\0' || (put_host (host, member->client_endpoint) && put_host (host, member->peer_endpoint) &&
                               put_host (host, member->gossip_endpoint));
    if (!fine)
        fail (reader, "%s = %s: give an address such as 10.0.0.14 or fd00::14, or a name", key, host);
}

/* A name says nothing of this machine's addresses: then all of them will do. */
static void read_addresses (struct reader *reader, struct node_config *config)
{
    struct cluster_member *self = &config->nodes.nodes[config->node - 1];
    char *own[] = {config->listen.client_endpoint, config->listen.peer_endpoint, config->listen.gossip_endpoint};
    struct endpoint parts;
    put_hosts (reader, "advertise", self);
    config->listen = *self;
    for (int i = 0; i < 3; i++) {
        if (endpoint_take (own[i], &parts) && parts.kind == ENDPOINT_NAME)
            snprintf (own[i], CLUSTER_ENDPOINT_BYTES_MAX + 1, "tcp://*:%u", parts.port);
    }
    if (zconfig_get (reader->root, "listen", "")[0] != '\0') {
        config->listen = *self;
        put_hosts (reader, "listen", &config->listen);
    }
}

static void read_cluster (struct reader *reader, struct node_config *config)
{
    char nodes_path[NODE_PATH_BYTES], key_path[NODE_PATH_BYTES];
    struct identity_error why = {.text = ""};
    read_path (reader, "cluster/nodes", "nodes.conf", nodes_path);
    read_path (reader, "cluster/secret", "cluster.secret", config->secret_path);
    enum status status = reader->failed ? STATUS_OK : cluster_nodes_load (nodes_path, &config->nodes, &why);
    if (status != STATUS_OK)
        fail_file (reader, status, &why);
    if (reader->failed)
        return;
    if (config->nodes.node_count == 1 &&
        identity_file_path (config->grown_path, reader->folder, "cluster.grown", NULL) != STATUS_OK)
        config->grown_path[0] = '\0';
    if (config->node > config->nodes.node_count) {
        fail (reader, "node = %u, but %s lists %u nodes: correct the number", config->node, nodes_path,
            config->nodes.node_count);
        return;
    }
    config->listed = config->nodes.node_count;
    read_addresses (reader, config);
    const char *public_text = config->nodes.nodes[config->node - 1].public_text;
    config->curve = public_text[0] != '\0';
    if (!config->curve)
        return;
    char name[32];
    snprintf (name, sizeof name, "node-%u.secret", config->node);
    read_path (reader, "cluster/key", name, key_path);
    status = reader->failed ? STATUS_OK : curve_keys_load (&config->keys, key_path, &why);
    if (status != STATUS_OK) {
        reader->error->key = status != STATUS_RESOURCE_EXHAUSTED;
        fail_file (reader, status, &why);
    } else if (!reader->failed && strcmp (config->keys.public_text, public_text) != 0) {
        reader->error->key = true;
        fail (reader, "%s is not the key that %s lists for node %u: give the node its own key file", key_path,
            nodes_path, config->node);
    }
}

/* Every key that the file may have: a misspelt one must not pass for a default. The manual's table of settings is
 * generated from these comments. */
static const char *const known_keys[] = {"cluster", "metrics", "log", "limits",
    /* The node's number, from 1 to 255. It selects the node's line in `nodes.conf`. Required. */
    "node",
    /* The data folder, which the node creates if it is missing. The folder contains password hashes, so at each start
     * the node removes other users' permissions on it. Default: `data-N`. */
    "data",
    /* The address or host name at which others reach this node. Set it when the address changes. Default: the address
     * in `nodes.conf`. */
    "advertise",
    /* The local address to listen on. Use `::` for IPv6. Default: the `advertise` address, or all addresses if that
     * is a host name. */
    "listen",
    /* `maitred --new` sets `founded = 1`, and `maitred join` sets `joined = 1`. They stop a node with an empty data
     * folder from starting a new, empty cluster. Do not change them. Default: 0. */
    "founded", "joined",
    /* The IPv4 address and port for health checks and metrics. Generated configurations set it to 127.0.0.1 and the
     * node's HTTP port. Without it, the node serves no HTTP. There is no password and no TLS, so use loopback or a
     * management network. Default: none. */
    "metrics/endpoint",
    /* `debug`, `info`, `warn` or `error`. Default: `info`. */
    "log/level",
    /* 1 lets an administrator crash the node or corrupt its data on purpose. Use it only in tests. Default: 0. */
    "faults",
    /* 1 refuses new passwords that are short or easy to guess. `maitred setup` sets it for a new node. Default: 0. */
    "strong_passwords",
    /* The path of the list of nodes. Default: `nodes.conf`. */
    "cluster/nodes",
    /* The path of the cluster secret. Default: `cluster.secret`. */
    "cluster/secret",
    /* The path of this node's key pair. Default: `node-N.secret`. */
    "cluster/key",
    /* The number of shards that the cluster was created with. It cannot be changed. Default: 64. */
    "cluster/shards",
    /* The replication factor that the cluster was created with. It cannot be changed here. Default: 3. */
    "cluster/replication",
    /* 1 if the cluster was created with its shards on groups of nodes. It cannot be changed here; use `maitre cluster
     * regroup`. Default: 0. */
    "cluster/groups",
    /* A node that is unreachable for this many seconds is removed automatically, unless too few nodes would remain
     * or an upgrade is in progress. Use the same value on all nodes. Default: 0 (never). */
    "cluster/replace_after_s",
    /* A leader that is silent for this long is replaced, within twice this time. For slow links, set it to ten round
     * trips; the timeouts of links and gossip grow with it. A killed process is noticed without this wait. Use the same
     * value on all nodes, from 300 to 5000. Default: 500. */
    "cluster/election_timeout_ms",
    /* The number of requests in progress. Further requests get `NODE_BUSY`. Default: 16384. */
    "limits/calls",
    /* The number of client connections. Further clients get `TOO_MANY_CLIENTS`. The node uses at most half of its
     * file descriptors (`ulimit -n`) for them, and logs it if that is fewer. Default: 4096. */
    "limits/connections",
    /* The requests per second, and the burst, allowed to each user or API key. Further requests get `RATE_LIMIT`. All
     * callers without a token share one allowance. Default: 0 (no limit, and a burst of `rate_per_s`). */
    "limits/rate_per_s", "limits/rate_burst",
    /* The number of passwords waiting to be checked. Further logins get `PASSWORD_QUEUE_FULL`. Default: 64. */
    "limits/password_queue",
    /* The number of passwords checked at once. Each check takes 19 MiB and occupies one core while it runs. Default:
     * one per core, at most 4. */
    "limits/password_threads",
    /* The amount of state kept in memory. The process needs three times this, plus 100 MiB. Default: an eighth of the
     * memory of the machine or cgroup, but between 32 and 4096. */
    "limits/memory_mib",
    /* With less free space than this, the node refuses writes with `DISK_FULL` until twice this amount is free.
     * Default: 5% of the disk, at most 2 GiB. */
    "limits/disk_free_min_mib",
    /* The timeout for requests that have no deadline of their own. Default: 5000. */
    "limits/call_ms",
    /* The longest time that a graceful stop may take. The systemd unit kills the node after 15 seconds
     * (`TimeoutStopSec`). Default: 8000. */
    "limits/drain_ms",
    /* The longest interval between flushes of the state to disk. Default: 30000, or 600000 while less than 256 KiB
     * has changed. */
    "limits/flush_ms",
    /* The state is also flushed whenever the replication log has grown by this much. Default: a quarter of
     * `memory_mib`, but between 4 and 64. */
    "limits/flush_mib",
    /* How often the node reads all its data to look for corruption (*scrubbing*). Default: 3600000 (one hour). */
    "limits/scrub_ms",
    /* How often the node rewrites its files, which removes erased data from them. Default: 604800000 (a week). */
    "limits/purge_ms",
    /* How often the replicas of each shard are compared. Use the same value on all nodes. Default: 86400000 (one
     * day). */
    "limits/compare_ms",
    /* How fast the scrubber reads. Default: 4. */
    "limits/scrub_mib_per_s",
    /* The status warns when the last backup is older. Use the same value on all nodes. Default: 48. */
    "limits/backup_age_hours",
    /* How long messages between users are kept. Use the same value on all nodes, because each shard follows the
     * setting of its current leader. Default: 365. */
    "limits/message_days"};

static bool key_known (const char *key)
{
    for (size_t i = 0; i < sizeof known_keys / sizeof *known_keys; i++)
        if (strcmp (known_keys[i], key) == 0)
            return true;
    return false;
}

static void check_keys (struct reader *reader, zconfig_t *parent, const char *above)
{
    for (zconfig_t *item = zconfig_child (parent); item != NULL && !reader->failed; item = zconfig_next (item)) {
        char key[128];
        snprintf (key, sizeof key, "%s%s%s", above, *above != '\0' ? "/" : "", zconfig_name (item));
        if (!key_known (key))
            fail (reader, "%s: there is no such key: correct its name or remove it", key);
        else
            check_keys (reader, item, key);
    }
}

/* Not zconfig_load: up to CZMQ 4.2 it keeps a file with a wrong line open. NULL: the reader has failed. */
static zconfig_t *read_file (struct reader *reader)
{
    char *text;
    size_t len;
    struct identity_error error;
    enum status status = identity_file_read_text (reader->path, false, &text, &len, &error);
    if (status != STATUS_OK) {
        reader->failed = true;
        reader->error->memory = status == STATUS_RESOURCE_EXHAUSTED;
        snprintf (reader->error->text, sizeof reader->error->text, "%.*s", (int) sizeof reader->error->text - 1,
            error.text); /* it begins with the path */
        return NULL;
    }
    zchunk_t *chunk = zchunk_new (text, len);
    zconfig_t *root = chunk == NULL ? NULL : zconfig_chunk_load (chunk);
    zchunk_destroy (&chunk);
    identity_file_free (&text, len);
    if (root == NULL)
        fail (reader, "is no ZPL file: run \"maitred create-cluster --help\" for how to make one");
    return root;
}

enum status node_config_load (const char *path, struct node_config *config, struct node_config_error *error)
{
    memset (config, 0, sizeof *config);
    memset (error, 0, sizeof *error);
    struct reader reader = {.path = path, .error = error};
    char copy[NODE_PATH_BYTES];
    if (snprintf (copy, sizeof copy, "%s", path) >= (int) sizeof copy) {
        fail (&reader, "the path is too long: use a shorter one");
        return STATUS_INVALID_ARGUMENT;
    }
    snprintf (reader.folder, sizeof reader.folder, "%s", dirname (copy));
    reader.root = read_file (&reader);
    if (reader.root == NULL)
        return error->memory ? STATUS_RESOURCE_EXHAUSTED : STATUS_INVALID_ARGUMENT;
    check_keys (&reader, reader.root, "");
    config->node = (uint32_t) read_number (&reader, "node", 0, 1, CLUSTER_NODES_MAX);
    if (config->node == 0)
        fail (&reader, "node is missing: say which line of nodes.conf this node is, for example node = 1");
    char name[32];
    snprintf (name, sizeof name, "data-%u", config->node);
    read_path (&reader, "data", name, config->data);
    config->shards = (uint32_t) read_number (&reader, "cluster/shards", 0, 1, SHARDS_MAX);
    config->replication = (uint32_t) read_number (&reader, "cluster/replication", 0, 1, 7);
    config->groups = read_number (&reader, "cluster/groups", 0, 0, 1) == 1;
    config->replace_after_s = (uint32_t) read_number (&reader, "cluster/replace_after_s", 0, 0, 31536000);
    config->election_timeout_ms = (uint32_t) read_number (
        &reader, "cluster/election_timeout_ms", 0, ELECTION_TIMEOUT_MS_MIN, ELECTION_TIMEOUT_MS_MAX);
    config->founded = read_number (&reader, "founded", 0, 0, 1) == 1;
    config->joined = read_number (&reader, "joined", 0, 0, 1) == 1;
    config->faults = read_number (&reader, "faults", 0, 0, 1) == 1;
    config->strong_passwords = read_number (&reader, "strong_passwords", 0, 0, 1) == 1;
    const char *level = zconfig_get (reader.root, "log/level", "info");
    if (!event_log_level_parse (level, &config->log_level))
        fail (&reader, "log/level = %s: give debug, info, warn or error", level);
    read_limits (&reader, &config->limits);
    read_metrics (&reader, config);
    if (!reader.failed)
        read_cluster (&reader, config);
    zconfig_destroy (&reader.root);
    if (reader.failed) {
        node_config_close (config);
        return error->memory ? STATUS_RESOURCE_EXHAUSTED : STATUS_INVALID_ARGUMENT;
    }
    node_config_defaults (config);
    return STATUS_OK;
}
