/* What a node is started with: its configuration file and the cluster files that it names.
 *
 * Room: node/core. Ownership: a plain value; node_config_close wipes the secrets. Thread safety: no shared state.
 *
 * The file is ZPL (zconfig); relative paths start at the file's own folder:
 *   node = 1                        position in nodes.conf
 *   data = data-1                   data folder; made when it is not there
 *   founded = 0                     1 of one that founded its cluster alone: an empty folder is a lost disk (daemon/found.h)
 *   joined = 0                      1 of a node that joined the cluster later: an empty folder founds nothing
 *   advertise = db2.example         how others reach this node, if not as nodes.conf says: an address or a name
 *   listen = 0.0.0.0                on which address of this machine; default: that, or all of them where it is a name
 *   cluster
 *       nodes = nodes.conf          cluster id, endpoints, zones, public keys
 *       secret = cluster.secret
 *       key = node-1.secret         only with CURVE
 *       shards = 64                 user shards; fixed when the cluster is made
 *       replication = 3             at most as many as there are nodes
 *       groups = 0                  1 founds it with each shard on one group of nodes
 *   metrics
 *       endpoint = 127.0.0.1:7701   absent: no metrics
 *   limits                          all optional, see struct node_limits
 *   log
 *       level = info
 *   faults = 0                      1 allows failpoints: cluster.InjectFault and MAITRED_FAILPOINTS
 */
#ifndef MAITRED_NODE_CORE_NODE_CONFIG_H
#define MAITRED_NODE_CORE_NODE_CONFIG_H

#include <stddef.h>
#include <stdint.h>

#include "node/core/event_log.h"
#include "node/identity/cluster_files.h"
#include "schemas/runtime/status.h"

#define NODE_PATH_BYTES 1024

struct node_limits {
    uint32_t calls;       /* in flight in the node; default 16384 */
    uint32_t connections; /* of clients; default 4096 */
    uint32_t rate_per_s;  /* calls of one principal; default 0: no limit */
    uint32_t rate_burst;
    uint32_t password_queue;      /* waiting password jobs; default 64 */
    uint32_t password_threads;    /* default: one a core, at most 4 */
    uint64_t memory_mib;          /* of the state held in memory; default: an eighth of the machine's, 32 to 4096 */
    uint64_t disk_free_min_bytes; /* default: 5 % of the disk, at most 2 GiB */
    uint32_t call_ms;             /* a call without remaining time gets this; default 5000 */
    uint32_t drain_ms;            /* default 8000 */
    uint32_t flush_ms;            /* changed state is written back at least this often; default 30000 */
    uint64_t flush_bytes;         /* ... or after this much log; default: a quarter of memory_mib, 4 to 64 MiB */
    uint32_t quiet_flush_ms;      /* replaces the default of flush_ms while little has changed; 0 if that is set */
    uint64_t scrub_bytes_per_s;   /* of what is at rest is read and checked; default 4 MiB */
    uint64_t scrub_ms;            /* between the starts of two passes at least; default an hour */
    uint64_t purge_ms;            /* between two rewrites of all files; default a week */
    uint64_t compare_ms;          /* between two comparisons of a shard's replicas; default a day */
    uint32_t backup_age_hours;    /* the status warns of an older backup; default 48 */
    uint32_t message_days;        /* how long people's messages are kept; default 365 */
};

#define SHARDS_MAX 4096
#define ELECTION_TIMEOUT_MS_MIN 300 /* three pulses */
#define ELECTION_TIMEOUT_MS_DEFAULT 500
#define ELECTION_TIMEOUT_MS_MAX 5000

struct node_config {
    uint32_t node;
    char data[NODE_PATH_BYTES];
    struct cluster_nodes nodes;   /* those of nodes.conf, and who joined later */
    struct cluster_member listen; /* its three endpoints alone */
    uint32_t listed;              /* how many nodes.conf has */
    bool founded;                 /* this one began it, and has data since */
    bool joined;                  /* this one came to a cluster that there was */
    bool curve;
    struct curve_keys keys; /* of this node, with curve */
    char secret_path[NODE_PATH_BYTES];
    char
        grown_path[NODE_PATH_BYTES]; /* the mark that a cluster of one node has grown; "" if nodes.conf lists several */
    uint32_t shards;
    uint32_t replication;
    bool groups;
    uint32_t replace_after_s; /* a node that is missed for so long is removed; 0: never */
    uint32_t election_timeout_ms;
    char metrics_address[64]; /* "" without metrics */
    uint16_t metrics_port;
    struct node_limits limits;
    enum event_log_level log_level;
    bool faults;
    bool strong_passwords;
    char version[40];
    const char *start_command; /* starts a node like this one, if its number is appended; static, or NULL */
    uint64_t newest_version;   /* the newest cluster version that it runs; only the simulator lowers it */
};

struct node_config_error {
    bool key;    /* about a key file */
    bool memory; /* there was too little of it: nothing is wrong with the files */
    char text[1024];
};

/* Reads the file and what it names. INVALID_ARGUMENT: error->text says which line or file and what to do.
 * RESOURCE_EXHAUSTED: memory, and error->memory. */
WARN_UNUSED enum status node_config_load (
    const char *path, struct node_config *config, struct node_config_error *error);

/* Fills the limits that are 0 with their defaults. */
void node_config_defaults (struct node_config *config);

/* A time that suits the default election timeout, lengthened in proportion to a longer one. */
uint32_t node_config_stretch (const struct node_config *config, uint32_t usual_ms);

void node_config_close (struct node_config *config);

#endif
