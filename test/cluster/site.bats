#!/usr/bin/env bats
# The web site in a real browser, by people who use only what they see, while a node dies: site/people.mjs.
load helpers

setup_file() {
  "$ROOT/scripts/site" --bin "$BIN" && npm_tools "$BIN" || return 1
  cluster_new 3 --gateway --faults || return 1
  eval "$(cluster env)"
  PATH=$BIN:$PATH "$ROOT/scripts/town" || return 1
  export MAITRE_URL BIN ROOT
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

@test "a guest, a cook and an administrator reach their ends while a node is killed" {
  local select=()
  ! is_sample || select=(--test-name-pattern='books a room while a node dies')
  NODE_PATH=$BIN/npm/node_modules node --test --test-reporter=tap "${select[@]}" "$BATS_TEST_DIRNAME/site/people.mjs" 3>&-
}

@test "the site's search and the manual's search page show totals for a stay" {
  block router/gateway/search.md "A search page" html >"$BATS_TEST_TMPDIR/search.html"
  (($(wc -l <"$BATS_TEST_TMPDIR/search.html") < 40))
  SEARCH_PAGE=$BATS_TEST_TMPDIR/search.html node --test --test-reporter=tap "$BATS_TEST_DIRNAME/site/search.mjs" 3>&-
}
