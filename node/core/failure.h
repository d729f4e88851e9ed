/* How a node ends that cannot go on: exit codes, why a start failed, and the halt of one that runs.
 *
 * Room: node/core. Thread safety: any thread.
 */
#ifndef MAITRED_NODE_CORE_FAILURE_H
#define MAITRED_NODE_CORE_FAILURE_H

/* Exit codes of a start that failed, and of a node that had to stop. */
enum node_exit {
    NODE_EXIT_OK = 0,
    NODE_EXIT_CONFIG = 2,    /* bad option or configuration file */
    NODE_EXIT_PORT = 3,      /* a port is in use */
    NODE_EXIT_FOLDER = 4,    /* data folder in use, or another cluster's or node's */
    NODE_EXIT_KEY = 5,       /* a key file is missing or not acceptable */
    NODE_EXIT_DAMAGE = 6,    /* the data folder is damaged */
    NODE_EXIT_RESOURCES = 7, /* memory, descriptors, disk */
    NODE_EXIT_HALTED = 70,   /* node_halt */
    NODE_EXIT_AGAIN = 100,   /* never seen outside: the process starts over, for this node was replaced */
};

struct node_error {
    enum node_exit exit;
    char text[1024]; /* for people; ends with what to do next */
};

/* Why a start failed; returns false. */
__attribute__ ((format (printf, 3, 4))) bool node_fail (
    struct node_error *error, enum node_exit code, const char *format, ...);

/* Ends the process at once: after a failed sync, damage or an entry that is not understood nothing more may leave it. */
__attribute__ ((noreturn, format (printf, 1, 2))) void node_halt (const char *format, ...);

#endif
