#!/usr/bin/env bats
# The manuals as they are installed.
load helpers

setup_file() { "$ROOT/scripts/site" --bin "$BIN"; }

@test "every relative link in the installed manuals resolves, and the examples are there" {
  cmake --install "$BIN" --component manuals --prefix "$BATS_TEST_TMPDIR/my prefix" >/dev/null
  cd "$BATS_TEST_TMPDIR/my prefix/share/doc/maitred"
  local pages
  mapfile -t pages < <(find . -name '*.md' -printf '%P\n')
  # A source file that a page only names need not be installed.
  dead_links() {
    LC_ALL=C awk -v links_only=1 -v files=<(find . -type f -printf '%P\n') -f "$ROOT/scripts/lib/pages.awk" "${pages[@]}"
  }
  same "" "$(dead_links)"
  ls html/{index.html,sections.js,pictures/plan.webp}
  ls client/examples/{waiting,wedding,restaurant}.c client/examples/testing/{test_booking.c,test_checkout.py}
  rm client/include/maitre.h
  matches "*library.md*maitre.h*" "$(dead_links)"
}

@test "the generated references have every call and command" {
  cd "$BIN/manual/reference"
  same "$(sed -nE 's/^method-[a-z-]+ = \[ "([^"]+)".*/\1/p' "$ROOT"/schemas/*.cddl | sort)" \
    "$(sed -nE 's/^<h2[^>]*>(.*)<.h2>/\1/p' calls/*.html | sort)"
  same "" "$(comm -23 <("$BIN/maitre" manual | sed -nE 's/^\.SS "(.*)"/\1/p' | sort -u) \
    <(sed -nE 's/.*<h[12] id[^>]*>(.*)<.h[12]>/\1/p' commands/*.html | sort -u))" "missing commands"
  grep -q 'list of 1 to 16: .*reserve-item' calls/reserve.html
  grep -q 'href="../reference/calls/reserve.html#reservecreate"' ../rules/bookings.html
}

@test "every function of libmaitre has an installed man page" {
  cmake --install "$BIN" --component development --prefix "$BATS_TEST_TMPDIR" >/dev/null
  cd "$BATS_TEST_TMPDIR/share/man/man3"
  nm -D --defined-only "$BIN/client/src/libmaitre.so" | sed -nE 's/.* T (maitre_[a-z_0-9]+).*/\1.3/p' >../names
  grep -qx maitre_new.3 ../names
  sed -nE 's/^MAITRED_CALL \(([a-z_]+),.*/\1_start.3/p' "$BIN"/schemas/generated/maitred/*.h >>../names
  xargs ls <../names >/dev/null
  matches '*struct maitred_reserve_reply \*\*reply*Who may call it*hold_ttl_ms*' "$(cat maitred_reserve_prolong.3)"
}
