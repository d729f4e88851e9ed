/* chaos_nemesis: a cluster of real processes, load on it, faults by a seeded schedule, and a verdict at the end.
 *
 * Room: client/chaos; Linux only. One thread. Everything that it makes hangs on its own life: nodes, load and proxy get
 * SIGKILL when it dies (PR_SET_PDEATHSIG), network namespaces have no names and no other holder, mounts live in a mount
 * namespace of its own, TUN devices are not persistent, and a janitor process removes the folder. So kill -9 of it
 * leaves nothing behind.
 *
 * Time: CLOCK_MONOTONIC everywhere, the same that the load writes into its history.
 *
 * Invariants
 *  1. What a family hurt, its `off` heals; finishing a run heals everything whatever the families think.
 *  2. No process is signalled that is not an unreaped child of this one.
 *  3. A node that ends by itself where no fault asks for it is an outcome of the run (exit 9), as a violation is.
 */
#ifndef CHAOS_NEMESIS_H
#define CHAOS_NEMESIS_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

#include "client/chaos/history/opinions.h"
#include "client/chaos/proxy/proxy.h"
#include "client/chaos/script/script.h"
#include "client/chaos/preload/preload_chaos.h"

#define NEMESIS_NODES_MAX (PROXY_ENDS - 1)
#define NEMESIS_PATH 512
#define NEMESIS_PHASE_MIN_MS 10000
#define NEMESIS_PHASE_MAX_MS 30000
#define NEMESIS_READY_MS 60000
#define NEMESIS_SHARDS_MAX 4096
#define NEMESIS_TOKEN 1100
#define NEMESIS_WORKLOADS "slots,pairs,orders,idempotence,set,reads,across"

enum nemesis_exit { NEMESIS_FINE = 0, NEMESIS_FAILED = 1, NEMESIS_USAGE = 2, NEMESIS_VIOLATION = 9 };

enum nemesis_network { NETWORK_AUTO, NETWORK_NETNS, NETWORK_PROXY, NETWORK_NONE };

enum family_kind {
    FAMILY_KILL,
    FAMILY_PAUSE,
    FAMILY_PARTITION,
    FAMILY_ONEWAY,
    FAMILY_LOSS,
    FAMILY_DELAY,
    FAMILY_RESET,
    FAMILY_CLOCK,
    FAMILY_DISKFULL,
    FAMILY_FSYNC,
    FAMILY_SLOWDISK,
    FAMILY_BITFLIP,
    FAMILY_POWER,
    FAMILY_WIPE,
    FAMILY_STALE,
    FAMILY_HELDLOCK,
    FAMILY_BADREAD,
    FAMILY_COPY,
    FAMILY_SLEEP,
    FAMILY_JOIN,
    FAMILY_READDRESS,
    FAMILY_RESIZE,
    FAMILY_COUNT
};

enum node_state { NODE_DOWN, NODE_RUNNING, NODE_PAUSED };

struct nemesis_node {
    uint32_t number; /* 1 .. */
    pid_t pid;       /* 0: none */
    enum node_state state;
    int space; /* descriptor of its network namespace, -1: ours */
    struct preload_chaos *chaos;
    int owner;             /* the family that holds it, -1: none */
    bool may_halt;         /* its disk was made to fail: exit 70 is right, at a start 7 */
    bool may_refuse;       /* its files were damaged: exit 6 is right */
    bool stopping;         /* it was sent SIGTERM: exit 0 is right */
    bool leaving, removed; /* it is being removed, so it may exit; it has been, and never starts again */
    uint64_t restart_ms;   /* when to start it again after it halted; 0: not */
    uint32_t starts, halts, refusals, deaths; /* deaths: that nothing asked for */
    char program[NEMESIS_PATH];               /* the maitred of its next start */
    char failpoint[64];                       /* at which it has paused itself, according to its log; "": none */
};

/* A fault whose nodes have been chosen. */
struct nemesis_fault {
    struct script_fault fault;
    uint32_t nodes, others; /* the sets that its `target` and `other` stand for */
    bool active;
    uint32_t recorded; /* its position in the schedule, from 1; 0: none */
    struct nemesis_fault *next;
};

struct nemesis_link_faults {
    int64_t drop, loss, duplicate, delay_us, jitter_us, rate, reset;
};

struct nemesis_shard {
    uint32_t leader;         /* 0: none, or its node is down */
    uint32_t last, previous; /* the latest leader, and the one before it */
    uint32_t replicas;       /* the set of nodes that have named a leader */
    uint64_t term, since_ms; /* of the latest leader */
};

struct nemesis_options {
    uint32_t nodes, seconds, clients, shards, replication, port, kills, pace;
    bool groups;   /* the cluster is created with its shards on groups of nodes */
    bool pinned;   /* the load sends some calls to a fixed node */
    bool resizes;  /* nodes may be added and removed; `nodes` is then the highest number so far */
    bool scenario; /* the run comes from a scenario file */
    uint64_t seed;
    uint32_t families; /* bits */
    enum nemesis_network network;
    const char *workloads, *fault, *shards_hit;
    char dir[NEMESIS_PATH], bin[NEMESIS_PATH];
    bool own_dir, keep, json;
    bool failpoints;            /* the nodes allow them */
    const char *node_options;   /* separated by spaces; or NULL */
    char program[NEMESIS_PATH]; /* the maitred of new nodes; "": the one in `bin` */
};

struct nemesis {
    struct nemesis_options options;
    struct nemesis_node nodes[NEMESIS_NODES_MAX + 1]; /* [1 ..] */
    char cluster[NEMESIS_PATH], history[NEMESIS_PATH];
    char token[NEMESIS_TOKEN];
    int client_space;
    bool private_mounts, preloaded;
    pid_t proxy, load, feed;
    struct proxy_setup *proxy_setup;
    FILE *journal;
    uint64_t begin_ms, random;
    uint32_t counts[FAMILY_COUNT]; /* faults injected */
    /* Bits of the families that were at work in the same phase as this one, itself included; in the present one. */
    uint32_t together[FAMILY_COUNT], worked;
    uint64_t lingers_until_ms; /* the end of the pause that outlived its phase, between two phases; 0: there is none */
    char skipped[FAMILY_COUNT][128];
    uint32_t phases, quiet_phases, broken;
    char why_broken[600];                        /* the first */
    int janitor;                                 /* pipe to the janitor */
    struct nemesis_fault *faults;                /* the active ones */
    struct nemesis_fault drawn[FAMILY_COUNT][2]; /* what each family's `on` has begun */
    struct nemesis_link_faults links[PROXY_ENDS][PROXY_ENDS];
    uint32_t lines[FAMILY_COUNT + 1]; /* the scenario's line that a family's notes belong to; 0: none */
    uint32_t chosen;                  /* the node whose disk a wipe must take; 0: it draws one */
    struct script schedule;           /* the faults so far, counted from zero_ms */
    uint64_t zero_ms;
    struct opinions opinions;
    uint64_t faults_from_ms, faults_to_ms; /* the beginning of the first fault, and the end of the last */
    struct nemesis_shard shards[NEMESIS_SHARDS_MAX + 1];
    bool (*tick) (void *user); /* called by nemesis_tick, or NULL. False: the time for faults is over */
    void *tick_user;
    bool over;
};

/* What a family does: turns on, for how long; turns off again. The schedule calls them alternately. */
struct family {
    const char *name;
    /* NULL: it can work here; else why not (static storage). */
    const char *(*unable) (struct nemesis *run);
    /* Begins one fault; how long it should last in ms, 0: there was nothing to hurt just now. */
    uint64_t (*on) (struct nemesis *run);
    void (*off) (struct nemesis *run);
    uint32_t idle_min_ms, idle_max_ms; /* between two of them */
    uint32_t steps;                    /* so many make a whole; 0: each is one */
};

extern const struct family nemesis_families[FAMILY_COUNT];

/* ---- nemesis_base.c: randomness, words, small things */

uint64_t nemesis_now_ms (void);
uint64_t nemesis_now_ns (void);
uint32_t nemesis_draw (struct nemesis *run, uint32_t below); /* 0 .. below - 1 */
uint64_t nemesis_between (struct nemesis *run, uint64_t low, uint64_t high);
uint64_t nemesis_log_between (struct nemesis *run, uint64_t low, uint64_t high); /* every order of magnitude alike */
__attribute__ ((format (printf, 1, 2))) void nemesis_say (const char *format, ...);
/* One line in nemesis.jsonl, and on standard error: what happened, to which family (FAMILY_COUNT: none). */
__attribute__ ((format (printf, 4, 5))) void nemesis_note (
    struct nemesis *run, const char *event, int family, const char *format, ...);
/* The run has shown something that must not be; it goes on. */
__attribute__ ((format (printf, 2, 3))) void nemesis_broken (struct nemesis *run, const char *format, ...);
/* Prints the text in lines of 80 columns, of which the first already has `indent` columns. */
void nemesis_wrap (FILE *out, int indent, const char *text);
void nemesis_put_json (FILE *out, const char *text); /* as a string */
/* The number after the first "KEY": in a JSON text; 0 if there is none. */
uint64_t nemesis_json_number (const char *text, const char *key);
/* Passes each whole line after *offset to the callback, and advances *offset. A missing file has no lines. */
void nemesis_tail (const char *path, off_t *offset, void (*callback) (char *line, void *user), void *user);
bool nemesis_path (char out[NEMESIS_PATH], const char *folder, const char *name);
bool nemesis_read_file (const char *path, char *out, size_t size);
bool nemesis_write_file (const char *path, const char *text);
void nemesis_remove_tree (const char *path);
void nemesis_sleep_ms (uint64_t ms);
extern volatile int nemesis_interrupted; /* SIGINT or SIGTERM came */

/* ---- nemesis_child.c: processes */

struct child_setup {
    const char *const *argv;
    int space;               /* network namespace, -1: ours */
    const char *const *more; /* environment beside ours, NULL-terminated, or NULL */
    const char *out, *err;   /* files, appended; NULL: ours */
    const char *folder;      /* to start in, or NULL */
};

/* The child's id; 0 with a word on standard error when it could not be made. Its death is bound to ours. */
pid_t nemesis_spawn (const struct child_setup *setup);
/* Exit code, 128 + signal, or -1: still running after timeout_ms (it then goes on). */
int nemesis_wait (pid_t pid, uint64_t timeout_ms);
/* Kills and reaps the child unless *pid is 0, which it is afterwards. */
void nemesis_end (pid_t *pid);
/* Spawns and waits; kills what takes longer. -1: it could not be started, took too long, or the run was interrupted. */
int nemesis_program (const struct child_setup *setup, uint64_t timeout_ms);

/* ---- nemesis_space.c: the network */

/* Chooses what the options leave open, makes namespaces or listeners and rewrites the cluster's files. False: said why. */
bool nemesis_network_open (struct nemesis *run);
/* Puts a node behind the TCP proxy, if the run has one. */
bool nemesis_network_attach (struct nemesis *run, uint32_t node);
/* Starts the proxy. */
bool nemesis_network_start (struct nemesis *run);
void nemesis_link (struct nemesis *run, const char *command);
void nemesis_drop (struct nemesis *run, uint32_t from, uint32_t to); /* until the next "heal" */
/* Whether this process may make namespaces with a device each, and the run is not to do without. */
bool nemesis_may_make_spaces (const struct nemesis *run);
/* Each end has two addresses there. */
void nemesis_address (uint32_t end, bool second, char out[32]);
/* Enters the namespace, or (-1) goes back to ours. */
void nemesis_enter (int space);

/* ---- nemesis_node.c: the nodes */

bool nemesis_cluster_create (struct nemesis *run);
/* Prepares for a node whose configuration exists. */
bool nemesis_node_init (struct nemesis *run, uint32_t node);
/* Replaces a piece of text in the node's configuration. */
bool nemesis_configure (struct nemesis *run, uint32_t node, const char *from, const char *to);
bool nemesis_node_start (struct nemesis *run, uint32_t node);
#define NEMESIS_OPTIONS_SIZE (SCRIPT_SHELL_SIZE + 16) /* a scenario's node options, and one more */
/* Starts `program mode config` with the options, which are separated by spaces or NULL, instead of setup.argv. */
pid_t nemesis_spawn_with_options (
    const char *node_options, const char *program, const char *mode, const char *config, struct child_setup setup);
/* Starts that maitred with the configuration and the run's node options, instead of setup.argv. */
pid_t nemesis_spawn_configured (
    const struct nemesis *run, const char *program, const char *config, struct child_setup setup);
/* A maitred with that configuration and the node's surroundings. `power`: the data folder whose syncs are noted; NULL: none. */
pid_t nemesis_spawn_maitred (
    struct nemesis *run, uint32_t node, const char *config, const char *log, const char *power);
void nemesis_node_kill (struct nemesis *run, uint32_t node);
void nemesis_node_pause (struct nemesis *run, uint32_t node);
void nemesis_node_resume (struct nemesis *run, uint32_t node);
/* Looks who died; starts again who halted as it should. */
void nemesis_nodes_watch (struct nemesis *run);
/* False, with words: not all of them are within the time, or one is down for good. */
bool nemesis_nodes_ready (struct nemesis *run, uint64_t timeout_ms);
/* One number of a node's /metrics; UINT64_MAX: it does not answer. */
uint64_t nemesis_metric (struct nemesis *run, uint32_t node, const char *name);
/* The node that leads the shard, 0: nobody knows. Takes up to a second. */
uint32_t nemesis_leader (struct nemesis *run, uint32_t shard);
/* Starts `maitre cluster where OPTION VALUE`, whose answer goes into the file `name` in the run's folder. 0: it failed. */
pid_t nemesis_where_start (
    struct nemesis *run, const char *option, const char *value, const char *timeout_ms, const char *name);
uint64_t nemesis_where_answer (const struct nemesis *run, const char *name, const char *key); /* 0: there is none */
bool nemesis_node_ready (struct nemesis *run, uint32_t node);
/* A node that runs and is nobody's, 0: none. */
uint32_t nemesis_pick (struct nemesis *run);
/* Ends everything in order; the exit codes are judged when `judge`. */
void nemesis_nodes_stop (struct nemesis *run, bool judge);
void nemesis_heal (struct nemesis *run);

/* ---- nemesis_leaders.c: who leads which shard, according to the nodes' logs */

/* Updates run->shards and leaders.jsonl; nemesis_nodes_watch calls it. */
void nemesis_leaders_watch (struct nemesis *run);

/* ---- nemesis_fault.c: faults as values, drawn or from a scenario. They can overlap */

/* Any kind but power, wipe and inject, which only their families can begin. The caller keeps *fault in place while it
 * is active. False: it had no effect. */
bool nemesis_fault_begin (struct nemesis *run, struct nemesis_fault *fault);
void nemesis_fault_end (struct nemesis *run, struct nemesis_fault *fault);
/* The fault with that node as its target, or with all nodes (0). */
struct nemesis_fault nemesis_fault_of (const struct nemesis *run, struct script_fault fault, uint32_t node);
/* For a family's `on`: begins a fault, which nemesis_family_off ends before it calls the family's `off`. */
bool nemesis_fault_draw (struct nemesis *run, struct nemesis_fault fault);
/* A family's `on` and `off`, recorded in the schedule. */
uint64_t nemesis_family_on (struct nemesis *run, int family);
void nemesis_family_off (struct nemesis *run, int family);
uint32_t nemesis_all_nodes (const struct nemesis *run); /* as a set */
/* Time zero of the schedule is now. */
void nemesis_schedule_start (struct nemesis *run);
/* Writes schedule.chaos: the faults so far, with the commands and expectations of `script`, which may be NULL. */
bool nemesis_schedule_save (struct nemesis *run, const struct script *script);

/* ---- nemesis_disk.c, nemesis_damage.c: clocks, syncs, full and damaged disks */

/* The `unable`, `on` and `off` of their families. */
const char *nemesis_preload_unable (struct nemesis *run);
const char *nemesis_diskfull_unable (struct nemesis *run);
const char *nemesis_bitflip_unable (struct nemesis *run);
const char *nemesis_power_unable (struct nemesis *run);
uint64_t nemesis_clock_on (struct nemesis *run);
void nemesis_clock_off (struct nemesis *run);
uint64_t nemesis_diskfull_on (struct nemesis *run);
void nemesis_diskfull_off (struct nemesis *run);
/* Fills the node's small disk until only left_mib are free, and frees it again. */
bool nemesis_disk_fill (struct nemesis *run, uint32_t node, uint64_t left_mib);
void nemesis_disk_free (struct nemesis *run, uint32_t node);
uint64_t nemesis_fsync_on (struct nemesis *run);
void nemesis_fsync_off (struct nemesis *run);
uint64_t nemesis_slowdisk_on (struct nemesis *run);
void nemesis_slowdisk_off (struct nemesis *run);
uint64_t nemesis_bitflip_on (struct nemesis *run);
void nemesis_bitflip_off (struct nemesis *run);
/* The node's data folder. */
bool nemesis_data_of (struct nemesis *run, uint32_t node, char path[NEMESIS_PATH]);
/* Puts the flipped bits back, where the node has not written since. */
void nemesis_bitflip_undo (struct nemesis *run);
/* The node whose files are damaged in this run: always the same, so that no shard loses two copies. */
uint32_t nemesis_unlucky (struct nemesis *run);
/* Its disk was exchanged: there is nothing to put back. */
void nemesis_bitflip_forget (struct nemesis *run, uint32_t node);
uint64_t nemesis_power_on (struct nemesis *run);
void nemesis_power_off (struct nemesis *run);
/* Small file systems for the nodes' data, where diskfull is asked for. */
bool nemesis_disks_open (struct nemesis *run);

/* That node's folder was changed behind preload_power's back. */
void nemesis_power_forget (uint32_t node);

/* ---- nemesis_stale.c: older copies */

const char *nemesis_stale_unable (struct nemesis *run);
uint64_t nemesis_stale_on (struct nemesis *run);
void nemesis_stale_off (struct nemesis *run);
/* The copy, and what was put aside, are of a folder that is gone. */
void nemesis_stale_lost (void);
/* The operator's part where a node refuses the older copy: it gets its own back. */
void nemesis_stale_undo (struct nemesis *run);

/* ---- nemesis_lock.c, nemesis_badread.c: databases that another program holds; reads that fail on a sound disk */

uint64_t nemesis_heldlock_on (struct nemesis *run);
void nemesis_heldlock_off (struct nemesis *run);
/* Whether these last words of a node (exit 7) are right: it says who holds its database. */
bool nemesis_heldlock_refusal (const struct nemesis *run, const char *line);
uint64_t nemesis_badread_on (struct nemesis *run);
void nemesis_badread_off (struct nemesis *run);

/* ---- nemesis_copy.c: copied folders */

uint64_t nemesis_copy_on (struct nemesis *run);
void nemesis_copy_off (struct nemesis *run);
void nemesis_copy_lost (void); /* the folder that there is a copy of is gone */

/* ---- nemesis_sleep.c: suspended machines */

uint64_t nemesis_sleep_on (struct nemesis *run);
void nemesis_sleep_off (struct nemesis *run);
/* What the clients need in their environment, so that their clocks are those of this world; up to three words. */
const char *const *nemesis_sleep_environment (struct nemesis *run);

/* ---- nemesis_wipe.c: lost disks */

const char *nemesis_wipe_unable (struct nemesis *run);
uint64_t nemesis_wipe_on (struct nemesis *run);
void nemesis_wipe_off (struct nemesis *run);
/* The node that is being replaced, 0: none. Meanwhile no other disk may lose anything. */
uint32_t nemesis_wipe_node (void);
/* The node must not be started now: the cluster does not know yet that it comes back empty. */
bool nemesis_wipe_holds (uint32_t node);
/* What is to be done next; nemesis_nodes_watch calls it. */
void nemesis_wipe_step (struct nemesis *run);
/* Waits until a replacement that is under way is over. False: it is not, which is noted as broken. */
bool nemesis_wipe_finish (struct nemesis *run, uint64_t timeout_ms);

/* ---- nemesis_guest.c, nemesis_readdress.c: a node more, a node elsewhere */

const char *nemesis_join_unable (struct nemesis *run);
uint64_t nemesis_join_on (struct nemesis *run);
void nemesis_join_off (struct nemesis *run);
/* What is to be done next; nemesis_nodes_watch calls it. */
void nemesis_guest_step (struct nemesis *run);
bool nemesis_guest_is_there (void);
/* Has it leave, and waits until it has. False: it does not, which is noted as broken. */
bool nemesis_guest_finish (struct nemesis *run, uint64_t timeout_ms);
const char *nemesis_readdress_unable (struct nemesis *run);
uint64_t nemesis_readdress_on (struct nemesis *run);
void nemesis_readdress_off (struct nemesis *run);

/* ---- nemesis_resize.c: another replication factor */

const char *nemesis_resize_unable (struct nemesis *run);
uint64_t nemesis_resize_on (struct nemesis *run);
void nemesis_resize_off (struct nemesis *run);
void nemesis_resize_step (struct nemesis *run);
/* After healing: waits until the cluster has its first factor again. False: the run is broken. */
bool nemesis_resize_finish (struct nemesis *run, uint64_t timeout_ms);

/* ---- nemesis_run.c, nemesis_failover.c, nemesis_main.c */

int nemesis_main (int argc, char **argv); /* every command but `scenario` */
enum nemesis_exit nemesis_run (struct nemesis *run);
/* Has chaos_report write report.html into the folder of a finished run. */
bool nemesis_report (const char *bin, const char *folder);
enum nemesis_exit nemesis_failover (struct nemesis *run);
/* Cluster, network, nodes: ready. Used by both. */
bool nemesis_up (struct nemesis *run);

/* The parts of nemesis_run after nemesis_up, in their order; a scenario uses them too. Without clients there is no load. */
struct nemesis_verdict {
    int checked;      /* the checker's exit status; -1: it did not run */
    bool feed_judged; /* the reader of the feed came to a verdict */
};
/* What a client of the cluster needs in its environment; NULL: it could not be made. */
const char *const *nemesis_client_environment (struct nemesis *run);
bool nemesis_load_start (struct nemesis *run);
/* Watches the nodes and the load. False: the load has died, the run was interrupted, or run->over. */
bool nemesis_tick (struct nemesis *run);
bool nemesis_random_faults (struct nemesis *run);
/* Heals everything. False: not every node became ready, which is noted as broken. */
bool nemesis_recover (struct nemesis *run);
/* Ends the load and reads everything again. False: the history is not complete. */
bool nemesis_load_finish (struct nemesis *run, bool ready, struct nemesis_verdict *verdict);
/* Stops the nodes, and has a complete history checked. */
void nemesis_judge (struct nemesis *run, bool complete, struct nemesis_verdict *verdict);

/* Starts a process that removes the folder when the returned descriptor closes, unless a byte came first. -1: failed. */
int nemesis_janitor (const char *folder);
void nemesis_catch_signals (void);
/* Finds out what the families in the options need: private mounts and the preloaded library. */
void nemesis_probe (struct nemesis *run);
/* Kills whatever still runs, and closes the journal. */
void nemesis_close (struct nemesis *run);

#endif
