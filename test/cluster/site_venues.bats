#!/usr/bin/env bats
# Clubs, halls, bands and tables in a real browser, with the simulated card processor. The tests are in site/.
load helpers

setup_file() {
  "$ROOT/scripts/site" --bin "$BIN" && npm_tools "$BIN" || return 1
  cluster_new 1 --gateway --demo-cards || return 1
  eval "$(cluster env)"
  export MAITRE_URL BIN ROOT
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

# Where is_sample is true, site/browser.mjs runs only the tests that are marked as samples.
browse() { node --test-reporter=tap "$BATS_TEST_DIRNAME/site/$1.mjs" 3>&-; }

@test "a club: courts, prices, members, series, closures, classes and the diary" { browse venue_club; }

@test "closing a business, an offer or one room, and lists of opening hours" { browse closing; }

# bats test_tags=long
@test "halls and bands: shared calendars, requests and other dates" { browse venue_events; }

# bats test_tags=long
@test "a wedding: free days, other prices, other dates, withdrawals and one conversation" { browse venue_wedding; }

# bats test_tags=long
@test "a guest's steps: one button to pay, moves without a confirmation, replacements and refunds" { browse guest_steps; }

# bats test_tags=long
@test "tables: other party sizes, shifts, late nights and deposits" { browse venue_tables; }
