#!/usr/bin/env bats
# maitre-worker after more than a week without one.
# bats file_tags=long
load helpers

teardown() { show_logs; cluster_end; }

@test "a worker that was down for longer than the feed's week says so, and catches up" {
  export MAITRED_CHAOS_FILE=$BATS_TEST_TMPDIR/clock
  head -c 104 /dev/zero >"$MAITRED_CHAOS_FILE" # struct preload_chaos
  local preload
  preload=$(find "$BIN" -name 'preload_chaos.so' -print -quit)
  export ASAN_OPTIONS=verify_asan_link_order=0
  LD_PRELOAD=$preload cluster_new 1
  LD_PRELOAD=$preload BIN=$BIN node --test --test-reporter=tap "$BATS_TEST_DIRNAME/worker/outage.mjs" 3>&-
}
