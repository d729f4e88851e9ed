maitred_room(shard DEPS fiber health raft machine services placement generated runtime)
