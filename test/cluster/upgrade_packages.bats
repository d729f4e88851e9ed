#!/usr/bin/env bats
# The upgrade page's own commands, on three machines that run the Debian packages of the last release.
# MAITRED_OLD_PACKAGES names a folder with those packages; without it they are built from the git history.
# bats file_tags=long
load helpers
load machines

requirements() {
  [ "$(id -u)" = 0 ] || skip "a bare Debian needs root"
  ! sanitized || skip "a bare Debian has no sanitizers"
  [ -n "${MAITRED_OLD_PACKAGES:-}" ] || need_commit "$LAST_RELEASE"
}
setup_file() {
  local old=${MAITRED_OLD_PACKAGES:-}
  ! would_skip requirements || return 0
  packages_need mmdebstrap iproute2 dpkg-dev file
  if [ -z "$old" ]; then
    build_release "$LAST_RELEASE" OFF all
    (cd "$RELEASE_BIN" && cpack) >"$BATS_FILE_TMPDIR/cpack.log" 2>&1
    old=$RELEASE_BIN/packages
  fi
  mkdir "$BATS_FILE_TMPDIR/packages"
  cp "$old"/*.deb "$BATS_FILE_TMPDIR/packages"
  packages_make "$BATS_FILE_TMPDIR/packages"
  OLD=$(dpkg-deb --field "$old"/maitred_*.deb Version) NEW=$(dpkg-deb --field "$BIN"/packages/maitred_*.deb Version)
  export OLD NEW
  three_machines "$BATS_FILE_TMPDIR/packages" "$OLD"
}
setup() { requirements; }
teardown_file() { machines_end; }
teardown() { show_journals; }

@test "a held upgrade and its rollback remove no package, add none, and keep every service" {
  local before number
  book 1 1
  follow 1 '1. Back up, and hold the upgrade'
  for number in 1 2 3; do
    before=$(installed $number)
    follow $number '2. Upgrade each node'
    same "${before//$OLD/$NEW}" "$(installed $number)" "packages of machine $number"
    serves $number
    book $number $((number + 1))
  done
  for number in 1 2 3; do
    follow $number '3. Restart the other services'
    runs_installed_programs $number
  done
  run on 1 'maitre cluster upgrade --check'
  same "$(sed -n '/\$ maitre cluster upgrade --check/{n;N;s/^    //mg;p}' "$ROOT/$PAGE")" "$output"

  for number in 1 2 3; do
    before=$(installed $number)
    follow $number 'Rolling back'
    same "${before//$NEW/$OLD}" "$(installed $number)" "packages of machine $number"
    runs_installed_programs $number
    serves $number
  done
  book 1 5
}

@test "the finished upgrade has every booking, and its services run" {
  local number
  for number in 1 2 3; do follow $number '2. Upgrade each node'; done
  for number in 1 2 3; do follow $number '3. Restart the other services'; done
  follow 2 '4. Finish the upgrade'
  on 1 'maitre cluster upgrade --check'
  for number in 1 2 3; do
    runs_installed_programs $number
    serves $number
  done
  book 3 6
  same 6 "$(on 3 'maitre reserve list --provider Bellevue --all' | grep -c confirmed)" bookings
}
