#!/usr/bin/env bats
# The manuals as they are installed.
load helpers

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
  ls client/examples/{waiting,wedding,restaurant}.c client/examples/testing/{test_booking.c,test_checkout.py}
  rm client/include/maitre.h
  matches "*library.md*maitre.h*" "$(dead_links)"
}
