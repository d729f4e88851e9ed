#!/usr/bin/env bats
# Logging in by e-mail address and through OpenID Connect, in a real browser. The tests are in site/.
load helpers

setup_file() {
  "$ROOT/scripts/site" --bin "$BIN" && npm_tools "$BIN" || return 1
  cluster_new 3 --gateway --demo-cards || return 1
  eval "$(cluster env)"
  export MAITRE_URL BIN ROOT
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

browse() { node --test-reporter=tap "$BATS_TEST_DIRNAME/site/$1.mjs" 3>&-; }

@test "people register, log in and join by e-mail address, and apply with a business" { browse accounts; }

# bats test_tags=long
@test "people log in through an OpenID Connect provider" { browse oidc; }
