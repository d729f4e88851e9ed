maitred_room(shard DEPS fiber raft services placement generated runtime)
