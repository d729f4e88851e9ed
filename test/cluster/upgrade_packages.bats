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
# compile_with_old_packages FOLDER: the machines get the last release's wedding example, as /mnt/shared/wedding.
compile_with_old_packages() {
  local package files=$BATS_FILE_TMPDIR/old
  for package in "$1"/libmaitre*.deb; do dpkg-deb --extract "$package" "$files"; done
  tar -C "$files" -xf "$ROOT/test/compat/$LAST_RELEASE/client.tar.xz" ./wedding.c
  cc -std=c17 -I"$files/usr/include" "$files/wedding.c" -L"$files/usr/lib" -lmaitre \
    -o "$BATS_FILE_TMPDIR/machines/shared/wedding"
}
# The packages that the upgrade leaves, from those before it: libmaitre1 is new, and libmaitre0 stays as it is.
upgraded() { { sed "/libmaitre0 /!s/$OLD/$NEW/" <<<"$1" && echo "ii libmaitre1 $NEW"; } | sort -u; }
setup_file() {
  local old=${MAITRED_OLD_PACKAGES:-}
  ! would_skip requirements || return 0
  packages_need mmdebstrap iproute2 dpkg-dev file
  if [ -z "$old" ]; then
    build_release "$LAST_RELEASE" all
    (cd "$RELEASE_BIN" && cpack) >"$BATS_FILE_TMPDIR/cpack.log" 2>&1
    old=$RELEASE_BIN/packages
  fi
  mkdir "$BATS_FILE_TMPDIR/packages"
  cp "$old"/*.deb "$BATS_FILE_TMPDIR/packages"
  packages_make "$BATS_FILE_TMPDIR/packages"
  OLD=$(dpkg-deb --field "$old"/maitred_*.deb Version) NEW=$(dpkg-deb --field "$BIN"/packages/maitred_*.deb Version)
  export OLD NEW
  three_machines "$BATS_FILE_TMPDIR/packages" "$OLD"
  compile_with_old_packages "$old"
}
setup() { requirements; }
teardown_file() { machines_end; }
teardown() { show_journals; }

@test "a held upgrade and its rollback remove no package, add only the new library, and keep every service" {
  local before number
  book 1 1
  follow 1 '1. Back up, and hold the upgrade'
  for number in 1 2 3; do
    before=$(installed $number)
    follow $number '2. Upgrade each node'
    same "$(upgraded "$before")" "$(installed $number | sort)" "packages of machine $number"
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
    same "$(sed "/libmaitre1 /!s/$NEW/$OLD/" <<<"$before")" "$(installed $number)" "packages of machine $number"
    runs_installed_programs $number
    serves $number
  done
  book 1 5
}

@test "the finished upgrade has every booking, its services run, and so does a program of the last release" {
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
  matches '*libmaitre.so.0 => /*' "$(on 3 'ldd /mnt/shared/wedding')"
  matches '*confirmed: *' "$(on 3 /mnt/shared/wedding)"
}
