maitred_room(shard DEPS fiber raft machine services placement generated runtime)
