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
