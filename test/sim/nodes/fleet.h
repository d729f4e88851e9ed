/* The simulator of nodes: production nodes and libmaitre on the simulated operating system.
 *
 *   fleet.c       the cluster that a seed draws, and its files
 *   process.c     a node's process, and the supervisor that starts it again
 *   observer*.c   what each replica does, as its node drives it
 *   history.c     what each shard has committed, and the state that follows from that
 *   faults.c      faults of networks, processes, clocks and disks that lose no synced data
 *   lasting.c     faults that stay
 *   failpoints.c  crashes and errors at the node's failpoints, and in services
 *   damage.c      lost, corrupt and copied data
 *   health.c      when a cluster has recovered
 *
 * Invariants, besides those of history.h and of the workloads
 *  1. A node ends only for a reason that was injected or requested. After a planned stop it has freed all it had.
 *  2. Only one machine of a run, the victim, loses synced data. No other machine's replica is ever called corrupt or
 *     emptied, and the status names the victim for its wrong rows.
 *  3. After healing, the cluster recovers completely within a time limit.
 *  4. A healthy cluster takes writes on every shard whatever happens to one node, within the targets for failover.
 */
#ifndef MAITRED_TEST_SIM_NODES_FLEET_H
#define MAITRED_TEST_SIM_NODES_FLEET_H

#include "node/core/node_config.h"
#include "test/sim/os/os.h"
#include "test/sim/zeromq/network.h"
#include "node/shard/shard.h"
#include "node/services/rules.h"

#define FLEET_FOUNDERS_MAX 7
#define FLEET_NODES_MAX (OS_MACHINES - 1)
#define FLEET_SEED_NODES_MAX 10 /* a seed uses fewer nodes and machines */
#define FLEET_SEED_MACHINES 24
#define FLEET_SHARDS_MAX 1200
#define FLEET_MESSAGE_TTL_MS 3000 /* so that some messages expire in every run */
#define FLEET_CLIENT_MACHINE 0
#define FLEET_CONFIG "/config"
#define FLEET_DATA "/data"

struct fleet_node {
    uint32_t number, machine;
    struct os_process *process;         /* NULL: it is down */
    struct engine *engine;              /* NULL: it is down, starting or stopping */
    const struct os_thread *event_loop; /* of the engine */
    struct observed_replica *replicas[FLEET_SHARDS_MAX];
    uint64_t version, version_ran; /* the newest cluster version that its program knows, and that its last one knew */
    bool was_downgraded;
    bool joined;
    bool held_down;   /* the supervisor leaves it alone */
    bool retired;     /* it never runs again */
    bool is_lost;     /* its data folder is, and the operator has to replace it */
    bool is_given_up; /* by a recovery, so its replicas are no part of the history */
    bool stopping;
    bool ready;            /* what /readyz says */
    uint64_t errors_known; /* of its disk when it started */
    uint64_t started_us, first_started_us;
    uint64_t paused_until_us;
    char last_error[400];
    void (*visit) (struct fleet_node *node); /* runs once on its reactor, between two loop iterations */
};

struct fleet {
    uint32_t nodes_count, shards_count; /* with the system shard */
    uint32_t busy_shards;               /* the workload uses the shards from 1 to this one */
    uint32_t replication;
    bool groups;                                  /* it is founded with them */
    bool regroups;                                /* the operator asks for them, and gives them up */
    struct fleet_node nodes[FLEET_NODES_MAX + 1]; /* [0] is a copy of another node */
    struct os_process *clients;
    bool curve, named, zoned;
    uint32_t replace_after_s, election_timeout_ms;
    struct node_limits limits;
    size_t state_bytes_max; /* in memory; 0: as configured */
    uint64_t records_max;
    bool small_queues, small_entries, small_budgets;
    bool always_busy; /* the simulated load seldom makes a node busy */
    /* One kind in a run, because the last suspends some checks, and a victim of the first seldom leads. */
    enum { ROWS_STORED, ROWS_IN_MEMORY, ROWS_STRAY, ROWS_UNDETECTABLE } wrong_rows;
    uint64_t old_version;
    uint32_t victim;       /* 0: no data is damaged yet */
    bool log_damaged;      /* the victim's, which may halt it */
    bool fragile;          /* the victim's votes are lost, so no other node may become suspect */
    bool rows_differ;      /* a replica got a row that no check of its own can find */
    bool changing;         /* the operator is changing the members */
    bool has_removals;     /* the operator has asked to remove the first node, or one of more than two */
    uint64_t role_changes; /* of all replicas */
    uint64_t healed_us;
    uint32_t deaf_nodes; /* a bit for each node whose replica of shard 1 receives no entries */
    struct fleet_muted { /* a replica whose messages of one term are lost */
        uint64_t shard, replica, term;
    } muted;
};

extern struct fleet fleet;

#define FOR_EACH_NODE(node)                                                                                            \
    for (struct fleet_node *node = fleet.nodes + 1; node <= fleet.nodes + fleet.nodes_count; node++)

/* ---- fleet.c */
void fleet_draw (void);

/* Lengthens a time in proportion to a longer election timeout. */
uint64_t fleet_stretch (uint64_t usual);

/* Creates the cluster, and starts its nodes. */
void fleet_found (void);
void fleet_describe (uint32_t number, uint32_t machine, struct cluster_member *member);
void fleet_write_config (const struct fleet_node *node);
struct disk *fleet_disk (const struct fleet_node *node);
struct fleet_node *fleet_any_node (void);
uint32_t fleet_spare_machine (void); /* 0: none is left */

/* ---- process.c */
void node_start (struct fleet_node *node);
void node_start_later (struct fleet_node *node);
/* These do nothing to a node that is down, and do not return to one of its own threads. */
void node_kill (struct fleet_node *node);
void node_power_off (struct fleet_node *node);
void node_stop (struct fleet_node *node);                        /* as SIGTERM does */
void node_pause (struct fleet_node *node, uint64_t duration_us); /* 0 resumes it */
bool node_is_awake (const struct fleet_node *node);
struct fleet_node *node_running (void);

/* ---- faults.c */
void faults_begin (void);
void faults_heal (void);
void faults_elected (struct fleet_node *node);
void faults_isolate (const struct fleet_node *node, bool isolated);
void faults_change_version (struct fleet_node *node, uint64_t version);

/* ---- failpoints.c */
#define FAILPOINTS_INJECTED "injected by the simulator"
void failpoints_probe (void *replica, enum shard_stage stage);
/* The replica of that node, or all replicas for NULL, cannot apply commands for so long. */
void failpoints_stall (uint32_t shard, const struct fleet_node *node, uint64_t duration_us);

/* ---- damage.c */
/* Makes the node the victim, if the other nodes can make up for all its data. */
bool damage_allowed (struct fleet_node *node);
/* The same in a healthy cluster, before the victim loses its votes. All other nodes keep theirs from then on. */
bool damage_become_fragile (struct fleet_node *victim);
/* The victim has lost its votes, so no later fault takes those of another node. */
void damage_spare_others (void);
/* False: it is not possible now. */
bool damage_inject (struct fleet_node *node, uint64_t family);
void damage_state_files (struct fleet_node *node); /* a block in each, as on a failing disk */
void damage_lose_folder (struct fleet_node *node);
void damage_noticed (const struct fleet_node *node); /* it knows that it may have lost data */
const char *damage_unnoticed (void);

/* ---- health.c */
/* What keeps the cluster from being healthy, or NULL. A follower may lack so many entries. */
const char *health_obstacle (uint64_t lag);
uint32_t health_fewest_voters (void);

#endif
