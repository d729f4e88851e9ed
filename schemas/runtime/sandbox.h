/* What a sandbox (router/sandbox) and libmaitre agree on. Nodes use none of it.
 *
 * A sandbox is a folder with a client file, a clock file and a control socket. Requests and replies on the socket are one
 * SEQPACKET message each: "VERB ARGUMENT ..." and "STATUS TEXT", where STATUS is a number from status.h.
 *
 * Thread safety: each field of the clock is atomic, and the nodes change only `waiting`.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_SANDBOX_H
#define MAITRED_SCHEMAS_RUNTIME_SANDBOX_H

#include <stdatomic.h>
#include <stdint.h>

#define SANDBOX_CLIENT_FILE "cluster.client"
#define SANDBOX_CLOCK_FILE "clock"
#define SANDBOX_CONTROL_SOCKET "control"
#define SANDBOX_MAIL_FOLDER "mail"
#define SANDBOX_MESSAGE_SIZE 4096
#define SANDBOX_NODES_MAX 7
#define SANDBOX_SHARDS_MAX 64

/* maitre-sandbox reports its start on this descriptor, and ends when the other side closes it. */
#define SANDBOX_OWNER_FD 3

/* The client file of a sandbox has the line "# sandbox". */
#define SANDBOX_CLIENT_FILE_MARK "sandbox"
/* The message of an injected failure begins with this. Every retry of that call would fail in the same way, so a handle of
 * a sandbox returns at once what it would return at the call's deadline. */
#define SANDBOX_FAULT_PREFIX "sandbox: "

/* For the preloaded clock library: the path of the clock file, and the number of the node, if the process is one. */
#define SANDBOX_CLOCK_VARIABLE "MAITRE_SANDBOX_CLOCK"
#define SANDBOX_NODE_VARIABLE "MAITRE_SANDBOX_NODE"

/* The content of the clock file, which all processes map. */
struct sandbox_clock {
    _Atomic uint64_t offset_ms;  /* how far the sandbox is ahead of the machine */
    _Atomic uint64_t hurried_ms; /* the part of it by which the nodes' monotonic clocks are ahead too */
    /* While round is not 0, a node stops at the start of its next loop iteration and copies it to waiting[node - 1]. */
    _Atomic uint32_t round, waiting[SANDBOX_NODES_MAX];
};

#endif
