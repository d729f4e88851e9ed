/* A model of ZeroMQ on the simulated network. ../conformance/zeromq.c compares it with the library.
 *
 * It has ROUTER and DEALER sockets over TCP, monitors and ZAP. CURVE compares keys, but encrypts nothing.
 *
 * Invariants
 *  1. A message arrives whole or not at all.
 *  2. A socket's descriptor is edge-triggered. It is signalled only if the reader had found that pipe empty, and any
 *     call on the socket may clear it.
 *  3. Sockets and pipes are never freed, so an event may refer to one that is closed.
 */
#ifndef MAITRED_TEST_SIM_ZEROMQ_MODEL_H
#define MAITRED_TEST_SIM_ZEROMQ_MODEL_H

#include <zmq.h>

#include "test/sim/zeromq/network.h"

#define KEY_BYTES 32
#define IDENTITY_BYTES 5
#define ENDPOINT_SIZE 128
#define OPTIONS 128

struct frame {
    struct frame *next;        /* of its message */
    const struct pipe *source; /* once it is received */
    bool more;
    size_t len;
    uint8_t data[];
};

struct message {
    struct message *next;
    struct frame *first, *last;
    uint64_t sent_us, due_us;
    size_t bytes;
};

struct queue {
    struct message *first, *last;
    size_t count, bytes;
};

/* One end of a connection. */
struct pipe {
    struct os_descriptor descriptor; /* of TCP */
    struct socket *socket;
    struct pipe *peer, *next;
    struct queue incoming, outgoing;
    enum { PIPE_HANDSHAKE, PIPE_OPEN, PIPE_CLOSED } state;
    bool drained;    /* its reader has found it empty, and has not been told of a message since */
    bool delivering; /* an event will look at `outgoing` */
    uint64_t heard_us;
    uint8_t identity[IDENTITY_BYTES];
    char user[64], address[24]; /* of the other side */
};

struct socket {
    struct os_descriptor descriptor;
    const void *context; /* has its own inproc endpoints; that of CZMQ is the process */
    int type;
    bool closed;
    int64_t options[OPTIONS];
    uint8_t public_key[KEY_BYTES], server_key[KEY_BYTES];
    char zap_domain[16];
    char bound[ENDPOINT_SIZE], dialled[ENDPOINT_SIZE];
    uint16_t port;
    struct pipe *pipes;      /* the next one to read comes first */
    struct pipe *connection; /* of a socket that dials, or the one within its process */
    struct queue backlog;    /* sent without a connection */
    uint64_t dial_ticket;    /* only the event with this tag dials */
    int64_t backoff_ms;
    struct message *sending, *receiving;
    struct pipe *target, *source; /* of these two */
    struct socket *monitor;
    int monitored_events;
};

/* ---- message.c */
struct message *message_new (void);
void message_add (struct message *message, struct bytes data);
void message_free (struct message *message);
struct message *message_copy (const struct message *message);
void queue_push (struct queue *queue, struct message *message);
struct message *queue_pop (struct queue *queue); /* NULL: it is empty */
void queue_clear (struct queue *queue);
/* Replaces its content, and takes the frame. */
void message_set_frame (zmq_msg_t *message, struct frame *frame);

/* ---- socket.c */
struct socket *socket_new (int type);
struct socket *socket_bound_in (const void *context, const char *endpoint);
struct socket *socket_listening_at (uint32_t machine, uint16_t port);
struct pipe *socket_add_pipe (struct socket *socket);
/* Connects two sockets of one process. */
void socket_pair (struct socket *a, struct socket *b);
void socket_report (struct socket *socket, int event, int fd);

/* ---- transfer.c */
void pipe_arrive (struct pipe *pipe, struct message *message);
int socket_events (struct socket *socket);

/* ---- connection.c */
/* Reads tcp://HOST:PORT. *machine is OS_MACHINES if the host is unknown. */
bool connection_parse (const char *endpoint, uint32_t *machine, uint16_t *port);
void connection_dial (struct socket *socket, uint64_t delay_us);
void connection_send (struct pipe *pipe, struct message *message);
void connection_close (struct pipe *pipe);
void connection_authenticated (const struct message *zap_reply);

typeof (zmq_close) simulated_zmq_close;
typeof (zmq_setsockopt) simulated_zmq_setsockopt;
typeof (zmq_send) simulated_zmq_send;
typeof (zmq_msg_recv) simulated_zmq_msg_recv;
typeof (zmq_msg_close) simulated_zmq_msg_close;
typeof (zmq_msg_data) simulated_zmq_msg_data;
typeof (zmq_msg_size) simulated_zmq_msg_size;

#endif
