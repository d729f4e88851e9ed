#!/usr/bin/env bats
# The web site in a real browser, by people who use only what they see. The tests are in site/.
load helpers

setup_file() {
  "$ROOT/scripts/site" --bin "$BIN" && npm_tools "$BIN" || return 1
  cluster_new 3 --gateway --faults || return 1
  eval "$(cluster env)"
  export MAITRE_URL BIN ROOT
}
teardown_file() { cluster_end; }
setup() { cluster up --gateway 3>&-; } # a failed test may have left a node or the gateway dead
teardown() { show_logs; }

# Where is_sample is true, site/browser.mjs runs only the tests that are marked as samples.
browse() { node --test-reporter=tap "$BATS_TEST_DIRNAME/site/$1.mjs" 3>&-; }

@test "the frame: addresses, link previews, logins and amounts" { browse frame; }
@test "refusals in words, whole values and destructive buttons" { browse words; }

@test "a restaurant's guests: tables, the menu and orders" { browse restaurant_guests; }

@test "a restaurant's host, kitchen and couriers" { browse restaurant_staff; }

@test "a party orders and pays at its table" { browse restaurant_party; }

@test "a restaurant's owner: the menu, tables and delivery areas" { browse restaurant_settings; }

@test "a takeaway: delivery zones, tips, codes and refunds" { browse restaurant_takeaway; }

@test "the desk: today, bookings, check-in and money" { browse desk; }

@test "the desk: guests, groups, history and city tax" { browse desk_guests; }
@test "the desk: payers, transfers and bad debts" { browse desk_payers; }
@test "the desk: each trade's form, debtors, and a role without money" { browse desk_trades; }
@test "the desk: invoices and the export for the accountant" { browse desk_invoices; }

@test "the desk: the room plan, housekeeping, rates and reports" { browse desk_plan; }

@test "the till, settings for all room types, and the staff's languages" { browse desk_office; }

@test "an owner imports spreadsheets" { browse import; }

# bats test_tags=long
@test "O5: calendars of portals" { browse calendars; }

@test "the manual's search page shows totals for a stay" {
  block client/manual/developers/search.md "A search page" html >"$BATS_TEST_TMPDIR/search.html"
  (($(wc -l <"$BATS_TEST_TMPDIR/search.html") < 40))
  SEARCH_PAGE=$BATS_TEST_TMPDIR/search.html browse manual
}
