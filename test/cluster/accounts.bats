#!/usr/bin/env bats
# The ways into an account, on a real node with a gateway and a worker.
load helpers

teardown() { show_logs; cluster_end; }

@test "sessions, addresses and links end when they should, and anybody's mail holds up no other" {
  cluster_new 1 --gateway
  npm_tools "$BIN" 3>&-
  eval "$(cluster env)"
  BIN=$BIN node --test --test-reporter=tap "$BATS_TEST_DIRNAME/worker/accounts.mjs" 3>&-
}
