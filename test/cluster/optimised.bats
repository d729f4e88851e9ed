#!/usr/bin/env bats
# The programs of the packages, which are compiled differently from those of all other tests: for a profile.
# bats file_tags=release
load helpers

# The tests' tools stay those of this build.
packaged() { BIN=$PACKAGED "$@"; }

requirements() { ! sanitized || skip "the packages have no sanitizers"; }
setup_file() {
  local package unpacked=$BATS_FILE_TMPDIR/unpacked
  ! would_skip requirements || return 0
  "$ROOT/scripts/optimise" --packages --bin "$BIN/optimised" >"$BATS_FILE_TMPDIR/optimise.log" 2>&1 3>&- ||
    { tail -n 20 "$BATS_FILE_TMPDIR/optimise.log"; return 1; }
  for package in "$BIN"/optimised/packages/*.deb; do dpkg-deb -x "$package" "$unpacked" || return 1; done
  export PACKAGED=$unpacked/usr/bin
  packaged cluster_new 3 --gateway --faults || return 1
  npm_tools "$BIN" 3>&- || return 1
  eval "$(packaged cluster env)"
  export MAITRE_URL BIN CLUSTER SECOND_PORT=$((PORT + 399)) SITE_DIR=$BATS_FILE_TMPDIR/site
}
setup() { requirements; }
teardown_file() { cluster_end; }
teardown() {
  load_abort
  show_logs
}

mjs() { node --test --test-reporter=tap "$BATS_TEST_DIRNAME/gateway/$1.mjs" 3>&-; }

@test "the nodes are those of the packages, hardened and built for the profile" {
  same "$PACKAGED/maitred" "$(readlink "/proc/$(node_pid 1)/exe")"
  grep -qx 'MAITRED_PROFILE:STRING=use' "$BIN/optimised/CMakeCache.txt"
  hardened "$PACKAGED"/{maitred,maitre,maitre-gateway,maitre-worker}
}

@test "every route" { mjs routes; }
@test "conventions" { mjs conventions; }
@test "search" { mjs search; }
@test "prices" { mjs prices; }
@test "tables" { mjs tables; }
@test "invoices and reports" { mjs books; }

@test "each node is killed under load, and nothing is lost or wrong" {
  local victim
  packaged load_begin 64
  for victim in 1 2 3; do
    packaged cluster kill "$victim"
    goes_on 2000
    packaged cluster start "$victim"
    packaged cluster wait
  done
  load_ends_well
  same 0 "$(load_field errors)" "failed requests"
  packaged verified 6000
  packaged maitre cluster reconcile
}
