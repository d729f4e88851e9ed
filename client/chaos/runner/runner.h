/* maitre chaos: runs a scenario file on real nodes, with the nemesis, the load and the checker of client/chaos.
 *
 * Linux only; one thread. Each run has a process of its own, because the nemesis keeps state for its whole life.
 *
 *   runner_main.c      options and the file              runner_steps.c     events, and the faults that follow them
 *   runner_folder.c    a run's process and folder        runner_command.c   the user's commands
 *   runner_run.c       one run from start to end         runner_findings.c  expectations and implied checks
 *   runner_shrink.c    repeated runs with fewer faults   runner_result.c    the summary and result.json
 *   runner_providers.c the shards of named providers     runner_services.c  the gateway and the worker
 *   runner_members.c   adding and removing nodes         runner_play.c      the playground's keys, as steps
 *   runner_screen.c    the playground's terminal         runner_upgrade.c   builds, and rolling upgrades
 *   runner_joint.c     the steps of a joint booking
 *
 * Invariants
 *   1. No process outlives the run, however it ends. That includes everything that the user's commands started.
 *   2. The folder of a run that was interrupted or killed is removed.
 *   3. A finding passes only if something was checked, and its detail says what that was.
 */
#ifndef MAITRED_CLIENT_CHAOS_RUNNER_H
#define MAITRED_CLIENT_CHAOS_RUNNER_H

#include <stdatomic.h>

#include "client/chaos/nemesis/nemesis.h"
#include "client/chaos/history/tally.h"

#define RUNNER_TICK_MS 5
#define RUNNER_OPEN_ENDED_MS 600000 /* the time limit of whatever has no duration */
#define RUNNER_DETAIL_SIZE 900
#define RUNNER_ROLES_FILE "roles.chaos" /* the schedule with the leaders and followers that the scenario names */
#define RUNNER_FINDINGS_MAX (SCRIPT_EXPECTATIONS_MAX + SCRIPT_COMMANDS_MAX + 8)
#define RUNNER_GATEWAY_CALLS "gateway-calls.jsonl"

struct runner;

/* Somebody who adds and ends steps while the run is under way. */
struct runner_driver {
    uint32_t steps_max;
    bool (*tick) (struct runner *runner); /* false: the time for faults is over */
    void (*finish) (struct runner *runner);
};

struct runner_options {
    const char *file, *dir;
    const char *text; /* of the file */
    char bin[NEMESIS_PATH];
    bool json, keep, simulate, has_seed, has_shrink;
    uint64_t seed, shrink_runs, nodes, port;
    const struct runner_driver *driver; /* NULL: the file has all steps */
};

/* What a run tells the process that started it. */
struct runner_outcome {
    enum nemesis_exit code;
    uint64_t failures; /* one bit for each kind of finding that failed */
};

/* ---- a command, and the keeper process that runs it and owns all of its descendants */

struct runner_progress { /* shared with the keeper */
    _Atomic uint32_t runs, failures;
    _Atomic int first_code;                   /* of the first failure: the exit status, or 128 + signal */
    _Atomic uint64_t first_ns, first_log_end; /* when it ended, and the size of the log then */
    _Atomic uint64_t last_ns;                 /* when its last run ended */
    _Atomic bool finish;                      /* a `repeat` starts no further run */
    _Atomic bool stopped;                     /* the SIGTERM at the end of the duration killed it */
    _Atomic bool done;
    _Atomic uint32_t kills; /* that the scenario has asked for */
    _Atomic uint32_t holds; /* active faults that keep it from starting again */
};

struct runner_command {
    const struct script_command *line;
    pid_t keeper;
    struct runner_progress *progress; /* NULL: it was never started */
    char log[NEMESIS_PATH];
    uint64_t log_start; /* the size of the log before it started */
    bool terminated, timed_out;
};

/* ---- the gateway or the worker */

struct runner_service {
    pid_t pid;   /* 0: it is not running */
    bool wanted; /* the scenario has it, and it has not ended by itself */
    bool paused, stopping;
};

/* ---- the node that is being added or removed */

enum runner_change_stage { CHANGE_INVITE, CHANGE_JOIN, CHANGE_FILL, CHANGE_REMOVE };

struct runner_change {
    struct runner_step *step; /* NULL: there is none */
    enum runner_change_stage stage;
    uint32_t node;
    pid_t pid; /* of the stage's command; 0: none */
    uint64_t again_ms;
    char invitation[2048], answer[32768];
};

/* ---- the rolling upgrade that is under way */

struct runner_upgrade {
    struct runner_step *step;      /* NULL: there is none */
    uint32_t left;                 /* the set of nodes that still have their old build */
    uint32_t node, starts, deaths; /* the node that is restarting (0: none), and its counts before that */
    uint64_t again_ms;
    char program[NEMESIS_PATH], previous[NEMESIS_PATH];
};

/* ---- a node's failpoints for the steps of a joint booking. Sets have a bit for each of those points */

struct runner_points {
    uint32_t starts;      /* of the node; a restart clears its points */
    uint32_t set, unsure; /* unsure: the command that changes it has not succeeded */
    uint32_t changing;    /* the point of that command */
    pid_t pid;            /* of that command; 0: none */
};

/* ---- steps */

enum runner_step_state { STEP_WAITING, STEP_DUE, STEP_ACTIVE, STEP_ENDED, STEP_MISSED };

struct runner_step {
    const struct script_step *line;
    enum runner_step_state state;
    uint64_t due_ms, retry_ms, began_ms, ended_ms;
    uint64_t effective_ns; /* when its fault had taken effect */
    uint32_t shards[2];    /* of its target and of the other side; 0 for a provider: not known yet */
    uint32_t times;        /* that its fault has begun */
    uint32_t recorded;     /* its position in the schedule, from 1 */
    bool printed;          /* its text has appeared in the command's output */
    struct nemesis_fault fault;
    struct script_command shell; /* these two: for SCRIPT_COMMAND */
    struct runner_command command;
    char failure[RUNNER_DETAIL_SIZE]; /* of its command, or of its change of nodes; "": none */
    const char *obstacle;             /* why it has not begun (static storage) */
    const char *missing;              /* the provider that was not found, if that is the obstacle */
};

/* ---- findings */

enum runner_result { RUNNER_PASSED, RUNNER_FAILED, RUNNER_UNCHECKED };

struct runner_finding {
    uint32_t line; /* 0: implied */
    uint32_t kind; /* the same in every run of a scenario, whichever faults it has; below 64 */
    enum runner_result result;
    bool optional; /* if it is unchecked, the run can still pass */
    char text[SCRIPT_LINE_SIZE], detail[RUNNER_DETAIL_SIZE];
    uint64_t from_ns, to_ns;
};

struct runner_audit {
    bool complete;
    uint64_t kept, lost, unchecked, retried, unknown, unknown_applied, first_lost_ns;
    uint64_t compared, uncompared, duplicates, first_duplicate_ns;
};

struct runner {
    const struct runner_options *options;
    const struct script *script;
    struct nemesis nemesis;
    struct runner_step *steps;
    struct runner_command commands[SCRIPT_COMMANDS_MAX], *main; /* main: the `run` or `repeat`, or NULL */
    struct runner_service gateway, worker;
    pid_t recorder;
    char recorder_url[32];
    struct runner_change change;
    struct runner_upgrade upgrade;
    struct runner_points points[NEMESIS_NODES_MAX + 1];
    struct timings timings;
    struct {
        pid_t pid;         /* 0: none is under way */
        uint32_t position; /* two for each step: its target, and the other side */
        uint64_t next_ms;
    } lookup;         /* of a provider */
    mode_t user_mask; /* the umask for the commands */
    char calls[NEMESIS_PATH];
    struct tally tally; /* of the main command if there is one, otherwise of the load */
    off_t tally_offset, output_offset;
    uint64_t end_ns, limit_ms;
    const char *end_reason;
    struct nemesis_verdict verdict;
    struct runner_audit audit;
    struct runner_finding findings[RUNNER_FINDINGS_MAX];
    uint32_t findings_count;
};

/* ---- runner_main.c */
/* Reads and parses a file, and returns its text. NULL: it has said why not. The caller frees the text, and closes the
 * script in either case. */
char *runner_load (const char *path, struct script *script);
/* The absolute path without the working directory, if it starts with that. */
const char *runner_shown (const char *path);
/* "FILE:LINE: message" on standard error. */
__attribute__ ((format (printf, 3, 4))) void runner_complain (const char *file, uint32_t line, const char *format, ...);

/* ---- runner_folder.c */
/* Runs the script in a new folder, in a process of its own. A quiet run prints into run.log in the folder. */
struct runner_outcome runner_supervise (
    const struct runner_options *options, const struct script *script, const char *folder, bool quiet);
/* Writes report.html. False: it could not be written. */
bool runner_report (const struct runner_options *options, const char *folder);

/* ---- runner_run.c */
/* Whether this user and machine can inject the script's faults. False: it has said why not, with the line. */
bool runner_is_possible (const struct runner_options *options, const struct script *script);
struct runner_outcome runner_run (
    const struct runner_options *options, const struct script *script, const char *folder);

/* ---- runner_shrink.c: for the failed run in that folder */
void runner_shrink (const struct runner_options *options, const char *folder, uint64_t failures);

/* ---- runner_providers.c: finds the shards of the providers that the steps name */
/* False: one is missing, and nothing can create it later. */
bool runner_providers_open (struct runner *runner);
/* Goes on looking for the missing ones, without waiting. */
void runner_providers_advance (struct runner *runner);
void runner_providers_close (struct runner *runner);

/* ---- runner_play.c */
/* Makes the scenario that a playground begins with, which the caller must close, and sets the driver. False: no memory. */
bool runner_play_open (struct runner_options *options, struct script *script);

/* ---- runner_screen.c */
/* Remembers the terminal's settings, before the run's process starts. False: there is no terminal. */
bool runner_screen_init (void);
/* Takes over the terminal at its first call, and keeps it up to date. Returns the key that was pressed, or 0. */
char runner_screen_update (struct runner *runner, uint32_t selected, const char *message);
/* Gives the terminal back, if this process or the run's has taken it. */
void runner_screen_close (void);

/* ---- runner_services.c */
/* Starts those that the scenario has. False: it has said why not. */
bool runner_services_open (struct runner *runner);
/* Brings them into the state that the active faults ask for. */
void runner_services_settle (struct runner *runner);
bool runner_services_ready (const struct runner *runner);
/* Waits until they are ready. If they are not in time, that is noted as broken. */
void runner_services_await (struct runner *runner);
void runner_services_close (struct runner *runner);

/* ---- runner_members.c: one change at a time. It is over when change.step is NULL again */
void runner_members_begin (struct runner *runner, struct runner_step *step);
void runner_members_advance (struct runner *runner);
void runner_members_abandon (struct runner *runner);

/* ---- runner_upgrade.c: one upgrade at a time. It is over when upgrade.step is NULL again */
/* The absolute path of the maitred of a scenario's build. False: there is none. */
bool runner_upgrade_find (const struct runner_options *options, const char *build, char program[NEMESIS_PATH]);
/* Whether that maitred takes the options. `said` gets its version, or else its complaint. */
bool runner_upgrade_probe (const char *program, const char *node_options, char *said, size_t size);
/* False: the build is no longer there. */
bool runner_upgrade_begin (struct runner *runner, struct runner_step *step);
void runner_upgrade_advance (struct runner *runner);
void runner_upgrade_abandon (struct runner *runner);

/* ---- runner_joint.c */
/* Sets the failpoints of the steps at time zero, and waits for that. */
void runner_joint_open (struct runner *runner);
/* NULL: *set has a node that stands at the target's step. Otherwise why there is none. */
const char *runner_joint_choose (const struct runner *runner, const struct script_target *target, uint32_t *set);
/* Sets the failpoints of the steps that are due, clears the others, and resumes nodes that no step waits for. */
void runner_joint_advance (struct runner *runner);
/* Clears all failpoints, and waits for that. */
void runner_joint_close (struct runner *runner);

/* ---- runner_steps.c */
bool runner_steps_open (struct runner *runner);
/* Begins and ends the faults that are due. Returns when the last step changed, or 0 if more is to come. */
uint64_t runner_steps_advance (struct runner *runner);
/* The active step of that kind that has hit the node, or NULL. */
const struct runner_step *runner_steps_find (const struct runner *runner, uint32_t node, enum script_fault_kind kind);
/* Ends the active faults, and leaves the schedule in the words of the scenario. */
void runner_steps_finish (struct runner *runner);
/* Saves schedule.chaos with the nodes that were hit, and RUNNER_ROLES_FILE if a leader or a follower was. */
bool runner_steps_save (struct runner *runner);

/* ---- runner_command.c */
bool runner_command_start (struct runner *runner, struct runner_command *command);
bool runner_command_done (const struct runner_command *command);
/* Kills it and its descendants. That run does not count, and it starts again after as many calls of the second. */
void runner_command_kill (struct runner_command *command);
void runner_command_restart (struct runner_command *command);
/* Waits for its end while the nodes are watched. False: it timed out, and has been killed. */
bool runner_command_wait (struct runner *runner, struct runner_command *command, uint64_t timeout_ms);
/* Lets a `repeat` finish its current run, or sends SIGTERM to a `run`, and waits. */
void runner_command_finish (struct runner *runner, struct runner_command *command);
/* Kills it, and whatever it left running in the background. */
void runner_command_close (struct runner_command *command);
/* The same, and forgets its result. */
void runner_command_reset (struct runner_command *command);
/* How it first failed: the exit status and its last line of output. */
void runner_command_failure (const struct runner_command *command, char *out, size_t size);

/* ---- runner_findings.c, runner_result.c */
void runner_find (struct runner *runner);
/* Writes result.json, and prints it or the summary. */
struct runner_outcome runner_result (struct runner *runner);

#endif
