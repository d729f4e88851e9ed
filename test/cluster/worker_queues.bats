#!/usr/bin/env bats
# How businesses share the worker, and how long it waits for a mail server.
load helpers

setup_file() {
  cluster_new 1 --gateway || return 1
  npm_tools "$BIN" 3>&- || return 1
  eval "$(cluster env)"
  export MAITRE_URL
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

mjs() { BIN=$BIN node --test --test-reporter=tap "$BATS_TEST_DIRNAME/worker/$1.mjs" 3>&-; }

@test "a mail is offered again unless it is refused for its own text" {
  mjs mail_replies
}

# bats test_tags=long
@test "a mail server that takes 25 seconds gets one copy" {
  ACCEPT_MS=25000 mjs mail_replies
}

# Last, because it leaves a crowded shard.
@test "one business's webhooks and feeds do not hold up its neighbours" {
  mjs shares
}
