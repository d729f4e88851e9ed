#!/usr/bin/env bats
# A bug in a service fails one request: assertions and segmentation faults planted in real nodes (client/manual/operators/failures.md).
# shellcheck disable=SC2154 # $error is set by refused
load helpers

setup_file() {
  export CHECKS_INJECTED=': failpoint|segmentation fault'
  cluster_files 3 8
  for node in 1 2 3; do sed -i '1i faults = 1' "$CLUSTER/node-$node.conf"; done
  cluster up
  cluster_use
  OFFER=$(new_offer "$(new_provider)")
  export OFFER
}
teardown_file() { cluster_end; }
teardown() {
  load_abort
  [ ! -d "$BATS_TEST_TMPDIR/aborted" ] || CLUSTER=$BATS_TEST_TMPDIR/aborted cluster_end
  MAITRE_CLUSTER=$CLUSTER/cluster.client MAITRE_TOKEN=$(cat "$CLUSTER/admin.token") plant service.apply off
  show_logs
}

plant() { for node in 1 2 3; do maitre node fail "$node" "$1" "$2" >/dev/null; done; }
failures() { echo $(($(metric 1 service_failures_total) + $(metric 2 service_failures_total) + $(metric 3 service_failures_total))); }
failures_are() { [ "$(failures)" = "$1" ]; }
logged() { [ "$(grep -c '"check":' "$CLUSTER/node-1.log")" = "$1" ]; }
pids() { cat "$CLUSTER"/node-[123].pid; }
leads_some() { [ "$(metric "$1" shards_led)" -gt 1 ]; }
stalled_on() { [ "$(metric "$1" stalled_replicas)" -gt 0 ]; }

@test "under load, one planted assertion fails one request and no other" {
  load_begin 8
  goes_on
  until_true 20 leads_some 1
  # The assertion may hit a call between nodes, which they repeat by themselves. Then it is planted again.
  for planted in $(seq 20); do
    maitre node fail 1 service.read panic,after:200,once
    until_true 20 failures_are "$planted"
    until_true 5 logged "$planted"
    if grep -q '"method":"reserve.Create"' "$CLUSTER/node-1.log"; then break; fi
  done
  goes_on 200
  load_end || same 1 $? "exit code of the load"
  same 1 "$(load_field errors)" "failed requests"
  same 0 "$(load_field unknown)" "unknown outcomes"
  verified 250
  same "$planted" "$(failures)" "failed checks"
}

@test "an assertion or a segmentation fault in a write is answered INTERNAL, and changes nothing" {
  local slot=0 request
  for planted in 'service.trial panic' 'service.segfault error'; do
    slot=$((slot + 1))
    plant "${planted% *}" "${planted#* }"
    refused 1 SERVICE_FAILED reserve create "$OFFER:$slot" --mode book
    request=$(json error.message <<<"$error" | grep -oE '[0-9a-f]{32}')
    until_true 5 grep -q "\"method\":\"reserve.Create\",\"request\":\"$request\",\"check\":" "$CLUSTER"/node-[123].log
    plant "${planted% *}" off
    same confirmed "$(ask state reserve create "$OFFER:$slot" --mode book)" # the only unit is still free
  done
  for pid in $(pids); do alive "$pid"; done
}

@test "a node that cannot apply an entry is named by cluster status, while the others serve" {
  maitre node fail 3 service.apply panic
  same confirmed "$(ask state reserve create "$OFFER:10" --mode book)"
  until_true 20 stalled_on 3
  run maitre cluster status
  same 1 "$status" "exit code"
  matches '*node 3 cannot apply entry * of shard *systemctl restart*' "$output"
  same confirmed "$(ask state reserve create "$OFFER:11" --mode book)"
  cluster stop 3
  cluster start 3
  healthy
  maitre cluster reconcile
}

# test/compat/aborted has three data folders that release 1543444 left on port 27000. It had booked one seat, held another,
# moved the hold to a provider of another shard, and then aborted at the entry that confirms it.
@test "a cluster that release 1543444 left aborting at a log entry starts again, and has lost nothing" {
  local CLUSTER=$BATS_TEST_TMPDIR/aborted PORT booked moved
  PORT=$(port_base 3)
  mkdir "$CLUSTER"
  tar -C "$CLUSTER" -xJf "$ROOT/test/compat/aborted/nodes.tar.xz"
  rm "$CLUSTER/cluster.public" # the addresses change, so the signature of cluster.client no longer fits
  NEW=$PORT perl -pi -e 's/:27(\d{3})\b/":" . ($ENV{NEW} + $1)/ge' "$CLUSTER"/{nodes.conf,cluster.client,node-*.conf}
  cluster up
  cluster_use
  { read -r booked && read -r moved; } <"$ROOT/test/compat/aborted/ids"
  same confirmed "$(state_of "$booked")"
  same confirmed "$(state_of "$moved")"
  until_true 20 maitre cluster reconcile
}
