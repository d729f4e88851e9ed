#!/usr/bin/env bats
# The web site with the sample town, as the quickstart leaves it.
load helpers

setup_file() {
  "$ROOT/scripts/site" --bin "$BIN" && npm_tools "$BIN" && cluster_new 3 --gateway || return 1
  eval "$(cluster env)"
  export MAITRE_URL BIN ROOT
  "$ROOT/scripts/town"
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

@test "the sample town's pages are filled, and the help shows them" {
  node --test-reporter=tap "$BATS_TEST_DIRNAME/site/town.mjs" 3>&-
}
