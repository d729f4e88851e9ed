/* The diagnosis of a cluster: which problems it has, how serious they are, and what to do about them. The status, the log
 * and the metrics all report what this module finds.
 *
 * Module: node/health, pure. The caller collects the facts (node/upkeep/health_watch.c). Thread safety: no shared state.
 *
 * Invariants
 *   1. A cluster is healthy exactly if it has no problem of the severity error. Warnings leave it healthy.
 *   2. What an operator has chosen is no problem: a single node, or a cluster that never had a worker or a backup.
 *   3. A problem is reported by its cause. The consequences of a dead node or of full disks are not listed as well.
 *   4. A report has room for every problem that the facts can show. Errors come first.
 */
#ifndef MAITRED_NODE_HEALTH_HEALTH_H
#define MAITRED_NODE_HEALTH_HEALTH_H

#include "schemas/generated/backup.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/gossip.h"

#define HEALTH_NODES_MAX 255
#define HEALTH_PROBLEMS_MAX 2840 /* eleven for each node, and those of the whole cluster */
#define HEALTH_MACHINE_BYTES 97
#define HEALTH_TEXT_BYTES 301
#define HEALTH_SYNCS 5

/* The bits of node_condition.faults. Nodes exchange them, so their values never change. */
enum health_fault {
    HEALTH_FAULT_DISK_FULL = 1,
    HEALTH_FAULT_DISK_LOW = 2,
    HEALTH_FAULT_DISK_SLOW = 4,
    HEALTH_FAULT_DISK_VERY_SLOW = 8,
    HEALTH_FAULT_DISK_CORRUPT = 16,
    HEALTH_FAULT_MEMORY_FULL = 32,
    HEALTH_FAULT_STALLED = 64,
    HEALTH_FAULT_RECOVERING = 128,
    HEALTH_FAULT_TASKS_CROWDED = 256, /* in a shard that it leads */
    HEALTH_FAULT_TASKS_BLOCKED = 512,
    HEALTH_FAULT_ARCHIVE_GAP = 32768, /* it has compacted entries that the archiver has not read */
    HEALTH_FAULT_MAIL_FAILING = 4096,
    HEALTH_FAULT_LINKS_ENDED = 65536, /* in a shard that it leads; from cluster version 5 on */
    HEALTH_FAULT_ROWS_CORRUPT = 131072,
    HEALTH_FAULT_SHARD_BLOCKED = 262144, /* one that it leads */
    HEALTH_FAULT_PAYMENTS_FAILING = 524288,
    HEALTH_FAULT_CALENDARS_FAILING = 1048576,
    HEALTH_FAULT_TASKS_ABANDONED = 2097152,
    HEALTH_FAULT_SWITCHED_DOWN = 4194304,
    HEALTH_FAULT_STOPPING = 8388608,
    HEALTH_FAULT_NETWORK_SLOW = 16777216,
};

enum health_presence {
    HEALTH_ALIVE,
    HEALTH_UNREACHABLE,
    HEALTH_STOPPED, /* it shut down in an orderly way */
    HEALTH_FORBIDDEN,
    HEALTH_WRONG_FOLDER,
};

struct health_node {
    uint32_t node;
    enum health_presence presence;
    bool awaited;                       /* the cluster expects it with a new data folder */
    bool leaving;                       /* it is being removed */
    bool unconfirmed;                   /* it has not reported its condition over a working connection */
    char machine[HEALTH_MACHINE_BYTES]; /* its host name or address */
    struct node_condition condition;    /* as it last reported; all zeros if it has not */
    bool has_clock;
    int64_t clock_ahead_ms; /* of the diagnosing node's clock; within +-2^50 */
};

struct health_facts {
    struct health_node nodes[HEALTH_NODES_MAX];
    uint32_t nodes_count;
    uint32_t leaderless, closed; /* shards */
    bool may_recover;            /* shard 0 could record a recovery */
    bool writes_wait;            /* some shard has no majority that can write */
    bool has_activity;
    struct activity_reply activity; /* its texts are borrowed */
    uint64_t worker_missed_ms;      /* for how long the diagnosing node has itself seen no active worker */
    uint64_t backup_age_ms_max;     /* 0: the age of the backup is not checked */
    uint32_t silent_gateways;
    char silent_gateway[HEALTH_MACHINE_BYTES]; /* the address of one of them */
    const char *start_command;                 /* starts a node, if its number is appended; NULL if it is not known */
    bool has_caller_clock;
    int64_t caller_ahead_ms; /* as clock_ahead_ms */
};

enum health_kind {
    HEALTH_SHARDS_LEADERLESS,
    HEALTH_NODE_DOWN,
    HEALTH_REPLICA_STALLED,
    HEALTH_REPLICA_DIFFERS,
    HEALTH_REPLICA_REFILLED,
    HEALTH_REPLICAS_DISAGREE,
    HEALTH_DISK_FULL,
    HEALTH_DISK_LOW,
    HEALTH_DISK_SLOW,
    HEALTH_DISK_CORRUPT,
    HEALTH_MEMORY_FULL,
    HEALTH_REPLICAS_RECOVERING,
    HEALTH_REPLICAS_BEHIND,
    HEALTH_CLOCK_WRONG,
    HEALTH_LOG_TIME_WRONG,
    HEALTH_CALLER_CLOCK_WRONG,
    HEALTH_WORKER_DOWN,
    HEALTH_ARCHIVE_STOPPED,
    HEALTH_ARCHIVE_GAP,
    HEALTH_BACKUP_OLD,
    HEALTH_TASKS_WAITING,
    HEALTH_MAIL_FAILING,
    HEALTH_GATEWAY_DOWN,
    HEALTH_LINKS_ENDED,
    HEALTH_ROWS_CORRUPT,
    HEALTH_SHARD_BLOCKED,
    HEALTH_PAYMENTS_FAILING,
    HEALTH_CALENDARS_FAILING,
    HEALTH_TASKS_ABANDONED,
    HEALTH_LINK_BROKEN,
    HEALTH_NETWORK_SLOW,
    HEALTH_NODE_SWITCHED_DOWN,
    HEALTH_SHARDS_CLOSED,
    HEALTH_KINDS,
};

struct health_problem {
    enum health_kind kind;
    bool is_error;
    const struct health_node *node;  /* in the facts; NULL: it concerns no single node */
    const struct health_node *other; /* the far end of a link */
    uint64_t amount;                 /* a shard, a number of shards, or milliseconds */
    bool behind;                     /* of a clock */
};

struct health_report {
    struct health_problem problems[HEALTH_PROBLEMS_MAX];
    uint32_t count, errors;
};

/* Why a running node cannot be counted on if another one fails. */
struct health_handicap {
    const char *until;  /* completes "until node 3 ..."; NULL: it can be counted on */
    bool blocks;        /* it stores no writes even now */
    uint32_t ends_with; /* a node without which it has no handicap; 0: none */
};

/* ---- health.c */

void health_diagnose (const struct health_facts *facts, struct health_report *report);

/* Fills `handicaps`, which is indexed by node number. */
void health_handicaps (const struct health_facts *facts, struct health_handicap handicaps[HEALTH_NODES_MAX + 1]);

/* Sets the faults of a slow disk, and sync_ms. `syncs_us` are the durations of the latest synced writes, the last of which
 * ended `idle_ms` ago. The one in progress has taken `pending_ms` so far. */
void health_rate_disk (
    const uint64_t syncs_us[HEALTH_SYNCS], uint64_t idle_ms, uint64_t pending_ms, struct node_condition *condition);

/* ---- health_text.c */

/* In printable ASCII. */
struct health_text {
    char machine[HEALTH_MACHINE_BYTES]; /* "" if it is not known; has no quote, backslash or space */
    char message[HEALTH_TEXT_BYTES];
    char advice[HEALTH_TEXT_BYTES];
};

const char *health_kind_name (enum health_kind kind); /* "disk_full"; static storage */
void health_describe (const struct health_facts *facts, const struct health_problem *problem, struct health_text *text);

#endif
