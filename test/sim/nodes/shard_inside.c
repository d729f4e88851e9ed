#include "node/shard/shard_internal.h"
#include "test/sim/nodes/history.h"

struct shard_inside shard_inside (const struct shard *core)
{
    return (struct shard_inside){core->shard, core->applied, core->raft};
}

void shard_lift_limit (struct shard *core)
{
    core->waiting_bytes_max = SHARD_WAITING_BYTES_MAX;
}
