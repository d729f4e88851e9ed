#include "node/shard/shard_internal.h"
#include "test/sim/nodes/history.h"

struct shard_inside shard_inside (const struct shard *core)
{
    return (struct shard_inside){core->shard, core->applied, core->raft};
}
