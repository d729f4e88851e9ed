#!/usr/bin/env bats
# A row that is corrupt on one machine costs nothing, and that machine is named (client/manual/operators/corruption.md).
load helpers

teardown() {
  load_abort
  show_logs
  cluster_end
}

# start SHARDS [LIMIT ...]: three nodes, and one booking in the name of "Guest Abcdef". LEADER leads its shard.
start() {
  cluster_files 3 "$1" --faults
  for node in 1 2 3; do
    { echo limits; printf '    %s\n' 'flush_ms = 500' "${@:2}"; } >>"$CLUSTER/node-$node.conf"
  done
  cluster up
  cluster_use
  OFFER=$(new_offer "$(new_provider)")
  BOOKING=$(ask reservation reserve create "$OFFER:1" --mode book --for 'Guest Abcdef')
  LEADER=$(call cluster where --id "$BOOKING" | jq .leader)
  maitre snapshot save "$BATS_TEST_TMPDIR/first" >/dev/null # the leader writes its state back for it
}

guest() { ask reservation.contact.name reserve get "$BOOKING"; }
problems() { maitre cluster status --json | jq -r '[.problems[] | "\(.kind) \(.node // "-") \(.machine // "-")"] | join(", ")'; }
problems_are() { [ "$(problems)" = "$1" ]; }
spoil_disk() {
  cluster stop "$LEADER"
  "$BIN/tools/edit_row" "$CLUSTER/data-$LEADER/state" 'Guest Abcdef' 'Guest Abcxyz'
}
replicas_are_equal() { [ "$(call cluster reconcile | jq -r '"\(.uncompared) \(.drifts | length)"')" = '0 0' ]; }

@test "a row that has changed on a disk is never served, and its replica is refilled" {
  start 1
  spoil_disk
  run maitre node verify "$CLUSTER/data-$LEADER"
  matches '*not those that were written*' "$output"
  local down=$((LEADER % 3 + 1))
  cluster stop "$down"
  cluster start "$LEADER"
  maitre reserve cancel "$BOOKING" # the corrupt replica is needed for the majority
  same 'Guest Abcdef' "$(guest)"
  is_named() { [[ $(problems) = *"replica_differs $LEADER 127.0.0.1"* ]]; }
  until_true 20 is_named
  cluster start "$down"
  until_true 30 problems_are "replica_refilled $LEADER 127.0.0.1"
  grep -q "$BOOKING" "$CLUSTER/data-$LEADER/damaged-1/shard-1.rows"
  until_true 20 replicas_are_equal
  same 'Guest Abcdef' "$(guest)"
}

@test "a row that changes in a running leader's memory reaches no answer, disk or follower" {
  start 1
  load_begin 2
  goes_on
  maitre node fail "$LEADER" state.flip error,once >/dev/null
  until_true 30 grep -q 'data has changed in memory' "$CLUSTER/node-$LEADER.log"
  until_true 30 problems_are "rows_corrupt $LEADER 127.0.0.1"
  goes_on
  load_ends_well
  verified 50
  until_true 20 replicas_are_equal
  same 0 "$(metric "$LEADER" refills_total)"
  cluster stop "$LEADER"
  cluster start "$LEADER"
  until_true 20 problems_are ""
}

@test "a shard whose replicas are all wrong serves, refuses backups, and is repaired from the one that is accepted" {
  start 1
  is_written_back() { grep -aqr 'Abcdef' "$CLUSTER/data-$1/state" --include='*.sst'; }
  for node in 1 2 3; do until_true 20 is_written_back "$node"; done
  cluster down
  for node in 1 2 3; do "$BIN/tools/edit_row" "$CLUSTER/data-$node/state" 'Guest Abcdef' "Guest Abcde$node"; done
  cluster up
  matches 'Guest Abcde[123]' "$(guest)"
  refused 1 NO_SOUND_REPLICA snapshot save "$BATS_TEST_TMPDIR/second"
  cluster stop 2
  rm "$CLUSTER/data-2/files/sums"
  cluster start 2
  is_repaired() { metric_is 1 refills_total 1 && metric_is 3 refills_total 1 && replicas_are_equal; }
  until_true 60 is_repaired
  same 'Guest Abcde2' "$(guest)"
}

@test "a salvage prefers a sound folder to one with a wrong row" {
  start 1
  spoil_disk
  cluster down
  run maitre snapshot salvage "$CLUSTER/data-$LEADER" "$CLUSTER/data-$((LEADER % 3 + 1))" --to "$BATS_TEST_TMPDIR/saved"
  same 0 "$status" "exit code ($output)"
  matches "*data-$LEADER, shard 1: some of its rows are wrong*" "$output"
  grep -rq 'Guest Abcdef' "$BATS_TEST_TMPDIR/saved"
  run ! grep -rq 'Guest Abcxyz' "$BATS_TEST_TMPDIR/saved"
}

@test "a backup that meets a bad block has the replica repaired, and then succeeds" {
  start 1
  maitre bench reserve --clients 8 --seconds 1 --warmup 0 >/dev/null
  maitre snapshot save "$BATS_TEST_TMPDIR/second" >/dev/null
  local file pid size
  pid=$(node_pid "$LEADER")
  read -r size file < <(find "$CLUSTER/data-$LEADER/state" -name '*.sst' -printf '%s %p\n' | sort -n | tail -n 1)
  printf 'bad block' | dd of="$file" bs=1 seek=$((size / 2)) conv=notrunc status=none
  maitre snapshot save "$BATS_TEST_TMPDIR/third"
  until_true 30 metric_is "$LEADER" quarantines_total 1
  alive "$pid"
}

@test "a stalled replica does not stop the other shards of its node" {
  start 1 'flush_mib = 1'
  local stalled
  stalled=$(call cluster where --shard 0 | jq .leader)
  [ "$stalled" != "$LEADER" ] || stalled=$((LEADER % 3 + 1))
  maitre node fail "$stalled" service.apply panic >/dev/null
  has_backlog() { maitre bench reserve --clients 32 --seconds 2 --warmup 0 >/dev/null && grep -q 'accept no more' "$CLUSTER/node-$stalled.log"; }
  until_true 120 has_backlog
  run ! grep -q 'memory is full' "$CLUSTER/node-$stalled.log"
}
