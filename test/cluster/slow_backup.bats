#!/usr/bin/env bats
load helpers

teardown() { cluster_end; }

# bats test_tags=long
@test "a backup waits for a disk that takes seconds for each sync" {
  local rules=$BATS_TEST_TMPDIR/rules provider
  cluster_new 1 --shards 1
  cluster stop 1
  : >"$rules"
  MAITRED_FAULTS_FILE=$rules LD_PRELOAD=$BIN/test/support/preload_faults.so \
    "$BIN/maitred" --config "$CLUSTER/node-1.conf" >>"$CLUSTER/node-1.log" 2>&1 3>&- 4>&- &
  echo $! >"$CLUSTER/node-1.pid"
  healthy
  provider=$(new_provider)
  echo "sync data-1/state/ delay=4000" >"$rules"
  new_offer "$provider"
  maitre snapshot save "$BATS_TEST_TMPDIR/backup"
  : >"$rules"
  maitre snapshot verify "$BATS_TEST_TMPDIR/backup"
}

# bats test_tags=long
@test "a backup and a recount wait for the write-back of a shard that keeps changing" {
  local rules=$BATS_TEST_TMPDIR/rules provider writer status=0
  cluster_new 1 --shards 1
  cluster stop 1
  echo "sync data-1/state/ delay=700" >"$rules"
  MAITRED_FAULTS_FILE=$rules LD_PRELOAD=$BIN/test/support/preload_faults.so \
    "$BIN/maitred" --config "$CLUSTER/node-1.conf" >>"$CLUSTER/node-1.log" 2>&1 3>&- 4>&- &
  echo $! >"$CLUSTER/node-1.pid"
  healthy
  provider=$(new_provider)
  for _ in $(seq 1000); do
    [ -s "$rules" ] || break
    new_offer "$provider"
    sleep 0.1
  done >/dev/null 3>&- 4>&- &
  writer=$!
  maitre snapshot save "$BATS_TEST_TMPDIR/backup" --wait 30 && maitre cluster reconcile || status=$?
  : >"$rules"
  wait "$writer"
  same 0 "$status"
  maitre snapshot verify "$BATS_TEST_TMPDIR/backup"
}
