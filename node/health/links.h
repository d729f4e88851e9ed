/* Measures a node's links to its peers. Each pulse carries the sender's clock, which the peer's next pulse echoes. So
 * the measurement covers both directions of the connections that Raft and forwarded calls use.
 *
 * Module: node/health, pure. Thread safety: no shared state. All zeros is the initial state.
 */
#ifndef MAITRED_NODE_HEALTH_LINKS_H
#define MAITRED_NODE_HEALTH_LINKS_H

#include <stddef.h>
#include <stdint.h>

#define LINKS_BROKEN_MS 2500 /* without an echo; by then gossip suspects a node that has died */

struct peer_link {
    uint64_t peer_ms, received_ms; /* both clocks at the last pulse that is not echoed yet; peer_ms 0: none */
    uint32_t round_trips_ms;       /* a decaying sum */
    uint32_t silent_ms;            /* counted by ticks, so that this node's own pause breaks no link */
    bool is_measured;              /* an echo has come since the peer was last dead or cut off */
    bool is_broken;
};

/* What gossip, which also asks third nodes, knows of the peer. */
enum link_peer { LINK_PEER_GONE, LINK_PEER_SUSPECT, LINK_PEER_ALIVE };

/* The peer's clock at its last pulse, plus the time for which that was held here. 0: there is nothing to echo. */
uint64_t links_echo (struct peer_link *link, uint64_t now_ms);

/* `late_ms` is how late this node's timers are, which is no delay of the network. A round trip counts as at most
 * `most_ms`. */
void links_receive (
    struct peer_link *link, uint64_t sent_ms, uint64_t echo_ms, uint64_t now_ms, uint64_t late_ms, uint64_t most_ms);

void links_tick (struct peer_link *link, enum link_peer peer, uint32_t elapsed_ms, uint32_t broken_ms);

/* The mean round trip within which half of the peers answer, which with this node are a majority. */
uint32_t links_round_trip_ms (const struct peer_link *links, size_t count);

#endif
