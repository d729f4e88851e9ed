#!/usr/bin/env bats
# CURVE: who has no key or a wrong one gets nothing, and the node goes on serving those who have the right one.
load helpers

setup_file() {
  cluster_new 3 --shards 16 --faults
  OFFER=$(new_offer "$(new_provider)")
  export OFFER
}
teardown_file() { cluster_end; }
teardown() {
  load_abort
  show_logs
}

# An empty map is a fine request of health.Check.
answered() { raw_call --node "${2:-1}" --timeout 20000 --key "$1" health.Check a0; }

@test "the right key is answered" {
  for n in 1 2 3; do matches 'OK *' "$(answered good "$n")"; done
}

@test "no key, an unknown key, a false server key: no answer, also to a caller with an admin's token" {
  for key in none wrong server; do
    run raw_call --timeout 600 --key "$key" health.Check a0
    same 1 "$status" "exit code with key '$key'"
    same "no answer" "$output" "key '$key'"
  done
}

@test "the command line without the client file's keys gets nothing" {
  run env -u MAITRE_CLUSTER "$BIN/maitre" auth whoami --endpoints "tcp://127.0.0.1:$(client_port 1)" --timeout 600
  same 6 "$status" "exit code ($output)"
}

@test "while fifty strangers knock, good clients are served and the node stays the same process" {
  before=$(node_pid 1)
  knocking=()
  for i in $(seq 50); do
    raw_call --timeout 1500 --key "$([ $((i % 2)) = 0 ] && echo none || echo wrong)" health.Check a0 >/dev/null &
    knocking+=($!)
  done
  for slot in 1 2 3 4 5; do call reserve create "$OFFER:$slot" --mode book --node 1 >/dev/null; done
  for pid in "${knocking[@]}"; do
    if wait "$pid"; then echo "a stranger was answered"; return 1; fi
  done
  same "$before" "$(node_pid 1)"
  alive "$before"
}

@test "a client's key opens no peer or gossip port" {
  for port in "$(peer_port 1)" "$(gossip_port 1)"; do
    sed -E "s#^(node 1 tcp://127.0.0.1:)[0-9]+#\\1$port#" "$CLUSTER/cluster.client" >"$BATS_TEST_TMPDIR/client"
    MAITRE_CLUSTER=$BATS_TEST_TMPDIR/client run raw_call --timeout 600 health.Check a0
    same "no answer" "$output" "port $port"
  done
  healthy
}

@test "a node that came with a wrong key is reached again once it has the right one, and no other node restarts" {
  others="$(node_pid 1) $(node_pid 2)"
  maitred create-cluster --dir "$BATS_TEST_TMPDIR/other" --nodes 3 >/dev/null
  cluster kill 3
  cp -p "$CLUSTER/node-3.conf" "$BATS_TEST_TMPDIR/right"
  # Its own list names that key, the others' list does not.
  grep -v '^node 3 ' "$CLUSTER/nodes.conf" >"$CLUSTER/wrong.conf"
  awk -v key="$(awk '/^node 3 / {print $NF}' "$BATS_TEST_TMPDIR/other/nodes.conf")" \
    '/^node 3 / {sub (/[^ ]+$/, ""); print $0 key}' "$CLUSTER/nodes.conf" >>"$CLUSTER/wrong.conf"
  cp -p "$BATS_TEST_TMPDIR/other/node-3.secret" "$CLUSTER/wrong.secret"
  sed -i 's/nodes\.conf/wrong.conf/; s/node-3\.secret/wrong.secret/' "$CLUSTER/node-3.conf"
  knocks() { cat "$CLUSTER"/node-[12].log | grep -c "was refused at a node's port"; }
  knocked_past() { [ "$(knocks)" -gt "$1" ]; }
  starts() { grep -c '"node runs"' "$CLUSTER/node-3.log"; }
  started_past() { [ "$(starts)" -gt "$1" ]; }
  before=$(starts)
  cluster start 3 & # which waits in vain
  starting=$!
  until_true 20 started_past "$before"
  before=$(knocks) || true # strangers of earlier tests
  until_true 20 knocked_past "$before"
  cluster kill 3
  wait "$starting" || true
  cp -p "$BATS_TEST_TMPDIR/right" "$CLUSTER/node-3.conf"
  cluster start 3
  healthy
  same "$others" "$(node_pid 1) $(node_pid 2)"
}

key_of() { maitre call cluster.Keyring '{}' --json | jq -r ".keyring.nodes[] | select(.node == $1 and .next == null) | .key"; }
has_new_key() { # NODE BEFORE: and the record knows no other
  local key
  key=$(key_of "$1") && [ -n "$key" ] && [ "$key" != "$2" ]
}

# bats test_tags=long
@test "nodes change their keys under load, also when they are killed at each step, and old files find them" {
  local point before
  cp -p "$CLUSTER/cluster.client" "$BATS_TEST_TMPDIR/client"
  load_begin 8
  maitre node rekey 2
  for point in once after:2; do # the new pair is kept; it takes the place of the old one
    before=$(key_of 3)
    maitre node fail 3 file.rename.after "crash,$point" --node 3
    maitre node rekey 3 --no-wait --node 1 --timeout 1000 || true # it died over it
    until_true 20 gone "$(node_pid 3)"
    rm -f "$CLUSTER/node-3.pid"
    cluster start 3
    until_true 2 has_new_key 3 "$before" || maitre node rekey 3 # if it died of another file
  done
  goes_on 50
  load_ends_well
  verified 100
  MAITRE_CLUSTER=$BATS_TEST_TMPDIR/client until_true 20 maitre node health --node 3
  healthy
}

@test "the key of a lost machine is refused at once, and the others get a new secret without it" {
  local user
  user=$(user_token lost@example.org)
  load_begin 8
  maitre node forbid 3
  not_heard() { for n in 1 2; do grep -q 'key of a node is forbidden.*"peer":3' "$CLUSTER/node-$n.log" || return 1; done; }
  until_true 1 not_heard
  refused 4 QUORUM_AT_RISK node forbid 2 --node 1
  refused 4 NODE_FORBIDDEN node rekey 3 --node 1
  same true "$(maitre cluster members --json --node 1 | jq '.nodes[2].forbidden')"
  maitre cluster rotate-secret
  for n in 1 2; do same 2 "$(maitre call cluster.Keyring '{}' --json --node "$n" | jq .keyring.signs)"; done
  # Node 3 still answers clients, from its old record. Each node in turn is the first that the command asks.
  for n in 1 2 3; do
    { grep -v '^node ' "$CLUSTER/cluster.client"; grep "^node $n " "$CLUSTER/cluster.client"; } >"$BATS_TEST_TMPDIR/client"
    MAITRE_CLUSTER=$BATS_TEST_TMPDIR/client refused 4 FORMER_SECRET_COUNTS cluster rotate-secret
  done
  maitre node forbid 3 --undo
  healthy
  load_ends_well
  # Of both secrets, at each node; also of one that joins now.
  new=$(ask token auth api-key create fresh admin)
  cluster add
  for n in 1 2 3 4; do
    for token in "$user" "$new" "$MAITRE_TOKEN"; do until_true 5 maitre auth whoami --token "$token" --node "$n"; done
  done
  refused 4 OWN_TOKEN_ENDS cluster rotate-secret --end-old
  maitre cluster rotate-secret --end-old --token "$new"
  for n in 4 3 2 1; do run -7 maitre auth whoami --node "$n"; done
  maitre auth whoami --token "$new"
}

@test "a new secret that is lost with the one node that has it can be replaced" {
  local shared=$CLUSTER
  cluster_new 3 --shards 1 --faults
  maitre node fail 3 send.answer.before drop # the others cannot fetch the secret
  maitre cluster rotate-secret --node 3 --no-wait
  cluster kill 3
  until_true 20 maitre node forbid 3
  maitre cluster rotate-secret
  same 3 "$(maitre call cluster.Keyring '{}' --json --node 1 | jq .keyring.signs)"
  cluster_end
  CLUSTER=$shared
}

@test "a cluster without CURVE works, and its files name no keys" {
  (
    plain=$(mktemp -d "$BATS_FILE_TMPDIR/plain.XXXXXX")
    CLUSTER=$plain
    PORT=$(port_base 3)
    cluster up --nodes 3 --port "$PORT" --shards 4 --no-curve
    cluster_use
    offer=$(new_offer "$(new_provider)")
    id=$(ask reservation reserve create "$offer:1" --mode book)
    same confirmed "$(state_of "$id")"
    matches 'OK *' "$(answered none)"
    refused 4 CURVE_OFF cluster rotate-secret
    for file in "$CLUSTER"/node-*.secret; do [ ! -e "$file" ]; done
    if grep -q client-key "$CLUSTER/cluster.client"; then echo "there is a client key"; exit 1; fi
    endpoints=$(awk '$1 == "node" {print $3}' "$CLUSTER/cluster.client" | paste -sd, -)
    env -u MAITRE_CLUSTER "$BIN/maitre" reserve get "$id" --endpoints "$endpoints" >/dev/null
    cluster down --purge
  )
}
