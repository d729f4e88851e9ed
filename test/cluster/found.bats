#!/usr/bin/env bats
# shellcheck disable=SC2016,SC2119,SC2120,SC2154 # words for another shell; what run passes on; $history is set by load_begin
# A cluster that begins with one node: by its manual alone it becomes three, four and three again, and no request fails.
load helpers

setup() {
  cd "$BATS_TEST_TMPDIR" || return 1
  export PATH=$BIN:$PATH HOME=$BATS_TEST_TMPDIR
  PORT=$(port_base 4)
}
teardown() {
  load_abort
  [ -z "${BATS_TEST_COMPLETED:-}" ] || return 0
  tail -n 40 ./*.log said 2>/dev/null
  [ -z "${reader:-}" ] || ends "$reader"
}

# Ends what a test started, by its ids.
ends() {
  local pid
  for pid in "$@"; do kill -TERM "$pid" 2>/dev/null || true; done
  for pid in "$@"; do until_true 20 gone "$pid" || kill -KILL "$pid"; done
}
is_over() { [ -e over ] || gone "$1"; }
# In a subshell of its own, which it takes over: what $! names is the node.
found() { exec "$BIN/maitred" --new --data data --address "127.0.0.1:$((PORT + 1))" "$@"; }

@test "client/manual/operators/grow.md: one node, three, four, and three again under load" {
  # The reader's shell starts the nodes, and ends them with itself. The load runs beside it, as the manual says.
  {
    echo 'trap "kill \$(jobs -p) 2>/dev/null; wait" EXIT'
    block client/manual/operators/grow.md "All of it on one machine" sh
    echo 'touch ready; until [ -s history ]; do sleep 0.1; done'
    block client/manual/operators/grow.md "All of it on one machine" sh 2
    echo 'touch over; until [ -e judged ]; do sleep 0.1; done'
  } | sed "s/:740/:$((PORT / 10))/g; s/--new/--new --shards 8/" >steps
  bash -eu -o pipefail steps >said 2>nodes.log 3>&- 4>&- &
  reader=$!
  until_true 30 test -e ready
  export MAITRE_CLUSTER=node-1-config/cluster.client MAITRE_TOKEN
  MAITRE_TOKEN=$(cat node-1-config/admin.token)
  load_begin 8
  ln -s "$history" history 2>/dev/null || true
  until_true 60 is_over "$reader"
  [ -e over ]
  goes_on 100
  load_ends_well
  same 0 "$(load_field errors)" errors
  same 0 "$(load_field unknown)" "unknown outcomes"
  verified 200
  same 3 "$(ask nodes cluster members | grep -o '"node":' | wc -l)" members
  touch judged
  wait "$reader"
  reader=""
}

@test "an empty data folder is a disk that is not there" {
  found >said 2>node.log 3>&- &
  local pid=$!
  until_true 20 grep -q '"ready' node.log
  ends "$pid"
  mv data kept
  mkdir data
  run found
  same 4 "$status" "exit code"
  matches '*data is empty*mounted at /*' "$output"
  run "$BIN/maitred" --config data-config/node-1.conf
  same 4 "$status" "exit code with its configuration"
  [ -z "$(ls data)" ]
  rmdir data
  mv kept data
  cp data-config/node-1.conf{,.bak} # an editor's copy is no second node
  found >said 2>again.log 3>&- &
  pid=$!
  until_true 20 grep -q '"ready' again.log
  ends "$pid"
}

@test "the only node changes its key, and clients with the file from before find it" {
  found >said 2>node.log 3>&- &
  local pid=$!
  until_true 20 grep -q '"ready' node.log
  export MAITRE_CLUSTER=data-config/cluster.client MAITRE_TOKEN
  MAITRE_TOKEN=$(cat data-config/admin.token)
  until_true 20 maitre node rekey 1
  maitre node rekey 1
  maitre auth whoami
  ends "$pid"
}

@test "a new cluster takes nothing that is another's" {
  mkdir data
  touch data/precious
  run found
  same 4 "$status" "exit code"
  matches '*is not empty*' "$output"
  run found --shards 5000
  same 2 "$status" "exit code of too many shards"
  run found --address 10.0.0
  same 2 "$status" "exit code of half an address"
  [ ! -e data-config ]
}

@test "maitred service-key gives each service only its rights" {
  found --shards 2 >said 2>node.log 3>&- &
  reader=$!
  until_true 20 grep -q '"ready' node.log
  key() { maitred service-key "$1" data-config/cluster.secret; }
  export MAITRE_CLUSTER=data-config/cluster.client
  same 8 "$(as "$(key worker)" ask roles auth whoami)" "the worker's roles"
  same 0 "$(as "$(key gateway)" ask roles auth whoami)" "the gateway's roles"
  run -2 key admin
  ends "$reader"
}

@test "the second of two nodes is removed, and stops" {
  found --shards 2 >said 2>node.log 3>&- &
  reader=$!
  until_true 20 grep -q '"ready' node.log
  export MAITRE_CLUSTER=data-config/cluster.client MAITRE_TOKEN
  MAITRE_TOKEN=$(cat data-config/admin.token)
  "$BIN/maitred" join "$(ask invitation node invite)" --data second --address "127.0.0.1:$((PORT + 2))" 2>second.log 3>&- &
  local second=$!
  { until_true 30 grep -q 'this node is in' second.log && maitre node remove 2 --wait 60; } || { ends $second; return 1; }
  wait $second
  ends "$reader"
}

@test "a join that died while it wrote its files continues with the same invitation" {
  found --shards 2 >said 2>node.log 3>&- &
  reader=$!
  until_true 20 grep -q '"ready' node.log
  export MAITRE_CLUSTER=data-config/cluster.client MAITRE_TOKEN
  MAITRE_TOKEN=$(cat data-config/admin.token)
  local join=("$BIN/maitred" join "$(ask invitation node invite)" --data second --address "127.0.0.1:$((PORT + 2))" --no-start)
  run ! prlimit --fsize=200 --core=0 "${join[@]}" # the secret is smaller than that, the list of nodes larger
  [ -e second-config/cluster.secret ]
  [ ! -e second-config/node-2.conf ]
  matches 'node 2 joined*' "$("${join[@]}")"
  [ ! -e second-config/joining ]
  run -4 "${join[@]}"
  "$BIN/maitred" --config second-config/node-2.conf 2>second.log 3>&- &
  local second=$!
  settled() { maitre node list --json | jq -e '.nodes | length == 2 and all(.moves == null and .state == "alive")'; }
  until_true 30 settled || { ends $second; return 1; }
  ends $second "$reader"
}
