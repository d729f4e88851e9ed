#!/usr/bin/env bats
# The operator's live view in a real browser. It adds a node, so it has a cluster of its own.
# bats file_tags=long
load helpers

setup_file() {
  "$ROOT/scripts/site" --bin "$BIN" && npm_tools "$BIN" || return 1
  cluster_new 3 --gateway --shards 32 || return 1
  eval "$(cluster env)"
  export MAITRE_URL BIN ROOT
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

@test "the live view: replicas, a failover, no majority, and moves" {
  node --test-reporter=tap "$BATS_TEST_DIRNAME/site/live.mjs" 3>&-
}
