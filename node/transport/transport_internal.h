/* What transport.c, transport_gossip.c and transport_link.c share.
 *
 * Room: node/transport, internal.
 */
#ifndef MAITRED_NODE_TRANSPORT_INTERNAL_H
#define MAITRED_NODE_TRANSPORT_INTERNAL_H

#include <czmq.h>

#include "node/transport/transport.h"
#include "node/transport/transport_outbox.h"
#include "node/transport/transport_recall.h"
#include "node/transport/transport_strangers.h"
#include "router/front/zap.h"
#include "schemas/runtime/arena.h"

#define GOSSIP_QUEUE_MAX 256
#define TRANSPORT_EVENTS_MAX 1024 /* waiting to be taken; a peer brings four at a time at most */

/* A connection to one endpoint of a peer. ZeroMQ repairs it by itself, but gives up for good after what it calls a violation
 * of the protocol: a key that is refused, a stranger on the port, a damaged frame. So one that ended, and is not up again
 * soon, is dialled anew. */
struct link {
    zsock_t *socket, *monitor; /* NULL: not open */
    const char *endpoint;      /* the peer's */
    uint32_t key;              /* which of the peer's it is dialled by */
    enum { LINK_DIALLING, LINK_UP, LINK_ENDED, LINK_OVERDUE, LINK_HUNG_UP } state;
};

struct peer {
    uint32_t node; /* 0: nobody */
    bool up;       /* the data link, as far as it was told */
    bool lost;     /* TRANSPORT_LOST is due */
    struct link data, bulk, gossip;
    struct outbox now, after, sealed, chunks;
    struct recall recall;
    char peer_endpoint[TRANSPORT_ENDPOINT_BYTES_MAX + 1];
    char gossip_endpoint[TRANSPORT_ENDPOINT_BYTES_MAX + 1];
    char peer_at[TRANSPORT_ENDPOINT_BYTES_MAX + 1],
        gossip_at[TRANSPORT_ENDPOINT_BYTES_MAX + 1]; /* dialled; "": not yet */
};

/* Of each node, dialled or not. */
struct peer_keys {
    bool said; /* else whoever the ZAP handler lets in may speak */
    size_t count;
    uint8_t keys[TRANSPORT_KEYS_MAX][TRANSPORT_KEY_BYTES];
    char names[TRANSPORT_KEYS_MAX][ZAP_NAME_BYTES_MAX + 1]; /* of connections by them */
};

struct transport {
    struct outbox_sender sender;
    uint32_t heartbeat_ms;
    bool recalls; /* transport_own_turn */
    uint64_t turn;
    bool curve;
    uint8_t public_key[TRANSPORT_KEY_BYTES], secret_key[TRANSPORT_KEY_BYTES];
    struct zap *zap;
    zsock_t *data, *gossip;
    struct strangers at_data, at_gossip;
    zmq_msg_t frame, gossip_frame; /* lent out */
    zmq_msg_t gossip_from;         /* the connection that the last one came by */
    uint32_t answers_next;         /* the peer whose gossip link is next to be looked at for an answer */
    struct peer *peers;            /* by node number */
    uint32_t nodes_max;            /* highest node number dialled */
    struct peer_keys keys[TRANSPORT_PEERS_MAX + 2]; /* by node number */
    struct outbox *reserved;
    bool sealed;
    bool lost; /* of some peer */
    struct transport_event events[TRANSPORT_EVENTS_MAX];
    size_t events_first, events_count;
    struct arena arena;
    uint64_t arena_memory[PEER_FRAME_ARENA_MAX / sizeof (uint64_t) + 1];
    struct transport_stats stats;
    char peer_endpoint[TRANSPORT_ENDPOINT_BYTES_MAX + 1];
    char gossip_endpoint[TRANSPORT_ENDPOINT_BYTES_MAX + 1];
};

/* Dials `endpoint`, which must outlive the link. RESOURCE_EXHAUSTED; INVALID_ARGUMENT: a bad endpoint. */
WARN_UNUSED enum status transport_link_open (
    struct transport *transport, const struct peer *peer, struct link *link, const char *endpoint, uint32_t queue_max);
void transport_link_close (struct link *link);

/* The next change; false when there is none. *up twice in a row: one connection has taken the place of another. */
bool transport_link_next (struct link *link, bool *up);

/* About ten times a second, after the changes were taken. */
void transport_link_tick (const struct transport *transport, const struct peer *peer, struct link *link);

void transport_link_hang_up (struct link *link);
void transport_link_dial (const struct transport *transport, const struct peer *peer, struct link *link);

/* The node of a received message by the connection's key, 0 when not known. */
uint32_t transport_sender (zmq_msg_t *frame);

/* Receives the last part of a message that came to a port, and drops any other parts. `from`: the connection's identity; may be
 * NULL. -1 nothing there, 0 malformed, 1 taken. */
int transport_take (struct transport *transport, struct strangers *port, zmq_msg_t *frame, zmq_msg_t *from);

#endif
