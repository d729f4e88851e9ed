/* One client's connection to one node, as the proxy sees it: it passes messages on, and applies the faults to them.
 *
 * It uses no socket or clock. Thread safety: one thread.
 *
 * Invariants
 *  1. A message without an affected call passes unchanged and in order.
 *  2. Memory is bounded: a relay that holds RELAY_BYTES_MAX for one side takes nothing more from the other.
 */
#ifndef MAITRED_ROUTER_SANDBOX_RELAY_H
#define MAITRED_ROUTER_SANDBOX_RELAY_H

#include "router/sandbox/faults.h"
#include "router/sandbox/stream.h"

#define RELAY_BYTES_MAX ((size_t) 64 << 20)
#define RELAY_LOSING_MAX 64

enum relay_side { RELAY_CLIENT, RELAY_NODE, RELAY_SIDES };

/* All zero is a new one. */
struct relay {
    struct buffer from[RELAY_SIDES], to[RELAY_SIDES];
    size_t greeted[RELAY_SIDES];   /* bytes of each side's greeting that have passed */
    struct relay_delayed *delayed; /* by their time */
    size_t delayed_bytes;
    uint64_t losing[RELAY_LOSING_MAX]; /* a ring: 1 + the number of each call whose answer is to be lost */
    uint64_t losing_count;
};

/* Takes bytes from one side, and adds what follows from them to `to`. */
void relay_receive (
    struct relay *relay, struct faults *faults, enum relay_side side, struct bytes bytes, uint64_t now_ms);
/* Sends on the delayed calls that are due. Returns the time of the next one, or UINT64_MAX. */
uint64_t relay_send_due (struct relay *relay, uint64_t now_ms);
bool relay_accepts (const struct relay *relay, enum relay_side side);
/* True if the connection must be closed: a message is too large, or there was no memory. */
bool relay_is_broken (const struct relay *relay);
void relay_close (struct relay *relay);

#endif
