#!/usr/bin/env bats
# The pages of owners, administrators and accounts in a real browser, with a worker. The tests are in site/.
load helpers

setup_file() {
  "$ROOT/scripts/site" --bin "$BIN" && npm_tools "$BIN" || return 1
  cluster_new 3 --gateway --demo-cards || return 1
  eval "$(cluster env)"
  export MAITRE_URL BIN ROOT
}
teardown_file() { cluster_end; }
setup() { cluster up --gateway 3>&-; } # a failed test may have left a node or the gateway dead
teardown() { show_logs; }

browse() { node --test-reporter=tap "$BATS_TEST_DIRNAME/site/$1.mjs" 3>&-; }

@test "owners open a business, set it up and frame its booking form" { browse owner; }
@test "the guided setup asks what each trade must decide" { browse setup; }
@test "settings have one Save and the words of their trade" { browse settings; }

@test "staff notice what needs them, and write to guests" { browse notice; }
@test "messages, terms and pages reach those whom they concern" { browse attention; }
@test "a new business gets through its first day" { browse first_day; }

@test "owners undo changes, and businesses are suspended and deleted" { browse owner_changes; }
@test "legal texts, second factors, invitations, and the export and erasure of guests' data" { browse privacy; }

# bats test_tags=long
@test "owners edit their settings" { browse owner_settings; }

# bats test_tags=long
@test "administrators manage accounts and the cluster, and users their own account" {
  # The first test leaves a webhook that was refused, of which the cluster's page rightly warns.
  for task in $(call work list --dead | jq -r '.tasks[].task'); do maitre work retry "$task" --drop; done
  browse owner_accounts
}
