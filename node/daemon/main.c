/* maitred: one node of the cluster. */
#include <getopt.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/daemon/allow_faults.h"
#include "node/daemon/create_cluster.h"
#include "node/daemon/credentials.h"
#include "node/daemon/first_node.h"
#include "node/daemon/found.h"
#include "node/daemon/heap.h"
#include "node/daemon/join.h"
#include "node/daemon/memory_keeper.h"
#include "node/daemon/package.h"
#include "node/daemon/retire.h"
#include "node/daemon/service_key.h"
#include "node/daemon/snapshot.h"
#include "node/daemon/verify.h"
#include "node/daemon/wait_for_address.h"
#include "node/engine/engine.h"
#include "node/failpoint/failpoint.h"
#include "node/upkeep/service_failures.h"
#include "router/front/safe_socket.h"
#include "schemas/runtime/planted.h"
#include "node/daemon/text_out.h"
#include "schemas/safeguard/safeguard.h"

static struct engine *running;
static volatile sig_atomic_t asked_to_stop;

static void on_signal (int number)
{
    (void) number;
    asked_to_stop = 1;
    if (running != NULL)
        engine_stop (running);
}

static void usage (FILE *out)
{
    fprintf (out, "usage: maitred [--new ...]            run a one-node cluster, creating it if\n"
                  "                                      needed (see maitred --new --help)\n"
                  "       maitred setup --help           set up this machine's services\n"
                  "       maitred --config FILE          run a node\n"
                  "           [--election-timeout MS]    override cluster/election_timeout_ms\n"
                  "       maitred --check-config FILE    check a configuration and the files that\n"
                  "                                      it names, then exit\n"
                  "       maitred service-key --help     make a key for a gateway or a worker\n"
                  "       maitred create-cluster --help  create the files for a new cluster\n"
                  "       maitred join --help            join a running cluster with an invitation\n"
                  "       maitred client-file FILE       write a client file with the current nodes\n"
                  "       maitred admin-token            print an administrator's token for an hour\n"
                  "       maitred verify DIR             check the data folder of a stopped node\n"
                  "       maitred snapshot --help        verify, restore, rewind or salvage backups\n"
                  "       maitred retire --help          keep a replaced cluster from starting\n"
                  "       maitred --failpoints           list the fault injection points for tests\n"
                  "       maitred --version | --help\n\n"
                  "example: maitred create-cluster --dir ./cluster --nodes 3\n"
                  "         maitred --config ./cluster/node-1.conf\n\n"
                  "SIGTERM or SIGINT shuts the node down gracefully: it transfers the leadership of\n"
                  "its shards and finishes the calls in progress. A second signal stops it at once.\n\n"
                  "MAITRED_FAILPOINTS=\"NAME=ACTION;...\" sets failpoints at startup, if the\n"
                  "configuration has faults = 1.\n\n"
                  "exit codes:\n"
                  "  0   stopped normally\n"
                  "  2   invalid option or configuration\n"
                  "  3   a port is in use\n"
                  "  4   problem with the data folder\n"
                  "  5   problem with the keys\n"
                  "  6   corrupt data\n"
                  "  7   out of memory or file descriptors, or the output could not be written\n"
                  "  70  halted after a failure\n");
}

/* While the process starts over a request to stop waits, and is not lost: it is pending over the exec. */
static void hold_signals (int how)
{
    sigset_t stop;
    sigemptyset (&stop);
    sigaddset (&stop, SIGTERM);
    sigaddset (&stop, SIGINT);
    sigprocmask (how, &stop, NULL);
}

static int run (const struct node_config *config)
{
    struct node_error error;
    wait_for_address (config);
    service_failures_catch_signals ();
    if (!engine_open (config, &running, &error)) {
        text_out_error ("maitred", error.text);
        return error.exit;
    }
    /* State, and as much again for logs and RocksDB. Only now, so that a small node stays small. */
    heap_use_huge_pages (2 * config->limits.memory_mib * 1024 * 1024);
    struct sigaction action = {.sa_handler = on_signal};
    sigaction (SIGTERM, &action, NULL);
    sigaction (SIGINT, &action, NULL);
    hold_signals (SIG_UNBLOCK);
    enum node_exit code = engine_run (running);
    struct engine *engine = running;
    running = NULL;
    engine_close (&engine);
    return code;
}

/* Name, what it may do, when it is passed, what stands there: a line each, tabs between them. */
static void list_failpoints (void)
{
    for (unsigned id = 0; id < FAILPOINT_COUNT; id++) {
        struct failpoint_row row;
        failpoint_row ((enum failpoint_id) id, &row);
        printf ("%s\t%s\t%s\t%s\n", row.name, failpoint_may_name (row.may), row.when, row.what);
    }
}

/* 0 after printing an error. */
static uint32_t read_election_timeout (const char *text)
{
    char *end;
    unsigned long ms = strtoul (text, &end, 10);
    if (*end == '\0' && ms >= ELECTION_TIMEOUT_MS_MIN && ms <= ELECTION_TIMEOUT_MS_MAX)
        return (uint32_t) ms;
    fprintf (stderr, "maitred: --election-timeout takes milliseconds, from %d to %d\n", ELECTION_TIMEOUT_MS_MIN,
        ELECTION_TIMEOUT_MS_MAX);
    return 0;
}

/* The systemd unit and scripts/cluster identify themselves, so that the status can advise the right command. */
static const char *start_command (void)
{
    const char *starter = getenv ("MAITRED_STARTED_BY");
    if (starter == NULL)
        return NULL;
    if (strcmp (starter, "systemd") == 0)
        return "systemctl start maitred@";
    return strcmp (starter, "scripts/cluster") == 0 ? "scripts/cluster start " : NULL;
}

static int load_and_run (const char *path, bool check_only, uint32_t election_timeout_ms)
{
    static struct node_config config; /* large */
    struct node_config_error error;
    if (node_config_load (path, &config, &error) != STATUS_OK) {
        text_out_error ("maitred", error.text);
        return error.memory ? NODE_EXIT_RESOURCES : error.key ? NODE_EXIT_KEY : NODE_EXIT_CONFIG;
    }
    if (election_timeout_ms != 0)
        config.election_timeout_ms = election_timeout_ms;
    config.start_command = start_command ();
    event_log_setup (config.log_level, config.node);
    if (check_only) {
        printf ("%s: node %u of %u, %u shards, CURVE %s\n", path, config.node, config.nodes.node_count, config.shards,
            config.curve ? "on" : "off");
        node_config_close (&config);
        return NODE_EXIT_OK;
    }
    int code =
        !allow_faults (config.faults) || !retire_check (&config) ? NODE_EXIT_CONFIG : first_node_check (&config, path);
    if (code != NODE_EXIT_OK) {
        node_config_close (&config);
        return code;
    }
    safeguard_server ();
    memory_keeper_start ();
    code = run (&config);
    memory_keeper_stop ();
    return code;
}

/* The same process image once more: nothing of the old one is left to be cleaned up, and who watches sees no end. */
static int again (char **argv)
{
    char path[4096];
    hold_signals (SIG_BLOCK);
    if (asked_to_stop)
        return NODE_EXIT_OK;
    ssize_t len = readlink ("/proc/self/exe", path, sizeof path - 1);
    path[len > 0 ? len : 0] = '\0';
    if (access (path, X_OK) == 0)
        execv (path, argv); /* by its name, so that it is called the same in a list of processes */
    execv ("/proc/self/exe", argv);
    perror ("maitred: it cannot start again by itself, start it");
    return NODE_EXIT_RESOURCES;
}

/* A new node runs as it will from then on: who looks at its command line sees no invitation. */
static int make_and_run (int argc, char **argv)
{
    static char name[] = "maitred", option[] = "--config", path[PATH_MAX];
    int code = strcmp (argv[0], "join") == 0 ? join_cluster (argc, argv, path) : found_cluster (argc, argv, path);
    return code != NODE_EXIT_OK || path[0] == '\0' ? code : again ((char *[]){name, option, path, NULL});
}

#ifdef MAITRED_PLANTED
/* Of real nodes the environment chooses the bug, for tests of scripts/chaos: none, or one of schemas/runtime/planted.h. */
static bool plant (const char *name)
{
#define NAME(name) #name,
    static const char *const names[] = {"", PLANTED_LIST (NAME)};
#undef NAME
    if (name == NULL || name[0] == '\0')
        return true;
    for (int i = 1; i < (int) PLANTED_COUNT; i++) {
        if (strcmp (names[i], name) != 0)
            continue;
        planted_chosen = (enum planted) i;
        return true;
    }
    fprintf (stderr, "maitred: MAITRED_PLANT=%s: there is no such bug\n", name);
    return false;
}
#endif

int main (int argc, char **argv)
{
    static const struct option options[] = {
        {"config", required_argument, NULL, 'c'},
        {"check-config", required_argument, NULL, 'k'},
        {"election-timeout", required_argument, NULL, 'e'},
        {"failpoints", no_argument, NULL, 'f'},
        {"version", no_argument, NULL, 'v'},
        {"help", no_argument, NULL, 'h'},
        {NULL, 0, NULL, 0},
    };
    safeguard_program (NODE_EXIT_RESOURCES);
    signal (SIGPIPE, SIG_IGN); /* a reader that leaves must not interrupt a join or a restore */
    safe_socket_prepare ();
#ifdef MAITRED_PLANTED
    fputs ("maitred: THIS BUILD HAS PLANTED BUGS (MAITRED_PLANTED): it is for testing the tests, never for data\n",
        stderr);
    if (!plant (getenv ("MAITRED_PLANT")))
        return 2;
#endif
    if (argc > 1 && strcmp (argv[1], "setup") == 0)
        return package_run_setup (argv + 1);
    if (argc > 1 && strcmp (argv[1], "service-key") == 0)
        return service_key_command (argc - 1, argv + 1);
    if (argc > 1 && strcmp (argv[1], "create-cluster") == 0)
        return create_cluster (argc - 1, argv + 1);
    if (argc > 1 && strcmp (argv[1], "join") == 0)
        return make_and_run (argc - 1, argv + 1);
    if (argc == 1 || strcmp (argv[1], "--new") == 0)
        return make_and_run (argc == 1 ? 1 : argc - 1, argc == 1 ? argv : argv + 1);
    if (argc > 1 && strcmp (argv[1], "client-file") == 0)
        return credentials_client_file (argc - 1, argv + 1);
    if (argc > 1 && strcmp (argv[1], "admin-token") == 0)
        return credentials_admin_token (argc - 1, argv + 1);
    if (argc > 1 && strcmp (argv[1], "verify") == 0)
        return verify_folder (argc - 1, argv + 1);
    if (argc > 1 && strcmp (argv[1], "snapshot") == 0)
        return snapshot (argc - 1, argv + 1);
    if (argc > 1 && strcmp (argv[1], "retire") == 0)
        return retire_command (argc - 1, argv + 1);
    const char *config = NULL;
    bool check_only = false;
    uint32_t election_timeout_ms = 0;
    int choice;
    while ((choice = getopt_long (argc, argv, "c:h", options, NULL)) != -1) {
        switch (choice) {
        case 'c':
            config = optarg;
            break;
        case 'k':
            config = optarg;
            check_only = true;
            break;
        case 'e':
            election_timeout_ms = read_election_timeout (optarg);
            if (election_timeout_ms == 0)
                return NODE_EXIT_CONFIG;
            break;
        case 'f':
            list_failpoints ();
            return NODE_EXIT_OK;
        case 'v':
            printf ("maitred %s\n", MAITRED_VERSION);
            return NODE_EXIT_OK;
        case 'h':
            usage (stdout);
            return NODE_EXIT_OK;
        default:
            usage (stderr);
            return NODE_EXIT_CONFIG;
        }
    }
    if (config == NULL || optind < argc) {
        usage (stderr);
        return NODE_EXIT_CONFIG;
    }
    int code = load_and_run (config, check_only, election_timeout_ms);
    return code == NODE_EXIT_AGAIN ? again (argv) : code;
}
