/* From a configuration to a running node, and back. */
#include "node/engine/engine.h"
#include "node/raft/raft_codec.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/engine/engine_internal.h"
#include "node/members/recovery.h"
#include "node/members/introduction.h"
#include "router/front/accept_bound.h"
#include "schemas/safeguard/safeguard.h"

#define DESCRIPTORS_LEAST 96 /* to start; each client, and each file of a database, is one more */
#define DESCRIPTORS_A_NODE 10
#define DESCRIPTORS_KEPT 16 /* no connection takes the last ones: see descriptors_kept */
#define FILES_LEAST 20      /* that a database may keep open; RocksDB takes no less ... */
#define FILES_MOST 1024
#define CACHE_LEAST (4 * MIB)
#define LOG_MEMTABLE_MOST (16 * MIB) /* a start reads it twice, and writes it again */
#define TOKEN_CACHE_MAX 4096
#define MIB (UINT64_C (1024) * 1024)

static bool open_memory (struct engine *engine, struct node_error *error)
{
    struct core *core = &engine->core;
    struct upkeep *upkeep = &engine->upkeep;
    core->encoded = malloc (CORE_PAGE_BYTES_MAX);
    core->page = malloc (CORE_PAGE_BYTES_MAX);
    engine->entries = calloc (RAFT_MESSAGE_ENTRIES_MAX, sizeof *engine->entries);
    engine->wire_entries = calloc (RAFT_MESSAGE_ENTRIES_MAX, sizeof *engine->wire_entries);
    engine->store_entries = calloc (RAFT_MESSAGE_ENTRIES_MAX, sizeof *engine->store_entries);
    uint8_t *arena = malloc (CORE_ARENA_BYTES), *scratch = malloc (SHARD_SCRATCH_BYTES);
    if (arena != NULL)
        arena_init (&core->arena, arena, CORE_ARENA_BYTES);
    if (scratch != NULL)
        arena_init (&upkeep->scratch, scratch, SHARD_SCRATCH_BYTES);
    core->read_queue = call_queue_new (&call_budgets_read);
    core->write_queue = call_queue_new (&call_budgets_write);
    if (core->read_queue == NULL || core->write_queue == NULL || core->encoded == NULL || core->page == NULL ||
        engine->entries == NULL || engine->wire_entries == NULL || engine->store_entries == NULL || arena == NULL ||
        scratch == NULL || getrandom (core->random_state, sizeof core->random_state, 0) != sizeof core->random_state ||
        calls_open (&engine->calls) != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory: give the node more, or lower limits/calls");
    upkeep->budget.max_bytes = core->config.limits.memory_mib * MIB;
    return true;
}

static bool open_identity (struct engine *engine, struct node_error *error)
{
    struct core *core = &engine->core;
    struct calls *calls = &engine->calls;
    struct identity_error why;
    enum status status = identity_open (core->config.secret_path, TOKEN_CACHE_MAX, &calls->identity, &why);
    if (status != STATUS_OK)
        return node_fail (
            error, status == STATUS_RESOURCE_EXHAUSTED ? NODE_EXIT_RESOURCES : NODE_EXIT_KEY, "%s", why.text);
    if (!id_equal (identity_cluster (calls->identity), &core->config.nodes.cluster))
        return node_fail (error, NODE_EXIT_KEY,
            "%s is the secret of another cluster than nodes.conf: give the node the files of one cluster",
            core->config.secret_path);
    struct password_throttle_limits limits = {.seed = (uint64_t) core->random_state[0] << 32 | core->random_state[3]};
    struct route_limits rates = {
        .rate_per_s = core->config.limits.rate_per_s,
        .burst = core->config.limits.rate_burst,
        .queue_max = core->config.limits.calls,
    };
    if (password_throttle_new (&limits, &engine->throttle) != STATUS_OK ||
        route_admission_new (&rates, &engine->admission) != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory, or limits/rate_per_s is too high");
    return true;
}

/* There are password hashes in it. What lies below is closed with it: nobody else gets that far. */
static bool close_folder (const char *dir, struct node_error *error)
{
    struct stat it;
    if (stat (dir, &it) != 0 || (it.st_mode & (S_IRWXG | S_IRWXO)) == 0)
        return true; /* where there is none yet, it is made like that */
    if (chmod (dir, it.st_mode & (S_ISVTX | S_IRWXU)) != 0)
        return node_fail (error, NODE_EXIT_FOLDER,
            "%s holds password hashes, and others may enter it (mode %04o): %s: run chmod 700 on it as its owner, or "
            "let data "
            "name a folder in it, which the node makes itself",
            dir, (unsigned) it.st_mode & 07777, strerror (errno));
    char mode[8];
    snprintf (mode, sizeof mode, "%04o", (unsigned) it.st_mode & 07777);
    event_log (EVENT_LOG_WARN, "others could read the data folder, password hashes too: it is this user's alone now",
        event_log_text ("folder", dir), event_log_text ("mode_before", mode));
    return true;
}

/* What a part that has 64 MiB by itself gets where state has little. */
static size_t small_share (const struct core *core, uint64_t divisor)
{
    uint64_t mib = core->config.limits.memory_mib / divisor;
    return (size_t) (mib < 4 ? 4 : mib > 64 ? 64 : mib) * MIB;
}

static uint64_t descriptors_least (const struct node_config *config)
{
    return DESCRIPTORS_LEAST + DESCRIPTORS_A_NODE * (uint64_t) config->nodes.node_count;
}

/* What is there beyond that. */
static uint64_t descriptors_spare (const struct node_config *config)
{
    struct rlimit limit;
    uint64_t least = descriptors_least (config);
    return getrlimit (RLIMIT_NOFILE, &limit) != 0 ? UINT64_MAX : limit.rlim_cur < least ? 0 : limit.rlim_cur - least;
}

/* How many files each of the two databases may keep open. */
static uint64_t files_open_max (const struct node_config *config)
{
    uint64_t files = FILES_LEAST + descriptors_spare (config) / 8;
    return files < FILES_MOST ? files : FILES_MOST;
}

/* Connections may take every free descriptor at a moment when the databases have few files open. So all that these may
 * open later is kept too, as far as the clients' half of the spare descriptors allows. */
static uint64_t descriptors_kept (const struct node_config *config)
{
    uint64_t files = 2 * files_open_max (config), half = descriptors_spare (config) / 2;
    return DESCRIPTORS_KEPT + (files < half ? files : half);
}

static bool open_store (struct core *core, struct node_error *error)
{
    size_t memtable = small_share (core, 8), cache = core->config.limits.memory_mib / 8 * MIB;
    if (!close_folder (core->config.data, error))
        return false;
    struct store_options options = {
        .cluster = core->config.nodes.cluster,
        .node = core->config.node,
        .state_from_others = core->config.replication > 1 && core->config.nodes.node_count > 1,
        .may_grow = core->config.replication > 1,
        /* Not the same on all nodes: one whose disk takes a full memtable is then the only one, and the others are a majority. */
        .log_memtable_bytes =
            (memtable < LOG_MEMTABLE_MOST ? memtable : LOG_MEMTABLE_MOST) / 8 * (8 - core->config.node % 3),
        /* It has to hold the filters of all files: one that is not there is read whole for every key that is asked for. */
        .state_cache_bytes = cache < CACHE_LEAST ? CACHE_LEAST : cache,
        .shards_a_file = flush_span (&core->config),
        .open_files_max = (int) files_open_max (&core->config),
    };
    struct store_error why;
    bool created;
    enum status status = store_open (core->config.data, &options, &core->store, &created, &why);
    if (status == STATUS_FAILED_PRECONDITION)
        return node_fail (error, NODE_EXIT_FOLDER, "%s", why.text);
    if (status == STATUS_DATA_LOSS)
        return node_fail (error, NODE_EXIT_DAMAGE,
            "%s; nothing was changed: see \"A disk that is lost or damaged\" in client/manual/operators/trouble.md",
            why.text);
    if (status != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "%s", why.text);
    failpoint_pass (FAILPOINT_START_FOLDER);
    recover_tell_suspect (core);
    return true;
}

static bool allow_keys (struct engine *engine, struct node_error *error)
{
    const struct cluster_nodes *nodes = &engine->core.config.nodes;
    if (zap_new (&engine->zap) != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "the keys' handler cannot start: raise ulimit -n");
    for (uint32_t i = 0; i < nodes->node_count; i++) {
        uint8_t keys[TRANSPORT_KEYS_MAX][CURVE_KEY_BYTES];
        size_t count = roster_keys (&nodes->nodes[i], keys);
        if ((count == 0 && !nodes->nodes[i].forbidden) ||
            zap_set_keys (engine->zap, ZAP_PEER, i + 1, keys[0], count) != STATUS_OK)
            return node_fail (
                error, NODE_EXIT_KEY, "nodes.conf: node %u has no good public key: make the cluster anew", i + 1);
    }
    uint8_t key[CURVE_KEY_BYTES];
    if (nodes->client_public[0] == '\0') {
        zap_allow_any (engine->zap, ZAP_CLIENT);
    } else if (curve_key_decode (bytes_text (nodes->client_public), key) != STATUS_OK ||
               zap_allow (engine->zap, ZAP_CLIENT, key, "client") != STATUS_OK) {
        return node_fail (
            error, NODE_EXIT_KEY, "nodes.conf: the clients' public key is not one: make the cluster anew");
    }
    return true;
}

static enum node_exit bind_exit (enum status status)
{
    return status == STATUS_FAILED_PRECONDITION ? NODE_EXIT_PORT
           : status == STATUS_INVALID_ARGUMENT  ? NODE_EXIT_CONFIG
                                                : NODE_EXIT_RESOURCES;
}

static void tell_open_ports (const struct cluster_member *self)
{
    event_log (EVENT_LOG_WARN,
        "CURVE is off: who reaches the peer port can act as an administrator, who sees the traffic reads passwords and "
        "tokens; keep these ports closed to others, or make the cluster with keys",
        event_log_text ("peers", self->peer_endpoint), event_log_text ("gossip", self->gossip_endpoint),
        event_log_text ("clients", self->client_endpoint));
}

static bool open_sockets (struct engine *engine, struct node_error *error)
{
    struct core *core = &engine->core;
    const struct cluster_member *self = &core->config.nodes.nodes[core->config.node - 1];
    const struct cluster_member *listen = core->config.listen.peer_endpoint[0] != '\0' ? &core->config.listen : self;
    uint8_t public_key[CURVE_KEY_BYTES], secret_key[CURVE_KEY_BYTES];
    bool curve = core->config.curve;
    if (!curve)
        tell_open_ports (self);
    if (curve && !allow_keys (engine, error))
        return false;
    if (curve && (curve_key_decode (bytes_text (core->config.keys.public_text), public_key) != STATUS_OK ||
                     curve_key_decode (bytes_text (core->config.keys.secret_text), secret_key) != STATUS_OK))
        return node_fail (error, NODE_EXIT_KEY, "the node's key file is not acceptable: make the cluster anew");
    struct front_options front = {
        .endpoint = listen->client_endpoint,
        .connections_max = core->config.limits.connections,
        .send_bytes_max = small_share (core, 4),
        .waiting_bytes_max = small_share (core, 4),
        .public_key = curve ? public_key : NULL,
        .secret_key = curve ? secret_key : NULL,
    };
    enum status status = front_new (&front, &engine->front, error->text, sizeof error->text);
    if (status == STATUS_OK) {
        struct transport_options peers = {
            .node = core->config.node,
            .cluster = core->config.nodes.cluster,
            .uuid = store_identity (core->store)->node,
            .peer_endpoint = listen->peer_endpoint,
            .gossip_endpoint = listen->gossip_endpoint,
            .public_key = curve ? public_key : NULL,
            .secret_key = curve ? secret_key : NULL,
            .zap = engine->zap,
            .heartbeat_ms = node_config_stretch (&core->config, TRANSPORT_HEARTBEAT_MS),
        };
        status = transport_new (&peers, &core->transport, error->text, sizeof error->text);
    }
    explicit_bzero (secret_key, sizeof secret_key);
    if (status == STATUS_RESOURCE_EXHAUSTED && error->text[0] == '\0')
        snprintf (error->text, sizeof error->text, "out of memory for sockets: give the node more");
    error->exit = bind_exit (status);
    return status == STATUS_OK;
}

/* Sockets, files and memory maps all count: take what the system gives. With too little a database that does not open would
 * look damaged, and CZMQ would abort: better not to begin. */
static bool raise_descriptors (const struct node_config *config, struct node_error *error)
{
    uint64_t limit = safeguard_raise_descriptors (), least = descriptors_least (config);
    accept_bound_set (limit < INT_MAX ? (int) limit - (int) descriptors_kept (config) : INT_MAX);
    return limit >= least ||
           node_fail (error, NODE_EXIT_RESOURCES,
               "ulimit -n is %llu, and a node of this cluster needs %llu descriptors at least: raise it (LimitNOFILE)",
               (unsigned long long) limit, (unsigned long long) least);
}

/* At most half of what is left for clients: with the last descriptor ZeroMQ's thread would turn in vain, and the databases
 * could not open their files. */
static void bound_connections (struct node_config *config)
{
    uint64_t most = descriptors_spare (config) / 2 + 1;
    if (most >= config->limits.connections)
        return;
    event_log (EVENT_LOG_WARN, "fewer clients than limits/connections says: raise ulimit -n (LimitNOFILE)",
        event_log_u64 ("connections", most),
        event_log_u64 ("descriptors", descriptors_least (config) + descriptors_spare (config)));
    config->limits.connections = (uint32_t) most;
}

static bool open_all (struct engine *engine, struct node_error *error)
{
    struct core *core = &engine->core;
    struct membership *membership = &engine->membership;
    struct upkeep *upkeep = &engine->upkeep;
    if (!open_memory (engine, error) || !open_identity (engine, error) || !open_store (core, error))
        return false;
    core->files.store = core->store;
    revoked_keys_load (&engine->calls);
    ended_tokens_load (&engine->calls);
    /* Reading the log takes seconds where it is long: whoever could connect meanwhile would send calls, and wait. */
    if (!upgrade_load (membership, error) || !recover_replicas (upkeep, error) || !new_folder_load (membership, error))
        return false;
    introduction_load (membership);
    if (!keyring_load (membership, error) || !open_sockets (engine, error) ||
        !introduction_start_accepting (membership, error) || !peer_identity_load (membership, error))
        return false;
    if (!gossip_driver_open (membership, error))
        return false;
    older_image_open (membership);
    twin_open (membership);
    if (!roster_dial (membership, error))
        return false;
    if (failpoint (FAILPOINT_START_THREADS) || log_writer_start (core) != STATUS_OK ||
        file_writer_start (&core->files) != STATUS_OK || flusher_start (upkeep) != STATUS_OK ||
        password_workers_start (&engine->calls) != STATUS_OK || scrubber_start (upkeep) != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "threads cannot be started: raise the limits of processes");
    return metrics_open (engine, error);
}

bool engine_open (const struct node_config *config, struct engine **out, struct node_error *error)
{
    memset (error, 0, sizeof *error);
    if (!raise_descriptors (config, error))
        return false;
    struct engine *engine = calloc (1, sizeof *engine);
    if (engine == NULL)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory");
    struct core *core = &engine->core;
    engine->calls.core = core;
    engine->membership.core = core;
    engine->membership.calls = &engine->calls;
    engine->upkeep.core = core;
    engine->upkeep.calls = &engine->calls;
    engine->upkeep.membership = &engine->membership;
    core->config = *config;
    bound_connections (&core->config);
    core->now_us = clock_us ();
    core->now_ms = core->started_ms = core->now_us / 1000;
    engine->stop_fd = eventfd (0, EFD_NONBLOCK | EFD_CLOEXEC);
    if (engine->stop_fd < 0 || !open_all (engine, error)) {
        engine_close (&engine);
        return false;
    }
    *out = engine;
    return true;
}

void engine_close (struct engine **self_p)
{
    struct engine *engine = *self_p;
    if (engine == NULL)
        return;
    struct core *core = &engine->core;
    struct calls *calls = &engine->calls;
    struct membership *membership = &engine->membership;
    struct upkeep *upkeep = &engine->upkeep;
    metrics_close (engine);
    scrubber_stop (upkeep);
    self_check_stop (upkeep);
    compare_keeper_stop (upkeep);
    password_workers_stop (calls);
    flusher_stop (upkeep);
    log_writer_stop (core);
    file_writer_stop (&core->files);
    calls_close (calls);
    backup_images_close (upkeep);
    replicas_close (core);
    call_queue_destroy (&core->read_queue);
    call_queue_destroy (&core->write_queue);
    recovery_call_close (membership);
    whereabouts_close (membership);
    introduction_close (membership);
    gossip_destroy (&membership->gossip);
    gossip_effects_destroy (&membership->gossip_effects);
    transport_destroy (&core->transport);
    front_destroy (&engine->front);
    zap_destroy (&engine->zap);
    failpoint_pass (FAILPOINT_STOP_CLOSE);
    store_close (&core->store);
    route_map_close (&core->map);
    route_admission_destroy (&engine->admission);
    password_throttle_destroy (&engine->throttle);
    identity_destroy (&calls->identity);
    close (engine->stop_fd);
    free (calls->revoked);
    free (core->encoded);
    free (core->page);
    free (engine->entries);
    free (engine->wire_entries);
    free (engine->store_entries);
    free (core->arena.base);
    free (upkeep->scratch.base);
    placement_record_close (membership);
    keyring_close (membership);
    node_config_close (&core->config);
    free (engine);
    *self_p = NULL;
}

void engine_stop (struct engine *engine)
{
    atomic_fetch_add (&engine->stop_requests, 1);
    uint64_t one = 1;
    ssize_t written = write (engine->stop_fd, &one, sizeof one);
    (void) written;
}
