/* A client that requires answers, and measures them. It has a hotel of its own in each of the first shards. */
#ifndef MAITRED_TEST_SIM_WORKLOAD_PROBE_H
#define MAITRED_TEST_SIM_WORKLOAD_PROBE_H

#include "test/sim/workload/client.h"

#define PROBE_SHARDS_MAX 3

enum probe_call { PROBE_BOOKING, PROBE_JOINT_BOOKING, PROBE_READ, PROBE_SEARCH, PROBE_CALLS };

uint32_t probe_shards (void); /* its hotels are in the shards from 1 to this one */
void probe_found (struct sim_client *client);

/* One call through that node, with the library's retries. False: client->answer says why it failed. */
bool probe_call (struct sim_client *client, enum probe_call call, uint32_t shard, uint32_t node);

/* Fails the run unless the call succeeds. Returns the microseconds that it took. */
uint64_t probe_require (struct sim_client *client, enum probe_call call, uint32_t shard, uint32_t node);

/* Sends these bookings in one message, each with a read under the same request id if `reads`. All must succeed. */
void probe_book_together (struct sim_client *client, uint32_t shard, uint32_t node, unsigned count, bool reads);
/* Sends a booking every few milliseconds, and returns how long the first answer took. */
uint64_t probe_book_steadily (struct sim_client *client, uint32_t shard, uint32_t node);

struct id probe_last_booking (uint32_t shard); /* that was acknowledged */
/* In the committed state of its shards, each confirmed side of a joint booking has its other side. */
void probe_check_joint_bookings (void);

/* Fails the run if the median of several calls exceeds what a local network and syncs of `sync_us` explain. */
void probe_require_latency (
    struct sim_client *client, enum probe_call call, uint32_t shard, uint32_t node, uint64_t sync_us);

#endif
