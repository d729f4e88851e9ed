#!/usr/bin/env bats
# A node learns the leaders of the shards that it has no replica of, however many there are, and joins the reports
# that its shards make to each other.
load helpers

teardown() {
  show_logs
  cluster_end
}

is_ready() { [ "$(http_status "$(metrics_port "$1")" /readyz)" = 200 ]; }
knows_all_leaders() { [ "$(maitre cluster status --node 4 --json | jq .leaderless)" = 0 ]; }

@test "a node that restarts knows the leaders of 1,024 shards without any gossip" {
  cluster_files 4 1024 --faults
  cluster up
  cluster_use
  cluster stop 4
  MAITRED_FAILPOINTS=receive.gossip=drop cluster start 4
  until_true 20 knows_all_leaders
}

has_written() { [ "$(metric 1 writes_total)" -ge "$1" ]; }

@test "new customers cost a node at most five more writes a second for each shard" {
  cluster_files 1 16
  cluster up
  cluster_use
  local began=$SECONDS bookings writes
  bookings=$(maitre bench guest --clients 64 --seconds 4 --warmup 0 --json | json ops)
  until_true 10 has_written $((bookings + 3000))
  writes=$(metric 1 writes_total)
  echo "$writes writes for $bookings bookings in $((SECONDS - began)) s"
  # The hotels take 3,000 writes, the calls in flight at the end are not counted, and a report has 128 customers at most.
  [ $((writes - bookings)) -le $((3100 + bookings / 64 + 5 * 16 * (SECONDS - began + 1))) ]
}

# bats test_tags=long
@test "with the most shards that are allowed, a node that restarts or joins is soon ready and accepts tokens" {
  cluster_files 4 4096
  cluster up
  cluster_use
  token=$(ask token auth api-key create fresh admin)
  cluster stop 4
  cluster start 4
  cluster add
  for node in 4 5; do
    until_true 30 is_ready "$node"
    maitre auth whoami --token "$token" --node "$node"
  done
}
