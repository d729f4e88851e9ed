/* maitre-sandbox: a temporary cluster for users' tests. README.md explains the design.
 *
 * Not pure. Thread safety: the server's main thread owns struct sandbox; the proxy and the mail server have a thread each.
 *
 * Invariants
 *  1. It acts only on processes that it started and on a folder that it created.
 *  2. It listens and connects only on loopback and in that folder.
 */
#ifndef MAITRED_ROUTER_SANDBOX_SANDBOX_H
#define MAITRED_ROUTER_SANDBOX_SANDBOX_H

#include <limits.h>
#include <maitre.h>
#include <sys/types.h>

#include "router/sandbox/faults.h"
#include "schemas/runtime/sandbox.h"

/* Clients know only the first address, where the proxy listens on the nodes' client ports. */
#define SANDBOX_HOST "127.0.0.1"
#define SANDBOX_NODE_HOST "127.0.0.2"
#define SANDBOX_TOKEN_SIZE 1026
#define SANDBOX_PATH_SIZE (PATH_MAX + 64)

struct sandbox_options {
    uint32_t nodes, shards;
    bool gateway, worker;
    char **worker_options; /* ends with NULL */
};

struct sandbox_node {
    pid_t pid; /* 0: it does not run */
    uint16_t client_port, peer_port, gossip_port;
};

/* The server's working directory is the folder. */
struct sandbox {
    struct sandbox_options options;
    char folder[PATH_MAX], programs[PATH_MAX], clock_library[SANDBOX_PATH_SIZE];
    struct sandbox_clock *clock;
    uint32_t rounds; /* how often the clock was moved */
    struct sandbox_node nodes[SANDBOX_NODES_MAX];
    pid_t gateway, worker;
    uint16_t gateway_port, mail_port;
    char url[32];
    char own_token[SANDBOX_TOKEN_SIZE]; /* of the sandbox and the worker: no fault affects it */
    char token[SANDBOX_TOKEN_SIZE];     /* of the test */
    struct maitre *client;
    struct faults faults;
    struct proxy *proxy;
    enum status status; /* of the reply that is being prepared */
    char reply[SANDBOX_MESSAGE_SIZE - 8];
};

/* ---- server.c */

/* Starts everything, reports to the owner, and serves requests until the process is killed. */
__attribute__ ((noreturn)) void server_run (struct sandbox *sandbox);
/* Sends the prepared reply. */
void server_reply (const struct sandbox *sandbox, int fd);

/* ---- requests.c: carries out one request, and prepares its reply */

void requests_handle (struct sandbox *sandbox, char *request);

/* ---- system.c. Here and below, a function that returns false has prepared a failure as the reply. */

bool sandbox_fail (struct sandbox *sandbox, enum status status, const char *format, ...)
    __attribute__ ((format (printf, 3, 4)));
bool sandbox_answer (struct sandbox *sandbox, const char *format, ...) __attribute__ ((format (printf, 2, 3)));
uint64_t system_now_ms (void); /* monotonic */
uint64_t system_deadline_ms (void);
/* Pauses briefly in a loop that waits for `what`. It fails after the deadline, or if a process has ended by itself. */
bool system_wait (struct sandbox *sandbox, uint64_t deadline_ms, const char *what);
bool system_append_file (struct sandbox *sandbox, const char *path, const char *format, ...)
    __attribute__ ((format (printf, 3, 4)));
/* Copies the rest of the file's first line that begins with `prefix`. */
bool system_read_line (struct sandbox *sandbox, const char *path, const char *prefix, char *line, size_t size);

/* Finds a free port and keeps it from other programs for as long as this process lives. */
bool system_reserve_port (struct sandbox *sandbox, uint16_t *port);
/* These return a socket, or -1. */
int system_listen (uint16_t port);
int system_connect (const char *host, uint16_t port);

/* Runs the program argv[0] from the folder of programs with the sandbox's clock, and its output in NAME.log. */
bool system_spawn (struct sandbox *sandbox, const char *name, uint32_t node, const char *const argv[], pid_t *pid);
/* Waits until it exits with 0. */
bool system_join (struct sandbox *sandbox, const char *name, pid_t pid);
/* Sends the signal, waits until it has ended, and sets *pid to 0. */
void system_stop (pid_t *pid, int signal);

/* ---- folder.c */

/* Creates the folder, locked by this process, and removes those that no process has locked. */
bool folder_create (struct sandbox *sandbox);
void folder_remove (const char *path);

/* ---- nodes.c */

bool nodes_start (struct sandbox *sandbox);
/* Waits until every shard has accepted a write, and creates the test's API key. */
bool nodes_prepare (struct sandbox *sandbox);
bool nodes_kill_leader (struct sandbox *sandbox, uint32_t placement_hash, uint32_t *node);
bool nodes_restart (struct sandbox *sandbox);
/* Fails if so many nodes are dead that a shard may have no majority. */
bool nodes_check_quorum (struct sandbox *sandbox);

/* ---- progress.c: waiting for a state of the cluster */

/* Waits until a running node leads the shard. */
bool progress_find_leader (struct sandbox *sandbox, uint32_t shard, uint32_t *node);
/* Waits until every shard of a new cluster has a leader, and speeds up the nodes' timers meanwhile. */
bool progress_await_elections (struct sandbox *sandbox);
/* Waits until the running nodes agree on the leaders, and have applied what is committed. */
bool progress_await_replicas (struct sandbox *sandbox);
/* Waits until all deadlines up to the log time `until_ms` are processed. */
bool progress_await_deadlines (struct sandbox *sandbox, uint64_t until_ms);

/* ---- time_control.c */

#define TIME_CONTROL_STEP_MS_MIN 1000 /* a node ignores shorter suspensions */
#define TIME_CONTROL_MS_MAX (UINT64_C (3660) * 86400000)

bool time_control_init (struct sandbox *sandbox);
/* Lets a moment pass for the nodes' timers, so that a new cluster does not spend its election timeout in real time. */
void time_control_hurry (struct sandbox *sandbox);
bool time_control_advance (struct sandbox *sandbox, uint64_t by_ms);
bool time_control_settle (struct sandbox *sandbox);

/* ---- services.c: the gateway and the worker. Each function does nothing if its service is not wanted. */

bool services_start_gateway (struct sandbox *sandbox);
bool services_await_gateway (struct sandbox *sandbox);
/* Stops the worker if it runs, and runs one that exits when nothing is due. */
bool services_drain_worker (struct sandbox *sandbox);
bool services_start_worker (struct sandbox *sandbox);

/* ---- mailbox.c, proxy.c: each starts a thread that runs until the process ends */

bool mailbox_start (struct sandbox *sandbox);
bool proxy_start (struct sandbox *sandbox);
/* Sends all delayed calls on. */
void proxy_release (struct proxy *proxy);

#endif
