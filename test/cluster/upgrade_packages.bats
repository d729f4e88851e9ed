#!/usr/bin/env bats
# shellcheck disable=SC2016 # the machines' shells expand them
# The upgrade page's own commands, on three machines that run the Debian packages of the last release.
# MAITRED_OLD_PACKAGES names a folder with those packages; without it they are built from the git history.
# bats file_tags=long
load helpers

PAGE=client/manual/operators/upgrade.md

machines() { "$ROOT/test/machines/machines" --dir "$BATS_FILE_TMPDIR/machines" "$@"; }
# on N SCRIPT: as root, with the token of machine 1's administrator once there is one.
on() {
  machines run "$1" bash -ec '[ ! -e /mnt/shared/admin.token ] ||
    export MAITRE_CLUSTER=/etc/maitred/cluster.client MAITRE_TOKEN=$(cat /mnt/shared/admin.token)
    eval "$0"' "$2"
}
# follow N HEADING: runs the page's commands on machine N, which has node N.
follow() {
  local commands
  commands=$(block "$PAGE" "$2" sh) || return 1
  on "$1" "timeout 120 bash -ec \"\$(cat)\"" <<<"${commands/#node=1/node=$1}"
}
installed() { on "$1" 'dpkg-query --show --showformat "\${db:Status-Abbrev}\${Package} \${Version}\n" "*maitre*"' | grep '^ii'; }
# A service that was not restarted runs a file that has been deleted.
runs_installed_programs() {
  on "$1" 'for unit in maitred@'"$1"' maitre-gateway maitre-worker; do
      systemctl --quiet is-active $unit
      [[ $(readlink /proc/$(systemctl show --value --property MainPID $unit)/exe) == /usr/bin/maitre*[a-z] ]]
    done
    systemctl --quiet is-enabled maitre-gateway; systemctl --quiet is-enabled maitre-worker'
}
book() { matches '*confirmed*' "$(on "$1" "maitre reserve create Bellevue/Double:2050-05-0$2:1 --mode book")"; }
serves() { until_true 30 machines outside curl -fsk --noproxy '*' "https://10.77.0.1$1/v1/providers"; }

setup_file() {
  local old=${MAITRED_OLD_PACKAGES:-} number
  [ "$(id -u)" = 0 ] || skip "a bare Debian needs root"
  ! sanitized || skip "a bare Debian has no sanitizers"
  packages_need mmdebstrap iproute2 dpkg-dev file
  if [ -z "$old" ]; then
    build_release "$LAST_RELEASE" OFF all
    (cd "$RELEASE_BIN" && cpack) >"$BATS_FILE_TMPDIR/cpack.log" 2>&1
    old=$RELEASE_BIN/packages
  fi
  mkdir "$BATS_FILE_TMPDIR/packages"
  cp "$old"/*.deb "$BATS_FILE_TMPDIR/packages"
  packages_make "$BATS_FILE_TMPDIR/packages"
  OLD=$(dpkg-deb --field "$old"/maitred_*.deb Version) NEW=$(maitred --version | cut -d' ' -f2)
  export OLD NEW
  machines up "$BATS_FILE_TMPDIR/packages" 1 2 3
  for number in 1 2 3; do # the operator answers yes, and the third machine has only what setup needs
    on $number "echo 'APT::Get::Assume-Yes \"true\";' >/etc/apt/apt.conf.d/yes; mkdir /backup
      apt-get install -q --no-install-recommends $([ $number = 3 ] &&
        echo "./packages/{maitred,maitred-setup,maitre,maitre-gateway,maitre-worker,libmaitre0}" || echo './packages/*')_${OLD}_*.deb" \
      >"$BATS_FILE_TMPDIR/install.log" 2>&1
  done
  on 1 'maitred setup --shards 4; cp /etc/maitred/admin.token /mnt/shared'
  for number in 2 3; do on $number "$(on 1 'maitred setup --invite' | grep '^sudo maitred setup --join')"; done
  until_true 60 on 1 'maitre cluster status | grep "any one node"'
  on 1 "maitre catalog put-provider hotel Bellevue
    maitre catalog put-offer Bellevue room Double --price 'GBP 90.00' --bucket-kind night --capacity 1 \
      --first-bucket 2050-01-01 --last-bucket 2050-12-31"
}
teardown_file() { [ ! -d "$BATS_FILE_TMPDIR/machines" ] || machines down; }
teardown() {
  local number
  [ -n "${BATS_TEST_COMPLETED:-}" ] || for number in 1 2 3; do on $number 'journalctl --no-pager --lines 15' || true; done
}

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
