#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# The ways out when a node's or a client's files are outdated: an emptied node, lost credentials, a stolen machine.
load helpers

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }
teardown() {
  show_logs
  cluster_end
}

is_ended_everywhere() { for n in 1 2 3; do ! maitre auth whoami --node "$n" --token "$1" || return 1; done; }
# Starts a node without waiting until it is ready.
launch() {
  "$BIN/maitred" --config "$CLUSTER/node-$1.conf" 2>>"$CLUSTER/node-$1.log" 3>&- 4>&- &
  echo $! >"$CLUSTER/node-$1.pid"
}
is_filled() { maitre cluster status --node "$1" | grep -q 'survives: the loss of any one node'; }

@test "an emptied node accepts no token before it has the current secret, and a node's files give a new token" {
  local ended
  cluster_new 3 --shards 2
  ended=$MAITRE_TOKEN
  maitre cluster rotate-secret
  MAITRE_TOKEN=$(maitred admin-token --config "$CLUSTER/node-2.conf")
  maitre cluster rotate-secret --end-old
  until_true 10 is_ended_everywhere "$ended"
  matches '*recovery on node 2*' "$(maitre auth whoami)"
  [ "$(ask expires_ms auth whoami)" -le $(((EPOCHSECONDS + 3601) * 1000)) ]

  cluster kill 3
  rm -rf "${CLUSTER:?}/data-3"
  until_true 20 maitre node replace 3 --no-wait
  cluster pause 1
  cluster pause 2
  launch 3
  until_true 20 maitre node list --node 3 --timeout 2000
  matches 'UNAVAILABLE NO_LEADER*' "$(MAITRE_TOKEN=$ended raw_call --node 3 --timeout 20000 auth.WhoAmI a0)"
  matches 'UNAVAILABLE NO_LEADER*' "$(raw_call --node 3 --timeout 20000 auth.WhoAmI a0)"
  cluster kill 3 # a restart does not end the wait
  launch 3
  matches 'UNAVAILABLE NO_LEADER*' "$(MAITRE_TOKEN=$ended raw_call --node 3 --timeout 20000 auth.WhoAmI a0)"
  run maitred admin-token --config "$CLUSTER/node-3.conf"
  same 4 "$status" "exit code of admin-token on the emptied node ($output)"

  cluster resume 1
  cluster resume 2
  until_true 30 is_filled 3
  maitre auth whoami --node 3
  refused 7 BAD_TOKEN auth whoami --node 3 --token "$ended"
}

@test "no client calls a forbidden node, and the new client file leaves it out" {
  local before
  cluster_new 3 --shards 2
  mkdir old new
  cp "$CLUSTER/cluster.client" old/
  cp "$CLUSTER/cluster.public" new/
  maitre node forbid 3
  grep -qx 'gone 3' "$CLUSTER/cluster.client.nodes"
  # A token that node 3 would refuse shows in its metrics whether it was called.
  before=$(metric 3 calls_unauthenticated_total)
  for _ in $(seq 12); do
    rm -f old/cluster.client.nodes
    refused 7 BAD_TOKEN auth whoami --cluster old/cluster.client --token nonsense
  done
  refused 6 NO_NODE auth whoami --node 3 --token nonsense --timeout 300
  maitred client-file new/cluster.client --config "$CLUSTER/node-1.conf"
  same "1 2" "$(awk '$1 == "node" {print $2}' new/cluster.client | paste -sd' ')" "nodes of the new file"
  same 600 "$(stat -c %a new/cluster.client)" "its mode"
  maitre auth whoami --cluster new/cluster.client
  same "$before" "$(metric 3 calls_unauthenticated_total)" "tokens that node 3 was shown"

  cp "$CLUSTER/node-1.secret" precious
  run maitred client-file precious --config "$CLUSTER/node-1.conf"
  same 2 "$status" "exit code for a file that is no client file ($output)"
  cmp precious "$CLUSTER/node-1.secret"
}
