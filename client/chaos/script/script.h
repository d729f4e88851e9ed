/* Chaos scenarios: the structure of a scenario file, its parser and its writer. client/manual/testing/chaos.md defines
 * the language.
 *
 * Pure: no input or output, and no global state. A script owns its `steps`; everything else is inside the struct.
 *
 * Invariants
 *   1. A script that script_parse accepted names only nodes and shards that its cluster has.
 *   2. Parsing the text of script_write gives the same script, apart from line numbers.
 */
#ifndef MAITRED_CLIENT_CHAOS_SCRIPT_H
#define MAITRED_CLIENT_CHAOS_SCRIPT_H

#include <stddef.h>
#include <stdint.h>

#define SCRIPT_NODES_MAX 9
#define SCRIPT_STEPS_MAX 200000
#define SCRIPT_COMMANDS_MAX 32
#define SCRIPT_EXPECTATIONS_MAX 16
#define SCRIPT_LINE_SIZE 1024
#define SCRIPT_SHELL_SIZE 512
#define SCRIPT_PATH_SIZE 400
#define SCRIPT_NAME_SIZE 121
#define SCRIPT_TIME_MS_MAX UINT64_C (86400000)
#define SCRIPT_CLIENTS 1U /* the bit of the clients in a set; node N has the bit 1 << N */

/* The kinds of fault of the nemesis, in the order of its enum family_kind. */
#define SCRIPT_FAMILIES 22
extern const char *const script_family_names[SCRIPT_FAMILIES];

enum script_target_kind {
    SCRIPT_LISTED,   /* `set` */
    SCRIPT_LEADER,   /* of `provider`, or of `shard` if that is "" */
    SCRIPT_FOLLOWER, /* a replica of that shard other than its leader */
    SCRIPT_ALL,      /* every node */
    SCRIPT_REST,     /* only as `other`: every node that is not in `target` */
    SCRIPT_RANDOM,   /* one running node, drawn from the seed */
    SCRIPT_GATEWAY,  /* this and the next: only for kill, stop and pause */
    SCRIPT_WORKER,
    SCRIPT_MAIN_COMMAND, /* this and the rest: only for kill */
    SCRIPT_COORDINATOR,  /* this and the next: the first node that reaches `joint_step` in that role */
    SCRIPT_PARTICIPANT
};

/* The steps of a booking across shards. */
enum script_joint_step { SCRIPT_BEFORE_PREPARE, SCRIPT_AFTER_PREPARE, SCRIPT_AFTER_DECISION, SCRIPT_JOINT_STEPS };
extern const char *const script_joint_step_names[SCRIPT_JOINT_STEPS];

struct script_target {
    enum script_target_kind kind;
    uint32_t set; /* SCRIPT_CLIENTS can be added to any kind, but only in a partition or a block */
    uint32_t shard;
    char provider[SCRIPT_NAME_SIZE];
    enum script_joint_step joint_step;
};

enum script_fault_kind {
    SCRIPT_KILL,      /* kill -9 */
    SCRIPT_STOP,      /* SIGTERM */
    SCRIPT_PAUSE,     /* SIGSTOP */
    SCRIPT_PARTITION, /* `target` from `other` */
    SCRIPT_BLOCK,     /* nothing from `target` reaches `other` */
    SCRIPT_LOSS,      /* amount: packets lost of 1000; spread: packets duplicated of 1000 */
    SCRIPT_DELAY,     /* amount: microseconds; spread: jitter in microseconds; rate: bytes a second, 0: unlimited */
    SCRIPT_RESET,
    SCRIPT_CLOCK_SHIFT, /* amount: microseconds, signed */
    SCRIPT_CLOCK_DRIFT, /* amount: parts per million, signed */
    SCRIPT_SLOW_DISK,   /* amount: microseconds added to each sync */
    SCRIPT_FAIL_SYNC,
    SCRIPT_FILL_DISK, /* amount: MiB that are left */
    SCRIPT_POWER,     /* of all nodes */
    SCRIPT_WIPE,      /* one node; it has no duration, and ends when the node has been replaced */
    SCRIPT_ADD,       /* a node, which gets the next number; it ends when that node has its replicas */
    SCRIPT_REMOVE,    /* one node; it ends when the node has left */
    SCRIPT_COMMAND,   /* `command`; it ends when that exits */
    SCRIPT_UPGRADE,   /* to `build`; it ends when the last node has caught up */
    SCRIPT_INJECT     /* one fault of `family`, whose details the nemesis draws from `seed` */
};

struct script_fault {
    enum script_fault_kind kind;
    struct script_target target, other;
    int64_t amount, spread, rate;
    uint32_t family;
    uint64_t seed;
    bool outage; /* SCRIPT_CALLS_FAIL is about the time of this fault */
    union {
        char command[SCRIPT_SHELL_SIZE];
        char build[SCRIPT_PATH_SIZE]; /* a folder with maitred; "": this build */
    };
};

enum script_event {
    SCRIPT_START,    /* "at": the load and the command have been started */
    SCRIPT_EVERY,    /* the same, and then again after each delay_ms */
    SCRIPT_WRITES,   /* `writes` writes were acknowledged: to the command if there is one, otherwise to the load */
    SCRIPT_OUTPUT,   /* the command has printed `text` */
    SCRIPT_PREVIOUS, /* the previous step's fault has ended */
    SCRIPT_RECOVERY, /* the same, and every node is ready and has caught up */
    SCRIPT_ELECTION  /* since the previous step's fault began, a shard that its target led has a new leader */
};

/* A fault begins delay_ms after its event. Steps are independent of each other, so their faults can overlap. */
struct script_step {
    uint32_t line;
    enum script_event event;
    uint64_t delay_ms, writes;
    char text[SCRIPT_NAME_SIZE];
    struct script_fault fault;
    uint64_t duration_ms; /* 0: until the run ends */
};

enum script_expectation_kind {
    SCRIPT_NOTHING_LOST,
    SCRIPT_NO_GAP, /* limit: milliseconds */
    SCRIPT_NO_FAILED_WRITES,
    SCRIPT_WRITES_AT_LEAST, /* limit: writes */
    SCRIPT_NO_DUPLICATES,
    SCRIPT_LATENCY, /* limit: milliseconds */
    SCRIPT_CALLS_FAIL,
    SCRIPT_COMMAND_SUCCEEDS,
    SCRIPT_GOSSIP /* limit: the time in milliseconds; 0: any */
};

/* With the numbers of enum gossip_state. */
enum script_member_state {
    SCRIPT_UNKNOWN,
    SCRIPT_ALIVE,
    SCRIPT_SUSPECT,
    SCRIPT_DEAD,
    SCRIPT_LEFT,
    SCRIPT_MEMBER_STATES
};
extern const char *const script_member_state_names[SCRIPT_MEMBER_STATES];

struct script_gossip {
    uint32_t node, observer; /* observer 0: every other running node */
    enum script_member_state state;
    bool never;
};

struct script_expectation {
    uint32_t line;
    enum script_expectation_kind kind;
    uint64_t limit;
    uint32_t percentile_ppm; /* of SCRIPT_LATENCY: 990000 for p99 */
    struct script_gossip gossip;
};

enum script_command_kind {
    SCRIPT_SETUP,
    SCRIPT_RUN,
    SCRIPT_REPEAT,
    SCRIPT_CHECK,
    SCRIPT_STEP /* never in `commands` */
};

struct script_command {
    uint32_t line;
    enum script_command_kind kind;
    char text[SCRIPT_LINE_SIZE]; /* for /bin/sh */
};

enum script_network { SCRIPT_NETWORK_DEFAULT, SCRIPT_NETWORK_PROXY, SCRIPT_NETWORK_NAMESPACES };

struct script {
    uint32_t nodes, shards, replicas;
    bool groups, gateway, worker;
    char worker_options[SCRIPT_SHELL_SIZE]; /* for /bin/sh */
    char node_options[SCRIPT_SHELL_SIZE];   /* separated by spaces */
    char build[SCRIPT_PATH_SIZE];           /* that the nodes start with; "": this build */
    uint32_t build_line, node_options_line;
    enum script_network network;
    uint32_t network_line;
    bool has_seed;
    uint64_t seed;
    uint64_t duration_ms;                  /* 0: not given */
    uint32_t clients, pace;                /* of the built-in load; no clients: there is none. pace: calls a second */
    bool pinned;                           /* some of its calls go to a fixed node, even if that node is down */
    char workloads[64];                    /* separated by commas; "": all */
    uint32_t random_families, random_line; /* bits of script_family_names; a script with these has no steps */
    struct script_step *steps;
    uint32_t steps_count, steps_capacity;
    struct script_command commands[SCRIPT_COMMANDS_MAX]; /* at most one is SCRIPT_RUN or SCRIPT_REPEAT */
    uint32_t commands_count;
    struct script_expectation expectations[SCRIPT_EXPECTATIONS_MAX];
    uint32_t expectations_count;
};

struct script_error {
    uint32_t line; /* 0: the file as a whole */
    char message[320];
};

/* The defaults: 3 nodes, 8 shards, 8 clients, and no faults. */
void script_init (struct script *script);
void script_close (struct script *script);
/* False: there are SCRIPT_STEPS_MAX steps already, or there is no memory. */
bool script_add_step (struct script *script, const struct script_step *step);
/* The `run` or `repeat` command, or NULL. */
const struct script_command *script_main_command (const struct script *script);
/* The index in script_family_names of the kind of fault that the nemesis needs for this one.
 * SCRIPT_FAMILIES: it needs none. */
uint32_t script_fault_family (const struct script_fault *fault);
/* Such a fault has no `for`. */
bool script_ends_by_itself (const struct script_fault *fault);
/* Whether the target is one node, which is chosen when the fault begins. */
bool script_is_role (const struct script_target *target);
bool script_is_service (const struct script_target *target); /* the gateway or the worker */
bool script_is_joint (const struct script_target *target);   /* the coordinator or a participant */
bool script_expects (const struct script *script, enum script_expectation_kind kind);
uint32_t script_count_faults (const struct script *script, enum script_fault_kind kind);

/* Initialises *script, which the caller must close whatever the result. False: *error is the first mistake. */
bool script_parse (struct script *script, const char *text, size_t len, struct script_error *error);

/* The whole file, which the caller must free. NULL: no memory. */
char *script_write (const struct script *script);
/* One line of it, without the newline. */
void script_write_step (const struct script_step *step, char out[SCRIPT_LINE_SIZE]);
/* Parts of lines: "kill the leader of Seaview", "no gap over 300ms". */
void script_write_fault (const struct script_fault *fault, char out[SCRIPT_LINE_SIZE]);
void script_write_expectation (const struct script_expectation *expectation, char out[SCRIPT_LINE_SIZE]);

#endif
