#!/usr/bin/env bats
# Nodes whose programs differ in a price rule and in their refusals share one log, and their replicas stay equal.
load helpers

teardown() {
  load_abort
  show_logs
  cluster_end
}

start_other() { "$ROOT/scripts/cluster" start "$1" --dir "$CLUSTER" --bin "$OTHER"; }
leads() {
  [ "$(call cluster where --shard 1 | jq .leader)" = "$1" ] && return 0
  maitre cluster transfer 1 "$1" >/dev/null
  return 1
}

# Books a slot twice, and succeeds if that node's rules gave both answers. Leaders also change by themselves.
answers_as() {
  slot=$((slot + 1))
  leads "$1" &&
    [ "$(ask total_minor reserve create "$OFFER:$slot" --mode book)" = "$2" ] &&
    maitre reserve create "$OFFER:$slot" --mode book --json | jq -e ".error.message | startswith(\"$3\")"
}

@test "replicas stay equal under leader changes and restarts, although one node has other rules" {
  OTHER=$BATS_TEST_TMPDIR/other
  mkdir "$OTHER"
  ln -s "$BIN/maitre" "$OTHER"
  ln -s "$BIN/tools/maitred_other_rules" "$OTHER/maitred"
  cluster_new 3 --shards 1
  OFFER=$(new_offer "$(new_provider)")
  slot=0
  cluster kill 2
  start_other 2
  load_begin 2
  for victim in 1 2; do
    until_true 30 answers_as 2 1007 'we are sorry: sold out'
    until_true 30 answers_as 3 1000 'sold out'
    cluster kill "$victim"
    goes_on
    if [ "$victim" = 2 ]; then start_other 2; else cluster start "$victim"; fi
    healthy
  done
  load_ends_well
  same '2 0 0' "$(call cluster reconcile | jq -r '"\(.compared) \(.uncompared) \(.drifts | length)"')"
}
