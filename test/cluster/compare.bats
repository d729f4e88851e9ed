#!/usr/bin/env bats
# Replicas are compared, and one with wrong rows is refilled (client/manual/operators/corruption.md).
load helpers

STRAY_KEY=ff7374726179 # of the row that the failpoint state.stray adds

teardown() {
  load_abort
  show_logs
  cluster_end
}

# start [LIMIT]: three nodes with one data shard
start() {
  cluster_files 3 1
  for node in 1 2 3; do
    sed -i '1i faults = 1' "$CLUSTER/node-$node.conf"
    printf 'limits\n    flush_ms = 500\n    %s\n' "${1:-}" >>"$CLUSTER/node-$node.conf"
  done
  cluster up
  cluster_use
  OFFER=$(new_offer "$(new_provider)")
  slot=0
}

has_fired() { [ "$(call node fail "$1" --list | jq --arg name "$2" '.points[] | select(.name == $name) | .fired')" -gt 0 ]; }
# spoil NODE [FAILPOINT]: gives the node's replica of shard 1 a row that the others lack.
spoil() {
  maitre node fail "$1" "${2:-state.stray}" error,once >/dev/null
  slot=$((slot + 1))
  RESERVATION=$(ask reservation reserve create "$OFFER:$slot" --mode book)
  until_true 20 has_fired "$1" "${2:-state.stray}"
}
problems() { maitre cluster status --json | jq -r '[.problems[] | select(.kind | test("differs|refilled|disagree|corrupt")) | "\(.kind) \(.node // "-")"] | join(", ")'; }
problems_are() { [ "$(problems)" = "$1" ]; }
total() { echo $(($(metric 1 "$1") + $(metric 2 "$1") + $(metric 3 "$1"))); }
is_refilled() { metric_is "$1" quarantines_total 1 && metric_is "$1" suspect_replicas 0; }
leader() { call cluster where --shard 1 | jq .leader; }

@test "reconcile refills a leader that differs, keeps its rows, and loses no write" {
  start
  load_begin 2
  goes_on
  same '2 0 0' "$(call cluster reconcile | jq -r '"\(.compared) \(.uncompared) \(.drifts | length)"')"
  node=$(leader)
  spoil "$node"
  run maitre cluster reconcile
  same 1 "$status" "exit code ($output)"
  matches "*shard 1: node $node differs and is refilled; its rows are kept in damaged-1*" "$output"
  until_true 30 is_refilled "$node"
  goes_on
  load_ends_well
  verified 50
  same confirmed "$(state_of "$RESERVATION")"
  same 1 "$(total refills_total)"
  grep -q "^$STRAY_KEY " "$CLUSTER/data-$node/damaged-1/shard-1.rows"
  grep -q "$RESERVATION" "$CLUSTER/data-$node/damaged-1/shard-1.rows"
  grep -q '"event":"this replica is wrong.*"shard":1' "$CLUSTER/node-$node.log"
  until_true 20 problems_are "replica_refilled $node"
  run maitre cluster status
  matches "*replica of shard 1 on node $node*damaged-1*" "$output"
  same "" "$(awk '/^warning:/ {on = 1} on && length > 80' <<<"$output")" "lines of the warning above 80 columns"
  same '2 0' "$(call cluster reconcile | jq -r '"\(.compared) \(.drifts | length)"')"
  rm -r "$CLUSTER/data-$node/damaged-1"
  until_true 20 problems_are ""
}

@test "a follower that differs is found and refilled in the background" {
  start 'compare_ms = 2000'
  node=$(($(leader) % 3 + 1))
  spoil "$node"
  until_true 30 is_refilled "$node"
  until_true 20 problems_are "replica_refilled $node"
  same 0 "$(call cluster reconcile | jq '.drifts | length')"
  same 1 "$(total refills_total)"
}

@test "a replica whose rows cannot be saved is named, and stays until they can" {
  start
  node=$(($(leader) % 3 + 1))
  spoil "$node"
  maitre node fail "$node" state.keep error
  run maitre cluster reconcile
  matches "*shard 1: node $node differs and cannot be refilled yet*" "$output"
  until_true 20 problems_are "replica_differs $node"
  until_true 20 metric_is "$node" differing_replicas 1
  same 0 "$(total refills_total)"
  [ ! -e "$CLUSTER/data-$node/damaged-1" ]
  maitre node fail "$node" state.keep off
  run maitre cluster reconcile
  until_true 30 is_refilled "$node"
  until_true 20 problems_are "replica_refilled $node"
}

@test "a node that is down is not blamed, and only the operator decides between replicas that pass their checks" {
  start
  cluster stop 3
  same '2 0' "$(call cluster reconcile | jq -r '"\(.uncompared) \(.drifts | length)"')"
  cluster start 3
  healthy
  node=$(($(leader) % 3 + 1))
  spoil "$node" state.diverge
  run maitre cluster reconcile
  same 1 "$status" "exit code ($output)"
  matches '*shard 1: the replicas differ, and none is replaced: nodes * against *' "$output"
  until_true 20 problems_are "replicas_disagree -"
  run maitre cluster status
  same 1 "$status" "exit code"
  matches '*replicas of shard 1 differ, and it is not known*' "$output"
  same 0 "$(total quarantines_total)"

  run maitre cluster keep-replica 1 7
  matches '*node 7 has no replica of shard 1*' "$output"
  same 2 "$(call cluster keep-replica 1 "$node" | jq '.refilled | length')"
  healthy
  # They are equal now, and all have the planted row.
  same '0 ["shard 1: a row belongs to no table that this version knows"]' \
    "$(maitre cluster reconcile --json | jq -r '"\(.uncompared) \([.drifts[].drift])"')"
  same 0 "$(metric "$node" quarantines_total)"
  same confirmed "$(state_of "$RESERVATION")"
}

@test "a shard whose followers are stalled takes no writes, and a comparison refills them" {
  start
  local node=$(($(leader) % 3 + 1))
  local other=$((node % 3 + 1))
  local leader=$((other % 3 + 1))
  compare() { call call cluster.Compare '{"shard": 1}' --node "$leader" | jq -r .outcome; }
  is_stalled() { [ "$(metric "$1" stalled_replicas)" -gt 0 ]; }
  is_unready() { [ "$(http_status "$(metrics_port "$leader")" /readyz)" = 503 ]; }
  is_blocked() { maitre cluster status --json | jq -e '.problems | any(.kind == "shard_blocked")'; }
  same 2 "$(ask compared cluster reconcile)" # so the followers have applied the offer before they stall
  maitre node fail "$node" service.apply panic >/dev/null
  maitre node fail "$other" service.apply panic >/dev/null
  RESERVATION=$(ask reservation reserve create "$OFFER:1" --mode book)
  until_true 20 is_stalled "$node"
  until_true 20 is_stalled "$other"
  until_true 20 is_unready
  until_true 20 is_blocked
  run maitre reserve create "$OFFER:2" --mode book --timeout 3000
  matches '*most replicas of the shard cannot apply*' "$output"
  same confirmed "$(state_of "$RESERVATION")"

  maitre node fail "$other" service.apply off >/dev/null
  until_true 20 metric_is "$other" stalled_replicas 0
  maitre reserve create "$OFFER:2" --mode book
  same differs "$(compare)"
  maitre node fail "$node" service.apply off >/dev/null
  until_true 30 is_refilled "$node"
  grep -q "$OFFER" "$CLUSTER/data-$node/damaged-1/shard-1.rows"
  same confirmed "$(state_of "$RESERVATION")"
  until_true 20 problems_are "replica_refilled $node"
}
