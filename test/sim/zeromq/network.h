/* The paths between simulated machines. Each direction has its own. */
#ifndef MAITRED_TEST_SIM_ZEROMQ_NETWORK_H
#define MAITRED_TEST_SIM_ZEROMQ_NETWORK_H

#include "test/sim/os/os.h"

struct network_path {
    bool cut;                     /* TCP sends the data again until the heartbeats give up */
    uint64_t delay_us, jitter_us; /* in addition to those of a local network */
    uint32_t loss_one_in;         /* a lost packet delays its connection until it is sent again */
    /* TCP does neither of these, but a message can be sent again or be overtaken over another connection. */
    uint32_t duplicate_one_in, straggler_one_in;
};

struct network {
    struct network_path paths[OS_MACHINES][OS_MACHINES];
    size_t buffer_bytes; /* that the kernel takes for a connection, beyond ZeroMQ's own queue */
};

extern struct network network;

/* Breaks all connections between two machines. */
void network_reset (uint32_t a, uint32_t b);

#endif
