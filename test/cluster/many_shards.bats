#!/usr/bin/env bats
# A node learns the leaders of the shards that it has no replica of, however many there are.
load helpers

teardown() {
  show_logs
  cluster_end
}

knows_all_leaders() { [ "$(maitre cluster status --node 4 --json | jq .leaderless)" = 0 ]; }

@test "a node that restarts knows the leaders of 1,024 shards without any gossip" {
  cluster_files 4 1024 --faults
  cluster up
  cluster_use
  cluster stop 4
  MAITRED_FAILPOINTS=receive.gossip=drop cluster start 4
  until_true 20 knows_all_leaders
}
