#!/usr/bin/env bats
# Shards on groups of nodes.
load helpers

teardown() {
  load_abort
  show_logs
  cluster_end
}

# status_has FILTER: the status satisfies the jq filter.
status_has() { { maitre cluster status --json --shards || true; } | jq -en "input | ($1)"; }
# in_groups N: nothing moves, there are N groups, and each shard but the system shard is in one.
in_groups() {
  # shellcheck disable=SC2016 # the variable is jq's
  status_has '.groups and .resizing == null and all(.nodes[]; .moves == null) and ([.nodes[].group] | unique | length) == '"$1"' and
    ((.nodes | map({key: (.node | tostring), value: .group}) | from_entries) as $group |
      all(.shards[1:][]; [.replicas[] | $group[.node | tostring]] | unique | length == 1))'
}
first_of_group() { maitre cluster members --json | jq "[.nodes[] | select(.group == $1)][0].node"; }

@test "a cluster that is created in groups shows them, and survives one failure in each" {
  local first second
  cluster_new 6 --groups
  until_true 60 in_groups 2
  status_has '.stopping_pairs == {stopping: 6, pairs: 15}'
  matches '*double failures: 40 % stop a shard (6 of 15 pairs of nodes)*' "$(maitre cluster status)"
  matches '*Groups: \[1-3\] \[4-6\]*' "$(maitre top --once)"
  matches '*more then move to even out*afterwards: 100 % stop a shard (10 of 10 pairs*' "$(maitre node remove 1 --dry-run)"
  load_begin 2
  first=$(first_of_group 1) second=$(first_of_group 2)
  cluster kill "$first"
  cluster kill "$second"
  goes_on 100
  until_true 20 status_has '.leaderless == 0'
  load_ends_well
  verified 100
}

@test "two nodes in groups both keep their votes" {
  cluster_new 2 --groups
  load_begin 2
  goes_on 3000 # longer than the leader of shard 0 takes to store the groups of a larger cluster
  load_ends_well
  status_has 'all(.shards[]; [.replicas[] | select(.learner | not)] | length == 2)'
}

@test "the scenario with groups passes in the simulator, and fails without them" {
  cd "$BATS_TEST_TMPDIR"
  maitre chaos run "$ROOT/client/chaos/scenarios/groups.chaos" --simulate
  sed 's/, in groups$//' "$ROOT/client/chaos/scenarios/groups.chaos" >"$BATS_TEST_TMPDIR/ring.chaos"
  run -9 maitre chaos run "$BATS_TEST_TMPDIR/ring.chaos" --simulate
}

@test "groups are refused with two replicas, and cannot be edited out of a configuration" {
  run maitred create-cluster --dir "$BATS_TEST_TMPDIR/two" --nodes 6 --replication 2 --groups
  matches '*groups need three or five replicas*' "$output"
  [ ! -e "$BATS_TEST_TMPDIR/two" ]
  cluster_new 1 --groups
  cluster stop 1
  sed -i '/groups = 1/d' "$CLUSTER/node-1.conf"
  run timeout 20 "$BIN/maitred" --config "$CLUSTER/node-1.conf"
  matches '*was made with*groups 1*groups 0*' "$output"
}

# bats test_tags=long
@test "nine nodes regroup under load without a failed call, go back, and regroup while nodes are killed" {
  cluster_new 9 --shards 64
  cluster wait
  until_true 60 status_has '.resizing == null and (.shards[0].replicas | length) == 5'
  status_has '.groups == null and .stopping_pairs.stopping > 30'
  same 9 "$(ask stopping_pairs.stopping cluster regroup --dry-run)"
  status_has '.groups == null'
  load_begin 4
  maitre cluster regroup
  until_true 30 in_groups 3
  maitre cluster regroup --off
  until_true 30 status_has '.groups == null and .resizing == null and .stopping_pairs.stopping > 27'
  goes_on 100
  load_ends_well
  same 0 "$(load_field errors)"
  verified 200

  load_begin 4
  maitre cluster regroup --no-wait
  for node in 2 7 4; do
    cluster kill "$node"
    goes_on 100
    cluster start "$node"
  done
  until_true 120 in_groups 3
  status_has '.stopping_pairs == {stopping: 9, pairs: 36}'
  load_ends_well
  verified 200
  maitre cluster reconcile
}

# bats test_tags=long
@test "a cluster in groups keeps them while it grows and shrinks" {
  cluster_new 5 --groups --shards 16
  load_begin 2
  cluster add
  until_true 60 in_groups 2
  cluster add
  until_true 60 in_groups 2
  cluster remove 2
  until_true 60 in_groups 2
  cluster remove 7
  until_true 60 in_groups 1
  load_ends_well
  verified 200
}

# bats test_tags=long
@test "no refusal of a replication factor is stored while a node is down" {
  local request
  cluster_new 3
  cluster kill 3
  is_seen_down() { maitre cluster members --node 1 --json | grep -qi dead; }
  until_true 60 is_seen_down
  request=$(printf '%012x00000000%012x' "$(date +%s%3N)" 1)
  refused 4 TOO_FEW_NODES call cluster.SetReplication '{"replication":5}' --request-id "$request" --node 1
  maitre call cluster.SetReplication '{"replication":3}' --request-id "$request" --node 1 # the id is still unused
}
