/* chaos_simulate: a chaos scenario (client/chaos/script/script.h) in the simulator. client/manual/testing/chaos.md
 * describes it for users.
 *
 *   scenario_plan.c     which lines of the file the simulator can carry out
 *   scenario_play.c     the run: when each step begins and ends, and who leads
 *   scenario_faults.c   a step's fault, in terms of the simulated network, nodes and disks
 *   scenario_clients.c  clients that wait for each write
 *   scenario_result.c   the expectations, and the files of the run's folder
 *
 * Not thread-safe. A set of nodes has the bit 1 << N for node N, and SCRIPT_CLIENTS for the clients.
 *
 * Invariants
 *   1. The file and the seed determine the run, and every byte of its files.
 *   2. Nodes and paths are always as the active steps say, so overlapping faults do not end each other.
 *   3. A run passes only if every fault of the file happened and every expectation was checked.
 */
#ifndef MAITRED_TEST_SIM_SCENARIO_H
#define MAITRED_TEST_SIM_SCENARIO_H

#include "client/chaos/history/opinions.h"
#include "client/chaos/script/script.h"
#include "test/sim/workload/sim_work.h"

#define SCENARIO_TIME_MAX_MS 600000
#define SCENARIO_STEPS_MAX 1000
#define SCENARIO_SHARDS_MAX 33 /* with the system shard */
#define SCENARIO_CLIENTS_MAX 64
#define SCENARIO_TICK_US 1000
#define SCENARIO_NEVER UINT64_MAX

enum scenario_exit { SCENARIO_PASSED = 0, SCENARIO_INCONCLUSIVE = 1, SCENARIO_USAGE = 2, SCENARIO_FAILED = 9 };

enum scenario_state { SCENARIO_WAITING, SCENARIO_ACTIVE, SCENARIO_ENDED, SCENARIO_SKIPPED };

struct scenario_step {
    const struct script_step *script;
    enum scenario_state state;
    uint64_t due_us, began_us; /* SCENARIO_NEVER: its event has not happened; it has not begun */
    uint32_t nodes, others;    /* its two targets, as they were when it began */
    uint32_t unsynced;         /* nodes whose sync is still to fail */
    uint64_t led;              /* the shards that its nodes led then, as bits */
};

struct scenario_client {
    struct scenario *scenario;
    uint64_t gap_began_us; /* SCENARIO_NEVER: its last write was answered */
};

struct scenario {
    const char *path, *dir; /* dir NULL: no files are written */
    uint64_t seed;
    bool json;
    struct script script;
    struct scenario_step *steps;  /* one for each of the script's */
    uint64_t families;            /* of the simulator: drawn at random, or needed by the steps */
    uint32_t random_families;     /* those of the script's that exist here */
    uint32_t clients_count, pace; /* pace: calls a second */

    uint64_t zero_us, end_us; /* 0: not reached yet */
    uint64_t random_counts[SCRIPT_FAMILIES];
    uint32_t leaders[SCENARIO_SHARDS_MAX]; /* 0: none */
    uint64_t terms[SCENARIO_SHARDS_MAX];
    struct scenario_client clients[SCENARIO_CLIENTS_MAX];
    uint64_t answered, failed;     /* writes */
    uint64_t gap_began_us, gap_us; /* the longest */
    struct timings timings;        /* of writes */
    struct opinions opinions;
    FILE *journal, *leaders_file, *calls_file;
};

/* ---- scenario_plan.c */

/* Fills in the steps, and names on standard error each line that is not simulated. False: the scenario cannot run. */
bool scenario_plan (struct scenario *self, const char *text);
/* The simulator's fault families for one kind of the nemesis; 0: it has none. */
uint64_t scenario_families (uint32_t script_family);
bool scenario_injects (const struct script_fault *fault, const char *family);
/* The shard of a leader or follower. The simulator has no provider of that name, so the name's hash selects one. */
uint32_t scenario_shard (const struct scenario *self, const struct script_target *target);

/* ---- scenario_play.c */

void scenario_play (struct scenario *self);

/* ---- scenario_faults.c */

/* False: it cannot begin yet, for example because the shard has no leader. */
bool scenario_fault_begin (struct scenario *self, struct scenario_step *step);
/* Whether a fault that ends by itself has done so. */
bool scenario_fault_is_over (const struct scenario_step *step);
/* Establishes invariant 2. `changed`: a step has begun or ended since the last call. */
void scenario_faults_apply (struct scenario *self, bool changed);

/* ---- scenario_clients.c */

/* Writes that end before zero_us is set are not counted. */
void scenario_clients_start (struct scenario *self);
/* Whether some client has had no answer since that time. */
bool scenario_clients_waiting (const struct scenario *self, uint64_t since_us);
/* Counts the gaps that are still open. */
void scenario_clients_stop (struct scenario *self);

/* ---- scenario_result.c */

/* Creates the folder, if there is to be one, with the scenario's text in it. False: it has said why not. */
bool scenario_files_open (struct scenario *self, const char *text, size_t len);
/* A line of nemesis.jsonl and of standard error. `line` is the scenario's, or 0. */
void scenario_note (struct scenario *self, const char *event, const char *fault, uint32_t line, const char *what);
/* Prints the result, and writes it and the report. `violation` is the simulator's message, or NULL. */
enum scenario_exit scenario_finish (struct scenario *self, const char *violation);

#endif
