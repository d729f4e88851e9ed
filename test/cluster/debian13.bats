#!/usr/bin/env bats
# Debian 13, from a computer with Debian 12: the build, the storage tests, the packages, and moving a cluster there.
# That system and its build are kept in the build folder.
# bats file_tags=release
load helpers
load machines

SYSTEM=$BIN/debian13
BUILD=$SYSTEM/src/build-test

debian13() { "$ROOT/test/machines/debian13" --dir "$SYSTEM" "$@" 3>&-; }

requirements() {
  [ "$(id -u)" = 0 ] || skip "a bare Debian needs root"
  ! sanitized || skip "a bare Debian has no sanitizers"
  grep -qx VERSION_CODENAME=bookworm /etc/os-release || skip "this computer does not have Debian 12"
  command -v micromamba >/dev/null || skip "micromamba is missing: it brings GCC 16 to Debian 13"
}
setup_file() {
  ! would_skip requirements || return 0
  packages_need mmdebstrap rsync iproute2 dpkg-dev file
}
setup() { requirements; }
teardown_file() { machines_end; }
teardown() {
  cluster_end
  [ ! -d "$BATS_FILE_TMPDIR/machines" ] || show_journals
}

@test "everything builds, the store reads the newer RocksDB's files, and data and backups from Debian 12 open" {
  run -0 debian13 scripts/test --quick --only '^test_sst_read$' # installs and builds, which needs the network
  # That system cannot see which ports this computer's tests have reserved, so its tests get a network of their own.
  # shellcheck disable=SC2016 # the inner shell expands it
  run -0 unshare --net bash -ec 'ip link set lo up; exec "$@"' _ "$ROOT/test/machines/debian13" --dir "$SYSTEM" \
    scripts/test --quick --only \
    '^(test_(store|sst_read|table|backup|restore|rewind)[a-z_]*|compat_[0-9a-f]+|cluster_(verify|rot|scrub))$' 3>&-
  matches '*Found RocksDB 9.*' "$(cat "$BUILD/build.log")"
}

@test "scripts/check passes with that system's tools" {
  debian13 scripts/check
}

@test "a data folder and a backup from Debian 13 open on Debian 12, also after kill -9" {
  PORT=$(port_base 1)
  rm -rf "$SYSTEM/root/cluster"
  # shellcheck disable=SC2016 # the inner shell expands them
  debian13 env MAITRED_BIN=/src/build-test MAITRED_DIR=/root/cluster bash -ec '
    book() { maitre bench reserve --seconds 3 --warmup 0 --timeout 30000 --log "$MAITRED_DIR/$1"; }
    scripts/cluster up --nodes 1 --shards 4 --port "$0"
    eval "$(scripts/cluster env)"
    book flushed
    scripts/cluster stop 1
    scripts/cluster start 1
    maitre snapshot save "$MAITRED_DIR/backup"
    book logged
    scripts/cluster kill 1' "$PORT"
  CLUSTER=$BATS_TEST_TMPDIR/cluster
  mv "$SYSTEM/root/cluster" "$CLUSTER"
  grep -q 'rocksdb_version=9' "$CLUSTER"/data-1/{log,state}/OPTIONS-*
  compgen -G "$CLUSTER/data-1/state/*.sst"
  maitred snapshot verify "$CLUSTER/backup"
  cluster up
  cluster_use
  maitre bench verify "$CLUSTER/flushed"
  maitre bench verify "$CLUSTER/logged"
  maitre cluster reconcile
}

@test "a cluster moves to Debian 13 node by node" {
  local version number before
  debian13 bash -ec '. scripts/lib/common.sh; packages_need dpkg-dev file; cd build-test; rm -rf packages; cpack'
  packages_make "$BATS_FILE_TMPDIR/packages"
  version=$(maitred --version | cut -d' ' -f2)
  three_machines "$BATS_FILE_TMPDIR/packages" "$version"
  for number in 1 2 3; do
    before=$(installed $number)
    book $number $number
    machines to-debian13 $number "$BUILD/packages"
    on $number 'grep -x VERSION_CODENAME=trixie /etc/os-release'
    until_true 60 on $number "maitre cluster status --node $number" # with the packages of Debian 12
    follow $number 'Moving to Debian 13'
    same "${before//$version/$version+deb13}" "$(installed $number)" "packages of machine $number"
    runs_installed_programs $number
    serves $number
    book $number $((number + 3))
  done
  on 1 'maitre cluster reconcile'
  same 6 "$(on 2 'maitre reserve list --provider Bellevue --all' | grep -c confirmed)" bookings
}

@test "the packages set up a bare Debian 13" {
  machines_end
  rm -rf "$BATS_FILE_TMPDIR/machines"
  MAITRED_DEBIAN=trixie three_machines "$BUILD/packages" "$(maitred --version | cut -d' ' -f2)+deb13"
  serves 3
  book 3 1
}
