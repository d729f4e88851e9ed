#!/usr/bin/env bats
# The guests' pages in a real browser, with the simulated card processor. The tests are in site/.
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

# Where is_sample is true, site/browser.mjs runs only the tests that are marked as samples.
browse() { node --test-reporter=tap "$BATS_TEST_DIRNAME/site/$1.mjs" 3>&-; }

@test "guests search and book" { browse guest_booking; }
@test "times for a table, short terms, the preview and a shared device" { browse guest_visit; }

# bats test_tags=long
@test "guests pay, change their bookings, print receipts and write to the business" { browse guest_managing; }

@test "a card payment, its refund and a dispute reach both sets of books" { browse cards; }
